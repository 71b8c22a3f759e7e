#!/usr/bin/env bash
# trac ignores unknown fields in the replies of tracd.
# area: cli
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

make_authority
mkdir "$WORK/later"
cp "$WORK/authority/tracd.conf" "$WORK/authority/authority.vkey" "$WORK/later"
/usr/bin/python3 tests/lib/between.py "$WORK/later/tracd.sock" "$WORK/authority/tracd.sock" &
PIDS+=($!)
wait_for 20 "the later tracd answers" test -S "$WORK/later/tracd.sock"

for verb in status peers members; do
	trac later "$verb" >"$WORK/$verb" || fail "trac $verb cannot read the answer"
done
grep -q '^authority is running' "$WORK/status" || fail "status: $(cat "$WORK/status")"
grep -q '^authority' "$WORK/members" || fail "members: $(cat "$WORK/members")"
check_all
