#!/usr/bin/env bash
# A serial number whose events were all retracted or moved keeps nothing of its former device.
# area: device
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
exec </dev/null
trac shop init standalone --name shop --commune 31555 >/dev/null
start shop

edited=5CG8301AAA undone=8CC4404DDD restored=PF35505EEE
for s in $edited $undone $restored; do
	trac shop record -q received "$s" maker=Dell donor_type=company device_type=desktop \
		id="in-$s" date=2026-03-02
done
python3 -B tests/net/web/edit_serial.py "$BIN" "$WORK/shop" $edited 5CG8302BBB
trac shop record -q corrected target=in-$undone reason=did_not_occur
trac shop record -q corrected target=in-$restored reason=did_not_occur id=undo

say "the application asks for the maker again"
rm -r "$WORK/run" # left by the edit
enter_web shop
for s in $edited $undone; do
	says 'name="a.maker"' curl -s -b "$WORK/jar" "$site/device/$s?act=received"
done
says 'class="undone"' curl -s -b "$WORK/jar" "$site/device/$undone"

say "the laptops that have these numbers arrive, and a bench that reads their maker wipes them"
for s in $edited $undone; do
	trac shop record -q received "$s" donor_type=company device_type=laptop date=2026-03-04
	wipe shop "$s" 05 success
	assert_json "[.devices[] | select(.device == \"$s\") | .data] == [\"erased\"]" \
		trac shop stock --json
done

say "a retracted arrival can still be restored"
trac shop record -q corrected $restored target=undo reason=did_not_occur
assert_json '.held == 4' trac shop stock --json
check_all
