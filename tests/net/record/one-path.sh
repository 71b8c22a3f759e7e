#!/usr/bin/env bash
# Every entrance finds the same device, goes on after a refusal, and loses no bad news.
# area: record
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/record/shop.bash

# enter ENTRANCE STATUS ACTION DEVICE [FIELD=VALUE...]: the status is that of a command
enter() {
	local object
	object=$(jq -cn '{kind: $ARGS.positional[0], serial: $ARGS.positional[1]}
		+ ($ARGS.positional[2:] | map(split("=") | {(.[0]): .[1]}) | add // {})' --args "${@:3}")
	case $1 in
	script) exits "$2" trac shop record -q "${@:3}" </dev/null ;;
	stream) exits "$2" trac shop record -q - <<<"$object" ;;
	api) api $(($2 ? 422 : 200)) POST /events "$object" ;;
	list)
		jq -r '.action = .kind | del(.kind) | (keys_unsorted, [.[]]) | @csv' <<<"$object" \
			>"$WORK/list.csv"
		exits "$2" trac shop import "$WORK/list.csv" </dev/null
		;;
	esac
}
last_item() { trac shop review --json | jq '.items[-1].number'; }
waiting() { assert_json ".items | length == $1" trac shop review --json; }
n=100
next() { n=$((n + 13)) && PC=5CG8${n}XYZ; }

for entrance in script stream list api; do
	say "$entrance: a failed wipe counts for the device that its number finds"
	next && ready "S$PC"
	enter "$entrance" 0 wiped "S$PC" result=failure "date=$(day 5)"
	erased "$PC" false
	next && arrive "$PC" 1 "asset_tag=INV-$n" -q && wipe "$PC" 2 -q
	enter "$entrance" 0 wiped "INV-$n" result=failure "date=$(day 5)"
	erased "$PC" false
	next
	enter "$entrance" 0 wiped "$PC" result=failure "date=$(day 5)"
done
waiting 0

say "a stream goes on after a refused line, and --confirm covers all lines"
printf '{"action": "%s", "serial": "%s"}\n' wiped PF1000AA received PF2000BB wiped PF2000BB \
	tested PF3000CC | jq -c 'if .action == "tested" then .failed = 0 else . end' >"$WORK/lines"
exits 65 trac shop record - --dry-run <"$WORK/lines"
waiting 0
exits 65 trac shop record - --json <"$WORK/lines"
json_matches '.recorded == 2 and [.refused[].line] == [1, 4]' cat "$WORK/out" || fail "$(<"$WORK/out")"
waiting 2
sed 's/PF/PG/' "$WORK/lines" | exits 0 trac shop record - --confirm not_arrived
refused 65 'is not the code of a warning' trac shop record wiped PF1000AA confirm=all

say "an accepted line needs a further confirmation for a new contradiction"
arrive PF3000CC 1 -q && give PF3000CC 2 -q
printf '{"action": "given", "serial": "PF4000DD", "public": "low_income"}\n' |
	exits 65 trac shop record -
printf '{"action": "%s", "serial": "PF4000DD", "date": "%s", "confirm": "behind_review"}\n' \
	received "$(day 1)" given "$(day 2)" | trac shop record - -q
refused 65 confirm=already_gone trac shop review --accept "$(last_item)" </dev/null
exits 0 trac shop review --accept "$(last_item)" confirm=already_gone </dev/null

