use quorate_figures::lesson::{LiveFigure, toolkit};

quorate_tools::program!(LiveFigure::new(&toolkit::CONFLICTS));
