#!/bin/bash
# The benchmark: runs tracd and the other systems in turn, prints a table and
# writes BUILD/bench.json.
# usage: run.sh BUILD   (bench.mk names the variables that set its size)
set -euo pipefail
BUILD=${1:-build}
here=$(cd "$(dirname "$0")" && pwd)
# /tmp may be in memory, but flushes must reach a disk
export TMPDIR=${TMPDIR:-/var/tmp}
NETWORK=bench.example
. "$here/../net/lib.sh"
. "$here/peers.sh"
. "$here/ours.sh"
. "$here/crowd.sh"

EVENTS=${BENCH_EVENTS:-200000}
ROUNDS=${BENCH_ROUNDS:-5}
SECONDS_EACH=${BENCH_SECONDS:-1}
LINKS=${BENCH_CROWD:-397}
YEAR=${BENCH_YEAR:-430000}
BATCH=1000
DUMPS=1000 ROWS=50000
BENCH=$(cd "$BUILD/bench" && pwd)
[ "$EVENTS" -ge 10000 ] || fail "BENCH_EVENTS is $EVENTS: 10,000 or more hold whole devices"
# all stores together take 4 KB an event
NEEDS=$((EVENTS / 250000 + 2)) HAS=$(($(df -k --output=avail "$TMPDIR" | tail -1) / 1000000))
[ "$HAS" -ge "$NEEDS" ] || fail "$EVENTS events need $NEEDS GB in $TMPDIR, which has $HAS: set TMPDIR"
RAW=$BUILD/bench/raw
SHIM=$WORK/slowsync.so
: >"$RAW"
chmod 711 "$WORK"
cp "$BENCH/slowsync.so" "$SHIM"

# take KEY COMMAND...: stores the "name value" lines of the command as KEY.name
take() {
	local key=$1
	shift
	"$@" >"$WORK/taken" || fail "$key: $*"
	sed "s/^/$key./" "$WORK/taken" >>"$RAW"
}
put() { printf '%s %s\n' "$1" "$2" >>"$RAW"; }

# timed KEY COUNT COMMAND...: measures a whole process, as KEY.per_s and KEY.mb
timed() { take "$1" "$BENCH/client" once "${@:2}"; }

# records single durable events, with 1 and 64 clients, on the real disk and with
# slow flushes
record_round() {
	local seed=$((1000 + $1))
	take ours.record1 ours_record record $seed 1
	take pg.record1 "$BENCH/peer_pg" record "$PG" $seed 1 "$SECONDS_EACH"
	take sqlite.record1 "$BENCH/peer_sqlite" record "$WORK/record.db" $seed "$SECONDS_EACH"
	take lmdb.record1 "$BENCH/peer_lmdb" record "$WORK/record.lmdb" $seed "$SECONDS_EACH"
	take ours.record64 ours_record record $((seed + 100)) 64
	take pg.record64 "$BENCH/peer_pg" record "$PG" $((seed + 100)) 64 "$SECONDS_EACH"
	take ours.slow1 ours_record slow $seed 1
	take pg.slow1 "$BENCH/peer_pg" record "$PG_SLOW" $seed 1 "$SECONDS_EACH"
	take sqlite.slow1 env LD_PRELOAD="$SHIM" \
		"$BENCH/peer_sqlite" record "$WORK/slow.db" $seed "$SECONDS_EACH"
	take ours.slow64 ours_record slow $((seed + 100)) 64
	take pg.slow64 "$BENCH/peer_pg" record "$PG_SLOW" $((seed + 100)) 64 "$SECONDS_EACH"
}

# imports many events into empty stores, then measures lookups
bulk_round() {
	local seed=$((2000 + $1))
	rm -rf "$WORK"/bulk.lmdb "$WORK"/compose.lmdb
	ours_authority authority
	take ours.import "$BENCH/client" import "$WORK/authority" $seed "$EVENTS" $BATCH
	pg_setup
	take pg.import "$BENCH/peer_pg" copy "$PG" $seed "$EVENTS"
	take sqlite.import "$BENCH/peer_sqlite" import "$WORK/bulk.db" $seed "$EVENTS"
	take lmdb.import "$BENCH/peer_lmdb" import "$WORK/bulk.lmdb" $seed "$EVENTS" 10000
	take lmdb.compose "$BENCH/peer_lmdb" compose "$WORK/compose.lmdb" $seed "$EVENTS" 10000

	ours_replicate
	take pg.replicate pg_follow
	take pg.disk "$BENCH/peer_pg" size "$PG" "$EVENTS"

	# everything is published by this time, so replies contain their proofs
	take ours.lookup "$BENCH/client" lookup "$WORK/authority" $seed "$EVENTS" "$SECONDS_EACH"
	take lmdb.lookup "$BENCH/peer_lmdb" lookup "$WORK/bulk.lmdb" $seed "$EVENTS" "$SECONDS_EACH"
	take pg.lookup "$BENCH/peer_pg" lookup "$PG" $seed "$EVENTS" "$SECONDS_EACH"
	take ours.show "$BENCH/client" process $seed "$EVENTS" 50 \
		"$BIN/trac" --home "$WORK/authority" show

	ours_restart
	ours_busy_lookup $seed
	ours_stop authority
	timed lmdb.check "$EVENTS" "$BENCH/peer_lmdb" scan "$WORK/bulk.lmdb"
	rm -rf "$WORK/authority"{,.fence} "$WORK/sink"{,.fence}
}

# imports what workshops bring into an empty store: files of dmidecode, and a workbook
files_round() {
	local import=("$BIN/trac" --home "$WORK/files" import)
	ours_authority files
	timed ours.dumps "$DUMPS" "${import[@]}" --date 2025-03-05 "$WORK/dumps"
	timed ours.list "$ROWS" "${import[@]}" "$WORK/list.xlsx"
	ours_stop files
	rm -rf "$WORK/files"{,.fence}
}

api_round() {
	ours_authority api
	take ours.api python3 "$here/api.py" "$BIN/trac" "$WORK/api"
	ours_stop api
	rm -rf "$WORK/api"{,.fence}
}

say "bench: $EVENTS events, $ROUNDS rounds, load $(cut -d' ' -f1-3 /proc/loadavg)"
peers_start
ours_authority record
ours_authority slow env LD_PRELOAD="$SHIM"
for round in $(seq "$ROUNDS"); do
	say "bench: record, round $round of $ROUNDS"
	record_round "$round"
done
ours_stop record
ours_stop slow
python3 "$here/inputs.py" dumps "$DUMPS" "$WORK/dumps"
python3 "$here/inputs.py" rows "$ROWS" "$WORK/list.xlsx"
bulk_rounds=$(((ROUNDS + 1) / 2))
for round in $(seq $bulk_rounds); do
	say "bench: bulk, round $round of $bulk_rounds"
	bulk_round "$round"
	files_round
	api_round
done
say "bench: hypercore and ssb-db2"
node_peers 100000
say "bench: a hub with $LINKS links"
crowd_round "$LINKS"
say "bench: $YEAR events of the country into one hub"
"$here/year.sh" "$BUILD" "$YEAR" | tee "$WORK/year"
grep '^ours\.' "$WORK/year" >>"$RAW"
say "bench: $SECONDS s, load $(cut -d' ' -f1-3 /proc/loadavg)"
awk -v json="$BUILD/bench.json" -v events="$EVENTS" -f "$here/report.awk" "$RAW" "$here/rows"
