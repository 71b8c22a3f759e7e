#!/usr/bin/env bash
# A workshop that keeps only the logs that concern it: what it holds, what it asks hubs, and what it
# says when they are away.
# area: partners
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

rec() { # NODE KIND SERIAL FIELD=VALUE...
	local node=$1 kind=$2 serial=$3
	shift 3
	trac "$node" record --json --kind "$kind" serial="$serial" maker=HP date=2026-03-05T10:00:00Z \
		"$@" >"$WORK/out" 2>&1 || fail "$kind at $node: $(cat "$WORK/out")"
}
holds() { # NODE MEMBER ENTRIES: how many entries of that member's log the node holds
	[ "$(trac "$1" members --json | /usr/bin/python3 -c "import json, sys
print(next(m['held'] for m in json.load(sys.stdin)['members'] if m['name'] == '$2'))")" = "$3" ]
}
shown() { # NODE SERIAL WORDS
	trac "$1" show "$2" >"$WORK/show" 2>&1 && grep -q "$3" "$WORK/show"
}

make_authority
start_hubs lille metz
for name in alpha beta gamma; do
	make_node workshop $name --commune 31555 --http 127.0.0.1:0
	start $name
done

say "it begins when two hubs answer questions"
for name in alpha beta gamma; do
	wait_for 20 "$name keeps its own" grep -q 'only the logs that concern' "$WORK/$name/tracd.log"
done

say "a device that is not here is shown by way of two hubs"
rec gamma received 5CG0000001 origin=external donor_type=school device_type=laptop
rec gamma received 5CG0000002 origin=external donor_type=school device_type=laptop
wait_for 20 "lille holds it" holds lille gamma 2
wait_for 20 "metz holds it" holds metz gamma 2
wait_for 20 "alpha shows it" shown alpha 5CG0000001 gamma
grep -q 'Results from this node only\|one hub' "$WORK/show" && fail "hubs were not asked: $(cat "$WORK/show")"
holds alpha gamma 0 || fail "alpha keeps the log of gamma"
trac alpha show --detail 5CG0000001 | grep -q 'hubs also queried: .*, ' || fail "who was asked?"

say "so are values, and figures, which are those of a hub"
trac alpha search 5CG00000 >"$WORK/show"
grep -q 5CG0000002 "$WORK/show" || fail "the search finds only what is here: $(cat "$WORK/show")"
same_figures() {
	[ "$(trac alpha indicators I01 --csv | tail -n 1)" = "$(trac lille indicators I01 --csv | tail -n 1)" ]
}
wait_for 20 "alpha has the figures of a hub" same_figures

say "its pages say that hubs know more"
has_port() { [ "$(field gamma http_port)" -gt 0 ]; }
wait_for 20 "HTTP is up" has_port
curl -s "http://127.0.0.1:$(field gamma http_port)/" >"$WORK/page"
grep -q 'publiés par ses hubs' "$WORK/page" || fail "the first page does not say it"
curl -s "http://127.0.0.1:$(field gamma http_port)/d/K7QX-3M9T-C" >"$WORK/page"
grep -q 'peut en avoir d.autres' "$WORK/page" || fail "the page of a device does not say it"

say "text that may be a name stays here"
for text in "Dupont Martin" "Dupont 75011"; do
	trac alpha show "$text" >"$WORK/show" 2>&1 && fail "a name is found"
	grep -q 'only for identifiers' "$WORK/show" || fail "$text: $(cat "$WORK/show")"
done

say "who sends a device, and who gets it, keep each other's log"
joined gamma
rec gamma transfer_sent 5CG0000001 recipient=beta nature=ownership
sent=$(sed -n 's/.*"reference": "\([^"]*\)".*/\1/p' "$WORK/out" | head -n 1)
wait_for 20 "the shipment is known" shown beta 5CG0000001 'ent to beta'
on_its_way() { trac beta limbo >"$WORK/show" && grep -q '5CG0000001: gamma -> beta' "$WORK/show"; }
wait_for 20 "beta is told what is on its way" on_its_way
trac alpha limbo | grep -q 5CG0000001 && fail "alpha lists what others wait for"
wait_for 20 "beta holds the log of gamma before the device comes" holds beta gamma 3
rec beta transfer_received 5CG0000001 shipment="$sent"
wait_for 20 "beta holds the log of gamma" holds beta gamma 3
wait_for 20 "gamma holds the log of beta" holds gamma beta 1
for name in lille alpha beta; do
	wait_for 20 "the peers of $name are up to date, in the logs that they keep" \
		json_matches '.peers[].behind == 0' trac $name peers --json
