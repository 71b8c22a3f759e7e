#!/usr/bin/env bash
# Two hubs attest a donor's certificate. A workshop then leaves out a failed erasure, a correction
# and a whole device, or uses other attestations, and signs the result. Both verifiers report it.
# area: verify
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/verify/attestation.bash

# certify NAME OPTION...: alpha writes NAME.pdf and NAME.bundle
certify() {
	exits 0 trac alpha proof --year 2025 --out "$WORK/made" --json "${@:2}"
	for end in pdf bundle; do mv "$WORK"/made/*."$end" "$WORK/$1.$end"; done
}
# sign NAME [DAYS]: alpha signs the pages of the whole certificate for NAME.bundle
sign() { edit sign "$WORK/alpha" "$WORK/whole.pdf" "$WORK/$1.bundle" "${2:-0}"; }
# omit NAME REFERENCE...
omit() {
	edit omit "$WORK/whole.bundle" "$WORK/$1.bundle" "${@:2}"
	sign "$1"
}
pair() { printf '%s' "$WORK/$1.pdf+$WORK/$1.bundle"; }
reveals_nothing() {
	[ "$(edit listed "$WORK/$1.bundle")" = "$(edit entries "$WORK/$1.bundle")" ] ||
		fail "$1 has $(edit entries "$WORK/$1.bundle"), but: $(edit text "$WORK/$1.bundle")"
}

make_authority
start_hubs lille metz
for node in alpha beta; do
	make_node workshop $node --commune 31555
	start $node
done
give alpha 5CG8ATT001 $DONOR lot=L-9                                      # alpha/0
wipe alpha 5CG8ATT001 success
wipe alpha 5CG8ATT001 failure                                             # alpha/2
give alpha 5CG8ATT002 $DONOR lot=L-9 --no-names model="Latitude Guivarch" # alpha/3
wipe alpha 5CG8ATT002 success
trac alpha record --quiet corrected target=alpha/4 reason=did_not_occur   # alpha/5
give alpha 5CG8ATT003 $OTHER_DONOR
give beta 5CG8ATT004 $DONOR
wipe beta 5CG8ATT004 failure
give beta 5CG8ATT005 $OTHER_DONOR lot=L-9
for node in alpha beta; do replicated $node lille metz authority; done
wait_for 30 "alpha keeps its own logs" field_is alpha scope own
linked alpha 3

say "an honest certificate"
certify whole --donor $DONOR
json_matches '.devices == 3 and .attestation.hubs == ["lille", "metz"]' cat "$WORK/out" ||
	fail "$(<"$WORK/out")"
says "UTC, according to hubs lille and metz, for all devices recorded under donor $DONOR" \
	verify "$WORK/whole.pdf"
assert_json '.pages == "same"' verify "$WORK/whole.pdf" --json
for end in pdf bundle; do attested ".state == \"complete\" and .donor == \"$DONOR\"" "$WORK/whole.$end"; done
reveals_nothing whole
says "complete as of" pdftotext -l 1 "$WORK/whole.pdf" -
grep -aq '^% reports ' "$WORK/whole.pdf" || fail "the certificate has no summary"

say "entries are left out"
omit wipe alpha/2
lacks "$WORK/wipe.pdf" alpha/2
omit correction alpha/5
lacks "$WORK/correction.pdf" alpha/5
omit device beta/0 beta/1
lacks "$WORK/device.pdf" beta/0 beta/1

say "a lot is attested for its devices only, without another workshop's lot of that name"
certify lot --lot L-9
says "according to hubs lille and metz, for these 2 devices only" verify "$WORK/lot.pdf"
reveals_nothing lot

say "the attestation is dropped, narrower than the certificate, or old"
edit attest "$WORK/device.bundle" "$WORK/bare.bundle"
sign bare
says "nobody has attested" verify "$WORK/bare.pdf"
edit attest "$WORK/device.bundle" "$WORK/narrow.bundle" "$WORK/lot.bundle"
sign narrow
says "for another donor, or covers fewer devices" verify "$WORK/narrow.pdf"
attested '.state == "none"' "$WORK/narrow.pdf"
exits 0 trac alpha show 5CG8ATT001 --proof "$WORK/one"
edit attest "$WORK/lot.bundle" "$WORK/fewer.bundle" "$WORK/one"
edit sign "$WORK/alpha" "$WORK/lot.pdf" "$WORK/fewer.bundle" 0
says "for another donor, or covers fewer devices" verify "$WORK/fewer.pdf"
cp "$WORK/whole.bundle" "$WORK/late.bundle"
sign late 30
says "days before this file was made" verify "$WORK/late.pdf"

say "a hub does not attest its own certificate"
wait_for 30 "lille is connected to metz" prints metz trac lille peers
assert_json '.attestation.hubs | any(. == "metz") and all(. != "lille")' \
	trac lille proof --donor $DONOR --year 2025 --out "$WORK/at-hub" --json
edit sign "$WORK/lille" "$WORK/whole.pdf" "$WORK/late.bundle" 0
attested '.hubs == ["metz"]' "$WORK/late.pdf"

say "a name is redacted: the old certificate and a new one are both complete"
trac alpha erase --name Guivarch --yes --quiet
is_redacted() { ! prints Guivarch trac "$1" show 5CG8ATT002 --json; }
for node in lille metz authority alpha; do wait_for 60 "$node has redacted it" is_redacted $node; done
replicated alpha lille metz
certify redacted --donor $DONOR
[[ $(edit listed "$WORK/redacted.bundle") != *alpha/3* ]] || fail "the original is listed"
reveals_nothing redacted
for name in whole redacted; do attested '.state == "complete"' "$WORK/$name.pdf"; done

if browse "$(pair whole)" "$(pair wipe)" "$(pair correction)" "$(pair device)" "$(pair lot)" \
	"$(pair bare)" "$(pair narrow)" "$(pair fewer)"; then
	page_says "$(pair whole)" partly "complete as of .* according to hubs lille and metz, for all"
	page_says "$(pair wipe)" partly "not reliable.*missing: alpha/2 "
	page_says "$(pair correction)" partly "not reliable.*missing: alpha/5 "
	page_says "$(pair device)" partly "not reliable.*missing: beta/0 beta/1 "
	page_says "$(pair lot)" partly "lille and metz, for these 2 devices only"
	page_says "$(pair bare)" partly "nobody has attested"
	page_says "$(pair narrow)" partly "nobody has attested.*fewer devices"
	page_says "$(pair fewer)" partly "nobody has attested.*fewer devices"
fi

say "offline"
for node in lille metz authority; do stop $node; done
certify offline --donor $DONOR --here
says "nobody has attested" verify "$WORK/offline.pdf"
says "nobody has attested" pdftotext -l 1 "$WORK/offline.pdf" -
check_all
