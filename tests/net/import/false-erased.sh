#!/usr/bin/env bash
# No column, default or hidden disk makes an unwiped computer count as erased.
# area: import
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/record/shop.bash

list() { printf '%s\n' "$@" >"$WORK/list.csv"; }
map() { printf '%s\n' "$@" >"$WORK/map"; }
import() { trac shop import --map "$WORK/map" "$WORK/list.csv" "$@" </dev/null; }
WIPE=(kind=wiped medium.type=hdd technique=overwrite tool=nwipe verification=no_verification
	result=success)
for n in {1..9}; do arrive "5CG830${n}AAA" 1 -q; done

say "lists of wipes"
list "Date d'entrée;S/N;Marque;Fait le" "$(day 1);5CG8301AAA;HP;$(day 3)" "$(day 1);5CG8302AAA;HP;"
map "${WIPE[@]}" 'Fait le -> date'
assert_json '.recorded == 1' import --json
map "${WIPE[@]}" "date=$(day 4)"
sed -i "s/Fait le/Date d'effacement/" "$WORK/list.csv"
assert_json '.recorded == 0' import --json
map "${WIPE[@]}"
list 'Date;S/N;Marque;Banc' "$(day 3);5CG830"{3AAA\;HP\;OK,4AAA\;HP\;Échec,5AAA\;HP\;Non,6AAA\;HP\;}
refused 65 'Banc -> wipe_result' import
map "${WIPE[@]}" 'Banc -> wipe_result'
assert_json '.recorded == 2' import --json
for n in 1 3; do erased "5CG830${n}AAA" true; done
for n in 2 4 5 6; do erased "5CG830${n}AAA" false; done

say "a corrected date in a list of gifts waits"
map kind=given "${HOUSEHOLD[@]}"
list 'Date;S/N;Marque' "$(day 9);5CG8301AAA;HP"
for _ in 1 2; do import -q; done
for n in 8 10; do
	list 'Date;S/N;Marque' "$(day $n);5CG8301AAA;HP"
	refused 65 'not recorded without confirm=' import
done

# log SERIAL DAY LINE...: imports the log of a laptop, with the other files of its drive
mkdir "$WORK/usb"
log() {
	printf "[$(day "$2" | tr - /) 10:00:00]  notice: %s\n" 'nwipe 0.33' "${@:3}" \
	'Automatically enumerated 2 devices.' \
		"system-serial-number = $1" "system-uuid = 4c4c4544-0054-5310-8054-b7c04f38${1:3:4}" \
		'system-manufacturer = HP' 'chassis-type = Notebook' >"$WORK/usb/nwipe_log.txt"
	trac shop import "$WORK/usb"
}
nvme() { echo "Found /dev/nvme0n1, NVME, KXG60ZNV256G, 250 GB, S/N=Y9TST81$1"; }
sata() { echo "Found /dev/sda,  ATA, ST250LT012, 250 GB, S/N=W0TST81$1"; }
sanitize() { echo "/dev/$1: SANITIZE action 'Crypto Erase' ${2:-was successful}."; }

say "sanitize commands"
log 5CG8307AAA 3 "$(nvme 7)" "$(sanitize nvme0)" >/dev/null
erased 5CG8307AAA true
log 5CG8307AAA 4 "$(nvme 7)" "$(sanitize nvme0 'has failed')" >/dev/null
erased 5CG8307AAA false

say "an unwiped SATA disk counts, also if the arrival is typed later"
log 5CG8310AAA 3 "$(nvme 0)" "$(sata 0)" "$(sanitize nvme0)" >/dev/null
arrive 5CG8310AAA 1 -q
erased 5CG8310AAA false

say "a disk that RAID mode hides counts until it is wiped"
echo '[0.8] ahci 0000:00:17.0: Found 1 remapped NVMe devices.' \
	>"$WORK/usb/dmesg_2026_system_uuid_4c4c4544-0054-5310-8054-b7c04f388308.txt"
[[ $(log 5CG8308AAA 3 "$(sata 8)" "$(sanitize sda)") == *AHCI* ]] || fail "AHCI is not advised"
erased 5CG8308AAA false
log 5CG8308AAA 4 "$(sata 8)" "$(nvme 8)" "$(sanitize sda)" "$(sanitize nvme0)" >/dev/null
erased 5CG8308AAA true

