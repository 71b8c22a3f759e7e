# shellcheck shell=bash
# A standalone workshop with its API, and short commands that record there in the last half year.
. tests/net/api_lib.sh
DONOR=21310555400017

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
start_api shop
token=$(new_token shop erp read,write,names)
# api STATUS METHOD PATH BODY
api() { curl_answers "$1" "$2" "$3" --oauth2-bearer "$token" --json "$4"; }

day() { date -d "$((180 - $1)) days ago" +%F; }
# rec ACTION DEVICE DAY [FIELD=VALUE...]: DAY counts from 1
rec() { trac shop record "$1" "$2" "date=$(day "$3")" "${@:4}" </dev/null; }
arrive() {
	rec received "$1" "$2" maker=HP donor=$DONOR donor_type=local_authority device_type=laptop \
		"${@:3}"
}
wipe() {
	rec wiped "$1" "$2" "medium.serial=WD$1" medium.type=hdd technique=overwrite tool=nwipe \
		verification=no_verification result=success "${@:3}"
}
ready() { arrive "$1" 1 -q && wipe "$1" 2 -q && rec tested "$1" 3 failed=0 -q && rec ready "$1" 4 -q; }
HOUSEHOLD=(recipient_type=final_user public=low_income department=31)
give() { rec given "$1" "$2" "${HOUSEHOLD[@]}" "${@:3}"; }
new_request() {
	trac shop requests add device_type=laptop public=low_income "person=$1" "date=$(day 1)" \
		confirm=repeated --json | jq -r .request
}

counts() { assert_json "[.figures[].numerator] | add == $2" trac shop indicators "$1" --json; }
# erased DEVICE true|false
erased() { assert_json "any(.devices[]; .data == \"erased\") == $2" trac shop show "$1" --json; }
# warns CODE COMMAND...: strict mode refuses the event, and a dry run reports that warning
warns() {
	refused 65 "$1" "${@:2}" --strict
	assert_json "[.warnings[].code] == [\"$1\"]" "${@:2}" --dry-run --json
}
# contradicts CODE COMMAND...: the event is refused, unless it confirms that warning
contradicts() {
	refused 65 "confirm=$1" "${@:2}"
	assert_json "[.warnings[].code] == [\"$1\"]" "${@:2}" "confirm=$1" --dry-run --json
}
