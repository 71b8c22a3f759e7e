#!/usr/bin/env bash
# Proof for a donor: the PDF can be opened, agrees with the events, and can be
# verified in an empty home with only the authority's key. Any changed byte is
# refused.
# area: certificate
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

DONOR=21310555400017
make_authority
make_node workshop alpha --commune 31555 --title 'Atelier Été & Réemploi'
start alpha
now=$(date +%Y)
last=$((now - 1))

say "devices of two donors: one reused, one waste, one waiting, one of somebody else"
size=0
# event KIND SERIAL DATE FIELD=VALUE...
event() {
	trac alpha record "$1" serial="$2" maker=HP date="$last-$3" "${@:4}" --quiet
	size=$((size + 1))
}
for serial in 5CGA000001 5CGA000002 5CGA000003; do
	event received "$serial" 03-02 origin=external donor_type=local_authority donor=$DONOR \
		device_type=laptop sensitivity=standard retired_on="$last-02-01" \
		in_service_on="$((last - 5))-02-01"
done
event received 5CGB000009 03-02 origin=external donor_type=company donor=other device_type=laptop
disk=(medium.serial=WDSECRET1 medium.type=ssd medium.capacity_bytes=256GB)
# the lot names the donor, and the reception names the lot
trac alpha record donation_announced lot=LOT-9 donor_type=local_authority donor=$DONOR count=1 \
	announced=serial:5CGA000004:HP retired_on="$last-02-01" date="$last-03-01" --quiet
size=$((size + 1))
event received 5CGA000004 03-02 origin=external donor_type=local_authority lot=LOT-9 \
	device_type=laptop
event identified 5CGA000001 03-03 device_type=laptop "${disk[@]}"
event audited 5CGA000001 03-03 decision=reuse
event data_erased 5CGA000001 03-04 "${disk[@]}" level=purge technique=crypto_erase tool=nwipe \
	tool_version=0.42 verification=full verification_result=success result=success
functions=(power display keyboard pointer storage memory battery sound wireless ports charger)
event tested 5CGA000001 03-05 grid=standard grid_version=1 functions_expected=11 \
	results="$(printf '%s:success,' "${functions[@]}" | sed 's/,$//')"
event refurbished_declared 5CGA000001 03-06
event stocked 5CGA000001 03-07 place=shop
event made_available 5CGA000001 04-17 mode=donation recipient_type=final_user \
	public=low_income department=82 prescriber_type=ccas
event identified 5CGA000002 03-03 device_type=laptop no_medium=yes
event weee_handed_over 5CGA000002 03-09 recipient=830339164 waste_code='16 02 14' \
	weight_grams=2100
wait_for 20 "all is published" field_is alpha published_size "$size"

say "the document says it"
mkdir "$WORK/out"
trac alpha proof --donor $DONOR --year "$last" --stock 2 --out "$WORK/out" >"$WORK/said"
pdf=$WORK/out/proof-$DONOR-$last.pdf bundle=$WORK/out/proof-$DONOR-$last.bundle
if ! [ -s "$pdf" ] || ! [ -s "$bundle" ]; then fail "files are missing: $(ls "$WORK/out")"; fi
pdftotext -layout "$pdf" "$WORK/text" 2>"$WORK/err" || fail "pdftotext: $(cat "$WORK/err")"
[ ! -s "$WORK/err" ] || fail "pdftotext complains: $(cat "$WORK/err")"
pdffonts "$pdf" | awk 'NR > 2 { n++; bad += $(NF - 4) != "yes" } END { exit bad || !n }' ||
	fail "the certificate lacks its fonts: $(pdffonts "$pdf")"
pdfinfo "$pdf" | grep -q '^Tagged: *yes' || fail "the certificate is no tagged PDF"
pdfinfo -struct-text "$pdf" | tr -s '\n ' ' ' | sed 's/ "/"/g' >"$WORK/read"
for part in 'Figure: /BBox' 'H1 (block)"Proof of erasure""and reuse' 'H2 (block)"What went wrong' \
	'TR TH: /Scope /Column"Inventory' 'TD"5CGA000001'; do
	grep -qF "$part" "$WORK/read" || fail "screen readers do not find $part: $(cat "$WORK/read")"
