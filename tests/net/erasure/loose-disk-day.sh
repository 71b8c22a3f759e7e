#!/usr/bin/env bash
# An erasure counts from the day on which a loose disk came, as it does for a computer.
# area: erasure
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
export TZ=Europe/Paris

record() { exits 0 trac shop record "$1" medium.serial="$2" medium.type=hdd date="2026-03-$3" "${@:4}"; }
comes() { record medium_received "$1" "$2" donor_type=company; }
wiped() {
	record data_erased "$1" "$2" level=clear technique=overwrite tool=nwipe verification=full \
		result=success
}

make_authority
make_node workshop shop --commune 31555
start shop
for disk in ZA0SAMEDAY ZA0EARLIER ZA0TWICE01; do comes $disk '10 15:00'; done
wiped ZA0SAMEDAY '10 09:00'
wiped ZA0EARLIER '09 18:00'
comes ZA0TWICE01 '02 10:00'
wiped ZA0TWICE01 '10 09:00'
assert_json '[.disks[].disk] | sort == ["ZA0EARLIER", "ZA0TWICE01"]' trac shop stock --json
assert_json '.part[0].stays[-1] | .data == "erased" and .wipe != null' \
	trac shop show --json ZA0SAMEDAY
check_all
