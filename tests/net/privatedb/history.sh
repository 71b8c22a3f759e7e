#!/usr/bin/env bash
# The history of actions finds donors and recipients by name, and follows undo and restore.
# area: privatedb
# cost: light
. "$(dirname "$0")/../begin.bash"

make_authority
make_node workshop alpha --commune 31555
start alpha
PYTHONDONTWRITEBYTECODE=1 tests/net/privatedb/history.py "$BIN" "$WORK/alpha" || fail "see above"
check_all
