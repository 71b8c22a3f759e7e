#!/usr/bin/env bash
# For whom a device was stays at its workshop. Hubs get sums, and count the same as it does: by any
# group, after corrections, a kill and a lost list.
# area: indicators
# cost: heavy sanitized
. "$(dirname "$0")/../begin.bash"
confirming never_received wrong_reason
export TZ=UTC
late_clock || exit 0

to=2026-11
figures() { trac "$1" indicators --member alpha --json --to "$to" "${@:2}" >"$WORK/$1.json"; }
# same [--by GROUPS]: the hub's ranges contain the workshop's numbers
same() {
	figures alpha "$@" && figures lille "$@" &&
		tests/lib/hand_overs.py compare "$WORK/alpha.json" "$WORK/lille.json" "$@" \
			>"$WORK/differ"
}
households() { # NODE: I03 of alpha
	figures "$1" && tests/lib/hand_overs.py households "$WORK/$1.json"
}
all_at() { knows_all "$1" alpha; }
# later DAYS: all run again, so many days ahead
later() {
	local name
	for name in alpha lille paris authority; do stop "$name"; done
	export LATE_S=$(($1 * 86400))
	for name in authority lille paris alpha; do start "$name" env "LD_PRELOAD=$LATE"; done
}

make_authority
start_hubs lille paris
echo 'http = "127.0.0.1:0"' >>"$WORK/lille/tracd.conf"
make_node workshop alpha --commune 31555 --peer "$JOIN"
start alpha
wait_for 60 "alpha keeps what concerns it" grep -q 'scope own: from now on' "$WORK/alpha/tracd.log"

say "no other node has it, nor the own store, also after a kill"
tests/lib/hand_overs.py lives 120 >"$WORK/events"
trac alpha record - <"$WORK/events" >/dev/null &
recording=$!
wait_for 30 "some are recorded" prints 1 private_sql alpha "SELECT 1 FROM recipients LIMIT 1"
kill -9 "$(pid_of alpha)"
wait "$(pid_of alpha)" || true
start alpha
wait "$recording" || trac alpha record - <"$WORK/events" >/dev/null
[ "$(trac alpha record - <"$WORK/events" | grep -c '^already recorded')" = "$(wc -l <"$WORK/events")" ] ||
	fail "not all is recorded"
# A question must leave no private sums in the pages that LMDB reuses for the next commit.
trac alpha indicators I03 >/dev/null
trac alpha record -q received 5CGAFTER1 maker=HP donor_type=company date=2026-01-05
wait_for 60 "the hub holds all" all_at lille
trac alpha log export "$WORK/site" --log alpha >/dev/null
if grep -rqs 'ccas-muret\|n-7f3a9c21' "$WORK"/*/{store,private} "$WORK/site"; then
	fail "who sent a household is readable"
fi

say "who knows a serial reads nothing of the household at another node"
given=$(tests/lib/hand_overs.py given "$WORK/events" serial 0)
label=$(trac alpha label new --json | sed -n 's/.*"value": "\([^"]*\)".*/\1/p')
trac alpha record --quiet identity_linked a.kind=serial a.value="$given" a.maker=HP \
	b.kind=label b.value="$label" b.scope=alpha direction=link
