#!/usr/bin/env bash
# Import of files written by bench tools: a folder from eight tools gives one
# device with five disks, erasures are assigned to their devices, and files that
# cannot be assigned wait for a decision.
# area: import
# cost: light quick
. "$(dirname "$0")/../begin.bash"
confirming not_arrived
export TZ=UTC

make_authority
make_node workshop alpha --commune 31555
start alpha
bench=tests/vectors/bench

# imported EXIT PATH...: trac import --json must exit with that code; the output
# is in $WORK/out
imported() {
	local code=$1 got=0
	shift
	trac alpha import --json "$@" >"$WORK/out" 2>"$WORK/err" || got=$?
	[ "$got" = "$code" ] || fail "import ${*}: exit $got, not $code: $(cat "$WORK/err" "$WORK/out")"
}
# number KEY: a top-level number in the last output
number() { tr -d ' \n' <"$WORK/out" | sed -n "s/.*[,{]\"$1\":\([0-9]*\).*/\1/p"; }
is() { [ "$(number "$1")" = "$2" ] || fail "$1 is $(number "$1"), not $2: $(cat "$WORK/out")"; }
shown() { trac alpha show --json "$1" >"$WORK/show" || fail "nothing is shown of $1"; }
has() { grep -q -- "$1" "$WORK/show" || fail "$1 is not shown: $(cat "$WORK/show")"; }
hasnt() { ! grep -q -- "$1" "$WORK/show" || fail "$1 is shown"; }
# waiting WORDS: the number of the open review item that contains these words
waiting() {
	trac alpha review --json | tr -d '\n' | sed 's/}, *{/}\n{/g' | grep -- "$1" |
		sed -n 's/.*"number": \([0-9]*\),.*/\1/p' | head -n 1
}

say "a folder of eight tools is one device with four disks; what hung at a USB port is asked about"
cp -r "$bench/vm-elitebook" "$WORK/folder"
imported 65 "$WORK/folder"
is recorded 1
is waiting 2
shown 5CG7TEST0V
[ "$(grep -c '"kind": "identified"' "$WORK/show")" = 1 ] || fail "not one identification"
for disk in S444NX0K700001 WX71A5512345 S21HNXAG512345X 5VE0BAD7; do
	has "$disk"
done
hasnt 4C530001234567891234
plugged=$(waiting 'by USB, so it is probably external')
[ -n "$plugged" ] || fail "the stick does not wait: $(trac alpha review)"
trac alpha review --dismiss "$plugged" --reason not_ours >/dev/null
has '"device_type": "laptop"'
has 'HP EliteBook 840 G3'
before=$(field alpha own_size)

say "what hung at several machines is the bench's own, and nobody is asked"
mkdir "$WORK/plugged"
for n in 1 2; do
	sed "s/5CG7TEST0V/5CG7USB00$n/; s/f81d4fae/f81d4fb$n/; s/PGEXX0/PGEUS$n/
		s/S444NX/U${n}44NX/; s/WX71A5/WU${n}1A5/
		s/S21HNX/U${n}1HNX/; s/5VE0BA/U${n}E0BA/; s/4C53/4C99/" \
		"$bench/vm-elitebook/lshw.json" >"$WORK/plugged/$n.json"
done
imported 0 --date 2026-11-20 "$WORK/plugged"
is recorded 2
is waiting 0
before=$(field alpha own_size)

