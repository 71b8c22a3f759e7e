#!/usr/bin/env bash
# Version 1.5.0 signed a success with a remark from Blancco as a partial wipe. A new import of the
# report asks about the remark, and the answer replaces that event.
# area: import
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/import/remarks.bash

open_stored remarks 1.5.0
start shop
say "an item of the old version gets the question"
refused 65 SSD trac shop review --accept "$(item CZC0000002)" device=CZC0000002 </dev/null
assert_json '.items[0].questions[0].field == "result"' trac shop review --json

say "the failures stand while the reports wait, and an undone wipe stays undone"
import 65 5CG000000{1,2} CZC0000001
waits 3
results_are 5CG0000001 '["partial"]'

for result in partial success; do
	answer "$(item 5CG0000001)" "result=$result"
	for serial in 5CG0000001 CZC0000001; do results_are "$serial" "[\"$result\"]"; done
	withdraw
	for serial in 5CG0000001 CZC0000001; do results_are "$serial" '["partial"]'; done
done
answer "$(item 5CG0000001)" result=success
answer "$(item CZC0000002)" device=CZC0000002
for serial in 5CG0000001 CZC000000{1,2}; do
	is_erased "$serial"
	results_are "$serial" '["success"]'
done
assert_json '.recorded == 0' trac shop import --json "$WORK"/*.xml
assert_json '.recorded == 0' trac shop import --again --json
results_are 5CG0000002 '[]'
