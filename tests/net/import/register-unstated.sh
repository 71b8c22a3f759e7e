#!/usr/bin/env bash
# A register signs no technique or waste code that it does not state. One that a released version
# imported with such values still records nothing new.
# area: import
# cost: light
. "$(dirname "$0")/../begin.bash"

import() { trac "$node" import --map "$WORK/map" "$WORK/list.csv" --json </dev/null; }
# signs SERIAL FIELD VALUES: the device's events have those values of the field
signs() {
	assert_json "[.devices[0].events[] | select(.notes | index(\"corrected\") | not).body.$2 | values] == $3" \
		trac "$node" show "$1" --json
}

node=shop
for version in $(stored_versions unstated-values); do
	open_stored unstated-values "$version"
	start $node
	for _ in 1 2; do assert_json '.recorded == 0' import; done
	signs 5CG8301AAA technique '["overwrite"]'
done

node=new
trac new init standalone --name shop --commune 31555 >/dev/null
start new
assert_json '.recorded == 7' import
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
