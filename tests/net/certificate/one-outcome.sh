#!/usr/bin/env bash
# A certificate lists every selected device and counts it once. The PDF alone can be verified.
# area: certificate
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
confirming already_gone

make_authority
make_node workshop alpha --commune 31555
start alpha
# event SERIAL DAY KIND FIELD=VALUE...
event() { trac alpha record --quiet "$3" serial="$1" maker=HP date="2026-03-$2" "${@:4}"; }
arrive() {
	event "$1" 02 received donor=21310555400017 donor_type=local_authority \
		device_type=laptop "${@:2}"
}
wipe() {
	event "$1" "$2" data_erased medium.serial="WD$1" medium.type=hdd level=clear \
		technique=overwrite tool=nwipe verification=full verification_result="$3" \
		result="$3"
}
give() {
	event "$1" 10 made_available mode=donation recipient_type=final_user \
		public=low_income department=31
}
certify() { trac alpha proof --here --year 2026 --out "$WORK/proof" --json "$@"; }
list() { printf '%s\n' "$@" >"$WORK/list" && certify --devices "$WORK/list"; }

arrive 5CG2001AAA lot=L-9
wipe 5CG2001AAA 03 success
give 5CG2001AAA
arrive FVHXKQWLTM --no-names
wipe FVHXKQWLTM 03 failure
wipe 5CG2003AAA 03 failure
arrive 5CG2004AAA
wipe 5CG2004AAA 03 failure
event 5CG2004AAA 04 audited decision=wait lot=L-9
arrive 5CG2005AAA
give 5CG2005AAA
wipe 5CG2005AAA 12 success
wait_for 30 "the events are signed" field_is alpha published_size "$(field alpha own_size)"

say "no device is dropped, and none counts twice"
ONE_FAILED='.devices == 2 and .arrived == 2 and .erased == 1 and (.erasure_failed | length) == 1'
assert_json "$ONE_FAILED" list FVHXKQWLTM 5CG2001AAA
assert_json "$ONE_FAILED" list Muret "5CG2001AAA,EliteBook 840,5CG2004AAA"
assert_json "$ONE_FAILED and .never_arrived == []" list 5CG2001AAA 5CG2003AAA
assert_json "$ONE_FAILED" certify --lot L-9
assert_json '.erased == 0 and (.left_with_data + .left_unknown | length) == 1' list 5CG2005AAA

say "the PDF is enough, unless its pages were changed"
pdf=$WORK/alone.pdf
cp "$WORK/proof/proof-L-9-2026.pdf" "$pdf"
assert_json '.pages == "same"' trac nowhere verify "$pdf" --authority "$VKEY" --json
says 'Reused or ready for reuse: 1' trac nowhere verify "$pdf" --authority "$VKEY"
LC_ALL=C sed 's/ERASURE/erasure/' "$pdf" >"$WORK/changed.pdf"
refused 2 'changed after it was signed' trac nowhere verify "$WORK/changed.pdf" --authority "$VKEY"
if installed chromium; then
	/usr/bin/python3 tests/net/browse.py "$BUILD/verify.html" "$VKEY" "$pdf" \
		"$WORK/changed.pdf" >"$WORK/answers"
	exits 0 grep 'alone.pdf partly .*Reused or ready for reuse: 1' "$WORK/answers"
	exits 0 grep 'changed.pdf no .*was changed after' "$WORK/answers"
else
	say "missing: chromium, so the page /verify is not tested"
fi

say "a standalone workshop's certificate names the key that it needs"
trac lac init standalone --name lac --commune 31555 >/dev/null
start lac
trac lac record --quiet received serial=5CG8101ABC maker=HP donor=acme origin=external \
	donor_type=company lot=L-1 date=2026-03-02
wait_for 30 "the event is signed" json_matches '.unpublished == 0' trac lac status --json
exits 0 trac lac proof --lot L-1 --year 2026 --out "$WORK/lac-proof"
refused 2 'lac.standalone/members' trac nowhere verify "$WORK/lac-proof/proof-L-1-2026.pdf" \
	--authority "$VKEY"
exits 0 trac nowhere verify "$WORK/lac-proof/proof-L-1-2026.pdf" \
	--authority "$WORK/lac/authority.vkey"
