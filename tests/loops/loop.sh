#!/usr/bin/env bash
# Replays one loop of the study with real daemons: creates a network, lets every
# member record its part, and compares the figures at the hub. Fails if one
# differs from the scenario.
# usage: loop.sh BUILD FILE.loop      KEEP=1 leaves the network running
# ERASE=WORD: then each member that is on erases that word, such as the name of a tool, and the
# figures and verdicts have to be the same
set -euo pipefail
cd "$(dirname "$0")/../.."
BUILD=${1:-build}
file=$2
. tests/net/lib.sh
confirming foreign_disk
need_built loops/loop

data=$WORK/data
mkdir "$data"
"$BUILD/loops/loop" generate "$file" "$data"
total=$(cat "$data/events")
mapfile -t members <"$data/members.tsv"
began=$SECONDS
say "== Loop $(cat "$data/title")"

hubs=() online=() closing=() offline=()
make_authority
for line in "${members[@]}"; do
	IFS=$'\t' read -r name role commune when _ <<<"$line"
	options=(--commune "$commune")
	if [ "$role" = hub ]; then
		next_port
		options+=(--listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT")
		when=hub
	fi
	make_node "$role" "$name" "${options[@]}"
	case $when in
	hub) hubs+=("$name") ;;
	closes) closing+=("$name") ;;
	offline) offline+=("$name") ;;
	*) online+=("$name") ;;
	esac
done
hub=${hubs[0]}

record() {
	[ ! -s "$data/$1.jsonl" ] || trac "$1" record --quiet - <"$data/$1.jsonl" ||
		fail "$1 cannot record its part"
}

for name in "${hubs[@]}"; do start "$name"; done
for name in "${online[@]}"; do start_before_report "$name"; done
for name in "${hubs[@]}" "${online[@]}"; do record "$name"; done
# A report depends on the types of the devices, which only their sender has recorded.
for name in "${online[@]}"; do
	! grep -q transfer_received "$data/$name.jsonl" ||
		wait_for 60 "$name has the logs of the others" knows_all "$name" "${online[@]}"
done
report_households "$hub" "${online[@]}"
# these are stopped when the hub has received their events
for name in "${closing[@]}"; do
	start_before_report "$name"
	record "$name"
	report_households "$hub" "$name"
	stop "$name"
done
# these record without any network
if [ "${#offline[@]}" -gt 0 ]; then
	for name in "${offline[@]}"; do start "$name" && stop "$name"; done   # they get the member log
	stop authority
	for name in "${hubs[@]}"; do stop "$name"; done
	for name in "${offline[@]}"; do
		start_before_report "$name"
		record "$name"
	done
	for name in "${hubs[@]}" authority; do start "$name"; done
	report_households "$hub" "${offline[@]}"
fi

"$BUILD/loops/loop" expect "$file" "$BIN/trac" "$WORK" "$hub" || fail "$file: not as expected"
if [ "${ERASE:-}" ]; then
	gone() { trac "$1" erase --status | grep -q 'All members have confirmed'; }
	for name in "${offline[@]}" "${closing[@]}"; do kill -0 "$(pid_of "$name")" 2>/dev/null || start "$name"; done
	for name in "${online[@]}"; do
		trac "$name" erase --name "$ERASE" --yes --quiet || say "   $name keeps it"
	done
	for name in "${online[@]}"; do
		trac "$name" erase --status | grep -q 'No name has been erased' ||
			wait_for 120 "all have erased what $name said" gone "$name"
	done
	"$BUILD/loops/loop" expect "$file" "$BIN/trac" "$WORK" "$hub" >"$WORK/again" ||
		fail "$file: not as expected once \"$ERASE\" is erased: $(grep -m3 DIFF "$WORK/again")"
	say "   without \"$ERASE\" all is the same"
fi
say "   ${#members[@]} members, $total events, $((SECONDS - began)) s"
if grep -l 'bug:' "$WORK"/*/tracd.log; then fail "a daemon says that it is wrong"; fi
trac "$hub" store check --quiet || fail "store check of $hub"
