#!/usr/bin/env bash
# trac record takes a plain device and the application's actions. One error lists all that is wrong,
# and its example records the event when it is pasted. At a terminal, the command asks instead.
# area: record
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming not_arrived already_here never_left other_maker repeated
PATH=$BIN:$PATH

make_authority
make_node workshop alpha --commune 31555
make_node workshop beta --commune 31254
start alpha
start beta
terminal() { tests/net/cli/terminal.py "$@"; }
record=("$BIN/trac" --home "$WORK/alpha" record)
n=1000
# arrives: records a new laptop, and sets $serial
arrives() {
	serial=5CG$((++n))XYZ
	exits 0 "${record[@]}" received "$serial" maker=HP donor_type=company device_type=laptop "$@"
}
last_event() { trac alpha show "$1" --json | jq '.devices[0].events | max_by(.time)'; }
# succeeds_after_one_error WORD...: the command succeeds, or else its error has a command that is
# refused when it is pasted, and succeeds when it is completed
succeeds_after_one_error() {
	local size completed
	size=$(field alpha own_size)
	if ! "${record[@]}" "$@" >"$WORK/out" 2>"$WORK/error"; then
		completed=$(tests/net/record/complete.py "$WORK/error")
		exits 65 sh -c "$(grep '^  trac ' "$WORK/error")"
		field_is alpha own_size "$size" || fail "record $*: the pasted command was recorded"
		exits 0 sh -c "$completed"
	fi
	[ "$(field alpha own_size)" -gt "$size" ] || fail "record $*: nothing was recorded"
}

say "the serial number of a disk may look like a label"
succeeds_after_one_error medium_received WX12A1129

say "every action and kind is recorded after at most one error, in both languages"
mapfile -t words < <("$BIN/trac" --complete record '')
[ ${#words[@]} -gt 55 ] || fail "too few kinds and actions: ${words[*]}"
for language in en fr; do
	export LANGUAGE=$language
	for word in "${words[@]}"; do
		arrives
		case $word in
		corrected) set -- "target=alpha/$(($(field alpha own_size) - 1))" ;;
		arrived | transfer_received)
			serial=5CG$((++n))XYZ
			receive beta "$serial"
			exits 0 trac beta record sent "$serial" recipient=alpha nature=ownership
			wait_for 30 "alpha knows of the shipment" shows alpha "$serial" transfer_sent
			set -- "$serial"
			;;
		edited) set -- "$serial" model=X250 ;;
		disk_received | medium_received) set -- "WX12AB$((++n))" ;;
		handed_back)
			succeeds_after_one_error given "$serial"
			succeeds_after_one_error returned "$serial" reason=after_sales
			set -- "$serial"
			;;
		not_coming)
			serial=5CG$((++n))XYZ
			succeeds_after_one_error donation_announced "$serial" maker=HP
			set -- "$serial"
			;;
		*) set -- "$serial" ;;
		esac
		succeeds_after_one_error "$word" "$@"
	done
done
export LANGUAGE=en

say "one error names every missing and invalid field, and nothing is assumed"
arrives
refused 65 'needs 3 more fields' "${record[@]}" given "$serial" --strict
for name in recipient_type public department; do
	grep -q "^  $name  " "$WORK/err" || fail "$name is not listed: $(cat "$WORK/err")"
done
refused 65 'Did you mean "final_user"?' "${record[@]}" sold "$serial" recipient_type=finaluser \
	publik=everyone "person=Marie d'Arc"
grep -q '^  price  ' "$WORK/err" || fail "the price is not listed: $(cat "$WORK/err")"
refused 65 'Did you mean "received"?' "${record[@]}" recieved "$serial"
refused 65 'already means mode=donation' "${record[@]}" given "$serial" mode=loan
refused 65 '(mode, recipient_type, public, department)' "${record[@]}" made_available \
	"serial=$serial" --json --strict
refused 64 'not FIELD=VALUE' "${record[@]}" received 5CG9OTHER1 "serial=$serial"
refused 64 'not FIELD=VALUE' "${record[@]}" described "$serial" model=EliteBook 840
succeeds_after_one_error sold "$serial" recipient_type=finaluser publik=everyone "person=Marie d'Arc"
assert_json '.body.mode == "solidarity_sale"' last_event "$serial"
says "Marie d'Arc" trac alpha household "$serial"

say "an invalid value is neither replaced nor dropped, and no message has a fact in its command"
for field in donor=21310555400018 date=31/02/2026 sensitivity=secret origin_commune=0; do
	size=$(field alpha own_size)
	refused 65 "${field%=*}=$(tr '[:lower:]' '[:upper:]' <<<"${field%=*}")" "${record[@]}" received \
		5CG8PASTE1 maker=HP donor_type=company "$field"
	refused 65 'is a placeholder' sh -c "$(grep '^  trac ' "$WORK/err")"
	field_is alpha own_size "$size" || fail "the command for $field was recorded"
