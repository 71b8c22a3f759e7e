#!/usr/bin/env bash
# A list that is imported again records nothing new. Nor does another date make another arrival.
# area: import
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming not_arrived

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop

say "nothing is recorded of a cell where a formula failed"
cat >"$WORK/failed.csv" <<-'END'
	kind,date,serial,maker,device_type,cpu
	identified,2026-03-12,5CG8123ABF,HP,laptop,#VALEUR!
END
trac shop import --quiet "$WORK/failed.csv" </dev/null
trac shop show 5CG8123ABF --json >"$WORK/shown"
if grep -q VALEUR "$WORK/shown"; then fail "the error of a spreadsheet is recorded"; fi

say "another date makes no second arrival, unless somebody says that there was one"
cat >"$WORK/gift.csv" <<-'END'
	kind,serial,maker,origin,donor_type
	received,5CG8123ACA,HP,external,association
	received,5CG8123ACB,HP,external,association
END
import() { trac shop import --json "$@" "$WORK/gift.csv" </dev/null | tr -d ' \n'; }
size=$(field shop own_size)
import --date 2026-03-02 >/dev/null
[[ $(import --date 2026-03-09) == *'"here_already":2'* ]] || fail "the second date is not noticed"
field_is shop own_size $((size + 2)) || fail "two devices came four times"
[[ $(import --date 2026-03-02) == *'"known_before":2'* ]] || fail "the first date is not known"
import --date 2026-03-09 --again >/dev/null
field_is shop own_size $((size + 4)) || fail "they cannot come once more"

say "a list that was recorded says so, also without its date, and nothing is recorded twice"
mkdir "$WORK/stick"
printf '%s\n' 'N° de série;Marque' '5CG8123ADA;HP' '5CG8123ADB;HP' >"$WORK/stick/dons.csv"
printf '%s\n' kind=received donor_type=company >"$WORK/map"
told() { grep -qF -- "$1" "$WORK/out" || fail "no \"$1\" in: $(cat "$WORK/out")"; }
trac shop import --map "$WORK/map" --date 2026-03-12 "$WORK/stick/dons.csv" >"$WORK/out" </dev/null
size=$(field shop own_size)
for again in "$WORK/stick/dons.csv" "$WORK/stick"; do
	trac shop import "$again" >"$WORK/out" 2>&1 </dev/null || fail "$again: $(cat "$WORK/out")"
	told "$([ -d "$again" ] || echo 'already ')recorded on "
	first=$(sed -n 's/.*: trac show \([^ ]*\).*/\1/p' "$WORK/out")
	trac shop show "$first" | grep -q 5CG8123ADA || fail "$first is not the first of them"
done
if trac shop import --dry-run --json "$WORK/stick/dons.csv" >"$WORK/out" 2>/dev/null </dev/null
then fail "a program is not told what is missing: $(cat "$WORK/out")"; fi
told '"recorded_before": {'
told '"kind"'
field_is shop own_size "$size" || fail "a list is recorded twice"

say "another date is another arrival, as is --again; what was taken back is not recorded"
if trac shop import --again "$WORK/stick/dons.csv" >"$WORK/out" 2>&1 </dev/null
then fail "nobody said when they came again"; fi
trac shop import --again --map "$WORK/map" --date 2026-05-04 "$WORK/stick/dons.csv" >"$WORK/out" </dev/null
field_is shop own_size $((size + 2)) || fail "they cannot come once more"
sed 's/ADA/AEA/; s/ADB/AEB/' "$WORK/stick/dons.csv" >"$WORK/wrong.csv"
trac shop import --map "$WORK/map" --date 2026-03-12 "$WORK/wrong.csv" >"$WORK/out" </dev/null
trac shop show --json 5CG8123AEA >"$WORK/shown"
trac shop record --quiet corrected reason=did_not_occur \
	target="$(sed -n 's/.*"id": "\([0-9a-f]*\)".*/\1/p' "$WORK/shown" | head -n 1)"
if trac shop import "$WORK/wrong.csv" >"$WORK/out" 2>&1 </dev/null
then fail "what was taken back is called recorded: $(cat "$WORK/out")"; fi
size=$(field shop own_size)
wrong() { trac shop import --map "$WORK/map" --date 2026-03-12 "$@" "$WORK/wrong.csv" >"$WORK/out" </dev/null; }
wrong
told 'recorded: 0, recorded before: 1'
told 'their events were undone: 1'
field_is shop own_size "$size" || fail "what was taken back is recorded again by itself"
for _ in 1 2; do
	wrong --again
	field_is shop own_size $((size + 1)) || fail "it is not recorded once more, or twice"
done
wrong
told 'recorded: 0, recorded before: 2'
trac shop show 5CG8123AEA | grep -q 'Received at' || fail "it is not here again"

say "the id of an event gives nothing of it away, and is the same after a restore of older keys"
cat >"$WORK/lot.csv" <<-'END'
	kind,date,serial,maker,lot,place
	stocked,2026-03-12,5CG8123ACC,HP,kowalska,shop
END
trac shop import --quiet --no-names "$WORK/lot.csv" </dev/null
size=$(field shop own_size)
trac shop show 5CG8123ACC --json >"$WORK/shown"
/usr/bin/python3 - "$WORK/shown" shop <<-'END' || fail "who guesses the lot finds the id"
	import hashlib, re, sys
	fields = ('date=2026-03-12', 'kind=stocked', 'lot=kowalska', 'maker=HP', 'place=shop',
		  'serial=5CG8123ACC')
	guess = hashlib.sha256('\0'.join((sys.argv[2], *fields, '')).encode()).hexdigest()
	ids = re.findall('"id": "([0-9a-f]{32})"', open(sys.argv[1]).read())
	assert ids and all(guess[12:32] != one[12:] for one in ids), ids
END
stop shop
rm "$WORK/shop/keys/hash.key"
start shop
trac shop import --quiet --no-names "$WORK/lot.csv" </dev/null
field_is shop own_size "$size" || fail "the list is recorded twice"
check_all
