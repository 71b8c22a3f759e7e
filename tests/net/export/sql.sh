#!/usr/bin/env bash
# An analyst reads in PostgreSQL what trac indicators says, to the cell: after kills of tracd-sql
# and of the database, a returned device, a joined identity, a name that was erased, and a hub that
# was restored from a backup. A database that is absent or locked holds up nobody.
# area: export
# cost: heavy
. "$(dirname "$0")/../begin.bash"
. tests/net/ledger/journal.bash
confirming never_received not_counted

. tests/net/export/postgres.bash
sql_start() {
	"$BIN/tracd-sql" --home "$WORK/hub" 2>>"$WORK/hub/sql.log" &
	SQL_PID=$!
	PIDS+=("$SQL_PID")
}
killed() { # PID
	kill -KILL "$1"
	wait "$1" 2>/dev/null || true
}
once() { "$BIN/tracd-sql" --home "$WORK/hub" --once 2>"$WORK/err"; }

# same BY COLUMNS VIEW: whether a view has the cells of trac indicators --by BY
same() {
	local by=() dimensions=${1//[^,]}
	[ -z "$1" ] || by=(--by "$1") dimensions=x$dimensions
	trac hub indicators "${by[@]}" --csv | tr -d '"\r' |
		awk -F, -v n=${#dimensions} 'NR > 1 { print (n ? $(n > 1 ? 14 : 13) "," : "") \
			(n > 1 ? $15 "," : "") $1 "," $3 "," $4 "," $5 "," $(NF - 2) "," \
			$(NF - 1) "," $NF }' |
		sort >"$WORK/cells"
	sql "select ${2:+$2,} id, value, numerator, denominator, status, unattributed, at_most
		from tracd.$3" |
		sort >"$WORK/rows"
	cmp -s "$WORK/cells" "$WORK/rows"
}
equal() {
	local by
	same "" "" figures && same year,structure year,member figures_by_year_member || return 1
	for by in year month department year,region year,department month,department; do
		same "$by" "$by" "figures_by_${by/,/_}" || return 1
	done
}
# adds_up: whether the rows of devices are those that the exact figures counted
adds_up() {
	[ "$(sql "select bool_and(value = coalesce(sum, 0)) from tracd.figures left join
		(select id, sum(value) from tracd.devices_counted group by id) c using (id)
		where unit = 'count' and status = 'exact'
		and id in ('I01', 'I02', 'I03', 'I03t', 'I08d')")" = t ]
}
each_once() {
	[ "$(sql "select count(*) = (select sum(size) from tracd_data.position) and
		count(distinct id) = count(id) from tracd_data.event")" = t ]
}
# check WHAT: waits until all is there, and looks whether it is there once
check() {
	wait_for 60 "$1: the views are what trac indicators says" equal
	[ "$(wc -l <"$WORK/cells")" -gt 20 ] || fail "$1: hardly any cell was compared"
	each_once || fail "$1: events are missing, or there twice"
	adds_up || fail "$1: the devices do not add up to the figures"
}

# event KIND DATE SERIAL COMMUNE FIELDS: as trac record reads it
event() {
	printf '{"kind":"%s","date":"%s","serial":"%s","commune":"%s","maker":"HP",%s}\n' "$@"
}
# lives NAME COMMUNE FIRST LAST: devices collected, refurbished and given, over some months
lives() {
	local i s m from='"origin":"external","donor_type":"company","device_type":"laptop"'
	local to='"mode":"donation","recipient_type":"final_user","public":"low_income"'
	for ((i = $3; i < $4; i++)); do
		printf -v s '5CGSQ%s%04d' "${1:0:1}" "$i"
		printf -v m '2026-%02d' $((i % 7 + 1))
		event received "$m-03" "$s" "$2" "$from"
		event refurbished_declared "$m-1$((i % 10))" "$s" "$2" '"lot":"L1"'
		event made_available "$m-28T23:30:00Z" "$s" "$2" "$to,\"department\":\"31\""
	done | trac "$1" record --quiet -
}

say "no database: the hub works, and trac status says what is missing"
make_authority
next_port
make_node hub hub --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
printf 'sql = "host=%s dbname=tracd user=tracd"\n' "$PG" >>"$WORK/hub/tracd.conf"
start hub
for name in alpha:31555 beta:97411 gamma:33063; do
	make_node workshop "${name%:*}" --commune "${name#*:}"
	start_before_report "${name%:*}"
done
lives alpha 31555 0 40
lives beta 97411 0 40
lives gamma 33063 0 1
report_households hub alpha beta gamma
first=$(field hub entries) # 243 events, and the monthly reports
trac hub status | grep -q "tracd-sql has never run" || fail "trac status does not say that tracd-sql never ran"
sql_start
is_told() { trac hub status --json | grep '"why": "PostgreSQL: connection' >/dev/null; }
wait_for 20 "trac status says that there is no database" is_told
trac hub status | grep -q "Events that wait to be copied to PostgreSQL: $first." ||
	fail "nobody is told how many wait"

say "a database: all is there, once, and equal to the cell"
database_create
sql "create role eve login password 'secret' in role tracd_reader"
check "the first time"
has_all() { trac hub status | grep -q "PostgreSQL has all events"; }
wait_for 20 "trac status says that all is there" has_all

say "a device comes back, and two turn out to be one"
trac alpha record --quiet returned serial=5CGSQa0003 maker=HP reason=delivery_error date=2026-08-01
trac alpha record --quiet identity_linked a.kind=serial a.value=5CGSQa0004 a.maker=HP \
	b.kind=serial b.value=5CGSQa0011 b.maker=HP direction=link
# the only one of its workshop is that of another
trac gamma record --quiet identity_linked a.kind=serial a.value=5CGSQa0005 a.maker=HP \
	b.kind=serial b.value=5CGSQg0000 b.maker=HP direction=link
wait_for 30 "the hub knows" field_is hub entries $((first + 3))
check "after a return and a link"
trac hub indicators --recompute >/dev/null
check "after the hub has counted all anew"

say "20 kills of tracd-sql, PostgreSQL and tracd, at random moments while events come"
stop hub
cp -a "$WORK/hub/store" "$WORK/hub.store"
start hub
# a transaction takes a while, so that half of the kills are in the midst of one
sql "create function slowly() returns trigger language plpgsql as
	'begin perform pg_sleep(0.1); return null; end'"
for table in event position contribution figure; do
	sql "create trigger slowly after insert on tracd_data.$table execute function slowly()"
done
# writes SIZE: whether tracd-sql is in a transaction, or done with so many events
writes() {
	[ "$(sql "select exists (select from pg_stat_activity where application_name = 'tracd-sql'
		and xact_start is not null) or count(*) >= $1 from tracd_data.event")" = t ]
}
RANDOM=${SEED:=$$}
for round in {1..20}; do
	lives beta 97411 $((round * 100)) $((round * 100 + 12)) &
	recording=$!
	[ $((round % 2)) = 0 ] || wait_for 20 "rows are written" writes $((first + 3 + round * 36))
	printf -v moment '0.%03d' $((RANDOM % 400))   # chance, which no state gives
	read -rt "$moment" -u "$SILENT" || true
	case $((RANDOM % 3)) in
	0) killed "$SQL_PID" && sql_start ;;
	1) killed "$PG_PID" && database_start ;;
	2) killed "$(pid_of hub)" && start hub ;;
	esac
	each_once || fail "kill $round of SEED=$SEED: events are missing, or there twice"
	wait "$recording"