done
has() { grep -qE -- "$1" "$WORK/text" || fail "not in the document: $1; but: $(cat "$WORK/text")"; }
has_not() { ! grep -qE -- "$1" "$WORK/text" || fail "in the document: $1"; }
pages=$(pdfinfo "$pdf" | sed -n 's/^Pages: *//p')
[ "$pages" = 2 ] || fail "$pages pages, not the message and the lines"
has 'SIRET 213 105 554 00017'
has 'Atelier Été & Réemploi'
has '^ *1 +4 +1 +1$'
has 'device announced +devices arrived +recorded as erased +reused or ready'
has '1 of 1 announced, plus 3'
has 'of 3 with data storage'
has 'Handed over for a new use +1$'
has 'In progress at the workshop +2$'
has 'Handed over as waste .WEEE. +1$'
has '2 +no recorded wipe yet, at the workshop +5CGA000003, 5CGA000004'
has '\(décret( |$)'
has 'n° 2023-266\)'
has '1 device counts as reused in'
has 'Your reuse rate is 50.0%'
has 'Target reuse rate for the year [0-9]+: (25|35|50) %'
has ' 1 ?/ ?2$'
has '5CGA000001 +laptop HP +WDSECRET1: erased'
has 'no report'
has 'For 1 erased device, the workshop'
has '5CGA000003 +laptop HP +no disk or wipe recorded'
has "made available, April $last"
has_not "dept."
has 'Hash of the proof file'
has 'Only the PDF file is signed, not a printout'
has_not 5CGB000009
has_not "$last-04-17"
has_not 'ccas'

say "the annex has the details, the workbook the same lines"
trac alpha proof --donor $DONOR --year "$last" --annex --xlsx --name "Mairie de l'Été" \
	--out "$WORK/annex" --quiet
pdftotext -layout "$WORK/annex/proof-$DONOR-$last.pdf" "$WORK/text"
has "^Mairie de l.Été"
has 'WDSECRET1.*purge'
has 'nwipe 0.42'
has 'No erasure or destruction is on record'
has 'Logs that prove it'
unzip -p "$WORK/annex/proof-$DONOR-$last.xlsx" xl/sharedStrings.xml >"$WORK/text"
has 'WDSECRET1: erased'
has '5CGA000004'
unzip -p "$WORK/annex/proof-$DONOR-$last.xlsx" xl/worksheets/sheet2.xml >"$WORK/text"
has '<c r="D2" s="[0-9]+"><v>4[0-9]{4}</v>'    # the day on which it came, as a date

say "a delivery note says what goes with the devices, and which must stay"
trac alpha delivery 5CGA000001 5CGA000003 --to 'Ressourcerie' --warranty 24 -o "$WORK/note.pdf" \
	>"$WORK/said"
grep -q '1 device has a disk that is not proved erased' "$WORK/said" || fail "$(cat "$WORK/said")"
pdftotext -layout "$WORK/note.pdf" "$WORK/text"
has 'To: Ressourcerie'
has '5CGA000001.*WDSECRET1: erased.*24 months'
has "$last-03-04"
has 'Received by'
[ "$(pdfinfo "$WORK/note.pdf" | sed -n 's/^Pages: *//p')" = 1 ] || fail "the note has several pages"
if trac alpha delivery 5CGA999999 -o "$WORK/none.pdf" 2>"$WORK/said"; then fail "an unknown device"; fi
grep -q 'unknown to this node' "$WORK/said" || fail "not explained: $(cat "$WORK/said")"

# read the QR code on the first page, like a camera
pdftoppm -r 150 -f 1 -l 1 -png "$pdf" "$WORK/page"
code=$(zbarimg -q --raw "$WORK"/page*.png 2>/dev/null)
hash=$(sha256sum "$bundle" | cut -d' ' -f1)
case $code in
*"donor $DONOR"*"sha256:$hash"*) ;;
*) fail "the code says: $code" ;;
esac

say "a SIRET may be typed as it stands on paper; a SIREN stands for its establishments"
trac alpha proof --donor "${DONOR:0:3} ${DONOR:3:3} ${DONOR:6:3} ${DONOR:9}" --year "$last" \
	--out "$WORK/spaces" --quiet
