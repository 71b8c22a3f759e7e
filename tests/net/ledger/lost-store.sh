#!/usr/bin/env bash
# data.mdb is removed, then replaced, while tracd has it open: nothing more is recorded, an alert
# says so, and by its advice everything that was acknowledged comes back.
# area: ledger
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

store=$WORK/alpha/store
needs() { trac alpha status | tr '\n' ' ' | grep -q "$1"; }
# put_back: what the alert says
put_back() {
	stop alpha
	mkdir -p "$store"
	mv "$WORK/alpha/rescued.mdb" "$store/data.mdb"
	start alpha
}

make_authority
make_node workshop alpha --commune 31555
start alpha
stop authority       # so nobody else has what is recorded
receive alpha 5CG0000001
cp "$store/data.mdb" "$WORK/old.mdb"
receive alpha 5CG0000002

say "tidying up removes the file"
rm "$store/data.mdb"
if receive alpha 5CG0000003 2>"$WORK/said"; then fail "an event was recorded into a removed file"; fi
grep -q "replaced or removed" "$WORK/said" || fail "the refusal does not say why: $(cat "$WORK/said")"
wait_for 20 "the operator is told" needs "rescued.mdb"
put_back
field_is alpha own_size 2 || fail "of 2 events, $(field alpha own_size) came back"
receive alpha 5CG0000003

say "rsync puts an old copy there, and tracd is stopped before anybody looks"
cp "$WORK/old.mdb" "$store/new" && mv "$store/new" "$store/data.mdb"
put_back
field_is alpha own_size 3 || fail "of 3 events, $(field alpha own_size) came back"

say "the whole folder is replaced"
mv "$store" "$WORK/away"
mkdir "$store" && cp "$WORK/old.mdb" "$store/data.mdb"
if receive alpha 5CG0000004 2>"$WORK/said"; then fail "an event was recorded elsewhere"; fi
stop alpha
start alpha
needs "rescued.mdb" || fail "after a start nobody is told of the store that was kept"
put_back
field_is alpha own_size 3 || fail "of 3 events, $(field alpha own_size) came back"
receive alpha 5CG0000004
start authority
wait_for 60 "all of it reaches the authority" field_is authority entries 4
check_all
