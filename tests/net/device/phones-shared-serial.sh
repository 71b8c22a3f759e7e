#!/usr/bin/env bash
# Each phone is evaluated by its IMEI, however many phones share its serial number.
# area: device
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
. tests/net/device/phones.bash
confirming other_maker
exec </dev/null
network alpha beta
serial=LGC0000002

say "the first phone is reset and handed over under its serial number"
phones alpha $serial 1 1
reset alpha $serial
hand_over alpha $serial >/dev/null
phones alpha $serial 2 4
phones beta $serial 5 8
refused 0 "$(imei 2): never wiped" \
	hand_over alpha serial=$serial maker=Wiko imei="$(imei 2)"
# This reset names no phone, so it counts for none.
tell alpha $serial 04 data_erased medium.type=other level=clear technique=factory_reset tool=x \
	verification=no_verification result=success
settle
counted hub 8 1

say "more phones divide the stored device, and each keeps its alarm"
phones beta $serial 9 9
settle
counted hub 9 1
phones alpha $serial 10 80
reset alpha "$(imei 79)"
hand_over alpha "$(imei 79)" >/dev/null
refused 0 "$(imei 80): never wiped" \
	hand_over alpha serial=$serial maker=Wiko imei="$(imei 80)"
settle
counted hub 80 2
indicator_is hub I03t 4
assert_json "[.alarms[].device.value] | sort == [\"$(imei 2)\", \"$(imei 80)\"]" \
	trac alpha alarms --json
assert_json '.held == 71 and ([.devices[].device] | unique | length) == 71' trac alpha stock --json
for node in alpha hub; do
	phone_is $node "$(imei 1)" erased
	phone_is $node "$(imei 3)" unknown
	phone_is $node "$(imei 79)" erased
	assert_json '.arrived == 80 and .erased == 2' \
		trac $node certificate --donor $DONOR --year 2026 -o "$WORK/proof-$node" --json
done

say "a hand-back names the serial number and the IMEI"
trac alpha record --quiet returned "$(imei 79)" reason=after_sales date=2026-03-10
trac alpha record --quiet made_available to_owner=yes serial=$serial maker=Wiko \
	imei="$(imei 79)" date=2026-03-11

say "a retracted arrival no longer counts"
trac alpha record --quiet received serial=$serial maker=Wiko imei="$(imei 81)" donor_type=company \
	date=2026-03-02 id=mistake
trac alpha record --quiet corrected target=mistake reason=did_not_occur
settle
counted hub 80 2

say "inventory numbers separate tablets that have a placeholder as their serial number"
for n in {1..10}; do
	tablet alpha "INV00$n"
	[ "$n" != 2 ] || reset alpha INV001
	[ "$n" != 2 ] || phone_is alpha INV002 unknown
done
phone_is alpha INV001 erased
phone_is alpha INV0010 unknown
assert_json '([.devices[].device] | unique | length) == 81' trac alpha stock --json
settle
counted hub 90 2
check_all
