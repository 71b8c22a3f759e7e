#!/usr/bin/env bash
# Nobody can compute who was poor from all that a hub publishes: the downloads of its pages for all
# periods and territories, two publications and signed reports. What both tell is the same.
# area: indicators
# cost: light
. "$(dirname "$0")/../begin.bash"
need_built unit/test_disclosure

make_authority
make_node hub occitanie --http 127.0.0.1:0
start occitanie
last=$(published_year)
places='31 82 09 65 34' shops=()
# Each workshop gives in its own département, so that readers know where the hand-overs went.
for commune in 31555 82121 09122 65440 34172; do
	shops+=("shop${commune::2}")
	make_node workshop "${shops[-1]}" --commune $commune
	start_before_report "${shops[-1]}"
done

say "some devices a month, in five départements"
/usr/bin/python3 - "$last" "$places" >"$WORK/events" <<'END'
import json
import random
import sys

random.seed(93)
year, places = sys.argv[1], sys.argv[2].split()
commune = {"31": "31555", "82": "82121", "09": "09122", "65": "65440", "34": "34172"}
disk = {"medium.serial": "", "medium.type": "ssd", "medium.capacity_bytes": "256GB"}
number = 0
for month in range(1, 13):
    for place in places:
        for _ in range(random.choice([0, 0, 1, 2, 4, 8, 12])):
            number += 1
            said = {"serial": f"DSC{number:04}X", "maker": "HP", "commune": commune[place]}
            medium = dict(disk, **{"medium.serial": f"DSK{number:04}X"})

            def tell(kind, day, **fields):
                print(json.dumps({"kind": kind, "date": f"{year}-{month:02}-{day:02}T10:00:00Z",
                                  **said, **fields}))

            tell("received", 2, origin="external", donor_type="school", device_type="laptop")
            tell("identified", 3, device_type="laptop", **medium)
            if random.random() < .7:
                tell("data_erased", 4, level="purge", technique="block_erase", tool="nwipe",
                     verification="full", verification_result="success", result="success", **medium)
            tell("refurbished_declared", 5)
            if random.random() < .8:
                tell("made_available", 6, mode="donation", recipient_type="final_user",
                     public=random.choice(["low_income", "low_income", "everyone"]),
                     department=place)
END
for place in $places; do
	grep "\"commune\": \"$place" "$WORK/events" | trac "shop$place" record - &>/dev/null
done
report_households occitanie "${shops[@]}"
publish_years occitanie
wait_for 20 "HTTP is up" prints '^[1-9]' field occitanie http_port
url=http://127.0.0.1:$(field occitanie http_port)

out=$WORK/out
mkdir "$out"
fetch() { curl -sf "$url/$1" -o "$out/$2" || fail "$1"; }
made=$(trac occitanie indicators I02 --csv | sed -n 's/^I02,"[^"]*",\([0-9]*\),.*/\1/p')
counted() {
	fetch "figures.json?period=$last" json &&
		grep -q "\"chosen\": .*\"refurbished\": $made," "$out/json"
}
wait_for 60 "all is counted" counted

say "all downloads of the pages, and two publications"
fetch "months.csv?period=$last" "months-$last-FR.csv"
for place in $places R76; do
	fetch "months.csv?period=$last&department=$place" "months-$last-$place.csv"
done
for period in "$last" "$last"-{01..12} "$last"-T{1..4}; do
	fetch "departments.csv?period=$period" "places-$period.csv"
done
trac occitanie indicators --publish "$WORK/year" --from "$last-01" --to "$last-12" >/dev/null
trac occitanie indicators --publish "$WORK/part" --from "$last-03" --to "$last-08" >/dev/null
cp "$WORK/year/indicateurs.csv" "$out/published-year.csv"
cp "$WORK/part/indicateurs.csv" "$out/published-part.csv"
for place in $places; do
	for period in "$last-01 $last-12" "$last-04 $last-12"; do
		trac occitanie report --from "${period% *}" --to "${period#* }" --department "$place" \
			--public --json |
			jq -r --arg line "${period/ /,},$place" '.figures[] |
				select(.id == "low_income_residents").period |
				"\($line),\(.value // "secret"),\(.status)\r"'
	done
done | sed '1i periode_debut,periode_fin,territoire_code,remis_menages_modestes,given_status\r' \
	>"$out/published-reports.csv"
grep -q ',[0-9]*,at_least' "$out/published-reports.csv" || fail "no report has a remainder"
DISCLOSURE=$out "$BUILD/unit/test_disclosure" >"$WORK/said" 2>&1 || fail "$(cat "$WORK/said")"
grep '^fetched:' "$WORK/said" || fail "nothing was checked: $(cat "$WORK/said")"

say "the pages tell what the publication tells"
/usr/bin/python3 - "$out" "$last" <<'END' || fail "two doors tell different numbers"
import csv
import sys

out, year = sys.argv[1:]
column = {"given": "remis_menages_modestes", "given_erased": "menages_modestes_effaces",
          "given_confirmed": "menages_modestes_confirmes",
          "refurbished": "appareils_reconditionnes", "collected": "appareils_collectes",
          "given_all": "appareils_mis_a_disposition", "waste": "appareils_remis_deee",
          "refurbished_confirmed": "reconditionnes_confirmes"}
lines = csv.DictReader(open(f"{out}/published-year.csv", encoding="utf-8"))
published = {(line["periode"], line["territoire_code"]): line for line in lines}
told = 0
households = ("given", "given_erased", "given_confirmed")
months = [f"{year}-{month:02}" for month in range(1, 13)]
for period in [year] + months + [f"{year}-T{quarter}" for quarter in range(1, 5)]:
    for row in csv.DictReader(open(f"{out}/places-{period}.csv", encoding="utf-8")):
        line = published.get((period, row["department"]))
        for page, name in column.items():
            want = line[name] if line else ("0" if page not in households
                                            else "secret" if period == year else "")
            told += want not in ("0", "secret", "")
            if row[page] != want:
                sys.exit(f"{period} {row['department']}: {page} {row[page]}, published {want}")
print(f"{told} numbers are told by both, and all others are the same")
END
check_all
