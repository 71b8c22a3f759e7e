#!/bin/bash
# Runs clang-format and clang-tidy on C, flake8 on Python and eslint on JavaScript. The files that
# predate these checks are exempt. They are listed in a file, so that no git history is needed.
# usage: lint.sh [ROOT [COMPILER-OPTION...]]    SINCE=COMMIT selects the files that differ from it
config=$(cd "$(dirname "$0")/../.." && pwd)
. "$(dirname "$0")/lib.sh"

# Debian 12 and 13 both have LLVM 22. Their default versions differ, and so would the results.
format=clang-format-22 tidy=clang-tidy-22
# Debian's program, even where pip has put another first in PATH
flake8=/usr/bin/flake8
for tool in $format $tidy $flake8 node npm; do need "$tool"; done

exempt=tests/check/lint-exempt.txt
baseline=94e7e1c0
[ -f $exempt ] || { tell $exempt "the list of exempt files is missing"; exit 1; }
if old=$(git ls-tree -r --name-only $baseline 2>/dev/null) && [ "$old" ]; then
	while read -r file; do
		tell $exempt "$file does not exist at $baseline, so it cannot be exempt"
	done < <(awk '!/^#/ { print $NF }' $exempt | grep -vxFf <(echo "$old"))
fi
[ "$(files_named '*.c')" ] || { tell "$root" "no C file found: this is not the source tree"; exit 1; }

# analyse FILE COMPILER-OPTION...: runs clang-tidy, unless it has already accepted the same file
# with the same headers and settings. Those results are kept for each user.
analyse() {
	local inputs key=
	if inputs=$(gcc -M -MT '' -x c -std=c23 "$@" 2>/dev/null); then
		key=$({ echo "$settings $1"; tr -d ':\134' <<<"$inputs" | xargs cat; } | sha256sum)
		! grep -qxF "$key" "$passed" || return 0
	fi
	# without carets, clang does not count the warnings that it suppressed in other headers
	$tidy --quiet --config-file="$config/.clang-tidy" "$1" -- \
		-x c -std=c23 -fno-caret-diagnostics "${@:2}" && echo "$key" >>"$passed"
}
passed=${XDG_CACHE_HOME:-$HOME/.cache}/tracd/clang-tidy
mkdir -p "${passed%/*}" && touch "$passed"
options=${*:2}
settings="$($tidy --version) $(<"$config/.clang-tidy") ${options//$PWD/}"
export -f analyse
export GLIBC_TUNABLES=glibc.malloc.hugetlb=1 # The analyser is faster with huge pages.
export tidy config passed settings

new_files() { files_named "$@" | grep -vxFf <(cut -d ' ' -f 1 $exempt); }
mapfile -t c < <(new_files '*.c' '*.h' | only_changed .clang-format .clang-tidy)
mapfile -t python < <(new_files '*.py' | only_changed .flake8)
mapfile -t javascript < <(new_files '*.js' '*.mjs' | only_changed eslint.config.mjs)

if [ ${#c[@]} -gt 0 ]; then
	$format --style="file:$config/.clang-format" --dry-run --Werror "${c[@]}" ||
		tell .clang-format "to correct the layout, run $format -i FILE"
	printf '%s\n' "${c[@]}" | xargs -P "$(nproc)" -I {} \
		bash -c 'analyse "$@"' - {} "${@:2}" >&2 || told=1
fi
if [ ${#python[@]} -gt 0 ]; then
	$flake8 --config "$config/.flake8" "${python[@]}" >&2 || told=1
fi
if [ ${#javascript[@]} -gt 0 ]; then
	export NODE_PATH=$config/build/npm/node_modules
	"$config/tests/web/install.sh" "$config/build/npm" &&
		"$NODE_PATH/.bin/eslint" --config "$config/eslint.config.mjs" --max-warnings 0 \
			"${javascript[@]}" >&2 || told=1
fi
echo "lint: checked ${#c[@]} C, ${#python[@]} Python and ${#javascript[@]} JavaScript files;" \
	"the others are ${SINCE:+unchanged since $SINCE or }listed in $exempt"
verdict
