#!/bin/sh
# Wraps rustc, and compiles the unit tests of core without optimization.
#
# The test profile optimizes core, because the tests in tests/ simulate years. A profile applies to a whole package, so Cargo would
# optimize each crate a second time with its unit tests, which takes longer than they run.
case " $* " in
*" core/"*" --test "*) exec "$@" -C opt-level=0 ;;
*) exec "$@" ;;
esac
