#!/usr/bin/env bash
# The installed service with several users: root creates the node, tracd runs as
# its own user, two members of its group use it, and another user has no access.
# area: node
# cost: light
. "$(dirname "$0")/../begin.bash"
enter_namespaces --mount --net
ip link set lo up
# LeakSanitizer must trace the process, which the kernel forbids after trac has
# changed its user
export ASAN_OPTIONS="${ASAN_OPTIONS:-}:detect_leaks=0"
open_programs
mkdir "$WORK/lib"
mount --bind "$WORK/lib" /var/lib
for file in passwd group; do
	grep -v '^tracd:' "/etc/$file" >"$WORK/$file"
	mount --bind "$WORK/$file" "/etc/$file"
done
home=/var/lib/tracd

# expect EXIT WORDS COMMAND...: the command must exit with that code and print the
# words; its output is in $WORK/out
expect() {
	local code=$1 words=$2 got=0
	shift 2
	"$@" >"$WORK/out" 2>&1 || got=$?
	[ "$got" = "$code" ] || fail "$*: exit $got, not $code: $(cat "$WORK/out")"
	grep -q -- "$words" "$WORK/out" || fail "$*: '$words' is not in: $(cat "$WORK/out")"
}
as() {
	local who=$1
	shift
	setpriv --reuid "$who" --regid "$who" --init-groups env HOME=/tmp "$@"
}
found() { "$BIN/trac" init authority --network "$NETWORK" --name alpha --address 127.0.0.1:7700; }

say "without the package's user nothing is made"
expect 78 'Install the package tracd' found
[ ! -e $home ] || fail "$home was made"

i=64000
for who in tracd alice bob eve; do
	i=$((i + 1))
	echo "$who:x:$i:$i::/tmp:/bin/sh" >>/etc/passwd
	echo "$who:x:$i:$([ $who != tracd ] || echo alice,bob)" >>/etc/group
done

say "root makes the node for the service"
expect 77 'sudo trac init' as alice "$BIN/trac" init authority --network "$NETWORK" --name alpha
expect 0 'tracd-run --background' found
[ "$(stat -c '%U:%G %a' $home $home.fence | sort -u)" = "tracd:tracd 750" ] ||
	fail "the folders: $(stat -c '%n %U:%G %a' $home $home.fence)"
[ -z "$(find $home ! -user tracd)" ] || fail "not of tracd: $(find $home ! -user tracd)"
[ "$(stat -c %a $home/keys/sign.key)" = 600 ] || fail "the key can be read"
expect 0 '^[0-9a-f]\{64\}@127.0.0.1:7700$' "$BIN/trac" join
mkdir "$WORK/other"
chown tracd:tracd "$WORK/other"
expect 0 'trac --home .* member request' "$BIN/trac" --home "$WORK/other" init workshop --name beta \
	--authority "$(cat $home/authority.vkey)"
expect 0 "$NETWORK/beta" "$BIN/trac" --home "$WORK/other" member request
expect 69 'tracd is not running. Start it with: sudo tracd-run' as alice "$BIN/trac" status

say "what waited before there was a bench is not lost"
{
	printf '{"number":7,"state":"waits","file":"/old.log","sha256":"%064d","line":0,' 7
	echo '"format":"nwipe","what":"erasure of OLD","why":"no device","at_ms":1772442251000}'
} >$home/review.jsonl
chown tracd:tracd $home/review.jsonl
chmod 640 $home/review.jsonl
as tracd "$BIN/tracd" --home $home 2>"$WORK/tracd.log" &
PIDS+=($!)
wait_for 20 "tracd answers" "$BIN/trac" status
expect 0 'OLD' as alice "$BIN/trac" review

