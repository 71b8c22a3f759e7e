#!/usr/bin/env bash
# A hub and another workshop find each of 500 random serial numbers of eight characters.
# area: query
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/query/coded.bash

make_authority
start_hubs hub spare
start_workshops alpha beta
mapfile -t serials < <(python3 -c '
import random, string, sys
random.seed(int(sys.argv[1]))
for _ in range(500):
    print("".join(random.choices(string.ascii_uppercase + string.digits, k=8)))' "${SEED:-74}")
{
	echo kind,serial,maker,donor_type,origin,date
	printf 'received,%s,HP,school,external,2026-02-01\n' "${serials[@]}"
} >"$WORK/list.csv"
trac alpha import --quiet "$WORK/list.csv"
field_is alpha own_size 500 || fail "not all were recorded: $(trac alpha review)"
settle alpha

coded=$(private_sql alpha "SELECT count(*) FROM text_keys WHERE key GLOB 'x-*'")
[ "$coded" -gt 0 ] || fail "no serial number has a code"
for node in hub beta; do
	missed=()
	for serial in "${serials[@]}"; do
		prints '"holder": "alpha"' trac "$node" show "$serial" --json || missed+=("$serial")
	done
	say "$node misses ${#missed[@]} of 500 serial numbers, of which $coded have a code"
	[ ${#missed[@]} = 0 ] || fail "${missed[*]}"
done
