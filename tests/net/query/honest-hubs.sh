#!/usr/bin/env bash
# Honest hubs are not accused while they fetch an import, or when one was restored from a backup.
# area: query
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/query/donor.bash
confirming not_arrived

make_network alpha beta
stop metz
cp -a "$WORK/metz" "$WORK/backup"
start metz

say "lookups during an upload"
set_line 2000 20
record_devices alpha 5CG 400
is_uploaded() {
	for device in 5CG000000 5CG000100 5CG000200; do trac alpha show $device; done
	knows_all lille alpha && knows_all metz alpha
}
wait_for 90 "the hubs have the events" is_uploaded
set_line 10000000 0
nobody_is_accused

say "metz has lost the entries that it cosigned, and cannot fetch them"
is_cosigned() {
	json_matches "any(.. | objects; .log == \"$NETWORK/alpha\" and .hubs == 2)" \
		trac alpha show 5CG000000 --json
}
wait_for 30 "both hubs have cosigned" is_cosigned
stop metz
rm -r "$WORK/metz"
mv "$WORK/backup" "$WORK/metz"
need_built liar/tracd
# This lie only keeps the hub from fetching. Its answers to lookups are those of the product.
LIE=holds BIN=$(cd "$BUILD/liar" && pwd) start metz
is_asked() {
	shows beta 5CG000000 && grep -q 'hub metz returned no result' "$WORK/beta/tracd.log"
}
wait_for 30 "beta has asked metz" is_asked
nobody_is_accused
