#!/usr/bin/env bash
# A workshop that never had a device does not improve the certificate, alarms, stock or indicators
# of the workshop that has it.
# area: device
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
UNCONFIRMED=$BIN
confirming not_arrived never_received already_gone disputed foreign_disk held_elsewhere not_counted
network alpha beta

failed() { arrive alpha "$1" 02; wipe alpha "$1" 03 failure; }
left() { failed "$1"; give alpha "$1" 10; }
ready() { arrive alpha "$1" 02; wipe alpha "$1" 03 success; tell alpha "$1" 04 refurbished_declared; }
unwiped() { arrive alpha "$1" 02; give alpha "$1" 10; }
given() { ready "$1"; give alpha "$1" 10; }
loose() { failed "$1"; tell alpha "$1" 04 medium_removed medium.serial="WD$1" medium.type=hdd; }
inventoried() {
	arrive alpha "$1" 02
	tell alpha "$1" 06 identified device_type=laptop medium.serial="WD$1" medium.type=hdd
}

serial() { printf '5CG7%03dAAA' "$1"; }
setup=(failed failed left left left left unwiped failed ready given left ready given loose
	inventoried unwiped unwiped ready)
for i in "${!setup[@]}"; do "${setup[i]}" "$(serial "$i")"; done
mapfile -t all < <(for i in "${!setup[@]}"; do serial "$i"; echo; done)

record_of_alpha() {
	settle
	certificate alpha "${all[@]}" | jq -S '{arrived, erased, erasure_failed, left_with_data,
		left_unknown, not_erased_yet, distributed, refurbished, lost}'
	trac alpha alarms --json |
		jq -S '[.alarms[] | select(.author == "alpha") | del(.reference)]'
	trac alpha stock --json | jq -S '{held, with_data}'
	trac alpha indicators I01 I02e I03t I03d --member alpha --csv | cut -d, -f1-4
}
record_of_alpha >"$WORK/before"
# unchanged WHAT
unchanged() {
	record_of_alpha >"$WORK/after"
	diff -u "$WORK/before" "$WORK/after" || fail "$1 changed the record of alpha"
}
# warned WORD COMMAND...: the event is refused for that reason, and is then confirmed
warned() {
	! (BIN=$UNCONFIRMED "${@:2}") &>"$WORK/warning" || fail "not refused: ${*:2}"
	grep -q "$1" "$WORK/warning" || fail "no warning for ${*:2}: $(<"$WORK/warning")"
	"${@:2}" || fail "not recorded: ${*:2}"
}

say "wipes, destructions and removals"
warned "does not count" wipe beta "$(serial 0)" 05 success
arrive_other beta 5CGB001BBB 02
warned "check the serial number" wipe beta 5CGB001BBB 05 success "WD$(serial 1)"
wipe beta "$(serial 2)" 05 success
wipe beta "$(serial 3)" 12 success
warned "does not count" destroy beta "WD$(serial 4)" 05
tell beta "$(serial 5)" 05 medium_removed medium.serial="WD$(serial 5)" medium.type=hdd
destroy beta "WD$(serial 13)" 07
destroy beta "WD$(serial 14)" 04
tell beta "$(serial 15)" 01 medium_destroyed medium.serial=WX71A55R0015 medium.type=hdd \
	method=shredding result=success
unchanged "an event about a disk"
data_is beta 5CGB001BBB erased

say "merges"
arrive_other beta 5CGB006BBB 02
wipe beta 5CGB006BBB 03 success
refused 77 "another workshop keeps" trac beta same "$(serial 6)" 5CGB006BBB
link() {
	trac beta record identity_linked direction=link a.kind=serial a.value="$1" a.maker=HP \
		b.kind=serial b.value="$2" b.maker=HP >/dev/null
}
warned "does not count" link "$(serial 6)" 5CGB006BBB
link "$(serial 16)" 5CGB016BBB
link "$(serial 17)" 5CGB016BBB
link "$(serial 16)" x-gqmrhmpgnrnf
link "$(serial 17)" x-gqmrhmpgnrnf
unchanged "a merge"

say "departures, returns and arrivals"
warned "another workshop" give beta "$(serial 7)" 05
give beta "$(serial 8)" 05
tell beta "$(serial 9)" 12 returned reason=delivery_error
BIN=$UNCONFIRMED refused 0 "no shipment" tell beta "$(serial 10)" 04 received origin=network
wipe beta "$(serial 10)" 05 success
tell beta "$(serial 11)" 05 lost nature=theft
unchanged "a movement"
# The network counts one collection of a device, and the earlier arrival has it during a dispute.
arrive_other beta "$(serial 12)" 01
record_of_alpha | diff - <(sed '/^I01,/s/18/17/g' "$WORK/before")

say "the events are shown, and claims are disputes"
assert_json '.devices[0].events[-1] | (.counted | not) and (.notes | index("not_counted"))' \
	trac hub show "$(serial 0)" --json
says "not counted" trac hub show "$(serial 0)"
assert_json ".disputed == [\"$(serial 1)\", \"$(serial 10)\", \"$(serial 12)\"]" \
	certificate alpha "${all[@]}"
if prints "Refurbished by.*beta" pdftotext "$WORK"/proof/*.pdf -; then fail "beta did no work"; fi
says "3 devices are disputed" trac nowhere verify "$WORK"/proof/*.pdf --authority "$VKEY"
assert_json '.own_disputes == 16' trac alpha status --json
assert_json '[.disputes[].kind] - ["not_counted"] | sort == ["device", "device", "disk"]' \
	trac alpha disputes --json

say "the printed corrections end every dispute, once beta has also undone its back-dated arrival"
trac beta record -q corrected reason=did_not_occur target="$(trac beta show "$(serial 12)" --json |
	jq -r 'first(.devices[].events[] | select(.author == "beta")).reference')"
# The wipe after a wrong arrival is listed when that arrival has been undone.
for _ in arrivals wipes; do
	trac beta disputes | sed -n 's/^  trac undo //p' | sort -u | while read -ra correction; do
		trac beta undo -q "${correction[@]}"
	done
	settle
done
assert_json '.disputes == []' trac hub disputes --json
assert_json '.disputed == []' certificate alpha "${all[@]}"
unchanged "a dispute that has ended"

say "honest events count"
failed 5CG8001AAA
tell alpha 5CG8001AAA 04 transfer_sent recipient=beta nature=ownership
tell beta 5CG8001AAA 05 received origin=network
wipe beta 5CG8001AAA 06 success
arrive beta 5CG8002AAA 02
wipe beta 5CG8002AAA 03 success
wipe alpha 5CG8002AAA 04 failure
wipe beta 5CG8003AAA 03 success
ready 5CG8004AAA
arrive_other beta 5CG8004BBB 02
wipe beta 5CG8004BBB 05 failure WD5CG8004AAA
ready 5CG8005AAA
tell beta 5CG8005AAA 06 identified device_type=laptop medium.serial=SECOND8005 medium.type=ssd
unwiped 5CG8006AAA
arrive_other beta 5CG8006AAA 11
wipe beta 5CG8006AAA 12 success
settle
data_is hub 5CG8001AAA erased
data_is hub 5CG8002AAA failed
data_is hub 5CG8003AAA erased
data_is hub 5CG8004AAA failed
data_is hub 5CG8005AAA to_erase
data_is hub 5CG8006AAA erased
say "a later donation to beta does not change what alpha certifies"
assert_json '.left_unknown == ["5CG8006AAA"] and .erased == 0' certificate alpha 5CG8006AAA
assert_json '.erased == 1' certificate beta 5CG8006AAA
check_all
