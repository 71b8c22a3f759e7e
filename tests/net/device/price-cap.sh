#!/usr/bin/env bash
# trac show reports a public body's laptop that was sold above the legal price cap.
# area: device
# cost: light
. "$(dirname "$0")/../begin.bash"

# sale_has_verdict PRICE VERDICT
sale_has_verdict() {
	local device=("serial=5CG8301X$1" maker=HP commune=59350)
	trac authority record --quiet received "${device[@]}" origin=external device_type=laptop \
		donor=21310395500018 donor_type=local_authority date=2026-03-01
	trac authority record --quiet made_available "${device[@]}" mode=solidarity_sale "price=$1" \
		recipient_type=final_user public=low_income department=59 \
		date=2026-03-07 2>/dev/null
	assert_json ".. | objects | select(.rule == \"price_cap\") | .verdict == \"$2\"" \
		trac authority show "5CG8301X$1" --json
}

make_authority
sale_has_verdict 50 true
sale_has_verdict 450 false
check_all
