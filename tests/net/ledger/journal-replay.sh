#!/usr/bin/env bash
# A replay of the journal loses nothing and doubles nothing: after a torn or damaged record, a
# restore, a repair, and in quarantine. It never brings an erased name back.
# area: ledger
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/ledger/journal.bash
confirming never_received
journal=$WORK/alpha/store/journal
# While this file exists, no background work commits the journal (held.c).
export HOLD=$WORK/hold
touch "$HOLD"
make_authority
make_node workshop alpha --commune 31555
start_holding alpha
give alpha 5CG1000000 "Ines Faure"
wait_for 20 "the first event is published" field_is alpha published_size 1
stop alpha
cp -a "$WORK/alpha/store/data.mdb" "$WORK/old.mdb"

say "nothing is signed before the commit, and a torn last record is ignored"
start_holding alpha
give alpha 5CG1000001 "Nadia Benali"
give alpha 5CG1000002 "Paul Morel"
crash alpha
[ "$(sed -n 3p "$WORK/alpha.fence/head")" = 1 ] || fail "an entry of the journal was signed"
if grep -q Benali "$journal"; then fail "a name is readable in the journal"; fi
zero_bytes "$journal" $((4096 + 100)) 3000
exits 0 trac alpha store check
start_holding alpha
has_once alpha 5CG1000001 "Nadia Benali"
field_is alpha own_size 2 || fail "the log has $SEEN entries"
if has_alert alpha journal; then fail "a torn record raises an alert"; fi

say "a damaged earlier record raises an alert, and later ones are kept"
give alpha 5CG1000003 "Lea Roux"
give alpha 5CG1000004 "Marc Vidal"
crash alpha
zero_bytes "$journal" 100 50
refused 2 'trac store repair' trac alpha store check
says 'may lack the last events' trac alpha backup "$WORK/backup"
start_holding alpha
has_once alpha 5CG1000004 "Marc Vidal"
has_alert alpha "journal of new events was damaged" || fail "$(trac alpha status)"
trac alpha reload >/dev/null

say "records that the store already has are not repeated"
give alpha 5CG1000005 "Zoe Lambert"
cp "$journal" "$WORK/journal"
wait_for 20 "all is published" field_is alpha published_size 4
crash alpha
cp "$WORK/journal" "$journal"
start_holding alpha
has_once alpha 5CG1000005 "Zoe Lambert"

say "an erased name is not in the journal, and stays erased after a crash"
give alpha 5CG1000006 "Odile Petit"
trac alpha privacy erase --name "Odile Petit" --yes >/dev/null
[ -z "$(tr -d '\0' <"$journal")" ] || fail "the journal has records after an erasure"
give alpha 5CG1000007 "Hugo Blanc"
crash alpha
start_holding alpha
has_once alpha 5CG1000007 "Hugo Blanc"
if prints Petit trac alpha household 5CG1000006; then fail "the name is back"; fi

say "a repair keeps the journal"
give alpha 5CG1000008 "Anna Leroy"
crash alpha
offset=$(grep -abo 5CG1000001 "$WORK/alpha/store/data.mdb" | cut -d : -f 1)
for at in $offset; do zero_bytes "$WORK/alpha/store/data.mdb" "$at" 4; done
refused 0 'only in the journal' trac alpha store repair --yes
start_holding alpha
wait_for 60 "the log is back" field_is alpha quarantine false
has_once alpha 5CG1000008 "Anna Leroy"
has_once alpha 5CG1000001 "Nadia Benali"
wait_for 20 "all is published" field_is alpha unpublished 0
wait_for 20 "the authority has it" knows_all authority alpha

say "the journal continues an old copy of the store, in quarantine and after it"
stop authority
give alpha 5CG1000009 "Yves Colin"
crash alpha
cp "$WORK/old.mdb" "$WORK/alpha/store/data.mdb"
start_holding alpha
has_alert alpha "references have changed" || fail "$(trac alpha status)"
field_is alpha quarantine true || fail "an old copy is not in quarantine"
give alpha 5CG1000010 "Rose Gay"
crash alpha
start_holding alpha
give alpha 5CG1000011 "Jean Huet"
start authority
rm "$HOLD"
wait_for 60 "the authority gets all" prints 5CG1000011 trac authority search 5CG1000011
touch "$HOLD"
crash alpha
start_holding alpha
for number in 05 08 09 10 11; do has_once alpha "5CG10000$number"; done

say "the journal of another database is set aside"
give alpha 5CG1000013 "Luc Renard"
crash alpha
make_node workshop beta --commune 31555
start beta
stop beta
cp "$journal" "$WORK/beta/store"
start beta
has_alert beta journal.foreign || fail "$(trac beta status)"
field_is beta own_size 0 || fail "beta has recorded the events of alpha"

say "a standalone workshop joins with events in the journal"
trac lac init standalone --name lac --commune 31555 >/dev/null
start_holding lac
give lac 5CG1000014 "Mila Aubert"
crash lac
start_holding lac
give lac 5CG1000015 "Noe Barre"
trac lac init workshop --authority "$VKEY" --peer "$JOIN" --name rive --yes >/dev/null
trac lac member request -o "$WORK/request" >/dev/null
trac authority member admit "$WORK/request" >/dev/null
wait_for 60 "the authority gets both" prints 5CG1000015 trac authority search 5CG1000015
has_once lac 5CG1000014 "Mila Aubert"
has_once lac 5CG1000015 "Noe Barre"
start alpha
check_all
