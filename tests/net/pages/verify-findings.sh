#!/usr/bin/env bash
# The page /verify reports a departure without a wipe, although the certificate is validly signed.
# PICTURES=DIR keeps the certificate, its bundle and the page there.
# area: pages
# cost: light
. "$(dirname "$0")/../begin.bash"
kept=${PICTURES:-}
installed chromium || { say "missing: chromium, so the page /verify is not tested"; exit 0; }

make_authority
make_node workshop alpha --commune 31555 --title 'Atelier Garonne'
start alpha
CLEAN=73282932000074 LEAKED=21310555400017
give() { # SERIAL DONOR FIELD=VALUE
	local device=(serial="$1" maker=HP)
	trac alpha record --quiet received "${device[@]}" origin=external donor_type=company \
		donor="$2" device_type=laptop date=2025-03-02
	trac alpha record --quiet identified "${device[@]}" device_type=laptop "$3" date=2025-03-03
	trac alpha record --quiet made_available "${device[@]}" mode=donation date=2025-03-04 \
		recipient_type=final_user public=everyone department=31
}
give 5CG8123AA1 $CLEAN no_medium=yes
give 5CG8123AA2 $LEAKED no_medium=yes
give 5CG8123AA3 $LEAKED medium=S4EUNX0M715:ssd
wait_for 30 "the server has all events" shows authority 5CG8123AA3 made_available

files=()
for donor in $LEAKED $CLEAN; do
	trac alpha proof --donor "$donor" --year 2025 --out "$WORK/proofs" --quiet
	files+=("$WORK/proofs/proof-$donor-2025.pdf+$WORK/proofs/proof-$donor-2025.bundle")
	assert_json '.pages == "same"' trac nowhere verify "${files[-1]%+*}" --authority "$VKEY" --json
done
/usr/bin/python3 tests/net/browse.py "$BUILD/verify.html" "$VKEY" "${files[@]}" >"$WORK/answers"
exits 0 grep "$LEAKED.*Devices received: 2.*1 device left without a recorded wipe.*heard:.*1 device left" \
	"$WORK/answers"
exits 0 grep "$CLEAN.*Devices received: 1.*reports no problem.*covers only the disks" "$WORK/answers"

say "the length of a list is not presented as its donor"
printf '%s\n' 5CG8123AA1 5CG8123AA2 >"$WORK/list"
trac alpha proof --devices "$WORK/list" --year 2025 --out "$WORK/listed" --quiet
listed=("$WORK"/listed/*.pdf)
/usr/bin/python3 tests/net/browse.py "$BUILD/verify.html" "$VKEY" "${listed[0]}" >"$WORK/answers"
exits 0 grep -i 'the PDF (2 devices, year 2025)' "$WORK/answers"
says 'not identified, year 2025' trac nowhere verify "${listed[0]}" --authority "$VKEY"

if [ "$kept" ]; then
	cp "$WORK/proofs/proof-$LEAKED-2025".{pdf,bundle} "$kept"
	sed "s|name=\"authority\" content=\"|&$VKEY|" "$BUILD/verify.html" >"$kept/verify.html"
fi
check_all
