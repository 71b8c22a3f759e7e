#!/usr/bin/env bash
# All commands write one layout to a drive, and a restore finds the newest data anywhere on it.
# area: backup
# cost: light
. "$(dirname "$0")/../begin.bash"
enter_namespaces --map-root-user --mount
. tests/net/backup/workshop.bash
DRIVE=/media/marie/CLE
mkdir -p "$WORK$DRIVE"
mount --bind "$WORK/media" /media
mount -t tmpfs none $DRIVE
restore() {
	rm -rf "$WORK"/new{,.fence}
	exits 0 trac new restore "$@" "${PASSPHRASE[@]}"
}

make_authority
trac lac init standalone --name Lac --commune 31555 >/dev/null
start lac
receive lac 5CG8123ABC
trac lac backup -q "$WORK/first" --keys --passphrase-file <(echo 'a passphrase that is forgotten')

say "trac backup and the nightly copy share a directory"
trac lac backup -q $DRIVE
trac lac config set backup_copy $DRIVE >/dev/null
trac lac backup -q --copy
[ "$(ls $DRIVE) $(find $DRIVE -name manifest | wc -l)" = "tracd-lac 2" ] || fail "$(find $DRIVE)"

say "the newest data and the newest keys are found, also after joining a network"
cp -a "$WORK/first/." $DRIVE
trac lac join --yes "$(trac authority invite etang)" >/dev/null
joined lac
trac lac backup -q --copy --keys "${PASSPHRASE[@]}"
receive lac 5CG8123ABD
trac lac note 5CG8123ABD "new battery" >/dev/null
mkdir $DRIVE/Documents $DRIVE/.Trash-1000
trac lac backup -q --keep 7 $DRIVE/Documents/tracd
newest=$(echo $DRIVE/Documents/tracd/*)
receive lac 5CG8123ABE
trac lac backup -q $DRIVE/.Trash-1000/deleted
stop lac
for given in "--keys $DRIVE" "--from $DRIVE/" "--from $DRIVE/tracd-lac"; do
	# shellcheck disable=SC2086  # The option and its value are two words.
	restore $given
	[[ $(head -n 1 "$WORK/out") = "the newest backup "*" is $newest, made on $(date +%F) 12:"* ]] ||
		fail "$given: $(cat "$WORK/out")"
done
start new
says "new battery" trac new note 5CG8123ABD
stop new

say "a single backup that is named is restored, with a warning"
older=$(find $DRIVE/tracd-lac -name keys.sealed -printf '%h')
restore --json --from "$older"
json_matches ".from == \"$older\"" cat "$WORK/out" || fail "$(cat "$WORK/out")"
grep -q "newer data: $newest" "$WORK/err" || fail "$(cat "$WORK/err")"

say "the backups of two nodes are never mixed"
find $DRIVE -maxdepth 1 -type f -delete
trac authority backup -q $DRIVE
refused 64 'several nodes' trac other restore --from $DRIVE
assert_json '.member == "etang"' trac lac restore --json --check $DRIVE/tracd-lac
assert_json '.member == "authority"' trac authority restore --json --check $DRIVE/tracd-authority
umount $DRIVE
