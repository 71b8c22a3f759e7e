#!/usr/bin/env bash
# A certificate of 1.5.0 is genuine even if it counted a device that no longer counts. Its summary
# states that it applies today's rule. Version 1.5.0 accepts a new certificate.
# area: certificate
# cost: light
# releases: 1.5.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/net/device/network.bash
. tests/net/device/network.bash
need_released
LATE=5CG1000AA1 PLAIN=5CG2000BB2

# is_genuine PDF: leaves the result on one line in $WORK/result
is_genuine() {
	trac nobody verify "$1" --authority "$VKEY" 2>&1 | tr -s '\n ' ' ' >"$WORK/result" ||
		fail "refused: $(<"$WORK/result")"
	says "This certificate is genuine" cat "$WORK/result"
	! grep -iE "not trust|not rely|forge|false" "$WORK/result" || fail "$1 is accused"
}

say "1.5.0 counts a device whose change of disk was typed after the wipe of the new disk"
BIN=${release[1.5.0]}
network lac
arrive lac $LATE 02
wipe lac $LATE 03 success
tell lac $LATE 04 medium_removed medium.type=other destination=to_destruction
tell lac $LATE 04 upgraded component=disk part=new medium.serial=WD$LATE
arrive lac $PLAIN 02
wipe lac $PLAIN 03 success
settle
assert_json '.erased == 2' certificate lac $LATE $PLAIN
mv "$WORK"/proof/*.pdf "$WORK/old.pdf"
LC_ALL=C.UTF-8 LANGUAGE=fr certificate lac $LATE $PLAIN >/dev/null
mv "$WORK"/proof/*.pdf "$WORK/old-french.pdf"

stop lac
BIN=$TODAY
start lac
settle
for pdf in "$WORK"/old*.pdf; do
	is_genuine "$pdf"
	says "this summary applies today's rule" cat "$WORK/result"
	says "1 device: every recorded disk (1) was wiped or destroyed." cat "$WORK/result"
done

say "both versions accept a new certificate"
assert_json '.erased == 1' certificate lac $LATE $PLAIN
is_genuine "$WORK"/proof/*.pdf
! grep "today's rule" "$WORK/result" || fail "a new certificate is treated as an old one"
BIN=${release[1.5.0]} is_genuine "$WORK"/proof/*.pdf
says "Another version of trac wrote it" cat "$WORK/result"
