#!/usr/bin/env bash
# An action implies its success only if the source has no place for a result.
# area: record
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/record/shop.bash

PC=5CG1000AA1
arrive $PC 1 -q
# stream OBJECT
stream() { trac shop record - <<<"$1"; }
# sheet LINE...
sheet() {
	printf '%s\n' "$@" >"$WORK/sheet.csv"
	trac shop import "$WORK/sheet.csv" </dev/null
}

size=$(field shop own_size)
for action in wiped reset repaired disk_destroyed tested; do
	refused 65 '' rec "$action" $PC 2 result=
	for empty in '"result": null' '"result": ""' '"result": " \n"' '"result": []' \
		'"result": {}' '"outcome": null' '"résultat": null' '"Status": null'; do
		object="{\"action\": \"$action\", \"serial\": \"$PC\", $empty}"
		refused 65 'line 1' stream "$object"
		api 422 POST /events "[$object]"
	done
	for title in result Résultat outcome status; do
		for cell in '' ' ' '#N/A' non; do
			refused 65 '' sheet "serial,action,date,$title" "$PC,$action,$(day 2),$cell"
		done
	done
done
refused 65 'line 1' stream "{\"kind\": \"tested\", \"serial\": \"$PC\", \"failed\": null}"
refused 65 'result' stream "$(jq -cn --arg pc $PC '{kind: "tested", serial: $pc, grid: "general",
	grid_version: 1, functions_expected: 1, results: [{function: "power", result: null}]}')"
for action in wiped repaired; do
	printf 'serial,date,result\n%s,%s,\n' $PC "$(day 2)" >"$WORK/list.csv"
	trac shop import --kind $action "$WORK/list.csv" </dev/null || true
done
field_is shop own_size "$size" || fail "an empty result was recorded: $(trac shop show $PC)"

say "the refusal names the field"
object="{\"kind\": \"wiped\", \"serial\": \"$PC\", \"result\": null}"
refused 65 'result is empty' stream "$object"
api 422 POST /events "[$object]"
jq -e '.field == "result"' "$WORK/out" || fail "the API names no field: $(<"$WORK/out")"

say "an action without a result may leave the place empty"
refused 65 'line 5: result is empty' sheet serial,action,date,result \
	"5CG2000AA1,received,$(day 1)," \
	"5CG2000AA1,wiped,$(day 2),success" "5CG3000AA1,received,$(day 1)," \
	"5CG3000AA1,wiped,$(day 2)," "5CG2000AA1,given,$(day 3),"
field_is shop own_size $((size + 4)) || fail "the other rows were not recorded"
erased 5CG2000AA1 true
erased 5CG3000AA1 false
item=$(trac shop review --json | jq '.items[-1].number')
refused 65 'result' trac shop review --accept "$item" </dev/null
erased 5CG3000AA1 false
exits 0 trac shop review --accept "$item" result=success </dev/null
erased 5CG3000AA1 true
exits 0 stream '{"kind": "received", "serial": "5CG4000AA1", "result": null}'
exits 0 stream '{"kind": "wiped", "serial": "5CG4000AA1", "status": null, "result": "failure"}'

say "a source without a place for the result states a success"
waiting=$(trac shop review --json | jq -r '[.items[].number] | join(",")')
exits 0 trac shop review --dismiss "$waiting" --reason unusable
exits 0 stream "{\"kind\": \"wiped\", \"serial\": \"$PC\", \"tool\": null}"
erased $PC true
exits 0 sheet serial,action,date "5CG5000AA1,received,$(day 1)" "5CG5000AA1,wiped,$(day 2)"
erased 5CG5000AA1 true

say "a row that version 1.5.0 recorded as a success has that id"
refused 65 'Otherwise run: trac undo shop/' sheet serial,action,date,result \
	"5CG5000AA1,received,$(day 1)," "5CG5000AA1,wiped,$(day 2),"
exits 0 trac shop undo "$(trac shop review | grep -o 'shop/[0-9]*' | tail -n 1)"
erased 5CG5000AA1 false
check_all
