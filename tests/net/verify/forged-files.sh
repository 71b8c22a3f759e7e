#!/usr/bin/env bash
# trac verify rejects bundles, certificates, reports and fork evidence that are well-formed, but
# have a false signature or contradict what was signed.
# area: verify
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/lib/member.bash
. tests/net/verify/attestation.bash

# certify NAME: alpha writes NAME.pdf and NAME.bundle
certify() {
	replicated alpha authority
	exits 0 trac alpha proof --year 2025 --donor $DONOR --out "$WORK/made"
	for end in pdf bundle; do mv "$WORK"/made/*."$end" "$WORK/$1.$end"; done
	exits 0 verify "$WORK/$1.pdf"
}
# falsify PREFIX FILE: copies the file to "forged", and changes the signature that follows PREFIX
falsify() {
	LC_ALL=C sed -E "s|($1 .{20})A|\1B|; t; s|($1 .{20}).|\1A|" "$WORK/$2" >"$WORK/forged"
	! cmp -s "$WORK/$2" "$WORK/forged" || fail "$2 has no signature after $1"
}

make_authority
make_node workshop alpha --commune 31555 --title "Atelier Alpha"
start alpha
give alpha 5CG8ATT001 $DONOR
wipe alpha 5CG8ATT001 success
certify erased
wipe alpha 5CG8ATT001 failure
certify failed

say "a bundle"
for log in alpha members; do
	falsify "— $NETWORK/$log" failed.bundle
	refused 2 "signature" verify "$WORK/forged"
done
LC_ALL=C sed 's/Atelier Alpha/Atelier Omega/' "$WORK/failed.bundle" >"$WORK/forged"
refused 2 "not those that the authority signed" verify "$WORK/forged"

say "a certificate"
falsify "^%# — $NETWORK/alpha" failed.pdf
refused 2 "signature" verify "$WORK/forged"
cp "$WORK/failed.bundle" "$WORK/signed.bundle"
edit sign "$WORK/alpha" "$WORK/failed.pdf" "$WORK/signed.bundle"
assert_json '.pages == "same"' verify "$WORK/signed.pdf" --json
edit sign "$WORK/alpha" "$WORK/erased.pdf" "$WORK/signed.bundle"
refused 2 "signed events" verify "$WORK/signed.pdf"

say "a report for a funder"
exits 0 trac alpha report --from 2025-01 --to 2025-12 --pdf "$WORK/report.pdf"
exits 0 verify "$WORK/report.pdf"
edit report "$WORK/report.pdf" "$WORK/forged"
refused 2 "signature" verify "$WORK/forged"

say "evidence of a fork"
as_member tests/net/verify/forged_evidence.py "$WORK"
says FORKED verify "$WORK/true.evidence" --bundle "$WORK/failed.bundle"
refused 2 "signature" verify "$WORK/unsigned.evidence" --bundle "$WORK/failed.bundle"
refused 2 "there is no fork" verify "$WORK/equal.evidence" --bundle "$WORK/failed.bundle"

say "an attestation in another hub's name"
admit_hub luneville
joined alpha
certify attested
attested '.hubs == ["authority"]' "$WORK/attested.bundle"
edit rename "$WORK/attested.bundle" "$WORK/forged" authority luneville
refused 2 "attestation has no valid signature" verify "$WORK/forged"

say "a certificate that a revoked member has signed"
stop alpha
trac authority member revoke alpha --reason misbehaved >/dev/null
exits 0 trac authority show 5CG8ATT001 --proof "$WORK/revoked.bundle"
# A node that knows of its revocation would not sign.
stop authority
start alpha
edit sign "$WORK/alpha" "$WORK/failed.pdf" "$WORK/revoked.bundle" 0
refused 2 "revoked its signer" verify "$WORK/revoked.pdf"
check_all
