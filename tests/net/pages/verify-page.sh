#!/usr/bin/env bash
# The page /verify and trac verify are given the same files: bundles of a network in
# which keys were rotated, the authority's too, a member was revoked and a log went on
# in a second epoch; a donor's proof; and hundreds of damaged copies. The page says yes
# to nothing that trac verify refuses.
# area: pages
# cost: heavy
. "$(dirname "$0")/../begin.bash"
confirming already_here repeated

command -v chromium >/dev/null || { say "missing: chromium, so the page /verify is not tested"; exit 0; }
PAGE=$(realpath "$BUILD/verify.html")
DONOR=21310555400017
DAMAGED=$WORK/damaged
mkdir "$DAMAGED"

record() { # NODE SERIAL [FIELD=VALUE...]
	trac "$1" record --quiet received serial="$2" maker=HP origin=external \
		donor_type=local_authority donor=$DONOR device_type=laptop date=2025-03-05 "${@:3}"
}
proved() { # SERIAL COUNT
	trac authority show "$1" --json | grep "\"proved\": *$2\b" >/dev/null
}
bundle() { trac authority show "$1" --proof "$WORK/$2" >/dev/null; }
# by_trac FILE [OPTION...]: yes when trac verify finds all of it proved
by_trac() {
	if trac nowhere verify "$@" --authority "$VKEY" >"$WORK/said" 2>&1
	then echo yes; else echo no; fi
}
# browse FILE...: a line "FILE ANSWER what is said" for each
browse() { /usr/bin/python3 tests/net/browse.py "$PAGE" "$VKEY" "$@" >"$WORK/answers"; }
# answered FILE WORD TEXT: what the page said of that file
answered() {
	grep -F -- "$1 $2 " "$WORK/answers" | grep -- "$3" >/dev/null || fail "not $2, $3: $(cat "$WORK/answers")"
}

make_authority
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
make_node workshop alpha --commune 59350 --title 'Atelier Été'
make_node workshop beta --commune 59350
for name in lille alpha beta; do start "$name"; done
record alpha 5CG7XK2
wait_for 60 "alpha is heard of" proved 5CG7XK2 1
bundle 5CG7XK2 first

