#!/usr/bin/env bash
# A file that is not a proof file is refused as such wherever trac verify reads one. Only a proof
# file of a newer version leads to the advice to update.
# replication/fork.sh covers evidence with --bundle.
# area: certificate
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

# not_a_proof FILE ARGUMENT...: trac verify must name FILE as the wrong file, and advise no update
not_a_proof() {
	refused 65 "$1: this is not a proof file" trac alpha verify "${@:2}"
	if grep -i update "$WORK/err"; then fail "an update is advised for $1"; fi
}

make_authority
make_node workshop alpha --commune 31555
start alpha
trac alpha record --quiet received serial=5CG8100001 maker=HP origin=external \
	donor=21310395500018 donor_type=local_authority device_type=laptop lot=LOT-7 date=2025-03-05
wait_for 20 "the event is signed" field_is alpha published_size "$(field alpha own_size)"
exits 0 trac alpha proof --here --out "$WORK/lot" --lot LOT-7
pdf=$(echo "$WORK"/lot/*.pdf)
bundle=${pdf%pdf}bundle
exits 0 trac alpha indicators --publish "$WORK/data"

say "text files, which protobuf reads as an unknown field, as damage, or as a bundle without version"
for text in 'hello, world' 'Bonjour' '81'; do
	printf %s "$text" >"$WORK/text"
	not_a_proof "$WORK/text" "$WORK/text"
	not_a_proof "$WORK/text" "$bundle" --known "$WORK/text"
	not_a_proof "$WORK/text" "$pdf" --known "$WORK/text"
	cp "$WORK/text" "$WORK/data/members.bundle"
	not_a_proof members.bundle "$WORK/data"
done
refused 2 "$WORK/text is not the bundle" trac alpha verify "$pdf" --bundle "$WORK/text"

say "a proof file with a field of a newer version, and a truncated one"
{ cat "$bundle" && printf '\x68\x01'; } >"$WORK/newer"
refused 65 'update tracd' trac alpha verify "$WORK/newer"
head -c 100 "$bundle" >"$WORK/cut"
refused 65 'damaged or truncated' trac alpha verify "$WORK/cut"
check_all
