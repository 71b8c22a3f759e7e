#!/usr/bin/env bash
# The private data in the text files of old versions is converted whole.
# area: privatedb
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/privatedb/old_home.bash

# has_row NAME TABLE CONDITION
has_row() { prints 1 private_sql "$1" "SELECT 1 FROM $2 WHERE $3" || fail "$2 lacks $3"; }

node=alpha home=$WORK/alpha
for VERSION in 0.1.0 0.2.0 0.3.0-early 0.3.0; do
	say "from $VERSION"
	open_stored text-files $VERSION
	grep -q unknown.txt "$WORK/answers" || fail "nothing waits for review"
	[ $VERSION != 0.3.0 ] || add_bench_files alpha
	for command in review people "note 5CG8000001 scratched" "backup $WORK/early"; do
		# shellcheck disable=SC2086  # a command has several words
		refused 69 'restart tracd' trac alpha $command
	done

	start authority
	start alpha
	answers | diff "$WORK/answers" - || fail "the answers differ"
	left=$(find "$home" -type f \( -path '*/bench/*' -o -name review.jsonl -o -name recipients \
		-o -name told.txt \) ! -name 'private.db*' ! -name members.cache)
	[ -z "$left" ] || fail "old files remain: $left"
done

say "the files of the bench"
grep -q 'Aline Berberberberber' "$WORK/answers" || fail "no buyer was compared"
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

say "the copy that 1.0.0 to 1.6.0 kept for a downgrade has names, and is removed"
stop alpha
mkdir "$home/bench/before-database"
echo 'p-000001 Paul Marchand' >"$home/bench/before-database/people"
start alpha
! grep -rl Marchand "$home" || fail "the copy remains"
check_all