say "a donor's proof: who signed it, and not that its figures are right"
trac alpha proof --donor $DONOR --year 2025 --out "$WORK/out" --quiet
pdf=$WORK/out/proof-$DONOR-2025.pdf
mkdir "$WORK/pdf"
/usr/bin/python3 tests/lib/damage.py "$pdf" "$WORK/pdf"
copies=()
for copy in "$WORK"/pdf/*; do
	copies+=("$copy+${pdf%pdf}bundle")
	[ "$(by_trac "$copy" --bundle "${pdf%pdf}bundle")" = no ] || fail "trac verify takes $copy"
done
: >"$WORK/empty"
truncate -s 65M "$WORK/large"
echo 'hello, world' >"$WORK/text"
# a browser takes seconds to start: it is given all at once
browse "$pdf+${pdf%pdf}bundle" "$pdf" "$pdf+$WORK/first" "$pdf+$WORK/empty" "$WORK/large" \
	"$WORK/text" "${copies[@]}"
answered "$WORK/text" no 'cannot verify this type of file'
answered "$pdf+${pdf%pdf}bundle" partly 'signed by Atelier Été.*Only the command .* recomputes them'
answered "$pdf" partly 'signed by Atelier Été'
answered "$pdf+$WORK/first" no 'first.*does not belong to this PDF'
answered "$pdf+$WORK/empty" no 'empty.*not read.*is empty'
answered "$WORK/large" no 'large.*not read.*is 65 MB.*64 MB at most'
[ "$(grep -c "^$WORK/pdf/[^ ]* no " "$WORK/answers")" = ${#copies[@]} ] || fail "the page takes a changed PDF"

say "who has it on paper scans its code, and needs only the other file"
bundle=${pdf%pdf}bundle
code=$(sha256sum "$bundle")
PAGE=$PAGE#sha256:${code%% *} browse "$bundle" "$pdf+$bundle" "$WORK/first"
answered "$bundle" yes 'file matches the printed QR code'
answered "$pdf+$bundle" partly 'file matches the printed QR code'
answered "$WORK/first" partly 'Warning.*does not match the printed QR code'

say "a copy that was saved from a hub knows the key"
sed "s|name=\"authority\" content=\"|&$VKEY|" "$PAGE" >"$WORK/saved.html"
PAGE=$WORK/saved.html VKEY=none browse "$WORK/first"
answered "$WORK/first" yes \
	'genuine.*heard: first : This file is genuine'

say "who trusts another authority trusts nothing of this one"
trac other init authority --network "$NETWORK" --name authority --title Other \
	--listen 127.0.0.1:1 --address 127.0.0.1:1 >/dev/null
VKEY=$(cat "$WORK/other/authority.vkey") browse "$WORK/first"
answered "$WORK/first" no 'not signed by the authority'

say "keys are rotated, and the log goes on in a second epoch"
trac alpha member rotate -o "$WORK/rotation" >/dev/null
record alpha 5CG7XK2 lot=LOT-2
trac authority member rotate --yes "$WORK/rotation" >/dev/null
wait_for 60 "the new key signs" proved 5CG7XK2 2
stop alpha
rm -r "$WORK/alpha.fence"
next_port
sed -i "s/^peers = {\(.*\)}$/peers = {\1, \"$(printf %064d 1)@127.0.0.1:$PORT\"}/" "$WORK/alpha/tracd.conf"
start alpha
wait_for 20 "alpha is in doubt" field_is alpha quarantine true
trac alpha recover --new-epoch --reason lost-disk --yes -o "$WORK/epoch" >/dev/null
trac authority member epoch "$WORK/epoch" >/dev/null
wait_for 20 "alpha begins anew" field_is alpha epoch 2
wait_for 20 "the operator consents" trac alpha recover --consent --yes
wait_for 20 "alpha goes on" field_is alpha quarantine false
record alpha 5CG7XK2 lot=LOT-3
wait_for 60 "its second log is known" proved 5CG7XK2 3

say "guardians name the authority's next key, and beta is revoked"
for i in 1 2; do "$BIN/trac" guardian init "$NETWORK" "$WORK/guardian$i" >"$WORK/guardian$i.vkey"; done
trac authority guardian name 2 "$(cat "$WORK/guardian1.vkey")" "$(cat "$WORK/guardian2.vkey")" \
	>/dev/null
trac authority member succession -o "$WORK/succession" >/dev/null
for i in 1 2; do "$BIN/trac" guardian sign --yes "$WORK/succession" --key "$WORK/guardian$i" >/dev/null; done
trac authority member succeed "$WORK/succession" >/dev/null
record beta 5CG7XK3
wait_for 60 "beta is heard of" proved 5CG7XK3 1
trac authority member revoke beta --reason misbehaved --from 0 >/dev/null
bundle 5CG7XK2 all
bundle 5CG7XK3 revoked
[ "$(by_trac "$WORK/all")" = yes ] || fail "trac verify: $(cat "$WORK/said")"

say "damaged copies"
/usr/bin/python3 tests/lib/damage.py "$WORK/first" "$DAMAGED"
/usr/bin/python3 tests/lib/damage.py "$WORK/all" "$DAMAGED"
browse "$WORK/all" "$WORK/revoked" "$DAMAGED"/*
answered "$WORK/all" yes 'genuine.*(3) were signed by Atelier Été'
answered "$WORK/revoked" partly 'void because their author was revoked: 1'
sed -i "\|^$DAMAGED/|!d" "$WORK/answers"
grep -q ' yes ' "$WORK/answers" || fail "nothing was accepted"
grep -q ' no ' "$WORK/answers" || fail "nothing was refused"
grep ' yes ' "$WORK/answers" | while read -r file _; do
	[ "$(by_trac "$file")" = yes ] || fail "the page says yes, trac verify: $(cat "$WORK/said")"
done
say "the page was given $(wc -l <"$WORK/answers") and took $(grep -c ' yes ' "$WORK/answers"), as trac verify does"
for name in lille alpha beta authority; do stop "$name"; done
check_all
