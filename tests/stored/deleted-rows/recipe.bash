# shellcheck shell=bash
# A workshop has reported the households of 2024, and has deleted their rows.
# releases: 1.3.0
. tests/net/indicators/deletion.bash

set_date 2027-02-15
join_network
# The totals of 1.3.0 lack the second loan of this device.
record_year 2024 /"$LENT_TWICE"/d
go_to 2027-03-15
wait_for 60 "the old hub counts the households" counts old "$households" exact
say "1.3.0 leaves two reports that stand for the month of a forgotten person"
forget_one 2027-04-15
go_to 2028-02-15
wait_for 60 "the rows have expired" has_rows -eq 0
wait_for 60 "the old hub has the reports" knows_all old lac
say "$households" >"$WORK/households"
