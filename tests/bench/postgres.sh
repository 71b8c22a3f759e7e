# shellcheck shell=bash
# Temporary PostgreSQL clusters on Unix sockets, with the default settings except for wal_level.

PG_BIN=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1)
declare -A PG_PID=()

# PostgreSQL refuses to run as root.
AS_SERVER=()
[ "$UID" -ne 0 ] || AS_SERVER=(setpriv --reuid=postgres --regid=postgres --clear-groups --)

# pg_address CLUSTER: prints its connection string
pg_address() { echo "host=$WORK/pg/$1 dbname=postgres user=postgres"; }
pg_sql() { "$PG_BIN/psql" -XqAt -v ON_ERROR_STOP=1 "$(pg_address "$1")" <<<"$2"; }

# Creates the cluster of which all others are copies.
pg_init() {
	chmod 711 "$WORK"
	mkdir "$WORK/pg"
	[ "$UID" -ne 0 ] || chown postgres:postgres "$WORK/pg"
	"${AS_SERVER[@]}" env -C / "$PG_BIN/initdb" -D "$WORK/pg/empty" -U postgres -A trust \
		--no-sync -E UTF8 --locale=C >"$WORK/initdb.log" 2>&1 ||
		fail "initdb has failed: see $WORK/initdb.log"
}

# pg_start CLUSTER: starts a new cluster. Its table event has the unique id and the main indexes
# that tracd has, and its table plain has only one index.
pg_start() {
	local directory=$WORK/pg/$1
	"${AS_SERVER[@]}" cp -a "$WORK/pg/empty" "$directory"
	"${AS_SERVER[@]}" env -C / "$PG_BIN/postgres" -D "$directory" -k "$directory" \
		-c listen_addresses= -c wal_level=logical >>"$WORK/postgres.log" 2>&1 &
	PG_PID[$1]=$!
	wait_for 30 "PostgreSQL answers" pg_sql "$1" 'select 1'
	pg_sql "$1" 'create table event (serial text not null, body bytea not null,
			id bytea not null unique, lot text not null, time_ms bigint not null);
		create index on event (serial);
		create index on event (lot);
		create index on event (time_ms);
		create publication bench for table event;
		create table plain (serial text not null, body bytea not null);
		create index on plain (serial);'
}

# pg_settle CLUSTER: does the background work now, instead of during the next measurement
pg_settle() { pg_sql "$1" 'vacuum analyze; checkpoint'; }

# pg_remove CLUSTER...
pg_remove() {
	local name
	for name; do
		kill -QUIT "${PG_PID[$name]}" || true
		wait "${PG_PID[$name]}" || true
		unset "PG_PID[$name]"
		rm -rf "$WORK/pg/$name"
	done
}
