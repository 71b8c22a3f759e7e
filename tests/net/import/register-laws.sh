#!/usr/bin/env bash
# A register of 900 devices gives the true numbers after one command, and after each correction.
# area: import
# cost: heavy
. "$(dirname "$0")/../begin.bash"

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
python3 -B tests/net/import/register.py "$BIN/trac" "$WORK/shop" "$WORK" \
	"${1:-900}" "${2:-4}" "${3:-1}"
if grep -rqaE 'Garnier|Diallo' "$WORK/shop/store"; then fail "the log contains a name"; fi
