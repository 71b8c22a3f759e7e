#!/usr/bin/env bash
# After a succession, the authority's stolen copy cannot read new reports of households, from
# workshops of any version. Only a released hub still sends it logs. The real servers count all.
# area: keys
# cost: waiting
# releases: 1.4.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/net/keys/theft.bash
. tests/net/keys/theft.bash
need_released

make_authority
name_guardian
start_hubs lille
released_version start_hubs metz
make_node workshop closed --commune 31555
released_version make_node workshop lac --commune 31555
make_node workshop pont --commune 31555
each start_before_report closed pont
released_version start_before_report lac
give closed 1
give lac 2
give pont 4
stop closed
unset 'CLOCK[closed]'
start closed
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
# Released nodes would keep the next event, and later report a fork of the authority's log.
each stop metz lac
receive thief 5CG8000OLD
wait_for 60 "the thief publishes after the proposal" shows lille 5CG8000OLD
complete_succession
wait_for 60 "lille refuses the thief" is_refused_by lille
stop thief
released_version start metz
released_version start_before_report lac
each joined lille metz lac pont
start thief

say "the new reports reach the stolen copy through the released hub, but it cannot read them"
each stop lac pont
CLOCK=()
start pont
released_version start lac
for server in authority lille metz; do wait_for 60 "$server counts all" counts $server 7 exact; done
wait_for 60 "the thief has the reports" knows_all thief lac pont
counts thief 1 at_least || fail "the thief reads: $(trac thief indicators I03 --json)"

say "the stolen copy adds nothing"
receive thief 5CG8000BAD
refused 77 'an old key' trac thief member revoke pont --reason misbehaved
publishes authority metz 5CG8000NEW
! shows metz 5CG8000BAD 2>/dev/null || fail "the released hub has the thief's event"
field_is metz members_size "$(field authority members_size)" || fail "it has the thief's statement"

say "once that hub is upgraded, the stolen copy gets nothing"
stop metz
start metz
wait_for 60 "metz refuses the thief" is_refused_by metz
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
