#!/usr/bin/env bash
# Finding, forgetting and erasing a person agree on what a name is, and on where it can be.
# area: privatedb
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/api_lib.sh
confirming never_received not_arrived reserved

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
start_api shop
PYTHONPATH+=:tests/net/web api_python shop tests/net/privatedb/places.py "$BIN" "$WORK/shop" ||
	fail "see above"
stop_api
stop shop
trac shop restore -q --private "$WORK/usb"
start shop
check_places shop
check_all
