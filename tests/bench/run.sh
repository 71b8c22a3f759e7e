#!/usr/bin/env bash
# Measures tracd and other systems in alternating rounds, and prints the table of doc/speed.md. The
# results of each round go to BUILD/bench/raw.
# usage: run.sh BUILD    bench.mk lists the variables that set the size.
set -euo pipefail
BUILD=$(realpath "${1:-build}")
cd "$(dirname "$0")/../.."
. tests/bench/setup.sh
need_built bench/{client,crowd,many,peer_log,peer_pg,tables,year}

DURATION=${BENCH_SECONDS:-1} HUB_EVENTS=${BENCH_HUB_EVENTS:-$((EVENTS * 5))}
# Unless BENCH_ROUNDS is set, no round begins that would end after this time.
SECONDS_MAX=600
WORKBOOK_ROWS=$((EVENTS / 4))
# Hypercore, ssb-db2 and CouchDB are much slower than the others, so they get fewer events.
NPM_EVENTS=$((EVENTS / 10))
RAW=$BENCH/raw NPM=$BENCH/npm
PG=$(pg_address source) PG_LOG=$(pg_address log)

# --- results ---

# put KEY VALUE
put() { echo "$round $1 $2" >>"$RAW"; }
# take KEY COMMAND...: saves each line "name value" that the command prints as KEY.name
take() {
	"${@:2}" >"$WORK/taken" || fail "$1: ${*:2}"
	sed "s/^/$round $1./" "$WORK/taken" >>"$RAW"
}

