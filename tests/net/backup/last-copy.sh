#!/usr/bin/env bash
# A backup with private data that the node has lost is kept, but erased data expires.
# area: backup
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/backup/workshop.bash

DATABASE=$WORK/alpha/bench/private.db
sums() { (cd "$1" && sha256sum backup.sealed); }
zero() { dd if=/dev/zero of="$1" bs=1 seek="$2" count="$3" conv=notrunc status=none; }
dated() { trac alpha backup "$WORK/days" --keep 1 --json; }
is_kept() {
	refused 77 'holds private data' trac alpha backup "$WORK/stick"
	[ "$(sums "$WORK/stick")" = "$before" ] || fail "the backup on the drive has changed"
	assert_json 'any(.told[]; contains("holds private data"))' dated
	[ -e "$last/backup.sealed" ] || fail "the last dated copy is gone"
}

start_workshop
lend 5CG9000001 "Anne Morvan" "Zoe Quelennec"
trac alpha people --add "Yann Guezennec" >/dev/null
trac alpha backup --quiet "$WORK/stick"
dated >/dev/null

say "a name that was removed on purpose disappears from the backups"
trac alpha people --remove "Yann Guezennec" >/dev/null
trac alpha backup --quiet "$WORK/stick" --keys "${PASSPHRASE[@]}"
assert_json '.removed | length == 1' dated
for backup in stick days; do
	unpack "$WORK/$backup" alpha
	if grep -ril Guezennec "$WORK/unpacked"; then fail "the name is still in a backup"; fi
done
stop alpha
cp "$DATABASE" "$WORK/earlier.db"
start alpha
trac alpha note 5CG9000001 "the only copy" >/dev/null
trac alpha backup --quiet "$WORK/stick"
last=$(dirname "$(dated | jq -r .file)")
before=$(sums "$WORK/stick")

say "a damaged or emptied database is not saved"
stop alpha
zero "$DATABASE" 8000 192
refused 74 'is damaged' trac alpha backup "$WORK/stick"
: >"$DATABASE"
refused 74 'is damaged' dated
[ "$(sums "$WORK/stick")" = "$before" ] || fail "the backup on the drive has changed"
[ "$(echo "$WORK/days"/*)" = "$last" ] || fail "there are: $(ls "$WORK/days")"

say "an earlier database that was put back replaces nothing, however much it changes"
cp "$WORK/earlier.db" "$DATABASE"
start alpha
for i in 1 2 3; do trac alpha note 5CG9000001 "note $i" >/dev/null; done
is_kept

say "after a restore from the keys alone, the backup next to them is named, and the loss is counted"
lose_disk
for node in alpha advised; do
	says "restore --from $WORK/stick" \
		trac $node restore --keys "$WORK/stick/keys.sealed" "${PASSPHRASE[@]}"
done
assert_json '.private.notes == 2' \
	trac advised restore --from "$WORK/stick" "${PASSPHRASE[@]}" --json
recover 3 # two events and the record of a removal
loss="household details (1), a person's name (1) or other typed text (1)"
trac alpha reload >/dev/null # runs the checks now
grep -q "$loss" "$WORK/alpha/tracd.log" || fail "the loss is not reported"
lend 5CG9000002 "Karim Benali" "Odile Petit"
is_kept
says "is in another backup, $last." \
	trac other restore --from "$WORK/days" --keys "$WORK/alpha/keys"

say "the advice brings the private data back, and the backups rotate again"
refused 71 'stop that process first' trac alpha restore --private "$WORK/stick"
stop alpha
assert_json '.private.notes == 2' trac alpha restore --private "$WORK/stick" --json
grep -q Benali "$(jq -r .replaced "$WORK/out")" || fail "the replaced database is not kept"
start alpha
says "the only copy" trac alpha note 5CG9000001
says "Zoe Quelennec" trac alpha household 5CG9000001
trac alpha backup --quiet "$WORK/stick"
assert_json "any(.removed[]; . == \"$last\")" dated

rm -r "$WORK"/{lost,other,unpacked}
check_all

say "damage in an unencrypted backup is found before anything is restored"
open_stored network 1.6.0
for file in private.db home.tar.gz; do
	rm -rf "$WORK/bad"
	cp -a "$WORK/backup" "$WORK/bad"
	size=$(stat -c %s "$WORK/bad/$file")
	zero "$WORK/bad/$file" $((size - 40)) 40
	refused 2 "$file is damaged" trac new restore --check "$WORK/bad" --keys "$WORK/alpha/keys"
	refused 2 "$file is damaged" trac new restore --from "$WORK/bad" --keys "$WORK/alpha/keys"
	[ ! -e "$WORK/new" ] || fail "a refused restore has left a home"
done
