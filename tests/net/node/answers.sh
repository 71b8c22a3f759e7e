#!/usr/bin/env bash
# What people see first, on a terminal of 100 columns in French and English: does this node work,
# is all sent, does it need me? A session with the scanner, from the van to the customer.
# area: node
# cost: waiting
. "$(dirname "$0")/../begin.bash"

# seen NAME COMMAND: what a terminal shows of trac for that node; in French with FRENCH=1
seen() {
	LANGUAGE=${FRENCH:+fr} NO_COLOR=1 TRAC_PAGER='' \
		script -qec "stty cols 100 rows 50; $BIN/trac --home $WORK/$1 $2" /dev/null \
		</dev/null | tr -d '\r' >"$WORK/seen"
	if grep -qE '^.{101}' "$WORK/seen"; then fail "wider than the terminal: $(cat "$WORK/seen")"; fi
}
# begins_with LINES TEXT: the text stands in the first lines of what was seen
begins_with() { grep -q -- "$2" <(head -n "$1" "$WORK/seen") || fail "not seen: $2; but: $(cat "$WORK/seen")"; }
delivered() { field_is "$1" delivered "$2"; }

make_authority
make_node workshop alpha --commune 31555
start alpha
wait_for 20 "alpha is linked" field_is alpha links 1

say "the scanner, in French"
printf '%s\n' 5CG8123ABD HP 1 '' 1 '' portable 5CG8123ABD 2 '' HP 840 S4EUNX0M715 '' 256 \
	5CG8123ABD 3 1 '' 5CG8123ABD 8 4 S4EUNX0M715 1 '' 3 1 5CG8123ABD 5 0 5CG8123ABD 6 6 \
	5CG8123ABD 7 '' 5CG8123ABD 8 'vente solidaire' 120 '' 'ménage modeste' '' '' quitter |
	LANGUAGE=fr trac alpha scan >"$WORK/scan" || fail "$(cat "$WORK/scan")"
said() { grep -q -- "$1" "$WORK/scan" || fail "not said: $1; but: $(cat "$WORK/scan")"; }
said "jamais effacé"
said 'effacement (S4EUNX0M715, .*réécriture, inconnu, complète, réussi)'
said 'déclaré reconditionné (6.mois)'
said 'appareil remis (vente solidaire, 120,00.€, bénéficiaire, ménage modeste, 31)'
said '8 événements enregistrés'
field_is alpha alarms 0 || fail "a wiped device is an alarm"

say "a node that is well"
wait_for 60 "another node holds all" delivered alpha 8
seen alpha status
begins_with 1 'alpha is running and connected to 1 other node'
begins_with 2 'Everything has been sent: 8 events'
begins_with 3 '1 hand-over waits for a total'
begins_with 5 'Nothing needs you'
FRENCH=1 seen alpha status
begins_with 1 'alpha fonctionne et est connecté à 1 autre nœud'
begins_with 2 'Tout est envoyé.: 8 événements'
FRENCH=1 seen alpha 'status --detail'
begins_with 11 'clé de liaison'
FRENCH=1 seen alpha peers
begins_with 2 '^authority'

say "a node that is no member yet"
trac beta init workshop --authority "$VKEY" --name beta --peer "$JOIN" >/dev/null
saved beta
start beta
receive beta 5CG8123ABE
FRENCH=1 seen beta status
begins_with 1 "^! ce nœud n'est pas encore membre"
begins_with 5 "1 événement attend d'être envoyé"

say "a lot of which one device is missing, and one that left with its data"
trac alpha record --quiet --kind donation_announced lot=MAIRIE-7 donor_type=state count=2 \
	types=laptop:2 announced=serial:CZC0001A:HP,serial:CZC0002A:HP
trac alpha record --quiet --kind received serial=CZC0001A maker=HP lot=MAIRIE-7 origin=external \
	donor_type=state device_type=laptop
trac alpha record --quiet identified serial=CZC0001A maker=HP device_type=laptop medium=S4EU1:ssd
trac alpha record --quiet made_available serial=CZC0001A maker=HP mode=donation \
	recipient_type=final_user public=everyone department=31
FRENCH=1 seen alpha 'lot mairie-7'
begins_with 1 '^! Il manque 1 appareil annoncé'
begins_with 2 'annoncés.: 2, arrivés.: 1'
wait_for 20 "the alarm is found" field_is alpha alarms 1
FRENCH=1 seen alpha status
begins_with 1 '^! 1 appareil est parti sans preuve que ses données'

say "alone, with events that wait"
wait_for 60 "another node holds all" delivered alpha 12
stop authority
wait_for 20 "the link is down" field_is alpha links 0
receive alpha 5CG8123ABF
FRENCH=1 seen alpha status
begins_with 4 "n'est connecté à aucun autre nœud"
begins_with 6 "1 événement attend d'être envoyé. L'envoi se fera à la prochaine connexion"
# the next attempt finds nobody
nobody_there() { FRENCH=1 seen alpha peers && grep -q "rien n'y écoute" "$WORK/seen"; }
wait_for 30 "alpha tried again" nobody_there
begins_with 2 "^authority .*rien n'y écoute"

say "words in the language of the session"
for words in 'en external, network' 'fr donateur, autre atelier'; do
	if LANGUAGE=${words%% *} trac alpha record received serial=X1234567 \
		maker=HP origin=lune 2>"$WORK/scan"; then fail "the moon is accepted"; fi
	said "${words#* }"
done
trac gamma init Atelier --authority "$VKEY" --name gamma >/dev/null || fail "« atelier » is refused"

say "trac alone"
# shellcheck disable=SC2016  # the shell on the terminal expands it
FRENCH=1 seen alpha '; echo code $?'
begins_with 7 'web .*navigateur'
grep -q '^code 64' "$WORK/seen" || fail "another exit code: $(cat "$WORK/seen")"
check_all
