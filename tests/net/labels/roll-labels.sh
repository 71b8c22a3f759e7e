#!/usr/bin/env bash
# Labels for rolls have the model, the workshop, and two codes that scan at 203 and 300 dpi.
# area: labels
# cost: light
. "$(dirname "$0")/../begin.bash"
installed zbarimg pdftoppm || { say "missing: zbarimg or pdftoppm"; exit 0; }

# has_codes PICTURE: both codes of the label that $WORK/label.json describes
has_codes() {
	diff <(zbarimg --quiet --nodbus "$1" | sort) \
		<(jq -r '.labels[0] | "CODE-128:" + .value, "QR-Code:" + .code' "$WORK/label.json")
}

# check_roll SIZE IDENTIFIER
check_roll() {
	local dpi
	for dpi in 203 300; do
		trac alpha label "$2" --roll "$1" --dpi $dpi --pdf "$WORK/l.pdf" --json >"$WORK/label.json"
		pdftoppm -mono -singlefile -r $dpi "$WORK/l.pdf" "$WORK/l"
		has_codes "$WORK/l.pbm" || fail "$2 on $1 at $dpi dpi"
		trac alpha label "$2" --roll "$1" --dpi $dpi --zpl "$WORK/l.zpl" --json >"$WORK/label.json"
		tests/net/labels/zpl.py "$WORK/l.zpl" "$WORK/z.pbm" >"$WORK/zpl.txt"
		has_codes "$WORK/z.pbm" || fail "$2 on $1 in ZPL at $dpi dpi"
	done
	pdftoppm -gray -singlefile -r 203 "$WORK/l.pdf" "$WORK/l"
	has_codes "$WORK/l.pgm" || fail "$2 on $1, made for 300 dpi and printed at 203"
}

make_authority
make_node workshop alpha --title 'Atelier des Écluses' --commune 31555
start alpha
receive alpha 5CG8123ABC
trac alpha record --quiet --kind identified serial=5CG8123ABC brand=HP device_type=laptop \
	'model=EliteBook ^XZ~JA_41'

for size in 62x29 89x36; do
	check_roll $size 356938035643809
	check_roll $size 5CG8123ABC
	for text in 5CG8123ABC/ 'HP EliteBook ^XZ~JA_41' 'Atelier des Écluses'; do
		says "$text" pdftotext "$WORK/l.pdf" -
		grep -qF "$text" "$WORK/zpl.txt" || fail "the ZPL lacks $text"
	done
done
says '252.283 x 102.047' pdfinfo "$WORK/l.pdf"
trac alpha label new --count 3 --roll 29x62 --pdf "$WORK/l.pdf" --quiet
says '175.748 x 82.20' pdfinfo "$WORK/l.pdf"
[ "$(pdfinfo "$WORK/l.pdf" | sed -n 's/^Pages: *//p')" = 3 ] || fail "not one page for each label"

say "an identifier that is too long for a bar code is printed whole"
long=4C4C4544-0042-3510-8052-B4C04F4E3732
assert_json '.without_bars == 1' trac alpha label $long --roll 62x29 --pdf "$WORK/l.pdf" --json
says "$(trac alpha label $long --json | jq -r .shown)" pdftotext -layout "$WORK/l.pdf" -

say "the code of a public page"
echo 'public_url = "https://trac.hub-occitanie.example/appareils"' >>"$WORK/alpha/tracd.conf"
check_roll 62x29 5CG8123ABC
says 'S/N 5CG8123ABC' pdftotext "$WORK/l.pdf" -
says EliteBook pdftotext "$WORK/l.pdf" -

refused 64 62x29 trac alpha label new --roll 12x12
refused 64 '203 or 300' trac alpha label new --roll 62x29 --dpi 600
refused 64 'add --roll' trac alpha label new --zpl "$WORK/l.zpl"
refused 64 'without --sheet' trac alpha label new --roll 62x29 --sheet 24

say "a command that is refused records no label"
receive alpha 5CG8123ABD
size=$(field alpha own_size)
records_nothing() {
	exits "$1" trac alpha label 5CG8123ABD "${@:2}"
	field_is alpha own_size "$size" || fail "trac label ${*:2} recorded a label"
}
records_nothing 64 --sheet 12
records_nothing 64 --from 2
records_nothing 64 --sheet 24 --from 25
records_nothing 64 5CG8123ABC --svg "$WORK/l.svg"
records_nothing 74 --pdf "$WORK/absent/l.pdf"
records_nothing 74 --svg "$WORK/absent/l.svg"
records_nothing 74 --roll 62x29 --zpl "$WORK/absent/l.zpl"
records_nothing 65 --roll 62x29 --pdf "$WORK"

say "--as-is prints texts that are not identifiers"
for text in + - A/B 'Réparé/X'; do
	assert_json ".code == \"$text\" and .shown == .code" \
		trac alpha label --as-is --json -- "$text"
	exits 0 trac alpha label --as-is --sheet 24 --pdf "$WORK/l.pdf" -- "$text"
	exits 0 trac alpha label --as-is --roll 62x29 --pdf "$WORK/l.pdf" -- "$text"
done
exits 64 trac alpha label --as-is ''
exits 65 trac alpha label A/B

sed -i /^public_url/d "$WORK/alpha/tracd.conf"
stop alpha
refused 0 'lack the device model' trac alpha label 5CG8123ABC --roll 62x29 --pdf "$WORK/l.pdf"
