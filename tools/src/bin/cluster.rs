quorate_tools::program!(quorate_figures::cluster::Page::default());
