#!/usr/bin/env bash
# Two spellings of a donor become one donor, and both receipts keep their lines.
# area: web
# cost: light
. "$(dirname "$0")/../begin.bash"
export TZ=Europe/Paris

trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
PYTHONDONTWRITEBYTECODE=1 tests/net/web/two_spellings.py "$BIN" "$WORK/alpha" || fail "see above"
check_all
