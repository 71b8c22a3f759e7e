#!/usr/bin/env bash
# An import records unwiped disks and failed wipes before any question; only a success may wait.
# area: erasure
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/erasure/reports.bash
confirming wrong_reason

make_authority
make_node workshop shop --commune 31555
start shop

say "a disk that was seen and not wiped is recorded and reported; the model stays"
record received 5CG8TSTA01 origin=external donor_type=company device_type=laptop model=ProBook \
	date=2026-03-01
wipe_log a1/log '2026/03/02 12:00' Notebook 5CG8TSTA01 W6TSTA01:good W6TSTA02:skipped \
	W6TSTUSB:skipped:USB
says 'Disk W6TSTA02 (ST500LM021) was seen but not wiped' trac shop import "$WORK/a1"
device_is 5CG8TSTA01 '.data == "to_erase" and .type == "laptop"
	and [.parts[].value] == ["W6TSTA01", "W6TSTA02"]
	and [.events[].kind] == ["received", "identified", "data_erased"]
	and all(.events[]; .notes == [])'
says ProBook trac shop show 5CG8TSTA01
wipe_log a2/log '2026/03/03 12:00' Notebook 5CG8TSTA01 W6TSTA01:skipped W6TSTA02:good
import 0 a2
printed '.recorded == 2 and .not_wiped == []'
is_erased 5CG8TSTA01

say "a log without a wipe adds the disks that it shows, once"
wipe_log a3/log '2026/03/04 12:00' Notebook 5CG8TSTA01 W6TSTA01:skipped W6TSTA03:skipped
import 0 a3
printed '[.not_wiped[] | .device, .disk, .failed] == ["5CG8TSTA01", "W6TSTA03", false]'
is_not_erased 5CG8TSTA01
import 0 a3
printed '.recorded == 0 and .files[0].state == "known"'

say "a run that only reads is a failure if it finds data, and otherwise changes nothing"
arrives 5CG8TSTB01 laptop
wipe_log b1/log '2026/03/02 12:00' Notebook 5CG8TSTB01 W6TSTB01:good
METHOD='Verify Zeros' wipe_log b1/read '2026/03/03 12:00' Notebook 5CG8TSTB01 W6TSTB01:good
import 0 b1
is_erased 5CG8TSTB01
METHOD='Verify Zeros' wipe_log b2/log '2026/03/04 12:00' Notebook 5CG8TSTB01 W6TSTB01:failed
import 0 b2
device_is 5CG8TSTB01 '.data == "failed"'

say "a failure with an impossible date counts at once, and a person corrects its date"
for year in 2012 2023 2099; do
	arrives "5CG8TST$year" laptop
	wipe_log "c$year/good" '2026/03/05 12:00' Notebook "5CG8TST$year" "W6TST$year:good"
	wipe_log "c$year/bad" "$year/01/01 12:00" Notebook "5CG8TST$year" "W6TST$year:failed"
	import 65 "c$year"
	is_not_erased "5CG8TST$year"
	exits 65 trac shop review --accept "$(item "c$year")" </dev/null
	is_not_erased "5CG8TST$year"
	accept "c$year" --date 2026-03-04
	is_erased "5CG8TST$year"
	sed -i 's/$/\r/' "$WORK/c$year/bad"
	import 0 "c$year"
	printed '.recorded == 0'
done

say "the same failure, imported again, does not undo a later wipe; nor is it lost by a dismissal"
arrives 5CG8TSTD01 laptop
wipe_log d1/log '2012/01/01 12:00' Notebook 5CG8TSTD01 W6TSTD01:failed
import 65 d1
exits 0 trac shop review --dismiss "$(item d1)" --reason other
device_is 5CG8TSTD01 '.data == "failed"'
record data_erased 5CG8TSTD01 medium=W6TSTD01:hdd level=clear tool=nwipe technique=overwrite \
	verification=full result=success
sed -i 's/$/\r/' "$WORK/d1/log"
import 65 d1
printed '.recorded == 0'
is_erased 5CG8TSTD01

say "a bench that was itself received does not get the disks of others"
arrives CZC8TSTE00 desktop
arrives 5CG8TSTE01 desktop
arrives 5CG8TSTE02 desktop
inventory e0/pc 5CG8TSTE01 W6TSTE01
import 0 e0 --date 2026-03-01
wipe_log e1/log '2026/03/02 12:00' Desktop CZC8TSTE00 W6TSTE00:skipped W6TSTE01:good W6TSTE02:good
import 65 e1
is_erased 5CG8TSTE01
device_is CZC8TSTE00 '[.parts[].value] == ["W6TSTE00"]'
accept e1 device=5CG8TSTE02
is_erased 5CG8TSTE02

