#!/usr/bin/env bash
# A trial with five devices can be watched: trac log, trac peers, a hub's status, the daemon's log
# and the first page of the dashboard.
# area: replication
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

# is_behind NODE PEER NUMBER: true if that is how far the peer is behind; null means not known
is_behind() { json_matches ".peers[] | select(.member == \"$2\") | .behind == $3" trac "$1" peers --json; }
count_logged() { sed -n 's/.* received \([0-9]*\) entr.*/\1/p' "$WORK/$1/tracd.log" | jq -s "$2"; }
first_page() { visit "$dashboard?lang=en"; }
shows_line() { prints "$@" || fail "no line \"$1\" in: $("${@:2}")"; }

say "a new hub holds nothing, says how to get its dashboard, and logs one alert about backups"
make_authority
next_port
make_node hub region --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
rm "$WORK/region"/last-{backup,copy}
start region
says 'holds no events yet' trac region status
says 'holds no events yet' trac region log
assert_json '. == {logs: [], events: [], more: false}' trac region log --json
says 'config set http 127.0.0.1:7480' trac region status
assert_json '.dashboard == null and (.alerts | map(select(test("backup"))) | length) == 2' \
	trac region status --json
grep -o 'is up\|no backup' "$WORK/region/tracd.log" >"$WORK/lines"
[ "$(paste -sd, "$WORK/lines")" = 'is up,no backup' ] || fail "$(cat "$WORK/region/tracd.log")"
exits 0 trac region config set http 127.0.0.1:0
stop region
saved region
start region
wait_for 20 "HTTP is up" json_matches '.dashboard' trac region status --json
dashboard=http://127.0.0.1:$(field region http_port)/
says "$dashboard" trac region status
grep -qF "the dashboard is at $dashboard" "$WORK/region/tracd.log" || fail "the log lacks the address"

say "events reach the hub, which logs their arrival"
make_node workshop lac --commune 31555
make_node workshop pont --commune 31254
start lac
start pont
exits 0 trac lac record received 5CG0000001 type=laptop donor_type=company date=2025-03-05
wait_for 20 "the hub logs the first arrival" grep -q 'received 1 entry: 1 of lac$' "$WORK/region/tracd.log"
exits 0 trac lac record received 5CG000000{2,3} type=laptop donor_type=company
exits 0 trac pont record received 5CG000000{4,5} type=laptop donor_type=company
exits 0 trac pont record given 5CG0000004 public=low_income department=31 recipient=Zoé\ Vantroys
exits 0 trac pont record given 5CG0000005 public=low_income
wait_for 20 "the hub has the events of lac" is_behind lac region 0
wait_for 20 "the hub has the events of pont" is_behind pont region 0
wait_for 20 "the hub knows that lac has those of pont" is_behind region lac 0
shows_line '^lac .* up to date' trac region peers
says "It holds $(field region entries) entries in" trac region status
! prints 'Nothing has been recorded' trac region status || fail "$(trac region status)"

say "trac log lists them without private data"
wait_for 30 "the hub has cosigned" json_matches '.logs[0].cosigned_by == ["region"]' trac region log lac --json
assert_json '(.logs | map([.log, .entries, .signed])) == [["lac", 3, 3]] and .more == false
	and (.events | map(.reference)) == ["lac/2", "lac/1", "lac/0"]' trac region log lac --json
shows_line '^lac  *3 .* all  *region' trac region log
shows_line '^lac/0  *2025-03-05  *5CG0000001  *received from a company' trac region log
assert_json '(.events | map(.device)) == ["5CG0000005"] and .more' trac region log pont -n 1 --json
assert_json '(.events | map(.reference)) == ["lac/0"]' trac region log --to 2025-03-05 --json
assert_json '(.events | map(.reference)) == ["lac/2", "lac/1"]' \
	trac region log lac --from 2025-03-06 --json
says 'No event is dated in this period' trac region log --to 2025-03-04
refused 64 'before the first day' trac region log --from 2025-03-05 --to 2025-03-04
refused 1 'no events in a log named "la"' trac region log la
{ trac pont log && trac pont log --json; } >"$WORK/listed"
! grep -iE 'Vantroys|low.income' "$WORK/listed" || fail "trac log shows private data"

say "the first page shows the hand-overs, but not the households"
wait_for 20 "the hand-overs are on the page" prints '<strong>2</strong> given to recipients' first_page
says '<strong>5</strong> devices collected' first_page
says 'not yet known</strong> devices received (FNE indicator, I03)' first_page

exits 0 trac lac edit lac/0 donor_type=school
shows_line '^lac/0 .*(later corrected or undone)' trac lac log --to 2025-03-05
assert_json '[.events[] | select(.corrected).reference] == ["lac/0"]' trac lac log --json

say "a silent peer is never up to date"
kill -STOP "$(pid_of region)"
exits 0 trac lac record wiped 5CG0000001
is_behind lac region 0 && { kill -CONT "$(pid_of region)"; fail "a stopped hub is called up to date"; }
kill -CONT "$(pid_of region)"
wait_for 20 "the hub catches up" is_behind lac region 0

say "the daemon's log sums up a stream of events, and omits none"
for _ in $(seq 30); do
	exits 0 trac lac record stocked 5CG0000002
	commit lac
done
wait_for 20 "the hub has the stream" is_behind lac region 0
assert_json '(.events | length) == 20 and .more' trac region log --json
exits 0 trac authority member revoke pont --reason misbehaved --from 3 --yes
wait_for 20 "the revoked entry is marked" json_matches '[.events[] | select(.void).reference] == ["pont/3"]' \
	trac region log pont --json
stop lac
stop pont
stop authority
received=$(trac region log --json | jq '[.logs[] | select(.log != "region") | .entries] | add')
stop region
[ "$(count_logged region add)" = "$received" ] || fail "not $received: $(cat "$WORK/region/tracd.log")"
[ "$(count_logged region length)" -le 15 ] || fail "too many lines: $(cat "$WORK/region/tracd.log")"
shows_line '^lac/' trac region log
check_all
