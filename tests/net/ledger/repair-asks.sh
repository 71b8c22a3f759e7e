#!/usr/bin/env bash
# In a terminal, a repair that loses entries asks for confirmation even with
# --yes; without one, --yes is enough. A file without any usable data is never
# replaced by an empty store.
# area: ledger
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming not_arrived

DATA=$WORK/authority/store/data.mdb
# answer WORD: runs a repair in a terminal and types the word
answer() {
	printf '%s\n' "$1" | script -qec "'$BIN/trac' --home '$WORK/authority' store repair --yes" \
		/dev/null >"$WORK/out" 2>&1
}
output_has() { grep -q "$1" "$WORK/out" || fail "it says: $(cat "$WORK/out")"; }

make_authority
for i in 1 2 3; do
	trac authority record --quiet --kind stocked serial="SERIAL000$i" maker=HP place=shop \
		date=2025-03-05T10:00:00Z commune=31555
done
stop authority
rm "$WORK/authority/last-backup"
cp "$DATA" "$WORK/good"

say "an entry rots"
# pages that are free now may hold it, too
grep -abo "SERIAL0002..HP" "$DATA" | cut -d: -f1 | while read -r at; do
	printf I | dd of="$DATA" bs=1 seek=$((at + 12)) conv=notrunc status=none
done
cp "$DATA" "$WORK/rotten"
if answer n; then fail "a no is taken for a yes"; fi
output_has "has 4 entries, and the repaired one has 3"
output_has "nothing was changed"
cmp "$DATA" "$WORK/rotten" || fail "it was changed"
answer y || fail "$(cat "$WORK/out")"
output_has "that are lost: 1"
cp "$WORK/rotten" "$DATA"
trac authority store repair --yes --json </dev/null >"$WORK/out" || fail "$(cat "$WORK/out")"
output_has '"holds": 3'

say "nothing is left of it"
size=$(stat -c %s "$DATA")
truncate -s 0 "$DATA"
truncate -s "$size" "$DATA"
if trac authority store repair --yes >"$WORK/out" 2>&1; then fail "an empty store took its place"; fi
output_has "left unchanged"
[ "$(stat -c %s "$DATA")" = "$size" ] || fail "it was changed"
cp "$WORK/good" "$DATA"
start authority
field_is authority own_size 3 || fail "the store that was put back is not whole"
stop authority
check_all
