#!/usr/bin/env bash
# Events without details are shown and counted without a false statement.
# area: indicators
# cost: light
. "$(dirname "$0")/../begin.bash"

donor=73282932000074
# life SERIAL EVENT...: records an arrival, and then each event on a day of its own
life() {
	local day=10 event words
	for event in "received origin=external donor=$donor" "${@:2}"; do
		read -ra words <<<"$event"
		exits 0 trac shop record "${words[@]}" "serial=$1" maker=HP "date=2026-03-$((day++))"
	done
}
never_says() {
	! grep -Ei "$1" "$WORK/out" || fail "trac makes a false statement"
}
counts() {
	json_matches '[.figures[] | {(.id): .numerator}] | add
		| [.I01, .I02, .I03t, .I03 // 0] == [8, 1, 2, 0]' \
		trac "$1" indicators --from 2026-03 --to 2026-03 --json
}
false_words='\(null\)|purge|erased, verified|low.income|\b0[.,]00 |FAILED:'
wiped='data_erased result=success'

make_authority
make_node workshop shop --commune 31555
make_node workshop other --commune 31555
start shop
life 5CG0SHORT1 identified "$wiped" 'repaired result=success' upgraded 'upgraded component=ram' \
	os_installed refurbished_declared stocked \
	'made_available mode=donation recipient_type=final_user'
life 5CG0SHORT2 "$wiped" 'made_available mode=market_sale recipient_type=final_user'
life 5CG0SHORT3 medium_removed 'medium_destroyed result=success' weee_handed_over
life 5CG0SHORT4 "$wiped" dismantled
life 5CG0SHORT5 "$wiped" 'made_available mode=loan recipient_type=intermediary' returned lost
life 5CG0SHORT6 intake_refused
life 5CG0SHORT7 locked
life 5CG0SHORT8 "$wiped" 'transfer_sent recipient=other'
exits 0 trac shop record donation_announced count=2 lot=LOT-1 date=2026-02-01
exits 0 trac shop record collected count=2 lot=LOT-1 date=2026-02-02
exits 0 trac shop record medium_received medium.serial=S4EUNX0M716 date=2026-02-03
exits 0 trac shop record training_given people=1 minutes=5 type=first_steps date=2026-02-04
wait_signed shop

say "a detail is required where its absence would be misread"
device=(serial=5CG0SHORT7 maker=HP)
refused 65 price trac shop record made_available "${device[@]}" mode=solidarity_sale \
	recipient_type=final_user
refused 65 technique trac shop record data_erased "${device[@]}" result=success level=purge
refused 65 donor_type trac shop record received serial=5CG0SHORT9 maker=HP origin=external \
	origin_commune=31254
refused 65 place trac shop record --strict stocked "${device[@]}"

say "they are called not stated"
says 'data erased; method not stated, no report' trac shop show 5CG0SHORT1
says 'price not stated' trac shop show 5CG0SHORT2
assert_json '.devices[0].locks == ["other"]' trac shop show 5CG0SHORT7 --json
for serial in 5CG0SHORT{1..8}; do
	exits 0 trac shop show "$serial"
	never_says "$false_words|\?"
	exits 0 trac shop show "$serial" --detail
	never_says '\(null\)|\?'
done
wait_for 20 "the workshop counts them" counts shop
exits 0 trac shop export events
exits 0 trac shop export events --as epcis
exits 0 trac shop certificate --donor $donor --year 2026 -o "$WORK/shop"
if installed pdftotext; then
	says 'not stated' pdftotext "$WORK/shop"/*.pdf -
	never_says '\(null\)|\(\?\)|purge,'
fi
