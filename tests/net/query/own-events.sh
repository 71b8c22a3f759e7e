#!/usr/bin/env bash
# A lookup just after a record does not count the events of this node as missing, although a hub
# may have received their checkpoint and not yet their entries.
# area: query
# cost: light
. "$(dirname "$0")/../begin.bash"

make_authority
start_hubs lille metz
make_node workshop alpha --commune 31555
start alpha
wait_for 60 "alpha asks the hubs" field_is alpha scope own
for i in {100..139}; do
	receive alpha "5CG8${i}ABC" >/dev/null
	assert_json '.missing == [] and (.devices | length) == 1' \
		trac alpha show "5CG8${i}ABC" --json
done
check_all
