# shellcheck shell=bash
# Shared by the tests of the private database's WAL. Source it after lib.sh.

db=$WORK/shop/bench/private.db

# give SERIAL PERSON
give() {
	exits 0 trac shop record -q made_available serial="$1" person="$2" maker=HP mode=donation \
		recipient_type=final_user public=low_income department=31
}

start_shop() {
	trac shop init standalone --name shop --commune 31555 >/dev/null
	start shop
	give 5CG1111AAA 'Client Un'
}

# open_shell SQL: runs a query in a sqlite3 shell that stays open until close_shell
open_shell() {
	rm -f "$WORK/sql" "$WORK/shell"
	mkfifo "$WORK/sql"
	# The shell opens the pipe for writing too, so that no daemon inherits a descriptor of it.
	sqlite3 -readonly -cmd '.timeout 30000' "$db" <>"$WORK/sql" >"$WORK/shell" &
	shell=$!
	PIDS+=("$shell")
	echo "$1" >"$WORK/sql"
	wait_for 20 "the shell has read the database" test -s "$WORK/shell"
}

close_shell() {
	echo .quit >"$WORK/sql"
	wait "$shell"
}
