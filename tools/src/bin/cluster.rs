quorate_tools::program!(quorate_tool_cluster::cluster::Page::default());
