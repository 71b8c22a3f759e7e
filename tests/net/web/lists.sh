#!/usr/bin/env bash
# Lists of devices are sorted, filtered and paged; search covers notes and reservations.
# area: web
# cost: light quick
. "$(dirname "$0")/../begin.bash"

trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
PYTHONDONTWRITEBYTECODE=1 tests/net/web/lists.py "$BIN" "$WORK/alpha" || fail "see above"
check_all
