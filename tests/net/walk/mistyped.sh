#!/usr/bin/env bash
# A mistyped size of a disk, and a mistyped number that several makers have, can be corrected.
# area: walk
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
network alpha beta

# reference_of NODE SERIAL KIND
reference_of() {
	trac "$1" show "$2" --json | jq -r ".devices[].events[] | select(.kind == \"$3\").reference"
}

say "a fitted disk was typed with the wrong size, and nwipe then wipes it"
arrive alpha 5CG8301AAA 02
trac alpha record disk_changed 5CG8301AAA date=2026-03-03 destination=to_stock part=used \
	old_disk=WD-WXOLD0001 medium.serial=WD-WXNEW0001 after_bytes=50GB >/dev/null
PYTHONPATH=tests/world python3 - >"$WORK/nwipe.log" <<-END
	import datetime, model, tools
	disk = model.Disk('WD-WXNEW0001', 'WD-WXNEW0001', 'hdd')
	run = model.Run(model.Computer('5CG8301AAA', True, [disk]), {disk: 'good'})
	print(tools.nwipe_log(run, 'nwipe 0.40', datetime.datetime(2026, 3, 4, 15)))
END
refused 65 "needs a decision" trac alpha import "$WORK/nwipe.log"
refused 65 "was mistyped, correct that event first" trac alpha review --accept 1
trac alpha edit "$(reference_of alpha 5CG8301AAA upgraded)" medium.capacity_bytes=500GB >/dev/null
trac alpha review --accept 1 >/dev/null
data_is alpha 5CG8301AAA erased

say "the sender has mistyped a number, and the addressee its maker"
trac alpha record donation_announced serial=5CG8301BBB maker=HP donor=$DONOR count=1 \
	donor_type=local_authority date=2026-03-01 >/dev/null
arrive alpha 5CG8301BBX 02
tell alpha 5CG8301BBX 03 transfer_sent recipient=beta nature=possession
settle
trac beta record received serial=5CG8301BBB donor=$DONOR donor_type=local_authority \
	date=2026-03-04 >/dev/null
trac beta record stocked serial=5CG8301BBB maker=Dell date=2026-03-05 confirm=not_arrived >/dev/null
settle
trac alpha edit --merge 5CG8301BBX serial=5CG8301BBB >/dev/null
settle
trac beta edit --merge "$(reference_of beta 5CG8301BBB stocked)" maker=HP >/dev/null
settle
assert_json '[.devices[].holder] == ["beta"]' trac alpha show 5CG8301BBB --json
check_all
