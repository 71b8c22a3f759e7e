#!/usr/bin/env bash
# Nodes without a network exchange their logs by a stick: a folder that is carried from one to the
# other. A stick that is cut off, foreign, full or read twice does no harm.
# area: usb
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
confirming not_arrived

may_be_apart || exit 0
# sync NAME KEY: what trac sync says there
STICK=$WORK/stick
mkdir "$STICK"
sync_of() { trac "$1" sync "${3:-$STICK}" --json | sed -n "s/.*\"$2\": \([a-z0-9]*\).*/\1/p"; }

make_authority
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
start lille
for name in alpha beta; do
	make_node workshop "$name" --commune 59350
	start "$name"
done
receive beta 5CG7XK1
wait_for 20 "lille has what beta recorded" shows lille 5CG7XK1 received
stop beta

say "a workshop without a network gets what others recorded"
start beta unshare -rn
receive alpha 5CG7XK2
wait_for 20 "lille has what alpha recorded" shows lille 5CG7XK2 received
trac beta sync "$STICK" >"$WORK/out"
grep -q 'No other node has used this USB drive yet' "$WORK/out" || fail "$(cat "$WORK/out")"
[ "$(sync_of lille given)" -gt 0 ] || fail "lille leaves nothing for beta"
if shows beta 5CG7XK2 received; then fail "beta has it already"; fi
[ "$(sync_of beta taken)" -gt 0 ] || fail "nothing came"
shows beta 5CG7XK2 received || fail "beta does not show what came"

say "again and again: nothing more comes or goes"
[ "$(sync_of beta taken)" = 0 ] || fail "it came twice"
[ "$(sync_of lille given)" = 0 ] || fail "it goes twice"

say "nothing is signed because of a stick"
receive beta 5CG7XK3
[ "$(sync_of beta waiting)" = 1 ] || fail "beta does not say that an event waits"
sync_of lille taken >/dev/null
if shows lille 5CG7XK3 received; then fail "it was signed without a link"; fi

say "two at once do not write the same file"
if flock "$STICK/tracd" "$BIN/trac" --home "$WORK/beta" sync "$STICK" >/dev/null 2>"$WORK/err"; then
	fail "the second one writes, too"
fi
grep -q 'another trac sync is using the USB drive' "$WORK/err" || fail "$(cat "$WORK/err")"

say "who finds it reads nothing"
if grep -raE 'alpha|beta|lille|5CG7XK|received' "$STICK"; then fail "there is plain text"; fi

