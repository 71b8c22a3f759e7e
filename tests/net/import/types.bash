# shellcheck shell=bash
# Lists with types of devices in their own words, for the workshop shop.

# shellcheck disable=SC2034
DONOR=(kind=received donor_type=company date=2026-01-05)

# list NAME PREFIX TITLES CELLS: four devices, whose rows end with these cells
list() {
	printf '%s\n' "N° de série;Marque;Type;Modèle$3" "${2}1;Acer;Ordi portable;Aspire 5$4" \
		"${2}2;Lenovo;Périphérique;Station d'accueil ThinkPad$4" \
		"${2}3;Dell;Ordinateur;OptiPlex 3050$4" \
		"${2}4;Dell;;Latitude 5480$4" >"$WORK/$1.csv"
}
map() { printf '%s\n' "${@:2}" >"$WORK/$1.map"; }
import() { trac shop import --map "$WORK/$1.map" "$WORK/$1.csv" "${@:2}" </dev/null; }
wiped() {
	printf '%s\n' "N° de série;Date d'entrée;Date d'effacement;Effacement" \
		"8TXW001;05/01/2026;$1" >"$WORK/wiped.csv"
	import wiped -q
}
