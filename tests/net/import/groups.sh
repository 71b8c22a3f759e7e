#!/usr/bin/env bash
# A directory of wipe logs gives what its files give one by one, although their events are sent
# together. Some logs fail, raise a question, or contradict their device's history.
# area: import
# cost: light
. "$(dirname "$0")/../begin.bash"
LOG=$(<tests/vectors/benches/shredos-stick/nwipe_log_20261201-100000.txt)
RANDOM=159

# write_log NAME MACHINE DISK DAY [STATUS]
write_log() {
	local log=${LOG//5CG8TSTS01/$2}
	log=${log//S3TSTS01/$3}
	log=${log//2026\/12\/01/2026/12/$4}
	say "${log//| Erased |/|${5:- Erased }|}" >"$WORK/logs/$1.txt"
}
record() { say "{\"kind\": \"$1\", \"serial\": \"$2\", \"date\": \"$3\"${4:-}}" >>"$WORK/records"; }
mkdir "$WORK/logs"
for n in {100..159}; do
	machine=5CG$((n * 7919))X disk=S3T$((n * 6007)) story=$((RANDOM % 12))
	say "$machine" >>"$WORK/machines"
	((story == 0)) || record received "$machine" 2026-11-02 ', "type": "laptop", "maker": "HP"'
	case $story in
	1) record lost "$machine" 2026-11-03 ', "confirm": "not_erased"' ;;
	2) write_log "$n-a" "$machine" "$disk" 01 -FAILED- ;;
	3) write_log "$n-a" "$machine" "$disk" 01 ;;
	4) disk=S3T$(((n - 1) * 6007)) ;; # the disk of the previous machine
	esac
	write_log "$n-b" "$machine" "$disk" 02
done

# outcome NODE: prints the history of each machine, and the reasons in review
outcome() {
	local machine
	while read -r machine; do
		trac "$1" show "$machine" --json 2>/dev/null |
			jq -c '.devices[]? | [.state, .data, [.events[] | .kind, .time]]' || true
	done <"$WORK/machines"
	trac "$1" review --json | jq -c '[.. | .why? // empty] | sort'
}
for node in together alone; do
	trac $node init standalone --name shop --commune 31555 >/dev/null
	start $node
	trac $node record -q - <"$WORK/records" 2>/dev/null
done
exits 65 trac together import --json "$WORK/logs"
jq -e '.recorded > 60' "$WORK/out" >/dev/null || fail "few events: $(cat "$WORK/out")"
for log in "$WORK"/logs/*; do trac alone import -q "$log" &>/dev/null || true; done
outcome together >"$WORK/together.outcome"
outcome alone | diff - "$WORK/together.outcome" || fail "the outcomes differ"
grep -q '"erased"' "$WORK/together.outcome" || fail "no device is erased"
[ "$(tail -n 1 "$WORK/together.outcome")" != '[]' ] || fail "nothing waits in review"
diff <(ls "$WORK/alone/attachments") <(ls "$WORK/together/attachments") || fail "the files differ"

say "a second import records nothing"
exits 65 trac together import --json "$WORK/logs"
jq -e '.recorded == 0' "$WORK/out" >/dev/null || fail "$(cat "$WORK/out")"
check_all
