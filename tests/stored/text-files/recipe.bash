# shellcheck shell=bash
# A workshop with every kind of private data that the version keeps in files, and its answers.
# releases: 0.1.0 0.2.0 0.3.0-early 0.3.0
. tests/net/privatedb/old_home.bash

# fill_home NAME DEVICES: uses every kind of private data that the version has
fill_home() {
	local list=$WORK/$1.csv
	mkdir -p "$WORK/reports"
	echo '{"written": "by no tool"}' >"$WORK/reports/unknown.txt"
	exits 65 trac "$1" import "$WORK/reports"
	receive "$1" 5CG8000001
	is_since 0.2.0 || return 0
	printf '%s\n' 'N° de série;Marque;Date de collecte;Donateur' \
		'5CG8000002;HP;13/03/2026;Mairie de Labège' \
		'5CG8000003, 5CG8000004;HP;13/03/2026;Mairie de Labège' >"$list"
	printf '%s\n' kind=received donor_type=local_authority >"$WORK/map"
	trac "$1" import --map "$WORK/map" --donor 21310395500018 "$list" &>/dev/null </dev/null || true
	is_since 0.3.0-early || return 0
	exits 0 trac "$1" note 5CG8000001 'charnière cassée'
	exits 0 trac "$1" note 5CG8000001 'no charger'
	exits 0 trac "$1" people --add 'Anne Guivarch'
	exits 0 trac "$1" people --add 'Nguyễn Văn An'
	exits 0 trac "$1" people --role 'équipe du mardi'
	is_since 0.3.0 || return 0
	workshop events 0 "$2" | trac "$1" record -q - &>/dev/null
	exits 0 trac "$1" household "$(workshop serial 3)" --forget
}

make_authority
make_node workshop alpha --commune 31555
start alpha
fill_home alpha 100
answers >"$WORK/answers"
