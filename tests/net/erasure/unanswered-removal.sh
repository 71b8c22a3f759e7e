#!/usr/bin/env bash
# trac reassess lists a removal that 1.5.0 has recorded without an answer. Each answer to "Which
# disk came out?" has its result.
# area: erasure
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash

on() { exits 0 trac lac record "$3" "$1" "date=2026-03-$2" "${@:4}"; }
donor_data_is() { assert_json ".devices[0].donor_data == \"$3\"" trac "$1" show "$2" --json; }

open_stored unanswered-removal 1.5.0
start_network lac

say "one answer repairs a device that 1.5.0 has certified"
assert_json '[.devices[] | [.device, .cause, (.certificates | length)]]
	== [["5CG9000AA9", "ambiguous_disk", 1]]' trac lac reassess --json
says 'trac edit lac/2 disk=WD90OLD77' trac lac show 5CG9000AA9
exits 0 trac lac edit lac/2 disk=WD90OLD77
assert_json '.devices == []' trac lac reassess --json

# Each row has the number in the wipe, the answer, and the donor's data.
count=10
while read -r wiped answer here; do
	count=$((count + 1))
	device=5CG${count}0AA$count disk=WD${count}OLD77 stated=()
	say "after a wipe with $wiped number, old_disk=$answer"
	[ "$wiped" = no ] || stated=("medium.serial=$disk")
	arrive lac $device 02
	on $device 03 wiped "${stated[@]}"
	on $device 04 disk_changed destination=to_stock part=new "old_disk=${answer/NUMBER/$disk}"
	settle
	donor_data_is lac $device "$here"
	donor_data_is hub $device "$here"
done <<-END
	a NUMBER erased
	no original erased
	a another to_erase
	no another to_erase
	a unknown to_erase
	no unknown to_erase
END
donor_data_is hub 5CG9000AA9 erased
