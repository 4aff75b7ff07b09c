quorate_tools::program!(quorate_tool_histories::history_check::Page::default());
