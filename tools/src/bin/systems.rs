quorate_tools::program!(quorate_figures::systems::Page::default());
