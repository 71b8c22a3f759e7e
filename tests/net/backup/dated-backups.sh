#!/usr/bin/env bash
# Daily backups: the oldest are removed, except those that contain more than the
# newest, and files that are not a backup of this node. A full disk leaves no
# incomplete backup. The newest one can be restored.
# area: backup
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming not_arrived

record() {
	trac "$1" record --quiet --kind stocked serial="$2" maker=HP place=shop \
		date=2025-03-05T10:00:00Z commune=31555
}
SAVED=$WORK/saved
back_up() { trac alpha backup "$SAVED" --keep "$1" "${@:2}" >"$WORK/out" || fail "$(cat "$WORK/out")"; }
names() { (cd "$SAVED" && printf '%s ' *); }
# there NAME...: exactly these folders must exist
there() { [ "$(names)" = "$* " ] || fail "there are $(names), not $*"; }

make_authority
make_node workshop alpha
start alpha
record alpha SERIAL0001

say "each has its day, the second of a day its time"
back_up 9
today=$(names)
today=${today% }
[[ $today =~ ^20[0-9]{2}-[0-9]{2}-[0-9]{2}$ ]] || fail "it is called $today"
grep -q "^20[0-9-]*T[0-9:+-]*Z\{0,1\} $SAVED/$today\$" "$WORK/alpha/last-backup" ||
	fail "noted: $(cat "$WORK/alpha/last-backup")"
back_up 9
[[ $(names) =~ ^"$today $today"-[0-9]{6}\ $ ]] || fail "there are $(names)"
mv "$SAVED/$today"-* "$SAVED/$today-230000"
back_up 9
there "$today" "$today-230000" "$today-230001"

say "the newest is the newest, though the first of its day was removed"
back_up 1
old=$SAVED/$today-000001
mv "$SAVED/$today"-* "$old"
back_up 2
[[ $(names) =~ ^"$today-000001 $today"-[0-9]{6}\ $ ]] || fail "its name is used again: $(names)"
# as released versions did
rm -r "$SAVED/$today"-1*
record alpha SERIAL0003
trac alpha backup "$SAVED/$today" >/dev/null
trac alpha restore --check "$SAVED" >"$WORK/out"
grep -q "^$SAVED/$today is a backup of alpha" "$WORK/out" || fail "an older one is taken: $(cat "$WORK/out")"
back_up 2
if [ -e "$old" ] || [ ! -e "$SAVED/$today" ]; then fail "the newer one was removed: $(names)"; fi

say "the oldest go, what a crash left half-made too"
rm -r "$SAVED/$today-"*
for day in 2020-01-01 2020-01-02 2020-01-03; do cp -a "$SAVED/$today" "$SAVED/$day"; done
rm "$SAVED"/2020-01-03/{backup.sealed,manifest}
printf 'cut off' >"$SAVED/2020-01-03/backup.sealed.new"
rm -r "${SAVED:?}/$today"
back_up 2 --json
there 2020-01-02 "$today"
grep -q '"removed": \[.*2020-01-03' <(tr -d '\n' <"$WORK/out") || fail "$(cat "$WORK/out")"

say "not what is of another node, has other files, or is called otherwise"
mkdir "$SAVED/photos" "$SAVED/2019-01-01"
trac authority backup "$SAVED/2019-02-02" >/dev/null
cp -a "$SAVED/$today" "$SAVED/2019-03-03"
cp -a "$WORK/alpha/keys" "$SAVED/2019-03-03"
rm -r "$SAVED/2020-01-02" "${SAVED:?}/$today"
back_up 1
there 2019-01-01 2019-02-02 2019-03-03 "$today" photos
grep -q "2019-03-03 was not removed: the directory contains files" "$WORK/out" || fail "$(cat "$WORK/out")"
rm -r "$SAVED/2019-"* "$SAVED/photos"

