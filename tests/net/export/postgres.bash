# shellcheck shell=bash
# A PostgreSQL server in the directory of the test. Without one, the test ends here.

PG_BIN=$(find /usr/lib/postgresql -maxdepth 2 -name bin 2>/dev/null | sort -V | tail -n 1)
if [ ! -x "$BIN/tracd-sql" ] || [ ! -x "$PG_BIN/postgres" ]; then
	say "missing: postgresql or libpq-dev, so nothing was tested"
	exit 0
fi
PG=$WORK/pg
PATH=$PG_BIN:$PATH   # its own psql: that of Debian is a script, which takes as long again
AS_SERVER=()   # PostgreSQL refuses to run as root
[ "$(id -u)" -ne 0 ] || AS_SERVER=(setpriv --reuid=postgres --regid=postgres --clear-groups --)

# PostgreSQL does not start while processes of one that was killed are still there
database_answers() {
	if [ -z "$PG_PID" ] || ! kill -0 "$PG_PID"; then
		"${AS_SERVER[@]}" "$PG_BIN/postgres" -D "$PG/data" -c listen_addresses= \
			-c unix_socket_directories="$PG" >>"$WORK/postgres.log" 2>&1 &
		PG_PID=$!
		PIDS+=("$PG_PID")
	fi
	"$PG_BIN/pg_isready" -q -h "$PG"
}
database_start() {
	PG_PID=
	wait_for 30 "PostgreSQL answers" database_answers
}
sql() { psql -h "$PG" -U postgres -d tracd -XAtq -F, -v ON_ERROR_STOP=1 -c "$1"; }
database_create() {
	chmod 711 "$WORK"
	mkdir "$PG"
	[ "$(id -u)" -ne 0 ] || chown postgres:postgres "$PG"
	"${AS_SERVER[@]}" "$PG_BIN/initdb" -D "$PG/data" -U postgres -A trust --no-sync -E UTF8 \
		--locale=C >"$WORK/postgres.log" 2>&1 || fail "initdb: see $WORK/postgres.log"
	database_start
	# as doc/network.md says
	createuser -h "$PG" -U postgres tracd
	createuser -h "$PG" -U postgres --no-login tracd_reader
	createdb -h "$PG" -U postgres --owner tracd tracd
}
