#!/usr/bin/env bash
# Import of what workshop tools write when identities are poor: several disks behind
# one dock, a wipe told by two files, serials that tools cut, machines without a
# serial. What contradicts is never one disk, and never "erased".
# area: import
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
confirming not_arrived
export TZ=UTC

make_authority
make_node workshop alpha --commune 31555
start alpha

# imported EXIT PATH...: trac import --json must exit with that code; the output is in $WORK/out
imported() {
	local code=$1 got=0
	shift
	trac alpha import --json "$@" >"$WORK/out" 2>"$WORK/err" || got=$?
	[ "$got" = "$code" ] || fail "import ${*}: exit $got, not $code: $(cat "$WORK/err" "$WORK/out")"
}
number() { tr -d ' \n' <"$WORK/out" | sed -n "s/.*[,{]\"$1\":\([0-9]*\).*/\1/p"; }
is() { [ "$(number "$1")" = "$2" ] || fail "$1 is $(number "$1"), not $2: $(cat "$WORK/out")"; }
said() { grep -q -- "$1" "$WORK/out" || fail "not said: $1; but: $(cat "$WORK/out")"; }
shown() { trac alpha show --detail "$1" >"$WORK/out" || fail "nothing is shown of $1"; }

# wipe DAY NAME MODEL SERIAL BYTES STATUS: a log of nwipe 0.34
wipe() {
	local at="[2026/03/$1 10:00:00]  notice:" bad=0 mark=' '
	[ "$6" = ' Erased ' ] || { bad=2 mark='!'; }
	cat <<-END
		$at Found /dev/$2, ATA, $3, 1 GB, S/N=$4
		$at   banner   = nwipe 0.34
		$at   verify   = 1 (last pass)
		$at /dev/$2, sect/blk/dev 512/4096/$5
		$at Invoking method 'PRNG Stream' on /dev/$2
		$at Starting pass 1/1, round 1/1, on /dev/$2
		$at $5 bytes written to /dev/$2
		$at Finished pass 1/1, round 1/1, on /dev/$2
		$at Finished final round 1 of 1 on /dev/$2

		***** Error Summary *****
		!   Device | Pass Errors | Verifications Errors | Fdatasync I\\O Errors
		-----
		$mark      $2 | $bad | 0 | 0
		*****

		***** Drive Status *****
		!   Device | Status | Thru-put | HH:MM:SS | Model/Serial Number
		-----
		$mark      $2 |$6| 90 MB/s | 01:30:00 | $3/$4
		-----
		[2026/03/$1 12:00:00] Total Throughput 90 MB/s, PRNG Stream, 1R+B+VL
		*****
	END
}

# board SERIAL UUID: what dmidecode writes of an OptiPlex
board() {
	printf 'SMBIOS 2.8 present.\n\nHandle 0x0001, DMI type 1, 27 bytes\nSystem Information\n'
	printf '\tManufacturer: Dell Inc.\n\tProduct Name: OptiPlex 5040\n'
	printf '\tSerial Number: %s\n\tUUID: %s\n\n' "$1" "$2"
}

# disk MODEL SERIAL BYTES: what smartctl -j writes of it
disk() {
	printf '{"smartctl": {}, "device": {"name": "/dev/sda", "protocol": "ATA"}, "model_name": '
	printf '"%s", "serial_number": "%s", "user_capacity": {"bytes": %s}}\n' "$@"
}

say "two disks behind one dock are two, and the one that failed is not erased"
mkdir -p "$WORK/dock/monday" "$WORK/dock/tuesday"
wipe 02 sdb 'TOSHIBA MG04ACA4' 201601DOCK51 4000787030016 '-FAILED-' >"$WORK/dock/monday/log"
wipe 03 sdb 'ST3250318AS' 201601DOCK51 250059350016 ' Erased ' >"$WORK/dock/tuesday/log"
imported 65 "$WORK/dock"
is recorded 1
said 'two disks report the serial number 201601DOCK51: .*MG04ACA4 (4 TB).*ST3250318AS (250.1 GB)'
LANG=C.UTF-8 LANGUAGE=fr trac alpha review >"$WORK/out"
said '250,1.Go'
trac alpha review --accept 1 >/dev/null
status=0
trac alpha review --accept 2 2>"$WORK/out" || status=$?
[ "$status" = 65 ] || fail "the success of another disk is accepted: exit $status"
said 'medium.serial=... is missing'
trac alpha review --accept 2 medium.serial=9VMTEST51 >/dev/null
shown 201601DOCK51
said '^disk 201601DOCK51 (unknown type, 4 TB)'
said 'now .*erasure failed'
grep -q 'now .* erased ' "$WORK/out" && fail "the disk that failed is erased: $(cat "$WORK/out")"

