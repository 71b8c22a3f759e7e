#!/usr/bin/env bash
# A workshop that waits for its admission records the whole history of a device, in the short form
# of trac record. The events count once it is admitted.
# area: admission
# cost: light
. "$(dirname "$0")/../begin.bash"

make_authority
trac lac init workshop --authority "$VKEY" --name lac --peer "$JOIN" --commune 31555 >/dev/null
start lac
exits 0 trac lac record received 5CG0000001 maker=HP device_type=laptop donor=21310555400017 \
	donor_type=local_authority
exits 0 trac lac record data_erased 5CG0000001 maker=HP medium.serial=WD5CG0000001 \
	medium.type=ssd level=purge technique=block_erase tool=nwipe verification=full \
	verification_result=success result=success
exits 0 trac lac record given 5CG0000001 recipient_type=final_user public=low_income department=31

trac lac member request -o "$WORK/request" >/dev/null
trac authority member admit "$WORK/request" >/dev/null
wait_for 90 "the authority has the history" json_matches \
	'.devices | length == 1 and (.[0].events | length) == 3 and .[0].data == "erased"' \
	trac authority show 5CG0000001 --json
check_all
