#!/usr/bin/env bash
# A workshop erases a name that it gave to a lot and a label. Five nodes drop it from their files:
# one was offline meanwhile, and the author itself comes back from an old backup. Proofs of before
# and after verify, no verdict changes, and a node that joins later gets the log as it is then. What
# cannot be erased is told.
# area: privacy
# cost: waiting sanitized
. "$(dirname "$0")/../begin.bash"
confirming never_received repeated still_away

NAME=Kowalczyk
NODES=(authority lille lyon alpha beta)

# hub NAME: a hub that listens
hub() {
	next_port
	make_node hub "$1" --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
	start "$1"
}
record() { trac alpha record --quiet --no-names "$@" date=2025-03-05T10:00:00Z commune=59350; }
# has_name NODE: whether any file of its home has the name
has_name() { grep -rqsia "${2-$NAME}" "$WORK/$1"; }
silent() { ! has_name "$@"; }
# tells NODE IDENT WORDS: whether trac show has them
tells() { grep -q "$3" <(trac "$1" show "$2" --json); }
verdicts() { trac beta show 5CG8ERASE1 --json | grep -E '"(rule|verdict|reason)"'; }
genuine() { "$BIN/trac" verify "$1" --authority "$VKEY" | grep -q "genuine"; }
cleared() { trac alpha erase --status | grep -q "All members have confirmed"; }

say "five nodes know a device whose lot and label are a person's name"
make_authority
hub lille
hub lyon
make_node workshop alpha --commune 59350
start alpha
make_node workshop beta --commune 59350 --http 127.0.0.1:0
keep_all_logs beta
start beta
record received serial=5CG8ERASE1 maker=HP label="PC-$NAME" origin=external donor_type=company \
	device_type=laptop lot="$NAME"
record data_erased label="PC-$NAME" medium.serial=S4XNAME1 medium.type=ssd level=purge \
	technique=ata_secure_erase tool=nwipe verification=full result=failure lot="$NAME"
echo "rendu par $NAME" >"$WORK/note.txt"
record received serial=5CG8OTHER2 maker=HP origin=external donor_type=school device_type=laptop \
	attachment="$WORK/note.txt"
rm "$WORK/note.txt"
for node in "${NODES[@]}"; do
	wait_for 20 "$node holds all" field_is "$node" entries 3
	has_name "$node" || fail "$node has no name to erase"
done
verdicts >"$WORK/before.txt"
trac beta show 5CG8ERASE1 --proof "$WORK/before" >/dev/null
site=$WORK/site/fne.example/alpha
trac beta log export "$WORK/site" --log alpha >/dev/null
mkdir "$WORK/kept"
trac alpha backup "$WORK/kept/saved" >/dev/null
cp -a "$WORK/alpha/keys" "$WORK/kept/keys"

say "nothing goes by halves, or without a question"
refused 77 "alpha/1 also contains it" trac alpha erase alpha/0 --name "$NAME" --yes
refused 1 "does not contain" trac alpha erase alpha/2 --name "$NAME" --yes
refused 65 "not an event of this node" trac beta erase alpha/0 --name "$NAME" --yes
refused 64 "add --yes" trac alpha erase --name "$NAME" </dev/null
field_is alpha entries 3 || fail "something was recorded"

say "the name goes, while one node is off"
stop beta
trac alpha erase --yes <<<"$NAME" >/dev/null
for node in authority lille lyon alpha; do
	wait_for 60 "$node has the name in no file" silent "$node"
done
holders_are() { [ "$(trac alpha erase --status | sed -n 's/^  \([a-z]*\) (.*/\1/p' | xargs)" = "$1" ]; }
wait_for 30 "all but one have said so" holders_are beta
start beta
wait_for 60 "beta has the name in no file" silent beta
wait_for 60 "all have said so" cleared

say "no verdict changes, and proofs of before and after verify"
verdicts | diff "$WORK/before.txt" - || fail "a verdict has changed"
tells beta alpha/0 '"result": "failure"' || tells beta alpha/1 '"result": "failure"' ||
	fail "the failed wipe is gone"
trac beta show 5CG8ERASE1 --proof "$WORK/after" >/dev/null
genuine "$WORK/before" || fail "a proof of before does not verify"
genuine "$WORK/after" || fail "a proof of after does not verify"
grep -qa "$NAME" "$WORK/before" || fail "the old proof is not as it was"
grep -q "To do: .*was erased on $(date +%F)" <(trac beta verify "$WORK/before") ||
	fail "nobody says that the old proof has a name: $(trac beta verify "$WORK/before")"
if grep "was erased on" <(trac beta verify "$WORK/after"); then fail "the new one is called old"; fi
if grep -qai "$NAME" "$WORK/after"; then fail "a new proof has the name"; fi

