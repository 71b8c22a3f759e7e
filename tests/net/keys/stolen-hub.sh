#!/usr/bin/env bash
# A stolen hub is revoked, and a new one takes its address. The stolen copy gets no new event or
# report. The new hub counts all households, also those that were reported before the theft.
# area: keys
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/keys/theft.bash

make_authority
start_hubs lille
address=127.0.0.1:$PORT
make_node workshop lac --commune 31555
start_before_report lac
give lac 2
report_households lille lac
steal lille

exits 0 trac authority member revoke lille --reason key_compromised
wait_for 60 "the authority refuses the thief" is_refused_by authority
exits 0 trac authority invite hub-2 --hub --json
exits 0 trac hub-2 join "$(jq -r .invitation "$WORK/out")" --address "$address" --title Hub
start hub-2
wait_for 60 "lac reaches the new hub" is_connected lac hub-2
give lac 4
report_households hub-2 lac
for server in authority hub-2; do wait_for 60 "$server counts all" counts $server 6 exact; done
counts thief 2 exact || fail "the thief reads: $(trac thief indicators I03 --json)"
for name in authority lac; do wait_for 60 "$name has no alert" has_no_alert $name; done
check_all
