#!/usr/bin/env bash
# POST and PUT /reports answer 200 only for a report that is stored, and limit what they accept.
# area: import
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/api_lib.sh
. tests/net/import/inbox.bash

make_authority
make_node workshop shop --commune 31555
start shop
token=$(trac shop token add bench-1 --scope upload --quiet)
start_api shop
curl_answers 200 GET /openapi.json
curl_answers 200 GET /shredos.sh

# send STATUS FILE [METHOD [CURL-OPTION...]]: the answer is in $WORK/out
send() {
	curl_answers "$1" "${3:-POST}" /reports -H "Authorization: Bearer $token" \
		--data-binary "@$WORK/$2" "${@:4}"
}

say "a failed wipe is on its device when the answer comes"
arrives 5CG0000001 laptop
laptop_log good.txt 5CG0000001 good
exits 0 trac shop import "$WORK/good.txt"
laptop_log failed.txt 5CG0000001 failed 03
send 200 failed.txt
printed '.new and .failures == 1'
is_not_erased 5CG0000001
gzip -k "$WORK/failed.txt"
send 200 failed.txt.gz PUT
printed '.new == false and .number == 1'

say "glpi-agent is asked for JSON, and then to leave out personal data"
echo '<REQUEST><DEVICEID>pc</DEVICEID><QUERY>PROLOG</QUERY></REQUEST>' >"$WORK/prolog"
send 200 prolog
grep -q SEND "$WORK/out" || fail "$(cat "$WORK/out")"
send 200 prolog POST -H 'GLPI-Agent-ID: 1'
printed '.status == "pending"'
echo '{"action": "contact", "deviceid": "pc"}' >"$WORK/contact"
send 200 contact
printed '.tasks.inventory["no-category"] | contains("local_user")'

say "what is not stored is refused"
head -c 5000000 /dev/zero | gzip >"$WORK/bomb"
send 413 bomb
head -c 100 "$WORK/failed.txt.gz" >"$WORK/truncated"
send 422 truncated
echo '{"kind": "stocked", "serial": "5CG0000001", "place": "shop"}' >"$WORK/event"
send 422 event
: >"$WORK/empty"
send 422 empty
token=$(trac shop token add erp --scope read,write --quiet) send 403 good.txt
inbox_is '.reports | length == 1'

seq -f '{"id": "pc", "class": "system", "serial": "5CG1%06g"}' 2001 >"$WORK/many"
send 507 many

say "a report is stored while tracd is stopped"
stop shop
laptop_log other.txt 5CG0000002 good
send 200 other.txt
inbox_is '.reports | length == 2'
validate_responses
stop_api
check_api_log
