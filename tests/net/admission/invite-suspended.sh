#!/usr/bin/env bash
# trac join continues after it was suspended while it awaited the reply, as by Ctrl-Z and fg.
# area: admission
# cost: light
. "$(dirname "$0")/../begin.bash"

has_state() { grep -q "^State:.$2" "/proc/$1/status"; }
awaits_reply() { pgrep -P "$1" -x tracd-net && has_state "$1" S; }

make_authority
invitation=$(trac authority invite alpha --quiet)
kill -STOP "$(pid_of authority)"
trap 'kill -CONT "$(pid_of authority)"; cleanup' EXIT
"$BIN/trac" --home "$WORK/alpha" join --yes --commune 59350 "$invitation" >"$WORK/out" 2>&1 &
join=$!
PIDS+=("$join")
wait_for 20 "the command awaits the reply" awaits_reply "$join"
kill -STOP "$join"
wait_for 20 "the command is suspended" has_state "$join" T
kill -CONT "$join" "$(pid_of authority)"
trap cleanup EXIT
wait "$join" || fail "$(cat "$WORK/out")"
assert_json 'any(.members[]; .name == "alpha")' trac authority members --json