say "a second import changes nothing, whatever the names and times"
mkdir "$WORK/again"
n=0
for file in "$WORK/folder"/*; do
	n=$((n + 1))
	cp "$file" "$WORK/again/$((90 - n)).txt"
	touch -d '2025-01-02 03:04:05' "$WORK/again/$((90 - n)).txt"
done
imported 65 "$WORK/again"
is recorded 0
field_is alpha own_size "$before" || fail "the second import recorded something"

say "erasures find the device by the serial of the disk, not by its name"
mkdir "$WORK/wipe"
cp "$bench/erasure/nwipe042-bad-disk.log" "$WORK/wipe"
typed='Updated Organisation_Details.Op_Tech_Name with value Camille in /etc/nwipe/nwipe.conf'
sed "1a [2026/11/22 22:51:57]    info: $typed" "$bench/erasure/nwipe042-four-zero.log" >"$WORK/wipe/four"
imported 65 "$WORK/wipe"
is recorded 5
is waiting 1
shown 5CG7TEST0V
[ "$(grep -c '"kind": "data_erased"' "$WORK/show")" = 5 ] || fail "not five erasures: $(cat "$WORK/show")"
[ "$(grep -c '"result": "failure"' "$WORK/show")" = 1 ] || fail "the bad disk is no failure"
[ "$(grep -c '"result": "success"' "$WORK/show")" = 4 ] || fail "not four successes"
has '"date\|"time": "2026-11-22T22:53:17+01:00"'
hasnt PC0TEST7
imported 65 "$WORK/wipe"
is recorded 0

say "an auditor gets the reports beside the certificate, named by their hashes, without people"
echo 5CG7TEST0V >"$WORK/one.txt"
reports() { trac alpha proof --devices "$WORK/one.txt" --annex --reports --out "$WORK/proof" >"$WORK/out"; }
wait_for 30 "a signed checkpoint" reports
pdftotext -layout "$WORK"/proof/*.pdf "$WORK/pages"
for report in "$WORK"/proof/*-reports/*; do
	name=$(basename "$report" .txt)
	[[ $(sha256sum "$report") == "$name"* ]] || fail "$report has another hash"
	grep -q "report $name" "$WORK/pages" || fail "the annex does not name $name: $(cat "$WORK/pages")"
	if grep Camille "$report"; then fail "$report names people"; fi
done
[ "$(find "$WORK"/proof/*-reports -type f | wc -l)" = 2 ] || fail "not two reports: $(cat "$WORK/out")"

say "a log that was appended to says its first run once"
mkdir "$WORK/appended"
sed 's/5VE0BAD7/5VE0BAD8/g; s/WX71A5512345/WX71A5519999/g' \
	"$bench/erasure/nwipe042-bad-disk.log" >"$WORK/appended/log"
imported 0 --own-disks "$WORK/appended"
is recorded 2
sed 's/S21HNXAG512345X/S21HNXAG500000X/g' "$bench/erasure/nwipe033-sda-dodshort.log" \
	>>"$WORK/appended/log"
imported 0 --own-disks "$WORK/appended"
is recorded 1

say "a clean wipe of a disk without a serial number waits for its device, and then counts"
item=$(waiting 'QEMU QEMU HARDDISK')
[ -n "$item" ] || fail "the wipe without a serial does not wait: $(trac alpha review)"
grep -q "decision: run trac review" <(trac alpha status) || fail "status does not ask for it"
trac alpha review --accept "$item" serial=5CG7TEST0V maker=HP \
	medium.serial=4C530001234567891234 >/dev/null
shown 5CG7TEST0V
assert_json '[.devices[0].events[].body | select(.medium | objects.serial == "4C530001234567891234")
	.result] == ["success"]' trac alpha show --json 5CG7TEST0V
imported 0 "$WORK/wipe"
is recorded 0

say "no word makes a success of a wipe that the log does not report as one"
sed 's/5VE0BAD7/5VE0BAD9/g; s/WX71A5512345/WX71A5519999/g; /system-serial-number/d; /uuid/d
	/baseboard-serial/d' "$bench/erasure/nwipe042-bad-disk.log" >"$WORK/bad.log"
imported 65 "$WORK/bad.log"
item=$(waiting 5VE0BAD9)
for words in result=success "result=failure result=success" result=reussi; do
	# shellcheck disable=SC2086
	refused 77 "does not report a successful wipe" \
		trac alpha review --accept "$item" serial=5CG7TEST0V maker=HP $words
done
trac alpha review --dismiss "$item" --reason test >/dev/null

say "what nobody knows waits for a person's word"
mkdir "$WORK/loose"
sed 's/S21HNXAG512345X/S21HNXAG599999Y/g' "$bench/erasure/nwipe033-sda-dodshort.log" \
	>"$WORK/loose/a.log"
cp "$bench/erasure/erase-shred-ok.txt" "$WORK/loose"
printf 'notes of no tool\n' >"$WORK/loose/notes.txt"
: >"$WORK/loose/empty"
imported 65 "$WORK/loose"
is recorded 0
is waiting 4
grep -q 'S21HNXAG599999Y' "$WORK/out" || fail "the disk is not named: $(cat "$WORK/out")"
mv "$WORK/loose/a.log" "$WORK/stick"   # the USB stick is gone: tracd has kept the file
trac alpha review --accept "$(waiting S21HNXAG599999Y)" serial=PF2LOOSE maker=LENOVO >/dev/null
mv "$WORK/stick" "$WORK/loose/a.log"
shown PF2LOOSE
has S21HNXAG599999Y
trac alpha review --accept "$(waiting 'erase command')" kind=data_erased serial=PF2LOOSE \
	maker=LENOVO date=2026-11-22 medium.serial=S21HNXAG599999Y medium.type=ssd level=clear \
	technique=overwrite tool=shred verification=no_verification result=partial >/dev/null
for what in notes.txt empty; do
	trac alpha review --dismiss "$(waiting "$what")" --reason unusable >/dev/null
done
grep -q 'S21HNX' <(trac alpha review) && fail "a decided item is listed"
imported 0 "$WORK/loose"
is recorded 0

say "a file without a date waits, unless --date says when"
mkdir "$WORK/undated"
sed 's/5CG7TEST0V/5CG7TEST1W/; s/f81d4fae/f81d4faf/; s/PGEXX018J8F0TE/PGEXX018J8F0TX/' \
	"$bench/vm-elitebook/dmidecode.txt" >"$WORK/undated/d.txt"
imported 65 "$WORK/undated"
is recorded 0
imported 0 --date 2026-11-20 "$WORK/undated"
is recorded 1
imported 0 --date mtime "$WORK/undated"
is recorded 0
[ -z "$(waiting d.txt)" ] || fail "it waits still"

say "many machines are recorded at once; one in doubt holds up none"
/usr/bin/python3 tests/bench/inputs.py dumps 40 "$WORK/many"
sed -i 's/Serial Number: .*/Serial Number: 0/' "$WORK/many/0000010.txt"
sed -i '/Serial Number: /d; /UUID: /d' "$WORK/many/0000020.txt"
imported 65 --date 2026-11-20 "$WORK/many"
is recorded 39
is waiting 1
shown 5CG0000039
imported 65 --date 2026-11-20 "$WORK/many"
is recorded 0
is known_before 39
is waiting 1

