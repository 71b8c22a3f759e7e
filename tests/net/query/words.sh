#!/usr/bin/env bash
# Devices are found by maker, model, donor and lot, from what is held here; the words go to no hub.
# Notes on a device stay at the workshop.
# area: query
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming not_arrived
export COLUMNS=100

make_authority
make_node workshop alpha --commune 31254
start alpha

record() { trac alpha record --quiet "$@" commune=31555 date=2026-03-01T10:00:00Z; }
record received serial=5CGWORDS01 maker=HP donor=mairie-31 lot=DON-2026-11 origin=external \
	donor_type=local_authority device_type=laptop
record identified serial=5CGWORDS01 maker=HP device_type=laptop brand=HP model='EliteBook 840 G5'
record received serial=PF2WORDS01 maker=LENOVO donor=21310555400017 lot=ETE-26 origin=external \
	donor_type=local_authority device_type=laptop model='ThinkPad T480'

# finds SERIAL WORDS: trac search lists that device, with what it is, and no other
finds() {
	trac alpha search "$2" >"$WORK/out" || fail "search $2: nothing"
	grep -q "^$1  LAPTOP" "$WORK/out" || fail "search $2: $(cat "$WORK/out")"
	[ "$(grep -c LAPTOP "$WORK/out")" = 1 ] || fail "search $2: more than one: $(cat "$WORK/out")"
}

say "by maker, model, donor and lot, in any case and order"
finds 5CGWORDS01 hp
finds 5CGWORDS01 elitebook
finds 5CGWORDS01 '840 elite'
finds 5CGWORDS01 Mairie
finds 5CGWORDS01 don-2026
finds PF2WORDS01 'lenovo thinkpad'
finds PF2WORDS01 T480
finds PF2WORDS01 213105554
finds PF2WORDS01 été
if trac alpha search 'elitebook t480' >"$WORK/out" 2>&1; then fail "$(cat "$WORK/out")"; fi
if trac alpha search pad >"$WORK/out" 2>&1; then fail "in the middle of a word: $(cat "$WORK/out")"; fi
grep -q '"devices": \[$' <(trac alpha search thinkpad --json) || fail "not for programs"

say "a person who gave something, by the name that stands in the address book only"
record received serial=5CGWORDS05 maker=DELL donor='Aline Durand' origin=external \
	donor_type=individual device_type=laptop 2>/dev/null
finds 5CGWORDS05 'durand aline'

say "a recipient, until the hand-over is undone"
record made_available serial=5CGWORDS05 maker=DELL mode=donation recipient_type=final_user \
	public=low_income department=31 person='Samira Benali' 2>/dev/null
says '5CGWORDS05' trac alpha search benali
assert_json '.recipients == ["5CGWORDS05"]' trac alpha search 'Benali Samira' --json
exits 0 trac alpha undo 5CGWORDS05
exits 1 trac alpha search benali

say "trac show proposes it"
if trac alpha show thinkpad >"$WORK/out" 2>&1; then fail "words are no identifier"; fi
grep -q 'trac show PF2WORDS01' "$WORK/out" || fail "$(cat "$WORK/out")"

say "a word in the typed texts of over 1,024 events is also found in other kinds of events"
for n in {1000..2030}; do
	printf '{"kind": "received", "serial": "5CG800%s", "maker": "HP", %s}\n' "$n" \
		'"origin": "external", "donor_type": "school", "model": "T480 Aminata"'
done | trac alpha record -q - &>/dev/null
trac alpha record -q identified serial=5CG8009001 maker=HP device_type=laptop \
	model='X270 Aminata Guivarch' &>/dev/null
assert_json '.devices == ["5CG8009001"]' trac alpha search 'aminata x270' --json
trac alpha record -q stocked serial=5CG8009002 maker='Dell Aminata' place=shop &>/dev/null
assert_json '.devices == ["5CG8009002"]' trac alpha search 'aminata dell' --json

say "a note on a device: added, shown with it, found by any of its numbers, taken away"
trac alpha note 5cgwords01 "écran rayé," clé au bureau >"$WORK/out"
trac alpha note 5CGWORDS01 second >"$WORK/out"
grep -q '1 .*écran rayé, clé au bureau' "$WORK/out" || fail "$(cat "$WORK/out")"
grep -q 'écran rayé' <(trac alpha show 5CGWORDS01) || fail "not shown with the device"
grep -q 'écran rayé' <(trac alpha show 5CGWORDS01 --json) || fail "not for programs"
if grep -q 'écran' <(trac alpha show PF2WORDS01); then fail "shown with another device"; fi
trac alpha note 5CGWORDS01 --remove 2 >"$WORK/out"
if grep -q second "$WORK/out"; then fail "the note is still there"; fi
if trac alpha note 5CGWORDS01 --remove 7 >"$WORK/out" 2>&1; then fail "there is no note 7"; fi
if trac alpha note 5CGWORDS99 lost >"$WORK/out" 2>&1; then fail "a note on no device"; fi

say "the column Observations of a list becomes notes, once"
printf '%s\n' 'N° de série;Marque;Modèle;Type;Date de réception;Observations' \
	'5CGWORDS03;HP;ProBook;portable;12/11/2026;appartenait à Jean Dupont' \
	'5CGWORDS04;HP;ProBook;portable;12/11/2026;' >"$WORK/list.csv"
printf '%s\n' kind=received donor_type=company >"$WORK/map"
for _ in first again; do trac alpha import --map "$WORK/map" "$WORK/list.csv" >/dev/null; done
[ "$(trac alpha note 5CGWORDS03 --json | grep -c Dupont)" = 1 ] || fail "$(trac alpha note 5CGWORDS03)"

say "no event has them, and no other node"
grep -qa 5CGWORDS03 "$WORK/alpha/store/data.mdb" || fail "this is not where events are"
if grep -rqa 'Dupont\|rayé' "$WORK/alpha/store"; then fail "a note stands in the log"; fi
if grep -rqa 'Dupont\|écran rayé' "$WORK/authority"; then fail "a note has left the workshop"; fi

say "they are in the backup, and come back with it"
printf 'a long passphrase\n' >"$WORK/pass"
trac alpha backup --keys --passphrase-file "$WORK/pass" "$WORK/saved" >/dev/null
stop alpha
trac back restore --from "$WORK/saved" --passphrase-file "$WORK/pass" >/dev/null
grep -q Dupont "$WORK/back/bench/private.db" || fail "the notes are not in the backup"

check_all
