quorate_tools::program!(quorate_figures::breaking::Page::default());
