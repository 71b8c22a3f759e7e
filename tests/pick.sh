#!/usr/bin/env bash
# Prints which tests to run: for each a line with the folder of its build, the program and its
# arguments.
# usage: pick.sh quick BUILD             the tests of make check
#        pick.sh rest BUILD SANITIZED    all other tests, and those that need the sanitized build
#        pick.sh changed BUILD           those that a change can break: what is not committed, or
#                                        else the last commit
set -euo pipefail
cd "$(dirname "$0")/.."
selection=${1:-} plain=${2:-} sanitized=${3:-}
case $selection:$# in
quick:2 | rest:3 | changed:2) ;;
*) echo "usage: pick.sh quick BUILD | rest BUILD SANITIZED | changed BUILD" >&2; exit 64 ;;
esac

# These need no server, browser, git history, ../shared or root.
end_to_end=(
	t01-join-gossip.sh  # gossip
	t11-find.sh         # search
	t81-show.sh         # lookup
	cli/readme.sh       # the README's examples
	t93-same-figures.sh # indicators
	t12-import.sh       # import
	t76-donor.sh        # certificate
	certificate/verify-options.sh
	t21-backup.sh       # backup
	web/lists.sh        # app
	api/routes.sh       # API
	record/parity.sh    # all ways to record
	walk/laws.sh        # random actions
)

# What a node decides, sends and records is tested with tracd under the sanitizers, whose runtime
# allows no sandbox. All other rooms are tested as they are installed.
decides='daemon/(core|gossip|record)'
# tests of the sandbox itself, and simulations of many nodes, which are long
unsanitized='/unit/test_(sandbox|net_why)|/sim/test_(swarm|fork|cosign)'

shopt -s nullglob
network=(tests/net/t[0-9]*.sh tests/net/*/*.sh)

rooms_of() { sed -n 's/^# rooms: //p' "$1"; }
programs() { find "$1"/unit "$1"/sim "$1"/fuzz -name '*_*' | sort; }
with_corpus() { sed -E 's|(.*/fuzz/replay_(.*))|\1 tests/fuzz/corpus/\2|'; }

quick() {
	programs "$plain" | sed "s|^|$plain |" | with_corpus
	for t in tests/loops/*.loop; do echo "$plain tests/loops/loop.sh $plain $t"; done
	for t in "${end_to_end[@]}"; do echo "$plain tests/net/$t"; done
}

rest() {
	for t in "${network[@]}"; do
		if [[ $t = */t95-web.sh ]]; then   # each of its scripts is a test
			"$t" --list | sed "s|^|$plain $t |"
		elif rooms_of "$t" | grep -qE "$decides"; then
			echo "$sanitized $t"
		elif [[ " ${end_to_end[*]} " != *" ${t#tests/net/} "* ]]; then
			echo "$plain $t"
		fi
	done
	echo "$plain tests/bench/year.sh $plain 430000"
	echo "$plain tests/country/country.py $plain/bin 12"
	programs "$sanitized" | grep -vE "$unsanitized" | sed "s|^|$sanitized |" | with_corpus
}

changed_files() {
	local base=HEAD
	[ -n "$(git status --porcelain)" ] || base=HEAD^
	git diff --name-only "$base"
	git ls-files --others --exclude-standard
}

# Prints the network tests of a file: those that name its room, and those that name the beginning of
# its path. When none names the file, all that name one beside it take their place.
tests_of() {
	local t words word by_name=() beside=()
	while IFS=: read -r t _ words; do
		for word in $words; do
			if [ "$word" = "${1%/*}" ]; then
				echo "$t"
			elif [[ $1 = "$word"* && ! -d $word ]]; then
				by_name+=("$t")
			elif [ "${word%/*}" = "${1%/*}" ]; then
				beside+=("$t")
			fi
		done
	done <<<"$rooms"
	[ ${#by_name[@]} -gt 0 ] || by_name=("${beside[@]}")
	printf '%s\n' "${by_name[@]}"
}

changed() {
	local file rooms
	programs "$plain" | sed "s|^|$plain |" | with_corpus
	rooms=$(grep '^# rooms: ' "${network[@]}")
	for file in $(changed_files); do
		case $file in
		*.[ch]) tests_of "$file" ;;
		tests/net/t[0-9]*.sh | tests/net/*/*.sh) [ ! -f "$file" ] || echo "$file" ;;
		esac
	done | sort -u | sed "/./!d; s|^|$plain |"
}

# Long tests start first, so that the short ones fill the processors until the end. The first group
# mostly waits; the second needs more than about ten seconds of CPU time.
waiting='/t(24-|28-|33-|41-|46-replaced|49-(adm|stick)|50-month|54-hubs|60-released|67-'
waiting+='|71-|79-answers|93-erase[.]|98-moved)|hubs-cut-off|test_(net_why|http)$'
waiting+='|outage/writes|without-systemd'
heavy='/t(20-|53-copy|64-|74-|9[0125]-|98-hand)|/(world|no-false-number|instructions|firefox)[.]'
heavy+='|/report/(strasbourg|banque|plaine)|speed/growth'
heavy+='|/accounted|/passphrase|tests/(demo|bench|country|loops)/|/sim/test_(swarm|fork)'
"$selection" | awk -v waiting="$waiting" -v heavy="$heavy" '
	$0 ~ waiting { print; next }
	$0 ~ heavy { second = second $0 "\n"; next }
	{ rest = rest $0 "\n" }
	END { printf "%s%s", second, rest }'
