#!/usr/bin/env bash
# Every kind of event: the example printed by `trac record --help` and in
# doc/vocabulary.md can be recorded and shown in both languages, and the help
# names all fields.
# area: record
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming already_gone already_here leaves_again never_left repeated request_met still_away \
	unknown_recipient wrong_reason

make_authority
make_node workshop alpha --commune 31254
start alpha

say "each example is recorded"
count=0
while read -r kind example; do
	[[ $kind == \#* || -z $kind ]] && continue
	count=$((count + 1))
	eval "words=($example)"   # our own file; eval keeps quoted text together
	[ "$kind" != received ] || words+=(id=0198f6a2c4007a10b1c2d3e4f5061728) # a later target
	trac alpha record "$kind" "${words[@]}" >"$WORK/out" 2>&1 ||
		fail "$kind $example: $(cat "$WORK/out")"
	trac alpha record --help "$kind" >"$WORK/help"
	grep -qF "trac record $kind $example" "$WORK/help" || fail "$kind: no example in its help"
	trac alpha record --help "$kind" --json >"$WORK/help.json"
	grep -q '"fields"' "$WORK/help.json" || fail "$kind: no fields in JSON"
done <conf/data/examples.tsv
[ "$count" = 34 ] || fail "$count examples for 34 kinds"
field_is alpha own_size 34 || fail "own size $(field alpha own_size)"

say "and so is each that the French help gives"
LANGUAGE=fr trac alpha record --help all >"$WORK/page"
count=0
while read -r _ _ kind example; do
	count=$((count + 1))
	eval "words=($example)"
	# The English example has withdrawn the same target.
	[ "$kind" != rectifié ] || trac alpha undo -q alpha/29
	trac alpha record "$kind" "${words[@]}" >"$WORK/out" 2>&1 ||
		fail "$kind $example: $(cat "$WORK/out")"
	LANGUAGE=fr trac alpha record --help "$kind" >"$WORK/help"
	grep -qF "trac record $kind $example" "$WORK/help" || fail "$kind: no example in its help"
done < <(grep '^    trac record ' "$WORK/page")
[ "$count" = 34 ] || fail "$count French examples for 34 kinds"
grep -q 'trac record reçu numéro_de_série=.* type_de_donateur=collectivité' "$WORK/page" ||
	fail "the French examples are not in French"
trac alpha show --detail 5CG8301XYZ --json | tr -d ' \n' >"$WORK/out"
for value in '"weight_grams":900' '"cost_cents":1250' '"memory_bytes":8589934592'; do
	[ "$(grep -o "$value" "$WORK/out" | wc -l)" = 2 ] || fail "not $value in both languages"
done

say "the device of the examples has its life, in both languages"
trac alpha show --detail 5CG8301XYZ >"$WORK/en"
LC_MESSAGES=fr_FR.UTF-8 LC_ALL="" trac alpha show --detail 5CG8301XYZ >"$WORK/fr" 2>"$WORK/warnings"
# these kinds are about no device or about a lot, or correct an event that does
# not exist, so trac show does not print them
others=" collected need_requested training_given satisfaction_recorded corrected cost_recorded medium_received "
others+="receipt_issued "
while IFS='|' read -r kind english french; do
	[[ $others == *" $kind "* ]] && continue
	grep -q "$english" "$WORK/en" || fail "show in English has no \"$english\" ($kind)"
	grep -q "$french" "$WORK/fr" || fail "show in French has no \"$french\" ($kind)"
done < <(sed -n 's/^\*[a-z_]*\*: \(.*\), en français \([^.]*\)\..*/\1|\2/p' doc/vocabulary.md |
	paste -d'|' <(sed -n 's/^## //p' doc/vocabulary.md) -)
check_all
