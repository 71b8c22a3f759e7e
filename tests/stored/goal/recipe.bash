# shellcheck shell=bash
# A workshop has reported four households, of which two count for the national goal.
# releases: 1.3.0
. tests/net/indicators/goal.bash

set_date 2028-03-15
make_authority
make_node hub hub --http 127.0.0.1:0
echo 'publish_threshold = 0' >>"$WORK/hub/tracd.conf"
start hub
make_node workshop old --commune 31555
start old
give_four old
stop_all
set_date 2028-04-14
for node in authority hub old; do start $node; done
wait_for 60 "the hub has the reports" json_matches '.figures[0].numerator == 4' \
	trac hub indicators I03 --json
