#!/bin/bash
# Every shell script must pass shellcheck and be executable. What has passed is remembered for this
# user, beside the released versions: most scripts are as they were.
# usage: shell.sh [ROOT]    SINCE=COMMIT limits shellcheck to the scripts that differ from it
. "$(dirname "$0")/lib.sh"
need shellcheck

mapfile -t scripts < <(
	files_named '*.sh' '*.bash'
	[ ! -f .ci/run ] || echo .ci/run
)
[ ${#scripts[@]} -gt 0 ] || exit 0
for script in "${scripts[@]}"; do
	# scripts without #! are only sourced and need not be executable
	if head -n 1 "$script" | grep -q '^#!' && [ ! -x "$script" ]; then
		tell "$script:1" "not executable: chmod +x $script"
	fi
done
while IFS=: read -r file line _; do
	tell "$file:$line" "ask for each program: command -v, given several, is content with one"
done < <(grep -nHE '^[^#]*command -v [^ ;|&>)]+ [[:alnum:]"$]' "${scripts[@]}")
kept=${XDG_CACHE_HOME:-$HOME/.cache}/tracd/shellcheck
mkdir -p "${kept%/*}" && touch "$kept"
# a script passes or not with those that it may source
sourced=$({ shellcheck --version; grep -L '^#!' "${scripts[@]}" | xargs -r cat; } | sha256sum)
mapfile -t fresh < <(printf '%s\n' "${scripts[@]}" | only_changed .shellcheckrc |
	xargs -r sha256sum | sed "s/^/${sourced%% *} /" | grep -vxFf "$kept")
if [ ${#fresh[@]} -eq 0 ]; then verdict; exit; fi
if printf '%s\n' "${fresh[@]##*  }" |
	xargs -P "$(nproc)" -n 10 shellcheck --external-sources --source-path=SCRIPTDIR >&2; then
	printf '%s\n' "${fresh[@]}" >>"$kept"
else
	told=1
fi
verdict
