quorate_tools::program!(quorate_tool_systems::report::Page::default());
