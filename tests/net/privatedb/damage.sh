#!/usr/bin/env bash
# Damage to the private database is reported and spreads no further, and a repair keeps the rest.
# area: privatedb
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
workshop() { tests/net/privatedb/workshop.py "$@"; }
home=$WORK/alpha db=$WORK/alpha/bench/private.db
advice='trac store repair'

make_authority
make_node workshop alpha --commune 31555
start alpha
workshop events 0 300 | trac alpha record -q - &>/dev/null
first=$(workshop serial 0) last=$(workshop serial 299)
exits 0 trac alpha note "$first" scratched
exits 0 trac alpha people --add 'Anne Guivarch'
stop alpha
cp "$db" "$WORK/intact"

rows() { private_sql alpha "SELECT count(*) FROM $1"; }
has_alert() { json_matches "any(.alerts[]; tostring | test(\"$advice\"))" trac alpha status --json; }
# Damage is found with tracd stopped and running, and the log still works.
is_reported() {
	exits 2 trac alpha store check
	json_matches 'any(.checks[]; .check == "private" and .good == false)' \
		trac alpha doctor --json ||
		fail "doctor misses the damage"
	start alpha
	wait_for 20 "tracd raises an alert" has_alert
	exits 0 trac alpha show "$last"
}
repair() {
	stop alpha
	exits 2 trac alpha store repair
	cp "$db" "$WORK/damaged"
	says "$1" trac alpha store repair --yes
	cmp "$WORK/damaged" "$home"/bench/damaged/private.db.* || fail "the damaged file is not kept"
	exits 0 trac alpha store check
	start alpha
	if has_alert; then fail "the alert stays"; fi
	says bench/damaged trac alpha doctor
}
is_whole_at_the_end() {
	says "$(workshop buyer 299)" trac alpha household "$last"
	says 'clavier neuf' trac alpha show "$last"
	says scratched trac alpha note "$first"
	says 'Anne Guivarch' trac alpha people Guivarch
}
start_again() {
	stop alpha
	rm -r "$home/bench/damaged"
	cp "$WORK/intact" "$db"
}

say "zeros inside the values of one page"
zero_page_of alpha recipients 0
is_reported
refused 74 "$advice" trac alpha household "$first"
is_whole_at_the_end
workshop events 300 301 | trac alpha record -q - &>/dev/null
exits 71 trac alpha store repair --yes
repair 'tables: recipients.'
is_whole_at_the_end
says "$(workshop buyer 300)" trac alpha household "$(workshop serial 300)"
(($(rows recipients) > 270 && $(rows recipients) < 301)) || fail "$(rows recipients) buyers remain"
start_again

say "an index, and the file's header with the schema: no row is lost"
zero_page_of alpha text_keys_by_key 0
zero_bytes "$db" 0 4096
is_reported
receive alpha 5CG8000001
prints 'that stays' eval 'trac alpha record lost 5CG8000001 2>&1' || fail "no warning about its shelf"
refused 74 "$advice" trac alpha record - < <(workshop events 400 401)
repair 'with all of its'
is_whole_at_the_end
[ "$(rows recipients)" = 300 ] || fail "$(rows recipients) buyers remain"
start_again

say "a file that is cut short"
truncate -s -5000 "$db"
is_reported
repair 'was rebuilt'
says "$(workshop buyer 0)" trac alpha household "$first"
start_again

say "an emptied file is not taken for a new database"
: >"$db"
is_reported
repair 'Rows were lost'
workshop events 500 501 | trac alpha record -q - &>/dev/null
says "$(workshop buyer 500)" trac alpha household "$(workshop serial 500)"

say "a deleted file raises an alert, whose advice brings the data back"
exits 0 trac alpha backup "$WORK/saved"
stop alpha
rm "$db"
advice='trac restore --private'
refused 74 "$advice" trac alpha people
[ ! -e "$db" ] || fail "trac has replaced the database without an alert"
start alpha
wait_for 20 "tracd raises an alert" has_alert
stop alpha
exits 0 trac alpha restore --private "$WORK/saved"
start alpha
if has_alert; then fail "the alert stays"; fi
says "$(workshop buyer 500)" trac alpha household "$(workshop serial 500)"
check_all
