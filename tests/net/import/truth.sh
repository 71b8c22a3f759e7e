#!/usr/bin/env bash
# Law: with true answers, a random history gives its true indicators and alarms in every layout, or
# the import fails with a cause. A list that 2.0.0 has imported records nothing twice.
# usage: truth.sh [SEED [LISTS]]
# area: import
# cost: heavy
. "$(dirname "$0")/../begin.bash"
need_released
export SEED=${1:-1} WORK

truth() { tests/net/import/truth.py "$BIN/trac" "$@"; }

for name in shop upgraded; do
	BIN=$RELEASED trac $name init standalone --name $name --commune 31555 >/dev/null
done
start shop
truth shop new "${2:-48}"

say "lists of 2.0.0"
BIN=$RELEASED start upgraded
BIN=$RELEASED truth upgraded first 12
stop upgraded
start upgraded
truth upgraded again 12
check_all
