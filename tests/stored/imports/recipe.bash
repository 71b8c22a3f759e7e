# shellcheck shell=bash
# Three workshops that have imported files, some of which wait for review: "lists" has lists,
# "streams" has JSON lines, and "reports" has the reports of tools.
# releases: 0.1.0 0.2.0 0.3.0-early 0.3.0 1.0.0 1.1.0 1.2.0 1.3.0 1.4.0 1.5.0 1.6.0 2.0.0

export TZ=Europe/Paris
confirm=()
! is_since 2.0.0 || confirm=(--confirm "not_arrived,already_here,already_gone,repeated")
make_authority
for node in lists streams reports; do
	make_node workshop $node --commune 31254
	start $node
done

cat >"$WORK/list.csv" <<-'END'
	kind,date,serial,maker,place
	stocked,2026-03-12,5CG8123ABC,HP,shop
	stocked,2026-03-12,5CG8123ABD,#N/A,shop
	Stocked,2026-03-12,5CG8123ABE,Hewlett Packard,storeroom
END
trac lists import --quiet "$WORK/list.csv" "${confirm[@]}"
field_is lists own_size 3 || fail "not three events"
printf '%s\n' kind,date,serial,maker,place stocked,2026-03-12,5CG8123ABG,HP,moon \
	stocked,2019-03-12,5CG8123ABH,HP,shop >"$WORK/bad.csv"
bench=tests/vectors/bench
mkdir "$WORK/past"
cp -r $bench/vm-elitebook $bench/erasure "$WORK/past"
! is_since 0.2.0 || exits 65 trac lists import "$WORK/bad.csv"
! is_since 0.3.0 || exits 65 trac lists import --date 2026-03-12 "$WORK/past/vm-elitebook/lshw.json"
trac lists review --json | jq -c '[.items[].number]' >"$WORK/listed"

# Fields that later versions normalise, shorten, encode or keep private.
jq -c '{serial: "5cg 000001", maker: "Hewlett-Packard", date: "2026-03-02", commune: "31254"} + .' \
	>"$WORK/plain.jsonl" <<'END'
{"kind": "received", "origin": "external", "donor_type": "individual", "origin_commune": "31254",
 "lot": "don Kowalczyk"}
{"kind": "identified", "device_type": "laptop", "brand": "Hewlett-Packard", "operator": "jd",
 "model": "EliteBook Kowalczyk", "medium": {"serial": "S4EUNX0M715", "type": "ssd"}}
{"kind": "data_erased", "medium": {"serial": "S4EUNX0M715", "type": "ssd"}, "level": "purge",
 "technique": "block_erase", "tool": "wipomatic", "verification": "full", "result": "success",
 "date": "2026-03-03T10:04:11+01:00"}
{"kind": "made_available", "mode": "donation", "recipient_type": "final_user",
 "public": "low_income", "department": "31", "date": "2026-03-04T23:30:00-04:00"}
END
jq -c '. + {id: ("0123456789abcdef0123456789abcde" + (input_line_number | tostring))}' \
	"$WORK/plain.jsonl" >"$WORK/ids.jsonl"

# This version refuses the lot as a possible name, unless it is a known role.
[ "$VERSION" != 0.3.0-early ] || exits 0 trac streams people --role "don Kowalczyk"
exits 0 trac streams import "$WORK/plain.jsonl"
exits 0 trac streams import "$WORK/ids.jsonl" "${confirm[@]}"

sed s/S21HNXAG512345X/S21HNXAG500010X/g $bench/erasure/nwipe033-sda-dodshort.log |
	cat $bench/erasure/nwipe042-bad-disk.log - >"$WORK/past/appended.log"
if is_since 0.2.0; then
	once=$(sed 's/5CG7TEST0V/5CG7TEST1V/; s/f81d4fae/f81d4faf/; s/PGEXX0/PGEXX1/
		s/S444NX0K70/S444NX0K71/; s/WX71A55/WX71A56/; s/S21HNXAG51/S21HNXAG52/
		s/5VE0BAD/5VE0BAE/; s/4C53/4C54/' $bench/vm-elitebook/lshw.json)
	printf '%s\n' "$once" "${once//EliteBook 840 G3/EliteBook 840}" >"$WORK/past/twice.json"
fi
exits 65 trac reports import --date 2026-03-01 "$WORK/past"
