#!/usr/bin/env bash
# No personal data in logs: texts with such data are refused, beneficiaries are
# recorded as commitments whose keys can be destroyed, and files go only to
# members chosen by their owner, encrypted so that hubs cannot read them.
# area: attachments
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming never_received not_arrived already_gone foreign_asset_tag repeated

given() {
	trac alpha record --kind made_available serial=5CG8301XYZ maker=HP mode=donation \
		recipient_type=final_user public=low_income department=31 "$@"
}

make_authority
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT" --commune 59350
hub_port=$PORT
start lille
hub="$(field lille link_key)@127.0.0.1:$hub_port"
make_node workshop alpha --commune 31555 --peer "$hub"
make_node workshop beta --commune 59350 --peer "$hub"
make_node workshop gamma --commune 59350 --peer "$hub"
for name in alpha beta gamma; do start "$name"; done
knows_members() { [ "$(trac "$1" members --json | grep -c '"name"')" = 5 ]; }
for name in alpha beta gamma; do wait_for 20 "$name knows all" knows_members "$name"; done

say "a name is recorded as a code, and a title has no telephone number"
audited=(--kind audited serial=5CG8301XYZ maker=HP decision=reuse)
trac alpha record --quiet "${audited[@]}" operator=tech-2 lot=labege-2026-03
named() {
	trac "delta-$1" init workshop --authority "$VKEY" --name "delta-$1" --peer "$JOIN" \
		--title "$2"
}
refused 65 "telephone" named b "Atelier du Lac 05 61 00 00 00"
named c "Atelier Été & Réemploi" >/dev/null
# also if the settings were edited by hand
sed -i 's/^title.*/title = "Lac 05 61 00 00 00"/' "$WORK/delta-c/tracd.conf"
trac delta-c member request -o "$WORK/delta-c/request" --quiet
refused 65 "telephone" trac authority member admit "$WORK/delta-c/request"

say "a beneficiary is a commitment, other at each event"
given beneficiary=new >"$WORK/new"
token=$(sed -n 's/^beneficiary: \([0-9a-f]\{32\}\) .*/\1/p' "$WORK/new")
[ -n "$token" ] || fail "no token: $(cat "$WORK/new")"
trac alpha record --quiet --kind training_given people=1 minutes=60 type=first_steps \
	frame=at_delivery "beneficiary=$token"
