# shellcheck shell=bash
# Shared by the tests of homes that have their private data in text files.

workshop() { tests/net/privatedb/workshop.py "$@"; }

# answers: prints what the commands of $VERSION can report of the private data of alpha
answers() {
	local device
	trac alpha review --json | jq -c '[.. | objects | select(.number) | {number, file, why}]'
	is_since 0.3.0-early || return 0
	trac alpha people --json | jq -c .people
	trac alpha note 5CG8000001 --json | jq -c '[.. | objects | select(.text) | .text]'
	is_since 0.3.0 || return 0
	for device in $(workshop serial 0) $(workshop serial 3) $(workshop serial 59); do
		trac alpha household "$device" --json | jq -c .events || true
		trac alpha show "$device" --json | grep -o 'VivoBook[^"]*\|don Guiv[^"]*'
	done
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
		sed "s/^\(INSERT INTO counter_forgotten VALUES([0-9]*\),.*/\1/" | sort
}

# has_people_or_refuses NODE: trac never shows a part of the private data as if it were all
has_people_or_refuses() {
	trac "$1" people &>"$WORK/people" || true
	grep -qE 'Anne Guivarch|restart tracd' "$WORK/people" || fail "$(<"$WORK/people")"
}
