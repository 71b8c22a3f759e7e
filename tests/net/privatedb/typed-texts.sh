#!/usr/bin/env bash
# What is typed stays at its workshop, where it is shown, found and saved; others see codes.
# area: privatedb
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
confirming not_arrived

make_authority
for name in alpha beta; do
	make_node workshop "$name" --commune 31555
	keep_all_logs "$name"
	start "$name"
done
# shown NAME DEVICE TEXT: whether trac show says it there
shown() { grep -qF -- "$3" <(trac "$1" show --json "$2"); }
# logs_without TEXT...: no log has it
logs_without() {
	local text
	for text; do
		if grep -rqai -- "$text" "$WORK"/{beta/store,authority,alpha/store}; then fail "$text left"; fi
	done
}

say "alpha shows what was typed, others a code or the words of a product"
device=(serial=5CG8301XYZ maker=HP)
trac alpha record --quiet received "${device[@]}" origin=external donor_type=company \
	lot="Tregarantec mars 2026" model="EliteBook 840 Guivarch"
trac alpha record --quiet identified "${device[@]}" device_type=laptop cpu="i5-8250U Guivarch"
trac alpha record --quiet audited serial=5CG8301XYA maker=HP decision=reuse lot="TREGARANTEC Mars 2026"
trac alpha record --quiet received serial=QUELENNEC maker=HP origin=external donor_type=company
wait_for 20 "beta has all" field_is beta entries 4
shown alpha 5CG8301XYZ "Tregarantec mars 2026" || fail "the lot is not shown"
shown alpha 5CG8301XYZ "EliteBook 840 Guivarch" || fail "the model is not shown"
shown alpha 5CG8301XYZ "i5-8250U Guivarch" || fail "the processor is not shown"
grep -qF "EliteBook 840 Guivarch" <(trac alpha show --detail 5CG8301XYZ) || fail "people do not see it"
shown alpha QUELENNEC QUELENNEC || fail "the serial is not shown"
shown beta 5CG8301XYZ "EliteBook 840" || fail "beta does not know the model"
shown beta 5CG8301XYZ "x-" || fail "beta sees no code"
logs_without tregarantec guivarch quelennec

say "it is found by what was typed, whatever the spelling"
grep -q 5CG8301XYZ <(trac alpha lot "tregarantec MARS 2026") || fail "no lot"
[ "$(trac alpha stock --lot "tregarantec mars 2026" | grep -c 5CG8301XY)" = 2 ] || fail "not all of the lot"
grep -q 5CG8301XYZ <(trac alpha search guivarch) || fail "no model is found"
grep -q "EliteBook 840 Guivarch.*Tregarantec mars 2026" <(trac alpha stock) || fail "not in the stock"
grep -q "Tregarantec mars 2026" <(trac alpha lot) || fail "no lot is listed"
code=$(trac beta show 5CG8301XYZ --json | sed -n 's/.*"lot": "\(x-[a-z]*\)".*/\1/p' | head -n 1)
grep -q 5CG8301XYZ <(trac beta lot "$code") || fail "beta does not find the lot by its code"

say "who gets a device and types its lot means the same one"
trac beta record --quiet received "${device[@]}" origin=network lot="don Tregarantec"
[ "$(trac beta show 5CG8301XYZ --json | grep -c '"lot": "don Tregarantec"')" = 2 ] ||
	fail "beta has two lots for one: $(trac beta show 5CG8301XYZ --json | grep '"lot"')"
trac beta record --quiet received serial=5CG8301XYB maker=HP origin=network lot="don Tregarantec"
wait_for 20 "alpha has all" field_is alpha entries 6
shown alpha 5CG8301XYB "Tregarantec mars 2026" || fail "alpha does not know its lot"
grep -q 5CG8301XYB <(trac beta stock --lot "DON tregarantec") || fail "beta does not find it"

say "a lot that came under a code gets a name here, by which it is one in lists and papers"
trac alpha record --quiet received serial=5CG8307AB1 maker=HP origin=external donor_type=company \
	lot="tri Guivarch"
trac alpha delivery --lot "tri guivarch" --pdf "$WORK/note.pdf" >/dev/null
other=$(pdftotext "$WORK/note.pdf" - | sed -n 's/^Lot: tri guivarch (.* \(x-[a-z]*\))$/\1/p')
wait_for 20 "beta finds it by the code on the note" trac beta lot "$other"
for name in "palette Morvan" "lot 12" "palette Morvan"; do
	grep -q "of lot $name: 0 announced, 1 arrived" <(trac beta lot "$other" --called "$name") ||
		fail "it is not called $name: $(trac beta lot "$other")"
