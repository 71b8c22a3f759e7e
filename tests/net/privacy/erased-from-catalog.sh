#!/usr/bin/env bash
# An erased name also leaves the catalog, and its hand-over still counts once in the saved sums.
# area: privacy
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
# Only the catalog has the name in lower case.
is_in_catalog() { grep -qa kowalczyk "$WORK/alpha/store/data.mdb"; }
is_gone() { ! grep -qai kowalczyk "$WORK/alpha/store/data.mdb"; }
has_saved() { [ "$(private_sql alpha 'SELECT count(*) FROM counter_blocks')" -ge 2 ]; }

make_authority
make_node workshop alpha --commune 31555
start alpha
export PYTHONPATH=tests/bench
/usr/bin/python3 -Bc 'import sys, workshop_data as d; d.write_events(130, sys.stdout)' |
	sed '18s/{/{"lot": "Kowalczyk", /' | trac alpha record -q --no-names - &>/dev/null
wait_for 60 "the catalog has the lot" is_in_catalog
wait_for 60 "the sums of households are saved" has_saved
assert_json '.figures[0].numerator == 116' trac alpha indicators I03 --json

exits 0 trac alpha erase --name Kowalczyk --yes
wait_for 60 "the store has the name nowhere" is_gone
exits 1 trac alpha search Kowalczyk
assert_json '.figures[0].numerator == 116' trac alpha indicators I03 --json
check_all
