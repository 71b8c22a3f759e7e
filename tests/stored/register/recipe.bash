# shellcheck shell=bash
# Two imported registers, with a later edit and an erased name. One of the wipes was guessed.
# releases: 1.3.0

import() { trac shop import --map "$WORK/map" "$WORK/$1.csv" "${@:2}"; }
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
trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
import right -q
import guessed -q
assert_json '.devices[0].data == "erased"' trac shop show 5CG8306FFF --json
trac shop edit 5CG8303CCC public=low_income >/dev/null
echo 'Awa Diallo' | trac shop privacy erase --yes >/dev/null
