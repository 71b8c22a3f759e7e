#!/usr/bin/env bash
# A certificate prints names in other scripts, and verifies on a machine with other fonts.
# area: certificate
# cost: light
. "$(dirname "$0")/../begin.bash"
export TZ=UTC

DONOR=21310555400017
PDF=$WORK/proof/proof-$DONOR-2026.pdf
make_authority
make_node workshop alpha --commune 31555 --title 'Atelier Łódź'
start alpha
trac alpha record --quiet received serial=5CG7FONT01 maker=HP donor_type=local_authority \
	donor=$DONOR date=2026-03-02
wait_for 20 "the event is published" field_is alpha published_size 1

# certify NAME COMMAND...: makes the certificate with that trac
certify() { "${@:2}" --home "$WORK/alpha" proof --donor $DONOR --year 2026 --name "$1" --out "$WORK/proof" --quiet; }
# verifies PAGES COMMAND...: that trac accepts the certificate, with this result for its pages
verifies() {
	"${@:2}" --home "$WORK/none" verify "$PDF" --authority "$VKEY" --json >"$WORK/out" 2>&1 ||
		fail "${*:2}: $(cat "$WORK/out")"
	grep -q "$1" "$WORK/out" || fail "${*:2}: not $1: $(cat "$WORK/out")"
}
pdf_has() { grep -qF -- "$1" <(pdftotext -raw "$PDF" - | tr '\n' ' ') || fail "no \"$1\" in: $(pdftotext "$PDF" -)"; }
# shellcheck disable=SC2016 # the inner shell expands it
without_fonts() { unshare -rm sh -c 'mount -t tmpfs none /usr/share/fonts && exec "$@"' sh "$@"; }

NAME='Trương Phước Иванов Δήμος 中'
if [ -r /usr/share/fonts/truetype/dejavu/DejaVuSans.ttf ] && without_fonts true 2>/dev/null; then
	say "names keep their letters"
	certify "$NAME" "$BIN/trac"
	pdf_has 'Trương Phước Иванов Δήμος [U+4E2D]'
	pdf_has 'Atelier Łódź'
	verifies '"pages": "same"' "$BIN/trac"
	verifies '"pages": "same text"' without_fonts "$BIN/trac"

	say "without the font, no letter becomes a question mark"
	certify "$NAME" without_fonts "$BIN/trac"
	pdf_has 'Truong Phuoc [U+0418]'
	verifies '"pages": "same text"' "$BIN/trac"

	say "lines break at the same places, although Liberation Sans has a wider dot than Helvetica"
	dots=$(printf '· %.0s' {1..38})x
	certify "$dots" "$BIN/trac"
	verifies '"pages": "same text"' without_fonts "$BIN/trac"
	certify "$dots" without_fonts "$BIN/trac"
	verifies '"pages": "same text"' "$BIN/trac"
else
	say "missing: fonts-dejavu-core, or a mount namespace in which to hide the fonts"
fi
