#!/usr/bin/env bash
# After a revocation the member's links are closed and its later events are not
# spread. Its earlier events stay proved, and figures count only valid events.
# area: admission
# cost: light
. "$(dirname "$0")/../begin.bash"


make_authority
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
start lille
make_node workshop alpha
start alpha
receive alpha SERIAL0001
receive alpha SERIAL0002
wait_for 20 "lille holds two" field_is lille entries 2
collected() { [ "$(trac lille indicators --csv | awk -F, '$1 == "I01" { print $3 }')" = "$1" ]; }
wait_for 20 "two collected" collected 2

trac authority member revoke alpha --from 1 --reason misbehaved
wait_for 20 "alpha has no link" field_is alpha links 0
receive alpha SERIAL0003
wait_for 20 "lille counts one" collected 1
grep -q '"proved"' <(trac lille show SERIAL0001 --json) || fail "an earlier event is no longer proved"
grep -q '"revoked"' <(trac lille show SERIAL0002 --json) || fail "a later event is not marked"
field_is lille entries 2 || fail "lille took an event of a revoked member"
if trac authority member revoke nobody --reason retired 2>"$WORK/err"; then fail "revoked nobody"; fi
grep -q nobody "$WORK/err" || fail "the refusal does not name the member"
if trac lille member revoke alpha --reason retired 2>"$WORK/err"; then fail "a hub revoked"; fi
check_all
