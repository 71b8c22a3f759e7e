#!/usr/bin/env bash
# A year of the country into one hub: the logs of 397 workshops reach an empty hub over the network,
# which checks, indexes and counts them within the memory of the installed unit. Its figures must
# equal what the generator knows. Prints how long that took.
#
# With YEARS, the events are spread over so many years, and the hub runs under the unit's watchdog.
# It then performs the operations of year_costs.sh, and the script fails if one exceeds a limit.
# usage: year.sh BUILD [EVENTS [YEARS]]
set -euo pipefail
BUILD=${1:-build} EVENTS=${2:-43000000} YEARS=${3:-}
cd "$(dirname "$0")/../.."
export TMPDIR=${TMPDIR:-/var/tmp}
. tests/net/lib.sh
need_built bench/{many,year}
. tests/bench/members.sh
. tests/bench/year_costs.sh
YEAR=("$BUILD/bench/year" ${YEARS:+--years "$YEARS"})
BY_MONTH=(--csv --by "month,department" I01 I02 I03 I03t)

# Both stores together take a kilobyte for an event, and a redaction needs a copy of one.
NEEDS=$((EVENTS / 1000000 + 1))
[ -z "$YEARS" ] || NEEDS=$((NEEDS * 3 / 2))
HAS=$(($(df -k --output=avail "$TMPDIR" | tail -1) / 1000000))
[ "$HAS" -ge "$NEEDS" ] || fail "$EVENTS events need $NEEDS GB in $TMPDIR, which has $HAS: set TMPDIR"

step() { say "year: $* (${SECONDS} s)"; }
has_all() {
	look hub entries
	[ ! -t 1 ] || printf '\ryear: %s of %s events ' "${SEEN:-0}" "$EVENTS" >/dev/tty
	[ "$SEEN" = "$EVENTS" ]
}
# figure,month,département,number in order; the workshops of a département are added up
in_order() { awk -F, '{ n[$1 "," $2 "," $3] += $4 } END { for (k in n) print k "," n[k] }' | sort; }
# numbers: reads the CSV of trac indicators
numbers() {
	tr -d '"\r' | awk -F, 'NR > 1 && $3 > 0 { print $1 "," $14 "," $15 "," $3 }' | in_order
}

MEMORY=$(sed -n 's/^MemoryMax=//p' systemd/tracd.service)
groups=/sys/fs/cgroup limit=memory.max
[ ! -d $groups/memory ] || groups=$groups/memory limit=memory.limit_in_bytes
GROUP=$groups/trac-year-$$
trap 'cleanup; rmdir "$GROUP" 2>/dev/null || true' EXIT
if ! { mkdir "$GROUP" && echo "$MEMORY" >"$GROUP/$limit"; } 2>/dev/null; then
	say "year: no limit of $MEMORY, which only root may set here"
	rmdir "$GROUP" 2>/dev/null || true
fi
# limited COMMAND...: replaces this subshell with a command that has no more memory than
# tracd.service gives, its page cache included
limited() {
	[ ! -d "$GROUP" ] || echo "$BASHPID" >"$GROUP/cgroup.procs"
	exec "$@"
}

make_authority
step "397 workshops are admitted"
admit_workshops 397
next_port
make_node hub carrier --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
carrier=127.0.0.1:$PORT
start carrier
next_port
hub=127.0.0.1:$PORT
make_node hub hub --peer "$(field carrier link_key)@$carrier" --listen "$hub" --address "$hub" \
	--http 127.0.0.1:0
wait_for 60 "the carrier knows all members" field_is carrier members_size 400
# who else fetched the year would cost the hub its time
stop authority
stop carrier
step "$EVENTS events are made"
"${YEAR[@]}" seed "$NETWORK" "$WORK/carrier" "$WORK/crowd" "$EVENTS"
"${YEAR[@]}" truth "$EVENTS" | in_order >"$WORK/truth"
start carrier
# A peer that has held the logs for long would not take a core from the hub to index them.
step "the carrier indexes them"
wait_for $((EVENTS / 5000 + 60)) "the carrier has no background work" is_resting carrier

step "an empty hub fetches them"
began=$(date +%s%N)
if [ "$YEARS" ]; then start_service; else start hub limited; fi
wait_for $((EVENTS / 10000)) "the hub holds the year" has_all
fetched=$(date +%s%N)
step "the hub counts them"
trac hub indicators "${BY_MONTH[@]}" >"$WORK/figures"
counted=$(date +%s%N)
say "year: $EVENTS events: fetched, checked and stored in $(((fetched - began) / 1000000000)) s," \
	"counted after $(((counted - began) / 1000000000)) s; the hub's store has" \
	"$(du -sm "$WORK/hub/store" | cut -f1) MB"
numbers <"$WORK/figures" >"$WORK/told"
[ "$(wc -l <"$WORK/truth")" -gt 1000 ] || fail "the generator knows too little"
diff "$WORK/truth" "$WORK/told" >"$WORK/diff" ||
	fail "the figures are not the truth (<), but (>): $(head -n 20 "$WORK/diff")"
say "year: $(wc -l <"$WORK/told") figures by month and département equal the truth"
stop carrier
[ "$YEARS" ] || { stop hub; exit; }

HUB=$(field hub link_key)@$hub
await "the hub is idle" is_idle
stop_service "first replication"
measure_operations
