#!/usr/bin/env bash
# A shipment arrives with the first work on it, is reported missing, is lost and arrives after all.
# Nobody claims that it has not arrived without having asked.
# area: device
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash

# ship FROM TO SERIAL
ship() {
	tell "$1" "$3" 05 sent "to=$2"
	wait_for 30 "$2 sees the shipment" shows "$2" "$3" transfer_sent
}
prepare() { arrive alpha "$1" 02 && wipe alpha "$1" 03 success && ship alpha beta "$1"; }
# overdue NODE FILTER
overdue() { json_matches "[.limbo[] | [.device.value, .missing]] | $2" trac "$1" overdue --json; }
is_at_beta() {
	wait_for 30 "$1 is at beta, and erased" json_matches \
		'.devices | length == 1 and (.[0] | .holder == "beta" and .data == "erased")' \
		trac hub show "$1" --json
}
network alpha beta gamma

say "work records the arrival, whose true date replaces the estimate"
prepare 5CG1101AAA
assert_json '[.warnings[].code] == ["arrival_implied"]' \
	trac beta record tested 5CG1101AAA passed date=2026-03-09 --json
is_at_beta 5CG1101AAA
tell beta 5CG1101AAA 07 arrived
refused 65 already_here tell beta 5CG1101AAA 07 arrived
assert_json '[.devices[0].events[] | select(.kind == "transfer_received" and
	all(.notes[]; . != "corrected")).time[:10]] == ["2026-03-07"]' trac beta show 5CG1101AAA --json

say "the arrival goes with its work, if that is undone or was about another device"
for correction in undo edit; do
	serial=5CG7707${correction^^} words=(--yes)
	[ $correction = undo ] || words=(--merge serial=5CG1101AAA)
	prepare "$serial"
	entry=$(trac beta record graded "$serial" grade=a date=2026-03-10 --json |
		jq -r '.events[0].reference')
	exits 0 trac beta $correction "$entry" "${words[@]}"
	assert_json '.devices[0].state == "in_transfer"' trac beta show "$serial" --json
	tell beta "$serial" 11 arrived
done

say "a hand-over that records the arrival keeps its new token"
prepare 5CG6606FFF
assert_json '.recorded == 2 and (.beneficiaries | length) == 1' \
	trac beta record given 5CG6606FFF public=low_income beneficiary=new --json

say "a third workshop that has only the sender's log does not call it overdue"
arrive alpha 5CG2202BBB 02
ship alpha gamma 5CG2202BBB
wait_for 30 "gamma awaits only its own device" overdue gamma '. == [["5CG2202BBB", false]]'
tell gamma 5CG2202BBB 06 arrived

say "both workshops see a device that is missing, and it can arrive after its loss"
prepare 5CG3303CCC
refused 65 still_away tell alpha 5CG3303CCC 06 arrived
tell beta 5CG3303CCC 08 not_coming
for node in alpha beta; do
	wait_for 30 "$node sees it" overdue "$node" '. == [["5CG3303CCC", true]]'
done
tell alpha 5CG3303CCC 15 lost nature=theft
wait_for 30 "beta sees the loss" shows beta 5CG3303CCC lost
tell beta 5CG3303CCC 18 arrived
wait_for 30 "alpha sees the arrival" json_matches \
	'any(.devices[].events[]; .time[:10] == "2026-03-18")' trac alpha show 5CG3303CCC --json
exits 0 trac alpha disputes --confirm 5CG3303CCC </dev/null
is_at_beta 5CG3303CCC

say "a loose disk arrives"
trac alpha record -q medium_received medium.serial=WD4404DDD medium.type=hdd donor_type=company \
	date=2026-03-02
trac alpha record -q sent WD4404DDD to=beta date=2026-03-05
wait_for 30 "beta sees the disk" prints beta trac beta show WD4404DDD
assert_json '.warnings == []' trac beta record arrived WD4404DDD date=2026-03-06 --json
assert_json '.warnings == []' trac beta record wiped WD4404DDD date=2026-03-07 --json

say "without a hub, the form says what it cannot know, and --strict refuses"
stop hub
stop authority
enter_web gamma
prints 'would be unknown here' curl -sfL -b "$WORK/jar" -H 'Accept-Language: en' \
	"$site/device/5CG5505EEE?act=received&new=1&thing=device" || fail "the form has no notice"
refused 65 not_checked trac gamma record received 5CG5505EEE origin=external donor_type=school \
	--strict
