#!/usr/bin/env bash
# Before something that cannot be undone, each verb takes the same answers for a yes, in both
# languages; Enter and a no change nothing, and what is neither is asked again.
# area: cli
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

# typed ANSWERS VERB...: types the answers, separated by /, at a terminal of the authority
typed() {
	local answers=$1
	shift
	printf '%s\n' "$answers" | tr / '\n' |
		script -qec "'$BIN/trac' --home '$WORK/authority' $*" /dev/null >"$WORK/out" 2>&1
}
goes() { typed "$@" || fail "\"$1\" is no yes for $2 $3: $(cat "$WORK/out")"; }
stays() { if typed "$@"; then fail "\"$1\" is a yes for $2 $3: $(cat "$WORK/out")"; fi; }

say "a name that is to go everywhere"
make_authority
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
start lille
for name in Kowalczyk Lemaire Delattre; do
	trac authority record --quiet --no-names received serial="5CG8$name" maker=HP lot="$name" \
		origin=external donor_type=company device_type=laptop commune=59350
done
wait_for 20 "the hub that is asked has them" field_is lille entries 3
stays "" erase --name Kowalczyk
grep -q "not confirmed" "$WORK/out" || fail "$(cat "$WORK/out")"
stays perhaps/non erase --name Kowalczyk
goes y erase --name Kowalczyk
goes OUI erase --name Lemaire
goes perhaps/yes erase --name Delattre

say "a folder of requests"
mkdir "$WORK/asked"
trac alpha init workshop --authority "$VKEY" --name alpha --commune 59350 >/dev/null
trac alpha member request -o "$WORK/asked/alpha" >/dev/null
stays "" member admit "$WORK/asked"
stays perhaps/n member admit "$WORK/asked"
goes o member admit "$WORK/asked"

say "an address at which nobody answers"
next_port
for no in "" no N non perhaps/no; do
	stays "$no" member move lille "127.0.0.1:$PORT"
done
for yes in y YES Oui o perhaps/yes; do
	goes "$yes" member move lille "127.0.0.1:$PORT"
done
