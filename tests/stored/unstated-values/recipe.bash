# shellcheck shell=bash
# A register whose import signed a technique and a waste code that it does not state.
# releases: 1.3.0 1.4.0

cat >"$WORK/list.csv" <<-END
	Date d'entrée;Type;Marque;N° de série;Date d'effacement;\
Wipe result;Wipe method;Statut;Date de sortie
	15/01/2024;Portable;HP;5CG8301AAA;19/01/2024;OK;;Recyclé;20/02/2024
	15/01/2024;Smartphone;Apple;F2LX8302BBBB;19/01/2024;OK;;En stock;
	15/01/2024;Portable;HP;5CG8303CCC;19/01/2024;OK;overwrite;En stock;
END
printf '%s\n' kind=history donor_type=company >"$WORK/map"
trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
assert_json '.recorded == 7' trac shop import --map "$WORK/map" "$WORK/list.csv" --json
