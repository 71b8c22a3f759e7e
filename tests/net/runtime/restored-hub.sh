#!/usr/bin/env bash
# A restored hub says that it is uncertain, and a restart neither ends nor prolongs that state.
# area: runtime
# cost: waiting sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/node/region.bash

awaits_south() { alerts_match north 'any(test("awaits: south\\. .*recover --consent"))'; }
awaits_nobody() { alerts_match north 'all(test("awaits") | not)'; }
restore_north() {
	lose_disk north
	wait_for 90 "north awaits the other hub" awaits_south
}

make_authority
start_hubs north south
stop south

say "the alert outlasts a restart, and ends when the other hub connects"
restore_north
restart north
awaits_south || fail "the restart has ended the alert: $(trac north status)"
prints 'awaits: south' trac north doctor || fail "trac doctor is silent"
start south
wait_for 60 "the answer ends the alert" awaits_nobody
stop south

say "consent lasts"
restore_north
exits 0 trac north recover --consent --yes
awaits_nobody || fail "the consent leaves the alert"
restart north
awaits_nobody || fail "the restart has brought the alert back"

say "the day of waiting includes the time before a restart"
restore_north
stop north
sed -i 's/^resumed .*/resumed 1000/' "$WORK/north/last-recovery"
start north
wait_for 20 "the wait is over" awaits_nobody
check_all
