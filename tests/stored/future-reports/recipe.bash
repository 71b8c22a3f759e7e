# shellcheck shell=bash
# The workshop beta has signed monthly reports while its clock was a year ahead.
# releases: 1.2.0
. tests/net/record/clocks.bash

make_authority
start_hubs lille
make_node workshop beta --commune 31555
restart_at 0 beta
hand_over beta 5CG1000001
size=$(field beta own_size)
restart_at $((YEAR + 3 * DAY)) beta # The twelfth report is due on a 3rd.
wait_for 60 "beta has signed reports" has_recorded beta $((size + 13))
wait_for 60 "the hub has them" knows_all lille beta
