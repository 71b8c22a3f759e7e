#!/usr/bin/env bash
# A workshop imports the USB drive that it uses for everything. The files that trac wrote there are
# skipped, and two inventories of one machine do not contradict each other.
# area: import
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/import/inbox.bash
confirming not_counted

make_authority
for name in shop other; do
	make_node workshop $name --commune 31555
	start $name
done

say "one machine in two directories keeps the disks of both inventories"
inventory twice/monday/lshw.json 5CG0000003 S5CG0000003
inventory twice/friday/lshw.json 5CG0000003 S5CG0000003 S5CG0000004
assert_json '.waiting == 0' trac shop import --date 2026-03-02 "$WORK/twice" --json
for disk in S5CG0000003 S5CG0000004; do says $disk trac shop show 5CG0000003; done

say "backups, sealed keys and the files of trac sync are not reports"
inventory theirs/lshw.json 5CG0000009 S5CG0000009
exits 0 trac other import --date 2026-03-02 "$WORK/theirs"
(umask 077 && echo 'four words for one test' >"$WORK/words")
exits 0 trac shop backup "$WORK/usb"
exits 0 trac other backup "$WORK/usb/other" --keys --passphrase-file "$WORK/words"
install -D "$WORK/usb/other/keys.sealed" "$WORK/usb/keys/keys.sealed"
exits 0 trac shop sync "$WORK/usb"
for i in 1 2; do arrives 5CG000000$i laptop; done
laptop_log usb/nwipe.log 5CG0000001 good
laptop_log usb/attachments/nwipe.log 5CG0000002 good
assert_json '.waiting == 0 and .passed_over >= 8' \
	trac shop import --date 2026-03-02 "$WORK/usb" --json
for i in 1 2; do is_erased 5CG000000$i; done
wait_for 20 "the other workshop's event" shows shop 5CG0000009
assert_json 'all(.devices[].events[]; .author == "other")' trac shop show 5CG0000009 --json

say "a disk in two different machines remains a question"
inventory moved/a/lshw.json 5CG0000005 S5CG0000005
inventory moved/b/lshw.json 5CG0000006 S5CG0000005
exits 65 trac shop import --date 2026-03-02 "$WORK/moved"
says 'also listed' trac shop review
