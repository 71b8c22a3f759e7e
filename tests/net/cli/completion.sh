#!/usr/bin/env bash
# Completion offers commands, options, kinds, fields and values from the program's tables.
# area: cli
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

# offers 'CANDIDATE...' WORD...: these words have exactly those candidates
offers() {
	exits 0 "$BIN/trac" --complete "${@:2}"
	[ "$(sort "$WORK/out" | xargs)" = "$1" ] || fail "${*:2}: offers $(xargs <"$WORK/out"), not $1"
}
offers 'member members merge' me
offers certificate --home /srv/node cer
offers '' --home ''
offers '' stock --home ''
offers 'get list set' config ''
offers 'agreement erase forget incident person register' privacy ''
offers 'network node note' help n
offers admit help member ad
offers 'authority hub standalone workshop' init ''
offers '' reassess --ag
offers --dry-run record --kind received --dr
offers 'receipt_issued received recycled' record rec
offers received record --kind receiv
offers --kind=received record --kind=receiv
offers 'donor= donor_type=' record received 5CG8123ABC don
offers 'medium.type=' record wiped 5CG8123ABC medium.t
offers 'recipient_type=final_user' record given 5CG8123ABC recipient_type=f
offers 'ready repair reserved' stock --step re
offers laptop stock --type lap
offers 'csv epcis json xlsx' export devices --as ''
offers 'member month' indicators --by m
offers 'alert bug note trace' config set log_level ''
offers '' import ''

say "bash completes them at a terminal"
# shellcheck disable=SC2016  # the inner shell expands it
PATH=$BIN:$PATH PS1='ready> ' says 'typed: record given X recipient_type=final_user' \
	tests/net/cli/terminal.py 'ready>=. conf/completion/trac.bash; PS1=next">"\ ' \
	$'next> =trac recor\tgiv\tX recipient_t\tf\t\001echo typed:\004\004\004\004\005; exit' \
	-- bash --norc -i
