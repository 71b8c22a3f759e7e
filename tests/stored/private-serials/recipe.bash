# shellcheck shell=bash
# Serial numbers that the filter for names has replaced by codes which only their workshop knows.
# releases: 1.0.0
. tests/net/query/coded.bash

make_authority
start_hubs hub spare
start_workshops alpha beta
send_failed alpha PFOMEGA1 DISKOMEGA7
accept PFOMEGA1
send_failed alpha QUELENNEC WDX12345678
record alpha 5CG8123ABC 02 received origin=external donor_type=company label=PC-CHERIF
settle alpha beta
refused 1 "no event" trac authority show PFOMEGA1
