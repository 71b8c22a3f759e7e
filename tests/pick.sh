#!/usr/bin/env bash
# Prints which tests to run: for each a line with the folder of its build, the program and its
# arguments. The selection follows from the lines "area:" and "cost:" of each test, which
# doc/HACKING.md describes, and from tests/areas.tsv.
# usage: pick.sh quick BUILD             the tests of make check
#        pick.sh rest BUILD SANITIZED    all other tests, and those that need the sanitized build
#        pick.sh area BUILD AREA         the network tests of one area
#        pick.sh changed BUILD           those that a change can break: what is not committed, or
#                                        else the last commit
set -euo pipefail
cd "$(dirname "$0")/.."
selection=${1:-} plain=${2:-}
case $selection:$# in
quick:2 | rest:3 | area:3 | changed:2) ;;
*)
	echo "usage: pick.sh quick|changed BUILD | rest BUILD SANITIZED | area BUILD AREA" >&2
	exit 64
	;;
esac

# The areas and costs, by the path of a network test or the source file of a program.
network=(tests/net/*/*.sh)
programs=(tests/unit/*/*/test_*.c tests/sim/test_*.c)
declare -A area_of=() cost_of=() source_of=()
for t in "${programs[@]}"; do
	kind=${t#tests/} name=${t##*/}
	source_of[${kind%%/*}/${name%.c}]=$t
done
while IFS=: read -r file key words; do
	case $key in
	*area) area_of[$file]=${words# } ;;
	*cost) cost_of[$file]="$words " ;;
	esac
done < <(grep -HE '^(#|/\*) (area|cost): ' "${network[@]}" "${programs[@]}")

has_cost() { [[ ${cost_of[$1]:-} = *" $2 "* ]]; }

# emit FILE BUILD COMMAND...: prints a test after its rank in the start order. Long tests start
# first, so that the short ones fill the processors until the end.
emit() {
	local rank=3
	if has_cost "$1" waiting; then rank=1; elif has_cost "$1" heavy; then rank=2; fi
	echo "$rank ${*:2}"
}
emit_heavy() { echo "2 $*"; }

# emit_network BUILD TEST
emit_network() {
	local part parts
	has_cost "$2" split || { emit "$2" "$1" "$2"; return; }
	parts=$("$2" --list)
	for part in $parts; do emit "$2" "$1" "$2" "$part"; done
}

# emit_programs BUILD [COST]: the unit, simulation and fuzz tests, except those with that cost.
# If $short is set, it is the argument of the programs that have a short run.
emit_programs() {
	local program source
	find "$1"/unit "$1"/sim "$1"/fuzz -name '*_*' | sort | while read -r program; do
		source=${source_of[${program#"$1"/}]:-$program}
		if [[ $program = */fuzz/replay_* ]]; then
			emit "$source" "$1" "$program" "tests/fuzz/corpus/${program##*/replay_}"
		elif [ "${short:-}" ] && has_cost "$source" short; then
			emit "$source" "$1" "$program" "$short"
		elif [ $# -eq 1 ] || ! has_cost "$source" "$2"; then
			emit "$source" "$1" "$program"
		fi
	done
}

emit_quick_network() {
	for t in "${network[@]}"; do
		if has_cost "$t" quick; then emit_network "$plain" "$t"; fi
		if has_cost "$t" short; then emit "$t" "$plain" "$t" --short; fi
	done
}

emit_loops() { for t; do emit_heavy "$plain" tests/loops/loop.sh "$plain" "$t"; done; }

# The first loop is the smallest.
loops=(tests/loops/*.loop)

quick() {
	short=--short emit_programs "$plain"
	emit_loops "${loops[0]}"
	emit_quick_network
}

rest() {
	local sanitized=$1 program
	for t in "${network[@]}"; do
		if has_cost "$t" sanitized; then
			emit_network "$sanitized" "$t"
		elif ! has_cost "$t" quick; then
			emit_network "$plain" "$t"
		fi
	done
	emit_loops "${loops[@]:1}"
	for program in $(printf '%s\n' "${!source_of[@]}" | sort); do
		t=${source_of[$program]}
		if has_cost "$t" short; then emit "$t" "$plain" "$plain/$program"; fi
	done
	emit_heavy "$plain" tests/bench/year.sh "$plain" 430000
	emit_heavy "$plain" tests/country/country.py "$plain/bin" 12
	emit_programs "$sanitized" unsanitized
}

area() {
	if ! grep -v '^#' tests/areas.tsv | cut -f 1 | grep -xF -- "$1" >/dev/null; then
		echo "There is no area \"$1\". The areas are:" >&2
		awk -F '\t' '!/^#/ { printf "  %-12s %s\n", $1, $2 }' tests/areas.tsv >&2
		exit 64
	fi
	for t in "${network[@]}"; do
		if [ "${area_of[$t]:-}" = "$1" ]; then emit_network "$plain" "$t"; fi
	done
}

changed_files() {
	local base=HEAD
	[ -n "$(git status --porcelain)" ] || base=HEAD^
	git diff --name-only "$base"
	git ls-files --others --exclude-standard
}

# Prints the network tests of a source file: those of its areas, or the quick ones if it has none.
emit_covering() {
	local directory areas name
	directory=$(sed -E 's,^cli/(core|workshop)/,cli/,' <<<"${1%/*}" | cut -d / -f 1,2)
	areas=$(awk -F '\t' -v d="$directory" -v parent="${1%/*}" -v file="$1" '
		function is_listed(path) { return index(" " $3 " ", " " path " ") }
		/^#/ { next }
		d == "daemon/" $1 || d == "cli/" $1 || is_listed(d) || is_listed(parent) ||
			is_listed(file) { print $1 }
	' tests/areas.tsv)
	for name in $areas; do area "$name"; done
	[ -z "$areas" ] || return 0
	echo "tests/areas.tsv has no area for $directory, so the quick tests run for it" >&2
	emit_quick_network
}

changed() {
	local file
	emit_programs "$plain"
	for file in $(changed_files); do
		case $file in
		tests/net/*/*.sh) [ ! -f "$file" ] || emit_network "$plain" "$file" ;;
		tests/bench/budgets.tsv) area speed ;;
		tests/*) ;;
		*.[ch] | *.proto | *.tsv | *.sql | *.js) emit_covering "$file" ;;
		esac
	done | sort -u
}

"$selection" "${@:3}" | sort -s -k 1,1 | cut -d ' ' -f 2-
