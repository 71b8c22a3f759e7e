#!/usr/bin/env bash
# An event reaches the right device, and its correction is described truly.
# area: web
# cost: light
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
export TZ=Europe/Paris

trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
PYTHONDONTWRITEBYTECODE=1 tests/net/web/wrong_device.py "$BIN" "$WORK/alpha" || fail "see above"
check_all
