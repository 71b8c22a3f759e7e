#!/usr/bin/env bash
# What a volunteer reads when something recorded was wrong: which event was taken back, who
# announced a device, and what settles an erasure that failed and was done again, to the letter.
# area: device
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming not_arrived

wipe=(level=clear technique=overwrite tool=nwipe verification=full)
rec() { # NODE KIND DAY FIELD=VALUE...: records an event of March 2026
	local node=$1 kind=$2 day=$3
	shift 3
	trac "$node" record --json --kind "$kind" "date=2026-03-$day" "$@" >"$WORK/out" 2>&1 ||
		fail "$kind at $node: $(cat "$WORK/out")"
	said=$(sed -n 's/.*"reference": "\([^"]*\)".*/\1/p' "$WORK/out" | head -n 1)
}
show() { # NODE IDENT [OPTION]: the answer is in $WORK/show, and as one line in $WORK/flat
	trac "$1" show "${@:2}" >"$WORK/show" 2>"$WORK/err" ||
		fail "trac show $2 at $1: $(cat "$WORK/err")"
	[ "$(wc -L <"$WORK/show")" -le 100 ] || fail "wider than 100 columns: $(cat "$WORK/show")"
	tr -s ' \n' ' ' <"$WORK/show" >"$WORK/flat"
}
was_shown() { grep -qF -- "$1" "$WORK/flat" || fail "no \"$1\" in: $(cat "$WORK/show")"; }
begins() {
	[[ $(cat "$WORK/flat") == "$1"* ]] || fail "not first: \"$1\" in: $(cat "$WORK/show")"
}
silent() { ! grep -qF -- "$1" "$WORK/flat" || fail "\"$1\" stands in: $(cat "$WORK/show")"; }

make_authority
make_node workshop alpha --title 'Atelier Garonne' --commune 31555
start alpha
make_node workshop beta --title 'Atelier Adour' --commune 64445
start beta
joined alpha

say "the history lists the events that stand, and the details list the corrections"
pc=(serial=PF0WRONG maker=Lenovo)
rec alpha received 10 "${pc[@]}" origin=external donor_type=company device_type=desktop
rec alpha identified 10 "${pc[@]}" device_type=desktop medium=WDFIRST1:hdd,WDOTHER2:hdd
rec alpha data_erased 11 "${pc[@]}" medium=WDFIRST1:hdd "${wipe[@]}" result=success
rec alpha corrected 12 "target=$said" reason=did_not_occur
rec alpha data_erased 13 "${pc[@]}" medium=WDOTHER2:hdd "${wipe[@]}" result=failure
rec alpha corrected 14 "target=$said" reason=incorrect_data
voided=$said
show alpha PF0WRONG
was_shown '2 corrections were made: trac show --detail lists them'
silent 'ERASURE FAILED'
show alpha PF0WRONG --detail
was_shown 'corrected: reason: did not occur, target: alpha/2'
was_shown 'corrected: reason: incorrect data, target: alpha/4'

say "an event stands again when its correction is taken back"
rec alpha corrected 15 "target=$voided" reason=did_not_occur
show alpha PF0WRONG
was_shown '2026-03-13 Atelier Garonne ERASURE FAILED'
was_shown '3 corrections were made'

say "two serials recorded as one device by mistake: taken back, each is a device of its own"
rec alpha donation_announced 10 count=2 donor_type=company \
	announced=serial:5CG8123ABC:HP,serial:PF0OTHER:Lenovo
rec alpha received 11 serial=PF0OTHER maker=Lenovo origin=external donor_type=company
rec alpha received 11 serial=5CG8123ABC serial=5CG8123ABD maker=HP origin=external \
	donor_type=company
rec alpha corrected 12 "target=$said" reason=did_not_occur
show alpha 5CG8123ABD
begins 'DEVICE HP, serial 5CG8123ABD Every event recorded for this item was undone'
was_shown '1 correction was made'
was_shown 'The undone events also named these devices: DEVICE HP, serial 5CG8123ABC Announced as'
silent PF0OTHER
silent 'may still contain data'
show alpha 5CG8123ABC
begins 'DEVICE HP, serial 5CG8123ABC Announced as a donation from a company'
was_shown '1 correction was made'
silent 5CG8123ABD
rec alpha received 13 serial=5CG8123ABD maker=HP origin=external donor_type=company
show alpha 5CG8123ABD
begins 'DEVICE HP, serial 5CG8123ABD Received at Atelier Garonne'
silent 5CG8123ABC

say "what only an event names that was taken back leads to its device, not to others of a list"
rec alpha identified 14 serial=PF0OTHER maker=Lenovo device_type=laptop mac=00:1a:2b:3c:4d:5e
rec alpha corrected 15 "target=$said" reason=incorrect_data
show alpha 00:1a:2b:3c:4d:5e
begins 'DEVICE LENOVO, serial PF0OTHER'

