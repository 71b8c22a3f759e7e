#!/usr/bin/env bash
# The private data in the text files of old versions is migrated whole, after a usable backup.
# area: privatedb
# cost: light sanitized
# releases: 0.3.0 each
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/net/privatedb/old_home.bash
. tests/net/privatedb/old_home.bash
need_released

# answers NAME: what the commands of the released version $old report of private data
answers() {
	trac "$1" review --json | jq -c '[.. | objects | select(.number) | {number, file, why}]'
	BIN=$old has_command note || return 0
	trac "$1" people --json | jq -c .people
	trac "$1" note 5CG8000001 --json | jq -c '[.. | objects | select(.text) | .text] |
		. - ["before the restart"]'
	BIN=$old trac "$1" household --help &>/dev/null || return 0
	for device in 0 3 59; do
		trac "$1" household "$(workshop serial $device)" --json | jq -c .events || true
		trac "$1" show "$(workshop serial $device)" --json | grep -o 'VivoBook[^"]*\|don Guiv[^"]*'
	done
}
same_answers() { diff "$WORK/before" <(answers "$1") || fail "$1: the answers differ $2"; }
# has_row NAME TABLE CONDITION
has_row() { prints 1 private_sql "$1" "SELECT 1 FROM $2 WHERE $3" || fail "$2 lacks $3"; }

make_authority
for old in "${released[@]}"; do
	node=shop-$(basename "${old%/bin}") home=$WORK/$node
	say "from $node"
	make_node workshop "$node" --commune 31555
	older "$node"
	BIN=$old
	start "$node"
	fill_home "$node" 60
	answers "$node" >"$WORK/before"
	grep -q unknown.txt "$WORK/before" || fail "nothing waits for review"
	BIN=$TODAY
	says unknown.txt trac "$node" review --json
	[ "$old" != "${release[0.3.0]}" ] || add_bench_files "$node"
	exits 0 trac "$node" note 5CG8000001 'before the restart'
	refused 69 'restart tracd' trac "$node" people --remove 'Anne Guivarch'
	stop "$node"

	start "$node"
	says 'before the restart' trac "$node" note 5CG8000001
	same_answers "$node" "after the migration"
	left=$(find "$home" -type f \( -path '*/bench/*' -o -name review.jsonl -o -name recipients \
		-o -name told.txt \) ! -name 'private.db*' ! -path '*/before-database/*')
	[ -z "$left" ] || fail "old files remain: $left"
	[ ! -e "$home/bench/damaged" ] || fail "intact files count as damaged"
	stop "$node"

	BIN=$old
	exits 0 trac "back-$node" restore --from "$home/bench/before-database" --keys "$home/keys"
	BIN=$TODAY
	[ "$old" != "${release[0.3.0]}" ] || break # the last version that kept text files
done

say "the files of the bench"
node=shop-$(basename "${release[0.3.0]%/bin}") home=$WORK/$node
grep -q 'Aline Berberberberber' "$WORK/before" || fail "no buyer was compared"
has_row "$node" actions "id = '0193aa' AND worker = 'Léa' AND person = 'p-482193'
	AND entries = '$node/0'
	AND answers = 'donor_type=individual' || char(9) || 'origin=external'"
has_row "$node" actions "id = '0193bb' AND person = '' AND hand_over = '0193cc'"
has_row "$node" 'trays JOIN tray_items ON tray = trays.id' "action = 'given' AND code = '5CG8000001'"
has_row "$node" saved_answers "key = '00112233aabbccdd' AND value LIKE '%kind=received_'"
has_row "$node" saved_answers "topic = 'label-sheet' AND value = '24 5'"
has_row "$node" erased "reference = 'beta/5'"
has_row "$node" donors "number = '21310395500018' AND name = 'Mairie de Labège'"
has_row "$node" imported_lists 'row_count = 1'
has_row "$node" facts "name = 'households-published'"

say "the old version reads its backup; what it adds is merged at the next upgrade"
BIN=${release[0.3.0]} old=${release[0.3.0]}
start "back-$node"
same_answers "back-$node" "in the restored backup"
stop "back-$node"
start "$node"
exits 0 trac "$node" people --add 'Paul Marchand'
stop "$node"
BIN=$TODAY
start "$node"
assert_json '[.people[].name] | index("Paul Marchand") and index("Anne Guivarch")' \
	trac "$node" people --json
[ -e "$home/bench/before-database/notes" ] || fail "the first backup was replaced"

say "an erasure also removes the migration's backup"
exits 0 trac "$node" household "$(workshop serial 5)" --forget
[ ! -e "$home/bench/before-database" ] || fail "the backup still has the buyer"
check_all
