quorate_tools::program!(quorate_tool_systems::asking::Page::default());
