#!/usr/bin/env bash
# A row about a device that has already arrived completes that arrival, on any day, and only once.
# A stated sensitivity or donor is never dropped.
# area: import
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/record/shop.bash

# list SERIAL DAY TITLES CELLS [OPTION...]
list() {
	printf '%s\n' "Numéro de série;Marque$3" "$1;HP$4" >"$WORK/$1.csv"
	trac shop import --map "$WORK/map" --donor $DONOR --donor-name Acme --date "$(day "$2")" \
		"${@:5}" "$WORK/$1.csv" --json </dev/null
}
arrivals_are() {
	assert_json "[.devices[].events[] | select(.kind == \"received\" and
		all(.notes[]; . != \"corrected\")) | [.time[:10], .body.sensitivity, .body.donor]]
		== [[\"$(day 2)\", \"restricted\", \"$DONOR\"]]" trac shop show "$1" --json
}
printf '%s\n' kind=received donor_type=company >"$WORK/map"

for day in 1 2 9; do
	for way in column unknown option; do
		serial=5CG$day${day}0${way^^} stated=(';Sensibilité' ';Diffusion restreinte')
		[ $way != unknown ] || stated[0]=';Protection'
		[ $way != option ] || stated=('' '' --sensitivity restricted)
		rec received "$serial" 2 maker=HP type=laptop donor_type=company -q
		rec wiped "$serial" 3 -q
		exits 0 list "$serial" $day "${stated[@]}"
		arrivals_are "$serial"
		assert_json '.devices[0].below_level' trac shop show "$serial" --json
		assert_json '.recorded == 0' list "$serial" $day "${stated[@]}"
		exits 0 list "$serial" $day '' '' --sensitivity standard
		arrivals_are "$serial"
	done
done
assert_json '.waiting == 0' trac shop review --json
check_all
