#!/usr/bin/env bash
# What an import concludes depends neither on the order of files and days, nor on how many reports a
# file holds; no serial of two disks is ever called erased.
# usage: [SEED=N] [DRAWS=N] reports.sh
# area: import
# cost: light
. "$(dirname "$0")/../begin.bash"
export TZ=Europe/Paris

make_authority
make_node workshop alpha --commune 31254
start alpha
SEED=${SEED:-$RANDOM} DRAWS=${DRAWS:-50}
say "$DRAWS workshops, drawn by the seed $SEED"
/usr/bin/python3 tests/lib/reports.py "$BIN/trac" "$WORK/alpha" "$WORK/drawn" "$SEED" "$DRAWS" ||
	fail "seed $SEED"

say "a file more in a folder moves no disk to another machine without a question"
/usr/bin/python3 tests/bench/inputs.py dumps 2 "$WORK/dumps"
smart() {
	printf '{"smartctl": {}, "device": {"name": "/dev/sda"}, "serial_number": "%s"}' "$1"
}
mkdir "$WORK/flat"
cp "$WORK/dumps/0000000.txt" "$WORK/flat/pc1.txt"
smart W62FLAT01 >"$WORK/flat/pc1.json"
trac alpha import --date 2026-03-01 "$WORK/flat" >/dev/null
cp "$WORK/dumps/0000001.txt" "$WORK/flat/pc2.txt"
smart W62FLAT02 >"$WORK/flat/pc2.json"
! trac alpha import --date 2026-03-02 "$WORK/flat" >"$WORK/out" 2>&1 || fail "$(cat "$WORK/out")"
for n in 0 1; do
	trac alpha show "5CG000000$n" >"$WORK/shown"
	! grep -q "W62FLAT0$((2 - n))" "$WORK/shown" || fail "$(cat "$WORK/shown")"
done

check_all