done
wait_for 60 "the hub holds all" field_is hub entries $((first + 723))
check "after 20 kills, SEED=$SEED"
sql "drop function slowly cascade" 2>/dev/null

say "a database that another version filled, by other rules or in other tables"
killed "$SQL_PID"
sql "update tracd_data.block set hash = 'of other rules';
	update tracd_data.contribution set value = value + 1;
	update tracd_data.figure set value = value + 1, numerator = numerator + 1"
if equal || adds_up; then fail "the test compares nothing"; fi
sql_start
check "after other rules"
killed "$SQL_PID"
sql "create schema analyses; create view analyses.by_region as select region, sum(value)
		from tracd.figures_by_year_region where id = 'I03t' group by 1;
	comment on schema tracd_data is 'tracd layout 0'; drop table tracd_data.block"
sql "table analyses.by_region" >"$WORK/built"
sql_start
check "after other tables"
sql "table analyses.by_region" | cmp - "$WORK/built" || fail "a view that an analyst built is gone, or changed"

say "a database that lacks letters is refused, with what makes another one"
createdb -h "$PG" -U postgres --encoding LATIN1 --template template0 --owner tracd narrow
sed -i 's/dbname=tracd/dbname=narrow/' "$WORK/hub/tracd.conf"
if once; then fail "names lose their letters"; fi
sed -i 's/dbname=narrow/dbname=tracd/' "$WORK/hub/tracd.conf"
command=$(sed 's/.*sudo -u postgres \(createdb .*\) tracd_utf8$/\1/' "$WORK/err")
# shellcheck disable=SC2086 # the words as they are printed
$command -h "$PG" -U postgres whole || fail "what is proposed does not work: $(cat "$WORK/err")"
[ "$(sql "select pg_encoding_to_char(encoding) from pg_database where datname = 'whole'")" = UTF8 ] ||
	fail "it lacks letters, too"

