quorate_tools::program!(quorate_figures::keys::Page::default());
