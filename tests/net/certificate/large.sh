#!/usr/bin/env bash
# A certificate for 2,000 devices fits in an e-mail, because its proof is compressed. A smaller one
# is not compressed. One that exceeds a limit is refused at once.
# area: certificate
# cost: heavy
. "$(dirname "$0")/../begin.bash"
NOTE="needs tracd 1.6 or later"
large() { PYTHONPATH+=:tests/bench /usr/bin/python3 tests/net/certificate/large.py "$@"; }

trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
VKEY=$(<"$WORK/alpha/authority.vkey")
verify() { "$BIN/trac" verify "$@" --authority "$VKEY"; }
# certify NAME OPTION...: writes NAME.pdf, and moves its separate bundle to NAME.proof
certify() {
	exits 0 trac alpha certificate "${@:2}" -o "$WORK/$1.pdf"
	mv "$WORK/$1.bundle" "$WORK/$1.proof"
}
# browse FILE: prints the answer of the page /verify
browse() { /usr/bin/python3 tests/net/browse.py "$(realpath "$BUILD/verify.html")" "$VKEY" "$1"; }

large histories 2000 | trac alpha record --quiet - &>/dev/null
wait_signed alpha

say "2,000 devices take less than 6 MB, and the certificate states what verifies it"
certify large --donor 21310395500018 --year 2026
grep -q "$NOTE" "$WORK/out" || fail "$(<"$WORK/out")"
size=$(stat -c %s "$WORK/large.pdf")
say "$size bytes, with a proof of $(stat -c %s "$WORK/large.proof") bytes"
((size < 6000000)) || fail "the certificate is too large"
valid_pdf "$WORK/large.pdf"
pdftotext -l 2 "$WORK/large.pdf" - | tr '\n' ' ' | grep -q "$NOTE" || fail "the PDF lacks the note"
assert_json '.pages == "same"' verify "$WORK/large.pdf" --json
exits 0 verify "$WORK/large.pdf" --bundle "$WORK/large.proof"

say "a terminal shows the progress"
says "Device by device [" tests/lib/typist.py -- "$BIN/trac" --home "$WORK/alpha" certificate \
	--donor 21310395500018 --year 2026 -o "$WORK/again.pdf"
says "Device by device [" tests/lib/typist.py -- "$BIN/trac" verify "$WORK/large.pdf" \
	--authority "$VKEY"

say "a proof that expands beyond the limit of a bundle is not read"
large bomb "$WORK/large.pdf" "$WORK/bomb.pdf"
cap=()
if is_unsanitized "a cap on memory"; then cap=(prlimit --as=600000000); fi
refused 74 "its proof file is needed" "${cap[@]}" "$BIN/trac" verify "$WORK/bomb.pdf" \
	--authority "$VKEY"
if installed chromium; then
	says "large.pdf partly" browse "$WORK/large.pdf"
	says "bomb.pdf no" browse "$WORK/bomb.pdf"
else
	say "missing: chromium, so the page /verify is not tested"
fi

say "too many texts, and too many pages, are refused before the pages are drawn"
is_refused_at_once() {
	exits 1 tests/lib/typist.py -- "$BIN/trac" --home "$WORK/alpha" certificate "${@:2}" -o "$WORK"
	[[ $(<"$WORK/out") = *"$1"* ]] || fail "$(<"$WORK/out")"
	[[ $(<"$WORK/out") != *"Device by device"* ]] || fail "the pages were drawn"
}
large texts 6000 | trac alpha record --quiet - &>/dev/null
is_refused_at_once "too many inventory numbers" --donor 21310555400017 --year 2027
large wipes 9000 | trac alpha record --quiet - &>/dev/null
is_refused_at_once "more than 64 MiB" --lot WIPES --annex

say "a smaller certificate is not compressed"
large serials 900 >"$WORK/serials"
certify small --devices "$WORK/serials"
! grep -q "$NOTE" "$WORK/out" || fail "$(stat -c %s "$WORK/small.pdf") bytes were compressed"
exits 0 verify "$WORK/small.pdf"
