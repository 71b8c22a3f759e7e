#!/usr/bin/env bash
# After a change of one byte, a bundle or a certificate is refused, or its summary is unchanged.
# This also holds for the page /verify.
# area: verify
# cost: heavy
. "$(dirname "$0")/../begin.bash"
. tests/net/verify/attestation.bash
confirming foreign_disk

# obeys STEP FILE
obeys() {
	/usr/bin/python3 tests/net/verify/one_byte.py "$1" "$WORK/$2" \
		"$BIN/trac" --home "$WORK/nowhere" verify --authority "$VKEY" || fail "$2"
}
is_cosigned() {
	rm -f "$WORK/device"
	trac alpha show 5CG8BYTE01 --proof "$WORK/device" >/dev/null &&
		prints "same events" verify "$WORK/device"
}

make_authority
start_hubs lille
make_node workshop alpha --commune 31555
start alpha
linked alpha 2
# The two devices share a disk, so the bundle of one also has the other.
give alpha 5CG8BYTE01 $DONOR
give alpha 5CG8BYTE02 $DONOR
for serial in 5CG8BYTE02 5CG8BYTE01; do
	exits 0 trac alpha record wiped $serial medium.serial=S3BYTE0001
done
wait_for 60 "all logs are cosigned" is_cosigned
edit attest "$WORK/device" "$WORK/unattested"
exits 0 trac alpha certificate --donor $DONOR --year 2025 \
	-o "$WORK/donor.pdf"
mv "$WORK/donor.bundle" "$WORK/donor"
for node in alpha lille authority; do stop $node; done

says "Device:      serial 5CG8BYTE01" verify "$WORK/device"
! prints 5CG8BYTE02 verify "$WORK/device" || fail "the summary names a device that is not attested"
for serial in 5CG8BYTE01 5CG8BYTE02; do says "Device:      serial $serial" verify "$WORK/unattested"; done
obeys 1 device
obeys 50 unattested
obeys 50 donor
obeys 200 donor.pdf

if browse "$WORK/device" "$WORK"/device.{accepted,refused}/*; then
	page_says "$WORK/device" yes "Devices named.*5CG8BYTE01"
	! grep 'device.refused/[^ ]* yes ' "$WORK/answers" || fail "the page accepts what trac refuses"
	summaries=$(grep '^[^ ]* yes ' "$WORK/answers" | sed 's/.*Proved//; s/heard:.*//' | sort -u)
	[ "$(wc -l <<<"$summaries")" = 1 ] || fail "the page has several summaries: $summaries"
fi
check_all
