#!/usr/bin/env bash
# A workshop without a network has its log signed by a stick that goes to a hub and back, from its
# first event on. No old copy of a node, no old stick and no other stick makes it sign.
# area: usb
# cost: waiting sanitized
. "$(dirname "$0")/../begin.bash"

may_be_apart || exit 0
# sync_of NAME KEY [STICK]: what trac sync says there
STICK=$WORK/stick
mkdir "$STICK"
sync_of() { trac "$1" sync "${3:-$STICK}" --json | sed -n "s/.*\"$2\": \([a-z0-9]*\).*/\1/p"; }
waits() { # NAME COUNT [STICK]
	local count
	count=$(sync_of "$1" waiting "${3:-$STICK}")
	[ "$count" = "$2" ] || fail "$count events wait at $1, not $2"
}
# vouching NAME SERIAL: how many hubs vouch for the log of beta, as that node shows it
vouching() {
	trac "$1" show "$2" --json | awk -v log_="\"$NETWORK/beta\"" -F '[:,]' '
		/"log": / { on = index($0, log_) }
		on && /"hubs": / { gsub(/ /, "", $2); print $2; exit }'
}
quarantine_is() { # NAME true|false
	[ "$(trac "$1" recover --json | sed -n 's/.*"quarantine": \([a-z]*\).*/\1/p')" = "$2" ]
}
no_forks() { ! trac "$1" evidence --json | grep '"small"' >/dev/null || fail "$1 knows of a fork"; }
# An image of the whole machine: the home and its fence. image NAME [AS]
image() {
	local to=$WORK/${2:-image}
	stop "$1"
	rm -rf "$to"
	mkdir "$to"
	cp -r "$WORK/$1" "$WORK/$1.fence" "$to"
	start "$1" unshare -rn
}
put_back() {
	stop "$1"
	rm -r "$WORK/${1:?}" "$WORK/$1.fence"
	mv "$WORK/${2:-image}/$1" "$WORK/${2:-image}/$1.fence" "$WORK"
	start "$1" unshare -rn
}

make_authority
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
start lille
make_node workshop beta --commune 59350
start beta
receive beta 5CG7XK1
vouched() { [ "$(vouching "$1" "$2")" = 1 ]; }
wait_for 20 "lille vouches for what beta recorded" vouched lille 5CG7XK1
stop beta
start beta unshare -rn
receive beta 5CG7XK2

say "unless somebody confirms that this is the only copy, nothing is signed"
for _ in 1 2; do
	waits beta 1
	waits lille 0
done
waits beta 1
if trac beta sync --sign "$STICK" </dev/null 2>"$WORK/err"; then fail "nobody confirmed it"; fi
grep -q 'add --yes' "$WORK/err" || fail "$(cat "$WORK/err")"

say "then it is signed once the stick has been at a hub"
trac beta sync --sign --yes "$STICK" >"$WORK/out"
grep -q 'drive to a hub, sync it there' "$WORK/out" || fail "$(cat "$WORK/out")"
waits beta 1
waits lille 0
cp -r "$STICK" "$WORK/old"
waits beta 0
if shows lille 5CG7XK2 received; then fail "lille has it already"; fi
[ "$(sync_of lille taken)" = 1 ] || fail "it does not come to lille"
shows lille 5CG7XK2 received || fail "lille does not show it"

say "the hub vouches for it, and its line comes back by the same stick"
receive beta 5CG7XK3
waits beta 0
[ "$(vouching beta 5CG7XK2)" = 1 ] || fail "vouched for by $(vouching beta 5CG7XK2) hubs"

say "a workshop that never signed has its first events signed so"
make_node workshop gamma --commune 59350
start gamma
stop gamma
start gamma unshare -rn
image gamma
receive gamma 5CG7XG1
waits gamma 1
trac gamma sync --sign --yes "$STICK" >/dev/null
waits lille 0
waits gamma 0
sync_of lille taken >/dev/null
shows lille 5CG7XG1 received || fail "lille does not have the first event of gamma"

