#!/usr/bin/env bash
# A backup with private data in text files is restored, and is replaced only if nothing is lost.
# area: backup
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/backup/workshop.bash

open_stored text-backup 0.3.0
start authority
has_all() {
	says "Anne Morvan" trac alpha show 5CG9000001 --detail
	says "don Guivarch" trac alpha lot
	says "scratch on" trac alpha note 5CG9000001
	says "Zoe Quelennec" trac alpha household 5CG9000001
}
assert_json '.private | .people == 1 and .notes == 1' \
	trac alpha restore --check "$WORK/old" --json --keys "$WORK/alpha/keys"

say "after the upgrade, an old backup is replaced"
start alpha
confirm_code alpha
cp -a "$WORK/old" "$WORK/copy"
trac alpha backup --quiet "$WORK/copy"
[ ! -e "$WORK/copy/people" ] || fail "the old address book stays in the backup"
lose_disk
trac alpha restore --quiet --from "$WORK/old" --keys "$WORK/lost/keys"
recover 2
has_all

say "but not by a node that was restored without it, also if the old version did that"
lose_disk
trac alpha restore --quiet --keys "$WORK/old/keys.sealed" "${PASSPHRASE[@]}"
recover 2
trac alpha people --add "Karim Benali" >/dev/null
confirm_code alpha
cp -a "$WORK/old" "$WORK/kept"
says 'holds private data' trac alpha backup "$WORK/kept"
stop alpha
start bare
confirm_code bare
cp -a "$WORK/old" "$WORK/kept-too"
says 'holds private data' trac bare backup "$WORK/kept-too"
ls "$WORK"/kept{,-too}/people >/dev/null
stop bare
trac alpha restore --quiet --private "$WORK/old"
start alpha
has_all
rm -r "$WORK/lost"
check_all
