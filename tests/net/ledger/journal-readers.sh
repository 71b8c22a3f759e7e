#!/usr/bin/env bash
# Every command, route and page sees an event as soon as it is acknowledged. Programs that read the
# databases as files refuse them while the journal of a killed tracd has events.
# area: ledger
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/ledger/journal.bash
. tests/net/api_lib.sh
confirming never_received

make_authority
make_node workshop alpha --commune 31555
start_holding alpha
start_api alpha
tests/net/ledger/journal_readers.py "$BIN" "$WORK/alpha" "$API" "$(new_token alpha erp read,names)"
stop_api

say "a backup has the last event"
give alpha 5CG1000001 "Nadia Benali"
trac alpha backup "$WORK/backup" --json >"$WORK/saved"
assert_json ".own_entries == $(field alpha own_size)" cat "$WORK/saved"

say "after a crash, a backup reads the journal, and the others ask for one start"
give alpha 5CG1000002 "Paul Morel"
crash alpha
advice='Start tracd, which recovers them'
assert_json ".own_entries == $(jq .own_entries "$WORK/saved") + 1" \
	trac alpha backup "$WORK/crashed" --json
refused 69 "$advice" trac alpha log export "$WORK/tiles"
refused 69 "$advice" trac alpha log proof alpha/0 -o "$WORK/proof"
refused 0 'only in the journal' trac alpha store check
start alpha
has_once alpha 5CG1000002 "Paul Morel"
size=$(field alpha own_size)

say "after a clean stop, they have everything"
stop alpha
[ ! -e "$WORK/alpha/store/journal" ] || fail "the journal is left"
assert_json ".own_entries == $size" trac alpha backup "$WORK/crashed" --json
check_all
