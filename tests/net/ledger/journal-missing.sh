#!/usr/bin/env bash
# A journal that is missing or unreadable is reported, does not prevent a backup, and is repaired.
# area: ledger
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/ledger/journal.bash
confirming never_received

journal=$WORK/shop/store/journal
trac shop init standalone --name shop --commune 31555 >/dev/null
number=0
# crash_with_gift: leaves the hand-over of $serial in the journal
crash_with_gift() {
	serial=5CG100000$((++number))
	start_holding shop
	give shop "$serial" "Ines Faure"
	crash shop
}

for harm in rm 'truncate -s 0'; do
	say "$harm: tracd raises an alert, and continues"
	crash_with_gift
	$harm "$journal"
	refused 2 'trac store repair' trac shop store check
	says 'may lack the last events' trac shop backup "$WORK/backup"
	start shop
	has_alert shop 'was deleted or truncated' || fail "$(trac shop status)"
	exits 0 trac shop reload
	receive shop "$serial"
	stop shop

	say "$harm: the repair reports it too"
	crash_with_gift
	$harm "$journal"
	exits 2 trac shop store repair
	says 'record the missing ones again' trac shop store repair --yes
	exits 0 trac shop store check

	say "$harm: while tracd runs, later events are safe"
	start_holding shop
	$harm "$journal"
	give shop "${serial}B" "Paul Morel"
	has_alert shop 'while tracd was running' || fail "$(trac shop status)"
	exits 0 trac shop reload
	give shop "${serial}C" "Lea Roux"
	crash shop
	start shop
	has_once shop "${serial}B" "Paul Morel"
	has_once shop "${serial}C" "Lea Roux"
	stop shop
done

for harm in rm 'truncate -s 0' 'truncate -s 100'; do
	say "$harm: while tracd runs, earlier events are safe too"
	serial=5CG100000$((++number))
	start_holding shop
	give shop "$serial" "Marc Vidal"
	$harm "$journal"
	give shop "${serial}B" "Zoe Lambert"
	crash shop
	start shop
	has_once shop "$serial" "Marc Vidal"
	has_once shop "${serial}B" "Zoe Lambert"
	exits 0 trac shop reload
	stop shop
done

say "a recipient that cannot be saved returns to the journal, or an alert reports the risk"
start_holding shop
give shop 5CG2000002 "Zoe Lambert"
lock shop
crash shop
start shop
mkdir "$journal.new"
truncate -s 0 "$journal"
wait_for 20 "the risk is reported" has_alert shop 'only in memory'
! has_alert shop 'only in the journal\|No event is lost' || fail "$(trac shop status)"
rmdir "$journal.new"
wait_for 20 "the journal is back" has_alert shop 'No event is lost'
! has_alert shop 'only in memory' || fail "the alert outlasts its cause"
rm "$journal"
stop shop
unlock
start shop
has_once shop 5CG2000002 "Zoe Lambert"
stop shop

say "a damaged record is reported, and the advised repair keeps the others"
start_holding shop
for letter in A B C; do give shop "5CG4000001$letter" "Anna Leroy"; done
crash shop
zero_bytes "$journal" 4096 4096
refused 2 'trac store repair' trac shop store check
says 'may lack the last events' trac shop backup "$WORK/backup"
exits 2 trac shop store repair
says journal.damaged trac shop store repair --yes
exits 0 trac shop store check
start shop
for letter in A C; do has_once shop "5CG4000001$letter" "Anna Leroy"; done
stop shop

say "a half-erased journal is not damaged, because the databases have its records"
start_holding shop
for letter in A B; do give shop "5CG4000002$letter" "Anna Leroy"; done
cp "$journal" "$WORK/journal"
commit shop
crash shop
cp "$WORK/journal" "$journal"
zero_bytes "$journal" 0 4096
exits 0 trac shop store check
! prints 'may lack' trac shop backup "$WORK/backup" || fail "the backup reports a loss"

say "an unreadable journal stops only new events, and is used once it is readable again"
crash_with_gift
mv "$journal" "$WORK/journal"
mkdir "$journal"
start shop
has_alert shop 'cannot read the journal' || fail "$(trac shop status)"
has_once shop 5CG2000002 "Zoe Lambert"
refused 74 'trac store repair' receive shop 5CG3000001
says 'may lack the last events' trac shop backup "$WORK/backup"
stop shop
rmdir "$journal"
mv "$WORK/journal" "$journal"
start shop
has_once shop "$serial" "Ines Faure"
stop shop

say "the advised repair sets it aside"
crash_with_gift
rm "$journal"
mkdir "$journal"
says journal.damaged trac shop store repair --yes
start shop
receive shop 5CG3000001
exits 0 trac shop reload
stop shop

say "the repair keeps the records that it can read"
crash_with_gift
chmod 400 "$journal"
says journal.damaged trac shop store repair --yes
start shop
has_once shop "$serial" "Ines Faure"
! has_alert shop journal || fail "$(trac shop status)"
check_all