# in_turn FUNCTION...: calls the functions, in reverse order in every second round. Each starts when
# the workshop and the disk are idle.
in_turn() {
	local i turns=("$@")
	for ((i = 0; i < $#; i++)); do
		settle "$workshop"
		"${turns[round % 2 ? i : $# - 1 - i]}"
	done
}

# memory_mb FIELD PID: the sum of that field of smaps_rollup, over the process and its descendants
memory_mb() {
	local pid pids=$2 next=$2
	while next=$(pgrep -d ' ' -P "${next// /,}"); do pids+=" $next"; done
	for pid in $pids; do cat "/proc/$pid/smaps_rollup"; done |
		awk -v field="$1:" '$1 == field { kb += $2 } END { print kb * 1024 / 1e6 }'
}

# --- nodes ---

# end PID [SIGNAL]: ends a process of this shell, and forgets its number, which may be reused
end() {
	local i
	kill "-${2:-TERM}" "$1"
	wait "$1" 2>/dev/null || true
	for i in "${!PIDS[@]}"; do [ "${PIDS[i]}" != "$1" ] || unset "PIDS[i]"; done
}

# timed_start KEY NAME ENTRIES: starts the node, and times its first answer and so many entries
timed_start() {
	rm -f "$WORK/started"
	"$BENCH/client" start "$WORK/$2" "$3" "$WORK/started" \
		"$BIN/tracd" --home "$WORK/$2" 2>>"$WORK/$2/tracd.log" &
	PIDS+=($!)
	echo $! >"$WORK/$2/pid"
	wait_for $((70 + $3 / 10000)) "$2 answers" test -s "$WORK/started"
	! grep -q failed "$WORK/started" || fail "$2 does not answer, or lacks entries"
	take "$1" cat "$WORK/started"
}

# Admits a new workshop, which is started, and a new hub. The authority is stopped afterwards,
# because it would also fetch the workshop's events.
make_nodes() {
	local address
	workshop=workshop$round hub=hub$round
	start authority
	next_port
	address=127.0.0.1:$PORT
	make_node workshop "$workshop" --commune 31555 --listen "$address" --address "$address"
	start "$workshop"
	next_port
	hub_address=127.0.0.1:$PORT
	make_node hub "$hub" --listen "$hub_address" --address "$hub_address" \
		--peer "$(field "$workshop" link_key)@$address"
	joined "$workshop"
	end "$(pid_of authority)"
	home=$WORK/$workshop
}

# Starts a cluster in which PostgreSQL does tracd's job.
start_log() {
	pg_start log
	pg_sql log "$(<tests/bench/log.sql)"
	pg_settle log
}

check_same_answers() {
	start_log
	trac compared init standalone --name compared --commune 31555 >/dev/null
	start compared
	"$BENCH/peer_log" check "$PG_LOG" "$WORK/compared" | sed 's/^/bench: /' >&2
	end "$(pid_of compared)"
	pg_remove log
}

# --- measurements ---

# The CPU time of tracd's main thread limits an import. That thread validates, hashes and indexes
# the events, and encrypts and indexes the recipients.
import_tracd() {
	local began=${EPOCHREALTIME/[.,]/}
	take tracd.import "$BENCH/client" import "$home" "$round" "$EVENTS" $BATCH
	trac "$workshop" indicators --quiet --member "$workshop" >/dev/null
	put tracd.counted.per_s $((EVENTS * 1000000 / (${EPOCHREALTIME/[.,]/} - began)))
}
import_pg() {
	take pg.import "$BENCH/peer_pg" copy "$PG" "$round" "$EVENTS" event
	pg_settle source
}
import_log() {
	take log.import "$BENCH/peer_log" copy "$PG_LOG" "$round" "$EVENTS"
	pg_settle log
}
import_plain() {
	take plain.import "$BENCH/peer_pg" copy "$PG" "$round" "$EVENTS" plain
	pg_sql source 'drop table plain; checkpoint'
}

# Both nodes hash every entry, and the hub also decodes and indexes them.
# The hub is also measured with a connection from each workshop, once it has the events. It needs
# buffers for each encrypted connection.
replicate_tracd() {
	local crowd
	timed_start tracd.replicate "$hub" "$EVENTS"
	settle "$hub"
	end "$(pid_of "$hub")"
	start "$hub"
	"$BENCH/crowd" "tcp://$hub_address" "$(field "$hub" link_key)" "$NETWORK" "$WORK/crowd" \
		>"$WORK/linked" &
	crowd=$!
	PIDS+=("$crowd")
	wait_for 60 "all workshops are connected" test -s "$WORK/linked"
	settle "$hub"
	put tracd.hub.mb "$(memory_mb Anonymous "$(pid_of "$hub")")"
	end "$crowd"
	end "$(pid_of "$hub")"
	rm -r "$WORK/linked" "${WORK:?}/$hub"{,.fence}
}
replicate_pg() {
	pg_start replica
	pg_settle replica
	take pg.replicate "$BENCH/peer_pg" follow "$(pg_address replica)" "$PG" "$EVENTS"
	pg_remove replica
}
replicate_npm() {
	local system
	[ -d "$NPM/node_modules/ssb-db2" ] || return 0
	"$BENCH/client" events "$round" $NPM_EVENTS >"$WORK/events"
	for system in hypercore ssb; do
		mkdir "$WORK/$system"
		take "$system.replicate" node --no-warnings tests/bench/peer_node.mjs "$NPM" \
			"$system" "$WORK/$system" <"$WORK/events"
		rm -r "${WORK:?}/$system"
	done
}

# CouchDB runs all its measurements at once, on as few events as the other slow systems.
measure_couchdb() {
	[ "${BENCH_COUCHDB:-}" ] || return 0
	take couchdb python3 -B tests/bench/peer_couchdb.py "$BENCH_COUCHDB" "$BENCH/client" \
		"$WORK/couchdb" $NPM_EVENTS "$DURATION"
	rm -r "$WORK/couchdb"
}

# compare KEY COMMAND ARGUMENT...: runs that command of both load generators
# One client waits for one flush of the journal, and 64 clients share each flush. The thread that
# serves them also commits the journal to the databases, which determines the 99th percentile.
compare() {
	local key=$1 command=$2 arguments=("${@:3}" "$DURATION")
	in_turn load_tracd load_pg
}
load_tracd() { take "tracd.$key" "$BENCH/client" "$command" "$home" "${arguments[@]}"; }
load_pg() { take "pg.$key" "$BENCH/peer_pg" "$command" "$PG" "${arguments[@]}"; }
# A lookup reads and verifies the device's events, follows its disks, and proves each event. The
# store keeps every fourth level of the Merkle tree, computes the others, and caches the upper ones.
lookup_tracd() { take tracd.lookup "$BENCH/client" lookup "$home" "$round" "$EVENTS" "$DURATION"; }
lookup_pg() { take pg.lookup "$BENCH/peer_pg" lookup "$PG" "$round" "$EVENTS" "$DURATION"; }
lookup_log() { take log.lookup "$BENCH/peer_log" lookup "$PG_LOG" "$round" "$EVENTS" "$DURATION"; }

# measure_disk KEY: stops the workshop, and saves the bytes for an event in each system
# The entries, the tree and the index do the job of PostgreSQL's table. The rest is mostly the
# states of devices and the private database.
measure_disk() {
	end "$(pid_of "$workshop")"
	put "tracd.$1.bytes" $(($(du -sB1 "$home" | cut -f1) / EVENTS))
	put "pg.$1.bytes" "$(pg_sql source "select pg_total_relation_size('event') / $EVENTS")"
	put "log.$1.bytes" "$(pg_sql log "select (pg_total_relation_size('entry')
		+ pg_total_relation_size('tile')) / $EVENTS")"
}

# Disk space hardly varies, so this is measured once.
measure_unpadded() {
	local round=0
	make_nodes
	pg_start source
	start_log
	"$BENCH/client" import-unpadded "$home" 1 "$EVENTS" $BATCH >/dev/null
	"$BENCH/peer_pg" copy-unpadded "$PG" 1 "$EVENTS" event >/dev/null
	"$BENCH/peer_log" copy-unpadded "$PG_LOG" 1 "$EVENTS" >/dev/null
	pg_settle source
	pg_settle log
	trac "$workshop" indicators --quiet --member "$workshop" >/dev/null
	settle "$workshop"
	measure_disk unpadded
	say "bench: an unpadded event has" \
		"$(pg_sql source 'select round(avg(length(body))) from event') bytes" >&2
	pg_remove source log
	rm -r "$home"{,.fence}
}

# Restarts the workshop, so that its memory does not include the buffers of the import.
measure_sizes() {
	measure_disk disk
	put tracd.table.bytes $(($("$BENCH/tables" "$home/store") / EVENTS))
	start "$workshop"
	settle "$workshop"
	put tracd.idle.mb "$(memory_mb Anonymous "$(pid_of "$workshop")")"
}

measure_many_numbers() {
	local began
	"$BENCH/client" serials "$round" "$EVENTS" 1000 >"$WORK/serials"
	began=${EPOCHREALTIME/[.,]/}
	trac "$workshop" show - <"$WORK/serials" >/dev/null
	put tracd.show_many.p50_us $((${EPOCHREALTIME/[.,]/} - began))
}

has_no_process() { ! pgrep -f -- "--home $home( |$)"; }
# Looks up devices during an import that is too long to finish, and then kills the workshop.
# A lookup waits for the current commit, so tracd keeps its commits small in the meantime.
measure_busy() {
	local import
	"$BENCH/client" import "$home" $((round + 400)) $((EVENTS * 100)) $BATCH >/dev/null &
	import=$!
	PIDS+=("$import")
	take tracd.busy "$BENCH/client" idle "$home" "$round" "$EVENTS" "$DURATION"
	end "$import"
	end "$(pid_of "$workshop")" KILL
	wait_for 10 "the children of tracd have ended" has_no_process
	timed_start tracd.killed "$workshop" 0
}

# The number of the round is the seed of the imported events. Other events have other seeds.
run_round() {
	make_nodes
	pg_start source
	# Pss divides the pages that the processes share after fork().
	put pg.idle.mb "$(memory_mb Pss_Anon "${PG_PID[source]}")"
	start_log
	in_turn import_tracd import_pg import_log import_plain
	in_turn replicate_tracd replicate_pg replicate_npm
	measure_sizes
	in_turn lookup_tracd lookup_pg lookup_log
	pg_remove log
	measure_many_numbers
	compare record record $((round + 100)) 1
	compare recipient hand-over $((round + 200)) 1
	compare clients record $((round + 300)) 64
	pg_remove source
	settle "$workshop"
	measure_couchdb
	take tracd.workbook "$BENCH/client" once $WORKBOOK_ROWS \
		"$BIN/trac" --home "$home" import --quiet "$WORK/list.xlsx"
	settle "$workshop"
	measure_busy
	end "$(pid_of "$workshop")"
	rm -r "$home"{,.fence}
}

# --- a hub with the logs of all workshops ---

indicators_tracd() { take tracd.indicators "$BENCH/client" indicators "$home" $((round + 500)) "$DURATION"; }
# The time is proportional to the number of workshops multiplied by the number of months. tracd adds
# up the totals of each monthly summary, and decodes the rest only for medians and distinct values.
sums_tracd() {
	local command=("$BENCH/client" indicators "$home")
	take tracd.sums "${command[@]}" 0 "$DURATION" "${SUMS[@]}"
	take tracd.new_sums "${command[@]}" $((round + 600)) "$DURATION" "${SUMS[@]}"
}
sums_pg() {
	local command=("$BENCH/peer_pg" sums "$(pg_address national)")
	take pg.sums "${command[@]}" 0 "$DURATION" "$SUMS_QUERY" "$SUMS_INSERT"
	take pg.new_sums "${command[@]}" $((round + 600)) "$DURATION" "$SUMS_QUERY" "$SUMS_INSERT"
	pg_settle national
}

# Gives PostgreSQL what tracd keeps: a row for each month, département and workshop, with all sums.
# Sets SUMS to the indicators that are plain counts, and SUMS_QUERY to the query for their totals.
# SUMS_INSERT records an event, and updates one of these rows.
# I23 is left out, because it is divided by the population.
make_summaries() {
	local id columns='' totals=''
	mapfile -t SUMS < <(pg_sql national "select id from tracd.indicators where unit = 'count'
		and id <> 'I23' and id in (select id from tracd.devices_counted) order by 1")
	for id in "${SUMS[@]}"; do
		columns+=", sum(value) filter (where id = '$id')::integer as \"$id\""
		totals+="${totals:+, }sum(\"$id\")"
	done
	pg_sql national "create table summary as select month, department, member $columns
		from tracd.devices_counted group by 1, 2, 3;
		create unique index on summary (month, member, department)"
	SUMS_INSERT="with e as (insert into event values (\$1, \$2, \$3, \$4, \$5))
		update summary set \"I01\" = \"I01\" + 1 where month = '2026-01-01' and member = 'national'"
	SUMS_QUERY="select $totals from summary"
	totals=$(pg_sql national "$SUMS_QUERY" | tr '|' ,)
	assert_json "[.figures | sort_by(.id)[].numerator] == [$totals]" \
		trac national indicators "${SUMS[@]}" --json
	say "bench: both systems have the same totals for ${#SUMS[@]} indicators, from" \
		"$(pg_sql national 'select count(*) from summary') monthly summaries" >&2
}

measure_hub_lookups() {
	local questions lookups=("$home" 1 "$EVENTS")
	take tracd.hub_lookup "$BENCH/client" lookup "${lookups[@]}" "$DURATION"
	take tracd.hub_idle "$BENCH/client" idle "${lookups[@]}" $((DURATION * 3))
	"$BENCH/client" indicators "$home" 0 3600 >/dev/null &
	questions=$!
	PIDS+=("$questions")
	take tracd.hub_asked "$BENCH/client" idle "${lookups[@]}" $((DURATION * 3))
	end "$questions"
}

# The hub also imports the events of the first round, so that its lookups are those of a workshop.
measure_hub() {
	local workshop=national home=$WORK/national rounds=$1 round=1 key
	start authority
	make_node hub national
	start national
	"$BENCH/client" import "$home" 1 "$EVENTS" $BATCH >/dev/null
	wait_for 90 "the events are signed" knows_all authority national
	key=$(field national link_key)
	end "$(pid_of authority)"
	end "$(pid_of national)"
	"$BENCH/year" seed "$NETWORK" "$home" "$WORK/crowd" $((HUB_EVENTS - EVENTS)) "$key"
	trac national store check --rebuild >/dev/null
	pg_start national
	echo "sql = \"$(pg_address national)\"" >>"$home/tracd.conf"
	local began=${EPOCHREALTIME/[.,]/}
	start national
	trac national indicators --quiet >/dev/null
	put tracd.recount.per_s $((HUB_EVENTS * 1000000 / (${EPOCHREALTIME/[.,]/} - began)))
	trac national indicators send --yes --quiet
	# Only the reports contain the households of the seeded workshops.
	assert_json '.figures[0].numerator > 0' trac national indicators I03 --member w1 --json
	"$BIN/tracd-sql" --home "$home" --once
	make_summaries
	pg_settle national
	for ((round = 1; round <= rounds; round++)); do
		# The kernel may have dropped the pages of the idle hub from its cache.
		cat "$home/store/data.mdb" >/dev/null
		in_turn sums_tracd sums_pg indicators_tracd measure_hub_lookups
	done
}

# ssb-db2 requires version 6 of secret-stack.
[ -d "$NPM/node_modules/ssb-db2" ] ||
	npm install --silent --no-save --no-audit --no-fund --prefix "$NPM" hypercore@11.43.2 \
		ssb-db2@8.1.0 ssb-ebt@9.1.2 secret-stack@6.4.2 \
		ssb-keys@8.5.0 ssb-caps@1.1.0 >&2 ||
	say "bench: npm cannot install Hypercore and ssb-db2, so they are not measured" >&2
[ "${BENCH_COUCHDB:-}" ] ||
	say "bench: CouchDB is left out, because BENCH_COUCHDB does not give its path" >&2
python3 tests/bench/inputs.py rows $WORKBOOK_ROWS "$WORK/list.xlsx"
tests/bench/users.sh "$BUILD" >"$RAW"
say "bench: users' work was measured after $SECONDS s" >&2
pg_init
check_same_answers
make_invited_network "$WORKSHOPS"
end "$(pid_of authority)"
for ((round = 1; round <= ROUNDS; round++)); do
	began=$SECONDS
	run_round
	say "bench: round $round has ended after $SECONDS s" >&2
	[ "${BENCH_ROUNDS:-}" ] || ((2 * SECONDS - began <= SECONDS_MAX)) || break
done
measure_unpadded
((WORKSHOPS < 397)) || measure_hub "$ROUNDS"
say "bench: $(sed -n '0,/^model name/s/^model name.*: //p' /proc/cpuinfo)," \
	"$(grep -qwE 'sha_ni|sha2' /proc/cpuinfo && echo with || echo without) SHA instructions" >&2
say "bench: $EVENTS events, $WORKSHOPS workshops, $("$PG_BIN/postgres" -V)" >&2
python3 tests/bench/table.py <"$RAW"
