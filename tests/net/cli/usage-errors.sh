#!/usr/bin/env bash
# How the command line answers words that it does not take, in both languages: it names the word
# that is wrong or missing, and what its French help names can be typed.
# area: cli
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

# in_french WORDS ARGUMENT...: what trac answers in a French session
in_french() {
	local words=$1
	shift
	LANGUAGE=fr trac alpha "$@" >"$WORK/out" 2>&1 || true
	grep -qF -- "$words" "$WORK/out" || fail "trac $*: no \"$words\": $(head -c 1000 "$WORK/out")"
}

make_authority
make_node workshop alpha --commune 31254
start alpha

say "an option that is unknown is named"
in_french '--foo' show PSIX00001 --foo
in_french '--by' indicators explain I01 --by month
in_french '-z' show PSIX00001 -qz
in_french '--foo' --foo show
in_french '--limit' indicators explain I01 --limit
in_french '--quiet=1' show PSIX00001 --quiet=1

say "what is missing is named, and each way to name devices once"
in_french 'trac search' search
in_french 'HUB' member delegate
in_french 'trac member delegate --help' member delegate hub-south
trac alpha search --json 2>"$WORK/out" && fail "search without a text"
grep -q 'TEXT is missing. Use trac search TEXT' "$WORK/out" || fail "$(cat "$WORK/out")"
trac alpha delivery 5CG8301XYZ --lot L-1 2>"$WORK/out" && fail "a serial and a lot"
grep -q 'in two ways' "$WORK/out" || fail "$(cat "$WORK/out")"

say "French words are accepted wherever English ones are"
trac alpha record --quiet reçu numéro_de_série=5CG8301XYZ fabricant=HP origine=externe \
	type_de_donateur=entreprise type=portable date=14/02/2026
for month in 2026-02 02/2026 02-2026 'février 2026'; do
	trac alpha indicators I01 --month "$month" --json | grep -q '"numerator": 1,' ||
		fail "not in $month"
done
for month in 2026-13 2026-02-14 février 2026; do
	trac alpha indicators I01 --month "$month" >"$WORK/out" 2>&1 && fail "a month: $month"
done
trac alpha indicators I01 --by mois,Département,type --json | tr -d ' \n' >"$WORK/out"
grep -q '"month":"2026-02","department":"31","type":"laptop"' "$WORK/out" || fail "$(cat "$WORK/out")"
in_french entreprise indicators I01 --by partie
make_node hub hub
trac authority member delegate hub 76 >"$WORK/out" || fail "$(cat "$WORK/out")"
trac authority member delegate hub aucune --json | grep -q '"departments": 0' || fail "not ended"

say "French texts outside the catalogue have its no-break spaces"
LANGUAGE=fr trac alpha indicators --budget 1000 >"$WORK/out"
LANGUAGE=fr trac alpha indicators --help >>"$WORK/out"
trac alpha indicators --publish "$WORK/figures" --quiet --threshold 0
sed '/^## In English/,$d' "$WORK/figures/README.md" >>"$WORK/out"
if grep -E '[^ |] [:;!?»]( |$)' "$WORK/out"; then fail "a plain space before one of : ; ! ? »"; fi

say "a file that cannot be read is named once"
for words in '--population' '--at' 'diff'; do
	in_french nowhere.txt indicators "$words" nowhere.txt
	[ "$(grep -o nowhere.txt "$WORK/out" | wc -l)" = 1 ] || fail "$words: $(cat "$WORK/out")"
done
