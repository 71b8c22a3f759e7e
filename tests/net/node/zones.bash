# shellcheck shell=bash
# Files with local times, and a workshop that imports them.

sed 's,2026/11/22 22:,2026/07/22 09:,; s/Sun Nov 22 22:\(.*\) UTC/Wed Jul 22 09:\1 CEST/' \
	tests/vectors/bench/erasure/nwipe033-sda-dodshort.log >"$WORK/wipe.log"
# The second time is just before the change to summer time.
printf '%s\n' kind,date,serial,maker,place 'stocked,22/07/2026 10:30,5CG8ZONE01,HP,shop' \
	'stocked,29/03/2026 01:30,5CG8ZONE02,HP,shop' >"$WORK/times.csv"
printf '%s\n' kind,serial,maker,place stocked,5CG8ZONE03,HP,shop >"$WORK/undated.csv"
touch -d 2026-07-23T08:00Z "$WORK/undated.csv"

# workshop NAME COMMUNE
workshop() {
	trac "$1" init standalone --name "$1" --commune "$2" >/dev/null
	start "$1"
	exits 0 trac "$1" record received PC0TEST7 maker=Lenovo donor=21310555400017 \
		donor_type=company date=2026-07-20
}
import_all() {
	exits 0 trac "$1" import --own-disks "$WORK/wipe.log" "${@:2}"
	exits 0 trac "$1" import "$WORK/times.csv" --date-order day-first </dev/null
	exits 0 trac "$1" import "$WORK/undated.csv" --date mtime </dev/null
}