say "a log of files verifies, too, and those who need each entry are told"
trac beta log export "$WORK/site" --log alpha >/dev/null
if grep -rqai "$NAME" "$WORK/site"; then fail "an export has the name"; fi
[ ! -e "$site/tile/entries/000.p/3" ] || fail "the old entries are still there"
"$BIN/trac" verify -k "$site/log.vkey" "$site" >/dev/null || fail "the export does not verify"
logs=http://127.0.0.1:$(field beta http_port)/logs/alpha
size=$(sed -n 2p <(curl -s "$logs/checkpoint"))
curl -s "$logs/tile/entries/000.p/$size" | grep -q "was redacted" || fail "entries are served"
curl -s "$logs/tile/kept/000.p/$size" | cmp - "$site/tile/kept/000.p/$size" ||
	fail "what is kept differs over HTTP"

say "who had a proof of before is told that nothing is left out, also after another erasure"
trac alpha erase --yes <<<nwipe >/dev/null
wait_for 60 "beta has the tool in no file" silent beta nwipe
trac beta show 5CG8ERASE1 --proof "$WORK/twice" >/dev/null
grep -q "This file is genuine" <(trac beta verify "$WORK/twice" --known "$WORK/before") ||
	fail "it is called incomplete"

say "a new export removes the second name from the tiles of the earlier ones"
grep -rqa nwipe "$site" || fail "the earlier export has no second name"
trac beta log export "$WORK/site" --log alpha >/dev/null
if grep -rla nwipe "$site"; then fail "the export still has the second name"; fi
"$BIN/trac" verify -k "$site/log.vkey" "$site" >/dev/null || fail "the export does not verify"
kept=("$site"/tile/kept/000.p/*)
echo nwipe >>"${kept[0]}"   # stands for a tile of the same width from before the redaction
trac beta log export "$WORK/site" --log alpha >/dev/null
if grep -rla nwipe "$site"; then fail "an outdated tile was not replaced"; fi
assert_json '.logs[0].written == 0' trac beta log export "$WORK/site" --log alpha --json

say "the author comes back from an old backup"
stop alpha
rm -r "$WORK/alpha"
trac alpha restore --from "$WORK/kept/saved" --keys "$WORK/kept/keys" >/dev/null
has_name alpha || fail "the backup has no name to erase"
start alpha
wait_for 60 "it has its log again" field_is alpha quarantine false
wait_for 60 "it has the name in no file" silent alpha

say "a recipient goes, but who has a device stays known"
record weee_handed_over serial=5CG8OTHER2 maker=HP waste_code=160214 weight_grams=1900 \
	recipient=ferraille-kerambrun
record transfer_sent serial=5CG8OTHER3 maker=HP recipient=beta nature=ownership lot=beta-kerambrun
erased() { trac alpha erase --yes <<<kerambrun >/dev/null; }
wait_for 30 "the recipient goes" erased
grep -q '"x-' <(trac alpha show 5CG8OTHER2 --json) || fail "it names who took it"
for node in authority lille lyon alpha beta; do
	wait_for 60 "$node has the recipient in no file" silent "$node" kerambrun
done
refused 1 "no event of this node contains" trac alpha erase --yes <<<beta

say "what stays is told: a contact, a title"
sed -i '/^contact/d; /^title/d; 1i contact = "Nolwenn Garlantezec"\ntitle = "Chez Garlantezec"' \
	"$WORK/alpha/tracd.conf"
trac alpha reload >/dev/null
exits 1 trac alpha erase --name garlantezec --yes
for text in "list of members. It cannot be erased there" "Change that line, then run trac reload"; do
	grep -qF "$text" "$WORK/out" || fail "no \"$text\" in: $(<"$WORK/out")"
done
receive alpha 5CG8OTHER3
contacted() { grep -qa "$1" <(trac lille show 5CG8OTHER3 --proof /dev/stdout); }
wait_for 20 "the contact is published" contacted Garlantezec
sed -i '/^contact/d' "$WORK/alpha/tracd.conf"
trac alpha reload | grep -q contact && fail "the contact waits for the next start"
receive alpha 5CG8OTHER3
gone() { ! contacted Garlantezec; }
wait_for 20 "the contact goes with the next event" gone

say "what was typed stays at the workshop, which tells a person who asks, and lets it go"
trac alpha record --quiet received serial=5CG8OTHER4 maker=HP origin=external donor_type=school \
	device_type=laptop lot="don Zielinski"
asks() { grep -qi "$1" <(trac alpha privacy person --json <<<zielinski); }
asks "don Zielinski" || fail "the text is not told"
asks 5CG8OTHER4 || fail "the event with its code is not told"
trac alpha erase --yes <<<zielinski >/dev/null
if asks "don Zielinski" || has_name alpha zielinski; then fail "it is still there"; fi
silence() { grep -q "No event, note, list" <(trac alpha privacy person <<<"$1"); }
wait_for 30 "a person is told that there is nothing" silence nobody-at-all

say "a new node gets the log as it is"
make_node workshop gamma --commune 59350
keep_all_logs gamma
start gamma
wait_for 30 "it has all" tells gamma 5CG8ERASE1 '"data": "failed"'
silent gamma || fail "the name came to a new node"
check_all
