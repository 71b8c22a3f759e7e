#!/usr/bin/env bash
# An old copy of a node that has a new event in its journal does not mistake that for a fork.
# area: ledger
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/ledger/journal.bash
confirming never_received

make_authority
make_node workshop alpha --commune 31555
start alpha
receive alpha 5CG1000000
wait_for 20 "the authority has the first event" field_is authority entries 1

# The peer's checkpoint covers as many entries as the copy has with its journal, or more, or fewer.
total=1
for counts in 1:1 2:1 1:2; do
	say "signed since the copy: ${counts%:*}; in the journal: ${counts#*:}"
	stop alpha
	rm -rf "$WORK/image" && mkdir "$WORK/image"
	cp -a "$WORK"/alpha{,.fence} "$WORK/image"
	start alpha
	for ((i = 0; i < ${counts%:*}; i++)); do receive alpha "5CG200000$((total++))"; done
	wait_for 20 "the authority has the later events" field_is authority entries "$total"
	stop alpha
	stop authority

	rm -r "$WORK"/alpha{,.fence} && mv "$WORK"/image/* "$WORK"
	start_holding alpha
	for ((i = 0; i < ${counts#*:}; i++)); do
		give alpha "5CG300000$((total++))" "Ines Faure"
	done
	start authority
	# A command at alpha would commit the journal.
	wait_for 60 "alpha has noticed" grep -q "other nodes hold" "$WORK/alpha/tracd.log"
	! grep "conflicting" "$WORK/alpha/tracd.log" || fail "alpha reports a fork"
	wait_for 60 "the authority has all events" field_is authority entries "$total"
	: >"$WORK/alpha/tracd.log"
	stop alpha
	start alpha
done
check_all
