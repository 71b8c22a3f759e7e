#!/usr/bin/env bash
# Any two procedures of a network can meet, and the printed advice then repairs everything.
# usage: pairs.sh [all | SEED | CASE...]    A case has a name such as rotate-during-restore-usb,
# which may end with -restarts.
# AT_ONCE: the number of simultaneous cases. HUBS: the number of hubs in each network.
# area: lab
# cost: waiting
. "$(dirname "$0")/../begin.bash"

# A seed selects every 59th of the 588 cases. The default sample has all procedures and contacts.
STRIDE=59 DEFAULT_SEED=13
PROCEDURES=(restore rotate retire revoke epoch reinstall succeed)

list_pairs() {
	for second in "${PROCEDURES[@]}"; do
		for first in "${PROCEDURES[@]}"; do
			printf '%s\n' "$second"-{after,during}-"$first"-{connected,absent,usb}
		done
	done
}

list_cases() {
	list_pairs
	list_pairs | sed 's/$/-restarts/'
}

# Prints the last line of a case that passes or is skipped, and the whole story of one that fails.
run_case() {
	local story
	story=$(tests/lab/run.sh tests/net/lab/pairs.py "$1" "${HUBS:-1}" 2>&1) || {
		printf 'FAILED: %s\n    %s\n' "$1" "${story//$'\n'/$'\n'    }"
		return 1
	}
	tail -n 1 <<<"$story"
}
export -f run_case

case ${1:-} in
all) list_cases ;;
*-*) printf '%s\n' "$@" ;;
*) list_cases | awk "NR % $STRIDE == ${1:-$DEFAULT_SEED} % $STRIDE" ;;
esac | xargs -P "${AT_ONCE:-6}" -n 1 bash -c 'run_case "$@"' run_case
