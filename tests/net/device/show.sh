#!/usr/bin/env bash
# What a volunteer reads: trac show gives the answer in its first lines, at most 100 columns wide,
# in French, for a device, a disk, the reference of an event and a serial of two makers.
# area: device
# cost: light quick
. "$(dirname "$0")/../begin.bash"
confirming never_received not_arrived already_here other_maker

pc=(serial=5CG8123ABC maker=HP)
disk=(medium.serial=S4EUNX0M715 medium.type=ssd medium.capacity_bytes=256GB)
wipe=(level=purge technique=block_erase tool=nwipe verification=full result=success)
rec() { # NODE KIND DAY FIELD=VALUE...: records an event of March 2026
	local node=$1 kind=$2 day=$3
	shift 3
	trac "$node" record --json --kind "$kind" "date=2026-03-${day}T10:00:00+01:00" "$@" \
		>"$WORK/out" 2>&1 || fail "$kind at $node: $(cat "$WORK/out")"
}
show() { # NODE IDENT: as on a French machine; the answer is in $WORK/show, with plain spaces
	LC_ALL='' LC_MESSAGES=fr_FR.UTF-8 trac "$@" >"$WORK/french" 2>"$WORK/err" ||
		fail "trac $*: $(cat "$WORK/err")"
	sed $'s/\u00a0/ /g; s/\u202f/ /g' "$WORK/french" >"$WORK/show"
	[ "$(wc -L <"$WORK/show")" -le 100 ] || fail "wider than 100 columns: $(cat "$WORK/show")"
}
plain() { # IDENT: the same in English
	trac alpha show "$1" >"$WORK/show" || fail "trac show $1"
}
certify() { # SERIAL: the certificate for its donor
	echo "$1" >"$WORK/list"
	trac alpha proof --devices "$WORK/list" --name Mairie --out "$WORK/$1" --pending --quiet
	pdftotext -layout "$WORK/$1"/*.pdf "$WORK/show"
}
begins() { # TEXT: how the answer begins
	[[ $(cat "$WORK/show") == "$1"* ]] || fail "the answer does not begin with $1: $(cat "$WORK/show")"
}
was_shown() { grep -qF -- "$1" "$WORK/show" || fail "no \"$1\" in: $(cat "$WORK/show")"; }
says_wrapped() {
	grep -qF -- "$1" <(tr -s ' \n' ' ' <"$WORK/show") || fail "no \"$1\" in: $(<"$WORK/show")"
}

make_authority
make_node workshop alpha --title 'Atelier Garonne' --commune 31555
start alpha
make_node workshop beta --commune 59350 --title \
	"Association départementale d'insertion par l'activité économique de la Haute-Garonne"
start beta

say "a device that went from one workshop to another"
rec alpha received 10 "${pc[@]}" origin=external donor_type=local_authority
rec alpha identified 10 "${pc[@]}" device_type=laptop brand=HP 'model=EliteBook 840 G5' "${disk[@]}"
rec alpha data_erased 13 "${pc[@]}" "${disk[@]}" "${wipe[@]}"
rec alpha graded 16 "${pc[@]}" grade=b
rec alpha stocked 16 "${pc[@]}" place=shop
joined alpha
rec alpha transfer_sent 18 "${pc[@]}" recipient=beta nature=ownership
sent=$(sed -n 's/.*"reference": "\([^"]*\)".*/\1/p' "$WORK/out" | head -n 1)
wait_for 20 "beta holds all" field_is beta entries 6
rec beta transfer_received 20 "${pc[@]}" shipment="$sent"
rec beta stocked 20 "${pc[@]}" place=shop
life='ORDINATEUR PORTABLE HP EliteBook 840 G5, n° de série 5CG8123ABC
En stock chez Association départementale'
signed() { show beta show 5CG8123ABC && grep -q '^Toutes les lignes sont signées' "$WORK/show"; }
wait_for 20 "all lines are signed" signed
show beta show 5CG8123ABC
begins "$life"
was_shown 'Disque S4EUNX0M715 : effacé le 13/03/2026'
was_shown "reçu d'Atelier Garonne, mis en stock"
was_shown '16/03/2026  Atelier Garonne'
was_shown 'classé B, mis en stock'
was_shown "reçu d'une collectivité, identifié"
was_shown 'trac show --detail 5CG8123ABC'

say "the reference of its first event shows where it is now, not where it was"
show beta show alpha/0
begins "$life"

say "a disk: whether it is erased, and where it is"
show beta show S4EUNX0M715
begins 'DISQUE S4EUNX0M715, SSD, 256 Go : effacé le 13/03/2026 (Atelier Garonne)
Dans : ORDINATEUR PORTABLE HP EliteBook 840 G5, n° de série 5CG8123ABC
En stock chez Association'

say "a serial with one typing mistake: the known one is offered, with the command"
for typed in S4EUNX0M751 S4EUN0M715 S4EUNX0M725 S4EUNX0MM715 S4UENX0M715; do
	if trac alpha show "$typed" >"$WORK/show" 2>&1; then fail "$typed is known"; fi
	was_shown 'Did you mean S4EUNX0M715?  trac show S4EUNX0M715'
done
if trac alpha show 5CG8132ABC >"$WORK/show" 2>&1; then fail "5CG8132ABC is known"; fi
was_shown 'Did you mean 5CG8123ABC?'
! grep -q 'hub' "$WORK/show" || fail "a hub is named to those who have none: $(cat "$WORK/show")"

say "one serial of two makers: each can be asked for alone"
rec beta stocked 21 serial=SAME1234 maker=Lenovo place=shop
rec beta stocked 22 serial=SAME1234 maker=Dell place=shop
wait_for 20 "alpha has the events of beta" knows_all alpha beta
show beta show SAME1234
begins '2 appareils correspondent'
mapfile -t ways < <(sed -n 's/^  trac show \([^ ]*\)$/\1/p' "$WORK/show")
[ "${#ways[@]}" = 2 ] || fail "not two ways: $(cat "$WORK/show")"
for way in "${ways[@]}"; do
	show beta show "$way"
	begins 'APPAREIL '
	sed 1q "$WORK/show" >>"$WORK/titles"
done
[ "$(sort -u "$WORK/titles" | wc -l)" = 2 ] || fail "both ways lead to: $(cat "$WORK/titles")"

say "a wipe that nobody verified is one all the same: each line says so, and none calls it doubtful"
pc=(serial=PF0PLAIN maker=Lenovo)
disk=(medium.serial=WDPLAIN1 medium.type=hdd)
rec alpha received 22 "${pc[@]}" origin=external donor_type=company
rec alpha identified 22 "${pc[@]}" device_type=laptop "${disk[@]}"
rec alpha data_erased 23 "${pc[@]}" "${disk[@]}" level=clear technique=overwrite tool=nwipe \
	verification=no_verification result=success
printf -v works '%s:success,' power display pointer storage memory battery sound wireless ports \
	charger
rec alpha tested 23 "${pc[@]}" grid=standard grid_version=1 functions_expected=11 \
	results="${works}keyboard:success"
plain PF0PLAIN
was_shown 'Disk WDPLAIN1: erased on 2026-03-23, not verified'
was_shown 'May be called "refurbished": yes, though a disk wipe was not verified'
was_shown 'data erased, NOT verified'
! grep -qi doubt "$WORK/show" || fail "a wipe without verification is a doubt: $(cat "$WORK/show")"
plain WDPLAIN1
begins 'DISK WDPLAIN1, hard disk: erased on 2026-03-23, not verified'

say "an inventory made after a wipe casts no doubt on it, unless the device was away in between"
pc=(serial=PF0LATER maker=Lenovo)
disk=(medium.serial=WDLATER1 medium.type=ssd)
rec alpha received 10 "${pc[@]}" origin=external donor_type=company
rec alpha data_erased 13 "${pc[@]}" "${disk[@]}" "${wipe[@]}"
rec alpha identified 20 "${pc[@]}" device_type=laptop "${disk[@]}"
plain PF0LATER
was_shown 'Disk WDLATER1: erased on 2026-03-13'
! grep -qi doubt "$WORK/show" || fail "an inventory is a doubt: $(cat "$WORK/show")"
rec alpha received 15 "${pc[@]}" origin=external donor_type=company
plain PF0LATER
was_shown 'Disk WDLATER1: NO VALID WIPE, to be erased'
was_shown 'The wipe on 2026-03-13 does not count'
was_shown 'May be called "refurbished": not yet'

say "no screen or certificate calls a device erased whose erasure is in doubt"
rec alpha data_erased 21 "${pc[@]}" "${disk[@]}" level=purge technique=overwrite tool=nwipe \
	verification=full result=success
trac alpha show --detail PF0LATER >"$WORK/show"
was_shown 'data: ERASURE IN DOUBT'
trac alpha stock >"$WORK/show"
grep -q 'ERASURE IN DOUBT.*PF0LATER' "$WORK/show" || fail "the stock: $(cat "$WORK/show")"
was_shown 'the WIPE IS IN DOUBT for 1 device'
certify PF0LATER
was_shown 'What went wrong with 1 device'
was_shown 'with an erasure in doubt'
trac alpha proof --devices "$WORK/list" --name Mairie --out "$WORK/again" --pending --json \
	>"$WORK/show"
was_shown '"erased": 0'

say "of two disks one is erased: each line says which, and the page of the other tells of no erasure"
pc=(serial=PF0TWICE maker=Lenovo)
rec alpha received 10 "${pc[@]}" origin=external donor_type=company
rec alpha identified 11 "${pc[@]}" device_type=desktop medium=WDFIRST1:ssd,WDOTHER2:hdd,WDTHIRD3:hdd
rec alpha data_erased 13 "${pc[@]}" medium=WDFIRST1:ssd "${wipe[@]}"
rec alpha data_erased 14 medium=WDTHIRD3:hdd level=clear technique=overwrite tool=nwipe \
	verification=full result=success
plain PF0TWICE
was_shown 'Disk WDFIRST1: erased on 2026-03-13'
was_shown 'Disk WDOTHER2: NO VALID WIPE, to be erased'
says_wrapped 'no report attached (disk WDFIRST1)'
says_wrapped 'no report attached (disk WDTHIRD3)'
plain WDOTHER2
begins 'DISK WDOTHER2, hard disk: NO VALID WIPE, to be erased'
! grep -q 'WDFIRST1\|WDTHIRD3\|data erased' "$WORK/show" ||
	fail "the page of a disk tells of another one: $(cat "$WORK/show")"

say "disks that were erased on one day share a sentence, which names them"
rec alpha data_erased 15 "${pc[@]}" medium=WDOTHER2:hdd level=clear technique=overwrite tool=nwipe \
	verification=full result=success
rec alpha data_erased 15 "${pc[@]}" medium=WDFIRST1:ssd "${wipe[@]}"
proved() { plain PF0TWICE && grep -q '^All lines are signed' "$WORK/show"; }
wait_for 20 "all lines are signed" proved
says_wrapped 'no report attached (disks WDOTHER2, WDFIRST1)'

say "a disk erased by itself, then found in a device: both pages tell the same"
pc=(serial=PF0ALONE maker=Lenovo)
rec alpha received 10 "${pc[@]}" origin=external donor_type=company
rec alpha data_erased 13 medium=WDALONE1:ssd "${wipe[@]}"
rec alpha identified 20 "${pc[@]}" device_type=laptop medium=WDALONE1:ssd
rec alpha upgraded 21 "${pc[@]}" component=disk before_bytes=0 after_bytes=1TB part=new \
	medium=WDFRESH1:ssd
plain PF0ALONE
was_shown 'Disk WDALONE1: erased on 2026-03-13'
was_shown 'Disk WDFRESH1: came new, without data'
was_shown 'not yet (its test is not recorded)'
plain WDALONE1
begins 'DISK WDALONE1, SSD: erased on 2026-03-13'
grep -q '^2026-03-20 .*: erased on 2026-03-13$' "$WORK/show" || fail "its stay: $(cat "$WORK/show")"
trac alpha show --json WDALONE1 >"$WORK/show"
was_shown '"verified": true'

say "a loose disk: the first lines say what it is, where, and whether, when and by whom it was erased"
rec alpha data_erased 13 medium=WDLOOSE1:other "${wipe[@]}"
wiped=$(sed -n 's/.*"reference": "\([^"]*\)".*/\1/p' "$WORK/out" | head -n 1)
plain WDLOOSE1
begins 'DISK WDLOOSE1, unknown type: erased on 2026-03-13 (Atelier Garonne)
Loose part, in stock at Atelier Garonne'
rec alpha corrected 14 "target=$wiped" reason=did_not_occur
plain WDLOOSE1
begins 'DISK WDLOOSE1, unknown type: MAY CONTAIN DATA, no valid wipe is recorded
Every event recorded for this item was undone'

say "a failed wipe stays when another disk is wiped: on the screen, and for the donor"
tests=(grid=standard grid_version=1 functions_expected=11 results="${works}keyboard:success")
over=(level=clear technique=overwrite tool=nwipe verification=full)
fails() { # SERIAL FAILED WIPED RESULT: one disk of a device is not wiped, another one is
	rec alpha received 10 serial="$1" maker=Lenovo origin=external donor_type=company \
		device_type=laptop
	rec alpha data_erased 11 serial="$1" maker=Lenovo "medium=$2" "${over[@]}" result="$4"
	rec alpha data_erased 12 serial="$1" maker=Lenovo "medium=$3" "${over[@]}" result=success
	rec alpha tested 13 serial="$1" maker=Lenovo "${tests[@]}"
	certify "$1"
	was_shown 'with a failed erasure'
	trac alpha show --json "$1" >"$WORK/show"
	was_shown '"data": "failed"'
	plain "$1"
	was_shown 'May be called "refurbished": no'
}
fails PF0FAIL1 :ssd WD-WX1234567:hdd failure
was_shown 'Disk WD-WX1234567: erased on 2026-03-12'
was_shown '1 more disk (SSD, no serial): ERASURE FAILED'
fails PF0FAIL2 :hdd :ssd failure
was_shown 'Disk (hard disk, no serial): ERASURE FAILED'
was_shown '1 more disk (SSD, no serial): erased on 2026-03-12'
fails PF0FAIL3 :other:33MB :nvme:67MB partial
was_shown '33 MB, no serial): ERASURE FAILED'

say "a phone has data, but no disk"
rec alpha received 22 imei=356938035643809 origin=external donor_type=company device_type=smartphone
show alpha show 356938035643809
begins 'SMARTPHONE, IMEI 356938035643809'
was_shown 'Données : aucun effacement enregistré'
show alpha show --detail 356938035643809
was_shown "type de donateur : entreprise, type : smartphone"

rec alpha data_erased 23 imei=356938035643809 medium.type=emmc level=clear technique=factory_reset \
	tool=manual verification=no_verification result=success
plain 356938035643809
was_shown 'Storage: erased on 2026-03-23, not verified'

say "why the system refuses is said in French, too"
LC_ALL='' LC_MESSAGES=fr_FR.UTF-8 trac alpha import "$WORK/nowhere" >"$WORK/show" 2>&1 &&
	fail "a folder that is not there is imported"
was_shown 'fichier ou dossier introuvable'
LC_ALL='' LC_MESSAGES=fr_FR.UTF-8 trac alpha record stocked "${pc[@]}" place=shop date=2096-03-04 \
	>"$WORK/show" 2>&1 && fail "an event of the far future is recorded"
was_shown '04/03/2096 12:00 est dans le futur'

say "data that left stand first, in red on a terminal, in a terminal's width"
rec alpha identified 23 serial=PF0GIVEN maker=Lenovo device_type=laptop medium=WDGIVEN1:hdd
rec alpha made_available 24 serial=PF0GIVEN maker=Lenovo mode=donation recipient_type=final_user \
	public=everyone department=31
show alpha show PF0GIVEN
begins 'ALERTE : le disque WDGIVEN1 est parti sans effacement prouvé'
on_terminal() { # COLUMNS: the answer on a terminal of that width
	env PAGER=cat TERM=xterm script -qec "stty cols $1; $BIN/trac --home $WORK/alpha show PF0GIVEN" \
		/dev/null </dev/null | tr -d '\r'
}
on_terminal 60 >"$WORK/show"
begins $'\e[1;31mALARM: disk WDGIVEN1 left without a valid wipe'
[ "$(sed 's/\x1b\[[0-9;]*m//g' "$WORK/show" | wc -L)" -le 60 ] ||
	fail "wider than the terminal: $(cat "$WORK/show")"
NO_COLOR=1 on_terminal 60 >"$WORK/show"
begins 'ALARM: disk WDGIVEN1'

say "who gets a device back from a repair finds files of his own on it: nobody has to erase them"
own=(serial=PF0OWN maker=Lenovo)
to=(mode=donation recipient_type=final_user public=everyone department=31)
rec alpha identified 20 "${own[@]}" device_type=laptop medium=WDOWN1:ssd
rec alpha data_erased 21 "${own[@]}" medium=WDOWN1:ssd "${wipe[@]}"
rec alpha made_available 22 "${own[@]}" "${to[@]}" beneficiary=new
code=$(tr -d ' \n' <"$WORK/out" | sed 's/.*"beneficiaries":\["\([^"]*\)".*/\1/')
rec alpha returned 23 "${own[@]}" reason=after_sales
rec alpha repaired 24 "${own[@]}" operation=battery result=success
rec alpha made_available 25 "${own[@]}" "${to[@]}" beneficiary="$code" to_owner=yes
plain PF0OWN
was_shown 'The disks contain the files of the user, who got the device back'
! grep -q ALARM "$WORK/show" || fail "an alarm: $(cat "$WORK/show")"

say "an answer about another device is refused, however well it is proved"
mkdir "$WORK/liar"
cp "$WORK"/alpha/{tracd.conf,authority.vkey} "$WORK/liar"
/usr/bin/python3 tests/lib/between.py "$WORK/liar/tracd.sock" "$WORK/alpha/tracd.sock" \
	5CG8123ABC 5CG8123XYZ &
PIDS+=($!)
wait_for 20 "the liar answers" test -S "$WORK/liar/tracd.sock"
rec alpha identified 25 serial=5CG8123XYZ maker=HP device_type=laptop
if trac liar show 5CG8123ABC >"$WORK/show" 2>&1; then fail "it is shown: $(cat "$WORK/show")"; fi
was_shown 'the answer is about "5CG8123XYZ"'
trac liar show 5CG8123XYZ >/dev/null || fail "the true answer is refused"
check_all
