#!/usr/bin/env bash
# A region states its own numbers: what a coordinator, a data officer, a citizen and a journalist
# read of a seeded region is what its generator knows; and a return reveals no household.
# WORKSHOPS=13 DEVICES=3000 is the region of the study. PICTURES=DIR keeps pictures there.
# area: indicators
# cost: light
. "$(dirname "$0")/../begin.bash"
export TZ=UTC
late_clock || exit 0
shops=${WORKSHOPS:-3} devices=${DEVICES:-700}

make_authority
make_node hub occitanie --http 127.0.0.1:0 --title 'Hub Occitanie'
echo 'http_public = "127.0.0.1:0"' >>"$WORK/occitanie/tracd.conf"
start occitanie
mkdir "$WORK/seed" "$WORK/out"
say "$devices devices at $shops workshops"
tests/net/region.py events "$(reported_month)" "$shops" "$devices" "$WORK/seed"
for ((i = 0; i < shops; i++)); do
	commune=$(sed -n '1s/.*"commune": "\([^"]*\)".*/\1/p' "$WORK/seed/$i")
	make_node workshop "shop$i" --title "Atelier $i" --commune "$commune"
	start_before_report "shop$i"
	trac "shop$i" record - <"$WORK/seed/$i" >/dev/null
	report_households occitanie "shop$i"
done
page_has() {
	sed 's/<[^>]*>//g; s/\xc2\xa0/ /g' "$WORK/out/page" | tr -s ' \n' ' ' >"$WORK/said"
	grep -qF -- "$1" "$WORK/said" || fail "no \"$1\": $(cat "$WORK/said")"
}

enter_web occitanie
curl -sL -b "$WORK/jar" "$site/region?lang=en" >"$WORK/out/page"
ready=$(tr -d '{}" ' <"$WORK/seed/truth.json" | tr , '\n' | awk -F: '/^ready/ { n += $2 } END { print n }')
page_has "Ready to be given $ready counting only the $shops workshops"

year=$(published_year) last=$(reported_month)
publish_years occitanie

addresses() {
	world=http://127.0.0.1:$(sed -n 's/.*public pages on port \([0-9]*\).*/\1/p' \
		"$WORK/occitanie/tracd.log" | tail -n 1)
	curl -sf "$world/" -o "$WORK/page"
}
wait_for 20 "HTTP is up" addresses
fetch() { curl -sf "$world/$1" -o "$WORK/out/$2" || fail "$1"; }
truth() { tests/net/region.py "$@" || fail "$1: not what the generator knows"; }
quarter=$(date -d "$(date +%Y-%m-15) -5 month" +%Y)-T$((($(date -d "$(date +%Y-%m-15) -5 month" +%-m) + 2) / 3))

say "the coordinator: each month and year of the region, and what is in stock"
fetch 'months.csv?department=R76' months
truth months "$WORK/seed" "$WORK/out/months" "$last"
fetch 'years.csv?department=R76' years
truth years "$WORK/seed" "$WORK/out/years"
fetch "?department=R76&period=$year" page
households=$(sed -n "s/^$year,\([0-9]*\),.*/\1/p" "$WORK/out/years")
page_has " $households appareils reçus"
trac occitanie workshops --json | /usr/bin/python3 -c '
import json, sys
truth = json.load(open(sys.argv[1]))
for i, w in enumerate(sorted(json.load(sys.stdin)["workshops"], key=lambda w: int(w["name"][4:]))):
    assert w["ready"] == truth.get(f"ready {i}", 0) == sum(w["stock"].values()), w
' "$WORK/seed/truth.json" || fail "not what is in stock"

say "the data officer: a quarter of each département"
fetch "departments.csv?department=R76&period=$quarter" places
truth places "$WORK/seed" "$WORK/out/places" "$quarter"
trac occitanie indicators I03t --by department,destination >"$WORK/said"
grep -q 'DEPARTMENT (WORKSHOP) *DEPARTMENT (USER)' "$WORK/said" || fail "whose numbers are these: $(cat "$WORK/said")"

say "the journalist: a signed publication, its columns, and other sites may read it"
fetch data/ page
page_has "Licence Ouverte 2.0"
page_has "appareils_mis_a_disposition"
trac occitanie indicators --publish "$WORK/occitanie/publication" >/dev/null
fetch data/ page
page_has "Publication signée Hub Occitanie, le "
fetch data/indicateurs.csv published
truth published "$WORK/seed" "$WORK/out/published" "$last"
fetch data/schema.json schema
tests/lib/schema.py "$WORK/out/schema" "$WORK/out/published" || fail "the schema or the file is wrong"
curl -sf -D "$WORK/out/head" "$world/data/indicateurs.csv" -o "$WORK/out/again"
grep -qi '^access-control-allow-origin: \*' "$WORK/out/head" || fail "other sites may not read the data"
! curl -sf "$world/data/..%2ftracd.conf" >/dev/null || fail "the settings are open data"

if [ "${PICTURES:-}" ]; then
	NPM=$PWD/$BUILD/npm ADDRESS=$world \
		PATHS="/ /?department=R76 /?department=R76&period=$year /?department=82 /?period=$quarter /data/" \
		node tests/lib/public_body.mjs
fi

say "a return lowers a published count by one, whoever had the device"
published() { private_sql "$1" "SELECT value FROM facts WHERE name = 'households-years'"; }
fetch 'years.csv?department=R76' kept
given=$({
	grep -m 3 '"made_available".*"low_income"' "$WORK/seed/0"
	awk '/"made_available"/ && !/"low_income"/ && n++ < 2' "$WORK/seed/0"
} | sed 's/.*"serial": "\([^"]*\)".*/\1/')
for serial in $given; do
	trac shop0 record --quiet returned serial="$serial" maker=HP reason=delivery_error
done
same() { cmp -s <(cut -d, -f"$1" "$WORK/out/kept") <(cut -d, -f"$1" "$WORK/out/now"); }
moved() { fetch 'years.csv?department=R76' now && ! same 11; }
# A page keeps figures a hundred times as long as it waited for them, and ten minutes at most.
wait_for 600 "the devices given are fewer" moved
others() { awk -F, '$2 + 0 > 0 { print $1, $11 - $2 }' "$WORK/out/$1"; }
cmp <(others kept) <(others now) || fail "a return reveals the situation of its household"
fetch '?department=R76' page
page_has "Ateliers sans enregistrement depuis plus de 31 jours"

say "a hub that is restored tells no other numbers than before"
trac occitanie backup "$WORK/saved" --quiet
"$BIN/trac" --home "$WORK/restored" restore --from "$WORK/saved" --keys "$WORK/occitanie/keys" >/dev/null
cmp <(published occitanie) <(published restored) || fail "what was told is lost"
check_all
