#!/usr/bin/env bash
# An optional cell never blocks an arrival, and a text without identifiers is not a list.
# area: import
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

make_authority
make_node workshop alpha --commune 31555
start alpha
printf '%s\n' kind=received origin=external donor_type=company >"$WORK/map"
# import LINE...: imports a file with these lines
import() {
	printf '%s\n' "$@" >"$WORK/list.txt"
	trac alpha import --map "$WORK/map" --date 2026-12-01 "$WORK/list.txt"
}

say "each optional column with unreadable cells is named once, and all rows arrive"
long=$(printf 'x%.0s' {1..200})
n=0
while IFS=';' read -r title cell; do
	n=$((n + 1))
	exits 0 import "N° de série;Marque;$title" "5CG8TSTA$n;HP;$cell" "5CG8TSTB$n;HP;$cell"
	[ "$(grep -c "cannot be read in column $title: 2" "$WORK/err")" = 1 ] || fail "$title: $(cat "$WORK/err")"
	assert_json '.devices[0].state == "received"' trac alpha show --json "5CG8TSTB$n"
done <<-END
	Modèle;$long
	Date d'achat;mars 2019
	Date de réforme;bientôt
	Commune;Toulouse
	Code INSEE d'origine;Labège
	Type de donateur;un ami
	N° de lot;$long
END

say "a text without a column of identifiers is refused as a whole"
refused 65 'no column identifies the devices' import 'Marque;Modèle' 'HP;ProBook 450'
refused 65 'neither a list' import 'Bonjour' 'Date' 'voici "nos" ordinateurs'
assert_json '.items == []' trac alpha review --json
check_all
