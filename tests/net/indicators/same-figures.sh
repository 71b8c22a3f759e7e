#!/usr/bin/env bash
# One ledger gives the same figures wherever people read them: on the page of a hub, in its CSV, in
# the workbook of a publication, in a donor's certificate and in trac.
# PICTURES=DIR keeps pictures of the pages and of the certificate there, to be looked at.
# area: indicators
# cost: light quick
. "$(dirname "$0")/../begin.bash"
export TZ=UTC

TOWN=21310555400017
make_authority
make_node hub occitanie --http 127.0.0.1:0 --title 'Hub Occitanie'
echo 'contact = "05 00 00 00 00"' >>"$WORK/occitanie/tracd.conf"
start occitanie
make_node workshop alpha --commune 31555 --title 'Atelier Garonne'
start_before_report alpha
year=$(published_year)

# 20 came: 18 of 21 announced, and 2 others. 16 were erased, 14 refurbished, 12 given to households
# of Tarn-et-Garonne.
say "a town gives 20 laptops"
/usr/bin/python3 - "$year" "$TOWN" >"$WORK/events" <<'EVENTS'
import json
import sys

year, town = sys.argv[1:]


def tell(kind, day, number, **fields):
    print(json.dumps({"kind": kind, "date": f"{year}-{day}T10:00:00Z", "maker": "HP",
                      "serial": f"SAM0TEST{number:02}", **fields}))


print(json.dumps({"kind": "donation_announced", "date": f"{year}-03-01T10:00:00Z", "donor": town,
                  "donor_type": "local_authority", "count": 21,
                  "announced": ",".join(f"serial:SAM0TEST{i:02}:HP" for i in range(3, 24))}))
functions = "power,display,keyboard,pointer,storage,memory,battery,sound,wireless,ports,charger"
for i in range(1, 21):
    disk = {"medium.serial": f"SAMDISK{i:02}", "medium.type": "ssd",
            "medium.capacity_bytes": "256GB"}
    tell("received", "03-10", i, origin="external", donor_type="local_authority", donor=town,
         device_type="laptop")
    tell("identified", "03-11", i, device_type="laptop", year=year, **disk)
    if i <= 15 or i == 20:
        tell("data_erased", "03-12", i, level="purge", technique="block_erase", tool="nwipe",
             verification="full", verification_result="success", result="success", **disk)
        tell("tested", "03-13", i, grid="standard", grid_version="1", functions_expected="11",
             results=functions.replace(",", ":success,") + ":success")
    if i <= 14:
        tell("refurbished_declared", "03-14", i, warranty_months="6")
    if i <= 12:
        tell("made_available", "04-02", i, mode="donation", recipient_type="final_user",
             public="low_income", department="82")
EVENTS
trac alpha record - <"$WORK/events" >/dev/null
report_households occitanie alpha
publish_years occitanie
url=http://127.0.0.1:$(field occitanie http_port)
counted() { curl -sf "$url/figures.json?period=$year" | grep -q '"chosen": .*"refurbished": 14,'; }
wait_for 60 "all is counted" counted

# same WHERE WORDS: the words stand in $WORK/said
same() {
	sed 's/\xc2\xa0/ /g' "$WORK/said" | tr -s ' \n' ' ' | grep -qF -- "$2" ||
		fail "$1 has no \"$2\": $(cat "$WORK/said")"
}
page() { curl -sf "$url/?period=$year$1" | sed '1,/<main/d; s/<[^>]*>/ /g' >"$WORK/said"; }
figure() { trac occitanie indicators "$1" --csv | sed -n "s/^$1,\"[^\"]*\",\([0-9]*\),.*/\1/p"; }

say "trac: 20 collected, 14 refurbished, 12 given to households, all 12 erased"
[ "$(figure I01) $(figure I02) $(figure I03) $(figure I03e)" = "20 14 12 12" ] ||
	fail "trac: $(figure I01) $(figure I02) $(figure I03) $(figure I03e)"