say "two colleagues do what the bench does"
mkdir "$WORK/bench"
echo "notes of no tool" >"$WORK/bench/a.txt"
echo "more of them" >"$WORK/bench/b.txt"
chmod 755 "$WORK/bench"
chmod 644 "$WORK/bench"/*
expect 65 'a.txt' as alice "$BIN/trac" import "$WORK/bench/a.txt" "$WORK/bench/b.txt"
expect 0 'a.txt' as bob "$BIN/trac" review
expect 0 '' as bob "$BIN/trac" review --dismiss 8 --reason unusable
expect 0 '' as alice "$BIN/trac" review --dismiss 9 --reason unusable
expect 0 'OLD' as alice "$BIN/trac" review
[ ! -e $home/review.jsonl ] || expect 0 '' "$BIN/trac" review --dismiss 7 --reason duplicate
expect 0 '' as bob "$BIN/trac" record --kind received serial=5CG7XK2001 maker=HP origin=external \
	donor_type=company device_type=laptop commune=31555
expect 0 '' as alice "$BIN/trac" attach "$WORK/bench/a.txt"
expect 0 '5CG7XK2001' as alice "$BIN/trac" show 5CG7XK2001
mkdir -m 777 "$WORK/out.d"
expect 0 "$NETWORK/members" as alice "$BIN/trac" log export "$WORK/out.d/logs"
expect 77 'with sudo' as alice "$BIN/trac" backup "$WORK/out.d/copy"
printf '%s\n' 5CG7XK2001 stocked shop '' quit | as bob "$BIN/trac" scan >"$WORK/out" 2>&1 ||
	fail "scan: $(cat "$WORK/out")"

say "who got a device is known to the colleague, who can also forget it"
expect 0 '' as bob "$BIN/trac" record made_available serial=5CG7XK2001 maker=HP mode=donation \
	recipient_type=final_user public=low_income department=31 commune=31555 person='Mme Benali'
expect 0 'Mme Benali' as alice "$BIN/trac" household 5CG7XK2001
expect 0 'Mme Benali' as alice "$BIN/trac" privacy person benali
expect 77 'sudo adduser eve tracd' as eve "$BIN/trac" household 5CG7XK2001
expect 0 'hand-over .*: Mme Benali$' as alice "$BIN/trac" erase --name Benali --yes
if prints Benali as bob "$BIN/trac" household 5CG7XK2001; then fail "bob still reads it"; fi

say "keys and private files stay private, and strangers are told what to do"
for path in keys/sign.key private attachments; do
	if as alice cat "$home/$path" >/dev/null 2>&1; then fail "alice reads $path"; fi
done
expect 77 'sudo adduser eve tracd, then log in again' as eve "$BIN/trac" status
expect 77 'sudo adduser eve tracd, then log in again' as eve "$BIN/trac" doctor
expect 77 'sudo adduser eve tracd, then log in again' as eve "$BIN/trac" import "$WORK/bench"
expect 0 'join_address' as bob "$BIN/trac" join --json

say "a file in the hands of root is found"
expect 0 'ok  owner' bash -c "'$BIN/trac' doctor || true"
chown root:root $home/tracd.conf
expect 78 'tracd.conf does not belong to the user that runs tracd' "$BIN/trac" doctor
chown tracd:tracd $home/tracd.conf

say "tracd says what keeps it from its home"
tracd() { as tracd "$BIN/tracd" --home $home "$@"; }
"$BIN/trac" stop >/dev/null
wait "${PIDS[-1]}" || fail "tracd did not stop cleanly"
chown root:root $home/tracd.conf
chmod 600 $home/tracd.conf
expect 78 'tracd.conf: the user who runs tracd may not read this file' tracd -n
expect 77 "sudo chown tracd $home/tracd.conf" as tracd "$BIN/trac" status
chown tracd:tracd $home/tracd.conf
mount --bind $home $home
mount -o remount,bind,ro $home
expect 78 'is mounted read-only. Mount the disk for writing' tracd
expect 69 'its disk is mounted read-only. Remount it for writing' "$BIN/trac" status
umount $home

say "a file system without sockets, as that of a USB stick"
mkdir "$WORK/stick"
if mount -t bpf none "$WORK/stick" 2>/dev/null; then
	expect 77 'USB drive in FAT' "$BIN/trac" --home "$WORK/stick/node" init authority \
		--network "$NETWORK" --name gamma
	[ ! -e "$WORK/stick/node" ] || fail "something was made there"
	umount "$WORK/stick"
else
	say "not possible: this kernel has no such file system"
fi