done
trac beta record --quiet received serial=5CG8307AB2 maker=HP origin=external donor_type=company \
	lot="lot 12"
grep -q 'lot palette Morvan: 0 announced, 2 arrived' <(trac beta lot "lot 12") || fail "it is two lots"
wait_for 20 "alpha has one lot, too" shown alpha 5CG8307AB2 "tri Guivarch"
if trac beta lot "$other" --called "don Tregarantec" 2>/dev/null; then fail "two lots have one name"; fi
if trac beta lot x-bcdfghjkmnpq --called "autre" 2>/dev/null; then fail "no event has that lot"; fi
logs_without morvan

say "the papers of a lot have its name, and prove themselves to others"
mkdir "$WORK/proof"
trac alpha proof --lot "tregarantec mars 2026" --pending --here --out "$WORK/proof" >/dev/null
pdf=$(ls "$WORK/proof"/*.pdf)
grep -qi "tregarantec mars 2026" <(pdftotext -raw "$pdf" - | tr '\n' ' ') || fail "the paper does not name it"
trac beta verify "$pdf" >"$WORK/verified" || fail "the paper is not believed: $(cat "$WORK/verified")"
grep -q "is genuine: its statements about" "$WORK/verified" || fail "$(cat "$WORK/verified")"

say "a donor reads the inventory numbers that he gave, in each file, and no others"
for given in 732829320:TREGAR-1:5CG8305AB1 830339875:GUIV-2:5CG8305AB2; do
	IFS=: read -r donor number serial <<<"$given"
	trac alpha record --quiet received serial="$serial" maker=HP origin=external \
		donor_type=company donor="$donor" asset_tag="$number" scope="$donor" \
		lot="chez Quelennec" date=2026-03-02
done
trac alpha proof --donor 732829320 --year 2026 --pending --here --glpi --out "$WORK/given" \
	>/dev/null
bundle=$(ls "$WORK"/given/*.bundle)
grep -q TREGAR-1 <(pdftotext -layout "${bundle%.bundle}.pdf" -) || fail "not in the paper"
grep -q TREGAR-1 "$WORK"/given/*.csv || fail "not in the file for GLPI"
trac beta verify --detail "$bundle" >"$WORK/out" || true
grep -q TREGAR1 "$WORK/out" || fail "not with the bundle: $(cat "$WORK/out")"
if grep -rqai -e guiv -e quelennec "$WORK/given"; then fail "the number of another donor is there"; fi

say "lots in another alphabet are two"
trac alpha record --quiet received serial=5CG8306AB1 maker=HP origin=network lot="дон"
trac alpha record --quiet received serial=5CG8306AB2 maker=HP origin=network lot="кот"
shown alpha 5CG8306AB2 "кот" || fail "one lot has the name of the other"

say "a backup has it, and brings it back"
trac alpha backup "$WORK/saved" --quiet
stop alpha
mkdir "$WORK/keys"
cp -r "$WORK/alpha/keys" "$WORK/keys/"
rm -r "$WORK/alpha"
trac alpha restore --from "$WORK/saved" --keys "$WORK/keys/keys" --quiet
start alpha
shown alpha 5CG8301XYZ "Tregarantec mars 2026" || fail "the lot did not come back"
shown alpha 5CG8301XYZ "EliteBook 840 Guivarch" || fail "the model did not come back"
wait_for 60 "alpha goes on" field_is alpha quarantine false

say "a partner that types the code of the delivery note means the lot of alpha"
trac beta record --quiet received serial=5CG8308AB1 maker=HP origin=external donor_type=company \
	lot="$other"
wait_for 60 "alpha has the device in its lot" prints 5CG8308AB1 trac alpha lot "tri Guivarch"
logs_without tregarantec

say "what is erased is known by its code only"
trac alpha erase --name quelennec --yes >"$WORK/out" || fail "$(cat "$WORK/out")"
if grep -rqsi quelennec "$WORK/alpha"; then fail "the file of texts still has it"; fi
if grep -qi quelennec <(trac alpha stock); then fail "tracd still knows it"; fi
check_all
