#!/usr/bin/env bash
# A backup to another disk works from a full or read-only disk, also with tracd stopped. It has the
# events and private data of the journal, and the next backup may replace it.
# area: backup
# cost: light
. "$(dirname "$0")/../begin.bash"
enter_namespaces --map-root-user --mount
. tests/net/ledger/journal.bash
confirming never_received

mkdir "$WORK/disk"
mount -t tmpfs -o size=16m none "$WORK/disk"
fill() { cat /dev/zero >>"$WORK/disk/filler" 2>/dev/null || true; }
shop=disk/shop
# backs_up EVENTS: each of them is a hand-over
backs_up() {
	assert_json ".own_entries == $1 and .private.recipients == $1 and .left_out == []" \
		trac $shop backup "$WORK/backup" --json
	[ -z "$(find "$WORK" -name 'private.db.part*')" ] || fail "a temporary file remains"
}
trac $shop init standalone --name shop --commune 31555 >/dev/null
start_holding $shop
give $shop 5CG1000001 "Ines Faure"
commit $shop
give $shop 5CG1000002 "Paul Morel" lot="dupont 12"
crash $shop

say "a full disk, also without the files that readers write"
fill
backs_up 2
rm -f "$WORK/$shop"/{store/lock.mdb,bench/private.db-shm}
fill
backs_up 2

say "a read-only disk"
rm "$WORK/disk/filler"
start_holding $shop
give $shop 5CG1000003 "Lea Roux"
crash $shop
wait_for 20 "the disk is read-only" mount -o remount,bind,ro "$WORK/disk"
backs_up 3
mount -o remount,bind,rw "$WORK/disk"
rm -f "$WORK/$shop/bench/private.db-shm"
mount -o remount,bind,ro "$WORK/disk"
backs_up 3

say "the backup is restored, and its recipients can be erased"
trac copy restore --from "$WORK/backup" --keys "$WORK/$shop/keys" >/dev/null
start copy
has_once copy 5CG1000002 "Paul Morel"
has_once copy 5CG1000003 "Lea Roux"
exits 0 trac copy privacy erase --name "Lea Roux" --yes
stop copy
start copy
! prints Roux trac copy household 5CG1000003 || fail "the name is back"
stop copy
check_all
umount -l "$WORK/disk"
