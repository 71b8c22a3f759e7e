#!/usr/bin/env bash
# A kill of trac or tracd at any write of the conversion loses nothing.
# area: node
# cost: heavy
. "$(dirname "$0")/../begin.bash"
. tests/net/node/alone.bash

installed strace || { say "missing: strace"; exit 0; }
# LeakSanitizer cannot run in a process that strace is tracing.
ASAN_OPTIONS+=:detect_leaks=0
make_authority
make_standalone lac mon-atelier
refurbish lac 5CG8123ABC
import_list lac 5CG8123ABE
wait_for 20 "the log is signed" is_signed lac
events_of lac >"$WORK/before"
stop lac
cp -a "$WORK/lac" "$WORK/lac.saved"
cp -a "$WORK/lac.fence" "$WORK/fence.saved"
join=(init workshop --authority "$VKEY" --peer "$JOIN" --name lac --yes --quiet)

reset() {
	rm -rf "${WORK:?}"/lac "${WORK:?}"/lac.fence
	cp -a "$WORK/lac.saved" "$WORK/lac"
	cp -a "$WORK/fence.saved" "$WORK/lac.fence"
}
# kill_at CALL N: sets $killer to a command that kills its program at the Nth such system call
kill_at() { killer=(strace -qq -o /dev/null -e "trace=$1" -e "inject=$1:signal=KILL:when=$2"); }
# Whatever the kill has left starts, joins when the command is repeated, and can go back.
is_whole() {
	start lac
	trac lac "${join[@]}" >/dev/null
	assert_json '.member == "lac" and .own_size == 5 and (.quarantine | not)' \
		trac lac status --json
	indicator_is lac I01 2 || fail "$1: I01 is $(indicator lac I01)"
	[ "$(private_sql lac 'SELECT first_entry FROM imported_lists')" = lac/4 ] ||
		fail "$1: reference"
	trac lac store check -q
	trac lac init standalone >/dev/null
	events_of lac | diff "$WORK/before" - || fail "$1: the events have changed"
	says 'Odile Petit' trac lac household 5CG8123ABC
	stop lac
}

for ((n = 1; ; n++)); do
	reset
	kill_at fsync $n
	("${killer[@]}" "$BIN/trac" --home "$WORK/lac" "${join[@]}" || false) &>/dev/null && break
	is_whole "trac, fsync $n"
done
[ $n -gt 4 ] || fail "trac was killed only $((n - 1)) times"
kills=$((n - 1))

has_settled() { ! kill -0 "$1" || trac lac status; }
for call in fsync fdatasync; do
	for ((n = 1; ; n++)); do
		reset
		trac lac "${join[@]}" >/dev/null
		kill_at $call $n
		("${killer[@]}" "$BIN/tracd" --home "$WORK/lac" || true) &>/dev/null &
		PIDS+=($!)
		wait_for 20 "tracd runs or is killed" has_settled $!
		survived=$(trac lac stop 2>/dev/null || true)
		wait "${PIDS[-1]}"
		[ -z "$survived" ] || break
		is_whole "tracd, $call $n"
		kills=$((kills + 1))
	done
	[ $n -gt 1 ] || fail "tracd was never killed at $call"
done
say "$kills kills"

start lac
admit lac
wait_for 30 "the authority has the history" shows authority 5CG8123ABE
events_of authority | diff "$WORK/before" - || fail "the events have changed"
