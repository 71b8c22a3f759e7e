#!/usr/bin/env bash
# A certificate accounts for every row of the donor's list, names who took the waste, and prints the
# reuse target only for donors that the décret names.
# area: certificate
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
export TZ=UTC COLUMNS=100

TOWN=21310555400017 HOSPITAL=21310395000019
make_authority
make_node workshop alpha --commune 31555
start alpha

event() { trac alpha record --quiet "$1" serial="$2" maker=HP date="2026-$3" "${@:4}"; }
give() {
	event made_available "$1" 09-14 mode=donation recipient_type=final_user public=everyone \
		department=31
}
# certify DONOR [OPTION...]: its output is in $WORK/out, the text of the pages in $WORK/page
certify() {
	pdf=$WORK/proof/proof-$1-2026.pdf
	trac alpha proof --donor "$1" --year 2026 --out "$WORK/proof" "${@:2}" >"$WORK/raw" 2>&1 || return
	tr -s ' \n' ' ' <"$WORK/raw" >"$WORK/out"
	pdftotext -raw "$pdf" - | sed 's/\xc2\xa0/ /g' | tr -s ' \n' ' ' >"$WORK/page"
}
has() { grep -qF -- "$2" "$WORK/$1" || fail "no \"$2\" in: $(cat "$WORK/$1")"; }
lacks() { ! grep -q -- "$2" "$WORK/$1" || fail "\"$2\" in: $(cat "$WORK/$1")"; }
verifies() {
	"$BIN/trac" --home "$WORK/none" verify "$pdf" --authority "$VKEY" --json >"$WORK/verified"
	has verified '"pages": "same"'
}

cat >"$WORK/list.csv" <<-'END'
	N° inventaire;N° de série;Marque;Type;Date de mise en service
	LA-1;5CG9301B10;HP;Portable;2019-03-01
	LA-2;5CG9301B10;HP;Portable;2019-03-01
	LA-3;5CG9O44444;HP;Portable;2019-03-01
	LA-4;5CG8MMP6C3;HP;Portable;2019-03-01
END
printf 'kind=don_annonce\ndonor_type=local_authority\n' >"$WORK/map"
if trac alpha import --map "$WORK/map" --donor $TOWN --date 2026-09-01 "$WORK/list.csv" </dev/null &>"$WORK/out"
then fail "the repeated serial does not wait"; fi
for serial in 5CG9301B10 5CG9044444 5CG8MMP63C; do
	event received $serial 09-10 donor_type=local_authority donor=$TOWN device_type=laptop
done
event weee_handed_over 5CG9301B10 09-12 recipient='Envie 2E Midi-Pyrénées' \
	waste_code=160214 weight=2
event weee_handed_over 5CG8MMP63C 09-12 recipient=Ecologic waste_code=160214 weight=2
give 5CG9044444
event received 5CG7HOSP01 09-10 donor_type=hospital donor=$HOSPITAL device_type=laptop \
	in_service_on=2020
give 5CG7HOSP01

say "a row that waits in review is named, by the command and on page 1"
wait_for 30 "a signed checkpoint" certify $TOWN --glpi
has out 'waits for a decision and is not counted: 5CG9301B10 (LA-2). Run trac review'
has page 'and 1 row not yet recorded'
has page 'list not yet recorded 5CG9301B10 (LA-2)'
verifies

say "the recipient of waste is named, and no name or code is called a SIREN"
cat "$WORK"/proof/*-glpi*.csv >"$WORK/glpi"
for file in page glpi; do
	has $file 'recipient: Envie 2E Midi-Pyrénées'
	has $file 'recipient: Ecologic'
	lacks $file 'SIREN\|x-[a-z]\{12\}'
done

say "a mistyped row keeps its year of service, and swapped characters are pointed out"
has page '1 device counts as reused in 2026'
has page 'Target reuse rate for the year 2026: 50'
lacks out 'put in service'
has out 'trac merge 5CG8MMP63C 5CG8MMP6C3'

say "a hospital gets no target, and no row of another donor"
wait_for 30 "a signed checkpoint" certify $HOSPITAL --json
has out '"public_donor": false'
has out '"waiting_rows": 0'
lacks page 'Target\|décret\|LA-2'

say "after the advised commands, the certificate accounts for every row"
trac alpha review --accept 1 >/dev/null
trac alpha same 5CG8MMP63C 5CG8MMP6C3 >/dev/null
wait_for 30 "a signed checkpoint" certify $TOWN
lacks out 'trac review'
lacks page 'not yet recorded\|not arrived'
has page '1 with several inventory numbers 5CG9301B10 (LA-1, LA-2)'
verifies

say "a certificate by name reports that it lacks the reuse rate"
by_name() { trac alpha proof --donor 'Mairie de Toulouse' --year 2026 --out "$WORK/named" "$@"; }
wait_for 30 "a signed checkpoint" certify $TOWN --name 'Mairie de Toulouse'
exits 0 by_name --stock 9
[ ! -s "$WORK/err" ] || fail "a warning without a cause: $(cat "$WORK/err")"
event received 5CG7NAME01 09-10 donor_type=local_authority 'donor=Mairie de Toulouse' \
	device_type=laptop
wait_for 30 "a signed checkpoint" by_name
assert_json '.devices == 4 and .lacks_reuse_section' by_name --json
pdftotext "$(jq -r .document "$WORK/out")" "$WORK/page"
lacks page 'under the décret'
has err 'décret n° 2023-266'
has err "trac certificate --donor $TOWN"
refused 0 '--stock has no effect' trac alpha proof --donor $HOSPITAL --year 2026 --stock 9 \
	--out "$WORK/named"
