#!/usr/bin/env bash
# trac show --detail describes an event that is unexpected in the history of a device in words that
# cannot be read as "broken". Its name in JSON stays out_of_order.
# area: device
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming never_left

make_authority
make_node workshop alpha --commune 31555
start alpha
receive alpha 5CG8ORDER1
# a device cannot come back before it was handed over
trac alpha record --quiet returned serial=5CG8ORDER1 maker=HP reason=after_sales \
	date=2025-03-06T10:00:00Z
show=(trac alpha show 5CG8ORDER1 --detail)
assert_json '.devices[0].events[1].notes == ["out_of_order"]' "${show[@]}" --json
says "! event not expected at this stage of the device's history" "${show[@]}"
LANGUAGE=fr says "! événement inattendu à cette étape de l'historique de l'appareil" "${show[@]}"
