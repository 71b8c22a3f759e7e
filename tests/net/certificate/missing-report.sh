#!/usr/bin/env bash
# A wipe has a report only if its workshop has the file that it cites.
# area: certificate
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/node/alone.bash
make_standalone alpha
echo "The disk was overwritten." >"$WORK/report.txt"
# wipe SERIAL [FIELD=VALUE]
wipe() {
	trac alpha record -q received serial="$1" maker=HP donor=$DONOR donor_type=local_authority \
		device_type=laptop date=2026-03-05
	trac alpha record -q data_erased serial="$1" maker=HP medium.type=hdd level=clear \
		technique=overwrite tool=nwipe verification=full verification_result=success \
		result=success date=2026-03-06 "${@:2}"
}
is_declared() { [[ $(trac alpha show "$1" | tr -s ' \n' ' ') == *'no report attached'* ]]; }

wipe 5CG1001AAA
wipe 5CG1002AAA "attachment=$(printf 'ab%.0s' {1..32})"
wipe 5CG1003AAA "attachment=$WORK/report.txt"
is_declared 5CG1001AAA || fail "a typed wipe has a report"
is_declared 5CG1002AAA || fail "an invented hash passes for a report"
! is_declared 5CG1003AAA || fail "a stored report does not count"

certify alpha proof
assert_json '.pages == "same"' trac alpha verify "$WORK/proof.pdf" --json
installed pdftotext || { say "missing: pdftotext"; exit 0; }
[[ $(pdftotext "$WORK/proof.pdf" - | tr '\n' ' ') == *'For 2 erased devices, the workshop'* ]] ||
	fail "the certificate does not say that two wipes have no report"
