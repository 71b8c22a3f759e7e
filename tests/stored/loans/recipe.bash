# shellcheck shell=bash
# Four devices that came back from a household, three of them as new arrivals.
# releases: 1.5.0

record() { trac alpha record --quiet "$@"; }
# refurbish SERIAL DAY
refurbish() {
	record wiped "$1" "date=$2"
	record tested "$1" passed "date=$2"
	record refurbished "$1" "date=$2"
}

make_authority
make_node workshop alpha --commune 31555
start alpha
while read -r serial departure arrival; do
	record received "$serial" type=laptop maker=HP donor_type=company date=2026-06-01
	refurbish "$serial" 2026-06-02
	record "$departure" "$serial" public=low_income date=2026-06-03
	record "$arrival" "$serial" date=2026-07-01
	refurbish "$serial" 2026-07-02
	record lent "$serial" public=low_income date=2026-07-03
done <<END
CND7421AAA lent received
CND7421BBB lent returned
CND7421CCC given received
CND7421DDD rented received
END