[ -s "$WORK/spaces/proof-$DONOR-$last.pdf" ] || fail "no proof: $(ls "$WORK/spaces")"
trac alpha proof --donor ${DONOR%?????} --year "$last" --out "$WORK/siren" >"$WORK/said"
grep -q ': 4 devices' "$WORK/said" || fail "$(cat "$WORK/said")"

say "in French, and equal but for its date"
LANGUAGE=fr trac alpha proof --donor $DONOR --year "$last" --out "$WORK/fr" --quiet
pdftotext -layout "$WORK/fr/proof-$DONOR-$last.pdf" "$WORK/text"
has "^Justificatif d.effacement"
pdfinfo "$WORK/fr/proof-$DONOR-$last.pdf" | grep -q '^Title: *Justificatif d.effacement' ||
	fail "its title is $(pdfinfo "$WORK/fr/proof-$DONOR-$last.pdf" | head -n 1)"
has "remis, avril $last"
has "$(date +%-d)(er)? [a-zéû]+ $now"
pdftoppm -r 150 -f 1 -l 1 -png "$WORK/fr/proof-$DONOR-$last.pdf" "$WORK/french"
code=$(zbarimg -q --raw "$WORK"/french*.png 2>/dev/null)
case $code in
"Justificatif d'effacement"*"donateur $DONOR"*"sha256:"*) ;;
*) fail "the code says in French: $code" ;;
esac

say "anyone verifies it, without a node"
mkdir "$WORK/empty"
verify() { (cd "$WORK/empty" && env -i LD_PRELOAD="${LD_PRELOAD:-}" \
	LC_ALL=C.UTF-8 HOME="$WORK/empty" "$BIN/trac" verify "$@" \
	--authority "$VKEY") >"$WORK/said" 2>&1; }
said() { grep -q -- "$1" "$WORK/said" || fail "not said: $1; but: $(cat "$WORK/said")"; }
# verify_fails CODE WORDS ARGUMENT...: trac verify must exit with that code and print the words
verify_fails() {
	local code=$1 words=$2 status=0
	shift 2
	verify "$@" || status=$?
	[ "$status" = "$code" ] || fail "verify $*: exit $status, not $code: $(cat "$WORK/said")"
	said "$words"
}
verify "$pdf" || fail "$(cat "$WORK/said")"
said 'Atelier Été'
said 'about the devices match the signed'
said 'Devices: .* certificate: 4\. Reused or ready for reuse: 1\.'
said 'Beware: *2 devices may still'
verify "$WORK/annex/proof-$DONOR-$last.pdf" || fail "$(cat "$WORK/said")"
said 'name, which was typed by the member'
for made in annex fr; do
	verify "$WORK/$made/proof-$DONOR-$last.pdf" || fail "$(cat "$WORK/said")"
	said 'about the devices match the signed'
done
cp "$pdf" "$WORK/empty/alone.pdf"
verify "$WORK/empty/alone.pdf" --bundle "$bundle" || fail "$(cat "$WORK/said")"
verify "$WORK/empty/alone.pdf" || fail "$(cat "$WORK/said")"

# flip FILE OFFSET TO: copies the file and flips one bit
flip() {
	cp "$1" "$3"
	local byte
	byte=$(od -An -tu1 -j "$2" -N 1 "$1")
	printf '%b' "\\0$(printf '%o' $((byte ^ 1)))" |
		dd of="$3" bs=1 seek="$2" conv=notrunc status=none
}
say "one byte changed is refused"
length=$(stat -c %s "$pdf")
note=$(grep -abo '%# tracd proof of reuse v1' "$pdf" | tail -n 1 | cut -d: -f1)
for at in 9 $((length / 3)) $((note - 8)); do
	flip "$pdf" "$at" "$WORK/bad.pdf"
	verify_fails 2 'changed after it was signed' "$WORK/bad.pdf" --bundle "$bundle"
