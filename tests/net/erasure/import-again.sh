#!/usr/bin/env bash
# trac import --again adds the disks and failures that the imports of version 0.3.0 left out.
# area: erasure
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/erasure/reports.bash

open_stored overlooked-disks 0.3.0
start authority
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
