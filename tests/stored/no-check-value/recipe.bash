# shellcheck shell=bash
# A workshop and its backup, with three recipients of which one is forgotten. Nothing in them
# identifies the hash key.
# releases: 1.2.0
. tests/net/ledger/journal.bash

day=2026-10-10
record() {
	trac shop record -q "$2" serial="$1" maker=HP date="$(date -d "$day -$3 days" +%F)" "${@:4}"
}
totals() { private_sql shop "SELECT hex(value) FROM facts WHERE name GLOB 'forgotten/*'"; }
has_total() { [ "$(totals)" ]; }

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
for serial in 5CG610{1..3}AAA; do
	record "$serial" received 3 donor_type=company device_type=laptop
	record "$serial" data_erased 2 medium.serial="WD$serial" medium.type=hdd level=clear \
		technique=overwrite tool=nwipe verification=full verification_result=success \
		result=success
	record "$serial" refurbished_declared 1
	trac shop "${GIFT[@]}" serial="$serial" date="$day" 'person=Odile Petit'
done
trac shop household --forget 5CG6101AAA >/dev/null
stop shop
start shop
wait_for 30 "only a total remains of the first recipient" has_total
trac shop backup -q "$WORK/backup"
