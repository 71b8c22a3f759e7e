#!/usr/bin/env bash
# A repair takes damaged entries from the last backup. If one is lost for good, references keep
# their events, and the devices that it may concern are not erased until a person has checked them.
# area: ledger
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
exec </dev/null

FAILED=5CG1000AA1 OTHER=8CC7654XYZ LATER=PF3QRS9876
# damage TEXT [REPLACEMENT]: overwrites the start of that text in the stopped store
damage() {
	local offset
	stop lac
	mapfile -t offsets < <(grep -abo "$1" "$WORK/lac/store/data.mdb" | cut -d: -f1)
	for offset in "${offsets[@]}"; do
		printf '%b' "${2:-X}" |
			dd of="$WORK/lac/store/data.mdb" bs=1 seek="$offset" conv=notrunc status=none
	done
	refused 2 'run: trac store repair' trac lac store check
}
repair() {
	assert_json "$1" trac lac store repair --yes --json "${@:2}"
	exits 0 trac lac store check
	start lac
}
references() {
	trac lac show "$1" --json | jq -c '[.devices[].events[] | [.reference, .kind]] | sort'
}
# accept SERIAL: undoes the failure that the repair has recorded
accept() {
	exits 0 trac lac undo --yes "$(trac lac show "$1" --json |
		jq -r '[.devices[].events[] | select(.kind == "data_erased")] | max_by(.index).reference')"
}
fail_wipe() { trac lac record -q wiped "$1" failed "tool=$2" date=2026-03-04; }

trac lac init standalone --name lac --commune 31555 >/dev/null
start lac
for serial in $FAILED $OTHER; do
	arrive lac "$serial" 02
	wipe lac "$serial" 03 success
done
fail_wipe $FAILED badblocks
trac lac backup -q "$WORK/days" --keep 7
arrive lac $LATER 05
before=$(references $LATER)

say "the backup has the damaged entry"
damage badblocks
repair '.lost == 0 and .from_backup == 1 and .suspended == 0'
data_is lac $FAILED failed
data_is lac $OTHER erased
[ "$(references $LATER)" = "$before" ] || fail "the references have changed"

say "a repair waits for the drive of the last backup"
damage badblocks
mv "$WORK/days" "$WORK/elsewhere"
refused 1 'Plug in its drive' trac lac store repair --yes
repair '.lost == 0' --backup "$WORK/elsewhere"

say "a lost entry suspends the wipe of its own device"
damage badblocks
repair '.lost == 1 and .suspended == 1' --backup none
data_is lac $FAILED failed
data_is lac $OTHER erased
[ "$(references $LATER)" = "$before" ] || fail "the references have changed"
trac lac record -q wiped $FAILED medium.type=other date=2026-03-06
data_is lac $FAILED erased

say "an unreadable one suspends every wipe, until a person has checked the disk"
trac lac backup -q "$WORK/days" --keep 7
trac lac record -q received 2UA0000ZZZ maker=HP donor_type=company
damage 2UA0000ZZZ '\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0'
repair '.lost == 1 and .suspended == 3'
data_is lac $FAILED failed
data_is lac $OTHER failed
accept $OTHER
data_is lac $OTHER erased

say "a name that was erased after the backup does not come back"
trac lac record -q --no-names received 2UA5550001 maker=HP donor_type=company "model=Pro Kerbrat"
trac lac backup -q "$WORK/days" --keep 7
trac lac privacy erase --name Kerbrat --yes >/dev/null
wait_for 30 "the erasure is complete" json_matches '.waiting == 0' trac lac erase --status --json
damage 2UA5550001
repair '.from_backup == 0'
! prints Kerbrat trac lac export events || fail "the name is back"
check_all
