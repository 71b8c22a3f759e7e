#!/usr/bin/env bash
# Recording, replicating and looking up a fixed set of events stay within their instruction budgets.
# Callgrind counts only the functions that do this work, so the machine's load has little effect.
# So does users' work at a workshop in a network whose 397 members a hub has invited. For the tasks
# that are named after a command, the whole process of trac is counted.
#
# The test fails if a count exceeds its budget by more than 15 %, or falls to half of it. Each
# compiler version and set of options has its own budgets, and the test is skipped without them.
# After an intended change, or with a new compiler, run make budgets and commit the file.
#
# usage: instructions.sh [--record]    --record writes the counts to tests/bench/budgets.tsv
# area: speed
# cost: heavy
. "$(dirname "$0")/../begin.bash"
is_unsanitized Valgrind || exit 0
. tests/bench/members.sh
need_built bench/{client,many} callgrind/tracd

BUDGETS=tests/bench/budgets.tsv
EVENTS=10000 LOOKUPS=50 DEVICES=50 SEED=1
MARGIN_PERCENT=15
mode=${1:-}
client=$BUILD/bench/client
counted_bin=$(cd "$BUILD/callgrind" && pwd)
compiler=$(<"$counted_bin/compiler")

# Prints the budget of a task for this compiler, or nothing.
budget_of() { awk -F'\t' -v c="$compiler" -v t="$1" '$1 == c && $2 == t { print $3 }' "$BUDGETS"; }

if [ "$mode" != --record ] && [ -z "$(budget_of record)" ]; then
	say "missing: $BUDGETS has no budgets for $compiler; make budgets records them"
	exit 0
fi

# Counts the instructions for handling messages, for commits, and for writing the index. Each entry
# to one of these functions toggles the counting, so one that another calls is left out.
COUNTED=(on_readable on_commit on_late on_flush derive_destroy)
# Depending on its moment, a status that this test polls may evaluate new events. That is left out.
COUNTED+=(indicators_start_evaluation)

# For start, whose first argument is the usual tracd.
under_callgrind() {
	exec valgrind --quiet --tool=callgrind --vgdb=no "${COUNTED[@]/#/--toggle-collect=}" \
		--callgrind-out-file="$WORK/callgrind.%p" "$counted_bin/tracd" "${@:2}"
}

# save_count TASK FILE COUNT: saves the instructions in that profile for each of COUNT operations
save_count() {
	local total
	total=$(sed -n 's/^totals: //p' "$2")
	printf '%s\t%s\t%s\n' "$compiler" "$1" $((total / $3)) >>"$WORK/counts"
}

# finish TASK NODE COUNT: stops the node, and saves its instructions
finish() {
	stop "$2"
	save_count "$1" "$WORK/callgrind.$(pid_of "$2")" "$3"
}

# count_trac TASK COUNT ARGUMENT...: runs trac at the node "member", and saves its instructions
count_trac() {
	exits 0 valgrind --quiet --tool=callgrind --vgdb=no --trace-children=yes \
		--callgrind-out-file="$WORK/callgrind.$1" "$BIN/trac" --home "$WORK/member" "${@:3}"
	save_count "$1" "$WORK/callgrind.$1" "$2"
}

make_authority
stop authority
start authority under_callgrind
"$client" import "$WORK/authority" $SEED $EVENTS 1000 >/dev/null
finish record authority $EVENTS

start authority
make_node workshop sink
start sink under_callgrind
wait_for 90 "the sink has all events" field_is sink entries $EVENTS
finish replicate sink $EVENTS

stop authority
start authority under_callgrind
"$client" process $SEED $EVENTS $LOOKUPS "$BIN/trac" --home "$WORK/authority" show >/dev/null
finish lookup authority $LOOKUPS

start authority
make_inviting_hub inviter
admit_workshops 397 inviter
make_node workshop member --commune 31555
start member
joined inviter
wait_for 90 "the hub has all events" knows_all inviter authority
serial=$("$client" serials $SEED $EVENTS 1)
wait_for 90 "the workshop asks the hub" shows member "$serial"
mkdir "$WORK/logs"
log=tests/vectors/benches/shredos-stick/nwipe_log_20261201-100000.txt
arrival='"type": "laptop", "maker": "HP", "donor_type": "company"'
for n in $(seq -w $DEVICES); do
	sed "s/5CG8TSTS01/5CG93000$n/; s/S3TSTS01/S3TS00$n/" $log >"$WORK/logs/$n.txt"
	cat <<-END
		{"kind": "received", "serial": "5CG82000$n", $arrival}
		{"kind": "wiped", "serial": "5CG82000$n"}
	END
done >"$WORK/stream"
count_trac trac-show 1 show "$serial"
count_trac trac-record 1 record received 5CG8100001 type=laptop maker=HP donor_type=company
count_trac trac-record-stream $((DEVICES * 2)) record - <"$WORK/stream"
count_trac trac-import-logs $DEVICES import "$WORK/logs"

stop member
start member under_callgrind
wait_for 90 "the workshop asks the hub" shows member "$serial"
"$client" process $SEED $EVENTS $LOOKUPS "$BIN/trac" --home "$WORK/member" show >/dev/null
finish lookup-through-hub member $LOOKUPS

if [ "$mode" = --record ]; then
	awk -F'\t' -v c="$compiler" '$1 != c' "$BUDGETS" | cat - "$WORK/counts" >"$WORK/budgets"
	cp "$WORK/budgets" "$BUDGETS"
fi
while IFS=$'\t' read -r _ task count; do
	budget=$(budget_of "$task")
	say "$task: $count instructions, budget $budget"
	((count * 100 <= budget * (100 + MARGIN_PERCENT))) ||
		fail "$task exceeds its budget by more than $MARGIN_PERCENT %. Profile the change" \
			"with callgrind_annotate $WORK/callgrind.*, or run make budgets if the cost is intended"
	((count * 2 > budget)) ||
		fail "$task takes less than half of its budget. Check that the counted functions" \
			"still exist, then run make budgets"
done <"$WORK/counts"
