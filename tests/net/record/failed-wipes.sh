#!/usr/bin/env bash
# Once the node has been given a failed wipe, by any entrance and with any mistake beside it, the
# device is not certified until its disk is wiped again or destroyed, or the failure is undone.
# area: record
# cost: heavy
. "$(dirname "$0")/../begin.bash"
. tests/net/record/shop.bash

is_certified() {
	say "$1" >"$WORK/list"
	rm -rf "$WORK/proof"
	wait_signed shop
	json_matches '.erased == 1' trac shop proof --devices "$WORK/list" --out "$WORK/proof" --json
}
failures() {
	trac shop show "$1" --json |
		jq -r '.devices[].events[] | select(.body.result == "failure") | .reference'
}
failure_of() {
	jq -n --arg s "$1" --arg date "$(day 9)" \
		'{action: "wiped", serial: $s, "medium.serial": "WD\($s)", result: "failure", $date}'
}

# These take a row as a JSON object. Those with several rows first have one that is refused.
REFUSED='{"action": "tested", "serial": "9ZZ9999ZZ9", "result": "success"}'
INVALID='{"action": "tested", "date": "soon"}'
by_command() {
	local words
	mapfile -t words < <(jq -r 'del(.action) | to_entries[] | "\(.key)=\(.value)"' <<<"$1")
	trac shop record wiped "${words[0]#serial=}" "${words[@]:1}" </dev/null
}
by_stream() { printf '%s\n' "$REFUSED" "$1" | trac shop record -; }
by_broken_stream() { printf '%s\n' "$INVALID" "$1" | trac shop record -; }
by_api() { curl -s --oauth2-bearer "$token" "$API/events" --json "[$REFUSED, $1]"; }
by_sheet() {
	jq -r '(keys_unsorted, [.[]]) | @csv' <<<"$1" >"$WORK/rows.csv"
	trac shop import "$WORK/rows.csv" </dev/null
}
by_lines() {
	jq -c '.kind = "data_erased" | del(.action)' <<<"$1" >"$WORK/rows.jsonl"
	trac shop import "$WORK/rows.jsonl" </dev/null
}

wipe_again() { trac shop record wiped "$1" "medium.serial=WD$1"; }
destroy() { trac shop record disk_destroyed "$1" "medium.serial=WD$1"; }
undo_failure() {
	local entry
	for entry in $(failures "$1"); do trac shop undo "$entry" --yes; done
}
cures=(wipe_again destroy undo_failure)

number=0
for entrance in command stream broken_stream api sheet lines; do
	for mistake in '{}' '{date: "2099-01-01"}' '{date: "last week"}' '{date: "2001-01-01"}' \
		'{technique: "magnet"}' '{"medium.capacity_bytes": "large"}' '{colour: "red"}'; do
		serial=5CG$((++number * 7919))FW
		say "$entrance, $mistake"
		ready "$serial"
		is_certified "$serial" || fail "it is not certified before the failure"
		row=$(failure_of "$serial" | jq -c ". + $mistake")
		for _ in first second; do "by_$entrance" "$row" &>"$WORK/said" || true; done
		erased "$serial" false
		! is_certified "$serial" || fail "it is certified after: $(cat "$WORK/said")"
		trac shop review --json | jq '.items[].number' | paste -sd, |
			xargs -r "$BIN/trac" --home "$WORK/shop" review --reason other --dismiss 2>/dev/null
		"${cures[number % 3]}" "$serial" &>"$WORK/said" || fail "$(cat "$WORK/said")"
		is_certified "$serial" || fail "it is not certified after ${cures[number % 3]}"
	done
done

say "a refused row that comes again on another day does not void a later wipe"
rows=()
for entrance in stream sheet lines; do
	serial=5CG$((++number * 7919))FW
	ready "$serial"
	rows+=("$entrance $serial $(failure_of "$serial" | jq -c '.date = "2099-01-01"')")
	"by_$entrance" "${rows[-1]#* * }" &>/dev/null || true
	erased "$serial" false
	wipe_again "$serial" &>/dev/null
done
# The same words state another failure on another day.
ready 5CG7777NEW
again=$(failure_of 5CG7777NEW | jq -c '.date = "today" | .colour = "red"')
by_stream "$again" &>/dev/null || true
wipe_again 5CG7777NEW &>/dev/null
erased 5CG7777NEW true
stop shop
set_date '+3 days'
start shop
for one in "${rows[@]}"; do
	read -r entrance serial row <<<"$one"
	"by_$entrance" "$row" &>/dev/null || true
	erased "$serial" true
done
by_stream "$again" &>/dev/null || true
erased 5CG7777NEW false
check_all
