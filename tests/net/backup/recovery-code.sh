#!/usr/bin/env bash
# The recovery code and a backup restore a workshop, and nothing else reads the backup. Until the
# code is confirmed, an alert stays, and no backup that opens in another way is removed.
# area: backup
# cost: heavy
. "$(dirname "$0")/../begin.bash"
. tests/net/backup/workshop.bash

CODE=(--passphrase-file "$WORK/code")
code_in() { grep -oE '([0-9A-Z]{4}-){6}[0-9A-Z]{4}' "$1"; }
has_alert() { prints 'nobody has confirmed the recovery code' trac "$1" status; }
has_no_alert() { ! has_alert "$1"; }
count() { find "$1" -name backup.sealed -o -name data.mdb | wc -l; }
sums() { (cd "$1" && find . -type f -exec sha256sum {} + | sort); }

say "trac init shows the sheet, and offers a backup; one works before tracd has run"
tests/lib/typist.py "$WORK" '' -- "$BIN/trac" --home "$WORK/asked" init \
	standalone --name asked --commune 31555 >"$WORK/typed"
for text in 'useless without a backup' 'is on the same disk'; do
	grep -q "$text" "$WORK/typed" || fail "$(cat "$WORK/typed")"
done
trac alpha init standalone --name alpha --commune 31555 >"$WORK/sheet"
code_in "$WORK/sheet" >"$WORK/code"
trac alpha backup --quiet "$WORK/first"
says 'no events' trac early restore --from "$WORK/first" "${CODE[@]}"
start early
stop early

say "the finder of a backup reads nothing in it"
start alpha
lend 5CG9000001 "Anne Morvan" "Zoe Quelennec"
echo 'wiped for Kerbrat' >"$WORK/report.txt"
trac alpha attach "$WORK/report.txt" >/dev/null
trac alpha backup --quiet "$WORK/usb"
if grep -rlaE "Morvan|Quelennec|Guivarch|Kerbrat|5CG9000001|$(<"$WORK/alpha/keys/sign.key")" \
	"$WORK/usb"; then fail "the backup is readable"; fi
[ -z "$(find "$WORK/alpha" -name 'tracd-staging-*')" ] || fail "unencrypted files remain"
refused 64 'without a terminal' trac new restore --check "$WORK/usb" </dev/null

say "a wrong code, or any damaged byte, is refused and changes nothing"
trac asked backup --show-code >"$WORK/other-sheet"
refused 2 'needs the code on the recovery sheet' trac new restore --from "$WORK/usb" \
	--passphrase-file <(code_in "$WORK/other-sheet")
refused 65 'typing error' trac new restore --from "$WORK/usb" \
	--passphrase-file <(sed 's/^[^X]/X/; t; s/^X/Y/' "$WORK/code")
cp -a "$WORK/usb" "$WORK/bad"
size=$(stat -c %s "$WORK/bad/backup.sealed")
for offset in $(seq 0 3 300) $(seq 301 $((size / 20)) $((size - 1))) $((size - 6)) $((size - 1)); do
	flip "$WORK/bad/backup.sealed" "$offset"
	refused 2 'is damaged' trac new restore --from "$WORK/bad" "${CODE[@]}"
	[ ! -e "$WORK/new" ] || fail "byte $offset: a refused restore has left a home"
	flip "$WORK/bad/backup.sealed" "$offset"
done
truncate -s -1 "$WORK/bad/backup.sealed"
refused 2 'is damaged' trac new restore --check "$WORK/bad" "${CODE[@]}"

say "the code restores everything, however it is typed, and then counts as confirmed"
exits 0 trac new restore --from "$WORK/usb" \
	--passphrase-file <(printf '\xef\xbb\xbf %s\r\n' "$(tr 'A-Z01-' 'a-zol ' <"$WORK/code")")
start new
says 'Zoe Quelennec' trac new household 5CG9000001
says Kerbrat cat "$WORK"/new/attachments/*
has_no_alert new || fail "the restored node asks for the code again"
stop new

say "a person types the code back, at the second attempt"
has_alert alpha || fail "there is no alert"
tests/lib/typist.py ABCD "$(<"$WORK/code")" -- "$BIN/trac" --home "$WORK/alpha" backup \
	--confirm-code >"$WORK/typed"
grep -q 'has 28 letters and digits' "$WORK/typed" || fail "$(cat "$WORK/typed")"
has_no_alert alpha || fail "the alert stays"

say "a new code opens only later backups, which replace earlier ones once it is confirmed"
trac alpha backup --quiet "$WORK/days" --keep 1
trac alpha backup --new-code >"$WORK/sheet"
has_alert alpha || fail "the new code counts as confirmed"
refused 65 'has been replaced' trac alpha backup --confirm-code "${CODE[@]}"
before=$(sums "$WORK/usb")
says 'not confirmed yet' trac alpha backup "$WORK/days" --keep 1
says 'not confirmed yet' trac alpha backup "$WORK/usb"
[ "$(count "$WORK/days") $(sums "$WORK/usb" | grep -v newer)" = "2 $before" ] ||
	fail "a backup was removed"
refused 2 'needs the code on' trac other restore --check "$WORK/usb/newer" "${CODE[@]}"
refused 2 'needs the code on' trac other restore --check "$WORK/usb/newer" --keys "$WORK/new/keys" \
	"${CODE[@]}"
code_in "$WORK/sheet" >"$WORK/code"
exits 0 trac alpha backup --confirm-code "${CODE[@]}"
for _ in 1 2; do
	trac alpha backup --quiet "$WORK/days" --keep 1
	trac alpha backup --quiet "$WORK/usb"
	[ "$(count "$WORK/days") $(count "$WORK/usb")" = "1 1" ] || fail "$(find "$WORK"/{days,usb})"
	assert_json '.attachments == 1' trac other restore --check "$WORK/usb" "${CODE[@]}" --json
done
[ ! -e "$WORK/usb/newer" ] || fail "the backup does not return to its place"
stop alpha
rm -r "$WORK"/alpha{,.fence}

say "an upgraded node keeps its old backups, and their passphrase opens the new ones"
open_stored network 1.6.0
mkdir "$WORK/nights"
cp -a "$WORK/backup" "$WORK/nights/2026-01-01"
start alpha
has_alert alpha || fail "there is no alert"
says 'not confirmed yet' trac alpha backup "$WORK/nights" --keep 1
assert_json '.from | endswith("2026-01-01") | not' \
	trac upgraded restore --from "$WORK/nights" "${PASSPHRASE[@]}" --json
diff -r "$WORK"/{alpha,upgraded}/keys
confirm_code alpha
says "removed: $WORK/nights/2026-01-01" trac alpha backup "$WORK/nights" --keep 1

say "a terminal does not show the passphrase that is typed"
says 'passphrase of the keys:' tests/lib/typist.py "$(<"$WORK/words")" -- \
	"$BIN/trac" --home "$WORK/other" restore --check "$WORK/backup"
! grep -Ff "$WORK/words" "$WORK/out" || fail "the passphrase is shown"

say "an old backup without keys does not pass the check"
rm "$WORK/backup/keys.sealed"
refused 1 'contains no keys' trac alpha restore --check "$WORK/backup"
exits 0 trac other restore --check "$WORK/backup" --keys "$WORK/alpha/keys"