done
for at in $((note + 30)) $((note + 120)) $((length - 20)); do
	flip "$pdf" "$at" "$WORK/bad.pdf"
	status=0
	verify "$WORK/bad.pdf" --bundle "$bundle" || status=$?
	[ "$status" = 2 ] || [ "$status" = 65 ] || fail "byte $at changed: exit $status"
done
{ cat "$pdf"; echo more; } >"$WORK/bad.pdf"
verify_fails 65 'damaged or truncated' "$WORK/bad.pdf" --bundle "$bundle"
head -c "$note" "$pdf" >"$WORK/bad.pdf"
verify_fails 65 'a tracd signature' "$WORK/bad.pdf" --bundle "$bundle"
flip "$bundle" $(($(stat -c %s "$bundle") / 2)) "$WORK/bad.bundle"
verify_fails 2 'is not the bundle' "$pdf" --bundle "$WORK/bad.bundle"
verify_fails 2 'made at different times' "$pdf" --bundle "$WORK/fr/proof-$DONOR-$last.bundle"

say "a lot and a list have certificates, too"
trac alpha proof --lot LOT-9 --out "$WORK/lot" --quiet
pdftotext -layout "$WORK/lot/proof-LOT-9-$now.pdf" "$WORK/text"
has 'SIRET 213 105 554 00017'
trac alpha proof --lot LOT-9 --out "$WORK/lot" --json | grep -q '"devices": 1,' || fail "lot"
printf 'Salle;N° de série\n12;5cga-000001\n13;"5CGB000009"\n' >"$WORK/parc.csv"
printf '5CGA000001\n5CGB000009\n' >"$WORK/plain.txt"
for list in plain.txt parc.csv; do
	trac alpha proof --devices "$WORK/$list" --name Mairie --out "$WORK/list" >"$WORK/said"
	said '2 devices'
done
for made in "$WORK/lot/proof-LOT-9-$now.pdf" "$WORK/list/proof-parc-$now.pdf"; do
	verify "$made" || fail "$(cat "$WORK/said")"
	said 'about the devices match the signed'
done

say "a logo is read, or refused with a reason"
base64 -d >"$WORK/logo.png" <<'END'
iVBORw0KGgoAAAANSUhEUgAAAAIAAAACCAIAAAD91JpzAAAAEElEQVR4nGP4z8AARAwQCgAf7gP9i18U1AAAAABJRU5ErkJggg==
END
cp "$WORK/logo.png" "$WORK/alpha/logo.png"
trac alpha proof --donor $DONOR --year "$last" --out "$WORK/logo" --quiet
pdfimages -list "$WORK/logo/proof-$DONOR-$last.pdf" | grep -q image || fail "no logo"
verify "$WORK/logo/proof-$DONOR-$last.pdf" || fail "$(cat "$WORK/said")"
said 'about the devices match the signed'
head -c 60 "$WORK/logo.png" >"$WORK/alpha/logo.png"

say "what cannot be proved is not handed out"
refuse() {
	local code=$1 status=0
	shift
	trac alpha proof "$@" --out "$WORK/no" >"$WORK/said" 2>&1 || status=$?
	[ "$status" = "$code" ] || fail "proof $*: exit $status, not $code: $(cat "$WORK/said")"
	[ ! -e "$WORK/no" ] || fail "proof $*: left files"
}
refuse 65 --donor $DONOR --year "$last"
grep -q 'logo.png: the picture is damaged' "$WORK/said" || fail "$(cat "$WORK/said")"
rm "$WORK/alpha/logo.png"
refuse 1 --donor $DONOR --year 2021
refuse 1 --lot LOT-8
echo '14;5CGA999999' >>"$WORK/parc.csv"
refuse 1 --devices "$WORK/parc.csv"
refuse 64 --lot LOT-9 --devices "$WORK/parc.csv"
refuse 1 --donor 12345678901234 --year "$last"
grep -q 'is not a valid SIREN or SIRET' "$WORK/said" || fail "$(cat "$WORK/said")"
refuse 1 --donor 21310395000019 --year "$last"
grep -q 'knows no device from the donor 21310395000019' "$WORK/said" || fail "$(cat "$WORK/said")"
refuse 64 --year "$last"
refuse 64 --donor $DONOR --year "$last" --stock none
check_all
