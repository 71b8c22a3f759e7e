#!/usr/bin/env bash
# Text that is no serial number is not recorded as one, and an NVMe disk's EUI finds its serial.
# area: import
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
export TZ=UTC

make_authority
make_node workshop alpha --commune 31555
start alpha
printf '%s\n' kind=received origin=external donor_type=company date=2025-11-03 >"$WORK/map"
cyrillic=$'5\xd0\xa1G8TSTID2'

say "rows with a phrase, a Cyrillic letter or a spreadsheet's number wait for the true serial"
printf '%s\n' 'N° de série;Marque;Type' 'étiquette arrachée;HP;Portable' "$cyrillic;HP;Portable" \
	'4E+12;HP;Portable' '5CG8TSTID1;HP;Portable' >"$WORK/list.csv"
exits 65 trac alpha import --json --map "$WORK/map" "$WORK/list.csv"
json_matches '.recorded == 1 and .waiting == 3' cat "$WORK/out" || fail "$(cat "$WORK/out")"
assert_json '[.items[].why | scan("phrase|Cyrillic|4E.12")] == ["phrase", "Cyrillic", "4E+12"]' \
	trac alpha review --json
refused 65 Cyrillic trac alpha review --accept 2 "serial=$cyrillic"
exits 0 trac alpha review --accept 2 serial=5CG8TSTID2
shows alpha 5CG8TSTID2 received || fail "the corrected row is not recorded"

say "a row with a good serial number is recorded without its unusable MAC address or UUID"
printf '%s\n' 'Serial;MAC;UUID;Make' '5CG8TSTMA1;9C:B6:D0:00:0B:11;;HP' \
	'5CG8TSTMA2;15659000000907;;HP' '5CG8TSTMA3;1,5659E+13;4C4C;HP' >"$WORK/mac.csv"
assert_json '.recorded == 3' trac alpha import --json --map "$WORK/map" "$WORK/mac.csv"
shows alpha 9C:B6:D0:00:0B:11 received || fail "the good MAC address is left out"

say "the same text is refused when it is typed"
refused 65 phrase trac alpha record stocked 'serial=étiquette arrachée' place=shop
says Cyrillic trac alpha scan <<<"$cyrillic"

# inventory DEVICE EUI...: writes what a Windows agent reports of a laptop with those disks
inventory() {
	local eui
	{
		echo "<REQUEST><CONTENT>"
		echo "<ACCESSLOG><LOGDATE>2025-11-20 10:00:00</LOGDATE></ACCESSLOG>"
		echo "<BIOS><SMANUFACTURER>HP</SMANUFACTURER><SSN>$1</SSN>"
		echo "<TYPE>Notebook</TYPE></BIOS>"
		for eui in "${@:2}"; do
			echo "<STORAGES><MODEL>SAMSUNG MZ7LN256</MODEL><DISKSIZE>244191</DISKSIZE>"
			echo "<SERIALNUMBER>$eui</SERIALNUMBER></STORAGES>"
		done
		echo "</CONTENT></REQUEST>"
	} >"$WORK/$1.xml"
}
# wipe DEVICE SERIAL: writes the log of a successful wipe of that laptop's NVMe disk
wipe() {
	sed -n "/12:00:00.*config file/,\$ { s/5CG8TSTB04/$1/; s/S4TSTB04/$2/; p }" \
		tests/vectors/benches/shredos-two-runs-joined/all.txt >"$WORK/$1.log"
}
has_disks() { assert_json "[.devices[0].parts[].data] | sort == $2" trac alpha show --json "$1"; }

say "the EUI and the serial are one disk, in whichever order the files are imported"
for n in 1 2 3; do wipe "5CG8TSTEU$n" "S4TSTEU$n"; done
inventory 5CG8TSTEU1 0025_3852_9150_1231.
inventory 5CG8TSTEU2 0025_3852_9150_1232
inventory 5CG8TSTEU3 E823_8FA6_BF53_0001_001B_448B_49D0_1233.
for file in 5CG8TSTEU1.{xml,log} 5CG8TSTEU2.{log,xml}; do
	exits 0 trac alpha import "$WORK/$file"
done
exits 0 trac alpha import "$WORK"/5CG8TSTEU3.{log,xml}
for n in 1 2 3; do has_disks "5CG8TSTEU$n" '["erased"]'; done

say "of two equal disks, a person says which one was wiped"
inventory 5CG8TSTEU4 0025_3852_9150_1234. 0025_3852_9150_1235.
wipe 5CG8TSTEU4 S4TSTEU4
exits 0 trac alpha import "$WORK/5CG8TSTEU4.xml"
exits 65 trac alpha import "$WORK/5CG8TSTEU4.log"
item=$(trac alpha review --json | jq '.items[] | select(.why | test("EUI")).number')
exits 0 trac alpha review --accept "$item" serial=5CG8TSTEU4 medium.wwn=0025385291501235
assert_json '.devices[0] | .data != "erased" and
	[.parts[] | select(.data != "erased").value] == ["0025385291501234"]' \
	trac alpha show --json 5CG8TSTEU4
check_all
