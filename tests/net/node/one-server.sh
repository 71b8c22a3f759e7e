#!/usr/bin/env bash
# A network whose only server is the founder's node has everything that a hub provides. A hub can
# be added later.
# area: node
# cost: light
. "$(dirname "$0")/../begin.bash"
export TZ=UTC
late_clock || exit 0

page() { visit -f -H 'Host: trac.example.org' "http://$PAGES$1"; }
counts_households() {
	json_matches ".figures[] | select(.id == \"I03\") | .numerator == $2" \
		trac "$1" indicators --json
}

say "one command sets up the server"
next_port
ADDRESS=127.0.0.1:$PORT
trac authority init authority --network "$NETWORK" --name authority --title Server \
	--address "$ADDRESS" --public-url https://trac.example.org >"$WORK/init"
grep -q '127.0.0.1:7481' "$WORK/init" || fail "init does not say where the pages are"
# tests run side by side and on loopback only, so they cannot use the default addresses
next_port
PAGES=127.0.0.1:$PORT
sed -i "s/127.0.0.1:7480/127.0.0.1:0/; s/127.0.0.1:7481/$PAGES/; s,//[*]:,//127.0.0.1:," \
	"$WORK/authority/tracd.conf"
start authority
VKEY=$(<"$WORK/authority/authority.vkey")
JOIN="$(field authority link_key)@$ADDRESS"
make_node workshop alpha --commune 31555
make_node workshop beta --commune 46042
start beta

say "a workshop refurbishes six devices for households"
start alpha
for i in 1 2 3 4 5 6; do
	pc=(serial="5CG8SERV0$i" maker=HP)
	trac alpha record --quiet received "${pc[@]}" origin=external donor_type=company \
		donor=552081317 device_type=laptop date=2025-03-05
	trac alpha record --quiet refurbished_declared "${pc[@]}" date=2025-03-06
	trac alpha record --quiet made_available "${pc[@]}" mode=donation department=31 \
		recipient_type=final_user public=low_income date=2025-03-07
done
wait_for 30 "the server has them" knows_all authority alpha
counts_households authority 0 || fail "the server reads households from the log"

say "the server names the workshops in the coordinator's page"
enter_web authority
says alpha curl -sf -b "$WORK/jar" "$site/region"

say "five weeks later, they send their small totals"
for node in alpha beta authority; do stop "$node"; done
export LATE_S=$((35 * 86400)) LD_PRELOAD=$LATE
for node in authority alpha beta; do start "$node"; done
for node in alpha beta; do exits 0 trac $node indicators send --yes; done
wait_for 60 "the server counts the households" counts_households authority 6
says alpha trac authority workshops

say "lookups"
wait_for 30 "beta finds a device" shows beta 5CG8SERV01 made_available

say "public pages and open data"
says "$NETWORK" page /verify
says Haute-Garonne page /
trac authority indicators --publish "$WORK/authority/publication" --quiet
says indicateurs.csv page /data/
exits 0 page /data/indicateurs.csv
says "signed: Server" trac beta verify "$WORK/authority/publication"
if grep 'only part of the network' "$WORK/out"; then fail "the server holds all logs"; fi

say "a certificate verifies, and claims no cosignature"
mkdir "$WORK/proof"
trac alpha proof --donor 552081317 --year 2025 -o "$WORK/proof" --quiet
says "This certificate is genuine" trac beta verify "$WORK"/proof/*.pdf
grep -q '^Cosigned: *no third party has cosigned' "$WORK/out" || fail "$(<"$WORK/out")"
says "has no hub that cosigns" pdftotext "$WORK"/proof/*.pdf -

say "attachments travel between workshops"
echo "battery report" >"$WORK/report.txt"
read -r hash _ < <(sha256sum "$WORK/report.txt")
exits 0 trac alpha attach "$WORK/report.txt"
exits 0 trac alpha attach --share "$hash" beta
exits 0 trac beta attach --fetch "$hash" alpha
exits 0 trac beta attach --get "$hash" "$WORK/fetched"
cmp "$WORK/report.txt" "$WORK/fetched"

say "the server confirms a redaction"
trac alpha record --quiet --no-names received serial=5CG8SERV07 maker=HP origin=network \
	model="Latitude Guivarch"
is_stored() { grep -qa Guivarch "$WORK/$1/store/data.mdb"; }
is_gone() { ! is_stored "$1"; }
wait_for 30 "beta has the name" is_stored beta
trac alpha erase --name Guivarch --yes --quiet
for node in authority beta; do wait_for 60 "$node has redacted it" is_gone "$node"; done

if may_be_apart; then
	say "a workshop without a network signs after its USB drive was at the server"
	stop beta
	start beta unshare -rn
	receive beta 5CG8STICK1
	mkdir "$WORK/stick"
	trac beta sync --sign --yes "$WORK/stick" >/dev/null
	for node in authority beta authority; do trac "$node" sync "$WORK/stick" >/dev/null; done
	shows authority 5CG8STICK1 || fail "the event did not arrive"
fi

say "a hub is added"
start_hubs lille
wait_for 60 "the hub has cosigned" json_matches \
	'.vouched[] | select(.log | endswith("/alpha")) | .hubs == 1' \
	trac alpha show 5CG8SERV01 --json
rm "$WORK"/proof/*
trac alpha proof --donor 552081317 --year 2025 -o "$WORK/proof" --quiet
says "Cosigned:    lille" trac alpha verify "$WORK"/proof/*.pdf
for node in alpha beta; do exits 0 trac $node indicators send --yes; done
wait_for 60 "the hub counts the households" counts_households lille 6
counts_households authority 6 || fail "the server counts them differently now"
check_all
