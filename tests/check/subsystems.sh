#!/bin/bash
# Checks the rules for the subsystems of tracd. modules.py checks their order and headers.
# usage: subsystems.sh [ROOT]
. "$(dirname "$0")/lib.sh"

mapfile -t process < <(files_named '*.c' '*.h' | grep '^daemon/' |
	grep -vE '^daemon/(gossip|replica|net|http|pages|common)/')
mapfile -t subsystems < <(printf '%s\n' "${process[@]}" | grep '^daemon/.*/')
mapfile -t headers < <(printf '%s\n' "${process[@]}" | grep '\.h$')
[ ${#subsystems[@]} -gt 0 ] || { tell daemon "no subsystem was found"; exit 1; }

# forbid PATTERN SENTENCE FILE...: reports each line that matches
forbid() {
	local file line
	while IFS=: read -r file line _; do
		tell "$file:$line" "$2"
	done < <(grep -HnE "$1" "${@:3}" /dev/null)
}

forbid 'struct node\b|"daemon/node\.h"' "only main.c and node.c may know the node" \
	"${subsystems[@]}"
forbid 'hooks->' "declare an observer in the header of the subsystem" "${process[@]}"
mapfile -t untimed < <(printf '%s\n' "${process[@]}" | grep -v '/job\.c$')
forbid 'evtimer_(new|assign)|event_base_once|event_(new|assign)\(.*, -1,' \
	"use a job (daemon/runtime/runtime.h) instead of a timer" "${untimed[@]}"
[ "$(grep -c '^#include "daemon/.*/' daemon/main.c)" -le 4 ] ||
	tell daemon/main.c "main.c includes more than 4 modules: move that work to a subsystem"

# A large struct is the beginning of a new context that everybody receives.
while read -r file name count; do
	tell "$file" "struct $name has $count members: split it"
done < <(awk '/^struct [a-z_]+ \{$/ { name = $2; count = 0 }
	name && /^\t[^\t].*;/ { count++ }
	name && /^\};/ { if (count > (name == "node" ? 16 : 20)) print FILENAME, name, count
			 name = "" }' "${headers[@]}")

old_terms='aside|clearing|door|doubt|fences?|guests?|hindsight|judge|left_out|letters?|look'
old_terms+='|newcomers?|petitions?|room|sheets?|spare|stays|stick'
old_terms+='|strays?|tell|told|twin|upkeep|vouch'
forbid "^[a-z][^;=(]*[ *_]($old_terms)(_[a-z_0-9]+)?\(" "name the function with a standard term" \
	"${headers[@]}"
small=0
for file in "${process[@]}"; do
	[[ ! $file =~ [_/]($old_terms)[_./] ]] || tell "$file" "name the file with a standard term"
	[[ $file != daemon/*.h || $file = daemon/*/* || $file = daemon/node.h ]] ||
		tell "$file" "move this header to the subsystem that owns it"
	[[ $file != *.c || $(wc -l <"$file") -ge 100 ]] || small=$((small + 1))
done
[ $small -le 8 ] || tell daemon "$small C files have fewer than 100 lines: merge some by subject"
verdict
