# shellcheck shell=bash
# For the tests of requests. Source it after tests/net/lib.sh.

export TZ=Europe/Paris

# ready NODE TYPE SERIAL...: records devices that are ready to leave, a day apart, the oldest first
ready() {
	local serial days=$(($# + 60))
	for serial in "${@:3}"; do
		days=$((days - 1))
		jq -nc --arg serial "$serial" --arg type "$2" --arg date "$(days_ago $days)" \
			'{serial: $serial, maker: "HP", date: $date} +
			({kind: "received", origin: "external", donor_type: "company", device_type: $type},
			{kind: "data_erased", "medium.type": "hdd", level: "clear", technique: "overwrite",
				tool: "nwipe", verification: "full", result: "success"},
			{kind: "refurbished_declared", warranty_months: 6})'
	done | trac "$1" record -q - 2>/dev/null
}
days_ago() { date -d "$1 days ago" +%F; }

# ask NODE FIELD=VALUE...: records a request, and prints its code
ask() { trac "$1" requests add --json "${@:2}" | jq -r .request; }

# give NODE SERIAL RECIPIENT_TYPE [FIELD=VALUE...]: prints the id of the hand-over
give() {
	trac "$1" record --json made_available "serial=$2" mode=donation "recipient_type=$3" \
		public=low_income department=31 "${@:4}" | jq -r '.events[0].id'
}

# undo NODE ID: prints the id of the correction
undo() {
	trac "$1" record --json corrected "target=$2" reason=did_not_occur | jq -r '.events[0].id'
}

# request_is NODE CODE FILTER [OPTION...]: the request is listed, and satisfies the jq filter
request_is() { assert_json ".requests | length == 1 and (.[0] | $3)" trac "$1" requests --json "${@:4}" "$2"; }

met_and_received() {
	trac "$1" indicators I03n I03r --member "$1" --json | jq -r '[.figures[].value] | join("/")'
}
# indicator NODE ID: prints NUMERATOR/DENOMINATOR for that workshop
indicator() {
	trac "$1" indicators "$2" --member "$1" --json | jq -r '.figures[0] | "\(.numerator)/\(.denominator)"'
}
