#!/usr/bin/env bash
# An operation is stored exactly once, wherever trac or tracd is killed. Usage: kills.sh [COUNT]
# area: privatedb
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/privatedb/crashes.bash

prepare_crashes alpha
crashes alpha "${1:-16}" || fail "see above, and $WORK/tracd.log"
check_all
