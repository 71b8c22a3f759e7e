# shellcheck shell=bash
# Seven devices, of which five count as erased only by the rule of these versions.
# releases: 0.1.0 0.2.0 0.3.0-early 0.3.0

donor=35600000000048
given=(mode=donation recipient_type=final_user public=low_income department=31)

# record KIND SERIAL DAY FIELD...
record() {
	exits 0 trac shop record --kind "$1" serial="$2" maker=HP date="2026-$3" \
		commune=31555 "${@:4}"
}
arrives() {
	record received "$1" 03-01 origin=external donor_type=company donor=$donor \
		device_type=laptop
}
lists() { record identified "$1" "$2" device_type=laptop medium="$3"; }
# wipe SERIAL DAY DISK RESULT
wipe() {
	record data_erased "$1" "$2" medium="$3" level=clear technique=overwrite tool=nwipe \
		verification=full result="$4"
}

make_authority
make_node workshop shop
start shop
for serial in 5CG000000{1..7}; do arrives "$serial"; done
# erased in every version
wipe 5CG0000001 03-03 S3T0000001:ssd success
# erased in none
lists 5CG0000002 03-02 S3T0000002:ssd,WD00000002:hdd
wipe 5CG0000002 03-03 S3T0000002:ssd success
# erased only in 0.3.0
wipe 5CG0000003 03-03 S3T0000003:ssd failure
wipe 5CG0000003 03-03 S3T0000003:ssd success
lists 5CG0000004 03-02 S3T0000004:ssd
wipe 5CG0000004 03-03 S3T0000004:ssd success
record upgraded 5CG0000004 03-04 component=disk before_bytes=128GB after_bytes=256GB \
	medium=WD00000004:hdd
wipe 5CG0000005 03-03 S3T0000005:ssd success
record made_available 5CG0000005 03-10 "${given[@]}"
lists 5CG0000005 09-01 S3T0000005:ssd
for serial in 5CG000000{3..5}; do
	[ "$VERSION" != 0.3.0 ] ||
		assert_json '.devices[0].data == "erased"' trac shop show "$serial" --json
done
lists 5CG0000006 03-02 S3T0000006:ssd
wipe 5CG0000007 03-03 S3T0000006:ssd success
exits 0 trac shop indicators