trac alpha beneficiary "$token" >"$WORK/tied"
[ "$(cat "$WORK/tied")" = "alpha/1
alpha/2" ] || fail "tied to the token: $(cat "$WORK/tied")"
trac alpha beneficiary "$token" --json | sed -n 's/.*"commitment": "\(.*\)"/\1/p' >"$WORK/commitments"
[ "$(sort -u "$WORK/commitments" | wc -l)" = 2 ] || fail "two events share a commitment"
refused 65 "only made_available and training_given" trac alpha record "${audited[@]}" beneficiary=new
refused 1 "is unknown here" given beneficiary=00112233445566778899aabbccddeeff
[ "$(find "$WORK/alpha/private" -type f -perm 0600 | wc -l)" = 2 ] || fail "the keys: 0600"
if grep -rqs "$token" "$WORK"/*/store "$WORK"/*/private "$WORK"/*/tracd.log; then
	fail "the token stands on a disk"
fi
refused 65 "this node did not generate" given \
	"commitment=$(printf 'Aline Durand' | sha256sum | cut -d' ' -f1)"

say "it is the same again for an event that is sent again"
line='{"kind":"training_given","people":1,"minutes":5,"type":"first_steps","frame":"follow_up"'
line+=',"date":"2026-03-02","id":"00112233445566778899aabbccddeeff","beneficiary":"'"$token"'"}'
for _ in 1 2; do echo "$line" | trac alpha record - --quiet; done
[ "$(trac alpha beneficiary "$token" | wc -l)" = 3 ] || fail "one event has two keys"

say "forgetting destroys the keys, also past a restart, and every proof still verifies"
wait_for 20 "beta holds all" field_is beta entries 4
trac beta show 5CG8301XYZ --json --proof "$WORK/before" >"$WORK/show-before"
if grep -f "$WORK/commitments" "$WORK/show-before"; then fail "a commitment has left the workshop"; fi
trac alpha forget "$token" >/dev/null
[ -z "$(ls "$WORK/alpha/private")" ] || fail "keys are left"
stop alpha
start alpha
refused 1 "is unknown here" trac alpha beneficiary "$token"
refused 1 "is unknown here" trac alpha forget "$token"
wait_for 20 "beta holds the removal" field_is beta entries "$(field alpha own_size)"
trac beta show 5CG8301XYZ --json --proof "$WORK/after" >"$WORK/show-after"
# A hub may add cosignatures at any time, and attests each bundle anew. trac verify fails if the
# attestation lists a missing event. The log has grown by the record of the removal.
for bundle in before after; do
	"$BIN/trac" verify "$WORK/$bundle" --authority "$VKEY" --json |
		jq 'del(.made, .vouched, .attestation, (.. | .tree_size?))' \
			>"$WORK/verified-$bundle" || fail "$bundle does not verify"
done
diff "$WORK/verified-before" "$WORK/verified-after" || fail "what is proved has changed"

say "a file is kept by its hash, and cited"
marker=plain-text-that-no-hub-may-read
{ printf '%s\n' "$marker"; head -c 700000 /dev/urandom; } >"$WORK/report.pdf"
hash=$(sha256sum "$WORK/report.pdf" | cut -d' ' -f1)
trac alpha record "${audited[@]}" "attachment=$WORK/report.pdf" 2>"$WORK/said" >/dev/null
grep 'attach --delete' "$WORK/said" >/dev/null || fail "nobody is told that the file names people"
grep -q "\"sha256\": \"$hash\"" <(trac alpha show 5CG8301XYZ --json) || fail "no file is shown"
[ "$(trac alpha attach "$WORK/report.pdf")" = "$hash:700032:application/pdf" ] ||
	fail "attach says something else"
trac alpha attach --get "$hash" "$WORK/back"
cmp "$WORK/report.pdf" "$WORK/back"
refused 65 "empty" trac alpha attach /dev/null
refused 1 "not a member" trac alpha attach --share "$hash" nobody
[ "$(find "$WORK/alpha/attachments" -type f -perm 0600 | wc -l)" = 1 ] || fail "one file, 0600"

say "who is not named is refused, and learns nothing"
wait_for 20 "alpha reaches the hub" sh -c "'$BIN/trac' --home '$WORK/alpha' peers | grep -q lille"
refused 77 "does not share" trac beta attach --fetch "$hash" alpha --wait 20
other=$(printf 'no such file' | sha256sum | cut -d' ' -f1)
refused 77 "does not share" trac beta attach --fetch "$other" alpha --wait 20

say "who is named gets it over the hub"
trac alpha attach --quiet --share "$hash" beta
trac beta attach --quiet --fetch "$hash" alpha --wait 30
trac beta attach --get "$hash" "$WORK/fetched"
cmp "$WORK/report.pdf" "$WORK/fetched"
refused 77 "does not share" trac gamma attach --fetch "$hash" alpha --wait 20
if grep -rqs "$marker" "$WORK/lille" "$WORK/gamma"; then fail "the hub holds the plain text"; fi

say "withdrawn is refused; absent is told"
rm "$WORK/beta/attachments/$hash"
trac alpha attach --quiet --withdraw "$hash" beta
refused 77 "does not share" trac beta attach --fetch "$hash" alpha --wait 20
stop alpha
refused 77 "not connected to any of this node's hubs" trac beta attach --fetch "$hash" alpha --wait 20
refused 1 "not a member" trac beta attach --fetch "$hash" nobody
say "a sticker that may be a name leaves once somebody says that it is none"
sticker=(--kind audited scope=21310555400017 decision=reuse)
trac beta record --quiet "${sticker[@]}" asset_tag=NCHERIF
trac beta record --quiet --no-names "${sticker[@]}" label=QUINT-PC04
trac beta record --quiet --no-names received serial=5CG8301XYQ maker=HP origin=network \
	model="HP Quintal"
printf '%s\n' kind=received origin=external donor_type=local_authority donor=21310555400017 \
	date=2026-03-02 >"$WORK/map"
cat >"$WORK/l.csv" <<-'END'
	N° de série;Marque;N° inventaire
	5CG8301XYA;HP;MDURAND
	5CG8301XYB;HP;M-12
END
list() { trac beta import --json --map "$WORK/map" "$@" "$WORK/l.csv" </dev/null >"$WORK/out"; }
list
sed -i 's/MDURAND/BLAGNAC-PC03/; s/XY/XZ/' "$WORK/l.csv"
list --no-names
list
field_is beta own_size 7 || fail "a list is recorded twice, or not"
wait_for 20 "the hub has all" sh -c "'$BIN/trac' --home '$WORK/lille' show 5CG8301XZB"
trac lille show QUINT-PC04 >/dev/null || fail "the sticker did not leave"
grep -q "HP Quintal" <(trac lille show 5CG8301XYQ --json) || fail "the model did not leave"
for name in NCHERIF MDURAND BLAGNAC-PC03; do
	if grep -rqi "$name" "$WORK"/{alpha,lille}; then fail "$name left"; fi
done

say "each entry has a salt, without which its hash would give away what can be guessed"
trac alpha log export "$WORK/site" --log alpha >/dev/null
/usr/bin/python3 - "$WORK/site" <<-'END' || fail "an entry of alpha has no salt of its own"
	import pathlib, sys
	salts = []
	for tile in pathlib.Path(sys.argv[1]).rglob('entries/**/*'):
	    data = tile.read_bytes() if tile.is_file() else b''
	    while data:
	        size = int.from_bytes(data[:2], 'big')
	        entry, data = data[2:2 + size], data[2 + size:]
	        assert entry[-18:-15] == b'\x5a\x10\x05', entry  # The last byte is GREETING_LEVEL.
	        salts.append(entry[-15:])
	assert len(salts) > 3 and len(set(salts)) == len(salts), salts
END
check_all
