#!/usr/bin/env bash
# A region has the authority and one hub, which invites the workshops. One of them runs the last
# release that dials only the hub. Lookups are complete, all nodes agree, and each procedure that
# awaits that workshop names it, with the option that continues without it.
# area: node
# cost: waiting
# releases: 1.5.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/net/node/region.bash
. tests/net/node/region.bash

need_released
# at NAME ARGUMENT...: runs trac in the version of that node
at() {
	local BIN=$TODAY
	[ "$1" != old ] || BIN=${release[1.5.0]}
	trac "$@"
}
count_received() { at "$1" indicators I01 --from 2025-03 --to 2025-03 --json; }
mentions_shipment() { prints 'shipped device' trac "$1" status; }

make_authority
add_inviting_hub hub
invite hub lac
invite hub mer
BIN=${release[1.5.0]} invite hub old

say "all nodes agree"
receive lac LAC0000001
receive mer MER0000001
BIN=${release[1.5.0]} receive old OLD0000001
for node in authority hub lac mer old; do
	for serial in {LAC,MER,OLD}0000001; do
		wait_for 60 "$node shows $serial" json_matches '.devices | length == 1' \
			at $node show "$serial" --json
	done
	wait_for 60 "$node counts them" json_matches '.figures[0].numerator == 3' count_received $node
done

say "a lookup is complete, and has no warning"
wait_for 45 "the lookup is complete" json_matches .complete trac lac show OLD0000001 --json
exits 0 trac lac show OLD0000001
! grep -i 'one server\|may be missing' "$WORK"/{out,err} || fail "the lookup warns"
exits 1 trac lac show UNKNOWN001
! grep 'try again' "$WORK/err" || fail "an unknown number is called a temporary problem"

say "a workshop's status counts only its own shipments"
exits 0 trac mer record transfer_sent MER0000001 recipient=old
wait_for 30 "lac has the shipment" field_is lac limbo 1
wait_for 30 "the hub counts it" mentions_shipment hub
wait_for 30 "the sender counts it" mentions_shipment mer
! mentions_shipment lac || fail "lac counts a shipment between other members"
exits 0 trac mer record transfer_sent "$(receive mer MER0000002 && echo MER0000002)" recipient=lac
wait_for 30 "the recipient counts its own" prints '^1 shipped device' trac lac status

say "a restored authority awaits only the workshop that never dials it"
lose_disk authority
wait_for 90 "the authority names it" awaits old
refused 77 'It awaits: old.' trac authority member delegate hub 75
exits 0 trac authority recover --consent --yes
exits 0 trac authority member delegate hub 75
wait_for 30 "the old workshop has that change" json_matches \
	".members_size == $(field authority members_size)" at old status --json

say "so does the retirement of a silent workshop"
stop mer
wait_for 30 "the hub notices" json_matches 'all(.peers[]; .member != "mer")' trac hub peers --json
refused 77 'may hold its last events: old. ' trac authority member revoke mer --reason retired --yes
from=$(grep -o -- '--from [0-9]*' "$WORK/err")
# shellcheck disable=SC2086  # the option and its value
exits 0 trac authority member revoke mer --reason retired $from
wait_for 30 "no alert stays" has_no_alert authority
rm -r "$WORK/old/store" # Today's store check must not read it while the release runs.
check_all
