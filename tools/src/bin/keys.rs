quorate_tools::program!(quorate_tool_keys::keys::Page::default());
