#!/usr/bin/env bash
# What a page says agrees with the rest of that page, and with the pages that it links to.
# area: web
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
PYTHONDONTWRITEBYTECODE=1 tests/net/web/consistency.py "$BIN" "$WORK/alpha" || fail "see above"
check_all
