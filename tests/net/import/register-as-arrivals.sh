#!/usr/bin/env bash
# 1.3.0 read a list with exits as a register despite kind=received. After the upgrade, the same
# command records the arrivals of new rows, and repeats none of the others.
# area: import
# cost: light
# releases: 1.3.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
need_released

# rows FIRST LAST
rows() { seq -f '5CG1%03g0AA;HP;portable;13/03/2021;20/02/2026;Donné' "$1" "$2"; }
import() { exits 0 trac "$node" import "$WORK/list.csv" --map "$WORK/map" "$@" </dev/null; }
# has_events ARRIVALS EXITS
has_events() {
	local found
	found=$(trac "$node" export events -q |
		jq -rs 'map(.kind) | "\(indices("received") | length) \(indices("made_available") | length)"')
	[ "$found" = "$1 $2" ] || fail "$node has $found arrivals and exits instead of $1 $2"
}
printf '%s\n' kind=received donor_type=company >"$WORK/map"
for node in named unnamed; do
	donor=()
	[ $node = unnamed ] || donor=(--donor 21310555400017)
	BIN=${release[1.3.0]}
	trac $node init standalone --name $node --commune 31555 >/dev/null
	start $node
	{ echo "N° de série;Marque;Type;Date d'entrée;Date de sortie;Statut" && rows 1 30; } >"$WORK/list.csv"
	import "${donor[@]}"
	has_events 30 30
	stop $node

	BIN=$TODAY
	start $node
	import "${donor[@]}"
	has_events 30 30
	# The new rows come first, as in an export that is sorted by date.
	rows 31 60 | sed -i '1r /dev/stdin' "$WORK/list.csv"
	import "${donor[@]}"
	has_events 60 30
	stop $node
done
