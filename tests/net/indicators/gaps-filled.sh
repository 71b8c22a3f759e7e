#!/usr/bin/env bash
# Short records that trac edit completes give the same events and indicators as full records.
# area: indicators
# cost: light
. "$(dirname "$0")/../begin.bash"

for node in short full; do
	trac $node init standalone --name shop --commune 31555 >/dev/null
	start $node
done
day=10 edits=()
while IFS='|' read -r serial event details; do
	read -ra words <<<"$event serial=$serial maker=HP date=2026-03-$day"
	day=$((day + 1))
	read -ra more <<<"$details"
	exits 0 trac full record "${words[@]}" "${more[@]}"
	exits 0 trac short record "${words[@]}"
	[ -z "$details" ] || edits+=("shop/$(($(field short own_size) - 1)) $details")
done <<-END
	5CG0GAP001|received origin=external|donor_type=company device_type=laptop
	5CG0GAP001|data_erased result=success|technique=block_erase verification=full \
medium.type=ssd
	5CG0GAP001|repaired result=success|operation=battery
	5CG0GAP001|upgraded|component=ram before_bytes=4GiB after_bytes=8GiB
	5CG0GAP001|os_installed|system=Debian version=12 licence=free_software
	5CG0GAP001|refurbished_declared|
	5CG0GAP001|made_available mode=donation recipient_type=final_user|public=low_income \
department=35
	5CG0GAP002|received origin=external|donor_type=individual
	5CG0GAP002|identified|device_type=smartphone
	5CG0GAP002|data_erased result=success|technique=factory_reset
	5CG0GAP002|made_available mode=market_sale recipient_type=final_user|price=120
	5CG0GAP002|returned|reason=after_sales
	5CG0GAP002|locked|lock=mdm
	5CG0GAP002|weee_handed_over|recipient=830339875 waste_code=160214
END
for edit in "${edits[@]}"; do
	read -ra words <<<"$edit"
	exits 0 trac short edit "${words[@]}"
done

results() {
	for serial in 5CG0GAP00{1,2}; do
		trac "$1" show "$serial" --json | jq '.devices[] | .state, .data, .verdicts[].verdict,
			(.events[] | select(.notes + [.kind] | index("corrected") | not).body
				| del(.reference))'
	done
	trac "$1" indicators --from 2026-03 --to 2026-03 --json |
		jq -c '.figures[] | [.id, .numerator, .denominator]'
}
says '["I03",1,' results short
says block_erase results short
diff <(results full) <(results short) || fail "the results differ"

say "an edit of the device also fills the gaps of its arrival"
exits 0 trac short record received serial=5CG0GAP003 maker=HP origin=external
exits 0 trac short edit 5CG0GAP003 donor_type=company
says 'received from a company' trac short show 5CG0GAP003
