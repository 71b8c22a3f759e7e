#!/usr/bin/env bash
# The search finds what people type, one question has one number, and documents read well.
# area: web
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
PYTHONDONTWRITEBYTECODE=1 tests/net/web/agreed.py "$BIN" "$WORK/alpha" || fail "see above"
check_all
