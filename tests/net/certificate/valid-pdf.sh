#!/usr/bin/env bash
# qpdf finds no fault in any kind of PDF, in either language. The report's test checks the report.
# area: certificate
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
printf '%s\n' 5CG10{10..59}AAA >"$WORK/list"
sed 's/.*/{"kind":"received","serial":"&","donor_type":"company","donor":"21310555400017"}/' \
	"$WORK/list" | trac shop record -q -
for language in en fr; do
	export LANGUAGE=$language
	out=$WORK/$language
	LC_ALL='' LANG=${language}_FR.UTF-8 exits 0 trac shop certificate --devices "$WORK/list" --annex --out "$out"
	exits 0 trac shop verify "$out"/*.pdf
	exits 0 trac shop delivery 5CG1010AAA --pdf "$out/delivery.pdf"
	exits 0 trac shop label 5CG1010AAA --sheet 24 --pdf "$out/labels.pdf"
	valid_pdf "$out"/*.pdf
done
valid_pdf doc/sample/*.pdf
