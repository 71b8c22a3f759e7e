#!/usr/bin/env bash
# trac show says what is true now, at every node, and its advice works when it is followed.
# area: device
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

record() { trac lac record -q "$@" &>"$WORK/out" || fail "trac record $*: $(<"$WORK/out")"; }
# omits TEXT NODE DEVICE
omits() {
	exits 0 trac "$2" show "$3"
	! grep -F -- "$1" "$WORK/out" || fail "trac show $3 says \"$1\" at $2"
}

make_authority
make_node workshop lac --commune 31555
start lac

say "a repair is proposed until each defect has one"
record received 5CG1000AA1 laptop maker=HP donor=Acme donor_type=company
record tested 5CG1000AA1 failed=battery,keyboard
record repaired 5CG1000AA1 operation=battery
says 'trac record repaired 5CG1000AA1 operation=keyboard' trac lac show 5CG1000AA1
record repaired 5CG1000AA1 operation=keyboard
says 'trac record tested 5CG1000AA1' trac lac show 5CG1000AA1
omits 'repair it' lac 5CG1000AA1
record tested 5CG1000AA1 failed=battery
says 'trac record repaired 5CG1000AA1 operation=battery' trac lac show 5CG1000AA1
record received 5CG2000BB2 laptop maker=HP donor='Aline Durand' donor_type=individual
record audited 5CG2000BB2 decision=reuse defect=battery
says 'repair it' trac lac show 5CG2000BB2
record repaired 5CG2000BB2 operation=battery
omits 'repair it' lac 5CG2000BB2

say "a wiped device is not called unexamined"
record received 5CG3000CC3 laptop maker=HP
record wiped 5CG3000CC3
omits 'not examined' lac 5CG3000CC3

say "the workshop names the donor, unless that is a private person"
says 'Donor: Acme' trac lac show 5CG1000AA1
omits Durand lac 5CG2000BB2
omits Donor: lac 5CG3000CC3

say "a node that never had the device"
record given 5CG3000CC3 public=low_income
wait_for 30 "the authority has the events" knows_all authority lac
says 'Handed over to a recipient by lac' trac authority show 5CG3000CC3
omits ' here' authority 5CG3000CC3
omits Acme authority 5CG1000AA1

say "the times of a proof are in the zone of its attestation"
says 'All times are in the time zone Europe/Paris' trac lac show --detail 5CG3000CC3
says 'All times are in UTC' trac lac show --detail 5CG3000CC3 --proof "$WORK/bundle"
check_all
