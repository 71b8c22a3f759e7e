#!/usr/bin/env bash
# The report balances in each of its forms, and a shipped device is awaited, then counts for the
# workshop that has it.
# area: report
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
confirming not_arrived
network alpha beta
enter_web beta
page() { curl -sf -b "$WORK/jar" -H 'Accept-Language: en' "$site$1"; }
# on MONTH-DAY ACTION SERIAL [FIELD=VALUE...]: records at alpha
on() { exits 0 trac alpha record "$2" "serial=5CG$3" maker=HP "date=2026-$1" "${@:4}"; }
march=(--from 2026-03 --to 2026-03)
household=(recipient_type=final_user public=low_income department=31)

for serial in 1000AA1 2000BB2 3000CC3 4000DD4 5000EE5; do
	on 02-02 received $serial donor=$DONOR donor_type=company device_type=laptop
	wipe alpha 5CG$serial 01 success
	on 03-02 ready $serial
done
on 03-03 received 6000FF6 donor=$DONOR donor_type=company device_type=laptop
on 03-03 tested 7000GG7 failed=0
on 03-04 lent 1000AA1 "${household[@]}"
on 03-09 returned 1000AA1 reason=loan_ended
on 03-04 given 2000BB2 recipient_type=intermediary public=low_income department=31
on 03-09 passed_on 2000BB2 mode=donation public=low_income department=31
on 03-04 recycled 3000CC3 recipient=ecologic waste_code=160214 weight=37
on 03-04 sent 4000DD4 recipient=beta nature=possession
on 04-04 given 5000EE5 "${household[@]}"
settle

say "the stock at the start, plus the arrivals, minus the departures, is the stock at the end"
rows='[.stock[] | select(.period.value != "0") | "\(.id) \(.period.value)"] == ["start 5",
	"in_collected 1", "in_returned 1", "in_unrecorded 1", "out_final_user 1",
	"out_organisation 1", "out_workshop 1", "out_recycling 1", "end 4"]'
assert_json "$rows" trac alpha report "${march[@]}" --json
assert_json '[.figures[] | {(.id): .period.value}] | add |
	[.given, .recycled, (.recycled_weight, .reuse_rate | tonumber)] == ["2", "1", 37, 500]' \
	trac alpha report "${march[@]}" --json
exits 0 trac alpha report "${march[@]}" --pdf "$WORK/report.pdf" --workbook "$WORK/report.xlsx"
trac alpha report "${march[@]}" >"$WORK/command.txt"
pdftotext -layout "$WORK/report.pdf" "$WORK/pdf.txt"
tests/lib/book.py "$WORK/report.xlsx" >"$WORK/workbook.txt"
for row in 'Stock at the start.*5' 'Left for recycling.*1' 'Stock at the end.*4' \
	'Weight recycled.*37' 'Reuse rate.*500'; do
	for file in "$WORK"/{command,pdf,workbook}.txt; do
		grep -q "$row" "$file" || fail "no \"$row\" in: $(<"$file")"
	done
done

say "the recipient awaits the shipment, and then has the ready device"
says 'Awaited <strong>1<' page /
says 5CG4000DD4 page '/devices?step=expected'
tell beta 5CG4000DD4 05 arrived
settle
says 'Awaited <strong>0<' page /
assert_json '[.figures[] | [.group, .numerator]] == [["beta", 1]]' \
	trac hub indicators I28 --by structure --json
check_all
