quorate_tools::program!(quorate_tool_systems::systems::Page::default());
