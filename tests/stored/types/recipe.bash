# shellcheck shell=bash
# Lists whose types were omitted or guessed, and a failed wipe that an older copy has hidden.
# releases: 1.5.0
. tests/net/import/types.bash

list own 8TXA00 ";Date d'entrée;RAM;Reconditionné le;Statut;Date de sortie;Public" \
	';05/01/2026;8 Go;08/01/2026;Donné;02/02/2026;low_income'
list donor 8TXB00 '' ''
list disks 8TXC00 ';Type disque 1' ';SSD'
list nature 8TXG00 '' ''
sed -i '1s/Type/Nature/' "$WORK/nature.csv"
map nature "${DONOR[@]}"
map own kind=history donor_type=company
map donor "${DONOR[@]}"
map disks "${DONOR[@]}"
trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
for name in own donor disks nature; do import $name -q; done
trac shop edit 8TXB002 'model=Dock ThinkPad' >/dev/null
map wiped kind=history donor_type=company
for wipe in '15/01/2026;OK' '16/11/2026;Échec' '15/01/2026;OK'; do wiped "$wipe"; done
