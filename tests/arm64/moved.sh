#!/usr/bin/env bash
# A network with two nodes in one archive, to be moved between machines.
# usage: moved.sh make FILE   creates it with 3,000 events, stops it and writes the archive
#        moved.sh use FILE    checks, starts, backs up, restores and repairs it
set -euo pipefail
job=$1 file=$(realpath "$2")
cd "$(dirname "$0")/../.."
. tests/net/lib.sh

# records PREFIX COUNT: records that many events
records() {
	seq -f "{\"kind\":\"stocked\",\"serial\":\"$1%05.0f\",\"maker\":\"HP\",\"place\":\"shop\",\
\"date\":\"2025-03-05T10:00:00Z\",\"commune\":\"31555\"}" 1 "$2" |
		trac alpha record --quiet -
}
is_whole() {
	trac "$1" store check >"$WORK/out" || fail "store check of $1: $(cat "$WORK/out")"
}

if [ "$job" = make ]; then
	make_authority
	make_node workshop alpha
	start alpha
	records MADE 3000
	wait_for 60 "the authority holds all" field_is authority entries 3000
	stop alpha
	stop authority
	tar -C "$WORK" -cf "$file" .
	exit
fi

tar -C "$WORK" -xf "$file"
is_whole authority
is_whole alpha

say "it starts, and goes on"
start authority
start alpha
records MORE 200
wait_for 60 "the authority holds the new ones" field_is authority entries 3200
for serial in MADE00001 MADE03000 MORE00200; do
	trac authority show "$serial" --json >"$WORK/out" || fail "$serial is not found"
	grep -q '"stocked"' "$WORK/out" || fail "$serial: $(cat "$WORK/out")"
done

say "a backup, restored"
trac alpha backup "$WORK/saved" >"$WORK/out" || fail "$(cat "$WORK/out")"
stop alpha
mv "$WORK/alpha/keys" "$WORK/keys"
rm -r "$WORK/alpha"
trac alpha restore --from "$WORK/saved" --keys "$WORK/keys" >"$WORK/out" || fail "$(cat "$WORK/out")"
start alpha
records LAST 5
wait_for 60 "it goes on behind" field_is authority entries 3205

say "one bit of an entry is wrong: repaired, and fetched again"
stop authority
data=$WORK/authority/store/data.mdb
grep -abo MADE02000..HP "$data" | cut -d: -f1 | while read -r at; do
	printf X | dd of="$data" bs=1 seek="$at" conv=notrunc status=none
done
if trac authority store check >"$WORK/out" 2>&1; then fail "the damage is not seen"; fi
trac authority store repair --yes >"$WORK/out" || fail "$(cat "$WORK/out")"
is_whole authority
start authority
wait_for 60 "the gap is filled" field_is authority entries 3205
stop authority
stop alpha
check_all
