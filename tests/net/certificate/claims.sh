#!/usr/bin/env bash
# Documents state what the records show, in both languages: how many disks were wiped, that only
# listed disks are covered, and no bad news beyond the records.
# area: certificate
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
ONE=5CG1000AA1 TWO=5CG2000BB2 BACK=5CG3000CC3 NONE=5CG4000DD4 SEEN=5CG5000EE5 UNSEEN=5CG6000FF6
PULLED=5CG7000GG7 SWAPPED=5CG8000HH8
LIMIT="This certificate covers only the disks that it lists."

french() { LC_ALL=C.UTF-8 LANGUAGE=fr "$@"; }
one_line() { sed 's/\xc2\xa0/ /g' | tr -s '\n ' ' '; }
words() { pdftotext -raw "$@" - | one_line; }
first_page() { words -l 1 "$WORK/c.pdf"; }
certify() { trac lac certificate "$@" --annex -o "$WORK/c.pdf" | one_line; }
verify() { trac lac verify "$WORK/c.pdf" | one_line; }
# claims SENTENCE SERIAL...: the summary, the first page and the verification have the sentence
claims() {
	says "$1" certify "${@:2}"
	says "$1" first_page
	says "$1" verify
}
lacks() { ! grep -iE -- "$1" <("${@:2}") || fail "${*:2}: has $1"; }

trac lac init standalone --name lac --commune 31555 >/dev/null
start lac
for serial in $ONE $TWO $BACK $NONE $SEEN $UNSEEN $PULLED $SWAPPED; do arrive lac "$serial" 02; done
wipe lac $ONE 03 success
for serial in $TWO $BACK; do
	tell lac "$serial" 03 identified device_type=laptop "medium.serial=WD$serial" medium.type=hdd \
		"medium.serial=ST$serial" medium.type=hdd
	wipe lac "$serial" 04 success
done
tell lac $TWO 05 disk_removed medium.serial=ST$TWO destination=to_destruction
destroy lac ST$TWO 06
tell lac $BACK 05 disk_removed medium.serial=ST$BACK destination=back_to_donor
tell lac $NONE 03 identified device_type=laptop no_medium=yes
tell lac $SEEN 03 identified device_type=laptop medium.serial=WD$SEEN medium.type=hdd
give lac $SEEN 10
give lac $UNSEEN 10
tell lac $PULLED 03 disk_removed destination=to_stock medium.serial=WD$PULLED
wipe lac $SWAPPED 03 success
tell lac $SWAPPED 04 disk_changed destination=to_stock old_disk=WD$SWAPPED part=new
wait_signed lac

say "good news counts the donor's recorded disks"
claims "1 device: every recorded disk (1) was wiped or destroyed. $LIMIT" $ONE
claims "3 devices: every recorded disk (4) was wiped or destroyed. 1 new disk needed no wipe" \
	$ONE $TWO $NONE $SWAPPED
french claims "2 appareils : chaque disque enregistré (3) a été effacé ou détruit." $ONE $TWO
says "Ce certificat ne couvre que les disques" first_page
claims "every recorded disk (3) was wiped or destroyed (2), or returned to the donor (1)." $ONE $BACK
claims "$LIMIT" $NONE
lacks "every recorded disk" first_page

say "bad news is about the records"
says "1 device left without a recorded wipe 1 device left without a recorded wipe (disks unknown)" \
	certify $ONE $SEEN $UNSEEN
says "1 left without a recorded wipe $SEEN" first_page
lacks "with data|without being erased|erasure unknown" words "$WORK/c.pdf"
french says "1 appareil est parti sans effacement enregistré" certify $ONE $SEEN $UNSEEN
lacks "avec des données|non effacé|effacement inconnu" words "$WORK/c.pdf"

say "a delivery note states that a disk was removed"
exits 0 trac lac delivery $PULLED $ONE --pdf "$WORK/note.pdf"
says "disk removed" words "$WORK/note.pdf"
says "This note covers only the disks that it lists." words "$WORK/note.pdf"
lacks "unknown" words "$WORK/note.pdf"

say "a placeholder is not the number of a disk"
count=0
for placeholder in NO-SN-11111X22222X33333 OTHER-11111X22222X33333; do
	serial=5CG900$((++count))JJ9
	arrive lac $serial 02
	tell lac $serial 03 medium_removed medium.type=hdd medium.wwn=$placeholder \
		destination=to_stock
	tell lac $serial 04 data_erased medium.type=hdd medium.wwn=$placeholder result=failure
	tell lac $serial 05 medium_destroyed medium.type=hdd medium.wwn=$placeholder result=success
	give lac $serial 10
	wait_signed lac
	certify $serial >/dev/null
	exits 0 trac lac delivery $serial --pdf "$WORK/note.pdf"
	lacks 11111X words "$WORK/c.pdf"
	lacks 11111X words "$WORK/note.pdf"
	lacks 11111X trac lac show $serial
	lacks 11111X trac lac show $serial --detail
	lacks 11111X trac lac alarms --detail
done
