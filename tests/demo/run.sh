#!/usr/bin/env bash
# The demo: a region's network records two years of work on this machine. It prints a short story,
# and fails if any statement of that story is not true.
#
# The network has an authority, two hubs and 13 fictitious workshops. events.py generates their
# events, and the indicators that the hubs must compute from them.
#
# A kept demo is in /tmp/tracd-demo-UID, and a second run prints its addresses again. They lead to
# launcher.py, because a login address of trac web works only once. The application accepts only
# browsers of the user who started the demo, so do not start it with sudo.
#
# usage: run.sh [BUILD]    KEEP=1 leaves the network running until stop.sh
#                          PERCENT=10 records a tenth of the devices
set -euo pipefail
cd "$(dirname "$0")/../.."
BUILD=${1:-${BUILD:-build}} NETWORK=demo.example
. tests/net/lib.sh
unset LANGUAGE
export COLUMNS=96
LAPTOP=DEMO8301XYZ hubs=(occitanie bretagne) workshops=()

# A kept demo has one directory for each user, which its processes keep locked.
claim_directory() {
	local directory=${TMPDIR:-/tmp}/tracd-demo-$UID lock
	rm -r "$WORK"
	trap - EXIT
	if [ -O "$directory" ] && ! flock -n "$directory" true; then
		[ -e "$directory/addresses" ] ||
			fail "another demo is starting. Wait for it, or run make demo-stop"
		say "The demo is already running."
		cat "$directory/addresses"
		exit 0
	fi
	tests/demo/stop.sh "$directory"
	mkdir -m 700 "$directory" || fail "cannot create the demo's directory. Set TMPDIR to another one"
	WORK=$directory
	exec {lock}<"$WORK"
	flock "$lock"
	say $$ >"$WORK/starting"
}

remove_network() {
	trap '' INT TERM HUP
	disown -a
	tests/demo/stop.sh "$WORK"
}

# Servers run in sessions of their own, so that they outlive the terminal.
start_node() { start "$1" setsid "${@:2}" >/dev/null; }
# start_server NAME PORT COMMAND...
start_server() {
	mkdir "$WORK/$1"
	setsid "${@:3}" &>"$WORK/$1/log" &
	say $! >"$WORK/$1/pid"
	wait_for 20 "$1 listens" curl -s "http://127.0.0.1:$2/none"
}

summary() { jq -r "$1" "$WORK/input/summary.json"; }
grouped() { sed -E ':a; s/([0-9])([0-9]{3})\b/\1,\2/; ta' <<<"$1"; }

