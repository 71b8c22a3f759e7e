#!/usr/bin/env bash
# A bench's clock may be in UTC. A success that follows a failure by less than the offset of the
# zone does not erase the disk until a person confirms the order, whichever report comes first.
# area: import
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/erasure/reports.bash
late_clock || exit 0

# work_in COMMUNE: "shop" becomes a new node in that commune
work_in() {
	make_node workshop "n$1" --commune "$1"
	start "n$1"
	ln -sfn "n$1" "$WORK/shop"
}
# laptop FAILURE SUCCESS [DISK]: a laptop $pc arrives, and has logs that end at these times
count=100
laptop() {
	pc=5CG8TZ$((++count))
	arrives "$pc" laptop
	wipe_log "$pc/failed/log" "2026/07/07 $1" Notebook "$pc" "${3-S$pc}:failed"
	wipe_log "$pc/good/log" "2026/07/07 $2" Notebook "$pc" "${3-S$pc}:good"
	sed -i "s/ 00:30:00/ $2:00/" "$WORK/$pc/good/log"
}
# offered FOLDER: prints the date that the question about a file of that folder offers
offered() {
	trac shop review --json | jq -er --arg in "/$1/" '.items[] | select(.file | contains($in))
		| .questions[] | select(.field == "date").choices[0][0]'
}
# in_both_orders FAILURE SUCCESS [DISK]
in_both_orders() {
	local order
	for order in 'failed good' 'good failed'; do
		laptop "$@"
		import 0 "$pc/${order% *}"
		import 65 "$pc/${order#* }"
		is_not_erased "$pc"
		refused 65 'may be in UTC' trac shop review --accept "$(item "$pc")" </dev/null
		accept "$pc" "date=$(offered "$pc")"
		is_erased "$pc"
	done
}

make_authority
say "Réunion is four hours ahead"
work_in 97411
in_both_orders 06:10 10:05
laptop 06:10 10:15
import 0 "$pc"
is_erased "$pc"

say "Martinique is four hours behind, so there the success may be earlier than it seems"
work_in 97209
in_both_orders 11:10 15:05
laptop 11:10 15:15
import 0 "$pc"
is_erased "$pc"

say "a success that seems to precede a failure is explained, and its advice erases the disk"
laptop 14:10 11:05
import 0 "$pc/failed"
import 0 "$pc/good"
failure=$(jq -er '.not_wiped[0].why | sub(".*trac undo "; "")' "$WORK/out")
is_not_erased "$pc"
exits 0 trac shop undo "$failure" </dev/null
is_erased "$pc"

say "Toulouse is two hours ahead in July; the disk has no serial number"
work_in 31555
in_both_orders 12:40 14:00 ''

say "a day, a repeated import and a dismissal leave the failure, and a later wipe ends it"
laptop 12:40 14:00
import 0 "$pc/good"
import 65 "$pc/failed"
refused 65 'may be in UTC' trac shop review --accept "$(item "$pc")" --date 2026-07-07 </dev/null
import 65 "$pc"
exits 0 trac shop review --dismiss "$(item "$pc")" --reason duplicate
import 0 "$pc"
is_not_erased "$pc"
wipe_log "$pc/later/log" '2026/07/07 14:45' Notebook "$pc" "S$pc:good"
import 0 "$pc/later"
is_erased "$pc"

say "the inbox asks too, about a report of another tool"
laptop 12:40 14:00
mkdir -p "$WORK/spool/left"
printf '%s\n' 'Report Date,System Serial,Disk Serial,Erasure State' \
	"2026-07-07 12:40,$pc,S$pc,Failed" >"$WORK/spool/left/report.csv"
import 0 "$pc/good"
exits 0 env LD_PRELOAD="$LATE" LATE_S=5 "$BIN/trac" --home "$WORK/shop" inbox watch --once "$WORK/spool"
assert_json '.waiting == 1' trac shop inbox record --json
is_not_erased "$pc"

say "the application offers the time that confirms the order"
enter_web shop
curl -sf -b "$WORK/jar" "${site:?}/import/decide" >"$WORK/page"
grep -qF "<option value=\"$(offered left)\">" "$WORK/page" || fail "$(cat "$WORK/page")"
form=$(sed -n 's/.*name="form" value="\([^"]*\)".*/\1/p' "$WORK/page" | tail -n 1)
curl -sf -b "$WORK/jar" -o /dev/null "$site/import/decide" -d "form=$form&which=$(item left)" \
	--data-urlencode "date=$(offered left)"
is_erased "$pc"

say "reports that state their zone need no question"
laptop 12:40 14:00
for report in 12:40:00+02:00,Failed 13:00:00+02:00,Successful; do
	printf '%s\n' 'System Serial,Disk Serial,Report Date,Erasure State' \
		"$pc,S$pc,2026-07-07T$report" >"$WORK/zoned.csv"
	import 0 zoned.csv --own-disks
done
is_erased "$pc"

say "nor does a second run in the same log, or the rest of a log that was cut"
laptop 12:40 14:00
cat "$WORK/$pc"/{failed,good}/log >"$WORK/both.log"
import 0 both.log
is_erased "$pc"
laptop 12:40 14:00
sed -i '/Finished/!s/ 14:00:00/ 12:45:00/' "$WORK/$pc/good/log"
sed '/Finished/,$d' "$WORK/$pc/good/log" >"$WORK/cut.log"
import 0 cut.log
import 0 "$pc/good"
is_erased "$pc"
