#!/usr/bin/env bash
# New events have no placeholder for a disk that nobody described, or for the household of a
# hand-back. The last release reads them in the same way, and its own events can still be retried.
# area: upgrade
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
need_released

DONOR=21310555400017
old() { BIN=$RELEASED "$@"; }
donate() {
	trac lac record -q received "$1" maker=HP type=laptop donor_type=local_authority \
		donor=$DONOR date=2026-03-02
}
wipe() {
	trac lac record data_erased "serial=$1" maker=HP technique=crypto_erase level=purge \
		result=success date=2026-03-03 "${@:2}"
}

old make_authority
old make_node workshop lac --commune 31555
old start lac
old donate 5CG8OLD001
old donate 5CG8OLD002
old wipe 5CG8OLD001 id=first
old wipe 5CG8OLD002 id=second medium.serial=WD0SECOND1
stop lac
start lac

say "a retry records nothing, but another disk is a conflict"
size=$(field lac own_size)
exits 0 wipe 5CG8OLD001 id=first
exits 0 wipe 5CG8OLD002 id=second medium.serial=WD0SECOND1
refused 65 medium wipe 5CG8OLD001 id=first medium.type=ssd
refused 65 medium wipe 5CG8OLD002 id=second medium.serial=WD0OTHER01
field_is lac own_size "$size" || fail "a retry was recorded"

say "the last release reads the new events"
donate 5CG8NEW001
wipe 5CG8NEW001
old wait_for 20 "the authority calls it erased" json_matches '.devices[0].data == "erased"' \
	trac authority show 5CG8NEW001 --json
trac lac record given 5CG8NEW001 date=2026-03-04 public=low_income confirm=not_refurbished
trac lac record returned 5CG8NEW001 reason=after_sales date=2026-03-05
trac lac record made_available 5CG8NEW001 to_owner=yes date=2026-03-06
assert_json '[.devices[].events[].body | select(.medium or .to_owner and .department)] == []' \
	trac lac show 5CG8NEW001 --json
old wait_for 20 "the authority has all events" json_matches '.devices[0].events | length == 5' \
	trac authority show 5CG8NEW001 --json
old assert_json '.devices[0].state == "distributed"' trac authority show 5CG8NEW001 --json
old exits 0 trac authority proof --donor $DONOR --year 2026 --out "$WORK/proof"
assert_json '.devices == 3 and .proved == 9' trac lac verify "$WORK"/proof/*.pdf --json
