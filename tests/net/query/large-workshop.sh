#!/usr/bin/env bash
# The shortcuts of a large workshop save work and give complete answers: the catalog of the log, the
# saved sums of households, and the short lists of the pages. No check depends on timing.
# area: query
# cost: heavy
. "$(dirname "$0")/../begin.bash"
data() { PYTHONPATH=tests/bench /usr/bin/python3 -Bc "import sys, workshop_data as d; $1"; }
serial() { data "print(d.serial($1))"; }
db=$WORK/alpha/bench/private.db

make_authority
make_node workshop alpha --commune 31555
start alpha
stop authority
trac alpha record -q received serial=5CG9000001 maker=HP origin=external donor_type=school \
	donor=21310555400017 lot='don Guivarch' model='ThinkPad T480 Fatoumata' >/dev/null
receive alpha MAMADOU-4471
data 'd.write_events(600, sys.stdout)' | trac alpha record -q - &>/dev/null
has_saved() {
	[ "$(private_sql alpha 'SELECT count(*) FROM counter_blocks WHERE stamp <> 0')" -ge 13 ]
}
wait_for 60 "the sums of households are saved" has_saved

say "one request searches a log that has more events than a request may read"
/usr/bin/python3 - "$WORK/alpha/tracd.sock" <<'END' || fail "the search reads all events"
import socket, sys
from control_socket import framed
with socket.socket(socket.AF_UNIX) as s:
    s.connect(sys.argv[1])
    s.sendall(framed(b'\xe2\x02\x06\x0a\x04zzqq'))  # words { text: "zzqq" }
    reply = s.makefile('rb')
    sys.exit(reply.read(int.from_bytes(reply.read(4), 'big')) != b'\xe2\x02\0')  # words {}
END

say "the oldest event is found by a lot, a donor, a word that stays here and a part of its serial"
for text in Guivarch 'don guiv' 21310555400017 Fatoumata 'hp t480 fatoum' G900000; do
	says 5CG9000001 trac alpha search "$text"
done
says MAMADOU-4471 trac alpha search mamadou44
says MAMADOU-4471 trac alpha search dou-447
exits 1 trac alpha search 'dell guivarch'
assert_json '.devices | length == 60' trac alpha search 'clavier x270' --json
assert_json '.devices | length == 50' trac alpha search "$(data 'print(d.lot(100))')" --json
says 'There are more matches' trac alpha search thinkpad
says 'There are more matches' trac alpha search CG0
assert_json '.lots | length == 13' trac alpha lot --json

say "short lists have the oldest devices, and count all"
assert_json ".found == 62 and [.devices[].device] == [\"MAMADOU-4471\", \"$(serial 9)\"]" \
	trac alpha stock --limit 2 --json
assert_json '.found == 5' trac alpha stock --lot "$(data 'print(d.lot(100))')" --json
enter_web alpha
page() { curl -s -b "$WORK/jar" "$site$1"; }
says 'Ready to leave <strong>60</strong>' page /
says "$(serial 507)</a>: sold" page /
says '<b>1 to 25</b> of 60' page '/devices?step=ready'
says "$(serial 599)" page '/devices?step=ready&page=3'

# households N: the indicator, from the saved sums, and its list, from the rows, have N devices
households() {
	assert_json ".figures[0].numerator == $1" trac alpha indicators I03 --json
	assert_json ".counted | length == $1" trac alpha indicators explain I03 --json
}
say "the saved sums follow a changed household, a correction, a kill and a recount"
households 538
exits 0 trac alpha backup "$WORK/saved"
exits 0 trac earlier restore --from "$WORK/saved" --keys "$WORK/alpha/keys"
exits 0 trac alpha household "$(serial 20)" public=everyone
households 537
exits 0 trac alpha record corrected target="$(data 'print(d.event_id(100, 5))')" reason=did_not_occur
households 536
{ kill -KILL "$(pid_of alpha)" && wait "$(pid_of alpha)"; } 2>/dev/null || true
start alpha
households 536
assert_json '.different == 0' trac alpha indicators I03 --recompute --json

say "an earlier private database lacks the new household, and the log still has both corrections"
stop alpha
cp "$WORK/earlier/bench/private.db" "$db"
start alpha
households 536
wait_for 20 "the loss is reported" prints 'has lost its last changes' trac alpha status
exits 0 trac alpha reload
check_all

say "the indicators read no row of the saved blocks"
stop alpha
# One changed block is not saved again, so the rows around the corrected hand-over are still read.
leaves=$(private_sql alpha "SELECT count(*) FROM dbstat
	WHERE name = 'recipients' AND pagetype = 'leaf'")
zero_page_of alpha recipients $((leaves / 2))
start alpha
assert_json '.figures[0].numerator == 536' trac alpha indicators I03 --json
refused 74 'is damaged' trac alpha indicators explain I03
