#!/usr/bin/env bash
# Many devices are recorded with buyers and typed texts, and one buyer is found and erased.
# area: privatedb
# cost: light sanitized
# usage: large.sh [DEVICES]
. "$(dirname "$0")/../begin.bash"
workshop() { tests/net/privatedb/workshop.py "$@"; }
devices=${1:-1000}
db=$WORK/alpha/bench/private.db

# timed WHAT COMMAND...
timed() {
	local start=${EPOCHREALTIME/./}
	"${@:2}"
	say "$1: $(((${EPOCHREALTIME/./} - start) / 1000)) ms"
}

make_authority
make_node workshop alpha --commune 31555
start alpha
stop authority
workshop events 0 "$devices" >"$WORK/events"
timed "recording $devices devices" exits 0 trac alpha record -q - <"$WORK/events"
field_is alpha own_size $((2 * devices)) || fail "$(field alpha own_size) events"
say "database: $(($(stat -c %s "$db") / 1024)) KiB"
texts=$(private_sql alpha 'SELECT count(*) FROM texts')
((texts == 1 + (devices + 49) / 50)) || fail "$texts texts: each must be stored once"

one=$((devices / 2))
serial=$(workshop serial $one) buyer=$(workshop buyer $one)
timed show says 'clavier neuf' trac alpha show "$serial"
timed household says "$buyer" trac alpha household "$serial"
timed "privacy person" says "$serial" trac alpha privacy person "${buyer#* }"
row=$(private_sql alpha "SELECT hex(substr(sealed, 17, 24)) FROM recipients WHERE id = $one + 1")
has_old_row() { /usr/bin/python3 -c 'import sys
row = bytes.fromhex(sys.argv[1])
sys.exit(all(row not in open(path, "rb").read() for path in sys.argv[2:]))' "$row" "$db"*; }
has_old_row || fail "the row is not found in the file"
if grep -qi "${buyer#* }" "$db"*; then fail "the buyer is not encrypted"; fi

timed erase exits 0 trac alpha erase --name "$buyer" --yes
exits 0 trac alpha household "$serial"
if grep -q "$buyer" "$WORK/out"; then fail "the buyer is still shown"; fi
if has_old_row; then fail "the file still has the encrypted name"; fi
says "$(workshop buyer $((one + 1)))" trac alpha household "$(workshop serial $((one + 1)))"
timed "store check" check_all
say "tracd's peak of memory:$(sed -n 's/^VmHWM:\s*/ /p' "/proc/$(pid_of alpha)/status")"
