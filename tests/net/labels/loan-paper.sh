#!/usr/bin/env bash
# The paper that a borrower signs states the loan and its end, and To do lists a late loan.
# area: labels
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/labels/forms.bash

day() { date -d "$1 days ago" +%F; }
record() { exits 0 trac alpha record -q "$@"; }
lend() {
	act lent "$1" a.mode=loan "a.person=$2" a.public=low_income a.recipient_type=final_user \
		a.department=31 a.day="$(day 80)" a.due="$3"
}
# paper PATTERN OPTION...: the text of the delivery note matches
paper() {
	trac alpha delivery --pdf "$WORK/note.pdf" "${@:2}" >"$WORK/printed" 2>&1
	pdftotext -raw "$WORK/note.pdf" - | text >"$WORK/text"
	grep -q "$1" "$WORK/text" || fail "the note lacks $1: $(cat "$WORK/text")"
}

trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
enter_web alpha
for serial in 5CG1000AAA 5CG2000BBB 5CG3000CCC; do
	record received serial=$serial maker=HP donor_type=company \
		device_type=laptop date="$(day 90)"
	record data_erased serial=$serial medium.type=hdd level=clear technique=overwrite \
		tool=nwipe verification=full result=success date="$(day 89)"
	record refurbished_declared serial=$serial warranty_months=6 date="$(day 88)"
done

say "the paper of a loan has its end instead of a warranty"
lend 5CG1000AAA 'Awa Exemple' "$(day 40)"
paper "Loan note.*Awa Exemple.*Loan until $(day 40).*must be returned" --act "$ACT"
! grep -q '6 months' "$WORK/text" || fail "the loan has a warranty"
paper "Delivery note.*Loan until $(day 40).*6 months" 5CG1000AAA 5CG3000CCC

say "a name that the fonts lack is left to be written by hand"
lend 5CG2000BBB 'محمد Exemple' "$(day -10)"
paper 'To: \.\.\.\.' --act "$ACT"
prints 'by hand' text <"$WORK/printed" || fail "the user is not told to write the name"

say "To do counts the late loans until they are returned"
record made_available serial=5CG3000CCC mode=loan recipient_type=final_user public=low_income \
	department=31 date="$(day 85)"
paper 'Loan until \.\.\.\.' 5CG3000CCC
prints '>1 loan is overdue' get / || fail "To do omits the late loan"
record returned serial=5CG1000AAA reason=loan_ended
! prints overdue get / || fail "To do lists a loan that has ended"

say "the certificate of an action has a translated file name"
LANGUAGE=fr assert_json '.document | test("proof-1_appareil-")' \
	trac alpha certificate --act "$ACT" --pending -o "$WORK/proof" --json
