#!/usr/bin/env bash
# The counters stay exact with more donors than a summary holds.
# area: indicators
# cost: light
. "$(dirname "$0")/../begin.bash"
trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
for i in {1000..5199}; do
	printf '{"kind": "received", "id": "%s", "serial": "5CG83%sX", "maker": "HP", %s}\n' "$i" "$i" \
		"\"donor\": \"W31300$i\", \"donor_type\": \"association\", \"date\": \"2026-03-02\""
done | trac shop record -q -
trac shop record -q received 5CG8309999 maker=HP donor=W313009999 donor_type=association \
	date=2026-04-02

# counts DEVICES: each device has its own donor
counts() {
	assert_json "[.figures[].numerator] == [$1, $1]" trac shop indicators I01 I24d --json
	exits 0 trac shop store check
}
counts 4201
printf '{"kind": "corrected", "target": "%s", "reason": "did_not_occur"}\n' {1000..1199} |
	trac shop record -q -
counts 4001
exits 0 trac shop indicators --recompute
counts 4001
