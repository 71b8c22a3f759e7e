#!/usr/bin/env bash
# While the authority is off, a restored hub leaves quarantine with the answers of the only other
# hub and a workshop. A hub reports when it has not reached the authority for a month.
# area: replication
# cost: waiting
. "$(dirname "$0")/../begin.bash"

make_authority
start_hubs lille metz
make_node workshop alpha --commune 31555
start alpha
joined lille
cp -r "$WORK/lille/keys" "$WORK/keys"
trac lille backup "$WORK/backup" --quiet
receive lille 5CG0000001
wait_for 60 "metz has the event" shows metz 5CG0000001
stop authority

say "a restored hub"
stop alpha
stop lille
rm -r "$WORK/lille" "$WORK/lille.fence"
trac lille restore --from "$WORK/backup" --keys "$WORK/keys" --quiet
start lille
receive lille 5CG0000002
wait_for 60 "metz has returned the event" shows lille 5CG0000001
assert_json .quarantine trac lille recover --json
says "trac recover --consent" trac lille recover
start alpha
wait_for 120 "the quarantine ends" shows metz 5CG0000002
assert_json '.forks == []' trac metz status --json

late_clock || exit 0
gone="the authority (authority) was not reached for more than 30 days"
has_alert() { json_matches 'any(.alerts[]; startswith("the authority"))' trac metz status --json; }

! has_alert || fail "an alert for a short absence"

say "60 days later"
stop alpha
stop metz
start metz env LATE_S=$((60 * 86400)) LATE_X=60 "LD_PRELOAD=$LATE"
wait_for 60 "metz has the alert" has_alert
prints "^! $gone" trac metz status || fail "trac status: $(trac metz status)"
prints "^!!  links  *$gone" trac metz doctor || fail "trac doctor: $(trac metz doctor)"
start authority
wait_for 60 "the alert ends" eval '! has_alert'
check_all