say "an announced device names its donor: by number, by the name that this node knows, or by kind"
announce() { # SERIAL FIELD...
	local serial=$1
	shift
	rec alpha donation_announced 10 count=1 announced.kind=serial "announced.value=$serial" "$@"
}
town=21310555400017
announce PF0NOTYET announced.maker=Lenovo donor_type=local_authority donor=$town
show alpha PF0NOTYET
was_shown "Donation announced by SIRET $town, not received yet, on 2026-03-10"
printf 'N° de série;Marque;Date de collecte;Donateur\nLA0TEST001;HP;12/03/2026;Mairie de Labège\n' \
	>"$WORK/list.csv"
printf 'kind=received\ndonor_type=local_authority\n' >"$WORK/town"
trac alpha import --donor $town --map "$WORK/town" "$WORK/list.csv" >"$WORK/out" ||
	fail "the list of the town: $(cat "$WORK/out")"
show alpha PF0NOTYET
was_shown 'Announced by Mairie de Labège, not received yet'
announce PF0NODONOR announced.maker=Lenovo donor_type=company
show alpha PF0NODONOR
was_shown 'Announced as a donation from a company, not received yet'

say "a failed erasure and its retry that are named differently are about the only disk"
retry() { # SERIAL FAILED WIPED [DAY]: of a device with one disk, which one of both does not name
	rec alpha received 10 serial="$1" maker=Lenovo origin=external donor_type=company \
		device_type=laptop
	rec alpha data_erased 11 serial="$1" maker=Lenovo "medium=$2" "${wipe[@]}" result=failure
	failed=$said
	show alpha "$1"
	silent 'To do'
	rec alpha data_erased "${4:-12}" serial="$1" maker=Lenovo "medium=$3" "${wipe[@]}" \
		result=success
}
is_settled() {
	show alpha "$1"
	silent 'To do'
	silent 'the wipe failed'
	silent 'no serial): ERASURE FAILED'
	trac alpha show --json "$1" >"$WORK/flat"
	was_shown '"data": "erased"'
}
retry PF0AGAIN1 :ssd S3Z9NB0K:ssd
is_settled PF0AGAIN1
retry PF0AGAIN2 S3Z9NB1K:ssd :ssd
is_settled PF0AGAIN2

say "an erasure before the day on which the reception was entered: the screen has the way out"
pc=(serial=PF0ENTERED maker=Lenovo)
came=("${pc[@]}" origin=external donor_type=company device_type=laptop)
rec alpha data_erased 11 "${pc[@]}" medium=WDENTERED1:hdd "${wipe[@]}" result=success
rec alpha received 20 "${came[@]}"
show alpha WDENTERED1
was_shown 'The wipe on 2026-03-11 does not count'
was_shown 'really arrived on or before 2026-03-11, correct its arrival date'
was_shown "trac edit $said date=YYYY-MM-DD"
show alpha PF0ENTERED
was_shown 'The wipe on 2026-03-11 does not count'
was_shown "trac edit $said date=YYYY-MM-DD"
exits 0 trac alpha edit "$said" date=2026-03-11
signed() { show alpha PF0ENTERED; ! grep -q 'not signed yet' "$WORK/flat"; }
wait_for 20 "all lines are signed" signed
was_shown '2026-03-11 Atelier Garonne received from a company; data erased, verified'
was_shown 'Disk WDENTERED1: erased on 2026-03-11'
silent DOUBT

say "another workshop, which has the device now, reads who can correct it"
retry PF0AGAIN3 :ssd S3Z9NB2K:ssd 11
rec alpha transfer_sent 13 serial=PF0AGAIN3 maker=Lenovo recipient=beta nature=possession
sent=$said
arrived() { trac beta show "$sent"; }
wait_for 20 "beta knows of the device" arrived
rec beta transfer_received 14 serial=PF0AGAIN3 maker=Lenovo shipment="$sent"
show beta PF0AGAIN3
was_shown 'To do: wipe the disk, because Atelier Garonne recorded a failed wipe'
was_shown 'ask that member to correct the record'

say "a workshop cannot correct the event of another"
trac beta show --json "$failed" >"$WORK/json"
id=$(sed -n 's/.*"id": "\([0-9a-f]*\)".*/\1/p' "$WORK/json" | head -n 1)
refused 65 unknown_event trac beta record corrected "target=$id" reason=did_not_occur
show beta PF0AGAIN3
was_shown 'DATA ON IT: the wipe failed'

say "nothing is offered where both are named, or look different: these are two disks"
retry PF0TWO1 S3Z9NB3K:ssd S3Z9NB4K:ssd
show alpha PF0TWO1
silent 'To do'
retry PF0TWO2 :hdd S3Z9NB5K:ssd
show alpha PF0TWO2
silent 'To do'
check_all
