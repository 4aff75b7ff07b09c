//! The program behind `quorate/keys`. It exports the functions of the library, and nothing else.

use quorate_js_keys as _;

fn main() {}
