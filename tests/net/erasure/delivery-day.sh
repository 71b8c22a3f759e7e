#!/usr/bin/env bash
# A delivery note has the day and the price of the hand-over, whenever it is printed.
# area: erasure
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
export TZ=Europe/Paris

record() { exits 0 trac shop record "$1" serial=5CG0NOTE01 maker=HP date="$2" "${@:3}"; }
is_dated() {
	exits 0 trac shop delivery 5CG0NOTE01 --pdf "$WORK/note.pdf"
	says "Date: $1" pdftotext "$WORK/note.pdf" -
}

make_authority
make_node workshop shop --commune 31555
start shop
record received 2026-03-02 origin=external donor_type=company device_type=screen
is_dated "$(date +%F)"
record made_available 2026-03-09 mode=donation recipient_type=public_body public=everyone \
	department=31
is_dated 2026-03-09
says "no workshop" trac shop show --detail 5CG0NOTE01
! pdftotext "$WORK/note.pdf" - | grep -i price || fail "a donation has a price"

say "a sale has its price, also if only this workshop knows it"
for sale in 5CG0SALE01:8000 5CG0SALE02:4550; do
	exits 0 trac shop record received serial="${sale%:*}" maker=HP date=2026-03-02 \
		origin=external donor_type=company device_type=screen model=E243
	exits 0 trac shop record made_available serial="${sale%:*}" maker=HP date=2026-03-09 \
		mode=solidarity_sale price_cents="${sale#*:}" recipient_type=final_user \
		public=low_income department=31 beneficiary=new
done
exits 0 trac shop delivery 5CG0SALE01 5CG0SALE02 5CG0NOTE01 --pdf "$WORK/note.pdf"
says '45.50 EUR' pdftotext "$WORK/note.pdf" -
says 'Total price: 125.50 EUR' pdftotext "$WORK/note.pdf" -

say "a label on a sheet has the model and the workshop"
exits 0 trac shop label 5CG0SALE01 --sheet 24 --pdf "$WORK/label.pdf"
says E243 pdftotext "$WORK/label.pdf" -
says shop pdftotext "$WORK/label.pdf" -
check_all
