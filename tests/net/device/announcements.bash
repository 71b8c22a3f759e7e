# shellcheck shell=bash
# Announcements of classified data, at the workshop $node. Source this file after network.bash.
# shellcheck disable=SC2154  # the test sets $node

# refurbish SERIAL [FIELD=VALUE...]: records the arrival and an overwrite, and declares the device
refurbish() {
	tell "$node" "$1" 02 received donor="$DONOR" donor_type=local_authority lot="${LOT:-L1}" "${@:2}"
	wipe "$node" "$1" 03 success
	tell "$node" "$1" 04 refurbished_declared
}
TERMS=(donor="$DONOR" donor_type=local_authority device_type=desktop sensitivity=classified)
announce_one() { tell "$node" "$1" 01 donation_announced "${TERMS[@]}" count=1 "${@:2}"; }
# announce_two ID DAY SERIAL SERIAL
announce_two() {
	trac "$node" record --quiet donation_announced "${TERMS[@]}" count=2 lot=L2 id="$1" \
		date="2026-03-$2" announced="serial:$3:HP" announced="serial:$4"
}
# announce_lot ID LOT
announce_lot() {
	trac "$node" record --quiet donation_announced "${TERMS[@]}" count=9 lot="$2" id="$1" \
		date=2026-03-01
}