# Prints the settings of a workshop's entry in the directory. Every third one hides its contact.
describe_workshop() {
	local types=('laptop desktop' 'laptop desktop tablet screen' 'laptop tablet smartphone')
	local turn=$((${#workshops[@]} % 3))
	say "directory_accepts = \"${types[turn]}\""
	say "contact = \"${1/exempleville/atelier}@demo.example\""
	[ $turn = 0 ] || say 'directory_contact = yes'
	[ $turn != 1 ] || say 'directory_hours = "Du mardi au samedi, de 9 h à 17 h"'
}

admit_members() {
	local name commune siret title
	next_port
	trac authority init authority --network "$NETWORK" --name authority \
		--title 'Réseau Exemple' --listen "127.0.0.1:$PORT" >/dev/null
	# The authority fixes the public count once a month, and must not do so before the work.
	late_clock >&2 || exit 1
	start_node authority env LATE_S=$((-40 * 86400)) "LD_PRELOAD=$LATE"
	VKEY=$(<"$WORK/authority/authority.vkey") JOIN=$(field authority link_key)@127.0.0.1:$PORT
	next_port && DASHBOARD=127.0.0.1:$PORT
	next_port && make_node hub occitanie --title 'Hub Exemple Occitanie' --commune 31555 \
		--listen "127.0.0.1:$PORT" --http "$DASHBOARD"
	next_port && make_node hub bretagne --title 'Hub Exemple Bretagne' --commune 35238 \
		--listen "127.0.0.1:$PORT"
	while IFS=$'\t' read -r name commune siret title; do
		make_node workshop "$name" --title "$title" --commune "$commune" --structure "$siret"
		workshops+=("$name")
		describe_workshop "$name" >>"$WORK/$name/tracd.conf"
	done <"$WORK/input/workshops.tsv"
	cat >>"$WORK/occitanie/tracd.conf" <<-END
		public_url = "http://$DASHBOARD"
		publisher = "Hub Exemple Occitanie, 1 rue Imaginaire, Exempleville"
		publishing_director = "Camille Exemple"
		hosting = "Hébergeur Fictif, 2 rue Imaginaire, Exempleville"
		contact = "hub@demo.example"
	END
	assert_json ".members | length == 1 + ${#hubs[@]} + ${#workshops[@]}" \
		trac authority members --json
	say "1. An authority admits ${#hubs[@]} regional hubs and ${#workshops[@]} workshops." \
		"Each runs its own daemon."
}

# record PERIOD WORKSHOP
record() {
	local wipes=$WORK/input/$1/wipes
	# Generated names repeat, so a new household may resemble one with a device in after-sales.
	exits 0 trac "$2" record --quiet --confirm may_replace - <"$WORK/input/$1/$2.jsonl"
	[[ $2 != exempleville || ! -d $wipes ]] || exits 0 trac "$2" import "$wipes"
}

# A workshop reports its households on the 3rd of the month after it has recorded them. Its clock is
# therefore set back to the 2nd while it records the past. Workshops take turns, because without
# hubs they would fetch each other's logs.
record_past() {
	local name events=0
	local -A acknowledged
	export LATE_S=$(($(summary .past_clock) - EPOCHSECONDS))
	for name in "${workshops[@]}"; do
		start_node "$name" env "LD_PRELOAD=$LATE"
		LD_PRELOAD=$LATE record past "$name"
		acknowledged[$name]=$(field "$name" own_size)
		events=$((events + acknowledged[$name]))
		{ kill -KILL -- "-$(pid_of "$name")" && wait "$(pid_of "$name")"; } 2>/dev/null || true
	done
	say "2. While the hubs are offline, the workshops record two years of work:" \
		"$(grouped $events) events."
	for name in "${hubs[@]}" "${workshops[@]}"; do start_node "$name"; done
	for name in "${workshops[@]}"; do
		assert_json ".own_size >= ${acknowledged[$name]}" trac "$name" status --json
	done
	say "   Each workshop's daemon is then killed (SIGKILL) and restarted. No event is lost."
}

record_recent() {
	local siret name
	for name in "${workshops[@]:1}" exempleville; do record recent "$name"; done
	while IFS=$'\t' read -r siret name; do
		exits 0 trac exempleville import --donor "$siret" --donor-name "$name" \
			"$WORK/input/lists/$name.csv" </dev/null
	done < <(tac "$WORK/input/donors.tsv")
}

# is_complete HUB: true if the hub holds the events of all workshops
is_complete() {
	local name events=0
	for name in "${workshops[@]}"; do events=$((events + $(field "$name" own_size))); done
	field_is "$1" entries $events
}

compare_indicators() {
	local hub
	local name ask=(indicators I01 I02 I03t I03 --to "$(summary .closed)" --json)
	for name in "${workshops[@]}"; do exits 0 trac "$name" indicators send --yes; done
	for hub in "${hubs[@]}"; do
		wait_for 60 "$hub has the totals" \
			json_matches '.figures[].status == "exact"' trac "$hub" "${ask[@]}"
		wait_for 60 "$hub holds all events" is_complete "$hub"
		assert_json "[.figures[] | {(.id): .numerator}] | add == $(summary .indicators)" \
			trac "$hub" "${ask[@]}"
	done
	say "3. The hubs come online and verify every event. The workshops send their last totals."
	say "   For the closed months, both hubs are exact:"
	grouped "$(summary '.indicators | "   \(.I01) devices collected, \(.I02) refurbished, " +
		"\(.I03t) handed over, \(.I03) to low-income households."')"
}

fix_public_count() {
	local year
	year=$(published_year)
	wait_for 60 "the authority holds all events" is_complete authority
	stop authority
	start_node authority
	wait_for 120 "the dashboard has the low-income count of $year" \
		json_matches '.chosen.given > 0' visit "http://$DASHBOARD/figures.json?period=$year"
}

show_laptop() {
	say "4. A workshop looks up a laptop that it has never seen: trac show $LAPTOP"
	wait_for 60 "the laptop is found" shows pic-fictif $LAPTOP made_available
	assert_json '.pending == 0 and .proved == 9 and .devices[0].data == "erased"' \
		trac pic-fictif show $LAPTOP --json
	say
	trac pic-fictif show $LAPTOP | sed '/^$/d; /--detail/d; s/^/   | /'
	say
}

write_certificate() {
	local siret name verify=(trac nobody verify --authority "$VKEY")
	IFS=$'\t' read -r siret name <"$WORK/input/donors.tsv"
	wait_for 60 "the workshop has learned the hub's address" \
		json_matches '.code | startswith("http")' trac exempleville label new --json
	wait_for 60 "the hubs attest the certificate" json_matches '.attestation.state == "complete"' \
		trac exempleville proof --donor "$siret" --year "$(summary .certificate_year)" \
		--out "$WORK/proof" --json
	mv "$WORK"/proof/*.pdf "$WORK/certificate.pdf"
	mv "$WORK"/proof/*.bundle "$WORK/certificate.bundle"
	assert_json '.attestation.state == "complete"' "${verify[@]}" "$WORK/certificate.pdf" --json
	say "5. A donor, $name, receives a signed certificate of what became of its devices."
	LC_ALL=C sed '0,/DEMO/s//FAKE/' "$WORK/certificate.bundle" >"$WORK/proof/forged.bundle"
	exits 2 "${verify[@]}" "$WORK/certificate.pdf" --bundle "$WORK/proof/forged.bundle"
	say "   It verifies offline with the authority's public key. An altered proof is rejected."
}

write_receipt() {
	exits 0 trac exempleville receipt --donor "$(sed 's/\t.*//; q' "$WORK/input/donors.tsv")" \
		-o "$WORK/receipt.pdf" --json
	GIFT=$(jq -r .link "$WORK/out")
	exits 0 trac nobody verify --authority "$VKEY" "$WORK/receipt.pdf"
	wait_for 60 "the receipt opens its page" visit --fail "$GIFT"
	say "   Its last delivery has a signed receipt, whose QR code opens the gift's progress at a hub."
}

serve_requests() {
	local add=(trac exempleville requests add device_type=laptop public=low_income)
	exits 0 "${add[@]}" person='Sacha Fictif' prescriber="CCAS d'Exempleville" \
		date="$(date -d '12 days ago' +%F)"
	exits 0 "${add[@]}" person='Noa Modèle' prescriber='Mission locale Exemple' urgent=yes
	assert_json '[.requests[] | select(.offer) | .person] == ["Noa Modèle", "Sacha Fictif"]' \
		trac exempleville requests --json
	say "6. Social workers request two laptops. Each request is matched with a ready device."
}

write_report() {
	exits 0 trac exempleville report --agreement SIEG --to "$(summary .closed)" \
		--pdf "$WORK/report.pdf"
	exits 0 trac nobody verify --authority "$VKEY" "$WORK/report.pdf"
	say "7. The workshop's funder receives a signed activity report, which also verifies offline."
}

connect_peers() {
	local server servers=(authority "${hubs[@]}") serial=DEMO7PEER01 sender=${workshops[-1]}
	next_port
	exits 0 trac pic-fictif join --peer "$sender" --address "127.0.0.1:$PORT" --quiet
	exits 0 trac "$sender" join "$(<"$WORK/out")"
	wait_for 60 "the new peer has reconnected" field_is pic-fictif nodes 4
	for server in "${servers[@]}"; do stop "$server"; done
	exits 0 trac "$sender" record received $serial maker=HP donor_type=company
	exits 0 trac "$sender" record sent $serial recipient=pic-fictif nature=ownership
	wait_for 60 "the peer has the shipment" \
		json_matches '.proved == 2 and .pending == 0' trac pic-fictif show $serial --json
	say "8. Two workshops become peers. With all servers off, one ships a laptop, and the other"
	say "   sees and verifies the shipment."
	[ -z "$KEEP" ] || for server in "${servers[@]}"; do start_node "$server"; done
}

open_services() {
	local api launcher token bench report label trac=${BIN#"$PWD/"}/trac
	# Until then, the laptop that the partner has wiped would raise an alarm.
	# trac alarms first processes all events, whereas trac status may count too few.
	wait_for 60 "the workshop has its partner's log" json_matches \
		"all(.alarms[]; .device.value != \"$LAPTOP\")" trac exempleville alarms --json
	wait_for 60 "the workshop has no alarm" field_is exempleville own_alarms 0
	exits 0 trac occitanie indicators --publish "$WORK/occitanie/publication"
	label=$(trac exempleville label $LAPTOP --json | jq -r .code)
	wait_for 60 "the label opens the laptop's page" visit --fail "$label"
	mkdir -m 700 "$WORK/run"
	export XDG_RUNTIME_DIR=$WORK/run XDG_STATE_HOME=$WORK/run XDG_DATA_HOME=$WORK/run
	next_port && launcher=http://127.0.0.1:$PORT
	start_server launcher "$PORT" tests/demo/launcher.py "$BIN/trac" "$WORK" "$PORT" \
		exempleville occitanie
	next_port && api=http://127.0.0.1:$PORT/api/v1
	start_server api "$PORT" "$BIN/trac" --home "$WORK/exempleville" api --listen "127.0.0.1:$PORT"
	token=$(trac exempleville token add erp --scope read,write --quiet)
	bench=$(trac exempleville token add bench-1 --scope upload --quiet)
	for report in "$WORK"/input/inbox/*; do
		exits 0 curl -fsS --oauth2-bearer "$bench" -T "$report" "$api/reports"
	done
	cat >"$WORK/addresses.new" <<-END

		Open these as the user $(id -un), on this machine:
		  Workshop application  $launcher/exempleville
		  Public dashboard      http://$DASHBOARD/
		  Directory             http://$DASHBOARD/workshops
		  A label's QR code     $label
		  A donor's receipt     $WORK/receipt.pdf
		  Its QR code           $GIFT
		  Hub coordinator       $launcher/occitanie
		  Certificate           $WORK/certificate.pdf
		  Verify it             $trac verify $WORK/certificate.pdf \\
		                          --authority $WORK/authority/authority.vkey
		  Report to the funder  $WORK/report.pdf
		  Command line          $trac --home $WORK/exempleville stock
		  HTTP API              curl --oauth2-bearer $token \\
		                          $api/devices/$LAPTOP

		To stop the demo and delete its files: make demo-stop
	END
	mv "$WORK/addresses.new" "$WORK/addresses"
}

[ "$KEEP" != 0 ] || KEEP=
[ -z "$KEEP" ] || claim_directory
trap remove_network EXIT
trap 'exit 130' INT TERM HUP

say "A tracd network on this machine. All people and organisations in it are fictitious."
say
tests/demo/events.py "$WORK/input" "${PERCENT:-100}"
admit_members
record_past
record_recent
compare_indicators
fix_public_count
show_laptop
write_certificate
write_receipt
serve_requests
write_report
connect_peers
! grep 'bug:' "$WORK"/*/tracd.log || fail "a daemon has logged a bug"

if [ "$KEEP" ]; then
	open_services
	cat "$WORK/addresses"
	rm "$WORK/starting"
	trap - EXIT
else
	say
	say "All of this was checked, in $SECONDS seconds. What to open next:"
	say "  make demo KEEP=1              this network, with its application, dashboard and API"
	say "  doc/sample/certificate.pdf    a donor's certificate"
	say "  doc/tour.md                   a tutorial in which you start a network yourself"
fi
