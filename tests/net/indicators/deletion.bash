# shellcheck shell=bash
# Shared by households-after-deletion.sh and the recipe of its fixture.
# shellcheck disable=SC2034  # they read the variables

nodes=()
# Only the second loan of this device counts in I03.
LENT_TWICE=5CG0000052

# go_to DAY: restarts all nodes on that day
go_to() {
	local node
	for node in "${nodes[@]}"; do stop "$node"; done
	set_date "$1"
	for node in "${nodes[@]}"; do start "$node"; done
}
add_hub() { start_hubs "$1" && nodes+=("$1"); }
lac() { trac lac "$@"; }
# record_year YEAR [SED-COMMAND]: 60 devices of every kind and fate, from September to November
record_year() {
	# A household whose situation is not known would make I03 a lower bound.
	tests/lib/hand_overs.py lives 60 | sed 's/"public": "not_known"/"public": "everyone"/' |
		sed "s/\"2026-/\"$1-/; ${2:-}" >"$WORK/events"
	lac record -q - <"$WORK/events" >/dev/null
	households=$(tests/lib/hand_overs.py counted "$WORK/events" | wc -l) year=$1
}
has_rows() { test "$(private_sql lac 'SELECT count(*) FROM recipients')" "$1" "$2"; }
# counts NODE NUMBER STATUS: I03 of that year
counts() {
	json_matches ".figures[0] | .numerator == $2 and .status == \"$3\"" \
		trac "$1" indicators I03 --from "$year-01" --to "$year-12" --json
}
join_network() {
	make_authority
	nodes+=(authority)
	add_hub old
	make_node workshop lac --commune 31555
	start lac
	nodes+=(lac)
}
forget_one() {
	local rows
	rows=$(private_sql lac 'SELECT count(*) FROM recipients')
	lac household --forget "$(tests/lib/hand_overs.py given "$WORK/events" serial 0)" >/dev/null
	go_to "$1"
	wait_for 60 "the forgotten row is deleted" has_rows -lt "$rows"
}
