#!/usr/bin/env bash
# trac verify applies --known to a certificate, and --vkey to the largest checkpoint of a directory.
# area: certificate
# cost: light quick
. "$(dirname "$0")/../begin.bash"

DONOR=21310395500018
# donate SERIAL: records a device of a public body, and waits until it is signed
donate() {
	trac alpha record --quiet received serial="$1" maker=HP origin=external donor="$DONOR" \
		donor_type=local_authority device_type=laptop lot=LOT-7 date=2025-03-05
	wait_for 20 "$1 is signed" field_is alpha published_size "$(field alpha own_size)"
}
certify() { exits 0 trac alpha proof --here --out "$WORK/$1" "${@:2}"; }

make_authority
make_node workshop alpha --commune 31555
start alpha

say "an older certificate fails against a newer proof file"
donate 5CG8100001
certify old --donor "$DONOR" --year 2025 --stock 4
grep -q 'reuse rate' "$WORK/out" || fail "no rate for a year: $(cat "$WORK/out")"
donate 5CG8100002
certify new --donor "$DONOR" --year 2025
old=$WORK/old/proof-$DONOR-2025 new=$WORK/new/proof-$DONOR-2025
exits 0 trac alpha verify "$old.pdf"
exits 0 trac alpha verify "$new.pdf" --known "$old.bundle"
refused 2 'out of date' trac alpha verify "$old.pdf" --known "$new.bundle"

say "a lot has no yearly reuse rate"
certify lot --lot LOT-7 --stock 4
if grep 'reuse rate' "$WORK/out"; then fail "a lot has a rate"; fi

say "a key that did not sign the largest checkpoint is not ignored"
trac alpha log export "$WORK/site" --log alpha >/dev/null
log=$WORK/site/$NETWORK/alpha
mv "$log/checkpoint" "$log/checkpoint.2"
exits 0 trac alpha verify "$log" --vkey "$log/log.vkey"
refused 2 'no signature of' trac alpha verify "$log" --vkey "$log/log.vkey" --vkey "$VKEY"

say "a checkpoint that is replaced during the verification is reported as such"
cp "$log/checkpoint.2" "$WORK/checkpoint.2"
donate 5CG8100003
trac alpha log export "$WORK/later" --log alpha >/dev/null
moving=$WORK/later/$NETWORK/alpha
mv "$moving/checkpoint" "$WORK/checkpoint.3"
mkfifo "$moving/checkpoint.3"
# The first reading of the pipe ends only after the other checkpoint has taken its place.
replace() { cat "$WORK/checkpoint.3" && mv "$WORK/checkpoint.2" "$moving/checkpoint.3"; }
replace >"$moving/checkpoint.3" &
PIDS+=($!)
refused 74 'was replaced' trac alpha verify "$moving" --vkey "$log/log.vkey"

say "of two keys with one name, only the key that signed counts as proved"
trac other init workshop --authority "$VKEY" --name alpha --json >"$WORK/other.json"
assert_json '.proved == 1' trac alpha verify "$log/checkpoint.2" --json --vkey "$log/log.vkey" \
	--vkey "$(jq -r .sign_vkey "$WORK/other.json")"
check_all
