#!/usr/bin/env bash
# A CSV list without rows has the same titles as one with rows.
# area: cli
# cost: light
. "$(dirname "$0")/../begin.bash"

trac lac init standalone --name lac --commune 31555 >/dev/null
start lac
LISTS=(stock 'stock --step ready' 'stock --step lent' 'stock --way sold' 'stock --step incomplete'
	alarms limbo requests 'requests --closed' 'requests --partners')
# write_lists NAME: writes each list to a file that begins with that name
write_lists() {
	local i
	for i in "${!LISTS[@]}"; do
		# shellcheck disable=SC2086  # a command and its options
		trac lac ${LISTS[i]} --csv >"$WORK/$1.$i"
	done
}
write_lists empty
record() { exits 0 trac lac record "$@"; }
record received 5CG830{1..7}XYZ type=laptop maker=HP
record wiped 5CG830{1..6}XYZ
record refurbished 5CG830{1..6}XYZ
record lent 5CG8302XYZ public=low_income
record sold 5CG8303XYZ price=60 public=low_income
record given 5CG8304XYZ public=not_known
record given 5CG8305XYZ recipient_type=intermediary
record sent 5CG8306XYZ to=21310555400017
record lost 5CG8307XYZ
exits 0 trac lac requests add device_type=laptop
exits 0 trac lac requests close "$(trac lac requests add device_type=tablet --json | jq -r .request)" \
	withdrawn
write_lists full
for i in "${!LISTS[@]}"; do
	(($(wc -l <"$WORK/full.$i") > 1)) || fail "trac ${LISTS[i]} has no row"
	head -n 1 "$WORK/full.$i" | diff - "$WORK/empty.$i" || fail "trac ${LISTS[i]} has other titles"
done
