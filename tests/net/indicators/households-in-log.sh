#!/usr/bin/env bash
# Where an old log has household details, trac doctor, trac privacy and trac household --forget
# report that other members can read them.
# area: indicators
# cost: light
. "$(dirname "$0")/../begin.bash"

# Runs trac at alpha, and prints its output as one line. doctor also fails for other reasons.
unwrapped() { { trac alpha "$@" || true; } | tr -s ' \n' ' '; }

open_stored one-household 0.3.0-early
for node in authority alpha; do start $node; done

wait_for 30 "a certificate" trac alpha proof --donor 21310555400017 --year 2025 --out "$WORK/proof"
pdftotext "$WORK"/proof/*.pdf - | grep -z 'dept\.[^0-9]*46' >/dev/null ||
	fail "the certificate omits the département that the log contains"
says "referring organisation) stay on this node" unwrapped privacy
says "1 recorded event contains household details" unwrapped privacy
says "1 recorded event contains household details" unwrapped doctor
says "move_hand_overs" unwrapped doctor
says "encore les lire&nbsp;: 1." unwrapped privacy register

say "the advice helps"
echo 'move_hand_overs = "yes"' >>"$WORK/alpha/tracd.conf"
trac alpha reload >/dev/null
wait_for 60 "nothing is readable" prints "No recorded event contains" unwrapped doctor
says "Aucun événement déjà enregistré" unwrapped privacy register
exits 0 trac alpha privacy
if grep -i household "$WORK/out"; then fail "there is nothing to warn about"; fi
check_all

say "forgetting a recipient warns about details that are in the log"
open_stored name-everywhere 0.3.0
start alpha
assert_json '.details_in_log == true' trac alpha household 5CG8ALL001 --json
says "Other members can still read the household details" unwrapped household 5CG8ALL001 --forget
receive alpha 5CG8NEWER1
trac alpha record --quiet made_available serial=5CG8NEWER1 maker=HP mode=donation department=46 \
	recipient_type=intermediary public=precarious person="Odile Petit"
assert_json '.forgotten and .details_in_log == false' \
	trac alpha household 5CG8NEWER1 --forget --json
check_all
