#!/usr/bin/env bash
# What an import could not decide is decided with the number of the item alone: what an inventory
# tells later needs no decision any more, and in a terminal what is missing is asked.
# area: import
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming not_arrived
export TZ=UTC
bench=tests/vectors/bench

# import PATH...: of what may leave something to decide
import() { trac alpha import "$@" >"$WORK/out" 2>&1 || [ $? = 65 ] || fail "$(cat "$WORK/out")"; }
# person LINE... -- ARGUMENT...: trac at a terminal; its output is in $WORK/out
person() {
	local typed=()
	while [ "$1" != -- ]; do
		typed+=("$1")
		shift
	done
	shift
	tests/lib/typist.py "${typed[@]}" -- "$BIN/trac" --home "$WORK/alpha" "$@" \
		>"$WORK/out" || fail "trac $*: $(cat "$WORK/out")"
}
said() { grep -q -- "$1" "$WORK/out" || fail "not said: $1; but: $(cat "$WORK/out")"; }
# item WORDS: the number of the item that says so
item() {
	trac alpha review --json | tr -d '\n' | sed 's/}, *{/}\n{/g' | grep -- "$1" |
		sed -n 's/.*"number": \([0-9]*\),.*/\1/p' | head -n 1
}
# wiped SERIAL DEVICE: whether the page of the device tells a wipe of that disk, as its own
wiped() {
	trac alpha show "$2" --json >"$WORK/show"
	/usr/bin/python3 - "$WORK/show" "$1" "$2" <<'END'
import json
import sys

page, disk, serial = sys.argv[1:]


def wipes(x):
    """All events of that kind below x, as text."""
    if isinstance(x, dict) and x.get("kind") == "data_erased":
        return [json.dumps(x)]
    inner = x.values() if isinstance(x, dict) else x if isinstance(x, list) else []
    return [w for one in inner for w in wipes(one)]


own = [d for d in json.load(open(page))["devices"] if serial in json.dumps(d["identifiers"])]
sys.exit(not any(disk in w for w in wipes(own)))
END
}

make_authority
make_node workshop alpha --commune 31555
start alpha

