# shellcheck shell=bash
# Shared by the source checks: the root of the tree, the list of source files, and
# the output of errors. Each check is called as NAME.sh [ROOT] and returns 1 if it
# has reported an error.
export LC_ALL=C
set -u

root=${1:-.}
cd "$root" || exit 1

# Lists source files by patterns for their names, without build output.
files_named() {
	local name args=()
	for name; do
		args+=(-o -name "$name")
	done
	find . \( -name .git -o -type d -path './build*' \) -prune -o \
		-type f \( "${args[@]:1}" \) -print | sed 's|^\./||' | sort
}

# only_changed SETTINGS...: filters a list of files, and keeps those that differ from the commit
# $SINCE. Keeps all if $SINCE is empty or not in the history, or if a file of settings differs.
only_changed() {
	local changed git=(git -c core.quotePath=false)
	if [ -z "${SINCE:-}" ] ||
		! changed=$("${git[@]}" diff --name-only --relative "$SINCE" -- 2>/dev/null &&
			"${git[@]}" ls-files --others --exclude-standard) ||
		grep -qxFf <(printf '%s\n' "$@") <<<"${changed:-none}"; then
		cat
	else
		grep -xFf <(echo "$changed")
	fi
}

# tell FILE:LINE SENTENCE: reports an error
told=0
tell() {
	printf '%s: %s\n' "$1" "$2" >&2
	told=1
}
# returns 0 if no error was reported
verdict() {
	return $told
}

# Converts shell patterns to regular expressions: * matches within one folder, **
# across folders.
as_regex() {
	sed -e 's/\./\\./g' -e 's/\*\*/\r/g' -e 's/\*/[^\/]*/g' -e 's/\r/.*/g'
}

need() {
	command -v "$1" >/dev/null && return
	echo "$(basename "$0"): $1 is missing: run  make packages-check-all" >&2
	exit 1
}
