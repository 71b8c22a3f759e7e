# shellcheck shell=bash
# Five devices that count as ready, although their announcements demand a stronger wipe.
# releases: 1.2.0
. tests/net/device/network.bash
. tests/net/device/announcements.bash

node=old
trac old init standalone --name old --commune 31555 >/dev/null
start old
announce_one 5CG1111AAA
announce_two list 01 8CC2222BBB CND3333CCC
for serial in 5CG1111AAA 8CC2222BBB CND3333CCC PF4444DDDD; do
	refurbish $serial
done
announce_one PF4444DDDD agreement=SIEG
announce_lot whole L3
LOT=L3 refurbish MXL5555EEE
indicator_is old I28 5
