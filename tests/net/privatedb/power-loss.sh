#!/usr/bin/env bash
# A power loss drops no acknowledged operation and doubles none. Usage: power-loss.sh [COUNT]
# area: privatedb
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/privatedb/crashes.bash

prepare_crashes alpha beta
crashes alpha "${1:-16}" --power-loss || fail "see above, and $WORK/tracd.log"
check_all

say "the test fails if the private database is not flushed"
refused 1 "is lost or doubled" crashes beta 0 --power-loss --ignore-flush-of private.db
