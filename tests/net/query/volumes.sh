#!/usr/bin/env bash
# A search skips the volumes of the catalog that lack its text, and misses nothing in the others.
# area: query
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming not_arrived

make_authority
make_node workshop alpha --commune 31555
start alpha
stop authority
trac alpha record -q received serial=5CG9000001 maker=HP origin=external donor_type=school \
	donor=21310555400017 lot='don Guivarch' model='ThinkPad T480 Fatoumata' >/dev/null
trac alpha record -q --no-names received serial=5CG9000002 maker=Dell origin=external \
	donor_type=school lot='don de Mme KÖWALCZYK' >/dev/null
# 16,384 entries complete the first volume.
for i in $(seq 1000000 1016500); do
	echo '{"kind":"graded","serial":"8CC'"$i"'","maker":"Acer","grade":"b"}'
done | trac alpha record -q - >/dev/null
wait_for 120 "the catalog is complete" field_is alpha catching_up false

say "the first events are found by their words, typed texts and parts of their serial numbers"
for text in Guivarch 'don guiv' 21310555400017 Fatoumata 'hp t480 fatoum' hp G900000 9000001; do
	says 5CG9000001 trac alpha search "$text"
done
says 8CC1016499 trac alpha search C1016499
exits 1 trac alpha search 'acer guivarch'
exits 1 trac alpha search 7654321

say "a name is found in the log, in clear and by its code"
assert_json '[.events[].device] == ["5CG9000002"]' trac alpha privacy person kowalczyk --json
assert_json '[.events[].device] == ["5CG9000001"]' trac alpha privacy person Guivarch --json
assert_json '.events == []' trac alpha privacy person Nguyen --json
check_all
