#!/usr/bin/env bash
# The lists show what keeps a hand-over out of the FNE indicator, and when a loan is due.
# area: web
# cost: light quick
. "$(dirname "$0")/../begin.bash"

trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
PYTHONDONTWRITEBYTECODE=1 tests/net/web/incomplete.py "$BIN" "$WORK/alpha" || fail "see above"
check_all
