#!/usr/bin/env bash
# A backup contains all that a node needs to go on: attachments, the review list and its keys. A
# passphrase can also open it. It can be checked without a restore, and restored. Only who the
# beneficiaries are is in none, as trac forget must be able to destroy that.
# area: backup
# cost: heavy
. "$(dirname "$0")/../begin.bash"
confirming never_received not_arrived

SAVED=$WORK/saved
WORDS=$WORK/words
printf 'four words for one test\n' >"$WORDS"
printf 'four words of another one\n' >"$WORK/other-words"
sealed=(--keys --passphrase-file "$WORDS")

# told WORDS COMMAND...: the command must succeed and print the words
told() {
	local words=$1
	shift
	"$@" >"$WORK/out" 2>&1 || fail "$*: $(cat "$WORK/out")"
	grep -q -- "$words" "$WORK/out" || fail "$*: \"$words\" is not said: $(cat "$WORK/out")"
}
given() {
	trac alpha record --kind made_available serial=5CG8301XYZ maker=HP mode=donation \
		recipient_type=final_user public=low_income department=31 "$@"
}
sums() { (cd "$1" && find . -type f -exec sha256sum {} + | sort); }
waits() { trac alpha review --json | grep -c '"number"'; }

make_authority
make_node workshop alpha --commune 31555
start alpha
{ printf '%%PDF-1.4\n'; head -c 700000 /dev/urandom; } >"$WORK/wipe.pdf"
hash=$(sha256sum "$WORK/wipe.pdf" | cut -d' ' -f1)
trac alpha record --quiet --kind audited serial=5CG8301XYZ maker=HP decision=reuse \
	"attachment=$WORK/wipe.pdf"
token=$(given beneficiary=new | sed -n 's/^beneficiary: \([0-9a-f]\{32\}\) .*/\1/p')
[ "$token" ] || fail "no token"
trac alpha import --quiet tests/vectors/bench/vm-elitebook >/dev/null 2>&1 || true
waiting=$(waits)
[ "$waiting" -gt 0 ] || fail "nothing waits in review"
files=$(find "$WORK/alpha/attachments" -type f | wc -l)

say "passphrases"
printf 'short\n' >"$WORK/short"
refused 65 "fewer than 12" trac alpha backup "$SAVED" --keys --passphrase-file "$WORK/short"
[ ! -e "$SAVED" ] || fail "a refused backup leaves something behind"

say "all of it is in a backup, an attachment once for all days"
told "attachments: $files, " trac alpha backup "$SAVED" --keep 9 "${sealed[@]}"
first=$(cd "$SAVED" && printf '%s' *)
told "attachments: $files, " trac alpha backup "$SAVED" --keep 9 "${sealed[@]}"
[ "$(stat -c %h "$SAVED/$first/attachments/$hash")" = 2 ] || fail "the attachment was copied again"
if grep -rqs "$(cat "$WORK/alpha/keys/sign.key")" "$SAVED"; then fail "a key is readable"; fi

say "until the code is confirmed, a backup without the passphrase replaces none that has it"
rm -r "${SAVED:?}/$first"-* "$WORK/alpha/recovery-confirmed"
mv "$SAVED/$first" "$SAVED/2020-01-01"
told "2020-01-01 was not removed: the recovery code" trac alpha backup "$SAVED" --keep 1 --keys
told "removed: $SAVED/2020-01-01" trac alpha backup "$SAVED" --keep 1 "${sealed[@]}"
[ "$(cd "$SAVED" && echo * | wc -w)" = 1 ] || fail "there are $(ls "$SAVED")"
last=$SAVED/$(cd "$SAVED" && echo *)

