quorate_tools::program!(quorate_figures::history_check::Page::default());
