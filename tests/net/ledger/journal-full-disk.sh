#!/usr/bin/env bash
# If the disk is full or the private database is locked at the late commit, acknowledged events stay
# in the journal, and are committed later. New events are refused while that commit would not fit.
# area: ledger
# cost: light
. "$(dirname "$0")/../begin.bash"
enter_namespaces --map-root-user --mount
. tests/net/ledger/journal.bash
confirming never_received

make_authority
make_node workshop alpha --commune 31555
mv "$WORK/alpha" "$WORK/made"
mkdir "$WORK/alpha"
mount -t tmpfs -o size=16m none "$WORK/alpha"
cp -a "$WORK/made/." "$WORK/alpha"
rm -r "$WORK/made"
touch "$WORK/log" "$WORK/alpha/tracd.log"
mount --bind "$WORK/log" "$WORK/alpha/tracd.log"
fill() { cat /dev/zero >"$WORK/alpha/filler" 2>/dev/null || true; }
# Free pages of the store would take a few events, so this list needs new ones.
import_list() {
	echo kind,serial,maker,donor_type,origin >"$WORK/list.csv"
	seq -f "received,5CG$1%04g,HP,school,external" 900 >>"$WORK/list.csv"
	trac alpha import -q --date 2026-02-01 "$WORK/list.csv"
}

start_holding alpha
give alpha 5CG1000001 "Nadia Benali"
field_is alpha own_size 1
import_list 2A
give alpha 5CG1000002 "Paul Morel"
fill
has_alert alpha 'disk is full' || fail "$(trac alpha status)"
is_pending alpha || fail "the commit has succeeded on a full disk"
has_once alpha 5CG1000002 "Paul Morel"
refused 73 'disk is full' receive alpha 5CG1000003
assert_json '.own_entries == 902 and .private.recipients == 2' \
	trac alpha backup "$WORK/backup" --json
field_is alpha unpublished 901 || fail "$SEEN entries are unpublished"

say "the advice helps: the events are committed when space returns"
rm "$WORK/alpha/filler"
receive alpha 5CG1000003
wait_for 20 "all is published" field_is alpha published_size 903

say "they also survive a crash on the full disk"
import_list 3A
give alpha 5CG1000004 "Lea Roux"
fill
crash alpha
for day in 1 2; do
	say "day $day: tracd starts, answers, and says how much to free"
	start alpha
	shows alpha 5CG3A0900 received || fail "an event of the journal is not found"
	has_alert alpha 'disk is full' || fail "$(trac alpha status)"
	refused 73 'Free at least' import_list 4A
	stop alpha
	fill
done
rm "$WORK/alpha/filler"
start_holding alpha
has_once alpha 5CG1000004 "Lea Roux"
field_is alpha own_size 1804 || fail "the log has $SEEN entries"

say "an event is refused before the disk is full, and the advised space is enough"
commit alpha
fill
truncate -s -1M "$WORK/alpha/filler"
cat >"$WORK/list.csv" <<LIST
kind,serial,maker,donor_type,origin,operator
received,5CG1000008,HP,school,external,
received,5CG1000009,HP,school,external,Yves Colin
LIST
refused 73 'Free at least' trac alpha import -q --date 2026-02-01 "$WORK/list.csv"
! prints Colin trac alpha people || fail "the address book has a name from a refused list"
refused 73 'Free at least' receive alpha 5CG1000007
truncate -s "-$(sed -n 's/.*Free at least \([0-9]*\) MiB.*/\1/p' "$WORK/err")M" "$WORK/alpha/filler"
receive alpha 5CG1000007
! has_alert alpha 'no new event is recorded' || fail "the alert outlasts its cause"
wait_for 20 "all is published" field_is alpha published_size 1805
rm "$WORK/alpha/filler"

say "a locked private database stops neither the store nor other events"
give alpha 5CG1000005 "Marc Vidal"
lock alpha
has_alert alpha 'only in the journal' || fail "$(trac alpha status)"
receive alpha 5CG1000006
wait_for 20 "all is published" field_is alpha published_size 1807
crash alpha
unlock
start alpha
has_once alpha 5CG1000005 "Marc Vidal"
stop alpha
check_all
umount -l "$WORK/alpha"
