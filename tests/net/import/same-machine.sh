#!/usr/bin/env bash
# Two machines are never one, and one is never two: what leaves a doubt waits for a person, who can
# join two records, and part them.
# area: import
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
confirming not_arrived
export TZ=Europe/Paris COLUMNS=100

make_authority
make_node workshop alpha --commune 31254
start alpha

# machine FILE SERIAL UUID CHASSIS MAKER MODEL: what dmidecode tells; "" leaves a line out
machine() {
	mkdir -p "$(dirname "$1")"
	{
		printf '# dmidecode 3.3\nSMBIOS 2.8 present.\n\nHandle 0x0001, DMI type 1\n'
		printf 'System Information\n\tManufacturer: %s\n\tProduct Name: %s\n' "$5" "$6"
		printf '\tSerial Number: %s\n\tUUID: %s\n' "$2" "$3"
		[ -z "$4" ] || printf '\nHandle 0x0003, DMI type 3\nChassis Information\n'
		[ -z "$4" ] || printf '\tSerial Number: %s\n' "$4"
	} >"$1"
}
imported() {
	local words=$1
	shift
	trac alpha import "$@" >"$WORK/out" 2>&1 </dev/null || true
	grep -qF -- "$words" "$WORK/out" || fail "import $*: no \"$words\" in: $(cat "$WORK/out")"
}
here() { trac alpha stock --json | grep -c '"state"' || true; }
uuid=a1b2c3d4-1111-11e7-9c43-bc0000e6

say "a family mark is no serial, and another UUID contradicts one, also on another day"
machine "$WORK/1/d" 103C_5336AN "${uuid}0001" "" HP "ProDesk 600"
machine "$WORK/2/d" 103C_5336AN "${uuid}0002" "" HP "ProDesk 600"
imported 'events: 1 newly recorded' --date 2026-11-01 "$WORK/1"
imported 'events: 1 newly recorded' --date 2026-11-20 "$WORK/2"
machine "$WORK/3/d" 5CG8TST001 "${uuid}0003" "" HP "EliteBook 840"
machine "$WORK/4/d" 5CG8TST001 "${uuid}0004" "" HP "EliteBook 840"
imported 'events: 1 newly recorded' --date 2026-11-01 "$WORK/3"
imported 'recorded with a different hardware UUID' --date 2026-11-20 "$WORK/4"

say "machines without a serial that write the same are two"
machine "$WORK/same/a/d" "To be filled by O.E.M." "" "" ASUS X553M
machine "$WORK/same/b/d" "To be filled by O.E.M." "" "" ASUS X553M
imported 'If it describes a second machine' --date 2026-11-20 "$WORK/same"

say "a virtual machine is none"
machine "$WORK/vm/d" 0 "${uuid}0009" "" "innotek GmbH" VirtualBox
imported 'is a virtual machine' --date 2026-11-20 "$WORK/vm"

say "a serial typed with an O for a zero is found by the inventory, and both are joined"
printf '%s\n' kind,date,serial,maker,origin,donor_type,device_type \
	received,2026-11-12,5CG8TST0TZ,HP,external,company,laptop >"$WORK/typed.csv"
imported 'recorded: 1' "$WORK/typed.csv"
machine "$WORK/5/d" 5CG8TSTOTZ "${uuid}0005" "" HP "EliteBook 840"
imported 'trac merge 5CG8TST0TZ 5CG8TSTOTZ' --date 2026-11-14 "$WORK/5"
number=$(trac alpha review | sed -n 's/^ *\([0-9]*\) .*5CG8TSTOTZ resembles.*/\1/p')
trac alpha review --accept "$number" --date 2026-11-14 >/dev/null
trac alpha same 5CG8TST0TZ 5CG8TSTOTZ >/dev/null
[ "$(trac alpha show --json 5CG8TST0TZ | grep -c '"why_one"')" = 1 ] || fail "they are two"
trac alpha show 5CG8TST0TZ | grep -q 'received from a company' || fail "its reception is gone"
! trac alpha same 5CG8TST0TZ 5CG8TSTOTZ 2>/dev/null || fail "they are joined twice"
trac alpha same --not 5CG8TST0TZ 5CG8TSTOTZ >/dev/null
if trac alpha show 5CG8TSTOTZ | grep -q 'received from'; then fail "they are still one"; fi
trac alpha record stocked serial=5CG8TST0T2 maker=HP place=shop >"$WORK/out" 2>&1
grep -q 'looks like 5CG8TST' "$WORK/out" || fail "trac record does not tell it: $(cat "$WORK/out")"
sed -i 's/5CG8TST0TZ/5CG8TSTOT2/' "$WORK/typed.csv"
imported '5CG8TSTOT2 looks like the known device 5CG8TST' "$WORK/typed.csv"

say "so do rows of a long list, also by what it has said itself, and the others are recorded"
{
	echo kind,date,place,serial
	printf 'stocked,2026-11-20,shop,%s\n' 5CG8TSTOTZ 5CG9TST0QQ 5CG8TST0TZ 5CG8TSTOT2
	printf 'stocked,2026-11-20,shop,5CG7TST%04dX\n' {1..2000}
	printf 'stocked,2026-11-20,shop,%s\n' 5CG9TSTOQQ 5CG7TST2001X
} >"$WORK/long.csv"
imported 'recorded: 2,004' "$WORK/long.csv"
grep -o 'line [0-9]*: .* looks like [^.]*' "$WORK/out" >"$WORK/alike" || true
printf 'line %s looks like the known device %s\n' \
	'5: 5CG8TSTOT2' 5CG8TST0T2 '2006: 5CG9TSTOQQ' 5CG9TST0QQ |
	diff - "$WORK/alike" || fail "other rows look alike: $(cat "$WORK/out")"

say "a new mainboard in a chassis with the old serial"
machine "$WORK/6/d" PF0TSTMB "${uuid}0006" PF0TSTMB LENOVO "ThinkPad T480"
machine "$WORK/7/d" INVALID "${uuid}0007" PF0TSTMB LENOVO "ThinkPad T480"
imported 'events: 1 newly recorded' --date 2026-11-01 "$WORK/6"
imported 'chassis serial number as the known device PF0TSTMB' --date 2026-11-21 "$WORK/7"

say "a list of disks is none of devices, and the storage of a telephone is no memory"
printf '%s\n' 'Model,SerialNumber,Manufacturer' ST500LM021-1KJ152,W62TSTPD3,Seagate \
	>"$WORK/disks.csv"
printf '%s\n' kind=received origin=external donor_type=company date=2026-11-20 >"$WORK/map"
imported 'looks like a disk' --map "$WORK/map" "$WORK/disks.csv"
printf '%s\n' 'kind,date,imei,device_type,model,memory_bytes' \
	'identified,2026-11-20,352094100000048,smartphone,SM-A515F,128GB' >"$WORK/phones.csv"
imported 'recorded: 1' "$WORK/phones.csv"
trac alpha show --json 352094100000048 >"$WORK/shown"
grep -q '"emmc"' "$WORK/shown" || fail "its storage is not recorded"
if grep -q memory_bytes "$WORK/shown"; then fail "its storage is memory"; fi
check_all
