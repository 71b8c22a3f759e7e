# shellcheck shell=bash
# The questions whose answers the fixture "workshop" has stored.

answers() {
	local device list='.requests | map({request, state, person, prescriber, device, urgent, requested,
		contact, note, reference, commune, priority_district, charter_signed}) | sort_by(.request)[]'
	trac "$1" requests --json | jq -c "$list"
	trac "$1" requests --closed --json | jq -c "$list"
	trac "$1" people --json | jq -c '.people[] | [.code, .name, .merged_into]'
	trac "$1" review --json | jq -c '.items[] | {number, why}'
	trac "$1" indicators I03 I03n I03r I05 --member lac --json |
		jq -c '.figures[] | [.id, .numerator, .denominator]'
	for device in 5CG8SALE11 5CG8SALE21 5CG8NEED02; do
		trac "$1" household $device --json | jq -c .events
	done
	trac "$1" show P01JDUPONT --json | jq -c '[.devices[].events[].id]'
}
