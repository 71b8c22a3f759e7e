#!/usr/bin/env bash
# A workshop of each released version stays linked to a hub that has emptied an entry. One that
# knows no gaps keeps what it has, gets the other logs and the log with the gap up to there, and all
# once it is updated.
# area: privacy
# cost: heavy
# releases: 0.1.0 each
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh

need_released
NAME=Kowalczyk
# by PROGRAMS COMMAND...: runs a command with these programs
by() { local BIN=$1; "${@:2}"; }
silent() { ! grep -rqsia "$NAME" "$WORK/$1"; }
knows() { grep -q '"kind": "received"' <(trac "$1" show "$2" --json); }
# join NAME PROGRAMS: a workshop of that version joins
join() {
	by "$2" trac "$1" init workshop --authority "$VKEY" --name "$1" --peer "$JOIN" \
		--commune 59350 >/dev/null
	by "$2" trac "$1" member request -o "$WORK/request" >/dev/null
	trac authority member admit "$WORK/request" >/dev/null
	by "$2" start "$1"
}
linked() { [ "$(field "$1" links)" -ge 1 ]; }

make_authority
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
start lille
make_node workshop alpha --commune 59350
start alpha
receive alpha 5CG8FIRST1
trac alpha record --quiet --no-names received serial=5CG8ERASE1 maker=HP origin=external \
	donor_type=company device_type=laptop lot="$NAME" date=2025-03-05T10:00:00Z commune=59350
for i in "${!released[@]}"; do
	join "before$i" "${released[i]}"
	by "${released[i]}" wait_for 30 "before$i has both" field_is "before$i" entries 2
done

by "${release[0.1.0]}" trac before0 record --quiet received serial=5CG8OLDEN1 maker=HP \
	origin=external donor_type=company device_type=laptop lot=Weissenburger \
	date=2025-03-05T10:00:00Z commune=59350

say "the members that are too old are named, and keep the name"
trac alpha erase --name "$NAME" --yes >"$WORK/said"
grep -q before0 "$WORK/said" || fail "it is not named: $(cat "$WORK/said")"
for node in authority lille alpha; do wait_for 60 "$node has it in no file" silent "$node"; done

say "who comes later with an old version gets the log up to there, and all others"
receive lille 5CG8OTHER1
for i in "${!released[@]}"; do
	join "after$i" "${released[i]}"
	for node in "before$i" "after$i"; do
		by "${released[i]}" wait_for 60 "$node gets other logs" knows "$node" 5CG8OTHER1
		by "${released[i]}" linked "$node" || fail "$node is not linked any more"
	done
	by "${released[i]}" knows "after$i" 5CG8FIRST1 || fail "after$i has nothing of the log"
	if "${released[i]}/trac" help erase >"$WORK/out" 2>&1; then
		by "${released[i]}" wait_for 60 "after$i has the copy" knows "after$i" 5CG8ERASE1
		for node in "before$i" "after$i"; do
			wait_for 60 "$node has the name in no file" silent "$node"
		done
	elif by "${released[i]}" knows "after$i" 5CG8ERASE1 2>/dev/null; then
		fail "after$i has what was erased"
	fi
	by "${released[i]}" knows "before$i" 5CG8ERASE1 || fail "before$i has lost it"
done

say "updated, they have all of it, and no name"
for i in "${!released[@]}"; do
	for node in "before$i" "after$i"; do
		by "${released[i]}" stop "$node"
		start "$node"
		wait_for 60 "$node has the copy" knows "$node" 5CG8ERASE1
		wait_for 60 "$node has the name in no file" silent "$node"
	done
done

say "what an old version recorded goes, too, and a guess that stays possible is told"
trac before0 erase --name Weissenburger --yes >"$WORK/said"
grep -q "recorded before version 0.3.0 (1 in total)" "$WORK/said" ||
	fail "not told: $(cat "$WORK/said")"
NAME=Weissenburger
wait_for 60 "it is in no file" silent before0
[ "$BIN" = "$TODAY" ] || fail "other programs were tested"
check_all
