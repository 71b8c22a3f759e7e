#!/usr/bin/env bash
# A certificate of 1.5.0 is genuine even if it counted a device that no longer counts. Its summary
# states that it applies today's rule.
# area: certificate
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
LATE=5CG1000AA1 PLAIN=5CG2000BB2

# is_genuine PDF: leaves the result on one line in $WORK/result
is_genuine() {
	trac nobody verify "$1" --authority "$VKEY" 2>&1 | tr -s '\n ' ' ' >"$WORK/result" ||
		fail "refused: $(<"$WORK/result")"
	says "This certificate is genuine" cat "$WORK/result"
	! grep -iE "not trust|not rely|forge|false" "$WORK/result" || fail "$1 is accused"
}

open_stored late-disk 1.5.0
start_network lac
settle
for pdf in "$WORK"/old*.pdf; do
	is_genuine "$pdf"
	says "this summary applies today's rule" cat "$WORK/result"
	says "1 device: every recorded disk (1) was wiped or destroyed." cat "$WORK/result"
done

say "a new certificate has no such remark"
assert_json '.erased == 1' certificate lac $LATE $PLAIN
is_genuine "$WORK"/proof/*.pdf
! grep "today's rule" "$WORK/result" || fail "a new certificate is treated as an old one"