done

say "with the cable pulled it shows the life of what is here, and says what it does not know"
for hub in lille metz authority; do stop $hub; done
alone() { shown beta 5CG0000001 'Results from this node only'; }
wait_for 60 "beta notices" alone
grep -q 'gamma' "$WORK/show" || fail "not the whole life: $(cat "$WORK/show")"
trac alpha show 5CG0000002 >"$WORK/show" 2>&1 && fail "alpha shows what it does not hold"
grep -q 'no hub can be reached' "$WORK/show" || fail "$(cat "$WORK/show")"
trac alpha indicators I01 >"$WORK/show" 2>&1 && fail "it sums what happens to be here"
grep -q -- '--member alpha' "$WORK/show" || fail "$(cat "$WORK/show")"
trac alpha indicators I01 --member alpha >/dev/null || fail "the advice does not help"
echo 5CG0000001 >"$WORK/list"
trac beta proof --devices "$WORK/list" --out "$WORK/proof" --pending >"$WORK/show" 2>&1 &&
	fail "a certificate is written without a hub"
grep -q -- 'or add --here' "$WORK/show" || fail "$(cat "$WORK/show")"
trac beta proof --devices "$WORK/list" --out "$WORK/proof" --pending --here --quiet
pdftotext -l 1 -layout "$WORK/proof"/*.pdf "$WORK/show"
grep -q 'No hub was consulted' "$WORK/show" || fail "page 1 does not say it: $(cat "$WORK/show")"
trac beta verify "$WORK/proof"/*.pdf >"$WORK/show" || fail "it is not verified: $(cat "$WORK/show")"
for hub in lille metz authority; do start $hub; done
wait_for 60 "hubs are asked again" shown alpha 5CG0000002 gamma

say "a node that kept all makes room"
make_node workshop delta --commune 31555
trac delta scope all >/dev/null
start delta
wait_for 20 "delta holds all" holds delta gamma 3
for hub in lille metz; do
	wait_for 20 "$hub has greeted it" prints "^$hub .* connected " trac delta peers --detail
done
trac delta scope own >"$WORK/out" || fail "the scope is not changed"
wait_for 20 "delta keeps its own" field_is delta scope own
grep -q '^4 unneeded events can now be removed' "$WORK/out" || fail "$(cat "$WORK/out")"
rec delta received 5CG0000004 origin=external donor_type=school device_type=laptop
stop delta
trac delta scope own >"$WORK/out" || fail "$(cat "$WORK/out")"
grep -q '^Removed 4 events' "$WORK/out" || fail "$(cat "$WORK/out")"
ls "$WORK/delta/store/aside"/all-1.mdb >/dev/null
trac delta store check --quiet
trac delta scope own >/dev/null
[ ! -e "$WORK/delta/store/aside/all-2.mdb" ] || fail "a store is copied that has nothing to spare"
start delta
holds delta gamma 0 || fail "delta still holds the log of gamma"
shown delta 5CG0000004 'delta' || fail "its own device is gone"
wait_for 20 "it asks hubs" shown delta 5CG0000001 gamma
trac delta scope all >/dev/null
wait_for 60 "it fetches all again" holds delta gamma 3

say "a long list is asked for in parts, and has all"
seq -f '5CGX%05.0f' 200 >"$WORK/list"
{
	echo kind,date,serial,maker,origin,donor_type
	sed 's/.*/received,2026-03-05T10:00:00Z,&,HP,external,company/' "$WORK/list"
} >"$WORK/list.csv"
trac gamma import --quiet "$WORK/list.csv"
for hub in lille metz; do wait_for 20 "$hub holds it" holds $hub gamma 203; done
trac alpha proof --devices "$WORK/list" --out "$WORK/long" --pending --quiet ||
	fail "devices are missing from the list"
check_all