say "12 of 12 would reveal everybody, so the page and all files have only a lower bound"
page ""
same "the page" ' 12 remis à des bénéficiaires Ménages modestes, là où ils habitent'
same "the page" ' ≥ 5 appareils reçus'
page '&department=82'
same "the page of Tarn-et-Garonne" ' ≥ 5 appareils reçus'
assert_json '.chosen | .given == 5 and .given_erased == 5 and .status.given == "at_least"' \
	visit "$url/figures.json?period=$year"
trac occitanie indicators --publish "$WORK/bound" --from "$year-01" --to "$year-12" >/dev/null
cut -d, -f1,5,12,13 "$WORK/bound/indicateurs.csv" >"$WORK/said"
same "indicateurs.csv" "$year-04,R76,12, $year-04,FR,12,"
same "indicateurs.csv" "$year,82,0,5 $year,R76,12,5 $year,FR,12,5"

say "without a threshold: the page of the hub, and its CSV"
stop occitanie
echo 'publish_threshold = 0' >>"$WORK/occitanie/tracd.conf"
start occitanie
wait_for 20 "HTTP is up" prints '^[1-9]' field occitanie http_port
url=http://127.0.0.1:$(field occitanie http_port)
wait_for 60 "all is counted" counted
page ""
same "the page" ' 20 appareils collectés 14 déclarés reconditionnés'
same "the page" ' 12 remis à des bénéficiaires '
same "the page" ' ≥ 12 appareils reçus (indicateur FNE, I03) ≥ 12 avec effacement enregistré'
page '&department=82'
same "the page of Tarn-et-Garonne" 'Tarn-et-Garonne (82) ≥ 12 appareils reçus'
page '&department=R76'
same "the page of Occitanie" 'Occitanie ≥ 12 appareils reçus'
curl -sf "$url/departments.csv?period=$year" >"$WORK/said"
same "the CSV of the page" '31,Haute-Garonne,secret,secret,14,14,secret'
same "the CSV of the page" '82,Tarn-et-Garonne,12,12,0,0,12'

say "the publication: its CSV and its workbook"
trac occitanie indicators --publish "$WORK/year" --from "$year-01" --to "$year-12" >/dev/null
cut -d, -f1,5,9,10,13,18 "$WORK/year/indicateurs.csv" >"$WORK/said"
same "indicateurs.csv" "$year,FR,20,14,12,12"
tests/lib/book.py "$WORK/year/tableur.xlsx" >"$WORK/said"
same "tableur.xlsx" \
	"row: '$year' | $year-01-01 | $year-12-31 | FR | Tout le réseau | | 1 | 20 | 14 | 14 | 12 | 12 | 12 |"

say "the certificate of the town, and its workbook"
LANGUAGE=fr trac alpha proof --donor $TOWN --year "$year" --out "$WORK/town" --xlsx >"$WORK/made"
pdftotext -raw "$WORK/town/"*.pdf "$WORK/said"
same "the certificate" '21 annoncés par le donateur 20 arrivés'
same "the certificate" '16 enregistrés comme effacés'
same "the certificate" '14 réemployés ou disponibles'
same "the certificate" '18 sur 21 annoncés, et 2 autres'
same "the certificate" 'Remis pour un nouvel usage 12 Prêts, à l'
same "the certificate" '(effacement par blocs), vérifié selon l'
same "the certificate" 'Réemploi et réutilisation'
tests/lib/book.py "$WORK/town/"*.xlsx >"$WORK/said"
same "the workbook of the town" '| 20'

if [ "${PICTURES:-}" ]; then
	pdftoppm -r 80 -png "$WORK/town/"*.pdf "${PICTURES:-}/certificate"
	NPM=$PWD/$BUILD/npm ADDRESS=$url \
		PATHS="/?period=$year /?period=$year&department=R76 /?period=$year-04&department=82" \
		node tests/lib/public_body.mjs
fi
check_all
