#!/usr/bin/env bash
# One calendar: the days and years of an event are those of its workshop, whatever offset its date
# was written with, and wherever it is read.
# area: device
# cost: light
. "$(dirname "$0")/../begin.bash"
export TZ=UTC COLUMNS=100

make_authority
make_node workshop alpha --commune 31254 --http 127.0.0.1:0
start alpha

say "ten past midnight of New Year's Day in Paris, written in UTC"
siret=21310555400017
trac alpha record --quiet received serial=5CG8TSTNY1 maker=HP origin=external device_type=laptop \
	donor_type=local_authority "donor=$siret" date=2025-12-31T23:10:00Z
wrong=2025-12-31
for words in "show 5CG8TSTNY1" "show --detail 5CG8TSTNY1" "show --json 5CG8TSTNY1" stock "stock --json"; do
	# shellcheck disable=SC2086
	trac alpha $words >"$WORK/out"
	grep -q 2026-01-01 "$WORK/out" || fail "$words: another day: $(cat "$WORK/out")"
	! grep -q "$wrong" "$WORK/out" || fail "$words: the day of UTC: $(cat "$WORK/out")"
done
mkdir "$WORK/proof"
wait_for 20 "it is published" field_is alpha published_size 1
trac alpha proof --donor "$siret" --year 2026 --annex --out "$WORK/proof" >/dev/null
pdf=$WORK/proof/proof-$siret-2026.pdf
pdftotext -layout "$pdf" "$WORK/text"
grep -q 5CG8TSTNY1 "$WORK/text" || fail "the certificate of 2026 lacks it"
! grep -q "$wrong" "$WORK/text" || fail "the certificate has the day of UTC: $(cat "$WORK/text")"
trac alpha proof --donor "$siret" --year 2025 --json --out "$WORK/proof" >"$WORK/out" 2>&1 || true
! grep -q '"devices": 1' "$WORK/out" || fail "it counts in 2025, too: $(cat "$WORK/out")"
check_all