say "wipes wait for an inventory, and need nobody once it is there"
mkdir "$WORK/log" "$WORK/machine"
cp "$bench/erasure/nwipe042-four-zero.log" "$WORK/log"
cp "$bench"/vm-elitebook/* "$WORK/machine"
import "$WORK/log"
said '4 wipes need review. The first problem is: the computer LENOVO ThinkPad X260 PC0TEST7 wiped'
[ "$(trac alpha review | grep -c 'as No. 1')" = 3 ] || fail "$(trac alpha review)"
rm -r "$WORK/log"
import "$WORK/machine"
said 'Wipes now recorded: 3'
trac alpha review --dismiss "$(item 'by USB, so it is probably external')" --reason not_ours >/dev/null
for disk in S21HNXAG512345X WX71A5512345 S444NX0K700001; do
	wiped $disk 5CG7TEST0V || fail "the wipe of $disk is not told: $(cat "$WORK/show")"
	[ -z "$(item $disk)" ] || fail "it still waits: $(trac alpha review)"
done

say "a wipe that is accepted is of the device that has the disk"
sed 's/S21HNXAG512345X/S21HNXAG599999Y/g' "$bench/erasure/nwipe033-sda-dodshort.log" >"$WORK/b.log"
import "$WORK/b.log"
trac alpha record --quiet identified serial=PF2LOOSE maker=LENOVO device_type=laptop \
	medium=S21HNXAG599999Y:ssd
grep -q "Which device has this disk" <(trac alpha review --json) ||
	fail "programs are not told what is asked"
trac alpha review --accept "$(item S21HNXAG599999Y)" >/dev/null
wiped S21HNXAG599999Y PF2LOOSE || fail "it is of the disk alone: $(cat "$WORK/show")"

say "who does not know which device has a disk says nothing of it"
sed 's/S21HNXAG512345X/S21HLOOSE1/g' "$bench/erasure/nwipe033-sda-dodshort.log" >"$WORK/loose1.log"
sed 's/S21HNXAG512345X/S21HLOOSE2/g' "$bench/erasure/nwipe033-sda-dodshort.log" >"$WORK/loose2.log"
import "$WORK/loose1.log" "$WORK/loose2.log"
one=$(item S21HLOOSE1) two=$(item S21HLOOSE2) size=$(field alpha own_size)
unsure() {
	! timeout 60 tests/lib/typist.py "$1" "$2" -- "$BIN/trac" --home "$WORK/alpha" review \
		--accept "${@:3}" >"$WORK/out" || fail "decided: $(cat "$WORK/out")"
}
unsure '' '' "$one"
said '0: the disk is not in a device, Enter: not known yet'
said "item $one still needs a decision"
field_is alpha own_size "$size" || fail "Enter alone is recorded: $(cat "$WORK/out")"
unsure '' 0 "$one" "$two"
said "item $one still needs a decision"
said 'items recorded: 1; items that still need an answer: 1'
person none -- review --accept "$one"
field_is alpha own_size "$((size + 2))" || fail "not both are recorded"

say "so does who says it in words, also of the day and of a disk without a name"
loose=$(item 'QEMU HARDDISK') size=$(field alpha own_size)
unsure 'je ne sais pas' inconnu "$loose"
said "item $loose still needs a decision"
touch -d 2026-11-20T10:00:00Z "$WORK/machine/hdparm-I-sda.txt"
sed 's/WX71A5512345/WX71UNSURE/' "$WORK/machine/hdparm-I-sda.txt" >"$WORK/unsure.txt"
import "$WORK/unsure.txt"
unsure PF2LOOSE 'je ne sais pas' "$(item WX71UNSURE)"
said 'On which date?'
said "item $(item WX71UNSURE) still needs a decision"
field_is alpha own_size "$size" || fail "what nobody knows is recorded: $(cat "$WORK/out")"
trac alpha review --dismiss "$(item WX71UNSURE)" --reason test >/dev/null

say "each question is explained and can be left, and the same command goes on there"
for n in 3 4 5; do
	sed "s/S21HLOOSE1/S21HLOOSE$n/g" "$WORK/loose1.log" >"$WORK/loose$n.log"
	import "$WORK/loose$n.log"
done
one=$(item S21HLOOSE3)
unsure '?' q "$one"
said 'Enter the device.s serial number'
unsure 0 quitter "$one-$((one + 2))"
said "item $((one + 1)) was not recorded, and still needs a decision"
person 0 0 -- review --accept "$one-$((one + 2))"
said "item $one has already been accepted or dismissed"
! timeout 60 tests/lib/typist.py '?' 7 q -- "$BIN/trac" --home "$WORK/alpha" review --dismiss 1 \
	>"$WORK/out" || fail "left out: $(cat "$WORK/out")"

say "each question names its item, and the day of the one before holds for its folder"
mkdir "$WORK/stick" "$WORK/stick/other"
for n in stick/one stick/two stick/then stick/other/last; do
	sed "s/5CG7TEST0V/5CGDAY${n##*/}/; s/f81d4fae/$(printf %s "$n" | md5sum | head -c 8)/
		s/PGEXX018J8F0TE/PGEXX${n##*/}/" "$bench/vm-elitebook/dmidecode.txt" >"$WORK/$n.txt"
	touch -d 2026-11-20T10:00:00Z "$WORK/$n.txt"
	import "$WORK/$n.txt"
done
one=$(item stick/one)
person 2026-11-02 '' 2026-11-04 '' -- review --accept "$one-$((one + 3))"
for line in "^No. $one, one.txt: HP EliteBook 840 G3 5CGDAYone" \
	'Enter to use 2026-11-02, as for the previous' \
	"^No. $((one + 1)), two.txt: HP EliteBook" \
	'Enter to use 2026-11-20 11:00, the file.s modification time'; do
	said "$line"
done
shown_on() { [[ $(trac alpha show "$1") = *"$2 "* ]] || fail "not of $2: $(trac alpha show "$1")"; }
shown_on 5CGDAYtwo 2026-11-02
shown_on 5CGDAYthen 2026-11-04
shown_on 5CGDAYlast 2026-11-20

say "two files of one name are told apart by their folders"
for n in 1 2; do
	mkdir -p "$WORK/room-$n/day"
	sed "s/S21HLOOSE1/S21HROOM$n/g" "$WORK/loose1.log" >"$WORK/room-$n/day/nwipe.log"
done
import "$WORK/room-1" "$WORK/room-2"
said '^…/room-2/day/nwipe.log '
trac alpha review >"$WORK/out"
said ' …/room-1/day/nwipe.log .*S21HROOM1'
said ' …/room-2/day/nwipe.log .*S21HROOM2'
unsure q '' "$(item S21HROOM2)"
said '^No. [0-9]*, …/room-2/day/nwipe.log: wipe of S21HROOM2'
trac alpha review --dismiss "$(item S21HROOM1)" "$(item S21HROOM2)" --reason test >/dev/null

say "a stick that is imported again was read before, and nothing of it is lost"
import "$WORK/b.log"
said 'files already imported, with nothing new: 1 '
said 'trac review --all'
import "$WORK/machine"
said 'files already imported, with nothing new: '

say "a disk at a USB port waits until it is decided, also if its report is read again without a day"
mkdir "$WORK/later"
sed 's/4C5300/4C5400/' "$bench/vm-elitebook/lshw.json" >"$WORK/later/lshw.json"
import --date 2026-11-21 "$WORK/later"
plugged=$(item 'by USB, so it is probably external')
import "$WORK/later"
trac alpha review --accept "$plugged" >/dev/null
trac alpha record --quiet corrected target="alpha/$(($(field alpha own_size) - 1))" reason=did_not_occur
for _ in 1 2; do
	import "$WORK/later"
	[ "$(item 4C5400)" = "$plugged" ] || fail "it waits no more: $(trac alpha review --all)"
done
trac alpha review --dismiss "$plugged" --reason not_ours >/dev/null

say "a certificate in a text is cited by what is kept of it, which names nobody"
{ echo 'User name: Camille'; cat "$bench/erasure/erase-shred-ok.txt"; } >"$WORK/certificate.txt"
import "$WORK/certificate.txt"
trac alpha review --accept "$(item certificate.txt)" kind=data_erased serial=PF2LOOSE \
	maker=LENOVO medium=S21HCERT001:ssd technique=overwrite tool=other \
	verification=no_verification result=partial date=2026-11-21 >/dev/null
cited=$(trac alpha show S21HCERT001 --json |
	sed -n 's/.*"certificate_sha256": *"\([^"]*\)".*/\1/p' | head -n 1)
trac alpha attach --quiet --get "$cited" "$WORK/kept.txt" || fail "what is cited is not here: $cited"
! grep Camille "$WORK/kept.txt" || fail "it names a person"

say "a terminal asks for the disk and the device, and takes no answer for one"
item=$(item 'QEMU HARDDISK')
tests/lib/typist.py '' '' -- "$BIN/trac" --home "$WORK/alpha" review --accept "$item" \
	>"$WORK/out" && fail "recorded without a device: $(cat "$WORK/out")"
said 'has no serial number for the disk sdd'
said "item $item still needs a decision"

say "what was recorded of the wrong device is taken back, and accepted anew"
person 4C53MISREAD1234 PF2LOOSE -- review --accept "$item"
said 'other disks, which are in the device 5CG7TEST0V'
said 'in the device PF2LOOSE'
cannot_accept() { ! trac alpha review --accept "$item" "$@" 2>"$WORK/err" || fail "accepted twice"; }
cannot_accept device=5CG7TEST0V medium.serial=4C530001234567891234
grep -q 'has already been accepted or dismissed' "$WORK/err" || fail "$(cat "$WORK/err")"
trac alpha status >"$WORK/out"
said '1 imported item needs a decision'
trac alpha record --quiet corrected target="alpha/$(($(field alpha own_size) - 1))" \
	reason=did_not_occur
trac alpha status >"$WORK/out"
said '2 imported items need a decision'
import "$bench/erasure/nwipe042-four-zero.log"
said 'Otherwise run trac review'
trac alpha review >"$WORK/out"
said "^ *$item .*its event was taken back"
trac alpha review --accept "$item" device=5CG7TEST0V medium.serial=4C530001234567891234 >/dev/null
wiped 4C530001234567891234 5CG7TEST0V || fail "it is not told: $(cat "$WORK/show")"
cannot_accept device=5CG7TEST0V medium.serial=4C530001234567891234
sed 's/WX71A5512345/WX71A5512999/' "$bench/vm-elitebook/hdparm-I-sda.txt" >"$WORK/disk.txt"
touch -d 2026-11-20T10:00:00Z "$WORK/disk.txt"
import "$WORK/disk.txt"
person NOTKNOWN1 PF2LOOSE yesterday '' -- review --accept "$(item WX71A5512999)"
said 'no known device has the identifier NOTKNOWN1'
said 'Enter to use 2026-11-20 11:00'
trac alpha show PF2LOOSE --json >"$WORK/show"
grep -q WX71A5512999 "$WORK/show" || fail "the disk is not in it: $(cat "$WORK/show")"
[ "$(trac alpha show PF2LOOSE | head -n 1 | cut -d' ' -f1)" = LAPTOP ] ||
	fail "a report about a disk changes the device: $(trac alpha show PF2LOOSE)"

say "makers give one serial to several screens, which are told apart by their inventory numbers"
rest='received;school;external;ville'
screens() {
	{
		printf 'N° de série;Marque;Modèle;Type;N° inventaire;Date;kind;'
		printf 'donor_type;origin;scope\n'
		printf "LDQ0C0414040;Acer;V193;écran;%s;12/11/2026;$rest\n" "${@:2}"
	} >"$WORK/$1"
	trac alpha import "$WORK/$1" >"$WORK/out" 2>&1 || [ $? = 65 ] || fail "$(cat "$WORK/out")"
}
screens monday.csv ECR-001 ECR-002
trac alpha review --accept "$(item 'line 2 has the serial')" serial=none >/dev/null
screens later.csv ECR-003
person 2 -- review --accept "$(item 'another inventory number')"
for n in 1 2 3; do
	trac alpha show ECR-00$n >"$WORK/shown" || fail "no ECR-00$n"
	[ "$(grep -c 'received' "$WORK/shown")" = 1 ] || fail "one of several: $(cat "$WORK/shown")"
done
screens later.csv ECR-003
[ -z "$(item 'another inventory number')" ] || fail "asked again: $(trac alpha review)"

say "a terminal asks for what is wrong with the row of a list"
cat >"$WORK/gifts.csv" <<'END'
Marque;Modèle;N° de série;Type;Date
HP;EliteBook;1,23457E+12;portable;12/11/2026
HP;EliteBook;5CG1234AAA;portable;bientôt
END
printf 'kind=received\norigin=external\ndonor_type=company\n' >"$WORK/map"
import --map "$WORK/map" "$WORK/gifts.csv"
person 5CG1234XXX -- review --accept "$(item 'a spreadsheet turned')"
person jadis 12/11/2026 -- review --accept "$(item bientôt)"
said 'date is "jadis"'
for serial in 5CG1234XXX 5CG1234AAA; do
	[[ $(trac alpha show $serial) = *'received from a company'* ]] || fail "$(trac alpha show $serial)"
done

say "a cell that names two computers never makes one of them, nor loses one"
cat >"$WORK/two.csv" <<'END'
kind;date;serial;maker;place
stocked;2026-03-12;5CG8123ABC, 5CG8123ABD;HP;shop
END
import "$WORK/two.csv"
two=$(item 'two serials')
for typed in 'serial=5CG8123ABC, 5CG8123ABD' 'serial=5CG8123ABC/5CG8123ABD'; do
	! trac alpha review --accept "$two" "$typed" 2>"$WORK/out" || fail "two became one"
	said 'names several devices'
done
! trac alpha review --accept "$two" serial=5CG8123ABC serial=5CG8123ABD 2>"$WORK/out" || fail "two are one"
said 'is given twice'
person '5CG8123ABC, 5CG8123ABD' 5CG8123ABC y -- review --accept "$two"
said 'Record it anyway'
said 'names several devices'
said 'has another serial number: HP 5CG8123ABD'
trac alpha show 5CG8123ABC --json >"$WORK/show"
! grep -q 5CG8123ABD "$WORK/show" || fail "two became one: $(cat "$WORK/show")"
import "$WORK/two.csv"
trac alpha review --accept "$(item 'in the same cell')" confirm=not_arrived >/dev/null
[[ $(trac alpha show 5CG8123ABD) = *5CG8123ABD* ]] || fail "the second is lost"
[ -z "$(item 5CG8123ABD)" ] || fail "it still waits: $(trac alpha review)"

say "what happened before 2020 is said to be too old, and no other date is asked for"
sed 's/202[0-9]\/\([0-9][0-9]\)\//2019\/\1\//g; s/S21HNXAG512345X/S21HOLD2019/g' \
	"$bench/erasure/nwipe033-sda-dodshort.log" >"$WORK/old.log"
import "$WORK/old.log"
said 'nothing before 2020 can be recorded'
! tests/lib/typist.py 2026-01-01 2026-01-01 -- "$BIN/trac" --home "$WORK/alpha" review \
	--accept "$(item S21HOLD2019)" >"$WORK/out" || fail "a false date is recorded: $(cat "$WORK/out")"
said 'nothing before 2020 can be recorded'
printf 'kind;date;serial;maker;place\nstocked;2019-03-12;5CGOLD2019;HP;shop\n' >"$WORK/old.csv"
import "$WORK/old.csv"
! tests/lib/typist.py 2026-01-01 -- "$BIN/trac" --home "$WORK/alpha" review \
	--accept "$(item 5CGOLD2019)" >"$WORK/out" || fail "a false date is recorded: $(cat "$WORK/out")"
said 'events before 2020 cannot be'
! trac alpha show 5CGOLD2019 >/dev/null 2>&1 || fail "it is recorded"

say "--date says when, and why something is left out is asked"
sed 's/5CG7TEST0V/5CG7TEST1W/; s/f81d4fae/f81d4faf/; s/PGEXX018J8F0TE/PGEXX018J8F0TX/' \
	"$bench/vm-elitebook/dmidecode.txt" >"$WORK/dmi.txt"
touch -d 2026-11-21T10:00:00Z "$WORK/dmi.txt"
import "$WORK/dmi.txt"
trac alpha review --accept "$(item 5CG7TEST1W)" --date mtime >/dev/null
[[ $(trac alpha show 5CG7TEST1W) = *2026-11-21* ]] || fail "$(trac alpha show 5CG7TEST1W)"
import "$bench/erasure/erase-shred-ok.txt"
person 9 1 -- review --dismiss "$(item 'erase command')"
said 'It is recorded already'
said 'dismissed: '
code=0
trac alpha review --dismiss 1 2>"$WORK/err" || code=$?
[ "$code" = 64 ] || fail "without a terminal it does not ask for a reason: $code"

say "an inventory that is accepted tells whose disks wait, and its files are of one device"
mkdir -p "$WORK/usb/one" "$WORK/usb/then"
sed 's/5CG7TEST0V/5CG7ONE001/; s/f81d4fae/f81d4fb0/; s/PGEXX018J8F0TE/PGEXX018J8F0TZ/' \
	"$bench/vm-elitebook/dmidecode.txt" >"$WORK/usb/one/dmidecode.txt"
sed 's/WX71A5512345/WX71ONE001/' "$bench/vm-elitebook/hdparm-I-sda.txt" >"$WORK/usb/one/hdparm.txt"
sed 's/S21HNXAG512345X/S21HONE002/g; s/WX71A5512345/WX71ONE001/g; s/S444NX0K7/S444ONE03/g' \
	"$bench/erasure/nwipe042-four-zero.log" >"$WORK/usb/then/nwipe.log"
import "$WORK/usb"
said 'contains no date'
disk=$(trac alpha review --json | tr -d '\n' | sed 's/}, *{/}\n{/g' | grep one/hdparm |
	sed -n 's/.*"number": \([0-9]*\),.*/\1/p')
trac alpha review --accept "$disk" --date 2026-11-20 >"$WORK/out" || fail "$(cat "$WORK/out")"
trac alpha show 5CG7ONE001 | grep -q WX71ONE001 || fail "$(trac alpha show 5CG7ONE001)"
said 'Wipes now recorded: 1'
wiped WX71ONE001 5CG7ONE001 || fail "its wipe is not told: $(cat "$WORK/show")"
[ -z "$(item 'wipe of WX71ONE001')" ] || fail "a stale reason: $(trac alpha review)"

say "several items are decided with one command, which stops at the first refusal"
cp -r "$WORK/usb" "$WORK/many"
sed -i 's/5CG7ONE001/5CG7MANY01/; s/f81d4fb0/f81d4fb1/; s/PGEXX018J8F0TZ/PGEXX018J8F0TY/
	s/WX71ONE001/WX71MANY01/g; s/S21HONE002/S21HMANY02/g; s/S444ONE03/S444MANY3/g' \
	"$WORK"/many/*/*
for n in 1 2 3 4; do echo "note $n" >"$WORK/many/$n.txt"; done
before=$(trac alpha review --all --json | sed -n 's/.*"number": \([0-9]*\),.*/\1/p' | tail -n 1)
import "$WORK/many"
said '^…/many/one/hdparm.txt '
said 'trac review --accept N for each item'
several() { trac alpha review "$@" >"$WORK/out" 2>&1; }
loose=$(item 'many/.*QEMU HARDDISK') note=$(item many/1.txt)
! several --accept "$((before + 1))-$note" --date 2026-11-20 || fail "a disk without a name"
said "stopped at item $loose (items completed: $((loose - before - 1)))"
said 'Wipes now recorded: 1'
wiped WX71MANY01 5CG7MANY01 || fail "its wipe is not told: $(cat "$WORK/show")"
[ "$(trac alpha review --json | grep -c 'many/')" = 5 ] || fail "$(trac alpha review)"
! several --accept "$note" --date 2026-11-20 || fail "a note is accepted"
said "describes no device. Dismiss it with trac review --dismiss $note"
! several --accept "$loose,$note" serial=5CG7MANY02 || fail "one serial for two devices"
said 'Accept each item separately'
! several --dismiss "$note-" --reason test || fail "a range without an end"
said 'is not a list of item numbers'
several --dismiss "$loose,$note" $((note + 1)) "$((note + 2))-$((note + 3))" --reason test ||
	fail "$(cat "$WORK/out")"
[ -z "$(item many/)" ] || fail "they still wait: $(trac alpha review)"
