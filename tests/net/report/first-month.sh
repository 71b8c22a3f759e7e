#!/usr/bin/env bash
# The report of a new workshop opens on its activity, offers the agreements of imported lists,
# and has a PDF without gaps.
# area: report
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
enter_web alpha
page() { curl -sf -b "$WORK/jar" "$site/report?lang=$1"; }
serials=(5CG1000AAA 5CG7777ZZZ)
today=$(date +%F)
year=(--from "${today:0:4}-01" --to "${today:0:4}-12")

# import AGREEMENT OPTION...
import() {
	{
		echo kind,serial,maker,device_type,donor_type,donor,date,agreement
		printf "received,%s,HP,laptop,company,12345678200010,$today,$1\n" \
			"${serials[@]}"
	} >"$WORK/list.csv"
	exits 0 trac alpha import "$WORK/list.csv" "${@:2}"
}
import Essai --dry-run
import 'Fonds Garonne'
for serial in "${serials[@]}"; do
	exits 0 trac alpha record data_erased "serial=$serial" "medium.serial=S21$serial" \
		medium.type=ssd level=clear technique=overwrite tool=nwipe verification=full \
		result=success
	exits 0 trac alpha record refurbished_declared "serial=$serial"
	exits 0 trac alpha record made_available "serial=$serial" mode=donation \
		recipient_type=final_user public=low_income department=31 'person=Awa Exemple'
done

says 'Devices collected <strong>2<' page en
says 'value="a:Fonds Garonne"' page en
if prints Essai page en; then fail "a dry run has added an agreement"; fi
say "two devices for one household are not presented as two households"
says 'Remis à des ménages modestes (FNE) <strong>2<' page fr

exits 0 trac alpha report "${year[@]}" --agreement 'Fonds Garonne' --budget 1000 \
	--pdf "$WORK/report.pdf"
pdftotext -layout "$WORK/report.pdf" "$WORK/text"
grep -q '^ \{0,4\}Annual budget' "$WORK/text" || fail "the left half of the page is blank: $(<"$WORK/text")"
[ "$(grep -c 'Devices handed over by' "$WORK/text")" = 1 ] || fail "the table of months is split"
