# shellcheck shell=bash
# An authority, a hub and the workshop alpha, which uses every kind of data that the release has. It
# makes a backup and documents, and then crashes. So does the standalone workshop solo.
# releases: 0.1.0 0.2.0 0.3.0-early 0.3.0 1.0.0 1.1.0 1.2.0 1.3.0 1.4.0 1.5.0 1.6.0 2.0.0
. tests/net/backup/workshop.bash
. tests/net/ledger/journal.bash

make_authority
start_hubs lille
make_node workshop alpha --commune 31555
start alpha

printf '%%PDF-1.4\nThe report of a wipe.\n' >"$WORK/report.pdf"
device=(serial=5CG8STORE1 maker=HP)
trac alpha record --quiet --kind received "${device[@]}" origin=external device_type=laptop \
	donor_type=local_authority donor=21310555400017 date=2026-03-02
trac alpha record --quiet --kind data_erased "${device[@]}" medium=S3T0000001:ssd level=clear \
	technique=overwrite tool=nwipe verification=full result=success date=2026-03-03 \
	"attachment=$WORK/report.pdf"
trac alpha record --kind made_available "${device[@]}" mode=donation recipient_type=final_user \
	public=low_income department=31 date=2026-03-04 beneficiary=new |
	sed -n 's/^beneficiary: \([0-9a-f]\{32\}\) .*/\1/p' >"$WORK/token"
mkdir "$WORK/reports"
echo '{"written": "by no tool"}' >"$WORK/reports/unknown.txt"
exits 65 trac alpha import "$WORK/reports"

if is_since 0.3.0-early; then
	exits 0 trac alpha people --add 'Anne Morvan'
	exits 0 trac alpha note 5CG8STORE1 'charnière cassée'
	trac alpha record --quiet --no-names received serial=5CG8ERASE1 maker=HP origin=external \
		donor_type=company lot=Kowalczyk date=2026-03-02
	wait_for 60 "a hub confirms the erasure" trac alpha erase --name Kowalczyk --yes
	is_erased() { ! grep -rqa Kowalczyk "$WORK"/{authority,lille,alpha}/store; }
	wait_for 60 "all nodes have a tombstone" is_erased
fi
if is_since 0.3.0; then
	confirm=()
	! is_since 2.0.0 || confirm=(confirm=never_received)
	trac alpha record --quiet made_available serial=5CG8STORE2 maker=HP mode=loan department=31 \
		recipient_type=final_user public=low_income person='Zoe Quelennec' date=2026-03-04 \
		"${confirm[@]}"
fi

size=$(field alpha own_size)
wait_for 60 "alpha has signed its log" field_is alpha published_size "$size"
has_log() { [ "$(field "$1" entries)" -ge "$size" ]; }
for node in authority lille; do wait_for 60 "$node has the log" has_log $node; done
is_cosigned() { prints '"hubs": 1' trac alpha show 5CG8STORE1 --json; }
wait_for 60 "the hub has cosigned" is_cosigned
trac alpha show 5CG8STORE1 --json --proof "$WORK/device.bundle" >"$WORK/shown.json"
exits 0 trac alpha proof --donor 21310555400017 --year 2026 --out "$WORK/certificate"
if is_since 0.2.0; then
	exits 0 trac lille indicators --publish "$WORK/publication" --from 2026-03 --to 2026-03
	exits 0 trac alpha backup "$WORK/backup" --keys "${PASSPHRASE[@]}"
else
	exits 0 trac alpha backup "$WORK/backup"
fi
stop authority
stop lille

# crash_with_event NODE: kills the node after an acknowledged event, 5CG8CRASH1 or a later one
crash_with_event() {
	local attempt
	for attempt in {1..9}; do
		receive "$1" "5CG8CRASH$attempt"
		crash "$1"
		say "5CG8CRASH$attempt" >"$WORK/$1.last"
		if ! is_since 1.2.0 || is_pending "$1"; then return; fi
		start "$1"
	done
	fail "the journal of $1 is empty"
}
crash_with_event alpha
if is_since 1.0.0; then
	trac solo init standalone --name solo --commune 31555 >/dev/null
	start solo
	exits 0 trac solo people --add 'Karim Benali'
	crash_with_event solo
fi
