#!/usr/bin/env bash
# Once the line has failed silently, no command waits for the hubs until they are heard again.
# area: query
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/query/donor.bash

make_network alpha beta
receive beta 5CG8123ABC
replicated beta
wait_for 30 "a lookup is answered" shows alpha 5CG8123ABC

set_line 0 0
for i in 1 2 3 4 5; do
	trac alpha record received "5CG800000$i" maker=HP device_type=laptop donor=$DONOR \
		donor_type=local_authority >/dev/null
	assert_json '.only_here' trac alpha show "5CG800000$i" --json
	! trac alpha show 5CG8123ABC &>/dev/null || fail "the line still works"
done
# Each wait for a hub is logged. The search for partners may have waited at the same time.
waits=$(grep -c 'hub lille is silent' "$WORK/alpha/tracd.log")
((waits <= 2)) || fail "alpha waited $waits times for lille"
refused 69 "no hub answers" trac alpha certificate --donor $DONOR -o "$WORK"

set_line 10000000 0
wait_for 30 "both hubs are used again" json_matches '.hubs | length == 2' \
	trac alpha show 5CG8123ABC --json
