#!/usr/bin/env bash
# A workshop counts its own work on a device whose shipment was forgotten. Both workshops are told,
# and the sender's record improves only when it confirms the shipment.
# area: device
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
network alpha beta

one=5CG8201AAA two=5CG8202AAA three=5CG8203AAA
for s in $one $two $three; do
	arrive alpha "$s" 02
	wipe alpha "$s" 03 failure
	settle
	tell beta "$s" 05 received origin=network
done
settle
data_is beta $one failed
for s in $one $two $three; do wipe beta "$s" 06 success; done
tell beta $one 07 refurbished_declared
give beta $one 08
settle

say "each workshop has its own version"
assert_json '.held == 3 and .with_data == 3' trac alpha stock --json
assert_json '.held == 2 and .with_data == 0' trac beta stock --json
data_is alpha $two failed
data_is beta $two erased
assert_json '(.ambiguous | not) and [.devices[].data] == ["failed", "erased"]' \
	trac hub show $two --json
says "DISPUTE" trac hub show $two
assert_json '.erased == 0 and (.disputed | length) == 3' certificate alpha $one $two $three
arrive alpha 5CG8204AAA 02
wipe alpha 5CG8204AAA 03 success
tell beta 5CG8204AAA 05 received origin=network
settle
assert_json '.erased == 1' certificate alpha 5CG8204AAA
assert_json '.erased == 0 and .erasure_doubtful == ["5CG8204AAA"]' certificate hub 5CG8204AAA
says "disputed" trac nowhere verify "$WORK"/proof/*.pdf --authority "$VKEY"
trac alpha disputes --confirm 5CG8204AAA --quiet
give beta 5CG8204AAA 08
settle
indicator_is hub I01 4
indicator_is beta I03t 2
for node in alpha beta; do says "run trac disputes" trac $node status; done
says "trac disputes --confirm $one" trac alpha disputes
refused 1 "no workshop is waiting" trac beta disputes --confirm $one

say "the sender confirms by the command, by the button, or with a later date"
says "to beta is recorded" trac alpha disputes --confirm $one
enter_web alpha
curl -s -b "$WORK/jar" "$site/" >"$WORK/page"
grep -q 'action="/confirm-shipment"' "$WORK/page" || fail "the home page has no button"
token=$(sed -n 's/.*name="form" value="\([^"]*\)".*/\1/p' "$WORK/page" | head -n 1)
curl -sf -b "$WORK/jar" -H "Origin: $site" -d "form=$token&device=$two&to=beta" \
	"$site/confirm-shipment" >/dev/null || fail "the button does not work"
tell alpha $three 20 transfer_sent recipient=beta nature=ownership
settle
for node in alpha beta hub; do assert_json '.disputes == []' trac $node disputes --json; done
assert_json '.held == 0' trac alpha stock --json
assert_json '.held == 2' trac beta stock --json
assert_json '.limbo == []' trac hub limbo --json
assert_json '.alarms == []' trac hub alarms --json
assert_json '.erased == 3 and .distributed == 1 and .disputed == []' \
	certificate alpha $one $two $three
indicator_is hub I01 4
indicator_is beta I03t 2

say "a disputed version cites the sender's wipe of a disk without a serial number"
arrive alpha 5CG8205AAA 02
tell alpha 5CG8205AAA 03 data_erased medium.type=hdd level=clear technique=overwrite tool=nwipe \
	verification=no_verification result=success
tell beta 5CG8205AAA 05 received origin=network
settle
says "Storage: erased on 2026-03-03, not verified" trac beta show 5CG8205AAA

say "a disk in a disputed version is not in another device"
arrive alpha 5CG8206AAA 02
settle
tell beta 5CG8206AAA 05 received origin=network
wipe beta 5CG8206AAA 06 success
assert_json '[.warnings[].code] | index("foreign_disk") | not' trac beta record wiped 5CG8206AAA \
	medium.serial=WD5CG8206AAA medium.type=hdd technique=overwrite tool=nwipe \
	verification=full verification_result=success result=success date=2026-03-07 --json
check_all