say "a refused request records nothing, except its failed wipe, once"
next && ready "$PC"
for _ in first retry; do
	api 422 POST /events "[{\"kind\": \"wiped\", \"serial\": \"$PC\", \"result\": \"failure\"},
		{\"kind\": \"wiped\", \"serial\": \"PF5000EE\"}]"
	json_matches '[.failed_wipes, .index, .confirm] == [1, 1, ["not_arrived"]]' \
		cat "$WORK/out" || fail "$(<"$WORK/out")"
	assert_json '[.devices[0].events[] | select(.body.result == "failure")] | length == 1' \
		trac shop show "$PC" --json
done
erased "$PC" false

say "a register sets a contradicted row aside, and records it with --confirm"
next && arrive "$PC" 1 -q && rec tested "$PC" 2 failed=power -q
printf '%s\n' 'N° de série;Marque;Type;Date entrée;Date reconditionnement' \
	"$PC;HP;Portable;$(day 1);$(day 9)" "PF6000FF;HP;Portable;$(day 1);$(day 9)" \
	>"$WORK/register.csv"
printf '%s\n' donor_type=company kind=history >"$WORK/map"
exits 65 trac shop import "$WORK/register.csv" --map "$WORK/map" </dev/null
assert_json '.devices[0].state == "refurbished"' trac shop show PF6000FF --json
assert_json '.devices[0].state != "refurbished"' trac shop show "$PC" --json
exits 0 trac shop import "$WORK/register.csv" --map "$WORK/map" --confirm not_working </dev/null
assert_json '.devices[0].state == "refurbished"' trac shop show "$PC" --json

# log SERIAL DISK: writes the log of a good wipe in that laptop
log() {
	PYTHONPATH=tests/world python3 -B - "$@" "$(day 5)" >"$WORK/nwipe.log" <<-'END'
		import datetime, sys, model, tools
		serial, number, day = sys.argv[1:]
		disk = model.Disk(number, number, 'hdd')
		run = model.Run(model.Computer(serial, True, [disk]), {disk: 'good'})
		end = datetime.datetime.fromisoformat(day + 'T15:00')
		print(tools.nwipe_log(run, 'nwipe 0.40', end), end='')
	END
}
import_log() { log "$@" && trac shop import --own-disks "$WORK/nwipe.log" </dev/null; }
wipe_of() {
	trac shop show "$1" --json | jq -r '.devices[0].events[] |
		select(.kind == "data_erased" and .notes == []).reference'
}
has_no_disk() {
	assert_json "[.devices[].disks[].serial] | index(\"$2\") | not" trac shop show "$1" --json
}

say "a report of a machine that never arrived is recorded, unless it may be one in stock"
says 'trac record received 8CC7000GGG' import_log 8CC7000GGG WD7000GGG
arrive VJ9U5YO9 1 -q
refused 65 'need a decision' import_log VJ9U5Y09 WD8000HHH
exits 1 trac shop show VJ9U5Y09
exits 0 trac shop review --accept "$(last_item)" serial=VJ9U5YO9 </dev/null
erased VJ9U5YO9 true
arrive ZK4T8WO1 1 -q
exits 65 import_log ZK4T8W01 WD9000JJJ
exits 0 trac shop review --accept "$(last_item)" </dev/null
erased ZK4T8W01 true && erased ZK4T8WO1 false

say "an imported wipe moves, and is undone, with the inventory of its report"
arrive 8CC1000AAA 1 -q && arrive 8CC2999BBB 1 -q
import_log 8CC1000AAA WD2999BBB
exits 0 trac shop edit "$(wipe_of 8CC1000AAA)" serial=8CC2999BBB
erased 8CC1000AAA false && erased 8CC2999BBB true
has_no_disk 8CC1000AAA WD2999BBB
import_log 8CC1000AAA WD5555CCC
exits 0 trac shop undo "$(wipe_of 8CC1000AAA)"
import_log 8CC1000AAA WD1000AAA
erased 8CC1000AAA true
has_no_disk 8CC1000AAA WD5555CCC

say "a change of disks is undone whole"
next && ready "$PC"
change=$(rec disk_changed "$PC" 6 destination=to_stock part=new old_disk=original --json |
	jq -r '.events[-1].reference')
exits 0 trac shop undo "$change"
assert_json '[.devices[0].events[] | select(.kind == "corrected")] | length == 2' \
	trac shop show "$PC" --json
check_all
