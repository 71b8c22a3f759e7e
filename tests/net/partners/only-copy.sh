#!/usr/bin/env bash
# A workshop makes room, and both hubs burn down. What it left out was nowhere else by then: it
# stays aside, for longer than a week, and the new hubs get it from there. A hub that only says that
# it holds a log is not believed.
# area: partners
# cost: heavy
. "$(dirname "$0")/../begin.bash"
late_clock || exit 0
need_built liar/tracd
LIAR=$(cd "$BUILD/liar" && pwd)

holds() { # NODE MEMBER ENTRIES: how many entries of that member's log the node holds
	[ "$(trac "$1" members --json | /usr/bin/python3 -c "import json, sys
print(next(m['held'] for m in json.load(sys.stdin)['members'] if m['name'] == '$2'))")" = "$3" ]
}
# makes room, as soon as two hubs are there to ask
own() {
	trac alpha scope own >"$WORK/out" && ! grep -q 'again when two hubs are connected' "$WORK/out"
}
two_hubs() { [ "$(trac "$1" peers --json | grep -cE '"member": "(lille|metz)"')" -ge 2 ]; }

make_authority
start_hubs lille metz
echo 'a long passphrase' >"$WORK/pass"
for hub in lille metz; do
	trac $hub backup --quiet --keys --passphrase-file "$WORK/pass" "$WORK/saved-$hub"
done
for name in gamma alpha; do
	make_node workshop $name --commune 31555
	trac $name scope all >/dev/null
	start $name
done
receive gamma 5CG0000001
for node in alpha lille metz authority; do wait_for 20 "$node holds it" holds $node gamma 1; done

say "one hub lies: nothing is left out"
stop authority
stop metz
LIE=holds BIN=$LIAR start metz
for i in 2 3 4 5; do receive gamma 5CG000000$i; done
for node in alpha lille; do wait_for 20 "$node holds all" holds $node gamma 5; done
wait_for 20 "alpha is linked with both" two_hubs alpha
wait_for 30 "two hubs answer" own
grep -q '^5 events cannot be removed from this node yet' "$WORK/out" || fail "$(cat "$WORK/out")"
stop alpha
wait_for 30 "two hubs answer" own
grep -q '^No space was freed' "$WORK/out" || fail "$(cat "$WORK/out")"

say "two hubs show it, and burn down before the hour is over"
stop metz
start metz
wait_for 20 "metz holds all" holds metz gamma 5
start alpha
wait_for 20 "alpha is linked with both" two_hubs alpha
wait_for 30 "two hubs answer" own
grep -q '^5 unneeded events can now be removed' "$WORK/out" || fail "$(cat "$WORK/out")"
stop alpha
for name in gamma lille metz; do
	stop $name
	rm -rf "${WORK:?}/$name" "$WORK/$name.fence"
done
wait_for 30 "two hubs answer" own
grep -q '^Removed 5 events' "$WORK/out" || fail "$(cat "$WORK/out")"

say "eight days later there are new hubs: they get it from what lay aside"
start authority
for hub in lille metz; do
	trac $hub restore --quiet --keys "$WORK/saved-$hub/keys.sealed" --passphrase-file "$WORK/pass"
	start $hub
	wait_for 20 "$hub is admitted" field_is $hub admitted true
done
LATE_S=$((8 * 86400)) LD_PRELOAD=$LATE start alpha
for hub in lille metz; do wait_for 60 "$hub holds all again" holds $hub gamma 5; done
trac alpha status --json | grep -q 'removed 5 events .* turned out to be missing' ||
	fail "the operator is not told"

say "when two hubs show it again, room can be made, and nothing stays aside in the end"
wait_for 30 "two hubs answer" own
grep -q '^5 unneeded events can now be removed' "$WORK/out" || fail "$(cat "$WORK/out")"
stop alpha
LATE_S=$((8 * 86400)) LD_PRELOAD=$LATE "$BIN/trac" --home "$WORK/alpha" scope own >"$WORK/out"
grep -q '^Removed 5 events' "$WORK/out" || fail "$(cat "$WORK/out")"
LATE_S=$((17 * 86400)) LD_PRELOAD=$LATE start alpha
trac alpha recover --clock --yes >/dev/null
gone() { [ -z "$(ls "$WORK/alpha/store/aside")" ]; }
wait_for 60 "nothing lies aside" gone
holds alpha gamma 0 || fail "alpha still holds the log of gamma"
check_all