say "a locked database holds up nobody"
psql -h "$PG" -U postgres -d tracd -qc "begin; lock table tracd_data.event; select pg_sleep(600)" \
	>/dev/null 2>&1 &
LOCK=$!
PIDS+=("$LOCK")
wait_for 20 "it is locked" sql "select 1 / count(*) from pg_locks where mode = 'AccessExclusiveLock'
	and relation = 'tracd_data.event'::regclass and granted"
lives alpha 31555 100 110
wait_for 60 "the hub takes events" field_is hub entries $((first + 753))
sql "select pg_terminate_backend(pid) from pg_stat_activity where query like '%pg_sleep(600)%'
	and pid <> pg_backend_pid()" >/dev/null
check "after the lock"

# as the recipe for Citus in doc/network.md requires
[ "$(sql "select (select count(*) from pg_constraint where contype = 'f') + count(*)
	from pg_index join pg_class c on c.oid = indrelid
	where indisunique and relnamespace = 'tracd_data'::regnamespace
	and relname in ('event', 'contribution') and not exists (select from pg_attribute
		where attrelid = indrelid and attname = 'log' and attnum = any(indkey))")" = 0 ] ||
	fail "Citus could not distribute the tables"

say "analysts read the views, and no table"
[ "$(psql -h "$PG" -U eve -d tracd -XAtc "select value from tracd.figures where id = 'I01'")" = \
	"$(sql "select value from tracd.figures where id = 'I01'")" ] || fail "a reader sees no figure"
if psql -h "$PG" -U eve -d tracd -XAtc "select * from tracd_data.event limit 1" 2>/dev/null; then
	fail "a reader sees serials"
fi
psql -h "$PG" -U eve -d tracd -X -v ON_ERROR_STOP=1 -f doc/dashboard.sql >"$WORK/dashboard" ||
	fail "the dashboard of doc/ does not run"
grep -q "Occitanie" "$WORK/dashboard" || fail "the dashboard shows no region"

say "the year's figures of a région, with nothing but psql, are those of trac indicators"
query=$(grep '^select id, label, value' doc/network.md)
psql -h "$PG" -U eve -d tracd -X --csv -t -c "$query" >"$WORK/year"
trac hub indicators --by year,region --csv >"$WORK/told"
/usr/bin/python3 - "$WORK/year" "$WORK/told" <<'PY'
import csv, sys
year = {tuple(row) for row in csv.reader(open(sys.argv[1], encoding="utf-8"))}
told = {(row["id"], row["label"], row["value"])
        for row in csv.DictReader(open(sys.argv[2], encoding="utf-8-sig"))
        if row["year"] == "2026" and row["region"] == "76 Occitanie"}
assert year == told and len(year) > 20, year ^ told
assert any(i == "I03t" and float(value) > 0 for i, _, value in year), year
PY

say "a hub from a backup: nothing is taken away, and the rest follows"
before=$(sql "select sum(size) from tracd_data.position")
killed "$SQL_PID"
for name in alpha beta gamma authority hub; do stop "$name"; done
rm -r "$WORK/hub/store"
cp -a "$WORK/hub.store" "$WORK/hub/store"
start hub
if once; then fail "an old hub was sent"; fi
grep -q "restored from a backup" "$WORK/err" || fail "it does not say why: $(cat "$WORK/err")"
[ "$(sql "select count(*) from tracd_data.event")" = "$before" ] || fail "rows were taken away"
for name in authority alpha beta gamma; do start "$name"; done
sql_start
wait_for 60 "the hub holds all again" field_is hub entries $((first + 753))
check "after the restore"

