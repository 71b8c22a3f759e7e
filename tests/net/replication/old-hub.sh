#!/usr/bin/env bash
# A hub that records no events itself is restored from an old copy. Its fence has
# the number of its cosignatures, so it vouches for nothing until its peers have
# returned the later ones.
# area: replication
# cost: waiting sanitized
. "$(dirname "$0")/../begin.bash"

# vouched NAME SERIAL: whether that node shows that the hub vouches for alpha's whole log
vouched() { trac "$1" show --detail "$2" | grep 'alpha: cosigned by 1 hub .* (eligible hubs: 1)$' >/dev/null; }
warned() { trac "$1" status | grep -F -- "$2" >/dev/null; }
counted() { sed -n 3p "$WORK/lille.fence/cosigned"; }
grown() { [ "$(counted)" -gt "$1" ]; }

make_authority
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
start lille
make_node workshop alpha
start alpha
receive alpha SERIAL0001
wait_for 20 "lille vouches for one" vouched alpha SERIAL0001
stop lille
before=$(counted)
cp -a "$WORK/lille/store" "$WORK/old"
start lille
field_is lille quarantine false || fail "its own store is taken for an old copy"
receive alpha SERIAL0002
wait_for 20 "lille vouches for two" vouched alpha SERIAL0002
wait_for 20 "it counts that" grown "$before"
after=$(counted)

say "killed, it is no old copy"
kill -KILL "$(pid_of lille)"
wait "$(pid_of lille)" 2>/dev/null || true
start lille
field_is lille quarantine false || fail "a hub that was killed is taken for an old copy"
stop lille

say "an old copy is found out, and learns what it cosigned"
stop authority
rm -r "$WORK/lille/store"
cp -a "$WORK/old" "$WORK/lille/store"
start lille
field_is lille quarantine true || fail "an old copy is sure of itself"
warned lille 'latest signatures that this hub added' || fail "the operator is not told"
start authority
wait_for 30 "it goes on" field_is lille quarantine false
if warned lille 'Nothing is published'; then fail "it is told for ever"; fi
receive alpha SERIAL0003
wait_for 20 "lille vouches for three" vouched alpha SERIAL0003
wait_for 20 "it counts on" grown "$after"
check_all
