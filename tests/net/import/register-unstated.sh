#!/usr/bin/env bash
# A register signs no technique or waste code that it does not state. One that a released version
# imported with such values still records nothing new.
# area: import
# cost: light
# releases: 1.3.0 1.4.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
need_released

import() { trac "$node" import --map "$WORK/map" "$WORK/list.csv" --json </dev/null; }
# signs SERIAL FIELD VALUES: the device's events have those values of the field
signs() {
	assert_json "[.devices[0].events[] | select(.notes | index(\"corrected\") | not).body.$2 | values] == $3" \
		trac "$node" show "$1" --json
}
first_import() {
	cat >"$WORK/list.csv" <<-END
		Date d'entrée;Type;Marque;N° de série;Date d'effacement;\
Wipe result;Wipe method;Statut;Date de sortie
		15/01/2024;Portable;HP;5CG8301AAA;19/01/2024;OK;;Recyclé;20/02/2024
		15/01/2024;Smartphone;Apple;F2LX8302BBBB;19/01/2024;OK;;En stock;
		15/01/2024;Portable;HP;5CG8303CCC;19/01/2024;OK;overwrite;En stock;
	END
	trac "$node" init standalone --name shop --commune 31555 >/dev/null
	start "$node"
	assert_json '.recorded == 7' import
}
printf '%s\n' kind=history donor_type=company >"$WORK/map"

for version in 1.3.0 1.4.0; do
	node=$version
	BIN=${release[$version]} first_import
	stop $node
	start $node
	for _ in 1 2; do assert_json '.recorded == 0' import; done
	signs 5CG8301AAA technique '["overwrite"]'
done

node=new
first_import
signs 5CG8301AAA technique '[]'
signs 5CG8301AAA waste_code '[]'
signs F2LX8302BBBB technique '[]'
signs 5CG8303CCC technique '["overwrite"]'
assert_json '.recorded == 0' import

say "a cell that is filled or emptied later corrects the wipe"
sed -i 's/;overwrite;/;;/; s/;;Recyclé/;overwrite;Recyclé/' "$WORK/list.csv"
exits 0 import
signs 5CG8301AAA technique '["overwrite"]'
signs 5CG8303CCC technique '[]'

say "the title of a column can state a reset"
sed -i "s/Date d'effacement/Réinitialisé le/; s/F2LX8302BBBB/C39Y7415DDDD/; s/15\/01/16\/01/; /;HP;/d" \
	"$WORK/list.csv"
exits 0 import
signs C39Y7415DDDD technique '["factory_reset"]'