say "a copy from before its first signature signs nothing by that stick, also if it is confirmed"
put_back gamma
receive gamma 5CG7XG2
for _ in 1 2; do
	trac gamma sync --sign --yes "$STICK" >/dev/null || true
	waits lille 0
done
quarantine_is gamma true || fail "gamma does not see that more was signed"
no_forks lille
stop gamma

say "an old stick, and one that nobody confirmed, make it sign nothing"
receive beta 5CG7XK4
waits beta 1 "$WORK/old"
mkdir "$WORK/other"
waits beta 1 "$WORK/other"
waits lille 0 "$WORK/other"
waits beta 1 "$WORK/other"

say "a signature that a crash cut short is made up for by the stick"
waits lille 0
cp -r "$WORK/beta" "$WORK/before"
cp -r "$STICK" "$WORK/pulled"
waits beta 0
# the fence has that signature, and the store does not; the stick had been pulled out
stop beta
rm -r "$WORK/beta" "$STICK"
mv "$WORK/before" "$WORK/beta"
mv "$WORK/pulled" "$STICK"
start beta unshare -rn
waits beta 1
trac beta sync --sign --yes "$STICK" >"$WORK/out"
grep -q 'drive to a hub, sync it there' "$WORK/out" || fail "$(cat "$WORK/out")"
waits lille 0
waits beta 0

say "an image of the machine signs nothing by the stick that the machine has used since"
waits lille 0
image beta
receive beta 5CG7XK6
waits beta 0
waits lille 0
put_back beta
receive beta 5CG7XK5
waits beta 1 "$WORK/other"
sync_of beta waiting >/dev/null
quarantine_is beta true || fail "the copy does not see that the other one has signed"
stop beta
start beta
wait_for 20 "what is missing has come back" quarantine_is beta false
for serial in 1 2 3 4 5 6; do wait_for 20 "lille has all" shows lille "5CG7XK$serial" received; done

# sync_full NAME: trac sync there while the stick has no room for a new file
sync_full() {
	mkdir "$WORK/full"
	# shellcheck disable=SC2016  # the shell with the small stick expands it
	unshare -rm bash -c 'mount -t tmpfs -o size=1m none "$1/full" && cp -r "$1/stick/tracd" "$1/full"
		head -c 2M /dev/zero >"$1/full/photos"
		"$2/trac" --home "$1/$3" sync "$1/full"
		cp -r "$1/full/tracd" "$1/after"' - "$WORK" "$BIN" "$1" >"$WORK/out" 2>&1 || true
	grep -q 'the USB drive is full' "$WORK/out" || fail "$(cat "$WORK/out")"
	rm -r "$STICK/tracd"
	mv "$WORK/after" "$STICK/tracd"
}
say "neither does one whose stick was full or pulled out when it had signed"
stop beta
start beta unshare -rn
trac beta sync --sign --yes "$STICK" >/dev/null
waits lille 0
waits lille 0 "$WORK/other"
image beta
receive beta 5CG7XK7
sync_full beta
# the signature leaves by another stick
waits beta 0 "$WORK/other"
put_back beta
receive beta 5CG7XK8
waits beta 1
waits lille 0
waits beta 1
sync_of lille taken "$WORK/other" >/dev/null
shows lille 5CG7XK7 received || fail "lille does not have what the other stick brought"
no_forks lille

say "two copies that were both confirmed, each for its stick, are found by the hub that meets both"
make_node workshop delta --commune 59350
start delta
stop delta
start delta unshare -rn
image delta
trac delta sync --sign --yes "$STICK" >/dev/null
waits lille 0
image delta first
put_back delta
trac delta sync --sign --yes "$WORK/other" >/dev/null
waits lille 0 "$WORK/other"
receive delta 5CG7XD1
waits delta 0 "$WORK/other"
put_back delta first
receive delta 5CG7XD2
receive delta 5CG7XD3
waits delta 0
waits lille 0
no_forks lille
waits lille 0 "$WORK/other"
if (no_forks lille) 2>/dev/null; then fail "lille does not see the other history"; fi

say "and the workshop learns it from its stick"
waits lille 0
sync_of delta taken >/dev/null
trac delta recover --json | grep -q '"forked": true' || fail "delta does not know that its log has ended"
check_all
