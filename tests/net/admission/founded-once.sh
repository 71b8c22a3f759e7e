#!/usr/bin/env bash
# An authority that has lost its store does not found its network again. Alone it
# makes no statements; a peer returns the member log, nobody is accused, and new
# admissions follow.
# area: admission
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

well() { ! trac "$1" evidence --json | grep '"small"' >/dev/null; }
level() { field_is "$1" members_size "$(field lille members_size)"; }
told() { grep -c -- "$2" "$WORK/$1/tracd.log" || true; }
lose_store() { mv "$WORK/authority/store" "$WORK/lost$1"; }

make_authority
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
LILLE=127.0.0.1:$PORT
start lille
make_node workshop alpha --peer "$(field lille link_key)@$LILLE"
start alpha
receive alpha SERIAL0001
receive authority SERIAL0002
wait_for 20 "lille holds all" field_is lille entries 2
wait_for 20 "lille knows alpha" level authority
size=$(field lille members_size)
[ "$size" -gt 2 ] || fail "the member log has $size statements"

say "its store is gone, and nobody is there: it waits, and says so"
for node in lille alpha authority; do stop "$node"; done
lose_store 1
start authority
[ "$(told authority 'founded the network')" = 1 ] || fail "it founds the network again"
field_is authority quarantine true || fail "it is sure of itself"
trac authority status | grep 'has lost its member log' >/dev/null || fail "it does not say why"
if trac authority member admit "$WORK/alpha/request" >/dev/null 2>"$WORK/err"; then
	fail "it admits a member that it has admitted"
fi
grep 'quarantine' "$WORK/err" >/dev/null || fail "admit says: $(cat "$WORK/err")"

say "a peer gives all of it back"
stop authority
start lille
start alpha
sed -i '/^peers/d' "$WORK/authority/tracd.conf"
printf 'peers = {"%s@%s"}\n' "$(field lille link_key)" "$LILLE" >>"$WORK/authority/tracd.conf"
start authority
wait_for 30 "the member log is back" level authority
wait_for 30 "it goes on" field_is authority quarantine false
[ "$(field authority members_size)" = "$size" ] || fail "the member log is another"
# alpha may not have reached the authority yet.
assert_json '.unconfirmed - ["alpha"] == []' trac authority recover --json
trac authority recover --consent --yes >/dev/null
make_node workshop beta
wait_for 20 "lille knows beta" level authority
[ "$(field lille members_size)" = $((size + 1)) ] || fail "what it states does not arrive"

wait_for 30 "it goes on" field_is authority quarantine false
say "the first statement has rotted, and the fence is lost: what it recorded says the same"
stop authority
data=$WORK/authority/store/data.mdb
grep -aob 'Authority' "$data" | cut -d: -f1 >"$WORK/places"
while read -r at; do
	printf X | dd of="$data" bs=1 seek="$at" conv=notrunc status=none
done <"$WORK/places"
trac authority store repair --yes >"$WORK/out" || fail "$(cat "$WORK/out")"
rm -rf "$WORK/authority.fence"
start authority
[ "$(told authority 'founded the network')" = 1 ] || fail "it founds the network again"
wait_for 30 "the member log is back" level authority
wait_for 30 "it goes on" field_is authority quarantine false
if trac authority status | grep 'has lost its member log' >/dev/null; then
	fail "it is told for ever"
fi
for node in lille alpha authority; do
	well "$node" || fail "$node has evidence"
	[ "$(told "$node" 'two \(conflicting \)\?histories\|cosigned two')" = 0 ] ||
		fail "$node tells of a fork"
done
for node in lille alpha authority; do stop "$node"; done

say "one that cannot write its fence founds nothing yet, and is no moved folder then"
trac early init authority --network early.example --name early >/dev/null
echo "fence = \"$WORK/later/fence\"" >>"$WORK/early/tracd.conf"
if timeout 20 "$BIN/tracd" --home "$WORK/early" 2>"$WORK/err"; then fail "it needs no fence"; fi
grep 'for the high-water mark' "$WORK/err" >/dev/null || fail "it does not say why: $(cat "$WORK/err")"
mkdir "$WORK/later"
start early
field_is early quarantine false || fail "it believes that it was moved: $(trac early status)"
check_all
