quorate_tools::program!(quorate_tool_systems::breaking::Page::default());
