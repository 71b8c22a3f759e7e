#!/usr/bin/env bash
# A hub with the logs of 397 workshops: large tables, and the cost of lookups and indicators.
# area: speed
# cost: heavy
. "$(dirname "$0")/../begin.bash"
is_unsanitized Valgrind || exit 0
need_built bench/{client,many,year} callgrind/tracd
. tests/bench/members.sh
client=$BUILD/bench/client counted_bin=$(realpath "$BUILD/callgrind")
counted=(on_readable on_turn)

under_callgrind() {
	exec valgrind --quiet --tool=callgrind --vgdb=no \
		"${counted[@]/#/--toggle-collect=}" --callgrind-out-file="$WORK/callgrind.%p" \
		"$counted_bin/tracd" "${@:2}"
}
# measure COMMAND...: sets COST to the instructions that its requests need in the counted functions
measure() {
	start authority under_callgrind
	"$@" >/dev/null
	stop authority
	COST=$(sed -n 's/^totals: //p' "$WORK/callgrind.$(pid_of authority)")
}
look_up() { "$client" process 1 10000 100 "$BIN/trac" --home "$WORK/authority" show; }
settle() {
	wait_for 120 "the hub has counted all" field_is authority catching_up false
	look_up >/dev/null
	stop authority
}

make_authority
admit_workshops 397
key=$(field authority link_key) # The workshops send their monthly reports to this key.
"$client" import "$WORK/authority" 1 10000 1000 >/dev/null
settle
measure look_up
with_one_log=$COST

"$BUILD/bench/year" seed "$NETWORK" "$WORK/authority" "$WORK/crowd" 100000 "$key"
exits 0 trac authority store check --rebuild
start authority

say "all indicators can be grouped, and summaries give the same totals as cells"
for by in month,department structure month,type; do
	trac authority indicators --by $by --csv >"$WORK/$by"
	awk -F, '$1 ~ /^I0(1|2|3|3t)$/ { n[$1] += $4 } END { for (id in n) print id, n[id] }' \
		"$WORK/$by" | sort >"$WORK/$by.sums"
	cmp "$WORK/month,department.sums" "$WORK/$by.sums" || fail "the totals by $by differ"
done
grep -qx 'I01 11000' "$WORK/structure.sums" || fail "not all devices: $(<"$WORK/structure.sums")"
[ "$(wc -l <"$WORK/structure")" -gt 8192 ] || fail "the table is too small for this test"
exits 0 trac authority store check
settle

say "a lookup does not read the other logs, and the event loop evaluates no indicator"
measure look_up
say "100 lookups take $COST instructions, and $with_one_log with one log"
((COST * 2 < with_one_log * 3)) || fail "the lookups cost much more"
# The table for people also asks for the list of members, to name those whose data is missing.
measure trac authority indicators --by type --csv
((COST * 3 < with_one_log)) || fail "one question costs the loop $COST instructions"

say "a question costs a bounded amount for each workshop and month"
counted=(counters_evaluate)
measure trac authority indicators I03 --from 2025-01 --to 2025-12
say "the year 2025 takes $COST instructions"
# A search through the other workshops of a month would exceed this limit.
((COST > 100000 && COST < 397 * 12 * 16000)) || fail "the question costs too much, or was not counted"

say "the worker thread makes the public count of households"
late_clock || exit 0
start authority env "LATE_S=$((40 * 86400))" "LD_PRELOAD=$LATE"
exits 0 trac authority recover --clock --yes
wait_for 60 "the hub has counted 2025" prints "^[0-9]* $((2025 * 12 + 11)) " \
	private_sql authority "SELECT value FROM facts WHERE name = 'households-years'"
stop authority
