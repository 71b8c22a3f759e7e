#!/usr/bin/env bash
# Phones that version 1.2.0 could not evaluate count again after an upgrade.
# area: device
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
. tests/net/device/phones.bash
exec </dev/null

open_stored phones 1.2.0
start shop
wait_for 60 "the phones count" json_matches '.figures[0].numerator == 70' \
	trac shop indicators I01 --json
counted shop 70 1
phone_is shop "$(imei 1)" erased
phone_is shop "$(imei 70)" unknown
assert_json '.arrived == 70 and .erased == 1' \
	trac shop certificate --donor $DONOR --year 2026 -o "$WORK/proof" --json
check_all
