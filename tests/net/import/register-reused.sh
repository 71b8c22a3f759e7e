#!/usr/bin/env bash
# A later import takes a tick back, asks about a row that is used again, and invents no step.
# area: import
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming already_gone
export COLUMNS=100

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
TITLES="N° de série;Marque;Date d'entrée;Effacé;Statut;Date de sortie;Bénéficiaire"
list() { printf '%s\n' "$TITLES" "$@" >"$WORK/list.csv"; }
map() { printf '%s\n' kind=history donor_type=company undated=estimate sales=solidarity \
	wipe_date=success "$@" >"$WORK/map"; }
import() { trac shop import --map "$WORK/map" "$WORK/list.csv" "$@" </dev/null; }
outcome() { assert_json ".history.counts | $1" import --json; }
# has SERIAL DATA STEPS: the state of its data, and the days of its wipes, exits and returns
has() {
	assert_json ".devices[0] | [.data, ([.events[] | select(.notes | index(\"corrected\") | not)
		| select(.kind | test(\"erased|available|returned\")) | .time[5:10] + \" \" + .kind[0:4]]
		| join(\", \"))] == [\"$2\", \"$3\"]" trac shop show "$1" --json
}
wipe() {
	trac shop record -q wiped "$1" date=2026-07-07T16:00 "medium.serial=WL$1" medium.type=hdd \
		technique=overwrite tool=nwipe verification=no_verification result=success
}
map

say "a tick that is taken back withdraws the wipe, but a missing column does not"
list '9TXB001;Dell;15/01/2026;Oui;En stock;;'
import -q
TITLES=${TITLES/Effacé;/} list '9TXB001;Dell;15/01/2026;En stock;;'
outcome '.withdrawn == 0'
list '9TXB001;Dell;15/01/2026;Non;Donné;20/03/2026;'
outcome '[.withdrawn, .alarms] == [1, 1]'
has 9TXB001 unknown '03-20 made'

say "a script must say whether the next borrower is a mistake"
list '9TXH001;Dell;15/01/2026;Oui;Prêté;20/02/2026;Famille A'
import -q
list '9TXH001;Dell;15/01/2026;Oui;Prêté;20/06/2026;Famille B'
refused 65 reused:9TXH001:2026-02-20=returned import
map reused:9TXH001:2026-02-20=returned
outcome '[.new, .returns, .estimated, .corrected, .alarms] == [2, 1, 1, 0, 1]'
has 9TXH001 to_erase '01-15 data, 02-20 made, 02-21 retu, 06-20 made'

say "an undone import asks again"
size=$(field shop own_size)
trac shop undo "shop/$((size - 2))-$((size - 1))" >/dev/null
map
refused 65 reused:9TXH001:2026-02-20=returned import
map reused:9TXH001:2026-02-20=returned
outcome '[.new, .returns] == [2, 1]'

say "that answer does not apply to the next exit, and a person is asked"
list '9TXH001;Dell;15/01/2026;Non;En stock;;'
refused 65 reused:9TXH001:2026-06-20=mistake import
printf '%s\n' '' 2 yes |
	script -qec "$BIN/trac --home $WORK/shop import $WORK/list.csv" /dev/null >"$WORK/out"
grep -q 'needs an answer' "$WORK/out" || fail "the question has a default: $(cat "$WORK/out")"

say "a new tick is a new wipe"
list '9TXH001;Dell;15/01/2026;Oui;En stock;;'
outcome '[.new, .erased_by_result] == [1, 1]'
has 9TXH001 erased '01-15 data, 02-20 made, 02-21 retu, 06-20 made, 06-21 retu, 06-21 data'

say "a mistake is withdrawn"
list '9TXH002;Dell;15/01/2026;Oui;Donné;20/02/2026;Famille A'
import -q
list '9TXH002;Dell;15/01/2026;Oui;En stock;;'
map 'reused:*=mistake'
outcome '[.withdrawn, .new] == [1, 0]'
has 9TXH002 erased '01-15 data'

say "a later arrival dates the return, and the old tick is no new wipe"
list '9TXH003;Dell;15/01/2026;Oui;Donné;20/02/2026;Famille A'
import -q
list '9TXH003;Dell;15/05/2026;Oui;En stock;;'
map 'reused:*=returned'
refused 65 'still has the earlier wipe' import
list '9TXH003;Dell;15/05/2026;Non;En stock;;'
outcome '[.new, .returns, .estimated, .in_stock] == [1, 1, 0, 1]'
map
list '9TXH003;Dell;15/05/2026;Oui;Donné;20/06/2026;Famille B'
outcome '[.new, .corrected, .alarms] == [2, 0, 0]'
has 9TXH003 erased '01-15 data, 02-20 made, 05-15 retu, 05-15 data, 06-20 made'

say "nor is it after a return that was recorded first"
list '9TXH004;Dell;15/01/2026;Oui;Prêté;20/02/2026;Famille A'
import -q
trac shop record -q returned 9TXH004 date=2026-05-15 reason=loan_ended
list '9TXH004;Dell;15/05/2026;Oui;En stock;;'
refused 65 'still has the earlier wipe' import

say "a wipe before the import of an undated loan does not follow its return"
list '9TXH005;Dell;15/01/2026;;Prêté;;Famille A'
import -q
wipe 9TXH005
list '9TXH005;Dell;15/01/2026;;En stock;;'
map 'reused:*=returned'
import -q
has 9TXH005 to_erase "01-15 made, 07-07 data, $(date +%m-%d) retu"
list '9TXH005;Dell;15/01/2026;;Donné;20/10/2026;'
refused 65 'edit the date of that return' import
trac shop edit "shop/$(($(field shop own_size) - 1))" date=2026-10-01 >/dev/null
outcome '[.given, .new, .corrected] == [1, 1, 0]'
map

say "the date of a status is no loan, unless an answer says so"
list '9TXJ900;Dell;15/01/2026;Oui;Prêté;20/02/2026;' \
	'9TXJ001;Dell;15/01/2026;Oui;En stock;19/01/2026;'
refused 65 exit_in_stock=ANSWER import
map exit_in_stock=ignore
outcome '[.in_stock, .returns] == [1, 0]'
has 9TXJ001 erased '01-15 data'
map exit_in_stock=loan
outcome '[.in_stock, .returns, .estimated] == [1, 1, 1]'
has 9TXJ001 to_erase '01-15 data, 01-19 made, 01-19 retu'

say "an estimated exit follows the work that is recorded"
map
list '9TXK001;Dell;15/01/2026;;En stock;;'
import -q
wipe 9TXK001
for arrival in 15 12; do
	list "9TXK001;Dell;$arrival/01/2026;Oui;Donné;;"
	outcome '[.given, .alarms] == [1, 0]'
	has 9TXK001 erased '07-07 data, 07-07 made'
done

say "a number is corrected while its row gains a wipe, and another row is deleted"
TITLES=${TITLES/Effacé/Effacé le}
list 9TXL{001,102,203,304,405}';Dell;15/01/2026;;En stock;;'
import -q
list 9TXL{203,304,405}';Dell;15/01/2026;;En stock;;' '9TXL182;Dell;15/01/2026;19/01/2026;En stock;;'
assert_json '[.questions[] | select(.state == "open").ask | test("9TXL102 .* 9TXL182")] == [true]' \
	eval 'import --json || true'
map corrects:9TXL182=yes
outcome '[.new, .missing] == [1, 1]'
has 9TXL182 erased '01-19 data'
assert_json '[.devices[].device | select(startswith("9TXL"))] | length == 5' trac shop stock --json

say "a date that replaces the word for a failure is a success"
list '9TXM001;Dell;15/01/2026;Échec;En stock;;'
import -q
list '9TXM001;Dell;15/01/2026;19/05/2026;En stock;;'
refused 65 "failed:9TXM001:$(date +%F)=mistake" import
map "failed:9TXM001:$(date +%F)=mistake"
outcome '[.corrected, .erased_by_date] == [1, 1]'
has 9TXM001 erased '05-19 data'

say "an older copy does not restore the success that an undated failure has replaced"
list '9TXM001;Dell;15/01/2026;Échec;En stock;;'
import -q
list '9TXM001;Dell;15/01/2026;19/05/2026;En stock;;'
map 'failed:*=real'
for _ in 1 2; do outcome '[.new, .corrected] == [0, 0]'; done
assert_json '.devices[0].data != "erased"' trac shop show 9TXM001 --json

say "nor does it move a failure before a success"
TITLES="N° de série;Marque;Date d'entrée;Date d'effacement;Effacement"
map
list '9TXN001;Dell;15/01/2026;06/11/2026;Échec'
import -q
wipe 9TXN001
list '9TXN001;Dell;15/01/2026;19/01/2026;Échec'
refused 65 failed:9TXN001:2026-11-06=real import

say "the row after a loan may have a later arrival or none, a tick, and any exit"
TITLES="N° de série;Marque;Date d'entrée;Effacé;Statut;Date de sortie;Date de retour;Remarques"
map remarks=unrelated
LOAN='Dell;15/01/2026;Oui;En stock;20/02/2026;20/03/2026;'
list '9TXP001;Dell;20/03/2026;Oui;Donné;20/04/2026;;sans chargeur' "9TXP001;$LOAN" "9TXP002;$LOAN" \
	'9TXP002;Dell;;;Prêté;20/04/2026;;' "9TXP003;$LOAN" '9TXP003;Dell;15/01/2026;;En stock;;;'
outcome '[.given, .lent, .in_stock, .alarms, .new] == [1, 1, 1, 1, 15]'
has 9TXP001 erased '01-15 data, 02-20 made, 03-20 retu, 03-20 data, 04-20 made'
says 'sans chargeur' trac shop show 9TXP001
outcome '[.new, .corrected, .withdrawn] == [0, 0, 0]'

say "an undone import of such rows is repeated only with --again"
list "9TXP004;$LOAN" '9TXP004;Dell;15/01/2026;;Donné;20/04/2026;;'
size=$(trac shop status --json | jq .own_size)
import -q
trac shop undo "shop/$size-$((size + 4))" >/dev/null
outcome '.new == 0'
import -q --again
has 9TXP004 to_erase '01-15 data, 02-20 made, 03-20 retu, 04-20 made'

say "a row that does not follow the return is refused for that reason"
list "9TXP005;$LOAN" '9TXP005;Dell;15/01/2026;;Prêté;15/03/2026;;' "9TXP006;$LOAN" "9TXP006;$LOAN"
refused 65 'line 2 lends the same device' import
has 9TXP006 to_erase '01-15 data, 02-20 made, 03-20 retu'
