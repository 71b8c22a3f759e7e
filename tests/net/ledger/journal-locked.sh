#!/usr/bin/env bash
# A recipient stays in the journal while the private database is locked. Events that are
# acknowledged after a restart in that state must survive a kill.
# area: ledger
# cost: waiting
. "$(dirname "$0")/../begin.bash"
. tests/net/ledger/journal.bash
confirming never_received

trac shop init standalone --name shop --commune 31555 >/dev/null
start_holding shop
give shop 5CG1000001 "Ines Faure"
commit shop
give shop 5CG1000002 "Paul Morel"
lock shop
has_alert shop 'only in the journal' || fail "$(trac shop status)"
receive shop 5CG2000001
receive shop 5CG2000002
stop shop

start_holding shop
receive shop 5CG2000003
crash shop
unlock
start shop
shows shop 5CG2000003 received || fail "an acknowledged event is lost"
has_once shop 5CG1000002 "Paul Morel"

say "an upgrade recovers the event that version 1.2.0 would have skipped"
open_stored locked-journal 1.2.0
start shop
shows shop 5CG2000003 received || fail "the upgrade loses an acknowledged event"
check_all
