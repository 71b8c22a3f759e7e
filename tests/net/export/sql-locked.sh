#!/usr/bin/env bash
# A round of tracd-sql leaves unchanged rows alone, and a locked table is an alert until it is free.
# area: export
# cost: waiting
. "$(dirname "$0")/../begin.bash"
. tests/bench/postgres.sh
if [ ! -x "$BIN/tracd-sql" ] || [ ! -x "$PG_BIN/postgres" ]; then
	say "missing: postgresql or libpq-dev"
	exit 0
fi

make_authority
start_hubs hub
receive authority 5CG8301000
pg_init
pg_start db
PIDS+=("${PG_PID[db]}")
stop hub
echo "sql = \"$(pg_address db)\"" >>"$WORK/hub/tracd.conf"
start hub
"$BIN/tracd-sql" --home "$WORK/hub" 2>"$WORK/sql.log" &
PIDS+=($!)
counts() { [ "$(pg_sql db "select numerator from tracd.figures where id = 'I01'")" = "$1" ]; }
wait_for 90 "PostgreSQL has the event" counts 1

say "an event of the hub rewrites neither the members nor the position in another log"
versions() {
	pg_sql db "select xmin::text, member from tracd_data.workshop union all
		select xmin::text, log from tracd_data.position where log = 'authority'
		order by 2, 1"
}
before=$(versions)
receive hub 5CG8301001
wait_for 90 "PostgreSQL has the second event" counts 2
[ "$(versions)" = "$before" ] || fail "unchanged rows were written again"

say "an analyst leaves a lock behind"
mkfifo "$WORK/typed"
"$PG_BIN/psql" -XqAt "$(pg_address db)" <"$WORK/typed" >"$WORK/read" &
PIDS+=($!)
exec {typed}>"$WORK/typed"
echo "begin; lock table tracd_data.event in share mode; select 1;" >&$typed
wait_for 30 "the table is locked" test -s "$WORK/read"
receive hub 5CG8301002
wait_for 90 "the lock is reported" prints 'holds a lock' trac hub status
echo "commit;" >&$typed
wait_for 90 "the copy follows again" counts 3
is_quiet() { ! prints 'holds a lock' trac hub status; }
wait_for 90 "the alert has ended" is_quiet
