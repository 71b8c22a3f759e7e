#!/usr/bin/env bash
# A success with a remark from Blancco waits for a person, and nothing is signed about its result.
# One answer applies to all equal remarks, at every entrance, until it is undone.
# area: import
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/api_lib.sh
. tests/net/import/remarks.bash

make_authority
make_node workshop shop --commune 31555
start shop
ssd='Device is SSD, see manual for more information'

say "a script gets 65 while the reports wait, and no result is signed"
laptop 5CG0000001 "$ssd"
laptop 5CG0000002 "$ssd" "$ssd"
laptop 5CG0000003 'Remapped sectors not erased' ''
says "$ssd" trac shop import --dry-run "$WORK/5CG0000001.xml"
for _ in 1 2; do import 65 5CG000000{1..3}; done
waits 4
assert_json ".items[0] | (.why | contains(\"$ssd\")) and [.questions[].field] == [\"result\"]" \
	trac shop review --json
results_are 5CG0000001 '[]'
is_not_erased 5CG0000003
refused 65 result=success trac shop review --accept 1 </dev/null

say "one answer settles the equal remarks, and an undo withdraws it"
for result in partial success; do
	answer 1 "result=$result"
	waits 1
	results_are 5CG0000002 "[\"$result\", \"$result\"]"
	withdraw
	waits 4
	results_are 5CG0000002 '[]'
done
laptop 5CG0000004 "$ssd"
import 65 5CG0000004
printf -v command '%q ' "$BIN/trac" --home "$WORK/shop" review --accept 1
says "$ssd" script -qec "$command" /dev/null <<<$'3\n1'
for serial in 5CG000000{1,2,4}; do is_erased "$serial"; done
is_not_erased 5CG0000003

say "the answer applies to later reports, and hides no other doubt"
laptop 5CG0000005 "$ssd"
import 0 5CG000000{1,2,4,5}
is_erased 5CG0000005
INTERFACE=USB laptop 5CG0000006 'Another remark'
laptop 5CG0000007 'Another remark'
import 65 5CG000000{6,7}
answer "$(item 5CG0000007)" result=success
is_not_erased 5CG0000006
answer "$(item 5CG0000006)" device=5CG0000006
is_erased 5CG0000006

say "the application asks, and the other answer is a failure that later reports get too"
enter_web shop
curl -sf -b "$WORK/jar" "${site:?}/import/decide" >"$WORK/page"
for text in 'Remapped sectors not erased' '<option value="partial">No, data may remain'; do
	grep -qF "$text" "$WORK/page" || fail "$(cat "$WORK/page")"
done
form=$(sed -n 's/.*name="form" value="\([^"]*\)".*/\1/p' "$WORK/page" | tail -n 1)
curl -sf -b "$WORK/jar" -o /dev/null "$site/import/decide" \
	-d "form=$form&which=$(item 5CG0000003)&result=partial"
waits 0
laptop 5CG0000008 'Remapped sectors not erased'
import 0 5CG0000008
results_are 5CG0000008 '["partial"]'

say "a bench sends a phone's report, and the desktops have wiped their own disks"
token=$(trac shop token add bench --scope upload --quiet)
start_api shop
blancco Successful 'Internal memory' "imei=$(imei 1)" manufacturer=Wiko model=Y61 |
	sed "s|<entries name=\"target\">|$(entries exception_message=Third)&|" >"$WORK/phone.xml"
for serial in CZC000000{1,2}; do
	arrives "$serial" desktop
	remark_report "$serial" Desktop Fourth
done
for name in phone CZC000000{1,2}; do
	curl_answers 200 POST /reports -H "Authorization: Bearer $token" \
		--data-binary "@$WORK/$name.xml"
	printed '.failures == 0'
done
assert_json '.waiting == 3' trac shop inbox record --own-disks --json
answer "$(item CZC0000001)" result=success
for serial in CZC000000{1,2}; do is_erased "$serial"; done
answer "$(item remark)" result=success
data_is shop "$(imei 1)" erased
check_all

say "a PDF waits with its report, and is attached with the answer"
mkdir "$WORK/stick"
declare -A hash
for serial in 5CG000009{1,2}; do
	laptop "$serial" 'With a certificate'
	mv "$WORK/$serial.xml" "$WORK/stick"
	printf '%%PDF-1.4\n%% %s\n%%%%EOF\n' "$serial" >"$WORK/stick/$serial.pdf"
	hash[$serial]=$(sha256sum <"$WORK/stick/$serial.pdf" | cut -c1-64)
done
before=$(trac shop review --json | jq .waiting)
exits 65 trac shop import "$WORK/stick" </dev/null
says 'attached when you answer' trac shop review
rm -r "$WORK/stick"
answer "$(item 5CG0000091)" result=success
grep -q 'now recorded: 1$' "$WORK/answer" || fail "a PDF counts as a wipe: $(cat "$WORK/answer")"
waits "$before"
for serial in 5CG000009{1,2}; do
	assert_json "[.devices[0].events[] | select(.kind == \"data_erased\") | .attachments[]]
		| length == 2 and any(.sha256 == \"${hash[$serial]}\")" trac shop show "$serial" --json
done
