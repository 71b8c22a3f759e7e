#!/usr/bin/env bash
# Questions take devices, formats, output files and periods in the same way, and synonyms run.
# area: cli
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

make_authority
make_node workshop alpha --commune 31555
start alpha
cd "$WORK"
t() { trac alpha "$@"; }
# Indicators state when they were computed, which is left out.
digest() { sed -E 's/[0-9-]{10}T[0-9:+]+//' "$1" | cksum; }
# same 'WORDS' 'WORDS'...: all these commands succeed, and print the same
same() {
	local words first=''
	for words; do
		# shellcheck disable=SC2086
		t $words >answer 2>errors || fail "trac $words: $(cat errors)"
		[ -s answer ] || fail "trac $words printed nothing"
		[ "${first:=$(digest answer)}" = "$(digest answer)" ] ||
			fail "trac $words differs from trac $1: $(head -c 600 answer)"
	done
}
arrives() { t record received "$1" type=laptop maker=HP donor_type=company "${@:2}" --quiet; }

arrives 5CG2025AAA date=2025-12-31 donor=21310555400017
arrives 5CG2602AAA date=2026-02-01 donor=21310555400017
arrives 5CG2602BBB date=2026-02-28 donor=21310555400017
arrives 5CG2603AAA date=2026-03-01 donor=21310555400017
wait_signed alpha

say "every command with a period accepts every spelling of it"
for question in 'stock --csv' 'export events' 'indicators I01 --csv' \
	'indicators explain I01 --csv' report log; do
	same "$question "{'--from 2026-02 --to 2026-02','--month 2026-02','--month 02/2026'} \
		"$question "{2026-02,'--since 01/02/2026 --until 2026-02-28',month=2026-02}
	mv answer february
	same "$question "{'--from 2026-01 --to 2026-12','--year 2026','--from 2026 --to 2026',2026}
	[ "$(digest answer)" != "$(digest february)" ] || fail "trac $question ignores its period"
	# shellcheck disable=SC2086
	{
		refused 64 "cannot be combined" t $question --year 2026 --from 2026-02
		refused 64 "is not a month" t $question --month 2026
		refused 64 "given twice" t $question 2026 --from 2026-02
	}
done
assert_json '[.devices[].device] == ["5CG2602AAA", "5CG2602BBB"]' t stock --month 2026-02 --json
assert_json '[.devices[].device] == ["5CG2602BBB"]' t stock 28/02/2026 --json
refused 64 "Use --from 2026-02" t indicators I01 --from 2026-02-14

say "formats and output files"
for question in stock 'indicators I01' members 'show 5CG2602AAA 5CG2602BBB'; do
	same "$question "{--csv,'--format csv',--format=CSV}
	# shellcheck disable=SC2086
	{
		t $question -o list.csv
		t $question --output list --format csv
		t $question -o list.json
	}
	for file in list.csv list; do
		[ "$(digest $file)" = "$(digest answer)" ] || fail "trac $question: $file differs"
	done
	jq -e . list.json >/dev/null || fail "trac $question wrote no JSON"
done
same 'export '{'devices --as csv','--format csv',--csv}
same 'members '{--json,'--format json'}
refused 64 'not a number' t stock -o 30
same 'stock '{'--from 2026-02-01','--fr 2026-02-01',from=2026-02-01}
t report 2026 -o report.pdf --quiet
exits 0 t verify report.pdf
t report 2026 --format xlsx -o report --quiet
[ "$(head -c 2 report)" = PK ] || fail "no workbook was written"
exits 0 t label 5CG2602AAA --format svg -o label.svg
grep -q '<svg' label.svg || fail "no SVG was written"
refused 64 "unknown option" t stock colour=red
refused 64 "needs a file" t report --format pdf
refused 64 "Choose one of: text, json, csv" t stock -o stock.xlsx
refused 64 "two formats" t stock --json -o stock.csv
prints "has no effect" eval "t stock --csv --json 2>&1" || fail "--csv is ignored in silence"
echo earlier >list.csv
exits 64 t stock --stage nope -o list.csv
[[ $(<list.csv) = earlier && ! -e stock.xlsx ]] || fail "a refused command wrote its file"
exits 1 t show 5CG2602AAA UNKNOWN1 -o list.csv
grep -q UNKNOWN1 list.csv || fail "the answer about an unknown number is lost"

say "synonyms run, and typing errors do not"
same {show,history,historique,status}' 5CG2602AAA'
same {show,status}' 5CG2602AAA --csv'
same stock inventaire list
same 'config list' settings
refused 64 "did you mean trac stock" t stok
exits 0 t wiped 5CG2602AAA
assert_json '.devices[0].data == "erased"' t show 5CG2602AAA --json
before=$(field alpha own_size)
for word in wipe effacer ready describe; do
	refused 64 "trac record" t "$word" 5CG2602BBB
done
field_is alpha own_size "$before" || fail "an order or a question was recorded"

say "a certificate takes serial numbers, and has a default only if there is one donor"
wait_signed alpha
for serial in 5CG2602AAA 5CG2025AAA; do
	assert_json ".devices == 1 and (.document | test(\"proof-$serial-\"))" \
		t certificate "$serial" --json
done
assert_json '.devices == 2 and .erased == 1' t certificate 5CG2602{AAA,BBB} -o two.pdf --json
exits 0 t verify two.pdf
exits 1 t certificate UNKNOWN1
exits 64 t certificate 5CG2602AAA --lot L-1
assert_json '.donor == "21310555400017" and .devices == 3' t certificate --year 2026 --json
arrives 5CG2604AAA donor=55208131766522
refused 64 "no donor was specified" t certificate

say "trac verify says what it verified, and never succeeds for a missing document"
refused 64 "trac store check" t verify
says "No file was verified" t verify 5CG2602AAA 5CG2602BBB
assert_json '.histories == [{device: "5CG2602AAA", proved: true}]' t verify 5CG2602AAA --json
for missing in missing.pdf missing ./5CG2602AAA 5CG2602AAA.bundle alpha/0 ''; do
	exits 74 t verify "$missing"
done
exits 74 t verify 5CG2602AAA missing
exits 74 t verify 5CG2602AAA --authority "$VKEY"
for option in --authority="$VKEY" --vkey="$VKEY" --bundle=two.bundle --known=two.bundle --quiet; do
	refused 64 "nothing was verified" t verify "$option"
done
exits 64 t verify two.pdf missing.pdf
refused 64 "nothing was verified" trac nobody verify
check_all
stop alpha
exits 74 t verify 5CG2602AAA
