#!/usr/bin/env bash
# Either side is killed at each write of a join. Repeating the command completes it.
# area: admission
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/admission/invitations.bash

build_preload "$WORK/kill_at.so" tests/net/privatedb/kill_at.c
make_authority

say "trac join is killed"
for ((at = 1; ; at++)); do
	line=$(invite authority "w$at")
	status=0
	{ KILL_AT=$at LD_PRELOAD=$WORK/kill_at.so trac "w$at" join "$line" --yes; } &>/dev/null ||
		status=$?
	assert_json .admitted trac "w$at" join "$line" --yes --json
	[ $status = 137 ] || break
done
((at > 5 && status == 0)) || fail "call $at ended with status $status"
publishes w3 5CG8123ABC

say "a node that is killed before its request, and is then overtaken, can start again"
line=$(invite authority taken)
for ((at = 1; at < 30; at++)); do
	{ KILL_AT=$at LD_PRELOAD=$WORK/kill_at.so trac slow join "$line" --yes || true; } \
		&>/dev/null
	[ ! -e "$WORK/slow/tracd.conf" ] || break
done
assert_json .admitted trac fast join "$line" --yes --json
refused 77 "already used" trac slow join "$line" --yes
assert_json .admitted trac slow join "$(invite authority slow)" --yes --json

say "the authority is killed"
command -v strace >/dev/null || { say "missing: strace"; exit 0; }
stop w3
states=
for ((at = 1; ; at++)); do
	line=$(invite authority "k$at")
	pid=$(pid_of authority)
	strace -p "$pid" -o /dev/null -e trace=fsync -e "inject=fsync:signal=KILL:when=$at" \
		2>"$WORK/strace$at" &
	tracer=$!
	PIDS+=("$tracer")
	wait_for 10 "strace has started" test -s "$WORK/strace$at"
	grep -q attached "$WORK/strace$at" || { say "not possible: strace cannot attach"; exit 0; }
	if trac "k$at" join "$line" --yes &>"$WORK/out"; then
		kill "$tracer"
		break
	fi
	grep -q "not known whether this node has been admitted" "$WORK/out" || fail "$(cat "$WORK/out")"
	wait "$pid" 2>/dev/null || true
	start authority
	state=$(trac authority invite --list --json | jq -r '.invitations[-1].state')
	states+=" $state"
	[ "$state" = open ] || refused 77 "already used" trac thief join "$line" --yes
	assert_json .admitted trac "k$at" join "$line" --yes --json
done
[[ $states = *open*waiting*used* ]] || fail "the kills left only these states:$states"
publishes k2 5CG8456DEF
check_all
