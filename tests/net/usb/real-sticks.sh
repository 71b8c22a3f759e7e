#!/usr/bin/env bash
# Sticks are FAT or exFAT: images of both are mounted by FUSE, carried, filled, and pulled out while
# they are written.
# area: usb
# cost: light
. "$(dirname "$0")/../begin.bash"
enter_namespaces --mount
confirming not_arrived
PATH=$PATH:/usr/sbin:/sbin
[ -w /dev/fuse ] || { say "not possible: there is no /dev/fuse, or it may not be used"; exit 0; }
kinds=()
if installed mkfs.vfat fusefat fusermount; then kinds+=(vfat); else say "missing: dosfstools, fusefat or fuse3"; fi
if installed mkfs.exfat mount.exfat-fuse losetup; then
	kinds+=(exfat)
else
	say "missing: exfatprogs or exfat-fuse"
fi
[ ${#kinds[@]} -gt 0 ] || exit 0

STICK=$WORK/stick
mkdir "$STICK"

# make_stick KIND SIZE: an empty stick
make_stick() {
	rm -f "$WORK/image"
	truncate -s "$2" "$WORK/image"
	"mkfs.$1" "$WORK/image" >/dev/null
}
is_mounted() { mountpoint -q "$STICK"; }
# plug KIND: mounts it; sets $FUSE to the process that a stick is here
plug() {
	local loop
	if [ "$1" = vfat ]; then
		fusefat -f -o rw+ "$WORK/image" "$STICK" >/dev/null 2>&1 &
	else
		loop=$(losetup -f --show "$WORK/image")
		mount.exfat-fuse -d "$loop" "$STICK" >/dev/null 2>&1 &
	fi
	FUSE=$!
	PIDS+=("$FUSE")
	wait_for 10 "a stick of $1" is_mounted
	[ "$1" = vfat ] || losetup -d "$loop"       # as soon as it is unmounted
}
unplug() { fusermount -u "$STICK"; wait "$FUSE" || true; }
pull_out() { kill -KILL "$FUSE"; wait "$FUSE" 2>/dev/null || true; fusermount -uz "$STICK"; }

# whether lille writes to the stick, or has done so
writes() { [ -s "$STICK/tracd/tracd.new" ] || ! kill -0 "$SYNC" 2>/dev/null; }

sync_of() { trac "$1" sync "$STICK" --json | sed -n "s/.*\"$2\": \([a-z0-9]*\).*/\1/p"; }
beta_lacks() { echo $(($(field lille entries) - $(field beta entries))); }

has_all() { [ "$(field "$1" entries)" = "$(field alpha entries)" ]; }
# record_list NAME: 20,000 events of alpha, which fill 1.8 MB of a stick
record_list() {
	{
		echo "kind,date,commune,serial,maker,place"
		seq -f "stocked,2025-03-05T10:00:00Z,59350,S$1N%08.0f,Dell,shop" 1 20000
	} >"$WORK/all.csv"
	trac alpha import --json "$WORK/all.csv" >/dev/null
	wait_for 60 "lille has all of it" has_all lille
}
# rounds MOST: the stick goes between lille and beta until beta lacks nothing; sets $ROUNDS
rounds() {
	for ((ROUNDS = 0; $(beta_lacks) > 0; ROUNDS++)); do
		[ "$ROUNDS" -lt "$1" ] || fail "beta still lacks $(beta_lacks) events after $ROUNDS rounds"
		trac beta sync --quiet "$STICK"
		trac lille sync --quiet "$STICK"
		trac beta sync --quiet "$STICK"
	done
}

make_authority
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
start lille
for name in alpha beta; do
	make_node workshop "$name" --commune 59350
	start "$name"
done
joined beta
stop beta
start beta unshare -rn

serial=10
for kind in "${kinds[@]}"; do
	say "$kind: what others recorded comes, also by files that are there already"
	make_stick "$kind" 64M
	plug "$kind"
	sync_of beta taken >/dev/null
	for _ in 1 2; do
		serial=$((serial + 1))
		receive alpha "5CG7XK$serial"
		wait_for 20 "lille has it" shows lille "5CG7XK$serial" received
		[ "$(sync_of lille given)" -gt 0 ] || fail "lille leaves nothing"
		unplug
		plug "$kind"
		[ "$(sync_of beta taken)" -gt 0 ] || fail "nothing came"
		shows beta "5CG7XK$serial" received || fail "beta does not show it"
	done

	say "$kind: a proof is written there, and not over another"
	trac lille show "5CG7XK$serial" --proof "$STICK/device.bundle" >/dev/null
	trac lille label "5CG7XK$serial" --svg "$STICK/label.svg" >/dev/null
	if trac lille show "5CG7XK$serial" --proof "$STICK/device.bundle" >"$WORK/out" 2>&1; then
		fail "a proof was replaced"
	fi
	grep -q 'File exists' "$WORK/out" || fail "$(tail -n 1 "$WORK/out")"

	say "$kind: what was left of a file that was cut off gets into no new one"
	head -c 100000 /dev/zero >"$STICK/tracd/tracd.new"
	sync_of beta taken >/dev/null
	[ "$(sync_of lille unread)" = 0 ] || fail "beta's new file has more than its own"

	say "$kind: pulled out while it is written, it says so, and goes on when it is back"
	record_list "$kind"
	trac lille sync "$STICK" >"$WORK/out" 2>&1 &
	SYNC=$!
	wait_for 10 "lille writes" writes
	pull_out
	if ! wait "$SYNC"; then            # else it was done already
		grep -q 'Plug it in again' "$WORK/out" || fail "$(cat "$WORK/out")"
	fi
	plug "$kind"
	[ "$(sync_of beta unread)" = 0 ] || fail "what was cut off is read"
	rounds 2
	unplug
done
[[ " ${kinds[*]}" = *exfat ]] || { check_all; exit 0; }

# a full fusefat says that writing is not permitted, so this is tried on exFAT only
say "a stick that is nearly full says so, and takes it in several rounds"
make_stick exfat 8M
plug exfat
sync_of beta taken >/dev/null
record_list full
head -c $(($(stat -f -c '%a * %S' "$STICK") - 1400000)) /dev/zero >"$STICK/film.mp4"
trac lille sync "$STICK" >"$WORK/out"
grep -q 'The USB drive is full' "$WORK/out" || fail "$(cat "$WORK/out")"
rounds 9
[ "$ROUNDS" -gt 1 ] || fail "it all went at once"
unplug
check_all
