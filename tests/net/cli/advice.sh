#!/usr/bin/env bash
# The advice that a new node gives is short and true, and following it helps.
# area: cli
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
PATH=$BIN:$PATH

say "the advised start also makes backups, for a path that needs quotes"
node="l'atelier du lac"
exits 0 trac "$node" init standalone --name Lac --commune Muret
advice=$(sed -n 's/^To start the node, run: //p' "$WORK/out")
sh -c "exec env ${advice% --background}" 2>"$WORK/log" &
PIDS+=($!)
wait_for 30 "a backup is made" trac "$node" restore --check "$WORK/$node.backups"

say "a node without a backup gets one alert"
exits 0 trac alpha init standalone --name Alpha --commune 31555
start alpha
alerts() { [ "$(trac alpha status | grep -c '^!')" = "$1" ]; }
confirm_code alpha
wait_for 30 "one alert" alerts 1
says 'backup DIR' trac alpha status

say "doctor does not call logs without cosignatures ok"
make_authority
receive authority 5CG8123ABC
trac authority doctor >"$WORK/out" 2>&1 || true
grep -q '^! *hubs ' "$WORK/out" || fail "$(cat "$WORK/out")"
exits 0 "$BIN/tracd" -h
