#!/usr/bin/env bash
# A register that 1.3.0 imported records nothing new, and its guessed wipes can be corrected.
# area: import
# cost: light
# releases: 1.3.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
need_released

import() { trac shop import --map "$WORK/map" "$WORK/$1.csv" "${@:2}" </dev/null; }
data_is() { assert_json ".devices[0].data == \"erased\" | . == $2" trac shop show "$1" --json; }
cat >"$WORK/right.csv" <<-END
	Date d'entrée;Donateur;Type;Marque;Modèle;N° de série;N° inventaire;RAM;\
Date d'effacement;Statut;Date de sortie;Client;Prix;Remarques
	15/01/2024;Acme;Portable;HP;840;5CG8301AAA;AT-101;8 Go;19/01/2024;Vendu;20/02/2024;\
Awa Diallo;80;voir Awa Diallo
	15/01/2024;Mme Lucie Garnier;Fixe;Dell;;5CG8302BBB;AT-102;;;Recyclé;20/02/2024;;;
	16/01/2024;Acme;Portable;HP;840;5CG8303CCC;AT-103;;19/01/2024;Prêté;21/02/2024;\
Paul Rivière;;
	16/01/2024;Acme;Portable;HP;840;5CG8304DDD;AT-104;;19/01/2024;En stock;;;;
END
cat >"$WORK/guessed.csv" <<-'END'
	Date d'entrée;Marque;N° de série;Date d'effacement;ShredOS;Statut
	15/01/2024;HP;5CG8305EEE;19/01/2024;oui;En stock
	15/01/2024;HP;5CG8306FFF;19/01/2024;non;En stock
END
printf '%s\n' kind=history donor_type=company 'donor:Mme Lucie Garnier=individual' >"$WORK/map"
BIN=${release[1.3.0]}
trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
import right -q
import guessed -q
data_is 5CG8306FFF true
trac shop edit 5CG8303CCC public=low_income >/dev/null
echo 'Awa Diallo' | trac shop privacy erase --yes >/dev/null
stop shop

BIN=$TODAY
start shop
for _ in 1 2; do assert_json '.recorded == 0' import right --json; done
sed -i 's/;80;/;85;/; s/Paul Rivière/Paule Rivière/' "$WORK/right.csv"
assert_json '[.history.corrections[].changes[].field] == ["price_cents", "person"]' \
	import right --json
says 'low income' trac shop household 5CG8303CCC
! grep -rqa Diallo "$WORK/shop" || fail "the erased name is back"

say "the steps of doc/UPGRADING.md"
assert_json '[.[] | .identifiers[0].value] | index("5CG8306FFF")' eval \
	"trac shop export events -q | jq -s 'map(select(.kind == \"data_erased\" and .body.tool == \"unknown\"))'"
import guessed >"$WORK/said" 2>&1
grep -q '"ShredOS" may state the results' "$WORK/said" || fail "no warning: $(cat "$WORK/said")"
echo 'ShredOS -> wipe_result' >>"$WORK/map"
assert_json '.history.counts | [.withdrawn, .new] == [1, 0]' import guessed --json
data_is 5CG8305EEE true
data_is 5CG8306FFF false
