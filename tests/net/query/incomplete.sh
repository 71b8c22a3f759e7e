#!/usr/bin/env bash
# Every answer of a node that cannot reach the servers says that it may be incomplete: in text, in
# JSON, in the application and in the API, whatever the node's role and the number of hubs.
# usage: incomplete.sh HUBS
# area: query
# cost: light split
. "$(dirname "$0")/../begin.bash"
[ "${1:-}" != --list ] || { echo 0 1 2; exit; }
. tests/net/api_lib.sh

hubs=(lille nantes)
hubs=("${hubs[@]:0:${1:-1}}")
questions=('show 5CG0000001' alarms overdue disputes 'search 5CG0' 'lot MAIRIE')
WARNING='Results from this node only'

answers_are() {
	local question
	for question in "${questions[@]}"; do
		# shellcheck disable=SC2086  # a question has several words
		json_matches "$2" trac "$1" $question --json || return
	done
}
# warns NODE COMMAND...
warns() { prints "$WARNING" printf %s "$(trac "$@" 2>&1)"; }
page() { curl -sf -b "$WORK/jar" "$site$1"; }

is_complete() {
	local question
	# A lot's name is not sent to hubs, so other workshops may have more of its devices.
	wait_for 90 "the answers of $1 are complete" \
		answers_are "$1" '(.complete or .lot) and .shortfall == null'
	for question in "${questions[@]}"; do
		# shellcheck disable=SC2086
		! warns "$1" $question || fail "trac $question warns at $1, which is connected"
	done
	assert_json .complete trac "$1" indicators I01 --json
	refused 1 'Choose one of the identifiers above' trac "$1" show 5CG0000003
}

is_isolated() {
	local question
	wait_for 90 "$1 has no connection" field_is "$1" links 0
	answers_are "$1" '.complete == false and .shortfall == "unreachable"' ||
		fail "a JSON answer of $1 claims to be complete"
	for question in "${questions[@]}" 'show --detail 5CG0000001' 'alarms --csv' \
		'overdue --detail' 'export devices --lot MAIRIE --quiet'; do
		# shellcheck disable=SC2086
		warns "$1" $question || fail "trac $question does not warn at $1"
	done
	# A suggestion does not hide the reason.
	refused 1 'no hub can be reached' trac "$1" show 5CG0000003
	grep -q 'Did you mean 5CG0000001' "$WORK/out" || fail "$1 suggests nothing"
	[ "$(field "$1" scope)" = all ] || return 0
	assert_json '.complete == false' trac "$1" indicators I01 --json
	warns "$1" indicators I01 || fail "trac indicators does not warn at $1"
}

make_authority
start_hubs "${hubs[@]}"
make_node workshop lac --commune 31555
start lac
trac lac record --quiet received 5CG0000001 maker=HP device_type=laptop lot=MAIRIE \
	donor=21310555400017 donor_type=local_authority
[ ${#hubs[@]} -lt 2 ] || wait_for 90 "lac has a limited scope" field_is lac scope own
for node in lac authority "${hubs[@]}"; do is_complete "$node"; done

enter_web lac
start_api lac
bearer="Authorization: Bearer $(new_token lac erp read)"
pages=(/device/5CG0000001 /device/5CG0000003 /lots /lots/MAIRIE /donors/21310555400017)
for path in "${pages[@]}"; do
	page "$path" >"$WORK/page" || fail "no page $path"
	! grep -q "$WARNING" "$WORK/page" || fail "$path warns although lac is connected"
done

if [ ${#hubs[@]} -gt 0 ]; then
	for node in authority "${hubs[@]:1}"; do stop "$node"; done
	wait_for 90 "lac names its only server" json_matches \
		'.hubs == ["lille"] and .complete == false and .only_here == false' \
		trac lac show 5CG0000001 --json
	assert_json '.complete == false' trac lac indicators I01 --json
	refused 1 'only one server, lille' trac lac show PF7777777
	stop lille
else
	stop authority
fi
is_isolated lac
for path in "${pages[@]}"; do
	prints "$WARNING" page "$path" || fail "$path does not warn"
done
for answer in '200 /devices/5CG0000001' '404 /devices/5CG0000003' '200 /alarms'; do
	curl_answers "${answer% *}" GET "${answer#* }" -H "$bearer"
	json_matches '.complete == false and .shortfall == "unreachable"' cat "$WORK/out" ||
		fail "GET ${answer#* } claims to be complete: $(cat "$WORK/out")"
done
curl_answers 200 GET /openapi.json -H "$bearer"
validate_responses

stop lac
for node in authority "${hubs[@]:0:1}"; do
	start "$node"
	is_isolated "$node"
	stop "$node"
done
for node in authority "${hubs[@]}" lac; do start "$node"; done
is_complete lac
check_all
