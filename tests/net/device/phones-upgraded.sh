#!/usr/bin/env bash
# Phones that version 1.2.0 could not evaluate count again after an upgrade.
# area: device
# cost: light
# releases: 1.2.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/net/device/network.bash
. tests/net/device/network.bash
# shellcheck source=tests/net/device/phones.bash
. tests/net/device/phones.bash
exec </dev/null
need_released
old=${release[1.2.0]}

BIN=$old trac shop init standalone --name shop --commune 31555 >/dev/null
BIN=$old start shop
BIN=$old phones shop $PLACEHOLDER 1 1
BIN=$old reset shop "$(imei 1)"
BIN=$old phones shop $PLACEHOLDER 2 70
BIN=$old hand_over shop serial=$PLACEHOLDER maker=Wiko imei="$(imei 2)" &>/dev/null
BIN=$old assert_json '.figures[0].numerator == 0' trac shop indicators I01 --json
stop shop

start shop
wait_for 60 "the phones count" json_matches '.figures[0].numerator == 70' \
	trac shop indicators I01 --json
counted shop 70 1
phone_is shop "$(imei 1)" erased
phone_is shop "$(imei 70)" unknown
assert_json '.arrived == 70 and .erased == 1' \
	trac shop certificate --donor $DONOR --year 2026 -o "$WORK/proof" --json
check_all
