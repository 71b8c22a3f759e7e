#!/usr/bin/env bash
# What an import concludes depends neither on the order of files and days, nor on how many reports a
# file holds; no serial of two disks is ever called erased. What an older version recorded or asked
# is neither recorded nor asked again.
# usage: [SEED=N] [DRAWS=N] reports.sh
# area: import
# cost: light
# releases: each
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
export TZ=Europe/Paris
today=$BIN bench=tests/vectors/bench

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

say "what a released version imported is not recorded again, nor asked"
need_released
count=0
mkdir "$WORK/past"
cp -r $bench/vm-elitebook $bench/erasure "$WORK/past"
sed 's/5CG7TEST0V/5CG7TEST1V/; s/f81d4fae/f81d4faf/; s/PGEXX0/PGEXX1/; s/S444NX0K70/S444NX0K71/
	s/WX71A55/WX71A56/; s/S21HNXAG51/S21HNXAG52/; s/5VE0BAD/5VE0BAE/; s/4C53/4C54/' \
	$bench/vm-elitebook/lshw.json >"$WORK/once.json"
sed 's/EliteBook 840 G3/EliteBook 840/' "$WORK/once.json" | cat "$WORK/once.json" - >"$WORK/twice.json"
waiting() { trac "$1" review --json | sed -n 's/.*"waiting": //p'; }
for old in "${released[@]}"; do
	name=old$((++count)) past=("$WORK/past") disk=S21HNXAG5000${count}0X
	sed "s/S21HNXAG512345X/$disk/g" $bench/erasure/nwipe033-sda-dodshort.log |
		cat $bench/erasure/nwipe042-bad-disk.log - >"$WORK/past/appended.log"
	# the first version read no file that two outputs were appended to
	[ "$old" = "${release[0.1.0]:-}" ] || past+=("$WORK/twice.json")
	BIN=$old
	make_node workshop "$name" --commune 31254
	start "$name"
	trac "$name" import --date 2026-03-01 "${past[@]}" >"$WORK/$name.out" 2>&1 || true
	stop "$name"
	BIN=$today
	start "$name"
	before=$(($(field "$name" own_size) + $(waiting "$name")))
	trac "$name" import --date 2026-03-01 "${past[@]}" >"$WORK/out" 2>&1 || true
	# what waited may be recorded now
	[ $(($(field "$name" own_size) + $(waiting "$name"))) -le "$before" ] ||
		fail "$old: recorded or asked again: $(cat "$WORK/out"; trac "$name" review)"
	# an item of a file that is cut into reports now
	item=$(trac "$name" review | sed -n 's/^ *\([0-9]*\) .*'"$disk"'.*/\1/p' | head -n 1)
	trac "$name" review --accept "$item" "serial=PF2OLD0$count" maker=LENOVO >/dev/null
	trac "$name" show "PF2OLD0$count" | grep -q "$disk: erased" ||
		fail "$old: not recorded: $(trac "$name" show "PF2OLD0$count")"
	size=$(field "$name" own_size)
	trac "$name" import --date 2026-03-01 "${past[@]}" >/dev/null 2>&1 || true
	field_is "$name" own_size "$size" || fail "$old: what was accepted is recorded again"
done
check_all
