quorate_tools::program!(quorate_figures::report::Page::default());
