#!/usr/bin/env bash
# While another process holds the private database, tracd refuses only what needs it.
# area: privatedb
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
workshop() { tests/net/privatedb/workshop.py "$@"; }

make_authority
make_node workshop alpha --commune 31555
start alpha
workshop events 0 1 >"$WORK/events"

mkfifo "$WORK/sql"
sqlite3 "$WORK/alpha/bench/private.db" <"$WORK/sql" >"$WORK/writer" &
writer=$!
PIDS+=("$writer")
exec {sql}>"$WORK/sql"
printf '%s\n' '.timeout 30000' 'BEGIN IMMEDIATE;' 'SELECT count(*) FROM history;' >&"$sql"
wait_for 20 "the lock is held" test -s "$WORK/writer"

refused 71 'locked by another process' trac alpha record - <"$WORK/events"
field_is alpha own_size 0 || fail "events were recorded without their private rows"
receive alpha 5CG8000001

exec {sql}>&-
wait "$writer"
exits 0 trac alpha record - <"$WORK/events"
field_is alpha own_size 3 || fail "$(field alpha own_size) events, not 3"
says "$(workshop buyer 0)" trac alpha household "$(workshop serial 0)"
check_all
