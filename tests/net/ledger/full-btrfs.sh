#!/usr/bin/env bash
# A full btrfs: every write there needs new blocks, even one to the lock file.
# This must not be reported as damage, and with space again all data is there.
# area: ledger
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
confirming not_arrived

PATH=$PATH:/usr/sbin:/sbin
DISK=$WORK/authority   # the home is the whole disk
mkdir "$DISK"
truncate -s 120M "$WORK/image"
if ! mkfs.btrfs -q "$WORK/image" >"$WORK/out" 2>&1 || ! mount -o loop "$WORK/image" "$DISK" 2>/dev/null; then
	say "not possible: a btrfs of its own needs root, btrfs-progs and a kernel that knows it"
	exit 0
fi
trap 'umount -l "$DISK"; cleanup' EXIT
chmod 700 "$DISK"

records() {
	seq -f "{\"kind\":\"stocked\",\"serial\":\"$1%05.0f\",\"maker\":\"HP\",\"place\":\"shop\",\
\"date\":\"2025-03-05T10:00:00Z\",\"commune\":\"31555\"}" 1 "$2" | trac authority record --quiet -
}
# fills the disk to the last block, including reserved blocks that are not written yet
fill() {
	local part
	for part in {1..200}; do
		if ! head -c 65536 /dev/zero >"$DISK/fill-$part"; then sync -f "$DISK"; fi
		head -c 4096 /dev/zero >"$DISK/last-$part" || true
	done 2>/dev/null
	head -c 200M /dev/zero >"$DISK/fill" 2>/dev/null || true
	sync -f "$DISK"
	for part in {1..50}; do head -c 4096 /dev/zero >"$DISK/rest-$part" || true; done 2>/dev/null
	if head -c 65536 /dev/zero >"$DISK/more" 2>/dev/null; then fail "the disk is not full"; fi
}
empty() {
	rm -f "$DISK"/{fill,last,rest,more}*
	sync -f "$DISK"
}
# full_or_good COMMAND...: depending on the kernel, the command works or reports a full disk
full_or_good() {
	local got=0
	"$@" >"$WORK/out" 2>&1 || got=$?
	if [ "$got" = 0 ]; then return; fi
	[ "$got" = 73 ] || fail "$*: exit $got: $(cat "$WORK/out")"
	grep -q "room" "$WORK/out" || fail "$*: $(cat "$WORK/out")"
}
verbs() {
	full_or_good trac authority store check
	full_or_good trac authority backup "$WORK/saved-$1"
	full_or_good trac authority log export "$WORK/exported-$1"
	full_or_good trac authority store repair --yes
}

make_authority
records AB1 300
data=$WORK/authority/store/data.mdb

say "it fills while tracd runs"
fill
full_or_good trac authority store check
full_or_good trac authority backup "$WORK/saved-live"
got=0
trac authority record --kind stocked serial=AB200001 maker=HP place=shop date=2025-03-05 \
	commune=31555 >"$WORK/out" 2>&1 || got=$?
[ "$got" = 73 ] || [ "$got" = 69 ] || fail "recorded on a full disk: exit $got: $(cat "$WORK/out")"
if kill -0 "$(pid_of authority)" 2>/dev/null; then
	field_is authority entries 300 || fail "a node on a full disk does not answer"
	stop authority
else
	got=0
	wait "$(pid_of authority)" || got=$?
	[ "$got" = 73 ] || fail "tracd ended with $got, not for lack of room"
fi

say "it is full before they start"
cp "$data" "$WORK/before"
verbs prepared
cmp "$data" "$WORK/before" || fail "the store was changed"

say "so it is with the file of locks that the released version left"
empty
lock=$WORK/authority/store/lock.mdb
cp --reflink=never "$lock" "$lock.plain" && mv "$lock.plain" "$lock"
sync -f "$DISK"
fill
verbs released
cmp "$data" "$WORK/before" || fail "the store was changed"
"$BIN/tracd" --home "$WORK/authority" 2>"$WORK/out" &
pid=$!
PIDS+=("$pid")
has_decided() { trac authority status || ! kill -0 "$pid"; }
wait_for 20 "it answers, or has ended" has_decided
kill "$pid" 2>/dev/null || true
got=0
wait "$pid" || got=$?
[ "$got" = 73 ] || [ "$got" = 0 ] || fail "tracd: exit $got: $(cat "$WORK/out")"
! grep "repair\|trac restore" "$WORK/out" || fail "bad advice for a whole store"

say "with room again all is there"
empty
start authority
field_is authority entries 300 || fail "entries are missing"
records AB3 10
field_is authority entries 310 || fail "nothing is recorded any more"
stop authority
trac authority store check --quiet || fail "the store is not whole"

say "nor is a disk of another kind taken for a damaged store: nothing is left for the file of locks"
mkdir "$WORK/small"
mount -t tmpfs -o size=4m,mode=700 none "$WORK/small"
trap 'umount -l "$DISK" "$WORK/small"; cleanup' EXIT
cp -a "$WORK/authority/." "$WORK/small"
rm "$WORK/small/store/lock.mdb"
truncate -s 32896 "$WORK/small/store/lock.mdb"
head -c 4M /dev/zero >"$WORK/small/fill" 2>/dev/null || true
got=0
trac authority --home "$WORK/small" store check >"$WORK/out" 2>&1 || got=$?
[ "$got" = 73 ] || fail "exit $got: $(cat "$WORK/out")"
grep -q "Free some space" "$WORK/out" || fail "$(cat "$WORK/out")"
