#!/usr/bin/env bash
# A node reads and writes local times in the zone of its commune, whatever the zone of the machine.
# Files that a released version imported in the zone of its machine still count as recorded.
# area: node
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/node/zones.bash
confirming not_arrived

# has_time NODE DEVICE KIND TIME
has_time() {
	local time
	time=$(trac "$1" show "$2" --json | jq -r "first(.devices[0].events[] | select(.kind == \"$3\")).time")
	[ "$(date -d "$time" +%s)" = "$(date -d "$4" +%s)" ] || fail "with TZ=$TZ, $3 of $2 is at $time"
}

for TZ in UTC Europe/Paris Pacific/Tahiti Pacific/Noumea; do
	export TZ
	node=${TZ##*/} node=${node,,}
	workshop "$node" 31555
	import_all "$node"
	has_time "$node" PC0TEST7 data_erased 2026-07-22T09:51:16+02:00
	has_time "$node" 5CG8ZONE01 stocked 2026-07-22T10:30+02:00
	has_time "$node" 5CG8ZONE02 stocked 2026-03-29T01:30+01:00
	has_time "$node" 5CG8ZONE03 stocked 2026-07-23T08:00Z
	assert_json '.devices[0].data == "erased"' trac "$node" show PC0TEST7 --json
	exits 0 trac "$node" record wiped PC0TEST7 medium.serial=S21HNXAG512345X medium.type=ssd \
		technique=overwrite tool=nwipe verification=no_verification result=failure \
		date=2026-07-22T11:00
	assert_json '.devices[0].data != "erased"' trac "$node" show PC0TEST7 --json
	stop "$node"
done

say "a certificate has the day of the workshop, at Tahiti on the last afternoon of a year"
export TZ=UTC
set_date 2028-01-01T01:00Z
workshop papeete 98735
wait_for 20 "the arrival is signed" field_is papeete unpublished 0
exits 0 trac papeete certificate --donor 21310555400017 --year 2026 -o "$WORK/proof"
says '31 December 2027' pdftotext "$WORK"/proof/*.pdf -
stop papeete

say "tracd-run makes one backup on that day, although the machine has another date"
for _ in 1 2; do
	TRAC_HOME=$WORK/papeete setsid "$BIN/tracd-run" &>>"$WORK/papeete/tracd.log" &
	PIDS+=($!)
	say $! >"$WORK/papeete/pid"
	wait_for 60 "the jobs are done" pgrep --session $! tail
	stop papeete
done
[ "$(ls "$WORK/papeete.backups")" = 2027-12-31 ] || fail "backups: $(ls "$WORK/papeete.backups")"
set_date now

say "what 1.3.0 imported on a server in UTC is not recorded again"
open_stored machine-zone 1.3.0
start old
size=$(field old own_size)
import_all old
exits 0 trac old import --again
field_is old own_size "$size" || fail "$size events became $(field old own_size)"
assert_json '.items == []' trac old review --json
check_all