say "a failure counts for the disk's holder and for the machine named, until a person decides"
wipe_log e2/log '2026/03/03 12:00' Desktop CZC8TSTE00 W6TSTE00:skipped W6TSTE01:failed
import 65 e2
import 65 e2
printed '.recorded == 0'
is_not_erased 5CG8TSTE01
device_is CZC8TSTE00 'any(.events[]; valid and .body.result == "failure")'
accept e2 device=5CG8TSTE01
device_is 5CG8TSTE01 '.data == "failed"'
device_is CZC8TSTE00 'all(.events[]; (valid and .body.result == "failure") | not)'

say "an answer that names an unknown desktop also records its unwiped disk"
wipe_log f1/log '2026/03/02 12:00' Desktop CZC8TSTF01 W6TSTF01:good W6TSTF02:skipped
import 65 f1
accept f1 device=CZC8TSTF01
device_is CZC8TSTF01 '.data == "to_erase"'

say "a desktop in which a known disk is replaced by that of another one raises a question"
inventory g0/1 CZC8TSTG01 W6TSTG01
inventory g0/2 CZC8TSTG02 W6TSTG02
import 0 g0 --date 2026-03-01
wipe_log g1/log '2026/03/02 12:00' Desktop CZC8TSTG02 W6TSTG01:good
import 65 g1
is_not_erased CZC8TSTG01

say "a success behind USB waits, also with --own-disks"
arrives CZC8TSTH01 desktop
wipe_log h1/log '2026/03/02 12:00' Desktop CZC8TSTH01 W6TSTH01:good:USB
import 65 h1 --own-disks
wipe_log h2/log '2026/03/03 12:00' Desktop CZC8TSTH00 W6TSTG02:good:USB
import 65 h2
is_not_erased CZC8TSTG02
accept h2
is_erased CZC8TSTG02

say "a success waits if the device left and came back on its day, and only then"
for day in 05 04; do
	arrives "5CG8TSTK$day" laptop
	leaves "5CG8TSTK$day" "2026-03-${day}T14:00Z"
	record returned "5CG8TSTK$day" reason=loan_ended date=2026-03-05T18:00Z
	wipe_log "k$day/log" '2026/03/05 19:00' Notebook "5CG8TSTK$day" "W6TSTK$day:good"
done
import 0 k04
is_erased 5CG8TSTK04
import 65 k05
exits 65 trac shop review --accept "$(item k05)" </dev/null
is_not_erased 5CG8TSTK05
accept k05 --date 2026-03-05T19:00Z
is_erased 5CG8TSTK05

say "an inventory without a date counts at once, and its answer replaces that event"
inventory m1/pc 5CG8TSTK04 W6TSTK04 W6TSTM01
import 65 m1
is_not_erased 5CG8TSTK04
accept m1 --date 2026-03-06
device_is 5CG8TSTK04 '[.events[] | select(valid and .kind == "identified") | .time[:10]]
	== ["2026-03-05", "2026-03-06"]'

say "--date for several reports replaces only the dates that are rejected"
arrives 5CG8TSTN01 laptop
arrives 5CG8TSTN02 laptop
wipe_log n1/log '2026/03/02 12:00' Notebook 5CG8TSTN01 W6TSTN01:good:USB
wipe_log n2/log '2023/01/01 12:00' Notebook 5CG8TSTN02 W6TSTN02:failed
import 65 n1
import 65 n2
exits 0 trac shop review --accept "$(item n1),$(item n2)" --date 2026-03-09 </dev/null
assert_json '[.. | objects | select(.kind == "data_erased").time[:10]] | unique == ["2026-03-02"]' \
	trac shop show --json W6TSTN01
device_is 5CG8TSTN02 '[.events[] | select(valid and .kind == "data_erased") | .time[:10]]
	== ["2026-03-09"]'

say "each wipe cites the PDF of its own run"
wipe_log p/1 '2026/03/02 12:00' Notebook 5CG8PDFP01 W6TSTP01:failed
wipe_log p/2 '2026/03/03 12:00' Notebook 5CG8PDFP01 W6TSTP01:good
echo '%PDF-1.4 failed' >"$WORK/p/nwipe_report_2026-03-02-12-00-00_Serial_W6TSTP01.pdf"
echo '%PDF-1.4 erased!' >"$WORK/p/nwipe_report_2026-03-03-12-00-00_Serial_W6TSTP01.pdf"
import 0 p
device_is 5CG8PDFP01 '[.events[] | [.attachments[1:][].size_bytes]] == [[16], [17]]'
check_all
