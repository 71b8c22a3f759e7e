#!/usr/bin/env bash
# A law on random hand-overs, edits, undos, reports, backups and restores. After each report, the
# hub's I03 of each month and département is at most the truth, and equals it if it is exact. It is
# exact once every incomplete hand-over is completed and sent. The hub begins with the last
# release, and is upgraded after three months.
# usage: restored-households-law.sh [SEED [MONTHS]]
# area: indicators
# cost: light
. "$(dirname "$0")/../begin.bash"
export TZ=UTC
need_released
seed=${1:-1} months=${2:-9}
RANDOM=$seed
today=2027-01-20
set_date "$today 12:00"
hub_programs=$RELEASED
BIN=$hub_programs make_authority
BIN=$hub_programs make_node workshop lac --commune 31555
start lac
echo 'correct horse battery staple' >"$WORK/passphrase"

# The truth: "DATE DEPARTMENT PUBLIC" for each serial number that is handed over.
declare -A truth
# "REFERENCES EARLIER-PUBLIC" for each device whose last action is an edit of the situation.
declare -A last_edit
serials=0

# pick WORD...: sets $picked, because a subshell would not advance RANDOM
pick() {
	shift $((RANDOM % $#))
	picked=$1
}
# Most hand-overs of a quarter share a month, so that reported, unreported and lost ones meet.
pick_date() { pick "$busy_month-02" "$busy_month-02" "${today%-*}-02"; }
pick_household() {
	pick_date
	date=$picked
	pick 31 32
	department=$picked
	pick low_income low_income everyone
	public=$picked
}
# Sets $serial, and its truth in $date, $department and $public.
pick_hand_over() {
	local all
	pick 6 6 6 1000 # mostly a recent one
	mapfile -t all < <(printf '%s\n' "${!truth[@]}" | sort | tail -n "$picked")
	pick "${all[@]}"
	serial=$picked
	read -r date department public <<<"${truth[$serial]}"
}
lac() {
	say "$today: $*"
	trac lac "$@" >"$WORK/out" 2>&1 || fail "seed $seed: trac $*: $(cat "$WORK/out")"
}
i03() { BIN=$hub_programs trac authority indicators I03 --by "$1" --json; }
hub_has_log() {
	local held
	held=".held == $(field lac own_size)"
	json_matches "any(.horizon[]; .log == \"$NETWORK/lac\" and $held)" i03 month
}
remember() {
	truth[$serial]="$date $department $public"
	unset "last_edit[$serial]"
}

# --- what users do ---

give() { # [PUBLIC]
	pick_household
	public=${1:-$public}
	lac record given "$serial" "public=$public" "department=$department" "date=$date"
	remember
}
give_new() {
	serial=LAC$((1000000 + ++serials))
	trac lac record -q received $serial type=laptop maker=HP donor_type=company date=2026-11-02
	trac lac record -q refurbished $serial date=2026-11-03
	give "$@"
}
edit_public() {
	pick_hand_over
	local earlier=$public size
	size=$(field lac own_size)
	[ "$public" = everyone ] && public=low_income || public=everyone
	lac edit "$serial" mode=donation "public=$public" "department=$department"
	remember
	last_edit[$serial]="lac/$size-$((size + 1)) $earlier"
}
undo_edit() {
	local references
	pick_hand_over
	[ "${last_edit[$serial]:-}" ] || return 0
	read -r references public <<<"${last_edit[$serial]}"
	lac undo "$references"
	remember
}
edit_date() {
	pick_hand_over
	pick_date
	[ "$picked" != "$date" ] || return 0
	date=$picked
	lac edit "$(reference)" "date=$date"
	remember
}
edit_serial() {
	local old
	pick_hand_over
	old=$serial serial=LAC$((1000000 + ++serials))
	lac edit "$old" "serial=$serial"
	unset "truth[$old]"
	remember
}
reference() {
	trac lac show "$serial" --json | jq -r '.devices[0].events[]
		| select(.kind == "made_available" and all(.notes[]; . != "corrected")).reference'
}
undo() {
	[ ${#truth[@]} -gt 1 ] || return 0
	pick_hand_over
	lac undo "$(reference)"
	unset "truth[$serial]"
}
record_again() {
	pick_hand_over
	lac undo "$(reference)"
	give
}
back_up() {
	rm -rf "$WORK/backup"
	lac backup --keys --passphrase-file "$WORK/passphrase" "$WORK/backup"
}
restore() {
	local size
	size=$(field lac own_size)
	wait_for 60 "the hub has the log" hub_has_log
	stop lac
	rm -rf "${WORK:?}/lac" "$WORK/lac.fence"
	lac restore --keys "$WORK/backup" --passphrase-file "$WORK/passphrase"
	start lac
	wait_for 60 "the workshop leaves its quarantine" field_is lac quarantine false
	[ "$(field lac own_size)" -ge "$size" ] || fail "the log has not come back"
}
complete_all() {
	trac lac stock --step incomplete --json >"$WORK/incomplete"
	for serial in $(jq -r '.devices[].device' "$WORK/incomplete" | sort); do
		read -r date department public <<<"${truth[$serial]}"
		lac edit "$serial" mode=donation "public=$public" "department=$department"
		remember
	done
}

# --- the law ---

# holds GROUPS [true]: with "true", nothing is incomplete.
holds() {
	i03 "$1" | jq -e --arg truth "$(printf '%s\n' "${truth[@]}")" \
		--argjson complete "${2:-false}" '
		[$truth | splits("\n") | split(" ") | select(.[2] == "low_income")] as $all
		| def count($g): [$all[] | select((.[0] | startswith($g.month // $g.year))
			and .[1] == ($g.destination // .[1]))] | length;
		all(.figures[]; count(.groups) as $n | (.numerator // 0) <= $n
			and (.status != "exact" or .numerator == $n))
		and (($complete | not) or ([.figures[].numerator] | add // 0) == ($all | length)
			and all(.figures[]; .status == "exact" or count(.groups) == 0))' >/dev/null
}
check_law() {
	local groups is_complete
	wait_for 60 "the hub has the report" hub_has_log
	for groups in {month,year}{,\,destination}; do
		[[ $groups = year* ]] && is_complete=${1:-false} || is_complete=false
		holds "$groups" "$is_complete" || fail "seed $seed: the hub counts
$(i03 "$groups" | jq -r '.figures[] | "\(.group): \(.numerator) \(.status)"')
but the truth is
$(printf '%s\n' "${truth[@]}" | sort)"
	done
}
# Without --yes, this waits for the totals that are due, and sends no small one.
has_reported() { trac lac indicators send || [ $? = 64 ]; }
report_early() {
	local size
	size=$(field lac own_size)
	say "$today: indicators send"
	trac lac indicators send --yes &>/dev/null || [ $? = 75 ] || fail "no early report"
	field_is lac own_size "$size" || check_law
}
next_month() {
	stop lac
	stop authority
	today=$(date -d "$today +1 month" +%F)
	LATE_S=$(($(date -d "$today 12:00" +%s) - EPOCHSECONDS))
	[ -z "${1:-}" ] || hub_programs=$BIN
	BIN=$hub_programs start authority
	start lac
	wait_for 60 "the monthly report is written" has_reported
	[ -z "${1:-}" ] || lac indicators send --yes
	check_law "$@"
}

busy_month=${today%-*}
say "a reported hand-over is edited, while a lost one that was never reported could hide that"
give_new low_income
back_up
give_new low_income
report_early
give_new everyone
restore
serial=LAC1000001
read -r date department public <<<"${truth[$serial]}"
public=everyone
lac edit $serial mode=donation public=everyone
remember
next_month

say "the lost one gets another day, although its mode is not known"
serial=LAC1000003
read -r date department public <<<"${truth[$serial]}"
date=2027-01-19
lac edit "$(reference)" "date=$date"
remember

say "random sequences"
for ((month = 1; month <= months; month++)); do
	for _ in {1..14}; do
		pick give_new{,,,,} restore{,,} edit_{public,public,date,serial} \
			undo{,_edit,_edit} record_again report_early{,} back_up
		$picked
	done
	if [ $((month % 3)) = 0 ]; then
		complete_all
		next_month true
		busy_month=${today%-*}
		back_up
	else
		next_month
	fi
done
check_all
