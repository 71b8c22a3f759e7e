# shellcheck shell=bash
# Three hand-overs, whose devices have a private serial number, maker or inventory number.
# releases: 0.3.0
. tests/net/indicators/private_codes.bash

make_authority
receive authority 5CG0000001 # This shows the workshop that the authority reads monthly reports.
make_node workshop alpha --commune 31555
start alpha
wait_for 60 "alpha has the authority's event" shows alpha 5CG0000001
histories 03 1 | exits 0 trac alpha record -q -
