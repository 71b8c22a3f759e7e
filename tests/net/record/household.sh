#!/usr/bin/env bash
# What a hand-over says of the household: the day, the seat of the workshop, and nothing finer. Its
# order among the events of the device stays, also on the same day and in one stream.
# area: record
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
confirming never_received

make_authority
make_node workshop alpha --commune 31555
start alpha
# kinds SERIAL: what happened to the device, the oldest first
kinds() {
	trac alpha show "$1" --json >"$WORK/shown"
	sed -n 's/^          "kind": "\([a-z_]*\)",$/\1/p' "$WORK/shown" | grep -v "left\|serial" | xargs
}
given=(mode=donation recipient_type=final_user public=low_income department=31)

say "a hand-over in a village, on a past day: the day and the seat are said"
trac alpha record --quiet made_available serial=5CG8301XYA maker=HP "${given[@]}" \
	commune=31001 date=2026-03-05T10:04:11+01:00
trac alpha show 5CG8301XYA --json >"$WORK/shown"
grep -q '"time": "2026-03-05T00:00:00+01:00"' "$WORK/shown" || fail "$(grep '"time"' "$WORK/shown")"
grep -q '"commune": "31555"' "$WORK/shown" || fail "the village is said"
if grep -q 31001 "$WORK/shown"; then fail "the village is said"; fi
trac alpha record --quiet made_available serial=5CG8301XYB maker=HP "${given[@]}" \
	commune=31001 date=2026-03-05
grep -q '"time": "2026-03-05T12:00:00+01:00"' <(trac alpha show 5CG8301XYB --json) ||
	fail "a day alone is no longer its noon"

say "a private donor in a village: the département is said, and counted"
for typed in collected received; do
	trac alpha record --quiet "$typed" serial="5CG8${typed^^}" maker=HP donor_type=individual \
		origin_commune=09001 commune=31001 \
		"$([ "$typed" = received ] && echo origin=external || echo count=1)" \
		"$([ "$typed" = received ] && echo device_type=laptop || echo waste_status=product)"
	trac alpha show "5CG8${typed^^}" --json >"$WORK/shown"
	grep -q '"origin_commune": "09000"' "$WORK/shown" || fail "$(cat "$WORK/shown")"
	if grep -q '31001\|09001' "$WORK/shown"; then fail "the village is said of a donor"; fi
done
grep -q '[1-9]' <(trac alpha indicators I01 --origin 09 --json | grep '"value"') ||
	fail "it is not counted by its département: $(trac alpha indicators I01 --origin 09 --json)"
trac alpha record --quiet received serial=5CG8SCHOOL maker=HP donor_type=school origin=external \
	device_type=laptop origin_commune=09001
grep -q '"origin_commune": "09001"' <(trac alpha show 5CG8SCHOOL --json) || fail "a school is hidden"

say "today: neither its time, nor that of recording, nor its id tell when"
trac alpha record --quiet made_available serial=5CG8301XYC maker=HP "${given[@]}"
trac alpha show 5CG8301XYC --json >"$WORK/shown"
/usr/bin/python3 - "$WORK/shown" <<-'END' || fail "the time is told: $(cat "$WORK/shown")"
	import re, sys
	text = open(sys.argv[1]).read()
	times = re.findall(r'"(?:time|recorded)": "\S+T(\S{8})\S*"', text)
	assert times and set(times) == {'00:00:00'}, times
	ms = int(re.search(r'"id": "([0-9a-f]{12})', text)[1], 16)
	assert ms % 86400000 == 0, ms
END

say "the order stays, also when a device comes back on the same day"
device=(serial=5CG8301XYD maker=HP)
trac alpha record --quiet received "${device[@]}" origin=external donor_type=company
trac alpha record --quiet made_available "${device[@]}" "${given[@]}"
trac alpha record --quiet returned "${device[@]}" reason=delivery_error
trac alpha record --quiet audited "${device[@]}" decision=reuse
trac alpha record --quiet made_available "${device[@]}" "${given[@]}"
[ "$(kinds 5CG8301XYD)" = "received made_available returned audited made_available" ] ||
	fail "another order: $(kinds 5CG8301XYD)"
event='"serial": "5CG8301XYE", "maker": "HP"'
printf '%s\n' \
	"{\"kind\": \"received\", $event, \"origin\": \"external\", \"donor_type\": \"company\"}" \
	"{\"kind\": \"made_available\", $event, \"mode\": \"donation\", \"public\": \"low_income\",
		\"recipient_type\": \"final_user\", \"department\": \"31\"}" \
	"{\"kind\": \"returned\", $event, \"reason\": \"delivery_error\"}" | tr -d '\n\t' |
	sed 's/}{/}\n{/g' | trac alpha record --quiet -
[ "$(kinds 5CG8301XYE)" = "received made_available returned" ] ||
	fail "another order in a stream: $(kinds 5CG8301XYE)"

say "what is handed to a structure, and a beneficiary's token, stay as they were"
trac alpha record --quiet made_available serial=5CG8301XYF maker=HP mode=donation department=31 \
	recipient_type=public_body public=association commune=31001 date=2026-03-05T10:04:11+01:00
grep -q '"time": "2026-03-05T10:04:11+01:00"' <(trac alpha show 5CG8301XYF --json) ||
	fail "the time of a structure is hidden"
trac alpha record made_available serial=5CG8301XYG maker=HP "${given[@]}" beneficiary=new \
	>"$WORK/new"
token=$(sed -n 's/^beneficiary: \([0-9a-f]\{32\}\) .*/\1/p' "$WORK/new")
[ "$(trac alpha beneficiary "$token" | wc -l)" = 1 ] || fail "the token is tied to no event"
check_all
