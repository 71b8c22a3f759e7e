#!/usr/bin/env bash
# Certificates of wipes that no program can read: a person is asked what they say, and the file is
# kept beside the event. A word for a result that nobody knows waits for a person, too.
# area: import
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
export TZ=Europe/Paris COLUMNS=100

make_authority
make_node workshop alpha --commune 31254
start alpha
receive alpha 5CG8TSTCE1

# answers NUMBER WORD... <ANSWERS: trac review --accept at a terminal
answers() {
	local command
	printf -v command '%q ' "$BIN/trac" --home "$WORK/alpha" review --accept "$@"
	script -qec "$command" /dev/null >"$WORK/out"
}
has() {
	trac alpha show --json "$1" >"$WORK/show" || fail "nothing is shown of $1"
	grep -q -- "$2" "$WORK/show" || fail "$1 has no $2: $(cat "$WORK/show")"
}

say "a PDF: the questions of a wipe, each with its choices"
printf '%%PDF-1.4 one' >"$WORK/one.pdf"
trac alpha import "$WORK/one.pdf" >"$WORK/out" 2>&1 && fail "a PDF was read"
printf '%s\n' S3YJTSTCE1 5CG8TSTCE1 12/11/2026 disquette 2 Blancco 1 '' 1 |
	answers 1 || fail "$(cat "$WORK/out")"
grep -q ', 3.*NVMe, 4' "$WORK/out" || fail "no choices: $(cat "$WORK/out")"
grep -q '"disquette" is not one of' "$WORK/out" || fail "$(cat "$WORK/out")"
has 5CG8TSTCE1 '"data": "erased"'
sha=$(sha256sum "$WORK/one.pdf" | cut -c1-64)
has S3YJTSTCE1 "$sha"
rm "$WORK/one.pdf"
trac alpha attach --get "$sha" "$WORK/back.pdf" >/dev/null || fail "the certificate is not kept"
[ "$(cat "$WORK/back.pdf")" = '%PDF-1.4 one' ] || fail "the certificate was changed"

say "who does not know whether it succeeded leaves it waiting"
printf '%%PDF-1.4 two' >"$WORK/two.pdf"
trac alpha import "$WORK/two.pdf" >"$WORK/out" 2>&1 && fail "a PDF was read"
printf '%s\n' S3YJTSTCE2 '' 12/11/2026 2 Blancco 1 '' '' >"$WORK/answers"
answers 2 <"$WORK/answers" && fail "recorded without a result"
grep -q 'item 2 still needs' "$WORK/out" || fail "$(cat "$WORK/out")"

say "the same without questions, as a page does it"
trac alpha review --accept 2 medium.serial=S3YJTSTCE2 date=2026-11-12 medium.type=ssd tool=Blancco \
	technique=overwrite verification=no_verification >"$WORK/out" 2>&1 && fail "without a result"
grep -q 'result is missing' "$WORK/out" || fail "$(cat "$WORK/out")"
trac alpha review --accept 2 medium.serial=S3YJTSTCE2 date=2026-11-12 medium.type=ssd tool=Blancco \
	technique=overwrite verification=no_verification result=failure >"$WORK/out"
has S3YJTSTCE2 '"result": "failure"'

say "a state that nobody knows waits, and a person says what it means"
printf '%s\n' 'System Serial,Disk Serial,Erasure State,Report Date' \
	'5CG8TSTCE1,S3YJTSTCE3,Pending review,2026-11-12 10:00:00' >"$WORK/list.csv"
trac alpha import "$WORK/list.csv" >"$WORK/out" 2>&1 && fail "an unknown state was read"
grep -q 'result in the wipe certificate is "Pending review"' "$WORK/out" || fail "$(cat "$WORK/out")"
trac alpha review --accept 3 serial=5CG8TSTCE1 >"$WORK/out" 2>&1 && fail "without a result"
grep -q 'result is missing' "$WORK/out" || fail "$(cat "$WORK/out")"
trac alpha review --accept 3 serial=5CG8TSTCE1 result=partial >"$WORK/out"
has S3YJTSTCE3 '"result": "partial"'

check_all
