#!/usr/bin/env bash
# With --json, every command of the table prints JSON or nothing, and reports a failure as JSON.
# area: cli
# cost: heavy
. "$(dirname "$0")/../begin.bash"

make_authority
make_node workshop alpha --commune 31555
start alpha
receive alpha 5CG8123ABC
trac alpha record wiped 5CG8123ABC --quiet
cd "$WORK"

# prints_json NODE WORD...: warnings for people may precede the error on standard error
prints_json() {
	local status=0
	trac "$@" --json >out 2>err </dev/null || status=$?
	jq -se 'all(type == "object" or type == "array")' out >/dev/null 2>&1 ||
		fail "trac ${*:2} --json printed text: $(head -c 600 out)"
	[ "$status" = 0 ] || json_matches ".exit == $status" tail -n 1 err ||
		fail "trac ${*:2} --json has the status $status, but printed: $(cat err)"
}

mapfile -t commands < <(trac alpha help all |
	sed -nE '/^Options/q; s/^  ([a-z]+( [a-z]+)?)  .*/\1/p')
[ "${#commands[@]}" -ge 85 ] || fail "only ${#commands[@]} commands are listed"

say "questions and documents"
while read -ra words; do
	prints_json alpha "${words[@]}"
	[ -s out ] || fail "trac ${words[*]} --json gave no answer: $(cat err)"
done <<EOF
show 5CG8123ABC
show 5CG8123ABC UNKNOWN1
status 5CG8123ABC
search 5CG8
stock --csv
indicators --csv
export devices -o devices.xlsx
export events
export reuse -o reuse.csv
privacy register
privacy person Dupont
certificate 5CG8123ABC -o certificate.pdf
verify certificate.pdf
verify 5CG8123ABC
label 5CG8123ABC -o label.pdf
delivery 5CG8123ABC -o delivery.pdf
report -o report.pdf
indicators --by month
indicators explain I01
log export tiles
log proof alpha/0 -o entry
note 5CG8123ABC
record tested 5CG8123ABC passed
edit 5CG8123ABC model=EliteBook
undo 5CG8123ABC
config get role
token add bench --scope read
backup saved
help record
help all
EOF

say "errors before the option is read"
prints_json alpha
prints_json alpha nope
prints_json alpha --nope stock
prints_json alpha member
prints_json alpha export reuse

say "every command: its help, a wrong option, and no argument"
for command in "${commands[@]}"; do
	read -ra words <<<"$command"
	prints_json alpha "${words[@]}" --help
	[ -s out ] || fail "no help for $command"
	prints_json alpha "${words[@]}" --nope
	# These serve until they are ended, or end the daemon.
	[[ $command =~ ^(web|api|stop)$ ]] || prints_json alpha "${words[@]}"
done
prints_json alpha stop
