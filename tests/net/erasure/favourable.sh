#!/usr/bin/env bash
# No form proposes or remembers an answer that makes a device count as erased.
# area: erasure
# cost: light
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
export TZ=Europe/Paris

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
PYTHONPATH+=:tests/net/web:tests/world
tests/net/erasure/favourable.py "$BIN" "$WORK/shop" || fail "see above"
check_all
