#!/usr/bin/env bash
# A journal or a WAL from an earlier copy of the data directory changes nothing in newer databases,
# after a clean stop or a crash.
# area: ledger
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/ledger/journal.bash
confirming never_received

give_many() {
	seq -f '{"kind":"made_available","serial":"5CG%g","maker":"HP","mode":"donation",
		"department":"81","recipient_type":"final_user","public":"low_income",
		"person":"Marc Vidal"}' "$@" | jq -c . | trac shop record - >/dev/null 2>&1
}
journal=$WORK/shop/store/journal wal=$WORK/shop/bench/private.db-wal
trac shop init standalone --name shop --commune 31555 >/dev/null
number=0

for end in stop crash; do
	say "$end: an old journal brings back no name, text or event"
	start_holding shop
	serial=5CG100000$((++number))
	give shop "$serial" "Odile Petit" lot="don Odile Petit"
	cp "$journal" "$WORK/journal"
	trac shop privacy erase --name "Odile Petit" --yes >/dev/null
	commit shop
	size=$(field shop own_size)
	$end shop
	cp "$WORK/journal" "$journal"
	start shop
	has_once shop "$serial"
	field_is shop own_size "$size" || fail "the log has $SEEN entries instead of $size"
	! prints Petit trac shop household "$serial" || fail "the name is back"
	! prints Petit private_sql shop 'SELECT text FROM texts' || fail "the text is back"
	stop shop
done

# trac store check empties the WAL, as tracd does when it is idle.
for end in stop crash; do
	for state in empty used; do
		say "$end: an old WAL that was $state"
		start_holding shop
		give_many "$((++number))00001" "${number}00100"
		commit shop
		[ $state = used ] || trac shop store check --quiet
		cp "$wal" "$WORK/wal"
		give_many "${number}00101" "${number}00200"
		count=$(private_sql shop 'SELECT count(*) FROM recipients')
		trac shop store check --quiet
		$end shop
		cp "$WORK/wal" "$wal"
		start shop
		says "$count" private_sql shop 'SELECT count(*) FROM recipients'
		has_once shop "5CG${number}00200" "Marc Vidal"
		stop shop
		exits 0 trac shop store check
	done
done

say "a return to a snapshot reports the recipients that peers cannot bring back"
make_authority
make_node workshop alpha --commune 31555
start alpha
stop alpha
mkdir "$WORK/image"
cp -a "$WORK"/alpha{,.fence} "$WORK/image"
start_holding alpha
give alpha 5CG9000001 "Ines Faure"
wait_for 20 "the authority has it" knows_all authority alpha
stop alpha
rm -r "$WORK"/alpha{,.fence}
mv "$WORK"/image/* "$WORK"
start alpha
wait_for 60 "alpha reports the loss" has_alert alpha 'recipients of 1 hand-overs'
trac alpha reload >/dev/null
check_all
