#!/usr/bin/env bash
# A kind that the mapping states wins over what the dates and statuses of a list suggest.
# area: import
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

kinds() { trac "$1" export events -q | jq -rs '[.[].kind] | unique | join(" ")'; }
# imports_as KIND TITLES CELLS: imports a row with these further columns at a new workshop
imports_as() {
	node=shop$((++count))
	trac $node init standalone --name $node --commune 31555 >/dev/null
	start $node
	printf '%s\n' "kind=$1" donor_type=company wipe_date=success sales=solidarity >"$WORK/map"
	printf '%s\n' "N° de série;Marque;Type;Date d'entrée;$2" \
		"5CG1000AA1;HP;portable;13/03/2021;$3" >"$WORK/list.csv"
	exits 0 trac $node import "$WORK/list.csv" --map "$WORK/map" --donor 21310555400017 </dev/null
}
count=0
for columns in 'Date de sortie;Statut=20/02/2026;Donné' 'Date effacement=20/02/2026' \
	'Date de sortie;Statut;Prix=20/02/2026;Vendu;80'; do
	imports_as received "${columns%=*}" "${columns#*=}"
	[ "$(kinds $node)" = received ] || fail "kind=received with $columns recorded: $(kinds $node)"
	imports_as history "${columns%=*}" "${columns#*=}"
	[[ $(kinds $node) =~ made_available|data_erased ]] ||
		fail "kind=history with $columns recorded only: $(kinds $node)"
done
check_all
