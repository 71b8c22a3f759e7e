#!/usr/bin/env bash
# Attached files that no link can bring are asked for, and brought, by a stick: whole, sealed, and
# only to members that may have them.
# area: attachments
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

may_be_apart || exit 0
STICK=$WORK/stick
mkdir "$STICK"
files_of() { trac "$1" sync "$STICK" --json | sed -n 's/.*"files": \([0-9]*\).*/\1/p'; }
# asks NAME HASH: asks alpha for a file, which no link brings
asks() {
	if trac "$1" attach --fetch "$2" alpha --wait 20 2>"$WORK/err"; then fail "$1 has a link to alpha"; fi
	grep -q 'use a USB drive (trac sync)' "$WORK/err" || fail "$(cat "$WORK/err")"
}
has() { trac "$1" attach --list --json | grep -q "$2"; }

make_authority
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
start lille
for name in alpha beta gamma; do
	make_node workshop $name --commune 59350
	start $name
done
joined alpha
stop alpha
stop gamma
start alpha unshare -rn
start gamma unshare -rn
head -c 3000000 /dev/urandom >"$WORK/report.pdf"
echo 'of nobody else' >"$WORK/own.txt"
trac alpha attach "$WORK/report.pdf" "$WORK/own.txt" >/dev/null
report=$(sha256sum "$WORK/report.pdf" | cut -d' ' -f1)
own=$(sha256sum "$WORK/own.txt" | cut -d' ' -f1)
for name in beta gamma; do trac alpha attach --share "$report" $name >/dev/null; done

say "who asks without a link is told of the stick, which brings the file"
for name in beta gamma; do asks $name "$report"; done
asks beta "$own"
stop gamma
start gamma unshare -rn
for name in beta gamma alpha; do
	[ "$(files_of $name)" = 0 ] || fail "a file came to $name already"
done
if grep -qr 'of nobody else' "$STICK"; then fail "a file lies open on the stick"; fi
for name in beta gamma; do
	[ "$(files_of $name)" = 1 ] || fail "no file came to $name"
	trac $name attach --get "$report" "$WORK/got" >/dev/null
	cmp "$WORK/report.pdf" "$WORK/got" || fail "another file came to $name"
	rm "$WORK/got"
done

say "what is not shared stays, and the person who asked is told"
if has beta "$own"; then fail "beta got what is not shared"; fi
trac beta status | tr -s ' \n' ' ' | grep -q 'alpha does not share this file with beta' ||
	fail "$(trac beta status)"

say "it is asked for once"
[ "$(files_of alpha)$(files_of beta)" = 00 ] || fail "it came again"
[ "$(du -sk "$STICK" | cut -f1)" -lt 1000 ] || fail "files stay on the stick: $(du -ak "$STICK")"
check_all