wait_for 60 "the hub holds it" all_at lille
stop lille
start lille
label_page() { curl -sf "http://127.0.0.1:$(field lille http_port)/d/$label" -o "$WORK/answers/page"; }
mkdir "$WORK/answers"
wait_for 30 "the device has a public page" label_page
{
	trac lille show "$given" --proof "$WORK/answers/bundle"
	trac lille show "$given" --json
	trac lille show "$given" --detail
	trac lille search "$given"
	for what in devices events; do trac lille export "$what" --as json --member alpha; done
} >"$WORK/answers/said"
[ "$(grep -c "$given" "$WORK/answers/said")" -ge 8 ] || fail "hardly anything was told of that device"
sed -i '/"intermediary"/d' "$WORK/answers/said"
if grep -Eio '"public":|public: |ccas|low.income|priority|prescri|revenu|"need' \
	"$WORK"/answers/*; then
	fail "others read for whom the device was"
fi

say "its own people see what was typed"
grep -q ccas-muret <(trac alpha show "$given" --json) || fail "alpha does not see who sent the household"
grep -q ccas-muret <(trac alpha household "$given") || fail "a person who asks is not answered"
trac alpha show "$given" --proof "$WORK/bundle" >/dev/null
if grep -qs ccas-muret "$WORK/bundle"; then fail "a proof names who sent the household"; fi
if trac lille household "$given" 2>/dev/null; then fail "a hub knows for whom it was"; fi

say "on the next 3rd, what is over is stated, and the hub counts the same"
[ "$(households lille)" = 0 ] || fail "a hub knows households on the day on which they are recorded"
later 31
wait_for 60 "the months are stated" same
for by in month department destination month,destination; do
	wait_for 60 "the same by $by" same --by "$by"
done
assert_json '.figures | map(.group // "") == [""]' trac lille indicators I03 --by public --json
for by in destination:department month:date; do
	figures lille --by "${by%:*}"
	tests/lib/hand_overs.py check "$WORK/events" "$WORK/lille.json" "${by#*:}" \
		>"$WORK/differ" ||
		fail "the hub counts others than were typed: $(<"$WORK/differ")"
done
stated=$(households lille)
[ "$stated" -ge 20 ] || fail "only $stated households"

say "another workshop is told no reported household, not even for France"
make_node workshop beta --commune 46042
start beta env "LD_PRELOAD=$LATE"
told() {
	trac beta indicators I03 --to "$to" --json "$@" >"$WORK/told" &&
		tests/lib/hand_overs.py households "$WORK/told"
}
is_told() { [ "$(told)" = 0 ]; }
wait_for 60 "a hub answers" is_told
[ "$(told --department 31)" = 0 ] || fail "a hub tells the households of alpha: $(<"$WORK/told")"
[ "$(told --destination 46)" = 0 ] || fail "a hub tells those of a département"
said=$(trac beta indicators I03 --by structure)
[[ $said = *'Only hubs know'* ]] || fail "nothing says so"
[[ $said != *'type of recipient'* ]] || fail "a workshop is blamed for what only hubs know: $said"
stop beta

say "an auditor checks 12 of the devices at the hub, and finds one that was made to count"
mapfile -t sample < <(tests/lib/hand_overs.py counted "$WORK/events" | head -n 12)
trac alpha household --audit "$WORK/audit" "${sample[@]}" >/dev/null
trac lille household --check "$WORK/audit" >"$WORK/checked" || fail "$(<"$WORK/checked")"
[ "$(grep -c ': confirmed' "$WORK/checked")" -ge 12 ] || fail "$(<"$WORK/checked")"
sed -i '2s/080110011801/080110011802/' "$WORK/audit" # Field 3 of the hand-over is the situation.
if trac lille household --check "$WORK/audit" >"$WORK/checked" 2>&1; then fail "it is not found"; fi
[ "$(grep -c NOT "$WORK/checked")" = 1 ] || fail "$(<"$WORK/checked")"

say "a gift that was none, and one to others, are subtracted until they are sent"
target=$(tests/lib/hand_overs.py given "$WORK/events" id 1)
late=$(tests/lib/hand_overs.py given "$WORK/events" serial 2)
trac alpha record --quiet --kind corrected target="$target" reason=did_not_occur
trac alpha household "$late" public=everyone prescriber= >/dev/null
if grep -q ccas-muret <(trac alpha household "$late"); then fail "a correction has changed nothing"; fi
wait_for 60 "the hub holds it" all_at lille
now=$(households alpha)
[ "$now" = $((stated - 2)) ] || fail "$now households, not two less than $stated"
assert_json ".figures[0] | .value == \"$now\" and .status == \"at_least\"" \
	trac lille indicators I03 --member alpha --to "$to" --json
later 62
LD_PRELOAD=$LATE trac alpha indicators send --yes --quiet
wait_for 60 "it is stated anew" same
[ "$(households lille)" = "$now" ] || fail "$(households lille), not $now"

say "an auditor is told which hand-overs were corrected"
trac alpha household --audit "$WORK/audit" "$late" "$given" >/dev/null
assert_json '[.events[] | [.holds, .corrected]] == [[true, true], [true, false]]' \
	trac lille household --check "$WORK/audit" --json
says 'corrected this hand-over' trac lille household --check "$WORK/audit"

say "a name that was erased leaves the list, too"
trac alpha privacy person muret --json >"$WORK/person"
grep -q ccas-muret "$WORK/person" || fail "a person is not told of what is kept"
trac alpha erase --name muret --yes >/dev/null
trac alpha privacy person muret --json >"$WORK/person"
if grep -q ccas-muret "$WORK/person" <(trac alpha household "$given"); then fail "the name is still there"; fi
[ "$(households alpha)" = "$now" ] || fail "an erasure has changed what is counted"

say "backups that have the list go when they are old"
for _ in 1 2; do trac alpha backup "$WORK/saved" --keep 1 >/dev/null; done
[ "$(find "$WORK/saved" -name backup.sealed | wc -l)" = 1 ] || fail "$(find "$WORK/saved")"

say "a lost list takes nothing back, nor does who is forgotten"
trac alpha household "$given" --forget >/dev/null
if trac alpha household "$given" 2>/dev/null; then fail "it is not forgotten"; fi
stop alpha
zero_page_of alpha recipients 1
trac alpha store repair --yes >/dev/null
start alpha env "LD_PRELOAD=$LATE"
later 93
LD_PRELOAD=$LATE trac alpha indicators send --yes --quiet
wait_for 60 "the hub holds all" all_at lille
[ "$(households lille)" = "$now" ] || fail "a lost list has changed what was stated"

say "a hub counts no more households than the log has devices"
taken_back='{"kind": "corrected", "target": "\1", "reason": "did_not_occur"}'
sed -n "/made_available/s/.*\"id\": \"\(.*\)\"}/$taken_back/p" "$WORK/events" |
	LD_PRELOAD=$LATE trac alpha record - &>/dev/null || (($? == 65)) # Some were undone before.
wait_for 60 "the hub holds all" all_at lille
assert_json '[.figures[].value | tonumber] | .[0] <= .[1]' \
	trac lille indicators I03 I03t --member alpha --json

say "with the code of a beneficiary goes for whom the device was"
token=$(trac alpha record made_available serial=5CGFORGET maker=HP mode=donation department=31 \
	recipient_type=final_user public=low_income beneficiary=new |
	sed -n 's/^beneficiary: \([0-9a-f]*\).*/\1/p')
grep -q 'low income' <(trac alpha beneficiary -d "$token") || fail "the list is not told"
trac alpha forget "$token" >/dev/null
if trac alpha household 5CGFORGET 2>/dev/null; then fail "it is still told"; fi
check_all
