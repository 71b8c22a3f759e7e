#!/usr/bin/env bash
# A donor with a lot for every day of a year, and six earlier years, gets its yearly certificate.
# area: certificate
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
DONOR=21310555400017

trac lac init standalone --name Lac --commune 31555 >/dev/null
start lac
python3 -B - $DONOR <<'END' | trac lac record --quiet -
import datetime, json, sys
last = datetime.date(2026, 10, 27)
for age in [*range(2400, 300, -10), *range(299, -1, -1)]:
    day = last - datetime.timedelta(age)
    gift = dict(donor=sys.argv[1], donor_type='local_authority', lot=f'LOT-{day:%y%m%d}',
                serial=f'5CG8{age:04}AB', maker='HP', date=str(day))
    print(json.dumps(dict(gift, kind='donation_announced', count=1)))
    print(json.dumps(dict(gift, kind='received', origin='external', device_type='laptop')))
END
assert_json '.arrived == 300' \
	trac lac certificate --donor $DONOR --year 2026 -o "$WORK/2026" --json
exits 0 trac nobody verify "$WORK"/2026/*.pdf --authority "$WORK/lac/authority.vkey"
