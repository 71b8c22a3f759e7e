#!/usr/bin/env bash
# 1.3.0 read a list with exits as a register despite kind=received. After the upgrade, the same
# command records the arrivals of new rows, and repeats none of the others.
# area: import
# cost: light
. "$(dirname "$0")/../begin.bash"

# rows FIRST LAST
rows() { seq -f '5CG1%03g0AA;HP;portable;13/03/2021;20/02/2026;Donné' "$1" "$2"; }
import() { exits 0 trac "$node" import "$WORK/$node.csv" --map "$WORK/map" "$@" </dev/null; }
# has_events ARRIVALS EXITS
has_events() {
	local found
	found=$(trac "$node" export events -q |
		jq -rs 'map(.kind) | "\(indices("received") | length) \(indices("made_available") | length)"')
	[ "$found" = "$1 $2" ] || fail "$node has $found arrivals and exits instead of $1 $2"
}
open_stored arrivals-as-register 1.3.0
for node in named unnamed; do
	donor=()
	[ $node = unnamed ] || donor=(--donor 21310555400017)
	start $node
	import "${donor[@]}"
	has_events 30 30
	# The new rows come first, as in an export that is sorted by date.
	rows 31 60 | sed -i '1r /dev/stdin' "$WORK/$node.csv"
	import "${donor[@]}"
	has_events 60 30
	stop $node
done