say "a file that was cut off is read up to there, and whole the next time"
receive alpha 5CG7XK4
wait_for 20 "lille has it" shows lille 5CG7XK4 received
mapfile -t before < <(cksum "$STICK"/tracd/*.trac)
[ "$(sync_of lille given)" -gt 0 ] || fail "lille leaves nothing"
file=$(cksum "$STICK"/tracd/*.trac | grep -vFx "$(printf '%s\n' "${before[@]}")" | cut -d' ' -f3-)
cp "$file" "$WORK/whole"
truncate -s -9 "$file"
printf 'half a file' >"$STICK/tracd/tracd.new"
[ "$(sync_of beta unread)" = 1 ] || fail "nothing is said of the damage"
if shows beta 5CG7XK4 received; then fail "it came out of a damaged sheet"; fi
cp "$WORK/whole" "$file"
[ "$(sync_of beta taken)" -gt 0 ] || fail "the whole file brings nothing"
shows beta 5CG7XK4 received || fail "beta does not show it"
[ ! -e "$STICK/tracd/tracd.new" ] || fail "half a file stays"

say "much takes several sheets; a small stick takes it in several rounds, and a kill does no harm"
{
	echo "kind,date,commune,serial,maker,place"
	seq -f "stocked,2025-03-05T10:00:00Z,59350,SN%08.0f,Dell,shop" 1 20000
} >"$WORK/all.csv"
trac alpha import --json "$WORK/all.csv" >/dev/null
has_all() { [ "$(field "$1" entries)" = "$(field alpha entries)" ]; }
# beta has an event that is not signed
beta_lacks() { echo $(($(field lille entries) + 1 - $(field beta entries))); }
wait_for 60 "lille has all of it" has_all lille
[ "$(beta_lacks)" = 20000 ] || fail "beta lacks $(beta_lacks) events"
for s in 0.01 0.02 0.04 0.08; do
	(timeout -s KILL "$s" "$BIN/trac" --home "$WORK/lille" sync "$STICK" || true) >/dev/null 2>&1
	rm -rf "$WORK/read"
	cp -r "$STICK" "$WORK/read"
	[ "$(sync_of authority unread "$WORK/read")" = 0 ] || fail "killed after $s s: a file is damaged"
done
rounds=0
while [ "$(beta_lacks)" -gt 0 ]; do
	rounds=$((rounds + 1))
	[ "$rounds" -lt 9 ] || fail "beta still lacks $(beta_lacks) events after $rounds rounds"
	# the largest file that this stick takes
	(ulimit -f 1100 && trap '' XFSZ && sync_of lille given >/dev/null)
	sync_of beta taken >/dev/null
done
[ "$rounds" -gt 1 ] || fail "it all went at once"

say "what another network left is left out"
trac other init authority --network other.example --name other --title Other >/dev/null
start other unshare -rn
sync_of other given >/dev/null
[ "$(sync_of beta unread)" = 0 ] || fail "a sheet for other nodes is taken for a fault"
rm "$STICK"/tracd/*
sync_of other given >/dev/null
[ "$(sync_of beta unread)" = 1 ] || fail "nothing is said of a drive that has nothing for this node"
stop other
rm "$STICK"/tracd/*
head -c 3000 /dev/urandom >"$STICK/tracd/0123456789abcdef.trac"
[ "$(sync_of beta unread)" = 1 ] || fail "noise is taken for a sheet"

say "a full stick is no harm, and says so"
mkdir "$WORK/small"
# small SIZE: what lille says of a stick of that size
# shellcheck disable=SC2016  # the shell with the small stick expands it
small() {
	unshare -rm bash -c 'mount -t tmpfs -o size="$1" none "$2/small" &&
		cp -r "$2/stick/tracd" "$2/small" && "$3/trac" --home "$2/lille" sync "$2/small"' \
		- "$1" "$WORK" "$BIN" 2>&1
}
rm "$STICK"/tracd/*
sync_of beta given >/dev/null
for i in {10..99}; do receive alpha "5CG7XL$i"; done
wait_for 20 "lille has them" shows lille 5CG7XL99 received
small 8k >"$WORK/out" || true
grep -q 'The USB drive is full' "$WORK/out" || fail "$(cat "$WORK/out")"
if small 4k >"$WORK/out"; then fail "there is room in none: $(cat "$WORK/out")"; fi
grep -q 'the USB drive is full. Free some space' "$WORK/out" || fail "$(cat "$WORK/out")"

say "an old copy of a node learns from a stick that it is one, and a link settles it"
sync_of beta given >/dev/null
stop beta
cp -r "$WORK/beta" "$WORK/copy"
cp -r "$WORK/beta.fence" "$WORK/copy.fence"
start beta
receive beta 5CG7XK5
wait_for 20 "lille has it" shows lille 5CG7XK5 received
stop beta
rm -r "$WORK/beta" "$WORK/beta.fence"
mv "$WORK/copy" "$WORK/beta"
mv "$WORK/copy.fence" "$WORK/beta.fence"
start beta unshare -rn
receive beta 5CG7XK6
receive beta 5CG7XK7
quarantine_is() { [ "$(trac beta recover --json | sed -n 's/.*"quarantine": \([a-z]*\).*/\1/p')" = "$1" ]; }
quarantine_is false || fail "it knows already"
sync_of lille given >/dev/null
sync_of beta taken >/dev/null
quarantine_is true || fail "it does not see that more was signed"
stop beta
start beta
wait_for 20 "what is missing has come back" quarantine_is false
for serial in 5 6 7; do wait_for 20 "lille has all" shows lille "5CG7XK$serial" received; done
check_all
