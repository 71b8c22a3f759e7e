#!/usr/bin/env bash
# Searches: identifiers by prefix or similar appearance (suggested, never merged);
# lots compared with what arrived; devices that were sent but not received, and
# devices that left with data on them, both shown at every node, also at one that
# joined later.
# area: query
# cost: light quick
. "$(dirname "$0")/../begin.bash"

record() {
	local name=$1
	shift
	trac "$name" record --quiet commune=31555 maker=HP "$@"
}
answer_has() { grep -q "$3" <(trac "$1" "$2" --json); }
silent() { ! answer_has "$@"; }
# the last reference in the JSON output
reference() { sed -n 's/.*"reference": "\([^"]*\)".*/\1/p' | head -n 1; }

make_authority
make_node workshop alpha
start alpha
make_node workshop beta
start beta
joined alpha

say "beginnings and look-alikes, before the index is written and after"
record alpha --kind received serial=5CD1230XYZ origin=external donor_type=company \
	device_type=laptop date=2025-03-01T10:00:00Z
record alpha --kind received serial=5CD123OXYZ origin=external donor_type=company \
	device_type=laptop date=2025-03-01T11:00:00Z
record alpha --kind received serial=5CD9999XYZ origin=external donor_type=company \
	device_type=laptop date=2025-03-01T12:00:00Z
