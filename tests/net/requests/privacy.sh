#!/usr/bin/env bash
# The texts of a request stay at the workshop, and can be found, erased and restored.
# area: requests
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/requests/lib.bash
. tests/net/api_lib.sh
. tests/net/backup/workshop.bash

make_authority
start_hubs lille
make_node workshop alpha --commune 31555
start alpha
ready alpha laptop 5CG3000AAA 5CG3001AAA
start_api alpha
writer=(-H "Authorization: Bearer $(new_token alpha platform read,write)")
reader=(-H "Authorization: Bearer $(new_token alpha reader read)")
post() { curl_answers "$1" POST /requests "${writer[@]}" -H 'Content-Type: application/json' -d "$2"; }
answer_is() { jq -e "$1" "$WORK/out" >/dev/null || fail "$1: $(cat "$WORK/out")"; }

say "a platform posts a request once, and follows it without reading a name"
request='{"device_type": "laptop", "person": "Anne Kerbrat", "prescriber": "Mission Zephyrine",
	"commune": "Plougastel", "public": "low_income", "urgent": true, "reference": "D-17"}'
curl_answers 200 GET /openapi.json
curl_answers 403 POST /requests "${reader[@]}" -d "$request"
post 200 "$request"
answer_is .new
kerbrat=$(jq -r .request "$WORK/out")
post 200 "$request"
answer_is ". == {request: \"$kerbrat\", new: false}"
post 422 '{"device_type": "toaster"}'
answer_is '.field == "device_type"'
post 422 '{"device_type": "laptop", "date": "2099-01-01"}'
post 400 '[1'
post 400 ''
morvan=$(ask alpha device_type=laptop "person=Yann Morvan" commune=Landerneau)
curl_answers 200 GET '/requests?limit=1' "${reader[@]}"
first=$(jq -r '.requests[0].request' "$WORK/out")
curl_answers 200 GET "/requests?limit=1&after=$(jq -r .next "$WORK/out")" "${reader[@]}"
answer_is ".next == null and (.requests | length == 1 and .[0].request != \"$first\")"
give alpha 5CG3000AAA final_user "need=$morvan" "person=Yann Morvan" >/dev/null
curl_answers 200 GET '/requests?closed=true' "${reader[@]}"
answer_is '[.requests[].state] == ["met"]'
validate_responses
secrets='Kerbrat|Zephyrine|Plougastel|Morvan|Landerneau'
! grep -rE "$secrets" "$WORK/responses" || fail "the API returns private texts"
wait_for 30 "the hub has all events" knows_all lille alpha
! grep -rlaE "$secrets|$kerbrat" "$WORK/lille" || fail "the hub has private texts"

say "a person finds their request, and a backup has it"
says "laptop, for Anne Kerbrat, made by Mission Zephyrine" trac alpha privacy person "Anne Kerbrat"
grep -q Plougastel "$WORK/out" || fail "the commune is not disclosed to its person"
trac alpha backup -q --keys "${PASSPHRASE[@]}" "$WORK/usb"

say "erasing a name or forgetting a household keeps the request, and lasts through a restore"
says "request for equipment" trac alpha erase --name Kerbrat --yes
trac alpha household 5CG3000AAA --forget >/dev/null
is_erased() { ! grep -qaEi 'Kerbrat|Morvan|Landerneau' "$WORK"/alpha/bench/private.db*; }
is_erased || fail "the private database still has a name"
post 200 "$request"
is_erased || fail "a repeated request brings the name back"
request_is alpha "$morvan" '.state == "met" and .person == null' --closed
wait_for 30 "the hub has the removals" knows_all lille alpha
stop_api
lose_disk
trac alpha restore --from "$WORK/usb" "${PASSPHRASE[@]}" >/dev/null
start alpha
wait_for 30 "the names are erased again" is_erased
request_is alpha "$kerbrat" '.prescriber == "Mission Zephyrine" and .commune == "Plougastel"'
check_all