done
refused 65 'is a placeholder' "${record[@]}" lost nature=loss serial=SERIAL maker=MAKER
refused 65 'is a placeholder' "${record[@]}" stored DEVICE place=shop
refused 65 'has no field' "${record[@]}" stored "$serial" place=shop colour=red
! grep '^  trac ' "$WORK/err" || fail "the command omits a field that was typed"
# The two exceptions follow "If it came from another workshop" and "If it was found".
! msgcat --no-wrap cli/fr.po | sed 's/  # .*//' |
	grep -E 'trac (record|edit) [^\\]*%s[^\\]*=[a-z0-9]' |
	grep -v -e ' origin=network date=DATE"$' -e ' reason=found\\n"$' ||
	fail "these messages propose a value for the user's device"

say "a plain device is the known one, unless another maker is typed"
arrives
says 'recorded: alpha/' "${record[@]}" stored "$serial" place=storeroom
assert_json '.devices | length == 1' trac alpha show "$serial" --json
exits 0 "${record[@]}" received "$serial" maker=Dell donor_type=company
refused 65 'belongs to several devices' "${record[@]}" graded "$serial" grade=a
exits 0 "${record[@]}" graded "$serial" maker=Dell grade=a
assert_json '.devices | length == 2' trac alpha show "$serial" --json

say "a wipe is of the only disk, and counts for none of several unless it names one"
wipe=(level=clear technique=overwrite tool=nwipe verification=full result=success)
arrives
exits 0 "${record[@]}" described "$serial" medium.serial=S4EUNX0M701 medium.type=ssd
exits 0 "${record[@]}" wiped "$serial" "${wipe[@]}"
says 'Disk S4EUNX0M701: erased' trac alpha show "$serial"
refused 65 'is a part of a device' "${record[@]}" stored S4EUNX0M701 place=storeroom
arrives
exits 0 "${record[@]}" described "$serial" medium.serial=S4EUNX0M702 medium.type=ssd \
	medium.serial=WX12A3456702 medium.type=hdd
refused 65 ambiguous_disk "${record[@]}" wiped "$serial" "${wipe[@]}" medium.type=other --strict
assert_json '.warnings[0].code == "ambiguous_disk"' \
	"${record[@]}" wiped "$serial" "${wipe[@]}" medium.type=other --json
assert_json '.devices[0].data == "to_erase"' trac alpha show "$serial" --json

say "a reserved device serves its request"
exits 0 trac alpha requests add device_type=laptop public=precarious person=Benali --json
code=$(jq -r '[.. | strings | select(test("^n-"))][0]' "$WORK/out")
arrives
exits 0 "${record[@]}" reserved "$serial" "need=$code"
exits 0 "${record[@]}" given "$serial" recipient_type=final_user department=31
says Benali trac alpha household "$serial"

say "an action applies to a lot, with the same error"
arrives lot=L1
arrives lot=L1
succeeds_after_one_error lent --lot L1
assert_json '.body.mode == "loan"' last_event "$serial"

say "a terminal is asked for what is missing, and nothing else is recorded"
arrives
size=$(field alpha own_size)
exits 64 terminal 'target group?=quit' -- "${record[@]}" given "$serial"
field_is alpha own_size "$size" || fail "an abandoned event was recorded"
says "$serial: sold" terminal 'target group?=nobody' 'not in the list=everyone' \
	-- "${record[@]}" sold "$serial" price=12,50 id=sale-1
assert_json '.body.price_cents == 1250' last_event "$serial"
arrives
says 'public=SITUATION' terminal 'target group?=' -- "${record[@]}" given "$serial"
arrives
says "$serial: tested" terminal 'everything works=' 'answer is needed=3' -- "${record[@]}" tested "$serial"
assert_json '[.body.results[] | select(.result == "failure").function] == ["keyboard"]' last_event "$serial"

say "a terminal gets the total of a stream, and a pipe its lines"
for i in 1 2 3; do
	printf '{"kind":"stocked","serial":"5CG900%dXYZ","place":"shop","id":"s%d"}\n' $i $i
done >"$WORK/events"
says 'recorded: 3 events' terminal -- sh -c "${record[*]} - <$WORK/events"
! grep 'recorded: alpha/' "$WORK/out" || fail "a terminal got a line for each event"
exits 0 "${record[@]}" - <"$WORK/events"
[ "$(grep -c '^already recorded: alpha/' "$WORK/out")" = 3 ] || fail "a pipe got: $(cat "$WORK/out")"
check_all
