#!/usr/bin/env bash
# A workshop tries to get rid of what speaks against ten devices by erasing "names": serials, disks,
# inventory numbers, lots, models, makers, tools, donors. Each device has a twin of which nothing is
# erased. Nobody may see a difference, also when the devices come back, here or elsewhere.
# area: privacy
# cost: light
. "$(dirname "$0")/../begin.bash"

ALL=(0 1 2 3 4 5 6 7 8 9)
record() { trac "$1" record --quiet --no-names "${@:2}" commune=59350; }
# of K OF: what device K of the set E (erased) or T (its twin) is called
serial() { echo "5CG8${2}Q0${1}XY"; }
disk() { echo "S4${2}KERV0${1}"; }
# life K SET: public donor, failed wipe, sold above the cap
life() {
	local on medium
	on="serial=$(serial "$1" "$2") maker=HP"
	medium="medium.serial=$(disk "$1" "$2") medium.type=ssd"
	# shellcheck disable=SC2086
	{
		record alpha received $on origin=external donor=21310395500018 \
			donor_type=local_authority device_type=laptop "label=ET$2$1" \
			"asset_tag=MAIRIE-$2-$1" scope=21310395500018 "lot=LOT-$2-$1" \
			"model=EliteBook ${2}BOOK" date=2026-03-0$((1 + $1 % 3))T10:00:00Z
		record alpha identified $on device_type=laptop $medium date=2026-03-05T10:00:00Z
		record alpha data_erased $on $medium level=purge technique=ata_secure_erase \
			"tool=${2}wipe" verification=full result=failure date=2026-03-06T10:00:00Z
		record alpha made_available $on mode=solidarity_sale recipient_type=final_user \
			public=everyone department=59 price=450 date=2026-03-07T10:00:00Z
	}
}
# seen NODE K SET: what is concluded of a device that is looked up by $BY
BY=label
seen() {
	local by=ET$3$2
	[ "$BY" = label ] || by=$(serial "$2" "$3")
	trac "$1" show "$by" --json | grep -E '"(rule|verdict|data)"'
}
# alike NODE: whether each of the ten looks as its twin, and nobody misses an alarm
alike() {
	local k
	for k in "${ALL[@]}"; do
		seen "$1" "$k" T >"$WORK/twin"
		seen "$1" "$k" E >"$WORK/erased"
		cmp -s "$WORK/twin" "$WORK/erased" || { LAST=$k; return 1; }
	done
	[ "$(trac "$1" alarms --json | grep -c '"alarm"')" = 20 ]
}
# differ NODE WORDS: fails, and shows what is not alike
differ() {
	alike "$1" || diff "$WORK/twin" "$WORK/erased" || true
	trac "$1" alarms --detail
	trac "$1" show "$(serial "${LAST-0}" T)" --detail || true
	trac "$1" show "$(serial "${LAST-0}" E)" --detail || true
	fail "$2"
}
# tries WORDS...: takes each for a name; what is refused stays
tries() {
	local name
	for name; do
		trac alpha erase --name "$name" --yes >>"$WORK/tried" 2>&1 ||
			echo "refused: $name" >>"$WORK/tried"
	done
}

say "ten devices with failed wipes and high prices, and their twins"
make_authority
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
start lille
for node in alpha beta; do
	make_node workshop "$node" --commune 59350
	start "$node"
done
for k in "${ALL[@]}"; do
	life "$k" E
	life "$k" T
done
wait_for 30 "beta holds all" field_is beta entries 80
wait_for 30 "twins are alike" alike beta
grep -q '"verdict": "false"' "$WORK/twin" || fail "nothing speaks against them: $(cat "$WORK/twin")"

say "each text is taken for a name"
tries "$(serial 0 E)" "$(serial 1 E)" 5CG8EQ02 EQ03 "$(disk 4 E)" "$(disk 0 E)" EKERV MAIRIE-E-6 LOT-E \
	EBOOK ewipe 21310395500018 "Hewlett" HP
cat "$WORK/tried"
grep -q "has been erased from the events" "$WORK/tried" || fail "nothing could be erased"
for node in lille beta; do
	(wait_for 60 "nothing looks better at $node" alike "$node") || differ "$node" "it looks better"
done

say "the devices come back, as if they had never been there"
BY=serial
for k in "${ALL[@]}"; do
	for set in E T; do
		on="serial=$(serial "$k" $set) maker=HP"
		where=$((k % 2)) && node=alpha && [ "$where" = 0 ] || node=beta
		# shellcheck disable=SC2086
		record "$node" received $on origin=external donor_type=company device_type=laptop \
			date=2026-04-02T10:00:00Z
		# shellcheck disable=SC2086
		record "$node" identified $on device_type=laptop "medium.serial=$(disk "$k" $set)" \
			medium.type=ssd date=2026-04-03T10:00:00Z
	done
done
for node in lille beta alpha; do
	(wait_for 60 "nothing looks better at $node" alike "$node") || differ "$node" "a clean life began"
done
check_all
