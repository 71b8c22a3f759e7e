#!/usr/bin/env bash
# A guessed command works, or its refusal leads to the command that does. An advised command works
# when it is pasted into a shell.
# area: cli
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
confirming never_received already_here other_maker unknown_request

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
t() { trac shop "$@" </dev/null; }
# paste_advice PATTERN: runs the last command of the previous output that matches
paste_advice() {
	local advice
	advice=$(cat "$WORK/out" "$WORK/err" | grep -o "$1.*" | tail -n 1)
	PATH=$BIN:$PATH TRAC_HOME=$WORK/shop exits 0 bash -c "$advice" </dev/null
}
PC='5CG 1000AA1'
t record received "$PC" type=laptop maker=HP donor_type=company date=2026-11-02 -q
mkdir "$WORK/here"
BIN=$(realpath "$BIN")
cd "$WORK/here"

say "an unknown command gets the first page of the help, and no distant spelling"
for word in revert remove amend; do
	refused 64 'undo the last action' t $word "$PC"
	! grep -q 'did you mean' "$WORK/err" || fail "$word: $(head -n 1 "$WORK/err")"
	[ ! -s "$WORK/out" ] || fail "the page was printed as an answer"
done
refused 64 'did you mean trac certificate' t certifcat
refused 65 'recycled, dismantled' t record scrapped "$PC"
refused 64 '--limit' t log --tail 20
refused 64 "trac record wiped '$PC' date=hier" t wipe "$PC" date=hier
paste_advice 'trac record'
says 'failed=keyboard' t help tested

say "a listed value selects its field, or the refusal names that field"
for words in 'failed battery' 'batterie hs' battery=broken 'broken battery'; do
	# shellcheck disable=SC2086
	refused 0 'does not work: battery' t record tested "$PC" $words --dry-run
done
refused 64 'failed=battery' t record tested "$PC" battery ok
refused 65 'Name only the functions' t record tested "$PC" battery=ok
refused 65 'not clear' t record tested "$PC" passed battery=ko
refused 64 'type=screen' t record dismantled "$PC" screen
refused 64 'maker=Lenovo' t record received PF1ABC23 laptop Lenovo
refused 64 "model='ThinkPad T480'" t record received PF1ABC23 maker=Lenovo 'ThinkPad T480'
refused 64 'type=tablet' t edit "$PC" tablet
refused 65 'nature=theft' t record lost "$PC" cause=theft
for pair in 'ready|--step ready' '--ready|--step ready' 'portables|--type laptop' \
	'tablets|--type tablet' 'sold|--way sold' 'in_work laptop|--stage in_work --type laptop'; do
	# shellcheck disable=SC2086
	[ "$(t stock ${pair%|*} --json)" = "$(t stock ${pair#*|} --json)" ] || fail "stock $pair"
done
refused 64 '--step' t stock anything

say "an unknown field lists the fields that users type, and each of them exists"
for language in en fr; do
	for action in received wiped tested repaired stored lent sent recycled; do
		LC_ALL=C.UTF-8 LANGUAGE=$language exits 65 t record $action "$PC" colour=blue
		listed=$(sed -n 's/.*\(fields are\|champs sont\) //p' "$WORK/err" | tr -d ,)
		[[ $listed = *note* && $listed != *_cents* ]] || fail "$action lists: $listed"
		for name in $listed; do
			t record $action "$PC" "$name=1" --dry-run &>"$WORK/said" || true
			! grep -q 'has no field' "$WORK/said" || fail "$action has no field $name"
		done
	done
done
refused 65 'due, ' t record lent "$PC" duration=6m

say "relative days and quarters"
yesterday=$(TZ=Europe/Paris date -d yesterday +%F)
refused 0 "$yesterday" t record repaired "$PC" battery date=yesterday --dry-run
assert_json "[.events[].kind] == [\"data_erased\"]" t log --yesterday --json
assert_json '.events == []' t log "aujourd'hui" --json
for quarter in 2026-Q4 2026-T4 'T4 2026' 2026q4; do
	assert_json '[.events[].kind] == ["received"]' t log "$quarter" --json
done
assert_json '.events == []' t log --to 2026-Q3 --json
refused 64 '2026-Q1' t log --from 2026-Q5

say "a question about backups writes none"
for word in list status vérifier; do
	refused 64 'no backup was written' t backup $word
	[ ! -e $word ] || fail "trac backup $word wrote a directory"
done
paste_advice 'trac backup'

say "advice with the name of a file"
wait_signed shop
exits 0 t certificate "$PC" -o 'Mairie de Muret.pdf'
paste_advice 'trac verify .*--'
exits 0 t show "$PC" --proof "preuve d'effacement \$1.bundle"
paste_advice 'trac verify .*--'
cd "$OLDPWD"
check_all
