#!/usr/bin/env bash
# Measures users' work at a workshop of a large network, at a standalone workshop, and with psql.
# One of the two hubs has invited the members. All three systems begin with the same events.
# usage: users.sh BUILD    Prints results for table.py. bench.mk lists the variables for the size.
set -euo pipefail
BUILD=$(realpath "${1:-build}")
cd "$(dirname "$0")/../.."
. tests/bench/setup.sh
need_built bench/{client,many,peer_pg}
SEED=1

make_invited_network "$WORKSHOPS"
start inviter
start_hubs second
make_node workshop member --commune 31555
start member
trac standalone init standalone --name standalone --commune 31555 >/dev/null
start standalone
for node in member standalone; do
	"$BENCH/client" import "$WORK/$node" $SEED "$EVENTS" $BATCH >/dev/null
done
for node in inviter second authority; do
	wait_for $((EVENTS / 1000)) "$node has the events" knows_all $node member
done
pg_init
pg_start source
"$BENCH/peer_pg" copy "$(pg_address source)" $SEED "$EVENTS" event >/dev/null
pg_settle source
for node in member standalone inviter second authority; do settle $node; done

"$BENCH/client" serials $SEED "$EVENTS" 1000 |
	python3 tests/bench/users.py "$BIN" "$WORK" "$ROUNDS" "$PG_BIN/psql" "$(pg_address source)"
