# shellcheck shell=bash
# A list of departures that lacks the devices which came back.
# releases: 1.4.0
. tests/net/device/network.bash
. tests/net/device/departures.bash

node=lac
trac lac init standalone --name lac --commune 31555 >/dev/null
start lac
record_year
assert_json '.found == 0' trac lac stock --way lent --from 2026-03-01 --to 2026-03-31 --json
