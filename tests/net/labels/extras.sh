#!/usr/bin/env bash
# The line about things without a serial number is on the receipt and the delivery note. It is in no
# log, a backup has it, and the erasure of a name reaches it, also after a restore.
# area: labels
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/backup/workshop.bash

DONOR=12345678200010 DEVICE=5CG1000AAA
start_workshop
enter_web alpha

get() { curl -sL -b "$WORK/jar" "$site$1" "${@:2}"; }
hidden() { grep -o "name=\"$1\" value=\"[^\"]*" | sed -n '1s/.*"//p'; }
# post PATH FIELD=VALUE...
post() {
	local field fields=()
	for field in "form=$(get '/who?lang=en' | hidden form)" "${@:2}"; do
		fields+=(--data-urlencode "$field")
	done
	get "$1" -H "Origin: $site" "${fields[@]}"
}
receipt() {
	trac alpha receipt -q --donor $DONOR -o "$WORK/receipt.pdf" && pdftotext "$WORK/receipt.pdf" -
}
delivery() { trac alpha delivery -q -o "$WORK/delivery.pdf" "$@" && pdftotext "$WORK/delivery.pdf" -; }

say "a receipt keeps its line"
trac alpha record -q received $DEVICE maker=HP donor_type=company donor=$DONOR device_type=screen
refused 65 "one line" trac alpha receipt --donor $DONOR -o "$WORK/receipt.pdf" \
	--extras "$(printf 'x%.0s' {1..201})"
exits 0 post /receipt donor=$DONOR "extras=15 chargers, the bag of Kerbrat"
says "without a serial number: 15 chargers, the bag of Kerbrat" receipt

say "a delivery note has the line of its hand-over, or another one"
get "/device/$DEVICE?act=given" >"$WORK/form"
action=$(hidden id <"$WORK/form")
exits 0 post /act act=given "id=$action" "device=$(hidden device <"$WORK/form")" a.public=low_income \
	"a.person=Awa Sy" "a.extras=1 cable, the mouse of Kerbrat"
says "without a serial number: 1 cable, the mouse of Kerbrat" delivery --act "$action"
says "without a serial number: 2 cables" delivery $DEVICE --extras "2 cables"

say "the lines are private, and belong to the data about a person"
wait_for 20 "the authority has all events" knows_all authority alpha
if grep -rlaE 'chargers|Kerbrat' "$WORK/authority"; then fail "another node has a line"; fi
says "the bag of Kerbrat" trac alpha privacy person Kerbrat --others
says "the mouse of Kerbrat" trac alpha privacy person Kerbrat --others

say "a backup has them, but does not bring back an erased name"
trac alpha backup -q "$WORK/usb"
exits 0 trac alpha erase --name Kerbrat --yes
is_erased() {
	[[ $(receipt) = *"15 chargers, the bag of xxxxxxx"* &&
		$(delivery --act "$action") = *"1 cable, the mouse of xxxxxxx"* ]]
}
is_erased || fail "the name is still printed"
stop alpha
trac alpha restore -q --private "$WORK/usb"
start alpha
wait_for 30 "the erasure is repeated" is_erased
check_all
