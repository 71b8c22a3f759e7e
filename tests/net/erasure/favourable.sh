#!/usr/bin/env bash
# No form proposes or remembers an answer that makes a device count as erased.
# area: erasure
# cost: light
. "$(dirname "$0")/../begin.bash"
export TZ=Europe/Paris

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
PYTHONPATH+=:tests/net/web:tests/world
tests/net/erasure/favourable.py "$BIN" "$WORK/shop" || fail "see above"
check_all
