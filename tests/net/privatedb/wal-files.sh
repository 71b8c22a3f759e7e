#!/usr/bin/env bash
# Rows that are only in the WAL survive a backup, a crash and a repair, and an old WAL is never
# applied to another database.
# area: privatedb
# cost: heavy
. "$(dirname "$0")/../begin.bash"
. tests/net/privatedb/wal.bash
confirming never_received

# add NAME: that name is then only in the WAL
add() {
	exits 0 trac shop people --add "Anne $1"
	[ "$(grep -la "$1" "$db"*)" = "$db-wal" ] || fail "$1 is in: $(grep -la "$1" "$db"*)"
}
knows() { for name; do says "Anne $name" trac shop people "$name"; done; }
crash() {
	{ kill -KILL "$(pid_of shop)" && wait "$(pid_of shop)"; } 2>/dev/null || true
}
# The byte at offset 18 is 2 in a database that needs a WAL.
is_single_file() {
	[[ ! -e $1-wal && ! -e $1-shm && $(od -An -tu1 -j18 -N1 "$1") -eq 1 ]] ||
		fail "$1 is in WAL mode"
}
# read_only COMMAND...: runs it as a unit with ProtectSystem=strict would
read_only() {
	# shellcheck disable=SC2016
	unshare -rm sh -c 'mount --bind -o ro "$0" "$0" && exec "$@"' "$WORK/shop" "$@"
}

start_shop
say "a backup and a stopped node have a single file"
add Guivarch
exits 0 trac shop backup "$WORK/saved"
exits 0 trac copy restore --from "$WORK/saved" --keys "$WORK/shop/keys"
is_single_file "$WORK/copy/bench/private.db"
grep -qa Guivarch "$WORK/copy/bench/private.db" || fail "the backup lacks the name"
stop shop
is_single_file "$db"

say "after a crash, the next command applies the WAL"
start shop
add Morvan
crash
knows Morvan
is_single_file "$db"

say "the WAL stays short"
start shop
tests/net/privatedb/workshop.py events 0 12000 | trac shop record -q - &>/dev/null
is_short() { (($(stat -c %s "$db-wal") <= 4 << 20)); }
wait_for 30 "tracd empties the WAL" is_short
stop shop
exits 0 trac shop restore --private "$WORK/saved"
rm -r "$WORK/shop/bench/damaged"

say "a restore, while another process keeps the WAL"
start shop
open_shell 'BEGIN; SELECT count(*) FROM person;'
add Kerbrat
stop shop
exits 0 trac shop restore --private "$WORK/saved"
is_single_file "$db"
close_shell
knows Guivarch
[ "$(private_sql shop 'SELECT count(*) FROM person')" = 1 ] || fail "the old WAL was applied"
says Kerbrat sqlite3 "$WORK"/shop/bench/damaged/replaced-*.db 'SELECT name FROM person'
rm -r "$WORK/shop/bench/damaged"

say "a repair, while another process keeps the WAL"
start shop
open_shell 'BEGIN; SELECT count(*) FROM person;'
add Tanguy
crash
page=$(private_sql shop "SELECT rootpage FROM sqlite_schema WHERE name = 'tray_items_by_tray'")
zero_bytes "$db" $((page * 4096 - 8)) 8
says 'with all of its' trac shop store repair --yes
is_single_file "$db"
close_shell
knows Guivarch Tanguy
rm -r "$WORK/shop/bench/damaged"

say "damage in the WAL is reported, and a repair keeps the other pages"
start shop
add Quemener
exits 0 trac shop note 5CG1111AAA scratched
zero_bytes "$db-wal" "$(grep -abo 'AAAscratched' "$db-wal" | tail -1 | cut -d: -f1)" 12
refused 74 'trac store repair' trac shop note 5CG1111AAA
is_damaged() { trac shop store check; [ $? = 2 ]; }
wait_for 30 "the check finds the damage, once the page has left the WAL" is_damaged
stop shop
says 'tables: notes.' trac shop store repair --yes
knows Quemener

say "a new database does not get the WAL of a deleted one"
start shop
add Jaouen
crash
rm "$db"
start shop
[ "$(private_sql shop 'SELECT count(*) FROM person')" = 0 ] || fail "the old WAL was applied"
check_all

say "a process that cannot write to the home reads the WAL"
if read_only true 2>/dev/null; then
	add Floch
	says Floch read_only "$BIN/trac" --home "$WORK/shop" people
	exits 0 read_only "$BIN/trac" --home "$WORK/shop" backup "$WORK/from-sandbox"
	exits 0 trac second restore --from "$WORK/from-sandbox" --keys "$WORK/shop/keys"
	grep -qa Floch "$WORK/second/bench/private.db" || fail "the backup lacks the name"
	crash
	says Floch read_only "$BIN/trac" --home "$WORK/shop" people
	start shop
	stop shop
	says Floch read_only "$BIN/trac" --home "$WORK/shop" people
	start shop
else
	say "not possible: this machine gives no mount namespaces"
fi

say "a database of 1.0.0 gets its WAL at the first start"
open_stored network 1.0.0
start solo
wait_for 20 "there is a WAL" test -e "$WORK/solo/bench/private.db-wal"