say "a name that was erased leaves the database"
in_files() { grep -rqsai Kowalczyk "$PG/data/base"; }
# names TABLE OPERATOR: whether the number of its rows with the name is so to 0
names() {
	[ "$(sql "select count(*) $2 0 from tracd_data.$1 t where t::text ilike '%Kowalczyk%'")" = t ]
}
trac alpha record --quiet --no-names received serial=5CGSQERASE maker=HP label=PC-Kowalczyk \
	lot=Kowalczyk origin=external donor_type=company donor=kowalczyk device_type=laptop
wait_for 30 "the name is there" names event ">"
wait_for 30 "devices count for the name" names contribution ">"
sql "analyze tracd_data.event, tracd_data.contribution"   # as the database does at times
# Under Citus, the statistics are on other machines, whose files tracd-sql cannot rewrite.
[ "$(sql "select count(*) from pg_stats s where s::text ~* 'Kowalczyk|5CGSQ'")" = 0 ] ||
	fail "the statistics of the database hold users' text"
sql checkpoint
in_files || fail "the files of the database never had the name"
# A reader whose snapshot is older than the erasure must not keep the name in the files.
sql "begin isolation level repeatable read; select pg_sleep(600)" &>/dev/null &
PIDS+=($!)
reader="from pg_stat_activity where query like 'begin isolation%' and backend_xmin is not null"
is_reading() { [ "$(sql "select count(*) $reader")" = 1 ]; }
wait_for 30 "the reader has its snapshot" is_reading
trac alpha erase --name Kowalczyk --yes >/dev/null
wait_for 60 "the name is gone" names event "="
wait_for 60 "nothing counts for the name" names contribution "="
sql "select pg_terminate_backend(pid) $reader" >/dev/null
gone_from_files() { sql checkpoint && ! in_files; }
wait_for 30 "no table has the name in its file" gone_from_files
check "after the name was erased"

say "for whom a device was is in no table"
trac alpha record --quiet made_available serial=5CGSQSTAYS maker=HP mode=donation department=46 \
	recipient_type=final_user public=low_income prescriber_type=ccas prescriber=ccas-muret
# told CONDITION: the rows about that device
told() { sql "select count(*) from tracd_data.event t where t::text like '%5CGSQSTAYS%' and $1"; }
is_there() { [ "$(told true)" -gt 0 ]; }
wait_for 30 "the device is there" is_there
[ "$(told "t::text ~* 'ccas|low_income|\"46\"'")" = 0 ] || fail "it says for whom the device was"
check "after that"

say "the indicators follow while the hub never has a quiet second"
collected() { sql "select numerator from tracd.figures where id = 'I01'"; }
has_grown() { [ "$(collected)" -ge "$1" ]; }
unchanged="select min(xmin::text::bigint) from tracd_data.figure"
before=$(collected) oldest=$(sql "$unchanged")
for ((i = 0; i < 2000; i++)); do
	trac hub record -q received "5CGFLOW$i" maker=HP donor_type=company commune=31555
	sleep 0.05
done &
PIDS+=($!)
wait_for 60 "PostgreSQL counts the new devices" has_grown $((before + 30))
killed "${PIDS[-1]}"
[ "$(sql "$unchanged")" = "$oldest" ] || fail "all indicators were written again"

say "the database is a copy, which may be dropped"
# The first round may still meet a change of the hub. The second has no new event to wait for.
for _ in 1 2; do
	sql "drop schema tracd, tracd_data cascade"
	check "after it was dropped"
done

say "events in the hub's journal are copied, or tracd-sql says why not"
killed "$SQL_PID"
stop hub
start_holding hub
give hub 5CGSQHELD1 "Eva Marty"
# With --once it would wait for the indicators, which this hub does not compute.
sql_start
has_held() {
	[ "$(sql "select count(*) from tracd_data.event t where t::text like '%5CGSQHELD1%'")" = 1 ]
}
wait_for 30 "the event in the journal is copied" has_held
killed "$SQL_PID"
give hub 5CGSQHELD2 "Luc Renard"
crash hub
if once || ! grep -q 'Start tracd' "$WORK/err"; then fail "after a crash: $(cat "$WORK/err")"; fi
start hub
check_all
