# shellcheck shell=bash
# Fills a home through the programs in $BIN, which are those of a released version.

workshop() { tests/net/privatedb/workshop.py "$@"; }
has_command() { prints "^  $1 " "$BIN/trac" help; }

# fill_home NAME DEVICES: uses every kind of private data that the version has
fill_home() {
	local list=$WORK/$1.csv
	mkdir -p "$WORK/reports"
	echo '{"written": "by no tool"}' >"$WORK/reports/unknown.txt"
	exits 65 trac "$1" import "$WORK/reports"
	receive "$1" 5CG8000001
	has_command web || return 0
	printf '%s\n' 'N° de série;Marque;Date de collecte;Donateur' \
		'5CG8000002;HP;13/03/2026;Mairie de Labège' \
		'5CG8000003, 5CG8000004;HP;13/03/2026;Mairie de Labège' >"$list"
	printf '%s\n' kind=received donor_type=local_authority >"$WORK/map"
	trac "$1" import --map "$WORK/map" --donor 21310395500018 "$list" &>/dev/null </dev/null || true
	has_command note || return 0
	exits 0 trac "$1" note 5CG8000001 'charnière cassée'
	exits 0 trac "$1" note 5CG8000001 'no charger'
	exits 0 trac "$1" people --add 'Anne Guivarch'
	exits 0 trac "$1" people --add 'Nguyễn Văn An'
	exits 0 trac "$1" people --role 'équipe du mardi'
	trac "$1" household --help &>/dev/null || return 0
	workshop events 0 "$2" | trac "$1" record -q - &>/dev/null
	exits 0 trac "$1" household "$(workshop serial 3)" --forget
}

# add_bench_files NAME: the files that version 0.3.0 writes from its web pages and prompts
add_bench_files() {
	local bench=$WORK/$1/bench
	printf '%s\t' 1766399999000 Léa 0193aa received "$1/0" laptop=5CG8000001 p-482193 >"$bench/acts"
	printf 'donor_type=individual\torigin=external\n' >>"$bench/acts"
	printf '1766399999001\tLéa\t0193bb\tsold\t%s/3\tlaptop:1\t@0193cc\t\n' "$1" >>"$bench/acts"
	printf 'tray\tLéa\tgiven\tperson=École\tpublic=everyone\non\t1766399999000\t5CG8000001\n' \
		>"$bench/trays"
	printf '# titles\nkind=received\n' >"$bench/list-00112233aabbccdd.map"
	echo '24 5' >"$bench/label-sheet"
	echo beta/5 >"$bench/erased"
}

# private_rows NODE: prints the rows that every migration of the same home must give. A sealed
# value differs with its nonce.
private_rows() {
	private_sql "$1" .dump | grep -v '^INSERT INTO \(history\|migrated_files\)' |
		sed "s/^\(INSERT INTO facts VALUES('forgotten\/[0-9]*'\),.*/\1/" | sort
}
