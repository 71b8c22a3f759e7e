#!/usr/bin/env bash
# After a restore that loses events, an ERP is told, and its old references cancel nothing.
# area: api
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/api_lib.sh
. tests/net/backup/workshop.bash

post() { curl_answers "$1" POST /events "${auth[@]}" --json "$2"; }
arrival() {
	post 200 '{"kind": "received", "serial": "'"$1"'", "maker": "HP", "label": "L-'"${1:3:4}"'",
		"origin": "external", "donor_type": "school"}'
}
correction() {
	echo '{"kind": "corrected", "reason": "did_not_occur", "target": "'"$1"'", '"$2"'}'
}

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
auth=(--oauth2-bearer "$(new_token shop erp read,write)")
start_api shop
curl_answers 200 GET /openapi.json
arrival 5CG1000AAA
trac shop backup -q --keys "${PASSPHRASE[@]}" "$WORK/usb"
arrival 5CG1111AAA
lost=$(jq -r '.events[0].reference' "$WORK/out")
curl_answers 200 GET '/events?after=now' "${auth[@]}"
cursor=$(jq -r 'select(.restarted == []).cursor' "$WORK/out")
stop_api
stop shop
rm -r "$WORK"/shop{,.fence}
trac shop restore -q --from "$WORK/usb" "${PASSPHRASE[@]}"
start shop
start_api shop

say "the feed flags the restart once, before and after the reference is reused"
for serial in 5CG2222AAA 5CG3333AAA; do
	assert_json '.kind or .restarted == ["shop"]' trac shop export events --after "$cursor"
	curl_answers 200 GET "/events?after=$cursor&wait=30" "${auth[@]}"
	json_matches '.restarted == ["shop"]' cat "$WORK/out" || fail "$(cat "$WORK/out")"
	curl_answers 200 GET "/events?after=$(jq -r .cursor "$WORK/out")" "${auth[@]}"
	json_matches '.restarted == []' cat "$WORK/out" || fail "$(cat "$WORK/out")"
	arrival $serial
done

say "no entrance accepts a correction that names another device than its target"
post 422 "$(correction "$lost" '"serial": "5CG1111AAA", "maker": "HP"')"
json_matches '.errors[0].field == "target"' cat "$WORK/out" || fail "$(cat "$WORK/out")"
refused 65 'not about the device' trac shop record corrected target="$lost" reason=did_not_occur \
	serial=5CG1000AAA maker=HP
id=$(trac shop show 5CG2222AAA --json | jq -r '.devices[0].events[0].id')
correction "$id" '"serial": "5CG1111AAA", "maker": "HP", "date": "2026-03-01"' >"$WORK/lines.jsonl"
exits 65 trac shop import "$WORK/lines.jsonl"
if shows shop 5CG2222AAA corrected; then fail "the arrival of another device was cancelled"; fi

say "another identifier of the same device is accepted"
post 200 '{"kind": "stocked", "serial": "5CG2222AAA", "maker": "HP", "place": "shop"}'
post 200 "$(correction "$(jq -r '.events[0].reference' "$WORK/out")" '"label": "L-2222"')"
validate_responses
check_all
