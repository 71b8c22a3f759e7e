#!/usr/bin/env bash
# A store with flipped bits is repaired, and the missing entries come from the
# network. A backup made during an import can be restored elsewhere, and its
# events are found.
# area: ledger
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
confirming not_arrived

# records NAME PREFIX COUNT: records that many events
records() {
	seq -f "{\"kind\":\"stocked\",\"serial\":\"$2%05.0f\",\"maker\":\"HP\",\"place\":\"shop\",\
\"date\":\"2025-03-05T10:00:00Z\",\"commune\":\"31555\"}" 1 "$3" |
		trac "$1" record --quiet -
}
# flip FILE SERIAL: flips one bit of the serial in each copy of its entry
flip() {
	local at byte found=
	while read -r at; do
		found=1
		byte=$(od -An -tu1 -j "$at" -N 1 "$1")
		printf '%b' "\\x$(printf %x $((byte ^ 1)))" |
			dd of="$1" bs=1 seek="$at" conv=notrunc status=none
	done < <(grep -abo "$2..HP" "$1" | cut -d: -f1)
	[ "$found" ] || fail "no entry of $2 in $1"
}
data() { printf '%s/store/data.mdb' "$WORK/$1"; }
is_clean() { trac "$1" store check --quiet >/dev/null; }
found() { grep -q '"stocked"' <(trac "$1" show "$2" --json); }

make_authority
make_node workshop alpha
start alpha
make_node workshop beta
start beta
records alpha ALPHA 600
records beta BETA 300
wait_for 30 "the authority holds all" field_is authority entries 900

say "a foreign entry of the authority's store"
stop authority
flip "$(data authority)" ALPHA00300
refused 2 "run: trac store repair" trac authority store check
! grep -e --rebuild "$WORK"/{out,err} || fail "a rebuild cannot repair a log"
refused 2 "add --yes" trac authority store repair
grep -q "alpha is damaged: .* keeps [0-9]* of its 600 " "$WORK/out" || fail "$(cat "$WORK/out")"
trac authority store repair --yes >"$WORK/out" || fail "$(cat "$WORK/out")"
[ -s "$WORK/authority/store/aside/data-1.mdb" ] || fail "the damaged file is not kept"
is_clean authority || fail "the repaired store is not clean"
start authority
[ "$(field authority entries)" -lt 900 ] || wait_for 1 "fetched" field_is authority entries 900
wait_for 30 "the gap is filled" field_is authority entries 900
wait_for 10 "what was damaged is found" found authority ALPHA00300

say "an own entry, published: it comes back under the own signature"
stop alpha
flip "$(data alpha)" ALPHA00100
refused 2 "add --yes" trac alpha store repair
trac alpha store repair --yes >"$WORK/out" || fail "$(cat "$WORK/out")"
grep -q "fetch the rest of the signed log" "$WORK/out" || fail "$(cat "$WORK/out")"
start alpha
records alpha GAMMA 5
wait_for 40 "the own log is whole, and goes on" field_is alpha published_size 605
wait_for 20 "the authority has it" field_is authority entries 905
found alpha ALPHA00100 || fail "the event is not found"
stop alpha
is_clean alpha || fail "alpha is not clean"
[ "$(trac alpha store check --json | tr ',' '\n' | sed -n 's/.*"bad": //p')" = 0 ] || fail "bad"
start alpha

say "a backup while an import runs"
{
	echo "kind,date,serial,maker,place,commune"
	seq -f "stocked,2025-03-05T10:00:00Z,DELTA%06.0f,Dell,shop,31555" 1 30000
} >"$WORK/many.csv"
trac alpha import --quiet "$WORK/many.csv" &
import=$!
more() { [ "$(field alpha own_size)" -gt 2000 ]; }
wait_for 30 "the import runs" more
trac alpha backup "$WORK/saved" >"$WORK/out" || fail "$(cat "$WORK/out")"
wait "$import" || fail "the import failed"
held=$(sed -n 's/.* \([0-9]*\) of them from this node.*/\1/p' <(tr -d ',' <"$WORK/out"))
[ "$held" -gt 600 ] || fail "the backup holds $held"
cp -a "$WORK/saved" "$WORK/early"
trac alpha backup "$WORK/saved" >/dev/null

say "what is larger or of another node is not replaced"
refused 77 "of another node, alpha" trac beta backup "$WORK/saved"
refused 77 "is inside the database directory of a node" trac beta backup "$WORK/alpha/store"
refused 77 "is inside the database directory of a node" trac alpha backup "$WORK/alpha/store"
refused 77 "is the data directory of a node" trac alpha backup "$WORK/alpha"
printf 'cut off' >"$WORK/saved/backup.sealed.new"
trac alpha backup "$WORK/saved" >/dev/null
[ ! -e "$WORK/saved/backup.sealed.new" ] || fail "what a crash left is there for ever"
wait_for 60 "the authority holds the import" field_is authority entries 30905
stop alpha
cp -a "$WORK/alpha/keys" "$WORK/keys"
write_code alpha
mv "$WORK/alpha" "$WORK/gone"

say "restored elsewhere"
refused 64 "recovery code" trac alpha restore --from "$WORK/early" </dev/null
refused 77 "never signed with" trac alpha restore --from "$WORK/early" --keys "$WORK/beta/keys" \
	--passphrase-file "$WORK/alpha.code"
[ ! -e "$WORK/alpha" ] || fail "a refused restore leaves something behind"
trac alpha restore --from "$WORK/early" --keys "$WORK/keys" >"$WORK/out" ||
	fail "$(cat "$WORK/out")"
refused 77 "never overwritten" trac alpha restore --from "$WORK/early" --keys "$WORK/keys"
refused 77 "cannot replace the backup" trac alpha backup "$WORK/saved"
start alpha
found alpha ALPHA00600 || fail "an event of the backup is not found"
wait_for 60 "what the backup lacks comes back" field_is alpha own_size 30605
records alpha OMEGA 3
wait_for 60 "it goes on behind" field_is alpha published_size 30608
for serial in ALPHA00001 GAMMA00005 DELTA000001 DELTA030000; do
	trac authority show "$serial" --json | grep -v '"verified\|"asked' >"$WORK/there"
	found alpha "$serial" || fail "$serial is not found"
done
wait_for 30 "the authority agrees" field_is authority entries 30908
stop alpha
stop beta
stop authority
check_all
