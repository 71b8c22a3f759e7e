#!/usr/bin/env bash
# The files that people name: a device, a pipe and standard output take the bytes themselves, a link
# stays and its target is replaced, a file keeps its mode, and a folder or disk is refused.
# area: cli
# cost: light
. "$(dirname "$0")/../begin.bash"

SERIAL=5CG7XK1001
# Each verb that writes to a file, with what stands before the name of it.
replaces=(
	"member request -o"
	"member rotate -o"
	"label $SERIAL --svg"
	"label $SERIAL --pdf"
	"delivery $SERIAL --to Ressourcerie -o"
	"export devices --as csv -o"
	"export events --as json -o"
	"privacy register -o"
)
keeps=("show $SERIAL --proof")

# names CALL FILE: trac writes that file
names() {
	local words
	read -ra words <<<"$1"
	trac alpha "${words[@]}" "$2" >"$WORK/out" 2>"$WORK/err"
}
named() { names "$@" || fail "trac $1 $2: $(cat "$WORK/err")"; }
# name_is_refused WORDS CALL FILE
name_is_refused() {
	if names "$2" "$3"; then fail "trac $2 $3 is not refused"; fi
	grep -qF -- "$1" "$WORK/err" || fail "trac $2 $3 does not say \"$1\": $(cat "$WORK/err")"
}
# alike FILE WHAT: it begins as the plain file does and is as long, but for the time of day in it
alike() {
	local size=$(($(stat -c %s "$1") - $(stat -c %s "$WORK/plain")))
	[ "${size#-}" -lt 64 ] && cmp -n 8 "$1" "$WORK/plain" && return
	fail "$2 did not get the file"
}
file_of() { stat -c '%i %a %u' "$1"; }

make_authority
make_node workshop alpha --commune 31555
start alpha
receive alpha $SERIAL
wait_for 20 "it is signed" field_is alpha published_size 1

mkfifo "$WORK/pipe"
ln -s target "$WORK/link"
ln -s link "$WORK/second"
mkdir "$WORK/folder"
ln -s folder "$WORK/to-folder"
null=
# a node of its own: that of the machine is no toy
if [ "$(id -u)" = 0 ] && mknod "$WORK/null" c 1 3 && : 2>/dev/null >"$WORK/null"; then
	null=$WORK/null
else
	say "not possible: making a device needs root"
fi

for call in "${replaces[@]}" "${keeps[@]}"; do
	say "trac $call FILE"
	rm -f "$WORK/plain" "$WORK/target"
	named "$call" "$WORK/plain"
	[ -s "$WORK/plain" ] || fail "nothing is written"

	# first, so that a trac that replaces it never gets as far as /dev
	cat "$WORK/pipe" >"$WORK/got" &
	reader=$!
	PIDS+=("$reader")
	named "$call" "$WORK/pipe"
	[ -p "$WORK/pipe" ] || fail "the pipe was replaced"
	wait "$reader"
	alike "$WORK/got" "a pipe"

	if [ "$null" ]; then
		named "$call" "$null"
		[ -c "$null" ] || fail "the device was replaced"
	fi

	named "$call" /dev/stdout
	alike "$WORK/out" "standard output"

	named "$call" "$WORK/second"
	[ "$(readlink "$WORK/second") $(readlink "$WORK/link")" = "link target" ] ||
		fail "a link was replaced"
	alike "$WORK/target" "the target of a link"

	name_is_refused 'is a directory. Give the name of a file in it' "$call" "$WORK/folder"
	name_is_refused 'is a directory. Give the name of a file in it' "$call" "$WORK/to-folder"
done

say "an existing file is replaced whole, and keeps its mode and owner"
for call in "${replaces[@]}"; do
	chmod 600 "$WORK/target"
	[ "$(id -u)" != 0 ] || chown 21002 "$WORK/target"
	before=$(file_of "$WORK/target")
	named "$call" "$WORK/link"
	after=$(file_of "$WORK/target")
	[ "${before#* }" = "${after#* }" ] || fail "trac $call: $before became $after"
	[ "${before%% *}" != "${after%% *}" ] || fail "trac $call wrote into the old file"
done
for call in "${keeps[@]}"; do name_is_refused 'File exists' "$call" "$WORK/second"; done

if [ "$(id -u)" = 0 ]; then
	say "a link that somebody else made where all may write is no way to a file of root"
	mkdir -m 1777 "$WORK/open"
	chown 21003 "$WORK/open"
	echo precious >"$WORK/precious"
	ln -s "$WORK/precious" "$WORK/open/request"
	chown -h 21002 "$WORK/open/request"
	name_is_refused 'is a symbolic link that another user created' "member request -o" "$WORK/open/request"
	grep -q precious "$WORK/precious" || fail "the file of root was replaced"
else
	say "not possible: acting as another user needs root"
fi

say "what was in a file before standard output stays"
echo before >"$WORK/all"
trac alpha member request -o /dev/stdout 2>/dev/null >>"$WORK/all"
trac alpha member request >"$WORK/plain"
cmp <(echo before; cat "$WORK/plain") "$WORK/all" || fail "it is not appended"
trac alpha member request -o /dev/fd/7 7>"$WORK/seven" >/dev/null
cmp "$WORK/plain" "$WORK/seven" || fail "/dev/fd/7 did not get it"

say "links that an administrator made in the home are followed"
home=$WORK/alpha
mkdir "$WORK/kept"
mv "$home/tracd.conf" "$WORK/kept/"
ln -s ../kept/tracd.conf "$home/tracd.conf"
trac alpha scope all >"$WORK/out" 2>&1 || fail "$(cat "$WORK/out")"
[ -L "$home/tracd.conf" ] || fail "the link to tracd.conf was replaced"
grep -q '^scope = "all"' "$WORK/kept/tracd.conf" || fail "the settings that are kept elsewhere are old"
check_all
