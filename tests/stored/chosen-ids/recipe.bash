# shellcheck shell=bash
# Ten events with the ids 1 to 10, in an index that files ids without a hash.
# releases: 0.3.0

make_authority
make_node workshop alpha --commune 31555
start alpha
for n in {1..10}; do
	printf '{"kind": "stocked", "serial": "5CG8%06d", "maker": "HP", "place": "shop", "id": "%032x"}\n' \
		"$n" "$n"
done | exits 0 trac alpha record -
