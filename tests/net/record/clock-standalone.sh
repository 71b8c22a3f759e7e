#!/usr/bin/env bash
# A standalone workshop evaluates its clock by the jump since its last run. A summer closure needs
# no attention. After a longer jump, nothing is deleted or signed until the clock is confirmed.
# area: record
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/record/clocks.bash

trac lac init standalone --name lac --commune 31555 >/dev/null
restart_at 0 lac
hand_over lac 5CG0000001

say "ten years ahead, twice"
for serial in 5CG0000002 5CG0000003; do
	restart_at $((10 * YEAR)) lac
	has_clock_alert lac "are suspended" || fail "no alert"
	refused 65 "trac recover --clock" certify lac
	arrive lac $serial
	knows_recipient lac 5CG0000001 || fail "the recipient was deleted"
done

say "the correction ends the trouble, although the last event is ten years ahead"
restart_at 0 lac
is_calm lac || fail "the corrected clock is doubted"
exits 0 certify lac
arrive lac 5CG0000004

say "so does the correction of an error that looked like a weekend"
restart_at $((3 * DAY)) lac
arrive lac 5CG0000005
restart_at 0 lac
arrive lac 5CG0000006

say "a summer's closure"
restart_at $((92 * DAY)) lac
is_calm lac || fail "the closure needs attention"
exits 0 certify lac
restart_at $((93 * DAY)) lac
arrive lac 5CG0000007

say "the clock falls behind"
restart_at $((80 * DAY)) lac
refused 65 "the last event here was recorded on" arrive lac 5CG0000008
refused 65 "trac recover --clock" certify lac

say "a closure of six years, resolved as the message says"
restart_at $((6 * YEAR)) lac
has_clock_alert lac "trac recover --clock" || fail "no alert"
knows_recipient lac 5CG0000001 || fail "the recipient was deleted"
trac lac recover --clock --yes >/dev/null
is_forgotten() { ! knows_recipient lac 5CG0000001; }
wait_for 20 "the expired recipient is deleted" is_forgotten
restart_at $((6 * YEAR + DAY)) lac
is_calm lac || fail "the confirmation did not last"
exits 0 certify lac

say "without the file last-clock, as after an upgrade, the last event is the evidence"
arrive lac 5CG0000009
stop lac
rm "$WORK/lac/last-clock"
restart_at $((16 * YEAR)) lac
has_clock_alert lac "are suspended" || fail "no alert"
check_all
