#!/usr/bin/env bash
# The indexes of the stock give every list in the order of a plain sort.
# area: web
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
PYTHONDONTWRITEBYTECODE=1 tests/net/web/list_orders.py "$BIN" "$WORK/alpha" || fail "see above"
check_all
