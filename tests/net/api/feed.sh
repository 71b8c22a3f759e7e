#!/usr/bin/env bash
# The feed delivers every event once it is stored, also a late one and after a restore.
# area: api
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/api_lib.sh

# feed_has CURSOR REFERENCES: whether the feed has exactly these events, one page for each
feed_has() {
	api_python alpha - "$@" <<-'END'
		import os, sys
		from client import Client
		events, _ = Client(os.environ["TOKEN"]).follow(sys.argv[1], limit=1)
		found = " ".join(sorted(event["reference"] for event in events))
		sys.exit(found != sys.argv[2] and found + " are in the feed")
	END
}
cursor_now() { curl -sS "${auth[@]}" "$API/events?after=now" | jq -r .cursor; }

make_authority
make_node workshop alpha --commune 31555
make_node workshop beta --commune 31555
keep_all_logs alpha # keeps all logs
start alpha
start beta
start_api alpha
TOKEN=$(new_token alpha erp read)
export TOKEN
auth=(-H "Authorization: Bearer $TOKEN")
curl_answers 200 GET /openapi.json

say "an event that a partner recorded offline arrives after newer ones"
stop authority
receive beta 5CG7100001
receive alpha 5CG7100002
receive alpha 5CG7100003
feed_has start "alpha/0 alpha/1" || fail "the feed from the start"
cursor=$(cursor_now)
curl_answers 200 GET "/events?after=$cursor&wait=300" "${auth[@]}" &
waiting=$!
start authority
wait "$waiting"
json_matches '[.events[] | .reference, .proof, .identifiers[0].value]
	== ["beta/0", "proved", "5CG7100001"]' cat "$WORK/out" || fail "$(cat "$WORK/out")"
cursor=$(jq -r .cursor "$WORK/out")
curl_answers 200 GET "/events?after=$cursor&wait=1" "${auth[@]}"
json_matches ".events == [] and .cursor == \"$cursor\"" cat "$WORK/out" || fail "not empty"

say "a damaged cursor is refused"
curl_answers 400 GET "/events?after=${cursor%????????????}" "${auth[@]}"

say "revoking a token ends its waiting request; stopping the API answers one"
has_been_used() {
	json_matches ".tokens[] | select(.name == \"$1\").last_used" trac alpha token list --json
}
curl_answers 401 GET "/events?after=now&wait=300" -u ":$(new_token alpha leaked read)" -m 100 &
waiting=$!
wait_for 10 "the request is accepted" has_been_used leaked
trac alpha token revoke leaked >/dev/null
wait "$waiting"
curl_answers 200 GET "/events?after=now&wait=300" -u ":$(new_token alpha other read)" -m 100 &
waiting=$!
wait_for 10 "the request is accepted" has_been_used other
stop_api
wait "$waiting"
start_api alpha

say "events that take the positions of lost ones are delivered"
wait_for 20 "the authority has all events" knows_all authority alpha
stop authority
stop alpha
cp -a "$WORK/alpha/store" "$WORK/old-store"
start alpha
receive alpha 5CG7100004
receive alpha 5CG7100005
cursor=$(cursor_now)
stop alpha
rm -r "$WORK/alpha/store"
mv "$WORK/old-store" "$WORK/alpha/store"
start authority
start alpha
receive alpha 5CG7100006
# alpha/2 records the revocation of the token, and is not in the feed.
wait_for 30 "the shorter log is delivered again" feed_has "$cursor" "alpha/0 alpha/1 alpha/3"
receive alpha 5CG7100007
wait_for 30 "the log of the same size is delivered again" \
	feed_has "$cursor" "alpha/0 alpha/1 alpha/3 alpha/4"

validate_responses
check_api_log
check_all