say "events as lines lie among the files; a bad line is told and ends nothing"
mkdir "$WORK/lines"
printf 'kind,date,commune,serial,maker,place\n%s\n%s\n%s\n' \
	'stocked,2026-11-22T23:00:00Z,31555,5CG7TEST0V,HP,shop' \
	'stocked,2026-11-22T23:00:00Z,31555,5CG7TEST0V,HP,moon' \
	'stocked,2026-11-21T10:00:00Z,31555,5CG7TEST0V,HP,storeroom' >"$WORK/lines/a.csv"
graded='{"kind":"graded","date":"2026-11-22T23:30:00Z","serial":"5CG7TEST0V"'
printf '%s\n%s\n' "$graded"',"maker":"HP","grade":"b"}' \
	'{"kind":"graded"' >"$WORK/lines/b.jsonl"
imported 65 "$WORK/lines"
is recorded 3
is waiting 2
grep -q 'line 3.*moon' "$WORK/out" || fail "the bad line is not told: $(cat "$WORK/out")"
imported 65 "$WORK/lines"
is recorded 0

say "junk stops nothing"
mkdir "$WORK/junk"
head -c 20000 /dev/urandom >"$WORK/junk/a"
printf '{"content": [[[[[' >"$WORK/junk/b.json"
printf '<?xml version="1.0"?><!DOCTYPE R [<!ENTITY a "b">]><REQUEST>&a;</REQUEST>' >"$WORK/junk/c.xml"
sed 's/5CG7TEST0V/5CG7TEST2X/; s/f81d4fae/f81d4fa0/; s/PGEXX018J8F0TE/PGEXX018J8F0T2/' \
	"$bench/vm-elitebook/glpi-inventory.json" >"$WORK/junk/z.json"
