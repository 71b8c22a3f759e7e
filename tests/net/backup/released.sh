#!/usr/bin/env bash
# Backups of every released version are restored, and are replaced only if nothing is lost.
# area: backup
# cost: light
# releases: 0.3.0 each
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/net/backup/workshop.bash
. tests/net/backup/workshop.bash
need_released

make_authority
for old in "${released[@]}"; do
	"$old/trac" help backup >/dev/null 2>&1 || continue
	name=$(basename "$(dirname "$old")")
	say "version $name"
	BIN=$old make_node workshop "w$name" --commune 31555
	BIN=$old start "w$name"
	BIN=$old receive "w$name" 5CG9000001
	has_names=
	if "$old/trac" help people >/dev/null 2>&1; then
		has_names=1
		BIN=$old trac "w$name" people --add "Anne Morvan" >/dev/null
	fi
	BIN=$old trac "w$name" backup "$WORK/saved-$name" >/dev/null
	stop "w$name"

	trac "new-$name" restore --quiet --from "$WORK/saved-$name" --keys "$WORK/w$name/keys"
	rm -r "$WORK/w$name"
	start "new-$name"
	shows "new-$name" 5CG9000001 || fail "the event is missing"
	[ ! "$has_names" ] || says "Anne Morvan" trac "new-$name" people
	trac "new-$name" backup --quiet "$WORK/saved-$name"
	[ ! -e "$WORK/saved-$name/people" ] || fail "the old address book stays in the backup"
	stop "new-$name"
done

say "all private data of 0.3.0, the last version with text files"
old=${release[0.3.0]}
BIN=$old make_node workshop alpha --commune 31555
BIN=$old start alpha
BIN=$old lend 5CG9000001 "Anne Morvan" "Zoe Quelennec"
BIN=$old trac alpha backup --quiet "$WORK/old" --keys "${PASSPHRASE[@]}"
has_all() {
	says "Anne Morvan" trac alpha show 5CG9000001 --detail
	says "don Guivarch" trac alpha lot
	says "scratch on" trac alpha note 5CG9000001
	says "Zoe Quelennec" trac alpha household 5CG9000001
}
assert_json '.private | .people == 1 and .notes == 1' trac alpha restore --check "$WORK/old" --json
wait_for 20 "the authority has all events" knows_all authority alpha
stop alpha

say "a backup between the upgrade and the first start is complete"
trac alpha backup --quiet "$WORK/between"

say "after the upgrade, an old backup is replaced"
start alpha
cp -a "$WORK/old" "$WORK/copy"
trac alpha backup --quiet "$WORK/copy"
for backup in between old; do
	lose_disk
	trac alpha restore --quiet --from "$WORK/$backup" --keys "$WORK/lost/keys"
	recover 2
	has_all
done

say "but not by a node that was restored without it, also if the old version did that"
for programs in "$BIN" "$old"; do
	lose_disk
	BIN=$programs trac alpha restore --quiet --keys "$WORK/old/keys.sealed" "${PASSPHRASE[@]}"
	BIN=$programs recover 2
	BIN=$programs trac alpha people --add "Karim Benali" >/dev/null
	stop alpha
	start alpha
	refused 77 'holds private data' trac alpha backup "$WORK/old"
done
stop alpha
trac alpha restore --quiet --private "$WORK/old"
start alpha
has_all
rm -r "$WORK/lost"
check_all
