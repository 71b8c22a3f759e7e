#!/usr/bin/env bash
# The commands and the Python program of doc/api.md work as they are printed.
# area: api
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/api_lib.sh

# blocks LANGUAGE FROM TO: prints the code blocks between two headings
blocks() { sed -n "/^$2/,/^$3/p" doc/api.md | sed -n "/^\`\`\`$1\$/,/^\`\`\`\$/{/^\`\`\`/!p}"; }

make_authority
make_node workshop alpha --commune 31555
start alpha
next_port
mkdir "$WORK/shell"
blocks python '## ' '## Limits' >"$WORK/shell/follow.py"
cp tests/vectors/bench/erasure/nwipe033-sda-dodshort.log "$WORK/shell/nwipe.log"
blocks sh '## Quick start' '## Limits' |
	sed "s/8440/$PORT/; s,/var/lib/tracd,$WORK/alpha,; s/sudo //" >"$WORK/steps"

# This stands in for systemd.
systemctl() {
	[ "$*" = "enable --now tracd-api" ] || fail "systemctl $*"
	start_api alpha --quiet
}
cd "$WORK/shell"
sed -i 's/\btrac /trac alpha /' "$WORK/steps"
# shellcheck disable=SC1091
. "$WORK/steps" >"$WORK/printed"
for text in '"reference":"alpha/0"' '"state": "received"' '"repeated":1' '"kind": "received"' \
	'"reference":"alpha/1"' '{"code":"not_arrived","nearest":["5CG8123ABC"]}'; do
	grep -qF "$text" "$WORK/printed" || fail "no $text in: $(cat "$WORK/printed")"
done
says 5CG8123ABC pdftotext label.pdf -
assert_json '.attachments | length == 1' api /events/ERP-2026-000124

/usr/bin/python3 -u follow.py >followed &
PIDS+=($!)
wait_for 10 "the program saves its cursor" test -s cursor.txt
trac alpha record stocked serial=5CG8123ABC maker=HP place=shop >/dev/null
wait_for 10 "the program prints the new event" grep 'alpha/2 stocked' followed

say "the program survives a stop of tracd, and then of the API"
stop alpha
wait_for 10 "the program gets 503" grep 'GET /events 503' "$WORK/alpha/api.log"
stop_api
start alpha
start_api alpha --quiet
trac alpha record stocked serial=5CG8123ABC maker=HP place=storeroom >/dev/null
wait_for 10 "the program prints the next event" grep 'alpha/3 stocked' followed
[ "$(wc -l <followed)" = 4 ] || fail "$(cat followed)"

say "it ends if a retry cannot help"
TOKEN=wrong refused 1 "Error 401" /usr/bin/python3 follow.py
check_api_log