# a file name with a terminal escape sequence that is not valid UTF-8
odd=$WORK/junk/$(printf 'y\033[31m\351.csv')
printf 'kind,date,serial,maker,place\nstocked,2026-11-22,5CG7TEST0V,HP,moon\n' >"$odd"
trac alpha import "$WORK/junk" >"$WORK/out" 2>&1 && fail "junk is no fault"
if grep -q "$(printf '\033')" "$WORK/out"; then fail "a name of a file reaches the terminal"; fi
grep -q '"sha256"' <(trac alpha attach --json "$odd") || fail "a file is dropped from the answer"
imported 65 "$WORK/junk"
is known_before 1
is waiting 4
grep -q 'DOCTYPE' "$WORK/out" || fail "the entity is not refused: $(cat "$WORK/out")"
imported 74 "$WORK/absent.log" "$WORK/junk/z.json"

say "a person can have each question about a list explained, and leave it"
printf '%s\n' 'N° de série;Marque;Type' '5CGASKED01;HP;portable' '5CGASKED02;HP;portable' \
	>"$WORK/asked.csv"
# asked EXIT LINE...: trac import of that list at a terminal
asked() {
	local code=$1 got=0
	shift
	timeout 60 tests/lib/typist.py "$@" -- "$BIN/trac" --home "$WORK/alpha" import \
		"$WORK/asked.csv" >"$WORK/out" || got=$?
	[ "$got" = "$code" ] || fail "exit $got with ${*@Q}: $(cat "$WORK/out")"
}
told() { tr -s ' \r\n' ' ' <"$WORK/out" | grep -qF -- "$1" || fail "no \"$1\" in: $(cat "$WORK/out")"; }
size=$(field alpha own_size)
asked 1 '?' quit
told 'are here are recorded as received'
told 'nothing was recorded. Run the same command'
asked 1 no '' '-' '?' quitter
told 'answer with a number or a word from the list'
told 'only the type of donor'
asked 1 yes 3 '' '?' 12/03/2026 '?' q
told 'this question needs an answer'
told 'certificate lists only the devices'
field_is alpha own_size "$size" || fail "something is recorded of a list that was left"

say "devices whose donor nobody knows are recorded without one, and are given one later"
asked 0 yes 'the neighbour' 'je ne sais pas' 12/03/2026 yes
told '11 not known yet'
told 'recorded as "identified" (described), not as "received"'
shown 5CGASKED01
hasnt '"kind": "received"'
asked 0 yes 3 12/03/2026 21310555400017 2
told "How sensitive are the donor's data?"
told 'Personal data require a purge'
shown 5CGASKED01
has local_authority
has personal_data
field_is alpha own_size "$((size + 4))" || fail "not two events of each"

say "on a terminal lines are broken between words, and a command has its own"
head='N° de série;Marque;Donateur;Bureau;Observations;Responsable'
printf '%s\n' "$head" '5CGNARROW1;HP;Mairie de Muret;x;x;x' >"$WORK/narrow.csv"
# shellcheck disable=SC2016 # for the shell on the terminal
timeout 60 tests/lib/typist.py yes 3 20/11/2026 nothing '' yes -- \
	sh -c 'stty cols 60; exec "$@"' sh \
	"$BIN/trac" --home "$WORK/alpha" import "$WORK/narrow.csv" | tr -d '\r' >"$WORK/out"
told 'SIRET of the donor (Mairie de Muret)'
grep -q '^  trac import --donor SIRET \\$' "$WORK/out" || fail "no command by itself: $(cat "$WORK/out")"
if sed 's/.*\x1b\[K//' "$WORK/out" | grep -E '^.{61}'; then fail "cut: $(cat "$WORK/out")"; fi

check_all
