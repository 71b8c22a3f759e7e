#!/usr/bin/env bash
# One kind of history in twenty layouts: see layouts.py for the laws.
# area: import
# cost: heavy
. "$(dirname "$0")/../begin.bash"

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
python3 -B tests/net/import/layouts.py "$BIN/trac" "$WORK/shop" "$WORK" "${@:-1}"

say "a list of movements is refused by name"
printf '%s\n' 'Date;N° de série;Mouvement' 13/01/2025\;5CG100{1,2,3}AAA\;Entrée \
	14/02/2025\;5CG100{1,2}AAA\;Vendu 15/02/2025\;5CG1003AAA\;Donné >"$WORK/moves.csv"
refused 65 'list of movements' trac shop import "$WORK/moves.csv" </dev/null

say "its template is a register"
for LANGUAGE in en fr; do
	LANG=C.UTF-8 LANGUAGE=$LANGUAGE exits 65 trac shop import "$WORK/moves.csv" </dev/null
	sed 's/.*:.//' "$WORK/err" >"$WORK/own.csv"
	echo "5CG1001AAA;laptop;HP;Particulier;13/01/2025;14/01/2025;OK;Vendu;14/02/2025;Foyer;50" \
		>>"$WORK/own.csv"
	assert_json 'all(.columns[]; .field)
		and (.history.counts | .sold == 1 and .erased_by_result == 1)' \
		trac shop import --dry-run --json --map <(echo sales=solidarity) "$WORK/own.csv"
done
