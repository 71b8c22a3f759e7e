#!/usr/bin/env bash
# Alarms and reports do not read the events of devices that are not in their answer. Callgrind
# counts their instructions before and after the workshop has grown, so load has no effect.
# area: speed
# cost: heavy
. "$(dirname "$0")/../begin.bash"
is_unsanitized Valgrind || exit 0
need_built callgrind/tracd
. tests/net/api_lib.sh
export TZ=UTC
YEAR=$(($(date +%Y) + 1))
set_date "$YEAR-01-02" # After a long jump, the workshop would doubt its clock and sign no report.
declare -A FIRST_COUNT=()
# The instructions that each added device may cost. Reading its events takes more than 50,000. The
# reports scan a private table that has no index by month.
ADDED=720
declare -A ALLOWED=(['trac alarms']=1000 ['pages of /alarms']=1000 ['trac report']=20000
	['monthly report']=20000)

# sales NAME FIRST LAST MONTH TYPE [SECONDS]: hands over devices, a minute or SECONDS apart. Each
# meets a request. None is wiped, so a laptop raises an alarm and a screen does not.
sales() {
	seq "$2" "$3" | jq -c --arg name "$1" --arg month "$4" --arg type "$5" --argjson gap "${6:-60}" '
		"\($name)\(10000 + .)" as $code |
		(("\($month)-01T00:00:00Z" | fromdate) + . * $gap | todate) as $date |
		{serial: "5CG\($code)", maker: "HP", $date} as $device |
		{kind: "need_requested", need: $code, device_type: $type, public: "low_income", $date},
		$device + {kind: "received", origin: "external", donor_type: "school", device_type: $type},
		$device + {kind: "made_available", mode: "donation", recipient_type: "final_user",
			public: "low_income", department: "31", need: $code, id: $code}' |
		trac alpha record -q - &>"$WORK/recorded" || fail "$(tail "$WORK/recorded")"
}

# restart MONTH [COMMAND...]: restarts the workshop on the 10th of that month of next year
restart() {
	local late=$(($(date -d "$YEAR-$1-10 12:00" +%s) - EPOCHSECONDS))
	stop alpha
	CLOCK[alpha]="env LATE_S=$late LD_PRELOAD=$LATE"
	# shellcheck disable=SC2086  # It has several words.
	start alpha ${CLOCK[alpha]} "${@:2}"
}

# report MONTH [COMMAND...]: restarts, and waits for the totals of that month's 3rd
report() {
	local before
	before=$(last_round)
	restart "$@"
	wait_for 90 "the totals are sent" has_new_round "$before"
}
last_round() { private_sql alpha "SELECT value FROM facts WHERE name = 'totals-round'"; }
has_new_round() { [ "$(last_round)" != "$1" ]; }

# The command for restart that counts the instructions in one function. It ignores the usual tracd.
# shellcheck disable=SC2016
COUNTED=(sh -c 'exec valgrind -q --tool=callgrind --vgdb=no --toggle-collect="$2" \
	--callgrind-out-file="$1.%p" "$0" "$4" "$5"'
	"$(realpath "$BUILD/callgrind/tracd")" "$WORK/count")

# note TASK FILE: saves the first count of a task, and compares the second with it
note() {
	local count
	count=$(sed -n 's/^totals: //p' "$2")
	say "$1: $count instructions"
	((count > 100000)) || fail "$1: nothing was counted. Check that its function still exists"
	((count - ${FIRST_COUNT[$1]:=$count} <= ADDED * ${ALLOWED[$1]})) ||
		fail "$1 takes more than ${ALLOWED[$1]} instructions for each added device"
}
# note_daemon TASK MONTH: the same for the workshop's tracd, which it restarts
note_daemon() {
	local pid
	pid=$(pid_of alpha)
	restart "$2"
	note "$1" "$WORK/count.$pid"
}

count_alarms() {
	restart "$1" "${COUNTED[@]}" lookup_write
	assert_json '.alarms | length == 40' trac alpha alarms --json
	note_daemon 'trac alarms' "$1"
}
alarms() { curl -sf -H "Authorization: Bearer $token" "$API/alarms?$1"; }
count_page() {
	restart "$1" "${COUNTED[@]}" lookup_write
	assert_json '.alarms | length == 5 and .[0].device.value == "5CGALARM10006"' \
		alarms "limit=5&after=$(alarms limit=5 | jq -r .next)"
	note_daemon 'pages of /alarms' "$1"
}
count_activity() {
	# shellcheck disable=SC2086
	assert_json '.figures[] | select(.id == "wait") | .period.status == "exact"' \
		${CLOCK[alpha]} valgrind -q --tool=callgrind --vgdb=no \
		--toggle-collect=report_make \
		--callgrind-out-file="$WORK/count" "$BIN/trac-all" --home "$WORK/alpha" \
		report --json --from "$YEAR-01" --to "$YEAR-01"
	note 'trac report' "$WORK/count"
}

make_authority
make_node workshop alpha --commune 31555
start alpha
stop authority
token=$(new_token alpha erp read)
start_api alpha
OLD=$((YEAR - 2))-06

say "the workshop has 80 devices"
restart 01
sales OLD 1 40 "$OLD" screen
sales ALARM 1 40 "$YEAR-01" laptop
report 02
report 03 "${COUNTED[@]}" on_step
note_daemon 'monthly report' 03
count_alarms 03
count_page 03
count_activity

say "old records are imported"
sales OLD 41 $((40 + ADDED)) "$OLD" screen
report 04
report 05 "${COUNTED[@]}" on_step
note_daemon 'monthly report' 05
count_alarms 05
count_activity

say "more alarms are raised"
sales ALARM 41 $((40 + ADDED)) "$YEAR-02" laptop
restart 06 # The work of the first start after so many events would take minutes under Callgrind.
count_page 06

say "pages have each alarm once, also if more alarms than a page have the same time"
sales SAME 1 60 "$YEAR-03" laptop 0
# all_pages QUERY: prints the references of all alarms
all_pages() {
	local page after=
	while page=$(alarms "$1$after") || fail "no page"; do
		jq -r '.alarms[].reference' <<<"$page"
		after=$(jq -er '.next // empty | "&after=" + .' <<<"$page") || break
	done
}
diff <(all_pages limit=20 | sort) <(trac alpha alarms --json | jq -r '.alarms[].reference' | sort)
assert_json '.alarms == [] and .next == null' alarms 'limit=1&alarm=moved'
check_all
