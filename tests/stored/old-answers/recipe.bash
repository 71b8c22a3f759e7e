# shellcheck shell=bash
# Serial numbers that later versions refuse, and the wipe of a disk on a USB port, which waits for
# review.
# releases: 0.3.0
. tests/net/erasure/reports.bash

make_authority
make_node workshop alpha --commune 31555
make_node workshop held --commune 31555
start alpha
start held
cyrillic=$'5\xd0\xa1G8TSTID2' disk=$'S3\xce\x91TSTID2' phrase='étiquette arrachée'
for serial in "$cyrillic" "$phrase"; do
	exits 0 trac alpha record received "serial=$serial" maker=HP origin=external \
		donor_type=company date=2025-11-03
done
exits 0 trac alpha record identified "serial=$cyrillic" maker=HP device_type=laptop \
	"medium.serial=$disk" medium.type=ssd date=2025-11-04
wipe_log usb/log '2026/03/02 12:00' Notebook 5CG8123ABJ W6TSTJ01:good:USB
exits 65 trac held import "$WORK/usb/log"