say "nor one that holds more: the node has lost what is in it"
stop alpha
cp -a "$WORK/alpha/store" "$WORK/old"
start alpha
record alpha SERIAL0002
mv "$SAVED/$today" "$SAVED/2020-01-01"
back_up 9
mv "$SAVED/$today" "$SAVED/2020-01-02"
wait_for 20 "the authority holds it" knows_all authority alpha
stop alpha
stop authority
rm -r "$WORK/alpha/store"
mv "$WORK/old" "$WORK/alpha/store"
back_up 1
there 2020-01-02 "$today"
grep -q "2020-01-02 was not removed: " "$WORK/out" || fail "$(cat "$WORK/out")"

say "a full disk"
mkdir "$WORK/tight"
if mount -t tmpfs -o size=32k,mode=700 none "$WORK/tight" 2>/dev/null; then
	trap 'umount -l "$WORK/tight"; cleanup' EXIT
	refused 73 "No space left" trac alpha backup "$WORK/tight" --keep 3
	refused 73 "No space left" trac alpha backup "$WORK/tight/one"
	[ -z "$(find "$WORK/tight" -mindepth 1)" ] || fail "left: $(find "$WORK/tight")"
else
	say "not possible: a full disk needs root to mount one"
fi
refused 64 "a number from 1" trac alpha backup "$SAVED" --keep 0
refused 77 "is the data directory of a node" trac alpha backup "$WORK/alpha" --keep 3

say "the newest comes back"
rm -r "$SAVED/2020-01-02"
cp -a "$SAVED/$today" "$SAVED/2020-01-01"
cp -a "$SAVED/$today/." "$SAVED"
touch -d 2020-01-01 "$SAVED/backup.sealed"
mv "$WORK/alpha/keys" "$WORK/keys"
rm -r "$WORK/alpha"
trac alpha restore --from "$SAVED" --keys "$WORK/keys" >"$WORK/out" || fail "$(cat "$WORK/out")"
grep -q "newest backup in that directory is $SAVED/$today" "$WORK/out" || fail "$(cat "$WORK/out")"
start authority
start alpha
wait_for 30 "what it lacked is back" field_is alpha own_size 3
stop alpha
stop authority
say "a copy for another disk goes to no folder of this one"
copied() { find "$WORK/other" -mindepth 1 -maxdepth 1 | wc -l; }
grep -q 'backup_copy is not set' <(trac alpha backup --copy) || fail "nothing is said"
mkdir "$WORK/other"
echo "backup_copy = \"$WORK/other\"" >>"$WORK/alpha/tracd.conf"
if trac alpha backup --copy 2>"$WORK/out"; then fail "a disk that is not mounted is written to"; fi
grep -q 'is not on another disk' "$WORK/out" || fail "$(cat "$WORK/out")"
if mount -t tmpfs -o size=64m,mode=700 none "$WORK/other" 2>/dev/null; then
	trap 'umount -l "$WORK/tight" "$WORK/other"; cleanup' EXIT
	# root made the folder, and the service, which is another user, copies there each night
	if id nobody >/dev/null 2>&1; then
		chmod 755 "$WORK" "$WORK/other"
		chown -R nobody "$WORK/alpha"
		sed -i '/^backup_copy/s|"$|/copy"|' "$WORK/alpha/tracd.conf"
		advised() { sh -c "$(sed -n 's/.*: \(install\|chown\) /\1 /p' "$WORK/err")"; }
		refused 69 'copy does not exist, although its disk is mounted' \
			trac alpha backup --copy
		advised
		trac alpha backup --copy >/dev/null
		[ "$(stat -c %U "$WORK/other/copy/"20*)" = nobody ] || fail "the copy belongs to root"
		rm -r "$WORK/other/copy"
		mkdir "$WORK/other/copy"
		refused 77 'is not writable by the user nobody' trac alpha backup --copy
		advised
	fi
	trac alpha backup --copy >/dev/null
	[ "$(copied)" = 1 ] || fail "there are $(copied) copies"
	grep -q "$WORK/other" "$WORK/alpha/last-copy" || fail "trac doctor does not know of it"
else
	say "not possible: another disk needs root to mount one"
fi
check_all
