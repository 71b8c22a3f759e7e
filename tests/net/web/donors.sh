#!/usr/bin/env bash
# A donor is one record however it was entered, and its certificate has only its own devices.
# area: web
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
export TZ=Europe/Paris   # the application dates an arrival by the time zone of the commune

trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
PYTHONDONTWRITEBYTECODE=1 tests/net/web/donors.py "$BIN" "$WORK/alpha" || fail "see above"
check_all