# finds WORDS...: trac search must list both, each with its device
finds() {
	trac alpha search "$@" >"$WORK/out"
	[ "$(sed 1d "$WORK/out")" = "5CD1230XYZ  LAPTOP HP, serial 5CD1230XYZ
5CD123OXYZ  LAPTOP HP, serial 5CD123OXYZ" ] || fail "search $*: $(cat "$WORK/out")"
}
finds 5cd123
grep -q '^2 identifiers begin with "5cd123":$' "$WORK/out" || fail "no total: $(cat "$WORK/out")"
finds --like SCD123OXYZ
wait_for 20 "the index is written" field_is alpha index_tail 0
assert_json '. == {values: ["5CD9999XYZ"], more: false, complete: true, shortfall: null}' \
	trac alpha search 5CD9 --json
if trac alpha search 6CD >"$WORK/out" 2>&1; then fail "a beginning of nothing was found"; fi

say "what is left of a worn label is enough"
finds D123
grep -q '^2 identifiers contain "D123":$' "$WORK/out" || fail "no total: $(cat "$WORK/out")"
if trac alpha show D123OXYZ >"$WORK/show" 2>&1; then fail "a part was shown"; fi
grep -q 'Did you mean 5CD123OXYZ?  trac show 5CD123OXYZ' "$WORK/show" || fail "no part: $(cat "$WORK/show")"
exits 1 trac alpha search D123 --json
json_matches '.values == [] and .inside == {values: ["5CD1230XYZ", "5CD123OXYZ"], more: false}' \
	cat "$WORK/out" || fail "no parts as JSON: $(cat "$WORK/out")"

say "show suggests, and shows nothing that was not asked for"
if trac alpha show SCD1230XYZ >"$WORK/show" 2>&1; then fail "a look-alike was shown"; fi
grep -q 'Similar identifiers.*5CD1230XYZ, 5CD123OXYZ' "$WORK/show" || fail "no suggestion: $(cat "$WORK/show")"
if grep -q 'LAPTOP' "$WORK/show"; then fail "a look-alike was shown as an answer"; fi
if trac alpha show 5CD12 >"$WORK/show" 2>&1; then fail "a beginning was shown"; fi
grep -q 'begin with this text: 5CD1230XYZ, 5CD123OXYZ' "$WORK/show" || fail "no beginning: $(cat "$WORK/show")"
[ "$(trac alpha show 5CD1230XYZ --json | grep -c '"kind": "received"')" = 1 ] || fail "look-alikes were merged"
if trac alpha show SCD1230XYZ --json >"$WORK/show" 2>/dev/null; then fail "found as JSON"; fi
grep -q '"5CD123OXYZ"' "$WORK/show" || fail "no suggestion as JSON: $(cat "$WORK/show")"

say "what is sent is in limbo at every node"
sent=$(trac alpha record --json commune=31555 maker=HP --kind transfer_sent serial=5CD9999XYZ \
	recipient=beta nature=possession date=2025-03-02T10:00:00Z | reference)
for node in alpha beta authority; do
	wait_for 20 "$node knows the limbo" answer_has $node limbo "\"$sent\""
	wait_for 20 "$node counts it" field_is $node limbo 1
done
grep -q 5CD9999XYZ <(trac beta limbo) || fail "limbo in words: $(trac beta limbo)"

say "and leaves it when it arrives, by the reference of the shipment"
record beta --kind transfer_received serial=5CD9999XYZ shipment="$sent" date=2025-03-03T10:00:00Z
for node in alpha beta authority; do
	wait_for 20 "$node lets it go" field_is $node limbo 0
	silent $node limbo "\"$sent\"" || fail "$node still lists it"
done

say "data that leave are an alarm at every node"
record alpha --kind identified serial=5CD1230XYZ device_type=laptop medium=S3Z9NB0K11:ssd \
	date=2025-03-04T10:00:00Z
given=$(trac alpha record --json commune=31555 maker=HP --kind made_available serial=5CD1230XYZ \
	mode=donation recipient_type=final_user public=low_income department=31 \
	date=2025-03-05T10:00:00Z | reference)
for node in alpha beta authority; do
	wait_for 20 "$node raises the alarm" answer_has $node alarms S3Z9NB0K11
done
grep -q 'trac alarms' <(trac beta status) || fail "status says nothing: $(trac beta status)"
grep -q "$given" <(trac beta alarms --detail) || fail "no reference: $(trac beta alarms --detail)"
trac beta alarms >"$WORK/out"
for words in '^2 alarms' 'disk S3Z9NB0K11 left without a valid wipe: made available' \
	'serial 5CD1230XYZ' '^To do: '; do
	grep -q "$words" "$WORK/out" || fail "alarms do not say \"$words\": $(cat "$WORK/out")"
done

grep -q 'that other workshops' "$WORK/out" || fail "beta takes the alarms of alpha for its own: $(cat "$WORK/out")"
trac alpha alarms >"$WORK/out"
sed '/that other workshops/,$d' "$WORK/out" | grep -q S3Z9NB0K11 ||
	fail "alpha does not see its own first: $(cat "$WORK/out")"

say "also at one that joined later"
make_node workshop gamma
start gamma
wait_for 20 "gamma raises the alarm" answer_has gamma alarms S3Z9NB0K11
wait_for 20 "gamma counts as many" field_is gamma alarms "$(field authority alarms)"

say "a correction by reference heals it everywhere"
trac alpha record --quiet --kind corrected commune=31555 target="$given" reason=did_not_occur \
	date=2025-03-06T10:00:00Z
for node in alpha gamma; do
	wait_for 20 "$node forgets the alarm" silent $node alarms S3Z9NB0K11
done
if trac alpha record --quiet --kind corrected commune=31555 target=alpha/9999 \
	reason=did_not_occur >"$WORK/out" 2>&1; then fail "a reference to nothing was taken"; fi
grep -q 'alpha/9999' "$WORK/out" || fail "not named: $(cat "$WORK/out")"
if trac beta record --quiet --kind corrected commune=31555 target="$given" \
	reason=did_not_occur >"$WORK/out" 2>&1; then fail "another member's event was corrected"; fi
grep -q 'only its author' "$WORK/out" || fail "not said why: $(cat "$WORK/out")"

say "a lot is reconciled"
trac beta record --quiet --kind donation_announced commune=31555 lot=DGFIP-06 donor_type=state \
	donor=dgfip-06 count=3 types=laptop:3 date=2025-04-01T10:00:00Z \
	announced=serial:CZC0001A:HP,serial:CZC000O2:HP,serial:CZC0003A:HP
for serial in CZC0001A CZC00002 CZC0004A; do
	record alpha --kind received serial=$serial lot=DGFIP-06 origin=external donor_type=state \
		device_type=laptop date=2025-04-02T10:00:00Z
done
wait_for 20 "gamma knows the lot" sh -c \
	"$BIN/trac --home $WORK/gamma lot dgfip-06 --json | grep -q CZC0004A"
trac gamma lot dgfip-06 >"$WORK/lot"
grep -q '3 announced, 3 arrived' "$WORK/lot" ||
	fail "the lot: $(cat "$WORK/lot")"
grep -q 'CZC000O2.*CZC00002.*number differs' "$WORK/lot" ||
	fail "the misread one: $(cat "$WORK/lot")"
grep -q 'CZC0003A.*missing' "$WORK/lot" || fail "the missing one: $(cat "$WORK/lot")"
grep -q 'laptop *3 *3' "$WORK/lot" || fail "by type: $(cat "$WORK/lot")"
for name in authority alpha beta gamma; do stop $name; done
check_all
