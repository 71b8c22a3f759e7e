#!/usr/bin/env bash
# Values as people type them, at each door: record, lists and scan agree on what they
# mean, and what can be read in two ways is refused before anything is recorded.
# area: record
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
confirming never_received not_arrived
export TZ=UTC

make_authority
make_node workshop alpha --commune 31555
start alpha

# history_has SERIAL WORDS: trac show must print the words
history_has() {
	trac alpha show --detail "$1" | tr '\n' ' ' | tr -s ' ' >"$WORK/out"   # as one line
	grep -qF -- "$2" "$WORK/out" || fail "show $1 has no \"$2\": $(head -c 2000 "$WORK/out")"
}
# is_invalid WORDS COMMAND...: exits with 65 and says the words
is_invalid() {
	local words=$1 got=0
	shift
	trac alpha "$@" >"$WORK/out" 2>"$WORK/err" || got=$?
	[ "$got" = 65 ] || fail "trac $*: exit $got, not 65"
	grep -qF -- "$words" "$WORK/err" || fail "trac $*: \"$words\" is not in: $(cat "$WORK/err")"
}
list() { printf '%s\n' "$@" >"$WORK/list.csv"; }

say "dates"
n=0
for date in 14/02/2026 '14 février 2026' 2026-2-14 14/02/26 '2026-02-14 00:00:00'; do
	n=$((n + 1))
	list 'kind,date,serial,maker,place' "stocked,$date,PF0D000$n,Lenovo,shop"
	trac alpha import --quiet "$WORK/list.csv"
	history_has "PF0D000$n" '2026-02-14 12:00'
done
trac alpha record --quiet stocked serial=PF0D0009 maker=Lenovo place=boutique 'date=14/02/2026 9h30'
history_has PF0D0009 '2026-02-14 09:30'
is_invalid '2024 or 2026' record stocked serial=PF0D0010 maker=Lenovo place=shop date=24-02-26

say "amounts, words and codes"
sale=(made_available maker=Lenovo recipient_type=final_user public=modeste "mode=vente solidaire")
trac alpha record --quiet "${sale[@]}" serial=PF0P0001 price=20 department=2b
trac alpha record --quiet "${sale[@]}" serial=PF0P0002 'price_cents=20 €' department=1
trac alpha record --quiet "${sale[@]}" serial=PF0P0003 price_cents=2000 department=31
for n in 1 2 3; do history_has "PF0P000$n" '20.00 EUR'; done
history_has PF0P0001 'department: 2B'
history_has PF0P0002 'department: 01'
is_invalid 'Corsica' record "${sale[@]}" serial=PF0P0004 price=20 department=20
is_invalid 'the INSEE code of Rennes is 35238' record received serial=PF0P0004 maker=Lenovo \
	origin=externe donor_type=hôpital origin_commune=35000
trac alpha record --quiet identified serial=PF0P0001 maker=Lenovo device_type=écran \
	'memory=8 Go' medium.serial=S3Z9TYPED medium.type=SSD medium.capacity=256
history_has PF0P0001 '256 GB'

say "a list that mixes cents and euros"
size=$(field alpha own_size)
head=kind,date,serial,maker,mode,recipient_type,public,department,price_cents
row=made_available,2026-02-14
end=HP,solidarity_sale,final_user,everyone,31
list "$head" "$row,PF0M0001,$end,30" "$row,PF0M0002,$end,45" "$row,PF0M0003,$end,\"22,50\""
is_invalid 'line 2: price_cents is "30", which could mean euros or cents' import "$WORK/list.csv"
field_is alpha own_size "$((size + 1))" || fail "a doubtful price is recorded, or a clear one is not"
list "$head" "$row,PF0M0003,$end,\"22,50\"" "$row,PF0M0002,$end,45"
is_invalid 'line 3: price_cents is "45", which could mean' import "$WORK/list.csv"
field_is alpha own_size "$((size + 1))" || fail "a doubtful price is recorded"
list "$head" "$row,PF0M0004,$end,3000" "$row,PF0M0005,$end,0"
trac alpha import --quiet "$WORK/list.csv"
history_has PF0M0004 '30.00 EUR'

say "identifiers"
size=$(field alpha own_size)
for serial in PF0S7777 'N° PF0S7777' 'SN: PF0S7777' 'PF0S7777 (Lenovo)'; do
	trac alpha record --quiet stocked "serial=$serial" maker=Lenovo place=shop
