#!/usr/bin/env bash
# Files in the spool directory reach the inbox, also those that were half written. A failed wipe
# shows on its device at once. The inbox is in backups, is reached by an erasure, and is bounded.
# area: import
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/import/inbox.bash
late_clock || exit 0

# collect SECONDS: looks at the directory as if that much time had passed
collect() {
	exits "${2:-0}" env LD_PRELOAD="$LATE" LATE_S="$1" \
		"$BIN/trac" --home "$WORK/shop" inbox watch --once "$WORK/spool"
}
page() { curl -sfL -b "$WORK/jar" "${@:2}" "${site:?}$1"; }

make_authority
make_node workshop shop --commune 31555
start shop
for serial in 5CG000000{1..5}; do arrives "$serial" laptop; done

say "a good wipe waits for a person, who records all reports at once"
laptop_log spool/left/one.txt 5CG0000001 good
laptop_log spool/right/two.txt 5CG0000002 good
cp "$WORK/spool/right/two.txt" "$WORK/spool/right/copy.txt"
inventory spool/right/lshw.json 5CG0000099 S5CG0000099
collect 5
is_not_erased 5CG0000001
assert_json '[.inbox[] | [.bench, .reports, .wipes]] == [["left", 1, 1], ["right", 2, 1]]' \
	trac shop review --json
says "trac inbox record" trac shop review
prints "3 reports sent by wipe or test benches" trac shop status || fail "trac status does not mention them"
assert_json '.reports == 1' trac shop inbox record --bench left --json
is_erased 5CG0000001
is_not_erased 5CG0000002
assert_json '.reports == 2 and .waiting == 0' trac shop inbox record --json
is_erased 5CG0000002
shows shop 5CG0000099 identified || fail "the inventory without a date is not recorded"

say "files are not taken twice, and are deleted after an hour"
collect 5
inbox_is '.reports == []'
assert_json '.recorded == 0' trac shop import --json "$WORK/spool/left"
collect 3700
[ -z "$(find "$WORK/spool" -type f)" ] || fail "files are left"

say "a failed wipe shows at once, on a device that was erased and declared refurbished"
record refurbished_declared 5CG0000001 in_france=yes warranty_months=6 date=2026-03-03
laptop_log spool/left/failed.txt 5CG0000001 failed 04
collect 5
is_not_erased 5CG0000001
says FAILED trac shop show 5CG0000001
says '"refurbished": no ' trac shop show 5CG0000001
says FAILED trac shop scan <<<5CG0000001
enter_web shop
prints 'Wipe failed' page /device/5CG0000001 || fail "the page of the device does not show it"

say "the page records the reports, and the failure counts once"
prints '<strong>left</strong>.*1 report' page / || fail "the first page does not show the bench"
form=$(page /inbox | sed -n 's/.*name="form" value="\([^"]*\)".*/\1/p' | tail -n 1)
prints 'inbox is empty' page /inbox -d "form=$form&bench=left" || fail "nothing was recorded"
device_is 5CG0000001 '[.events[] | select(.kind == "data_erased" and valid)] | length == 2'
is_not_erased 5CG0000001

say "a failure that arrives while tracd is stopped is recorded later, even if it is discarded"
laptop_log spool/right/failed.txt 5CG0000002 failed 04
stop shop
collect 5 69
inbox_is '.reports[0].failures_recorded == false'
start shop
collect 5
is_not_erased 5CG0000002
refused 64 "specify the reports" trac shop inbox discard
says "stays on record" trac shop inbox discard --bench right
is_not_erased 5CG0000002

say "a half-written file waits, counts as a failure if it stays so, and gives way to the whole"
laptop_log whole.txt 5CG0000003 good
sed '/Finished final/,$d' "$WORK/whole.txt" >"$WORK/spool/left/slow.txt"
laptop_log spool/left/other.txt.part 5CG0000004 good
collect 5
inbox_is '.reports == []'
collect 70
inbox_is '[.reports[].failures] == [1]'
cat "$WORK/whole.txt" >"$WORK/spool/left/slow.txt"
collect 5
inbox_is '[.reports[].failures] == [0]'
assert_json '.waiting == 0' trac shop inbox record --json
is_erased 5CG0000003
rm "$WORK"/spool/*/*

say "events, unknown files and links are not taken"
event='{"kind": "stocked", "serial": "5CG0000005", "place": "shop", "date": "2026-03-05"}'
echo "$event" >"$WORK/spool/left/events.jsonl"
cat "$WORK/whole.txt" - <<<"$event" >"$WORK/spool/left/mixed.txt"
echo hello >"$WORK/spool/left/notes.txt"
laptop_log elsewhere.txt 5CG0000005 good
ln -s "$WORK/elsewhere.txt" "$WORK/spool/left/link.txt"
collect 3700
[ "$(grep -c 'not the report of a known tool' "$WORK/err")" = 3 ] || fail "$(cat "$WORK/err")"
inbox_is '.reports == []'
rm "$WORK"/spool/left/{events.jsonl,mixed.txt,notes.txt,link.txt}

say "known personal data is never stored, and an erasure reaches any other name"
laptop_log spool/left/named.txt 5CG0000005 good
at='[2026/03/02 12:00:00]    info:'
cat >>"$WORK/spool/left/named.txt" <<END
$at Updated Selected_Customer.Contact_Name with value Sissoko in /etc/nwipe/nwipe.conf
$at mounted /media/Kowalczyk
END
printf '%%PDF-1.3\n(Guichaoua)\n%%%%EOF\n' >"$WORK/spool/left/certificate.pdf"
collect 3700
if is_stored Sissoko; then fail "the customer's name is stored"; fi
mkdir "$WORK/backups"
exits 0 trac shop backup "$WORK/backups/one"
exits 0 trac copy restore --from "$WORK/backups/one" --keys "$WORK/shop/keys"
grep -rqa Kowalczyk "$WORK/copy" || fail "the report is not in the backup"
rm -r "$WORK/copy"
for name in Kowalczyk Guichaoua; do
	exits 0 trac shop erase --name $name --yes
	if is_stored $name; then fail "$name is still stored"; fi
done
assert_json '.reports == 1 and .waiting == 0' trac shop inbox record --json
is_erased 5CG0000005

say "a question outlives the report's place in the inbox"
wipe_log spool/left/loose.txt "2026/03/02 12:00" Desktop CZC0000001 S0000LOOSE:good
collect 3700
assert_json '.waiting == 1' trac shop inbox record --json
accept left serial=CZC0000001 maker=HP
is_erased CZC0000001

say "one bench cannot fill the inbox, and its file stays until there is space"
for file in a b; do
	seq -f "{\"id\": \"pc\", \"class\": \"system\", \"serial\": \"5CG$file%06g\"}" 1500 \
		>"$WORK/spool/left/$file.json"
done
laptop_log spool/right/last.txt 5CG0000004 good 05
collect 3700
grep -q "inbox has no space" "$WORK/err" || fail "$(cat "$WORK/err")"
inbox_is '[.benches[].reports] == [1, 1]'
exits 0 trac shop inbox discard --bench left
collect 3700
inbox_is '[.benches[].reports] == [1, 1]'
[ -z "$(find "$WORK/spool" -type f)" ] || fail "files are left"
check_all
