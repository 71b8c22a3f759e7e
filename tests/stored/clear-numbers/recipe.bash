# shellcheck shell=bash
# Three devices that have only an inventory number, which the log has without a code. The workshop
# lac has shipped OLD-0002 to pont, and its settings have keep_prices.
# releases: 1.6.0
. tests/net/device/network.bash

network lac pont
for number in OLD-000{1,2,3}; do
	trac lac record -q received "asset_tag=$number" scope=$DONOR origin=external donor=$DONOR \
		donor_type=local_authority device_type=laptop date=2026-03-02
done
trac lac record -q transfer_sent asset_tag=OLD-0002 scope=$DONOR recipient=pont nature=ownership \
	date=2026-03-03
settle
say 'keep_prices = "no"' >>"$WORK/lac/tracd.conf"
