#!/usr/bin/env bash
# Erased is only what was: what logs complain of, adapters that give their own serial, disks that
# come back from users.
# area: import
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
confirming never_received not_arrived
export TZ=Europe/Paris COLUMNS=100

make_authority
make_node workshop alpha --commune 31254
start alpha

imported() {
	local words=$1
	shift
	trac alpha import "$@" >"$WORK/out" 2>&1 </dev/null || true
	grep -qF -- "$words" "$WORK/out" || fail "import $*: no \"$words\" in: $(cat "$WORK/out")"
}
history_has() {
	trac alpha show "$1" >"$WORK/shown" || fail "nothing is shown of $1"
	grep -qF -- "$2" "$WORK/shown" || fail "$1: no \"$2\" in: $(cat "$WORK/shown")"
}
accept() { trac alpha review --accept "$@" >"$WORK/out" 2>&1 </dev/null; }

# wipe FILE DAY DEVICE BUS SERIAL STATUS LINE...: a log of nwipe, with more lines before its tables
wipe() {
	local file=$1 at="2026/11/$2 11:00:01" name=$3 bus=$4 serial=$5 status=$6 errors=0 mark=' '
	shift 6
	if [ "$status" != " Erased " ]; then errors=7 mark='!'; fi
	mkdir -p "$(dirname "$file")"
	cat >"$file" <<-END
		[$at]    info: nwipe 0.36
		[$at]  notice: Found /dev/$name,  $bus, ST500LM021-1KJ15, 500 GB, S/N=$serial
		[$at]  notice:   verify   = 1 (last pass)
		[$at]  notice: /dev/$name has serial number $serial
		[$at]  notice: /dev/$name, sect/blk/dev 512/4096/500107862016
		[$at]  notice: Invoking method 'PRNG Stream' on /dev/$name
		[$at]  notice: Finished final round 1 of 1 on /dev/$name
		$(printf '%s\n' "$@")
		******************************** Error Summary *********************************
		!   Device | Pass Errors | Verifications Errors | Fdatasync I\\O Errors
		--------------------------------------------------------------------------------
		$mark      $name |           $errors |                    0 |                    0
		********************************************************************************
		********************************* Drive Status *********************************
		!   Device | Status | Thru-put | HH:MM:SS | Model/Serial Number
		--------------------------------------------------------------------------------
		$mark      $name |$status| 120 MB/s | 02:00:00 | ST500LM021-1KJ15/$serial
		--------------------------------------------------------------------------------
		[$at] Total Throughput 120 MB/s, PRNG Stream, 1R+B+VL
	END
}

say "a wipe counts as one, unless a line of the log complains, or it was of a partition"
wipe "$WORK/good/log" 10 sda ATA W62TST01 " Erased "
wipe "$WORK/dead/log" 10 sda ATA W62TST02 " Erased " \
	"[2026/11/10 11:00:01]   error: Nwipe exited with fatal errors on device = /dev/sda"
wipe "$WORK/part/log" 10 sda1 ATA W62TST03 " Erased "
n=0
for log in good dead part; do
	n=$((n + 1))
	imported ', 1 needing your attention' "$WORK/$log"
	accept $n "serial=5CG8TSTD0$n" maker=HP || fail "$(cat "$WORK/out")"
done
history_has 5CG8TSTD01 "W62TST01: erased on 2026-11-10"
history_has 5CG8TSTD02 "DATA ON IT: the wipe failed"
history_has 5CG8TSTD03 "DATA ON IT"

say "another disk in the same dock does not make the first one empty"
wipe "$WORK/monday/log" 09 sdb USB 152D00539000 "-FAILED-"
wipe "$WORK/tuesday/log" 10 sdb USB 152D00539000 " Erased "
imported ', 1 needing your attention' "$WORK/monday"
accept 4 serial=5CG8TSTDO1 maker=HP || fail "$(cat "$WORK/out")"
imported 'was read through USB' "$WORK/tuesday"
! accept 5 serial=5CG8TSTDO2 maker=HP || fail "one disk is in two laptops"
accept 5 serial=5CG8TSTDO2 maker=HP medium.serial=W62TST99 || fail "$(cat "$WORK/out")"
history_has 5CG8TSTDO1 "DATA ON IT: the wipe failed"
history_has 5CG8TSTDO2 "W62TST99: erased on"

say "an erasure in other words is told, and recorded by a person"
mkdir "$WORK/menu"
printf '[2026/11/15 14:00:00] %s\n' "   info: nwipe 0.43" \
	" notice: Found /dev/nvme0n1,  NVME, SAMSUNG MZVLB256, 256 GB, S/N=S41GTST04123" \
	"   info: /dev/nvme0: SANITIZE action 'Crypto Erase' has completed." >"$WORK/menu/log"
imported 'wipe of the disk S41GTST04123 (method: ' "$WORK/menu"

say "a disk that left with its laptop is not empty in another one"
device() {
	cat >"$WORK/$1.json" <<-END
		{"id": "pc", "class": "system", "vendor": "HP", "product": "EliteBook 840",
		"serial": "$1", "configuration": {"uuid": "4c4c4544-0054-5310-8054-b7c04f58$2"},
		"children": [{"id": "disk", "class": "disk", "businfo": "scsi@0:0.0.0",
		"logicalname": "/dev/sda", "vendor": "Samsung", "product": "SAMSUNG MZ7LN256",
		"serial": "$3", "size": 256060514304}]}
	END
}
record() { trac alpha record --quiet "$@"; }
device 5CG8TSTM01 0001 S21HNX000001
device 5CG8TSTM02 0002 S21HNX000001
imported 'is also listed in the inventory of HP EliteBook 840 5CG8TSTM0' \
	--date 2026-03-02 "$WORK"/5CG8TSTM0{1,2}.json
imported 'events: 1 newly recorded' --date 2026-03-02 "$WORK/5CG8TSTM01.json"
record data_erased serial=5CG8TSTM01 maker=HP medium=S21HNX000001:ssd level=clear tool=nwipe \
	technique=overwrite verification=full result=success date=2026-03-03
history_has 5CG8TSTM01 "S21HNX000001: erased on"
record made_available serial=5CG8TSTM01 maker=HP mode=donation recipient_type=final_user \
	public=low_income department=31 date=2026-03-05
imported 'events: 1 newly recorded' --date 2026-06-02 "$WORK/5CG8TSTM02.json"
history_has 5CG8TSTM02 "S21HNX000001: NO VALID WIPE"
check_all
