#!/usr/bin/env bash
# An action that contradicts its device's history is questioned at a terminal. A script is refused,
# and gets the commands with which to go on. Ordinary work gets no question.
# area: record
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/record/shop.bash

size() { field shop own_size; }
script_records() { trac shop record "$@" </dev/null; }
# typed WORD...: types trac record at a terminal. Standard input has the answers.
typed() {
	script -qec "exec $(printf '%q ' "$BIN/trac" --home "$WORK/shop" record "$@")" /dev/null \
		>"$WORK/screen" 2>&1
}
shown() { grep -qF -- "$1" "$WORK/screen" || fail "\"$1\" is not shown: $(<"$WORK/screen")"; }
# questioned TEXT WORD...: the terminal shows that text and asks, and Enter records nothing
questioned() {
	local before
	before=$(size)
	! typed "${@:2}" <<<'' || fail "Enter is a yes for ${*:2}: $(<"$WORK/screen")"
	shown "$1"
	shown 'Record it anyway?'
	field_is shop own_size "$before" || fail "${*:2} has signed an event"
}
# ordinary WORD...: the terminal records it without that question, and a script has no advice
ordinary() {
	assert_json 'all(.warnings[]; has("contradicts") | not)' script_records "$@" --dry-run --json
	typed "$@" </dev/null || fail "$* is not recorded: $(<"$WORK/screen")"
	! grep -q anyway "$WORK/screen" || fail "$* is questioned"
}
# contradiction CODE TEXT WORD...: all entrances of trac record notice it. Nothing is recorded.
contradiction() {
	questioned "${@:2}"
	refused 65 "confirm=$1" script_records "${@:3}"
	assert_json "[.warnings[] | select(.contradicts).code] == [\"$1\"]" \
		script_records "${@:3}" "confirm=$1" --dry-run --json
}
# follow_advice N WORD...: a script is refused, and runs the Nth command that it is advised, with
# today's date and the reason $REASON
follow_advice() {
	local command
	exits 65 script_records "${@:2}"
	command=$(grep '^  trac ' "$WORK/err" | sed -n "s/=DATE/=today/; s/=REASON/=${REASON:-}/; $1p")
	TRAC_HOME=$WORK/shop PATH=$BIN:$PATH sh -c "$command" \
		</dev/null &>"$WORK/advised" || fail "the advice does not work: $(<"$WORK/advised")"
}
has_events() {
	assert_json "[.devices[].events[] | select(.kind == \"$2\" and (.notes | index(\"corrected\") | not))]
		| length == $3" trac shop show "$1" --json
}

say "an unknown device"
arrive CND7421KQX 1 lot=MAIRIE-7 -q
arrive CND9055TRB 1 lot=MAIRIE-7 -q
contradiction not_arrived 'Did you mean CND7421KQX?' wiped CND7421KXQ
contradiction not_arrived 'Did you mean CND7421KQX?' wiped serial=CND7421KXQ
contradiction never_received 'trac record received PF2XK91A' donated PF2XK91A maker=Lenovo \
	public=low_income
contradiction never_received '2026: not received yet' given 2026 public=low_income
refused 65 'trac record wiped --lot MAIRIE-7 failed' script_records wiped MAIRIE-7 failed
contradiction not_arrived 'has not arrived here' taught PF2XK91A one_to_one people=1 minutes=30
refused 64 'neither a known device' script_records wiped yesterday
refused 64 'neither a known device' script_records wiped CND9055TRB CND7421KXQ
refused 65 not_arrived wipe CND7421KXQ 2 --strict
follow_advice 1 tested 5CG0000AAA passed type=laptop grade=a
has_events 5CG0000AAA tested 0 && has_events 5CG0000AAA graded 0 && has_events 5CG0000AAA received 1
follow_advice 2 tested 5CG0999ZZZ passed type=laptop grade=a
has_events 5CG0999ZZZ tested 1 && has_events 5CG0999ZZZ graded 1
typed wiped 5CG0000BBB <<<y || fail "a yes is refused: $(<"$WORK/screen")"
ordinary tested 5CG0000BBB passed type=laptop

say "a script at a terminal gets no question, and a person gets it for a complete event too"
exits 65 script -qec "'$BIN/trac' --home '$WORK/shop' record wiped 5CG0000CCC; exit \$?" /dev/null \
	</dev/null
! grep -q anyway "$WORK/out" || fail "a script is questioned: $(<"$WORK/out")"
questioned 'has not arrived here' graded serial=5CG0000DDD grade=a

