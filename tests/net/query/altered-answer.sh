#!/usr/bin/env bash
# A workshop ignores the answer to a lookup in which a hub has altered another member's event. It
# accepts a genuine answer, also one with the fields of a later release.
# area: query
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/lib/member.bash

make_authority
start_hubs lille metz
make_node workshop gamma
next_port
make_node workshop alpha --listen "127.0.0.1:$PORT"
echo 'scope = "own"' >>"$WORK/alpha/tracd.conf"
start gamma
start alpha
wait_for 20 "alpha keeps only its own logs" field_is alpha scope own
receive gamma 5CG8123ABC
wait_for 20 "the event is published" shows authority 5CG8123ABC
trac authority show 5CG8123ABC --proof "$WORK/bundle" >/dev/null
for hub in authority lille metz; do stop $hub; done

as_member tests/net/query/altered_answer.py "$(field alpha link_key)@127.0.0.1:$PORT" "$WORK/bundle" \
	"$BIN/trac" --home "$WORK/alpha" show 5CG8123ABC --json
prints "answer of hub metz failed verification" trac alpha status --json || fail "no alert"
check_all
