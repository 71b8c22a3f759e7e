#!/usr/bin/env bash
# An event reaches the right device, and its correction is described truly.
# area: web
# cost: light
. "$(dirname "$0")/../begin.bash"
export TZ=Europe/Paris

trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
PYTHONDONTWRITEBYTECODE=1 tests/net/web/wrong_device.py "$BIN" "$WORK/alpha" || fail "see above"
check_all
