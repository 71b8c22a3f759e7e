#!/usr/bin/env bash
# A recipient that tracd cannot read is reported as an error, never as absent.
# area: privatedb
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/api_lib.sh
advice='trac store repair'

hand_over() {
	exits 0 trac alpha record made_available "serial=$1" maker=HP "id=$1" public=low_income \
		department=31 "${@:2}"
}
api() { curl_answers "$@" --oauth2-bearer "$token"; }
page() { curl -sL -b "$WORK/jar" "$site$1" "${@:2}"; }

make_authority
make_node workshop alpha --commune 31555
start alpha
token=$(new_token alpha erp names,documents)
for i in 1 2 3; do receive alpha 5CG800000$i; done
hand_over 5CG8000002 mode=donation recipient_type=intermediary person='Centre Guivarch'
hand_over 5CG8000001 mode=solidarity_sale recipient_type=final_user price=80 \
	person='Aline Durand' beneficiary=new
beneficiary=$(grep -oP '^beneficiary: \K\w+' "$WORK/out")
says Durand trac alpha beneficiary "$beneficiary" --json
exits 0 trac alpha delivery 5CG8000001 --pdf "$WORK/intact.pdf"
says 'Total price: 80.00 EUR' pdftotext "$WORK/intact.pdf" -
stop alpha
leaf=$(private_sql alpha "SELECT rootpage FROM sqlite_schema WHERE name = 'recipients'")
zero_bytes "$WORK/alpha/bench/private.db" $((leaf * 4096 - 512)) 256
start alpha
start_api alpha
enter_web alpha

say "answers and documents that need the recipient fail"
api 500 GET /events/5CG8000001/names
api 500 POST /delivery-notes --json '{"devices": ["5CG8000001"], "to": "Aline Durand"}'
refused 74 "$advice" trac alpha delivery 5CG8000001 --pdf "$WORK/note.pdf"
[ ! -e "$WORK/note.pdf" ] || fail "a delivery note was written without its price"
refused 74 "$advice" trac alpha beneficiary "$beneficiary" --json
refused 74 "$advice" trac alpha requests --partners
for path in '/devices?step=left' '/device/5CG8000001?with=5CG8000003'; do
	says 500 page "$path" -o /dev/null -w '%{http_code}'
done

say "the signed history remains available, with a warning"
refused 0 "$advice" trac alpha show 5CG8000001 --proof "$WORK/device.bundle"
exits 0 trac alpha verify "$WORK/device.bundle"
says 'the recipient cannot be read' page /device/5CG8000001