say "a rehearsal says what would be there, and changes nothing"
sums "$SAVED" >"$WORK/was"
told "attachments: $files, " trac alpha restore --check "$SAVED" --passphrase-file "$WORDS"
grep -q "encrypted keys of the node: 4" "$WORK/out" || fail "$(cat "$WORK/out")"
grep -q "waiting for review: $waiting" "$WORK/out" || fail "$(cat "$WORK/out")"
refused 64 "without a terminal" trac elsewhere restore --check "$SAVED" </dev/null
[ ! -e "$WORK/elsewhere" ] || fail "a rehearsal made a home"
refused 2 "passphrase is wrong" trac alpha restore --check "$SAVED" --passphrase-file "$WORK/other-words"
refused 1 "does not contain a backup" trac alpha restore --check "$WORK/alpha/keys"
sums "$SAVED" | cmp - "$WORK/was" || fail "a rehearsal changed the backup"

say "a damaged attachment is found, and mended by the next backup"
cp -a "$last" "$WORK/rotten"
truncate -s -1 "$WORK/rotten/attachments/$hash"
refused 2 "attachments are damaged" trac alpha restore --check "$WORK/rotten"
grep -q "is damaged" "$WORK/out" || fail "the damaged file is not named: $(<"$WORK/out")"
told "attachments: $files, " trac alpha backup "$WORK/rotten"
exits 0 trac alpha restore --check "$WORK/rotten"

say "a disk that is too small for them still gets the store, and it is said"
mkdir "$WORK/tight"
size=$(stat -c %s "$last/backup.sealed")
if mount -t tmpfs -o size=$((size / 1024 + 100))k,mode=700 none "$WORK/tight" 2>/dev/null; then
	trap 'umount -l "$WORK/tight"; cleanup' EXIT
	refused 73 "everything was saved except the attachments" trac alpha backup "$WORK/tight/saved"
	grep -q "No space left" "$WORK/err" || fail "$(<"$WORK/err")"
	refused 2 "not a complete backup" trac alpha restore --check "$WORK/tight/saved"
else
	say "not possible: a small disk needs root to mount one"
fi

say "the disk is lost: all comes back"
stop alpha
mv "$WORK/alpha" "$WORK/lost"
refused 2 "passphrase is wrong" trac alpha restore --from "$SAVED" --passphrase-file "$WORK/other-words"
[ ! -e "$WORK/alpha" ] || fail "a refused restore leaves something behind"
told "To start the node, run: TRAC_HOME=" trac alpha restore --from "$SAVED" --passphrase-file "$WORDS"
diff -r "$WORK/lost/keys" "$WORK/alpha/keys" || fail "the keys differ"
[ -z "$(find "$WORK/alpha"/{keys,attachments} -type f ! -perm 0600)" ] ||
	fail "others may read: $(find "$WORK/alpha" -type f ! -perm 0600)"
start alpha
trac alpha attach --get "$hash" "$WORK/back"
cmp "$WORK/wipe.pdf" "$WORK/back" || fail "the attachment is another"
refused 1 "is unknown here" trac alpha beneficiary "$token"
[ "$(waits)" = "$waiting" ] || fail "$(waits) wait in review, not $waiting"

stop alpha

say "the sealed keys alone are enough: the rest comes back from the others"
mkdir "$WORK/only-keys"
cp "$last/keys.sealed" "$WORK/only-keys"
for given in "$last"/{backup,keys}.sealed "$WORK/only-keys"; do
	rm -r "$WORK/alpha"
	told "To start the node, run: TRAC_HOME=" trac alpha restore --keys "$given" \
		--passphrase-file "$WORDS"
	diff -r "$WORK/lost/keys" "$WORK/alpha/keys" || fail "the keys differ"
	diff "$WORK/lost/tracd.conf" "$WORK/alpha/tracd.conf" || fail "the settings differ"
done
refused 77 "never overwritten" trac alpha restore --keys "$given" --passphrase-file "$WORDS"
start alpha
wait_for 30 "its log comes back" trac alpha show 5CG8301XYZ
wait_for 30 "it publishes again" field_is alpha quarantine false
stop alpha

stop authority
rm -r "$WORK/lost"
check_all
