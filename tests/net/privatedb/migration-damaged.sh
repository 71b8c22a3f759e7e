#!/usr/bin/env bash
# A zeroed block in the files of a released version costs only its own lines, and is reported.
# area: privatedb
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/privatedb/old_home.bash
home=$WORK/alpha

open_stored text-files 0.3.0
start authority
for i in {100..299}; do
	echo "p-000$i Person Number$i" >>"$home/bench/people"
	printf '2026-06-01\t5CG7000%s\tscratched\n' "$i" >>"$home/bench/notes"
done
# An older list in the home itself, with a torn line, and a power cut between two actions.
sed 's/"sha256":"..../"sha256":"0000/; s/unknown.txt/older.txt/' "$home/bench/review.jsonl" |
	head -n 1 >"$home/review.jsonl"
echo '{"number":9,"sta' >>"$home/review.jsonl"
printf '\0\0\0\0%s\tLéa\t0193aa\ttested\talpha/0\tlaptop:1\t\t\n' 1766399999000 >"$home/bench/acts"
ln -sf ../keys/sign.key "$home/bench/donors"
echo beta/5 >"$WORK/linked"
chmod 644 "$WORK/linked"
ln -sf "$WORK/linked" "$home/bench/erased"
files=(bench/{texts,people,notes} private/recipients)
for file in "${files[@]}"; do
	zero_bytes "$home/$file" 1024 512
	cp "$home/$file" "$WORK/${file#*/}.damaged"
done

start alpha
for file in "${files[@]}"; do
	cmp "$WORK/${file#*/}.damaged" "$home/bench/damaged/${file#*/}".* || fail "$file is not kept"
	assert_json "any(.alerts[]; tostring | test(\"damaged.*${file#*/}\"))" trac alpha status --json
done
saved alpha
wait_for 30 "only the damage is left" json_matches 'all(.alerts[]; tostring | test("recovery") | not)' \
	trac alpha status --json
exits 74 trac alpha doctor
# at_least TABLE ROWS
at_least() {
	local rows
	rows=$(private_sql alpha "SELECT count(*) FROM $1")
	((rows >= $2)) || fail "$1 has $rows rows, not $2"
}
at_least person 180
at_least notes 184
at_least text_keys 94
at_least recipients 95
at_least actions 1
says "$(workshop buyer 99)" trac alpha household "$(workshop serial 99)"
says 'clavier neuf' trac alpha show "$(workshop serial 99)"
says 'Person Number299' trac alpha people p-000299
says older.txt trac alpha review
says unknown.txt trac alpha review
assert_json 'all(.people[]; .code == null or (.code | test("^p-[0-9]{6}$")))' \
	trac alpha people --json

say "a symbolic link is followed, except to a secret"
at_least erased 1
assert_json 'any(.alerts[]; tostring | test("donors was not moved"))' trac alpha status --json
if grep -rqFf "$home/keys/sign.key" "$home/bench"; then fail "the key was copied"; fi

say "the advised restart ends the alert once the file is gone"
stop alpha
rm "$home/bench/donors"
start alpha
assert_json 'all(.alerts[]; tostring | test("was not moved") | not)' trac alpha status --json
check_all
