#!/usr/bin/env bash
# A workshop that records without a pause reuses the free pages of its database. It could not if
# the thread that computes the indicators kept its snapshot after it has finished.
# area: speed
# cost: heavy
. "$(dirname "$0")/../begin.bash"

size() { stat -c %s "$WORK/alpha/store/data.mdb"; }
# Without reuse, every commit adds more than two pages. Old free pages last only for a few rounds.
reuses_pages() {
	local before
	before=$(size)
	for _ in {1..5}; do
		wait_for 60 "100 more events" has_recorded alpha $(($(field alpha own_size) + 100))
	done
	(($(size) - before < 500 * 4096))
}

make_authority
for name in alpha beta; do
	make_node workshop $name --commune 31555
	start $name
done
for ((i = 100000; i < 200000; i++)); do
	receive alpha "CZC$i" &>/dev/null || break
done &
PIDS+=($!)
fields='"kind": "received", "origin": "external", "donor_type": "company"'
seq -f "{$fields, \"serial\": \"5CG8%05gX\"}" 40000 | trac alpha record -q - >/dev/null

say "a peer's event starts the thread"
receive beta 5CG9123ABC
wait_for 20 "alpha has the event" knows_all alpha beta
wait_for 60 "the database stops growing with every commit" reuses_pages
