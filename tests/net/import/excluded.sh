#!/usr/bin/env bash
# A disk that nwipe was told to exclude still holds data, unless it is the boot drive of ShredOS.
# area: import
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
export TZ=UTC

make_authority
make_node workshop alpha --commune 31555
start alpha

# wipe NUMBER EDIT LINE...: imports the log of a laptop whose NVMe disk was wiped, edited by sed and
# with those lines after its banner
wipe() {
	printf '[2026/12/01 12:00:00]  notice: %s\n' "${@:3}" >"$WORK/lines"
	sed -n "/12:00:00.*config file/,\$ { s/5CG8TSTB04/5CG8TSTX$1/; s/S4TSTB04/S4TSTX$1/; p }" \
		tests/vectors/benches/shredos-two-runs-joined/all.txt |
		sed -e "/info: ShredOS/r $WORK/lines" -e "$2" >"$WORK/$1.log"
	exits 0 trac alpha import --own-disks "$WORK/$1.log"
}
erased() { assert_json "(.devices[0].data == \"erased\") == $2" trac alpha show --json "5CG8TSTX$1"; }
excluded() { printf 'Device /dev/%s excluded as per command line option -e' "$1"; }
sata() { printf 's/nvme0n1/%s/g; s/NVME    /ATA-SSD/' "$1"; }

say "the boot drive of ShredOS causes no question and no alarm"
wipe 01 '' "$(excluded sda)"
erased 01 true
wipe 02 "$(sata sda)" "$(excluded sdb)" "$(excluded loop0)"
erased 02 true

say "an excluded disk is built in if another drive can be the boot drive"
wipe 03 '' "$(excluded sda)" 'Found /dev/sdb,  USB    , SanDisk Ultra,   16 GB, S/N=4C53TST1'
grep -q 'NOT ERASED' "$WORK/out" || fail "no warning: $(cat "$WORK/out")"
erased 03 false
wipe 04 '' "$(excluded sda)" 'Device /dev/sdb ignored as per command line option --nousb'
erased 04 false
wipe 05 '' "$(excluded sda)" "$(excluded sdb)"
erased 05 false

say "or if it precedes a built-in disk, is no /dev/sdX, or the system is not ShredOS"
wipe 06 "$(sata sdb)" "$(excluded sda)"
erased 06 false
wipe 07 '' "$(excluded mmcblk0)"
erased 07 false
wipe 08 's/ShredOS v.*/nwipe 0.38/' "$(excluded sda)"
erased 08 false

say "the laptop is erased once a later run has wiped the excluded disk"
sed '/excluded/d; s,2026/12/01,2026/12/02,' "$WORK/03.log" >"$WORK/again.log"
found=$(grep 'Found /dev/nvme0n1' "$WORK/again.log")
sed -i "$(sata sda); s/S4TSTX03/S3TSTX03/; /info: ShredOS/a $found" "$WORK/again.log"
exits 0 trac alpha import "$WORK/again.log"
erased 03 true

say "a received laptop keeps its excluded disk, also if an inventory missed it"
for n in 09 10 11; do
	exits 0 trac alpha record received "serial=5CG8TSTX$n" maker=HP origin=external \
		donor_type=company date=2026-11-02
done
inventory() {
	exits 0 trac alpha record identified "serial=5CG8TSTX$1" maker=HP device_type=laptop \
		date=2026-11-03 medium.type=nvme "medium.serial=S4TSTX$1" "${@:2}"
}
inventory 10
inventory 11 medium.type=ssd medium.serial=S3TSTX11
for n in 09 10 11; do
	wipe "$n" 's/ShredOS v.*/nwipe 0.38/' "$(excluded sda)"
	erased "$n" false
done

say "a disk that an inventory lists is not counted twice"
sed "/excluded/d; s,2026/12/01,2026/12/02,; $(sata sda); s/S4TSTX11/S3TSTX11/" "$WORK/11.log" \
	>"$WORK/again.log"
exits 0 trac alpha import "$WORK/again.log"
erased 11 true

say "a desktop computer keeps its excluded disk when the wipe of the other one is accepted"
exits 0 trac alpha record received serial=5CG8TSTX12 maker=HP origin=external donor_type=company \
	date=2026-11-02
sed 's/TSTX09/TSTX12/; s/\(chassis-type *=\).*/\1 Tower/' "$WORK/09.log" >"$WORK/12.log"
exits 65 trac alpha import "$WORK/12.log"
exits 0 trac alpha review --accept 1 device=5CG8TSTX12
erased 12 false

say "a disk without a serial number, or a RAID volume, is not taken for the disk that was wiped"
twin=$(sed -n 's,.*\(Found /dev/nvme\)0\(.*S/N=\).*,\11\2,p' "$WORK/01.log")
wipe 13 '' "$twin"
erased 13 false
wipe 14 '' 'Found /dev/sda,  ATA    , LOGICAL VOLUME,  500 GB, S/N=600508B1001C'
erased 14 false

say "a disk that nwipe was told to wipe, but did not find, is not erased"
wipe 15 '' 'Device /dev/sdb not found'
erased 15 false
check_all
