#!/usr/bin/env bash
# A device is ready only if it is erased to the level that its donor requires: in the application,
# in trac's commands and on the certificate alike.
# area: web
# cost: light
. "$(dirname "$0")/../begin.bash"

trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
PYTHONDONTWRITEBYTECODE=1 tests/net/web/erasure_level.py "$BIN" "$WORK/alpha" || fail "see above"
check_all
