#!/usr/bin/env bash
# A thief of the authority's key shows signed heads of the member log whose
# entries nobody serves, one as large as the next head, one larger. Guardians can
# still replace the key; then the log continues at every node that has seen these
# heads, and nobody is accused.
# area: replication
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

level() { field_is "$1" members_size "$(field authority members_size)"; }
lists() { trac "$1" members --json | grep -- "$2" >/dev/null; }
# seen NAME SIZE: the store has a head of the member log with that size
seen() {
	LC_ALL=C grep -a -A 1 "$NETWORK/members\$" "$WORK/$1/store/data.mdb" |
		LC_ALL=C grep -a -x "$2"
}
accused() { trac "$1" status --json | grep 'new key does not confirm' >/dev/null; }

make_authority
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
start lille
for name in alpha delta; do
	make_node workshop $name
	start $name
done
for i in 1 2; do
	"$BIN/trac" guardian init "$NETWORK" "$WORK/guardian$i" >"$WORK/guardian$i.vkey"
done
trac authority guardian name 2 "$(cat "$WORK/guardian1.vkey")" "$(cat "$WORK/guardian2.vkey")" \
	>/dev/null
for name in lille alpha delta; do wait_for 20 "$name knows the guardians" level $name; done
SIZE=$(field authority members_size)
for name in lille alpha delta authority; do stop $name; done

say "a thief has a copy of the authority's home, and serves nothing of what it states"
cp -a "$WORK/authority" "$WORK/thief"
cp -a "$WORK/authority.fence" "$WORK/thief.fence"
next_port
THIEF=127.0.0.1:$PORT
sed -i '/^peers/d; /^hubs_to_dial/d; /^listen/d' "$WORK/thief/tracd.conf"
printf 'listen = "tcp://%s"\nhubs_to_dial = 0\n' "$THIEF" >>"$WORK/thief/tracd.conf"
start thief
trac thief recover --consent --yes >/dev/null
stolen() { trac thief member move lille 127.0.0.1:9991 >/dev/null; }
wait_for 20 "the thief states" stolen
# harm NAME: damages its first forged statement, so that no later one can be served
harm() {
	LC_ALL=C sed -i 's/127\.0\.0\.1:9991/127.0.0.1:1999/g' "$WORK/$1/store/data.mdb"
	start "$1"
}
stop thief
cp -a "$WORK/thief" "$WORK/large"
cp -a "$WORK/thief.fence" "$WORK/large.fence"
start large
for i in 1 2 3 4 5 6; do trac large member move lille "127.0.0.1:999$i" >/dev/null; done
stop large
# dials NAME FROM TO: replaces one address by another with the same link key
dials() { sed -i "s/@$2/@$3/" "$WORK/$1/tracd.conf"; }
HONEST=${JOIN#*@}
harm thief
for name in alpha delta; do
	dials $name "$HONEST" "$THIEF"
	start $name
	wait_for 40 "$name has seen the next head" seen $name $((SIZE + 1))
done
stop delta
dials delta "$THIEF" "$HONEST"
stop thief
start authority
dials alpha "$THIEF" "$HONEST"
trac alpha reload >/dev/null
wait_for 40 "the authority has seen it" seen authority $((SIZE + 1))
harm large
dials alpha "$HONEST" "$THIEF"
stop authority
trac alpha reload >/dev/null
wait_for 40 "alpha has seen the large one" seen alpha $((SIZE + 7))
stop large
start authority
start lille
dials alpha "$THIEF" "$HONEST"
trac alpha reload >/dev/null
wait_for 40 "the authority has seen the large one" seen authority $((SIZE + 7))
wait_for 40 "lille has seen the large one" seen lille $((SIZE + 7))
stop lille

if trac authority member move lille 127.0.0.1:10 2>"$WORK/err"; then fail "it is stated"; fi
grep -q 'ask its guardians' "$WORK/err" || fail "trac says: $(cat "$WORK/err")"

say "the guardians replace the key"
trac authority member succession -o "$WORK/succession" >/dev/null
for i in 1 2; do
	"$BIN/trac" guardian sign --yes "$WORK/succession" --key "$WORK/guardian$i" >/dev/null
done
trac authority member succeed "$WORK/succession" >/dev/null
start delta
for name in alpha delta; do wait_for 40 "$name follows" level $name; done
# a node that was offline and claims to know more of the log than exists
start lille
wait_for 40 "lille follows" level lille
make_node workshop beta
for name in alpha lille delta; do
	wait_for 40 "$name goes on" lists $name '"beta"'
	if accused $name; then fail "$name is told what is not so"; fi
done

say "the old key signs on"
stop authority
# The old connection key is refused. With the new one, the thief's checkpoints still arrive.
cp "$WORK"/{authority,large}/keys/link.key
start large
dials alpha "$HONEST" "$THIEF"
trac alpha reload >/dev/null
met() { [ "$(field large links)" -gt 0 ]; }
wait_for 40 "the thief meets alpha" met
stop large
start authority
dials alpha "$THIEF" "$HONEST"
trac alpha reload >/dev/null
make_node workshop gamma
for name in alpha lille delta; do
	wait_for 40 "$name goes on" lists $name '"gamma"'
done
for name in alpha lille delta authority; do stop $name; done
rm -r "$WORK/thief" "$WORK/large"
check_all
