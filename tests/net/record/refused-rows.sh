#!/usr/bin/env bash
# A refused row keeps its note until it is accepted, a dry run leaves nothing behind, and more than
# 200 actions for one device are refused at once.
# area: record
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/record/shop.bash

waiting() { assert_json ".items | length == $1" trac shop review --json; }
has_note() { trac shop show "$1" --json | grep -q "$2"; }

say "the note of a refused row"
for device in 5CG1000AAA 8CC2000BBB; do ready $device && give $device 5 -q; done
printf '%s\n' 'action;serial;date;Observations' "recycled;5CG1000AAA;$(day 9);cracked lid" \
	"recycled;8CC2000BBB;$(day 9);bent hinge" >"$WORK/list.csv"
exits 65 trac shop import "$WORK/list.csv" --dry-run </dev/null
waiting 0
exits 65 trac shop import "$WORK/list.csv" </dev/null
waiting 2
exits 0 trac shop review --accept 1 </dev/null
exits 0 trac shop review --dismiss 2 --reason other </dev/null
has_note 5CG1000AAA 'cracked lid' || fail "the accepted row has lost its note"
! has_note 8CC2000BBB 'bent hinge' || fail "the dismissed row has left its note"

say "a dry run of reports"
mkdir "$WORK/reports"
PYTHONPATH=tests/world python3 -B - "$WORK/reports" "$(day 8)" <<-'END'
	import datetime, pathlib, sys, model, tools
	for serial in '5CG1000AAA', 'PF3000CCC':
	    disk = model.Disk('WD' + serial, 'WD' + serial, 'hdd')
	    run = model.Run(model.Computer(serial, True, [disk]), {disk: 'good'})
	    end = datetime.datetime.fromisoformat(sys.argv[2] + 'T15:00')
	    log = tools.nwipe_log(run, 'nwipe 0.40', end)
	    pathlib.Path(sys.argv[1], serial + '.log').write_text(log)
END
stored() { field shop own_size && find "$WORK/shop/attachments" -type f 2>/dev/null | sort; }
before=$(stored)
assert_json '.checked and .waiting == 1' \
	trac shop import "$WORK/reports" --own-disks --dry-run --json
[ "$(stored)" = "$before" ] || fail "the dry run has stored something: $(stored)"
waiting 0
exits 65 trac shop import "$WORK/reports" --own-disks </dev/null
waiting 1

say "a cell that was copied down"
# costs COUNT DEVICE: prints that many actions as JSON
costs() {
	jq -cn --arg day "$(day 9)" --arg device "$2" "range(1; $1 + 1) | {kind: \"cost_recorded\",
		serial: \$device, date: \$day, item: \"part\", amount_cents: (. * 100), tax_included: true}"
}
# enter ENTRANCE COUNT DEVICE STATUS: a file of JSON lines that is refused waits in review
enter() {
	costs "$2" "$3" >"$WORK/costs.jsonl"
	jq -rs '(.[0] | keys_unsorted), (.[] | [.[]]) | @csv' "$WORK/costs.jsonl" >"$WORK/costs.csv"
	case $1 in
	stream) exits "$4" trac shop record - <"$WORK/costs.jsonl" ;;
	api) api $(($4 ? 422 : 200)) POST /events "$(jq -s . "$WORK/costs.jsonl")" ;;
	csv) exits "$4" trac shop import "$WORK/costs.csv" </dev/null ;;
	jsonl) exits $(($4 ? 65 : 0)) trac shop import "$WORK/costs.jsonl" </dev/null ;;
	esac
}
for entrance in stream api csv jsonl; do
	device=CND4000${entrance^^}
	arrive "$device" 1 -q
	size=$(field shop own_size)
	enter $entrance 201 "$device" 75
	grep -q "$device.* 200 \| 200 .*$device" "$WORK/out" "$WORK/err" || fail "$(cat "$WORK"/{out,err})"
	field_is shop own_size "$size" || fail "$entrance: a part of the list is recorded"
	enter $entrance 200 "$device" 0
	field_is shop own_size $((size + 200)) || fail "$entrance: 200 actions are not recorded"
done
check_all
