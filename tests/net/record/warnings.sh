#!/usr/bin/env bash
# Programs get the same warnings as people, may refuse them, and can rehearse a request.
# area: record
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/api_lib.sh

make_authority
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
start lille
for name in alpha beta; do
	make_node workshop "$name" --commune 31555
	start "$name"
done
joined alpha
start_api alpha
token=$(new_token alpha erp write)
SALE=(maker=HP mode=market_sale price_cents=9000 recipient_type=public_body public=everyone
	department=31)
ARRIVAL=(maker=HP origin=external donor_type=company device_type=screen)

# event KIND FIELD=VALUE...: prints the event as JSON
event() {
	jq -cn '{kind: $ARGS.positional[0]}
		+ ($ARGS.positional[1:] | map(split("=") | {(.[0]): .[1]}) | add)' --args "$@"
}
# posts STATUS EVENTS: the dry run and the real request must give the same answer
posts() {
	local request=(--oauth2-bearer "$token" --json "$2") tried
	local outcome='[.would_record // .recorded, .repeated, .warnings, .index, .field, .detail]'
	curl_answers "$1" POST '/events?dry_run=true' "${request[@]}"
	tried=$(jq -c "$outcome" "$WORK/out")
	curl_answers "$1" POST /events "${request[@]}"
	[ "$tried" = "$(jq -c "$outcome" "$WORK/out")" ] || fail "$tried, then $(cat "$WORK/out")"
}
warns() { assert_json "[.warnings[].code] == $1" trac alpha record --json "${@:2}"; }

say "a device that only a hub knows to be at another workshop"
exits 0 trac beta record received serial=5CG8BETA01 "${ARRIVAL[@]}"
wait_for 20 "lille holds the arrival" field_is lille entries 1
wait_for 20 "alpha reaches lille" trac alpha show 5CG8BETA01
refused 65 '5CG8BETA01: held by another workshop' \
	trac alpha record made_available serial=5CG8BETA01 "${SALE[@]}"
field_is alpha own_size 0 || fail "the sale is recorded"

warns '[]' received serial=5CG8LOAN01 "${ARRIVAL[@]}"

say "an event is judged by the earlier events of its request"
arrival=$(event received id=R-1 serial=5CG8SAME01 "${ARRIVAL[@]}")
posts 200 "[$arrival, $(event made_available id=S-1 serial=5CG8SAME01 "${SALE[@]}"),
	$(event made_available id=S-2 serial=5CG8SAME01 "${SALE[@]}" \
		confirm=already_gone,repeated)]"
json_matches '[.warnings[] | [.index, .code]] == [[2, "already_gone"], [2, "repeated"]]' \
	cat "$WORK/out" || fail "the warnings are $(cat "$WORK/out")"

say "a dry run refuses what the real request refuses"
posts 409 "$(event received id=R-1 serial=5CG8OTHER1 "${ARRIVAL[@]}")"
posts 422 "$(event corrected target=NO-SUCH-ID reason=did_not_occur)"
posts 422 "$(event corrected serial=5CG8LOAN01 maker=HP target=R-1 reason=did_not_occur)"
posts 409 "[$(event received id=R-2 serial=5CG8TWICE1 "${ARRIVAL[@]}"),
	$(event received id=R-2 serial=5CG8TWICE2 "${ARRIVAL[@]}")]"

say "own ids work in every field that cites an event"
posts 200 "[$(event received id=R-3 serial=5CG8CITE01 "${ARRIVAL[@]}"),
	$(event refurbished_declared serial=5CG8CITE01 maker=HP reference=R-3),
	$(event transfer_sent id=T-1 serial=5CG8CITE01 maker=HP recipient=beta nature=ownership),
	$(event transfer_received serial=5CG8CITE01 maker=HP shipment=T-1 confirm=still_away),
	$(event identity_linked a=serial:5CG8CITE01:HP b=serial:5CG8CITE0I:HP direction=link \
		evidence=R-3),
	$(event corrected target=S-2 reason=did_not_occur)]"
curl_answers 200 GET /openapi.json
validate_responses
check_all