done
[ "$(trac alpha show --detail PF0S7777 | grep -c 'put in stock')" = 4 ] || fail "one device became several"
for maker in HP 'HP ProBook 450' H.P. 'hp inc.'; do
	trac alpha record --quiet stocked serial=5CG7777XYZ "maker=$maker" place=shop
done
[ "$(trac alpha show --detail 5CG7777XYZ | grep -c 'put in stock')" = 4 ] || fail "one maker became several"
is_invalid 'identifies nothing' record stocked serial=illisible maker=HP place=shop
is_invalid 'spreadsheet' record stocked serial=4,57812E+11 maker=HP place=shop
is_invalid 'names several devices' record stocked 'serial=5CG8123ABC, 5CG8123ABD' place=shop
field_is alpha own_size "$((size + 8))" || fail "a refused identifier is recorded"

say "what is typed twice, or has no effect"
size=$(field alpha own_size)
cost=(cost_recorded item=collection tax_included=yes)
stock=(stocked serial=PF0T0001 maker=Lenovo place=shop)
is_invalid 'amount_cents is given twice, as "12" and "13"' record "${cost[@]}" amount=12 amount=13
is_invalid 'amount_cents is given twice' record "${cost[@]}" amount=12 amount_cents=1300
is_invalid 'kind is given twice' record "${stock[@]}" genre=audited
is_invalid 'check digit does not match' record received serial=PF0T0001 maker=Lenovo \
	origin=external donor_type=company donor=21310395500012
for options in '--except PF0T0001' '--lot L'; do
	got=0
	# shellcheck disable=SC2086  # an option and its value
	trac alpha record - $options </dev/null 2>"$WORK/err" || got=$?
	[ "$got" = 64 ] || fail "record - $options: exit $got, not 64"
done
field_is alpha own_size "$size" || fail "a refused event is recorded"

say "in French, what is named can be typed back"
french() { LANGUAGE=fr is_invalid "$@"; }
french 'origine « extern »' record reçu numéro_de_série=PF0T0001 origine=extern
french "de quel appareil s'agit-il" record reçu origine=réseau
french 'vouliez-vous dire numéro_de_série' record reçu numéro_de_seri=PF0T0001 origine=réseau
french 'annoncés.genre manque' record 'don annoncé' type_de_donateur=entreprise nombre=2 annoncés=
french '« origin »' record reçu numéro_de_série=PF0T0001 origine=réseau type=origin
french 'de 0,00' record 'coût enregistré' poste=collecte TTC=oui montant=99999999999999
trac alpha record --quiet 'données effacées' numéro_de_série=PF0T0001 fabricant=Lenovo \
	disque.type=SSD disque.numéro_de_série=S3Z9BACK niveau=approfondi \
	technique=réécriture outil=nwipe vérification=aucune résultat=réussi
history_has PF0T0001 'purge'

say "what people call a thing is taken for its word"
trac alpha record --quiet reçu numéro_de_série=PF0T0002 fabricant=LENOVO type='PC portable' \
	type_de_donateur=mairie donateur=21310555400017
history_has PF0T0002 'donor type: local authority'

say "verbs, too"
[[ $(trac alpha chercher PF0T0001) = *PF0T0001* ]] || fail "chercher is not search"
[[ $(trac alpha aide) = *'record what happened'* ]] || fail "aide is not help"

say "the scanner"
printf '%s\n' S5CG7777XYZ made_available made_available 'vente solidaire' 20 '' 1 '' '' quit |
	trac alpha scan >"$WORK/scan"
grep -q '20.00 EUR' "$WORK/scan" || fail "20 is not 20 euros: $(cat "$WORK/scan")"
history_has 5CG7777XYZ '20.00 EUR'
{
	printf '%s\n' 5CG7777XYZ audited audited choux réemploi '' '' quit |
		LC_ALL='' LC_MESSAGES=fr_FR.UTF-8 trac alpha scan >"$WORK/scan"
} 2>"$WORK/warnings"
grep -A1 'choux' "$WORK/scan" | grep -q '1.réemploi, 2.pièces, 3.DEEE' ||
	fail "the refusal does not name the French words: $(cat "$WORK/scan")"
check_all
