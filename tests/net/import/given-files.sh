#!/usr/bin/env bash
# Folders of files as workshops have them, each with the result that is right (its README): they lie
# beside the repository, or where TRAC_CASES says. Each is read right, or waits for its true reason.
# area: import
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
confirming similar_number
cases=$(cd "${TRAC_CASES:-../shared/data/cases}" 2>/dev/null && pwd) || {
	echo "missing: ../shared/data/cases"
	exit 0
}
export TZ=Europe/Paris COLUMNS=100

make_authority
make_node workshop alpha --commune 31254
start alpha

# import EXIT ARGUMENT...: trac import of files of the case must exit with that code
import() {
	local code=$1 got=0
	shift
	(cd "$folder" && trac alpha import "$@") >"$WORK/out" 2>&1 </dev/null || got=$?
	[ "$got" = "$code" ] || fail "import $*: exit $got, not $code: $(cat "$WORK/out")"
}
output_has() { grep -qF -- "$1" "$WORK/out" || fail "$folder: no \"$1\" in: $(cat "$WORK/out")"; }
has() {
	trac alpha show --json "$1" >"$WORK/show" || fail "nothing is shown of $1"
	grep -q -- "$2" "$WORK/show" || fail "$1 has no $2: $(cat "$WORK/show")"
}
hasnt() { if trac alpha show "$1" >/dev/null 2>&1; then fail "$1 is recorded"; fi; }
# accept FILE WORD...: accepts what waits of that file
accept() {
	local number
	number=$(trac alpha review | sed -n "s/^ *\([0-9]*\) .*$1.*/\1/p" | head -n 1)
	trac alpha review --accept "$number" "${@:2}" >"$WORK/out" 2>&1 || fail "$1: $(cat "$WORK/out")"
}

for folder in "$cases"/*/; do
	name=$(basename "$folder")
	say "$name"
	case $name in
	android-imei)
		import 0 --date 2026-11-20 1 2
		has 352094100000048 '"smartphone"'
		has 352094100000055 352094100000048
		has 352094100000063 '"SM-A515F"'
		;;
	autopilot-hash)
		printf '%s\n' kind=received donor_type=company >"$WORK/map"
		import 0 --map "$WORK/map" --date 2026-11-20 AutopilotHWID.csv
		has 5CG9TSTAP1 '"received"'
		;;
	blancco)
		import 65 .
		has 5CG8TSTBL1 '"data": "erased"'
		has 5CG8TSTBL2 '"data": "failed"'
		output_has 'Blancco CSV 2 wipes need review'
		hasnt 5CG8TSTBL4
		import 0 --own-disks blancco.csv
		has 5CG8TSTBL3 '"data": "erased"'
		has 5CG8TSTBL4 '"data": "failed"'
		accept KillDisk
		has Z2ATSTKD1 '"verified_percent": 10'
		;;
	board-replaced)
		import 0 --date 2026-11-01 1
		import 65 --date 2026-11-21 2
		output_has 'same chassis serial number as the known device PF0TSTMB'
		;;
	disk-list-as-devices)
		import 65 --date 2026-11-20 --map r.map disques.csv
		output_has 'looks like a disk'
		hasnt W62TSTPD3
		;;
	dock-serial-equal-disks)
		import 65 1
		accept lundi serial=5CG8TSTDO1 maker=HP
		import 65 2
		output_has 'was read through USB'
		has 5CG8TSTDO1 '"data": "failed"'
		;;
	ereuse-of-today)
		import 65 --date 2026-11-12 .
		has 5CG8TSTWB1 Z2ATSTWB1
		accept Z2ATSTUS1 date=2026-11-12
		has Z2ATSTUS1 '"result": "failure"'
		accept Z2ATSTUS2 date=2026-11-12
		has Z2ATSTUS2 '"result": "success"'
		printf '%s\n' kind=received donor_type=company >"$WORK/map"
		import 0 --map "$WORK/map" --date 2026-11-20 export.csv
		has 5CG8TSTDH1 'EliteBook 840'
		;;
	folder-again-without-date)
		import 65 --date 2026-11-20 .        # the README waits
		import 65 .
		output_has 'with nothing new: 4'
		output_has ': trac show 5CG8TSTGR2'
		;;
	fwupd-json)
		import 65 --date 2026-11-20 .
		output_has 'fwupd.json unknown as'
		has PF0TSTFW identified
		;;
	hdparm-and-erase)
		import 65 --date 2026-11-20 .
		output_has '(method: SECURITY_ERASE), but gives too few details'
		has 5CG8TST0H1 BTLA0TST0002256
		;;
	hp-family-as-serial)
		import 0 --date 2026-11-01 pc1
		import 0 --date 2026-11-20 pc2
		has A1B2C3D4-1111-11E7-9C43-BC0000E60001 identified
		if grep -qi BC0000E60002 "$WORK/show"; then fail "one device of two"; fi
		;;
	nwipe-sanitize)
		import 0 --own-disks nwipe_log.txt
		output_has 'events: 1 newly recorded'
		;;
	nwipe-verify-died)
		import 0 --own-disks nwipe.log
		has Z2ATST03 '"result": "failure"'
		;;
	typed-then-inventory)
		import 0 --map r.map typed.csv
		import 65 --date 2026-11-14 dmidecode.txt
		output_has 'resembles 5CG8TST0TZ, which was typed by hand'
		;;
	xml-ansi)
		import 65 --date 2026-11-20 .        # the README waits
		output_has 'events: 1 newly recorded'
		has 5CG6TSTVX 'HP EliteBook 850 G3 Foë Mäsä-Guçfâsî'
		;;
	*) fail "nobody has said here what is right for $folder" ;;
	esac
done

check_all
