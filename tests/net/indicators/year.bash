# shellcheck shell=bash disable=SC2034,SC2004
# Shared by year-totals.sh and the recipe of its fixture.

export TZ=UTC
late_clock || exit 0
year=2027 next=2028 running=()

# on_day DATE NODE...: only these nodes run, on that day
on_day() {
	for name in "${running[@]}"; do stop "$name"; done
	export LATE_S=$(($(date -d "$1 12:00" +%s) - EPOCHSECONDS))
	running=("${@:2}")
	for name in "${running[@]}"; do
		CLOCK[$name]="env LD_PRELOAD=$LATE"
		start "$name" env "LD_PRELOAD=$LATE"
	done
}
serial=0
# lives MONTH COUNT PUBLIC [DEPARTMENT]: prints the events of laptops that were given in that month
lives() {
	local i device
	for ((i = 0; i < $2; i++)); do
		printf -v device '"serial":"5CGYEAR%04d","maker":"HP","date":"%s-01T0' \
			$((++serial)) "$1"
		cat <<-END
			{${device}1:00:00Z","kind":"received","origin":"external",\
			"device_type":"laptop"}
			{${device}2:00:00Z","kind":"refurbished_declared"}
			{${device}3:00:00Z","kind":"made_available","mode":"donation",\
			"public":"$3","recipient_type":"final_user"${4:+,\"department\":\"$4\"}}
		END
	done
}
# record: records $WORK/events at the workshop
record() {
	trac vannes record --quiet - <"$WORK/events" &>/dev/null
}
# has_given HUB YEAR COUNT: the hub knows the situation of that many recipients
has_given() {
	json_matches ".unattributed == 0 and .figures[0].numerator == $3" \
		trac "$1" indicators I03t --year "$2" --json
}
# table HUB NAME
table() { private_sql "$1" "SELECT value FROM facts WHERE name = 'households-$2'"; }
# has_counted HUB NAME MONTH
has_counted() { grep -qx "$(($(date -d "$3-01" '+%Y * 12 + %-m - 1')))" <(table "$1" "$2"); }
publish() {
	rm -rf "$WORK/open"
	trac "$1" indicators --publish "$WORK/open" >/dev/null
}
# cell PERIOD TERRITORY [COLUMN]: prints a number of the last publication, such as "12 exact"
cell() {
	/usr/bin/python3 -c 'import csv, sys
for row in csv.DictReader(open(sys.argv[1], encoding="utf-8")):
    if [row["periode"], row["territoire_code"]] == sys.argv[2:4]:
        print(row[sys.argv[4]], row[sys.argv[4] + "_statut"])' \
		"$WORK/open/indicateurs.csv" "$1" "$2" "${3:-remis_menages_modestes}"
}
# is_cell EXPECTED PERIOD TERRITORY [COLUMN]
is_cell() { [ "$(cell "${@:2}")" = "$1" ] || fail "${*:2} is $(cell "${@:2}"), not $1"; }
shorter_periods() { grep -E "^$year-(T|[0-9])" "$WORK/open/indicateurs.csv" | cut -d, -f1,5,13; }
