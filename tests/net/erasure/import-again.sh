#!/usr/bin/env bash
# trac import --again adds the disks and failures that the imports of version 94e7e1c0 left out.
# area: erasure
# cost: light
# releases: 0.3.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/net/erasure/reports.bash
. tests/net/erasure/reports.bash

need_released
BIN=${release[0.3.0]}
make_authority
make_node workshop shop --commune 31555
start shop

say "the released version calls these laptops erased"
for name in SKIP READ DATE LIST DISM BACK GOOD; do
	arrives "5CG8TST$name" laptop
	wipe_log "first/$name" '2026/03/02 12:00' Notebook "5CG8TST$name" "W6TST$name:good"
done
wipe_log first/SKIP '2026/03/02 12:00' Notebook 5CG8TSTSKIP W6TSTSKIP:good W6TSTSKIP2:skipped
wipe_log first/BACK '2026/03/02 12:00' Notebook 5CG8TSTBACK W6TSTBACK:good W6TSTBACK2:skipped
import 0 first
METHOD='Verify Zeros' wipe_log read/log '2026/03/03 12:00' Notebook 5CG8TSTREAD W6TSTREAD:failed
import 65 read
METHOD='Verify Zeros' wipe_log dism/log '2026/03/03 12:00' Notebook 5CG8TSTDISM W6TSTDISM:failed
import 65 dism
exits 0 trac shop review --dismiss "$(item dism)" --reason test
wipe_log date/log '2023/01/01 12:00' Notebook 5CG8TSTDATE W6TSTDATE:failed
import 0 date
inventory list/pc 5CG8TSTLIST W6TSTLIST W6TSTLIST2
import 65 list
wipe_log bench/log '2026/03/03 12:00' Desktop CZC8TST000 W6TST000:skipped W6TST001:good
import 65 bench
for name in SKIP READ DATE LIST DISM BACK GOOD; do is_erased "5CG8TST$name"; done
wipe=$(trac shop show --json 5CG8TSTBACK | jq -r '.devices[0].events[-1].id')
trac shop record --quiet corrected "target=$wipe" reason=did_not_occur
rm -r "$WORK"/{first,read,dism,date,list,bench}

stop shop
BIN=$TODAY
start shop
trac shop review --json >"$WORK/waiting"
size=$(field shop own_size)

say "a dry run lists the missing events and records nothing"
missing='[.added[] | "\(.kind) \(.device)"] | sort == ["data_erased 5CG8TSTDATE",
	"data_erased 5CG8TSTREAD", "identified 5CG8TSTLIST", "identified 5CG8TSTSKIP"]'
assert_json ".recorded == 0 and ($missing)" trac shop import --again --dry-run --json
field_is shop own_size "$size" || fail "a dry run has recorded something"

say "the run adds them, but no success and nothing that was dismissed or retracted"
says 'trac reassess' trac shop import --again
field_is shop own_size $((size + 4)) || fail "not four events: $(cat "$WORK/out")"
for name in SKIP READ DATE LIST; do is_not_erased "5CG8TST$name"; done
for name in DISM GOOD; do is_erased "5CG8TST$name"; done
device_is 5CG8TSTBACK 'all(.events[]; .kind != "identified")'
cmp "$WORK/waiting" <(trac shop review --json) || fail "the review list has changed"

say "a second run adds nothing, also after one of its events was retracted"
assert_json '.recorded == 0 and .added == [] and .reports > 0' trac shop import --again --json
seen=$(trac shop show --json 5CG8TSTSKIP |
	jq -r '.devices[0].events[] | select(.kind == "identified").id')
trac shop record --quiet corrected "target=$seen" reason=did_not_occur
assert_json '.added == []' trac shop import --again --json

say "the answer to a question replaces the provisional failure"
accept read
device_is 5CG8TSTREAD '[.events[] | select(valid and .body.result == "failure")] | length == 1'

exits 64 trac shop import
exits 64 trac shop import --again --own-disks
check_all