say "a serial that nwipe cut is that of the disk that smartctl names"
mkdir "$WORK/sas"
board 5K1LSAS 4c4c4544-004b-3110-804c-b5c04f534153 >"$WORK/sas/dmi"
disk 'HGST HUS726040AL5210' '001718PTEST5        K4TEST5B' 4000787030016 >"$WORK/sas/smart"
wipe 04 sda 'HUS726040AL5210' '001718PTEST5' 4000787030016 ' Erased ' >"$WORK/sas/log"
imported 0 --date 2026-03-01 "$WORK/sas"
is recorded 2
shown 5K1LSAS
said 'data: erased'

say "one wipe told by two files is one event"
mkdir "$WORK/twice"
board 6K1LTWO 4c4c4544-004b-3110-804c-b6c04f54574f >"$WORK/twice/dmi"
disk 'ST3500413AS' Z2ATEST61 500107862016 >"$WORK/twice/smart"
wipe 05 sda 'ST3500413AS' Z2ATEST61 500107862016 ' Erased ' >"$WORK/twice/nwipe.log"
{ echo 'nwipe is started'; cat "$WORK/twice/nwipe.log"; } >"$WORK/twice/nwipe.stdout"
imported 0 --date 2026-03-01 "$WORK/twice"
is recorded 2
mkdir "$WORK/later"
{ echo; cat "$WORK/twice/nwipe.log"; } >"$WORK/later/copy"
imported 0 "$WORK/later"
is recorded 0

say "a machine without a serial is one device in all events that name its UUID"
mkdir "$WORK/none"
uuid=a3f0c1d2-11e7-4b60-9d3a-0c9d92c5e773
board 'To be filled by O.E.M.' "$uuid" >"$WORK/none/dmi"
disk 'WDC WD5003ABYZ' WMAYTEST73 500107862016 >"$WORK/none/smart"
imported 0 --date 2026-03-01 "$WORK/none"
mkdir "$WORK/wiped"
wipe 06 sda 'WDC WD5003ABYZ' WMAYTEST73 500107862016 ' Erased ' >"$WORK/wiped/log"
imported 0 "$WORK/wiped"
trac alpha record --quiet audited uuid="D2C1F0A3-E711-604B-9D3A-0C9D92C5E773" decision=reuse
shown "$uuid"
[ "$(grep -c '^device:' "$WORK/out")" = 1 ] || fail "not one device: $(cat "$WORK/out")"
said 'state: audited; data: erased'

say "a UUID that another model has, too, waits"
mkdir "$WORK/series"
board None "$uuid" | sed 's/OptiPlex 5040/Wyse 3040/' >"$WORK/series/dmi"
imported 65 --date 2026-03-01 "$WORK/series"
said 'the models OptiPlex 5040 and Wyse 3040, both report'

say "machines that give one serial and are not one wait"
mkdir -p "$WORK/shared/"{1,2}
board SH4REDTST 4c4c4544-004b-3110-804c-b8c04f534801 >"$WORK/shared/1/dmi"
board SH4REDTST 4c4c4544-004b-3110-804c-b8c04f534802 >"$WORK/shared/2/dmi"
imported 65 --date 2026-03-01 "$WORK/shared"
is recorded 0
said 'two machines report the serial number SH4REDTST'

say "a stick as it is: photos in one line, and nothing to decide"
mkdir -p "$WORK/stick/System Volume Information"
board 7K1LSTK 4c4c4544-004b-3110-804c-b7c04f53544b >"$WORK/stick/pc"
printf '\377\330\377\340photo' >"$WORK/stick/IMG_1.jpg"
printf '\211PNG\r\n\032\nphoto' >"$WORK/stick/IMG_2"
for name in Thumbs.db DESKTOP.INI "~\$list.ods" 'System Volume Information/x'; do
	echo x >"$WORK/stick/$name"
done
: >"$WORK/stick/nothing"
trac alpha import --date 2026-03-01 "$WORK/stick" >"$WORK/out" || fail "$(cat "$WORK/out")"
said 'files skipped.*: 3'
grep -q 'IMG_1\|Thumbs\|INI\|list' "$WORK/out" && fail "each has a line: $(cat "$WORK/out")"

say "a workshop that is not admitted yet records and reviews all the same"
next_port
trac young init workshop --name young --commune 31555 --authority "$VKEY" \
	--peer "${JOIN%@*}@127.0.0.1:$PORT" >/dev/null
start young
mkdir "$WORK/young.in"
wipe 07 sda 'WDC WD1600AAJS' WCAVTEST81 160041885696 ' Erased ' >"$WORK/young.in/log"
status=0
trac young import "$WORK/young.in" >"$WORK/out" 2>&1 || status=$?
[ "$status" = 65 ] || fail "import before the admission: exit $status"
said 'the disk WCAVTEST81 is not in any known device'

check_all
