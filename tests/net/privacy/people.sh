#!/usr/bin/env bash
# Names of people stay at their workshop: events have codes, the address book says whose they
# are, and comes back from a backup.
# area: privacy
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming not_arrived already_gone repeated

# said NAME WORDS: trac show says these words of the device at that node
said() { grep -qF -- "$2" <(trac "$1" show --detail 5CG8301XYZ | tr -s ' \n' ' '); }

make_authority
for name in alpha beta; do
	make_node workshop "$name" --commune 31555
	keep_all_logs "$name"
	start "$name"
done
joined alpha

say "a surname alone becomes a code, the same each time, whatever the spelling"
audited=(--kind audited serial=5CG8301XYZ maker=HP decision=reuse)
trac alpha record "${audited[@]}" operator=chérif >"$WORK/out" 2>&1
code=$(sed -n 's/.*do not see the name "chérif": events show the code \(p-[0-9]*\).*/\1/p' "$WORK/out")
[ "$code" ] || fail "no code is told: $(cat "$WORK/out")"
trac alpha record --quiet "${audited[@]}" operator=CHERIF
trac alpha show 5CG8301XYZ --json >"$WORK/shown"
[ "$(grep -c "\"operator\": \"$code\"" "$WORK/shown")" = 2 ] || fail "one person has two codes"

say "who worked, carried, gave, stood by or referred is named at home only"
trac alpha record --quiet "${audited[@]}" operator="Kowalczyk Aline"
device=(serial=5CG8301XYZ maker=HP)
trac alpha record --quiet received "${device[@]}" origin=external donor_type=individual \
	donor="Mme Ngoma"
trac alpha record --quiet transfer_sent "${device[@]}" recipient=beta nature=possession \
	carrier=Weissenburger
trac alpha record --quiet medium_destroyed "${device[@]}" medium.type=hdd \
	method=shredding result=success witness_role="Mr Okonkwo"
trac alpha record --quiet made_available "${device[@]}" mode=donation department=31 \
	recipient_type=final_user public=low_income \
	prescriber_type=digital_adviser
trac alpha people --add Zabulon >/dev/null
wait_for 20 "beta has all" field_is beta entries 7
for name in Kowalczyk Ngoma Weissenburger Okonkwo; do
	grep -q '^p-[0-9]\{6\}  ' <(trac alpha people "$name") || fail "$name is not in the book"
	said alpha "$name" || fail "alpha does not show who $name is"
	if said beta "$name"; then fail "beta knows $name"; fi
done
for name in chérif CHERIF Kowalczyk Ngoma Weissenburger Okonkwo Zabulon; do
	if grep -rqsi "$name" "$WORK"/{alpha,beta,authority}/{store,tracd.log}; then fail "$name left"; fi
	if grep -qi "$name" <(trac alpha show 5CG8301XYZ --json); then fail "JSON has $name"; fi
done

say "roles, structures and numbers stay what they are, also one that a person vouches for"
assert_json '.role == "Dachser"' trac alpha people --role Dachser --json
trac alpha record --quiet "${audited[@]}" operator=tech-2
trac alpha record --quiet transfer_sent "${device[@]}" recipient=beta nature=possession \
	carrier=Dachser
trac alpha record --quiet received "${device[@]}" origin=external donor_type=company \
	donor=21310555400017
trac alpha show 5CG8301XYZ --json >"$WORK/shown"
for word in tech-2 Dachser 21310555400017; do
	grep -q "\"$word\"" "$WORK/shown" || fail "$word is no longer said"
done
refused 65 "decision" trac alpha record --kind audited serial=5CG8301XYZ operator=Vandenberghe
refused 1 "called" trac alpha people Vandenberghe

say "the book is in the backup, and comes back; who is taken out is gone"
trac alpha people --remove Zabulon --quiet
refused 1 "called" trac alpha people Zabulon
trac alpha backup "$WORK/saved" --quiet
if grep -rqs Zabulon "$WORK/saved"; then fail "the backup has who was taken out"; fi
stop alpha
mkdir "$WORK/keys"
cp -r "$WORK/alpha/keys" "$WORK/keys/"
rm -r "$WORK/alpha"
trac alpha restore --from "$WORK/saved" --keys "$WORK/keys/keys" --quiet
[ "$(trac alpha people "$code")" = "$code  chérif" ] || fail "the book did not come back"
start alpha
[ "$(trac alpha people --add Chérif)" = "$code" ] || fail "tracd has another book"
check_all
