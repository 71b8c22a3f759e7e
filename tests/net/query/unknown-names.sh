#!/usr/bin/env bash
# At a workshop that asks hubs, a mistyped name is called unknown, whether or not the hubs answer.
# area: query
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/api_lib.sh

# unknown STATUS TEXT ARGUMENT...
unknown() {
	refused "$1" "$2" trac lac "${@:3}"
	! grep -i 'no hub' "$WORK/err" || fail "trac ${*:3} blames the hubs"
}

names_are_unknown() {
	unknown 1 'no device from the donor Mairie de Murret' certificate -o "$WORK/c" \
		--donor 'Mairie de Murret'
	unknown 1 'no device that matches' certificate --lot mars -o "$WORK/c"
	unknown 1 'no device that matches' export devices --lot mars
	unknown 65 "no indicator 'I3'" indicators I3
	unknown 65 "no indicator 'I3'" indicators explain I3
	unknown 65 'laac' indicators --member laac
	curl_answers 404 POST /certificates "${auth[@]}" --json '{"donor": "Mairie de Murret"}'
	curl_answers 404 POST /certificates "${auth[@]}" --json '{"lot": "mars"}'
	curl_answers 404 POST /delivery-notes "${auth[@]}" --json '{"lot": "mars"}'
	curl_answers 400 GET '/indicators?id=I3' "${auth[@]}"
}

make_authority
start_hubs lille metz
make_node workshop lac --commune 31555
start lac
wait_for 60 "lac asks the hubs" field_is lac scope own
wait_for 60 "lac reaches all servers" field_is lac nodes 3
trac lac record -q received 5CG1000AA1 device_type=laptop lot=avril donor='Mairie de Muret' \
	donor_type=local_authority
start_api lac
auth=(-H "Authorization: Bearer $(new_token lac erp read,documents)")
names_are_unknown

say "an unknown route is not blamed on the device"
curl_answers 200 GET /devices/lac/0 "${auth[@]}"
curl_answers 404 GET /devices/5CG1000AA1/events "${auth[@]}"
json_matches '.detail | startswith("There is no such path")' cat "$WORK/out" || fail "$(<"$WORK/out")"
curl_answers 404 GET /devices/lac/99 "${auth[@]}"
json_matches '.field == "identifier"' cat "$WORK/out" || fail "$(<"$WORK/out")"

say "without hubs, only the right names and the numbers need them"
for node in authority lille metz; do stop $node; done
wait_for 60 "lac has no connection" field_is lac links 0
names_are_unknown
refused 69 'no hub answers' trac lac certificate --lot avril -o "$WORK/c"
refused 69 'no hub answers' trac lac certificate --donor 'Mairie de Muret' -o "$WORK/c"
refused 69 'no hub answers' trac lac certificate --donor 21310555400017 -o "$WORK/c"
refused 69 'no hub supplied' trac lac indicators I03
stop_api
