# shellcheck shell=bash
# Seventy phones with one placeholder as their serial number, which that version does not count.
# releases: 1.2.0
. tests/net/device/network.bash
. tests/net/device/phones.bash

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
phones shop $PLACEHOLDER 1 1
reset shop "$(imei 1)"
phones shop $PLACEHOLDER 2 70
hand_over shop serial=$PLACEHOLDER maker=Wiko imei="$(imei 2)" &>/dev/null
assert_json '.figures[0].numerator == 0' trac shop indicators I01 --json
