#!/usr/bin/env bash
# Corrections in a network: of a shipment, before admission, and around a redaction.
# area: record
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
confirming never_received not_arrived

make_authority
make_node workshop beta --commune 46042
make_node workshop alpha --commune 31555
start beta
start alpha
trac alpha record identified serial=5CG1000AAA device_type=laptop model=Kerbrat --no-names

say "a reception still matches its shipment after an edit"
day=$(date -d '3 days ago' +%F)
trac alpha record transfer_sent serial=8CC7EDIT05 maker=HP recipient=beta nature=ownership \
	"date=$day" id=sent
wait_for 30 "beta expects the shipment" json_matches '.limbo != []' trac beta limbo --json
trac beta record transfer_received 8CC7EDIT05 "date=${day}T10:00:00+01:00"
history_matches() { json_matches "$1" trac alpha show 8CC7EDIT05 --json; }
wait_for 30 "alpha sees the reception" history_matches '.devices[0].holder == "beta"'
trac alpha edit sent agreement=FNE
assert_json '.devices[0].holder == "beta" and all(.. | .notes? | arrays | .[]; . != "shipment")' \
	trac alpha show 8CC7EDIT05 --json

say "a node that awaits its admission checks a correction against its own log"
trac new init workshop --authority "$VKEY" --name new --peer "$JOIN" --commune 31555 >/dev/null
start new
trac new record cost_recorded item=labour tax_included=no amount=1 id=cost
exits 0 trac new record corrected target=cost reason=did_not_occur
refused 65 already_undone trac new record corrected target=cost reason=did_not_occur --json

say "a range does not undo an older event that a redaction has logged again"
cost() {
	trac alpha record cost_recorded item=labour tax_included=no amount=1 --json |
		jq -r '.events[0].reference'
}
from=$(cost)
trac alpha privacy erase --name Kerbrat --yes
to=$(cost)
refused 65 redaction trac alpha undo "$from-${to#*/}"
check_all
