#!/usr/bin/env bash
# An alarm reaches alert_program and /metrics at each workshop that handled the device.
# area: server
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming already_gone device_as_disk

cat >"$WORK/program" <<END
#!/bin/sh
echo "\$1 \$2" >>"$WORK/told"
END
chmod +x "$WORK/program"
: >"$WORK/told"

make_authority
make_node workshop alpha --http 127.0.0.1:0
make_node workshop beta --http 127.0.0.1:0
echo "alert_program = \"$WORK/program\"" >>"$WORK/alpha/tracd.conf"
start alpha
start beta

has_metric() { prints "^$2\$" curl -sf "http://127.0.0.1:$(field "$1" http_port)/metrics"; }
# was_told WORDS COUNT; an alert is passed on when it is seen for the second time
was_told() {
	for _ in 1 2; do trac alpha status --tell; done
	[ "$(grep -c "^$1" "$WORK/told")" = "$2" ] || fail "not $2 times \"$1\": $(cat "$WORK/told")"
}
record() { trac "$1" record --quiet "$2" "serial=$3" maker=HP commune=31555 "${@:4}"; }
wipe() {
	record beta data_erased "$1" "medium.serial=S$1" medium.type=ssd level=clear tool=nwipe \
		technique=overwrite verification=full "result=$2"
}
gives_away_unwiped() {
	wipe "$1" failure
	record beta made_available "$1" mode=donation recipient_type=final_user public=low_income \
		department=31
}

say "a partner's alarm about its own device is not alpha's"
receive beta 5CG0000001
gives_away_unwiped 5CG0000001
wait_for 20 "alpha stores the alarm" has_metric alpha "tracd_alarms 1"
has_metric alpha "tracd_own_alarms 0" || fail "alpha counts it as its own"
exits 0 trac alpha status
if grep -q 'trac alarms' "$WORK/out"; then fail "alpha is asked to act on beta's device"; fi
wait_for 20 "beta counts it" has_metric beta "tracd_own_alarms 1"
was_told "alert .* alarm" 0

say "each alarm about a device that alpha sent is passed on once"
for count in 1 2; do
	serial=5CG000001$count
	receive alpha $serial
	record alpha transfer_sent $serial recipient=beta nature=possession
	wait_for 20 "beta knows the shipment" shows beta $serial transfer_sent
	shipment=$(trac beta show $serial --json | jq -r '.devices[0].events[-1].reference')
	record beta transfer_received $serial "shipment=$shipment"
	gives_away_unwiped $serial
	wait_for 20 "alpha has the hand-over" shows alpha $serial made_available
	own=$(trac alpha alarms --json |
		jq '[.alarms[] | select(.device.value != "5CG0000001")] | length')
	has_metric alpha "tracd_own_alarms $own" || fail "alpha does not count $own alarms"
	assert_json ".own_alarms == $own" trac alpha status --json
	was_told "alert $own alarm" 1
done

say "the end is passed on when the disks are erased"
wipe 5CG0000011 success
wipe 5CG0000012 success
wait_for 20 "the alarms are over" has_metric alpha "tracd_own_alarms 0"
was_told "end .* alarm" 1
check_all
