#!/usr/bin/env bash
# A Python program records events, looks devices up and pages through the lists.
# area: api
# cost: light quick
. "$(dirname "$0")/../begin.bash"
. tests/net/api_lib.sh

make_authority
make_node workshop alpha --commune 31555
start alpha
start_api alpha
api_python alpha tests/net/api/routes.py "$WORK" "$VKEY"

say "an event is on disk when it is acknowledged"
auth=(-H "Authorization: Bearer $(new_token alpha curl read,write)")
event='{"kind": "stocked", "serial": "5CG7000001", "maker": "HP", "place": "shop", "id": "last"}'
curl_answers 200 GET /openapi.json
curl_answers 200 POST /events "${auth[@]}" --json "$event"
kill -KILL "$(pid_of alpha)"
wait "$(pid_of alpha)" || true
curl_answers 503 POST /events "${auth[@]}" --json "$event"
curl_answers 503 GET /devices/5CG7000001 "${auth[@]}"
if grep -F "$WORK" "$WORK/out"; then fail "an error reveals a path"; fi
start alpha
curl_answers 200 POST /events "${auth[@]}" --json "$event"
json_matches '.recorded == 0 and .repeated == 1' cat "$WORK/out" || fail "$(cat "$WORK/out")"
validate_responses
stop_api
check_api_log
check_all
