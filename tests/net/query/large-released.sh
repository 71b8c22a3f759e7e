#!/usr/bin/env bash
# Large answers work between version 1.2.0 and this one, in both directions and with mixed hubs.
# area: query
# cost: light
# releases: 1.2.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/net/query/donor.bash
. tests/net/query/donor.bash
need_released
PROGRAMS=([metz]=${release[1.2.0]} [old]=${release[1.2.0]})

make_network alpha beta old
record_devices alpha 5CG 200
replicated alpha
# Each hub is asked first once.
for name in alpha alpha beta beta; do certify $name 200; done
# Version 1.2.0 does not wait for a second hub that is slow.
certify_at_old() { (certify old 200); }
wait_for 60 "both hubs answer the old workshop" certify_at_old

stop lille
wait_for 30 "beta has lost lille" field_is beta links 1
PROGRAMS[lille]=${release[1.2.0]}
BIN=${release[1.2.0]} start lille
wait_for 30 "beta reaches both hubs" asks_both beta
certify beta 200
nobody_is_accused
