#!/usr/bin/env bash
# A region has the authority and one hub, which invites the workshops. Lookups are complete, and all
# nodes agree. A silent workshop is not retired while an absent member may hold its last events.
# area: node
# cost: waiting
. "$(dirname "$0")/../begin.bash"
. tests/net/node/region.bash

count_received() { trac "$1" indicators I01 --from 2025-03 --to 2025-03 --json; }
mentions_shipment() { prints 'shipped device' trac "$1" status; }

make_authority
add_inviting_hub hub
invite hub lac
invite hub mer
invite hub val

say "all nodes agree"
receive lac LAC0000001
receive mer MER0000001
receive val VAL0000001
for node in authority hub lac mer val; do
	for serial in {LAC,MER,VAL}0000001; do
		wait_for 60 "$node shows $serial" json_matches '.devices | length == 1' \
			trac $node show "$serial" --json
	done
	wait_for 60 "$node counts them" json_matches '.figures[0].numerator == 3' count_received $node
done

say "a lookup is complete, and has no warning"
wait_for 45 "the lookup is complete" json_matches .complete trac lac show VAL0000001 --json
exits 0 trac lac show VAL0000001
! grep -i 'one server\|may be missing' "$WORK"/{out,err} || fail "the lookup warns"
exits 1 trac lac show UNKNOWN001
! grep 'try again' "$WORK/err" || fail "an unknown number is called a temporary problem"

say "a workshop's status counts only its own shipments"
exits 0 trac mer record transfer_sent MER0000001 recipient=val
wait_for 30 "lac has the shipment" field_is lac limbo 1
wait_for 30 "the hub counts it" mentions_shipment hub
wait_for 30 "the sender counts it" mentions_shipment mer
! mentions_shipment lac || fail "lac counts a shipment between other members"
exits 0 trac mer record transfer_sent "$(receive mer MER0000002 && echo MER0000002)" recipient=lac
wait_for 30 "the recipient counts its own" prints '^1 shipped device' trac lac status

say "the retirement of a silent workshop is refused, and the refusal names the absent members"
stop mer
stop val
for node in authority hub; do
	wait_for 30 "$node notices" json_matches \
		'[.peers[].member] | index("lac") and all(. != "mer" and . != "val")' \
		trac $node peers --json
done
refused 77 'may hold its last events: val. ' trac authority member revoke mer --reason retired --yes
check_all
