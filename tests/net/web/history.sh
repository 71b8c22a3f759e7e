#!/usr/bin/env bash
# Imports appear in the history, and Undo first names the events that depend on an action.
# area: web
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
PYTHONDONTWRITEBYTECODE=1 tests/net/web/history.py "$BIN" "$WORK/alpha" || fail "see above"
check_all