say "a device that is expected back arrives"
for device in 5CG1000LEN 5CG1000REN 5CG1000PAR 5CG1000GIV; do ready $device; done
rec lent 5CG1000LEN 10 "${HOUSEHOLD[@]}" -q
rec rented 5CG1000REN 10 "${HOUSEHOLD[@]}" price=5 -q
rec given 5CG1000PAR 10 recipient_type=intermediary public=association -q
give 5CG1000GIV 10 -q
contradiction still_away 'trac record returned 5CG1000LEN reason=REASON' received 5CG1000LEN
contradiction still_away "reason=REASON date=$(day 20)" received 5CG1000PAR "date=$(day 20)"
questioned '5CG1000LEN: still lent' received 5CG1000NEW 5CG1000LEN
collected=$(trac shop indicators I01 --json | jq '[.figures[].numerator] | add')
for device in 5CG1000LEN 5CG1000REN 5CG1000PAR; do
	[ $device = 5CG1000PAR ] && REASON=from_partner || REASON=loan_ended
	follow_advice 1 received $device "date=$(day 20)"
	has_events $device returned 1
done
counts I01 "$collected"
refused 65 'still lent' script_records received 5CG1000LEN "date=$(day 15)"
contradiction still_away 'trac record returned 5CG1000GIV' received 5CG1000GIV
ordinary received 5CG1000GIV "donor=Luc Vidal" donor_type=individual

say "the latest action of the day again"
script_records received 5CG2000AAA 5CG2000BBB 5CG2000CCC type=laptop maker=HP lot=L2 -q
# twice WORD...: the action is ordinary the first time, and a contradiction the second
twice() {
	ordinary "$@"
	questioned 'already recorded on that day' "$@"
	exits 65 script_records "$@"
	grep -q 'confirm=.*repeated' "$WORK/err" || fail "$*: $(<"$WORK/err")"
}
twice received 5CG2000DDD type=laptop donor_type=individual 'donor=Aline Durand' model=T480 lot=L3
twice wiped 5CG2000AAA
ordinary stored 5CG2000AAA shelf=A1
ordinary stored 5CG2000AAA shelf=A1
contradiction repeated 'already recorded' wiped 5CG2000AAA
twice tested 5CG2000AAA failed=keyboard
twice repaired 5CG2000AAA operation=keyboard
ordinary tested 5CG2000AAA failed=keyboard
ordinary repaired 5CG2000AAA operation=keyboard
twice graded 5CG2000AAA grade=a
twice tested 5CG2000AAA passed grade=a
twice ready 5CG2000AAA
twice reserved 5CG2000AAA
twice sold 5CG2000AAA price=80 public=low_income 'person=Ana Exemple'
twice cost 5CG2000AAA item=part amount=12 tax_included=yes
twice returned 5CG2000AAA reason=after_sales
twice wiped CND7421KQX "date=$(day 5)"
ordinary wiped CND7421KQX "date=$(day 6)"
wipe CND9055TRB 5 -q
contradicts repeated wipe CND9055TRB 5
twice wiped medium.serial=WD-WX12A3456702 medium.type=hdd

say "an undone action can be recorded again, and a retry is no repetition"
ordinary wiped 5CG2000BBB
exits 0 trac shop undo 5CG2000BBB </dev/null
ordinary wiped 5CG2000BBB id=bench-1
ordinary wiped 5CG2000BBB id=bench-1

say "a lot"
questioned '5CG2000BBB: the same action' wiped --lot L2 --except 5CG2000AAA
typed wiped --lot L2 --except 5CG2000AAA <<<y || fail "a yes is refused: $(<"$WORK/screen")"
ordinary wiped --lot L2 --except 5CG2000AAA
has_events 5CG2000BBB data_erased 2 && has_events 5CG2000CCC data_erased 1

say "a repeated change of disks invents no disk, and two real changes are ordinary"
change=(disk_changed 5CG2000DDD destination=to_stock)
script_records "${change[@]}" -q
refused 65 confirm=repeated script_records "${change[@]}"
has_events 5CG2000DDD medium_removed 1 && has_events 5CG2000DDD upgraded 1
ordinary "${change[@]}" old_disk=fitted part=new
change=(disk_changed 5CG2000CCC destination=to_stock part=new)
twice "${change[@]}" old_disk=original
ordinary "${change[@]}" old_disk=fitted

say "trac scan asks again about a repetition, and leads from an arrival to the return"
scanned() { tests/lib/typist.py "$@" quit -- "$BIN/trac" --home "$WORK/shop" scan >"$WORK/screen"; }
script_records received 5CG4000AAA 5CG4111BBB type=laptop maker=HP -q
script_records graded 5CG4000AAA grade=a -q
scanned 5CG4000AAA graded a y n
shown 'already recorded on that day'
has_events 5CG4000AAA graded 1
scanned 5CG4000AAA graded a y y
has_events 5CG4000AAA graded 2
scanned 5CG4111BBB 5CG4000AAA all graded a y y
shown '5CG4000AAA needs your confirmation'
has_events 5CG4000AAA graded 3 && has_events 5CG4111BBB graded 1
script_records lent 5CG4000AAA public=low_income -q
scanned 5CG4000AAA received quit
shown 'CAREFUL: still lent'
check_all