say "without the machine's UUID, the wipes beside that kernel log wait for an answer"
mv "$WORK"/usb/dmesg_* "$WORK/usb/dmesg.txt"
arrive 5CG8351AAA 1 -q
exits 65 log 5CG8351AAA 3 "$(sata 1)" "$(sanitize sda)"
erased 5CG8351AAA false
item=$(trac shop review --json | jq -r '.items[] | select(tostring | contains("RAID mode")).number')
trac shop review --accept "$item" </dev/null
erased 5CG8351AAA true

say "types, donors and disks in a list of arrivals"
map kind=received donor_type=company "date=$(day 1)"
disks='Type disque 1;taille disque 1;Type disque 2'
list "Donateur;SIRET;Numéro Lot;Type;Marque;Modèle;S/N;IMEI;$disks" \
	'Acme;21310395500018;L-7;Portable;Lenovo;T480;PF1T820;356938035700179;HDD;320 GB;SATA SSD' \
	"Ville;$DONOR;L-7;;Apple;MacBook Air;C02TST821;;;;"
assert_json '.recorded == 2' import --json
for device in PF1T820 C02TST821; do
	assert_json '.devices[0].events[0] | .body.device_type == "laptop" and .lot == "L-7"' \
	trac shop show $device --json
done
assert_json '[.devices[0].events[1].body.medium[].type] == ["hdd", "ssd"]' \
	trac shop show PF1T820 --json
assert_json '.arrived == 1' trac shop certificate --donor Acme --lot L-7 -o "$WORK/c" --json

say "inventories"
echo '{"id":"pc","class":"system","vendor":"HP","serial":"CZC0TST826",
	"configuration":{"chassis":"low-profile"},
	"children":[{"id":"bank:0","class":"memory","size":4294967296,"serial":"[REMOVED]"}]}' \
	>"$WORK/pc.json"
echo '<REQUEST><QUERY>INVENTORY</QUERY><CONTENT>
	<VERSIONCLIENT>FusionInventory-Agent-Android_v1.0</VERSIONCLIENT>
	<BIOS><SSN>R58TST827</SSN><SMANUFACTURER>samsung</SMANUFACTURER></BIOS>
	</CONTENT></REQUEST>' >"$WORK/phone.xml"
trac shop import -q --date "$(day 1)" "$WORK/pc.json" "$WORK/phone.xml"
assert_json '.devices[0].events[0].body | .device_type == "desktop" and .memory_bytes == 4294967296
	and (tostring | contains("REMOVED") | not)' trac shop show CZC0TST826 --json
assert_json '.devices[0].events[0].body.device_type == "smartphone"' trac shop show R58TST827 --json

say "nothing in its row may contradict the date of a wipe"
map donor_type=company wipe_date=success
row() { list "Date d'entrée;S/N;Marque;Statut;$1" "13/01/2025;5CG8311AAA;HP;$2"; }
for cells in 'Effacement;Résultat=Oui;Échec' 'Résultat;Effacement réussi=OK;Non' 'Réussi ?=Non' \
	'Effacement (disque 1);Effacement (disque 2)=OK;Échec' \
	'Résultat nwipe=Échec (12 secteurs)' 'Effacement;Wipe log=OK;?chec'; do
	row "Effacé le;${cells%=*}" "Stock;15/01/2025;${cells#*=}"
	refused 65 'may state the results' import
done
row 'Effacé le;Effacement;Wipe log' 'Stock;15/01/2025;OK;checked by Sam'
import --dry-run -q
row 'Effacé le' 'À effacer;15/01/2025'
refused 65 'yet to be wiped' import
row 'Effacé le;Effacement' 'Stock;15/01/2025;OK'
echo '13/01/2025;5CG8311AAA;HP;Stock;16/01/2025;Échec' >>"$WORK/list.csv"
refused 65 'line 3 has the same device' import
map kind=history donor_type=company wipe_date=success
for cell in '15/01/2025 échec' '15/01/2025 10:30 FAILED'; do
	row 'Effacé le' "Stock;$cell"
	refused 65 date import
done
row "Date d'effacement (prévue)" 'Stock;15/01/2025'
import -q
erased 5CG8311AAA false
