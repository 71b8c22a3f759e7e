#!/usr/bin/env bash
# The order of day and month is decided once for each column, and is asked for when it is ambiguous.
# area: import
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
export TZ=Europe/Paris

make_authority
make_node workshop alpha --commune 31555
start alpha
printf '%s\n' kind=received origin=external donor_type=company >"$WORK/map"

write() { printf '%s\n' "${@:2}" >"$WORK/$1"; }
import() { trac alpha import --map "$WORK/map" --own-disks "${@:2}" "$WORK/$1" </dev/null; }
# dated SERIAL KIND PREFIX: the time of the device's event of that kind begins with the prefix
dated() {
	assert_json "[.devices[0].events[] | select(.kind == \"$2\" and .counted).time]
		| length == 1 and (.[0] | startswith(\"$3\"))" trac alpha show --json "$1"
}

say "a French list has the day first, without a question"
write a.csv 'N° de série,Marque,Date de collecte' 'DT0TEST001,HP,03/11/2025'
exits 0 import a.csv
dated DT0TEST001 received 2025-11-03

say "one date that has the month first decides its whole column"
write b.csv 'Serial number,Date' 'DT0TEST002,03/11/2025' 'DT0TEST003,3/25/2025 2:30 PM'
assert_json '.columns[1].values[0] == "2025-03-11"' import b.csv --dry-run --json
exits 0 import b.csv
dated DT0TEST002 received 2025-03-11
dated DT0TEST003 received 2025-03-25T14:30

say "an ambiguous English list is refused until the order is given, which is remembered"
write c.csv 'Serial number,Date' 'DT0TEST004,03/11/2025' 'DT0TEST005,04/04/2025'
refused 65 --date-order import c.csv
field_is alpha own_size 3 || fail "rows of the ambiguous list were recorded"
refused 64 month-first import c.csv --date-order american
exits 0 import c.csv --date-order month-first
dated DT0TEST004 received 2025-03-11
write d.csv 'Serial number,Date' 'DT0TEST006,05/06/2025'
says 'month-first' import d.csv
dated DT0TEST006 received 2025-05-06

say "the dates of a column outweigh the remembered answer"
write e.csv 'Serial number,Date' 'DT0TEST007,05/06/2025' 'DT0TEST008,25/06/2025'
exits 0 import e.csv
dated DT0TEST007 received 2025-06-05

say "a person at a terminal is asked"
write f.csv 'Serial number,Manufacturer,Date' 'DT0TEST009,HP,05/06/2025'
printf -v command '%q ' "$BIN/trac" --home "$WORK/alpha" import --map "$WORK/map" \
	--donor 21310555400017 --sensitivity standard "$WORK/f.csv"
says '05/06/2025, which comes first?' script -qec "$command" /dev/null <<<$'1\nyes'
dated DT0TEST009 received 2025-06-05

say "a list of certificates is decided as a whole, also for a row that is accepted later"
titles='Report Date,System Serial,Disk Serial,Erasure State'
write g.csv "$titles" '03/11/2025 10:30,DT0WIPED10,S3DTTST010,Successful' \
	'03/25/2025 10:30,DT0WIPED11,S3DTTST011,Successful'
exits 65 trac alpha import "$WORK/g.csv"
item=$(trac alpha review --json | jq '.items[] | select(.what | test("S3DTTST010")).number')
exits 0 trac alpha review --accept "$item" serial=DT0WIPED10
dated DT0WIPED10 data_erased 2025-03-11T10:30

say "an ambiguous list of certificates waits until the order is given"
write h.csv "$titles" '03/11/2025 10:30,DT0WIPED12,S3DTTST012,Successful'
exits 65 import h.csv
grep -q -- --date-order "$WORK/out" || fail "no advice: $(cat "$WORK/out")"
json_matches '[.devices[] | select(.data == "erased")] == []' trac alpha show --json DT0WIPED12 ||
	fail "a wipe with an ambiguous date counts"
exits 0 import h.csv --date-order month-first
dated DT0WIPED12 data_erased 2025-03-11T10:30
assert_json '[.items[] | select(.what | test("S3DTTST012"))] == []' trac alpha review --json

say "title rows above the header of a list of certificates are skipped"
write j.csv 'Blancco; "Rapports' 'Filter: Erasure State = any, sorted by Disk Serial' '' "$titles" \
	'03/25/2025 10:30,DT0WIPED14,S3DTTST014,Successful' \
	'03/11/2025 10:30,DT0WIPED15,S3DTTST015,Successful'
write k.csv 'Blancco report,,,' "$titles" '03/25/2025 10:30,DT0WIPED16,S3DTTST016,Successful'
exits 0 import j.csv
exits 0 import k.csv
dated DT0WIPED14 data_erased 2025-03-25T10:30
dated DT0WIPED15 data_erased 2025-03-11T10:30
dated DT0WIPED16 data_erased 2025-03-25T10:30
sed -i 1,3d "$WORK/j.csv"
assert_json '.recorded == 0' import j.csv --json

say "an answer is also needed for an inventory with an ambiguous date"
write i.xml '<REQUEST><CONTENT><ACCESSLOG><LOGDATE>03/11/2025</LOGDATE></ACCESSLOG>' \
	'<BIOS><SSN>DT0WIPED13</SSN></BIOS></CONTENT></REQUEST>'
exits 65 import i.xml
grep -q -- --date-order "$WORK/out" || fail "no advice: $(cat "$WORK/out")"
exits 0 import i.xml --date-order day-first
dated DT0WIPED13 identified 2025-11-03

say "trac review --date replaces only the dates of rows that are missing or rejected"
write k.csv kind,date,serial,maker,place stocked,2025-02-03,DT0TEST101,HP,moon \
	stocked,soon,DT0TEST102,HP,shop stocked,2099-02-03,DT0TEST103,HP,shop \
	stocked,2025-02-04,DT0TEST104,HP,moon stocked,2025-02-05,DT0TEST105,HP,moon
exits 65 trac alpha import "$WORK/k.csv" </dev/null
mapfile -t row < <(trac alpha review --json |
	jq '.items[] | select(.file | endswith("k.csv")).number')
refused 0 date=DATE trac alpha review --accept "${row[@]:0:3}" --date 2025-09-01 place=shop \
	confirm=not_arrived
dated DT0TEST101 stocked 2025-02-03
dated DT0TEST102 stocked 2025-09-01
dated DT0TEST103 stocked 2025-09-01
exits 0 trac alpha review --accept "${row[3]}" --date 2025-09-01 place=shop confirm=not_arrived
dated DT0TEST104 stocked 2025-02-04
exits 0 trac alpha review --accept "${row[4]}" date=2025-09-01 place=shop confirm=not_arrived
dated DT0TEST105 stocked 2025-09-01
check_all
