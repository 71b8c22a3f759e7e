#!/usr/bin/env bash
# After a succession, the authority's stolen copy cannot read new reports of households. The real
# servers count all.
# area: keys
# cost: waiting
. "$(dirname "$0")/../begin.bash"
. tests/net/keys/theft.bash

make_authority
name_guardian
start_hubs lille
start_hubs metz
make_node workshop closed --commune 31555
make_node workshop lac --commune 31555
make_node workshop pont --commune 31555
each start_before_report closed pont
start_before_report lac
give closed 1
give lac 2
give pont 4
stop closed
unset 'CLOCK[closed]'
start closed
trac closed indicators send --yes --quiet
wait_for 60 "the authority counts one household" counts authority 1 at_least
retire closed
stop closed

say "the stolen copy reads what was reported before"
back_up authority
steal authority
wait_for 60 "the thief reaches lille" is_connected lille authority
wait_for 60 "the thief counts one household" counts thief 1 at_least

say "the authority is restored and replaces its keys, while the stolen copy is online"
restore authority
wait_for 60 "the members confirm the list" json_matches '.unconfirmed == []' \
	trac authority recover --json
prepare_succession
receive thief 5CG8000OLD
wait_for 60 "the thief publishes after the proposal" shows lille 5CG8000OLD
complete_succession
wait_for 60 "lille refuses the thief" is_refused_by lille
each joined lille metz lac pont
wait_for 60 "metz refuses the thief" is_refused_by metz

say "the stolen copy gets no new report"
each stop lac pont
CLOCK=()
for name in pont lac; do
	start $name
	trac $name indicators send --yes --quiet
done
for server in authority lille metz; do wait_for 60 "$server counts all" counts $server 7 exact; done
! knows_all thief lac pont || fail "the thief has received the reports"
counts thief 1 at_least || fail "the thief reads: $(trac thief indicators I03 --json)"

say "the stolen copy adds nothing"
receive thief 5CG8000BAD || true
refused 77 'can no longer change the list of members' \
	trac thief member revoke pont --reason misbehaved
publishes authority metz 5CG8000NEW
! shows metz 5CG8000BAD 2>/dev/null || fail "the hub has the thief's event"
field_is metz members_size "$(field authority members_size)" || fail "it has the thief's statement"
publishes pont metz 5CG8001NEW
! knows_all thief pont || fail "the thief has the new event"
stop thief
rm -r "$WORK/thief"
back_up authority
for name in authority lille metz lac pont; do wait_for 60 "$name has no alert" has_no_alert $name; done

say "a restored authority still reads the report that only its former key opens"
stop authority
restore authority
wait_for 60 "the authority counts all" counts authority 7 exact
check_all
