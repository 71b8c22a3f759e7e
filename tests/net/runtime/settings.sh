#!/usr/bin/env bash
# tracd refuses an invalid home (settings, keys, sockets, stores) with a message
# and an exit code, and changes nothing.
# area: runtime
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming not_arrived

make_authority
trac alpha init workshop --authority "$VKEY" --name alpha --peer "$JOIN" >/dev/null
home=$WORK/alpha

# tracd_fails EXIT WORDS [OPTION...]: tracd must exit with that code and name each word
tracd_fails() {
	local code=$1 words=$2 got=0 word
	shift 2
	timeout 20 "$BIN/tracd" --home "$home" "$@" >"$WORK/out" 2>"$WORK/err" || got=$?
	[ "$got" = "$code" ] || fail "tracd $*: exit $got, not $code: $(cat "$WORK/err")"
	for word in $words; do
		grep -qi -- "$word" "$WORK/err" || fail "'$word' is not in: $(cat "$WORK/err")"
	done
}
with() {
	cp "$home/tracd.conf" "$WORK/good.conf"
	printf '%s\n' "$1" >>"$home/tracd.conf"
}
back() { cp "$WORK/good.conf" "$home/tracd.conf"; }

"$BIN/tracd" --home "$home" -n >/dev/null || fail "a fresh home is refused"
[ ! -e "$home/store/data.mdb" ] || fail "-n made a store"

say "settings"
with 'colour = "blue"';        tracd_fails 78 'colour tracd.conf' -n; back
with 'net_memory_mib = 0';     tracd_fails 78 'net_memory_mib' -n; back
with 'net_memory_mib = "x"';   tracd_fails 78 'net_memory_mib' -n; back
with 'listen = "here"';        tracd_fails 78 'listen' -n; back
with 'http = "0.0.0.0:80"';    tracd_fails 78 'http' -n; back
with 'peers = {"nonsense"}';   tracd_fails 78 'peers' -n; back
with 'role = "king"';          tracd_fails 78 'role' -n; back

say "keys"
chmod 644 "$home/keys/sign.key"; tracd_fails 78 'sign.key 0600' -n; chmod 600 "$home/keys/sign.key"
mv "$home/keys/link.key" "$WORK/k"; tracd_fails 78 'link.key' -n; mv "$WORK/k" "$home/keys/link.key"
echo zz >"$WORK/short"; chmod 600 "$WORK/short"
mv "$home/keys/sign.key" "$WORK/k"; mv "$WORK/short" "$home/keys/sign.key"
tracd_fails 78 'sign.key'
mv "$WORK/k" "$home/keys/sign.key"
mv "$home/authority.vkey" "$WORK/v"; tracd_fails 78 'authority.vkey' -n; mv "$WORK/v" "$home/authority.vkey"

say "trac reads the settings as tracd does"
# alike GOOD-OR-BAD LINE: trac and tracd must both accept or both refuse the line
alike() {
	local tracd=good trac=good
	with "$2"
	"$BIN/tracd" --home "$home" -n >/dev/null 2>"$WORK/err" || tracd=bad
	trac alpha member request >/dev/null 2>>"$WORK/err" || trac=bad
	back
	[ "$tracd $trac" = "$1 $1" ] ||
		fail "$2: $tracd for tracd, $trac for trac: $(cat "$WORK/err")"
}
alike good "peers += {\"$JOIN\"} # once more"
# trac must know the name of every list (conf_open() in cli/core/home/home.c)
while read -r list; do
	alike good "$list += {}"
done < <(sed -n 's/^#\([a-z_]*\) = {}$/\1/p' conf/tracd.conf.sample)
alike good "title = \"a # b // c\" /* d */"
alike good 'address = tcp://alpha.example:7700'
alike good 'address = "alpha.example:7700"'
alike bad 'address = "alpha.example"'
alike bad "title = \"$(printf 'a\tb')\""
alike bad 'title = "no end'

say "what editors do to a file"
quoted=$'L\u2019atelier'
alike good "title = "$'\u00ab\u00a0'"$quoted"$'\u00a0\u00bb'
alike good "title = "$'\u201c'"$quoted"$'\u201d'
cp "$home/tracd.conf" "$WORK/good.conf"
{ printf '\357\273\277'; cat "$WORK/good.conf"; } >"$home/tracd.conf"
"$BIN/tracd" --home "$home" -n >/dev/null || fail "a byte-order mark is refused"
trac alpha member request >/dev/null || fail "trac refuses a byte-order mark"
iconv -t UTF-16 "$WORK/good.conf" >"$home/tracd.conf"
tracd_fails 78 'tracd.conf UTF-16' -n
back

say "a path on which no socket can be made"
long=$WORK/$(printf '%097d' 0)
got=0
"$BIN/trac" --home "${long:0:97}" init workshop --authority "$VKEY" --name long 2>"$WORK/err" || got=$?
[ "$got" = 64 ] || fail "a path of 97 bytes: exit $got"
grep -q 'at most 96 bytes' "$WORK/err" || fail "the limit is missing: $(cat "$WORK/err")"
[ ! -e "${long:0:97}" ] || fail "something was made there"
trac "$(basename "${long:0:96}")" init workshop --authority "$VKEY" --name long >/dev/null ||
	fail "a path of 96 bytes is refused"

say "a reload says why it is refused, and the old settings stay"
start alpha
with "# a remark
witness_polcy = 0"
got=0
trac alpha reload >"$WORK/out" 2>"$WORK/err" || got=$?
[ "$got" = 78 ] || fail "reload of a bad setting: exit $got"
grep -q "tracd.conf:$(wc -l <"$home/tracd.conf"): .*witness_policy" "$WORK/err" ||
	fail "the line or the name is missing: $(cat "$WORK/err")"
back
field_is alpha witness_policy 1 || fail "the old settings do not stay"
grep -qx "tracd has reloaded its settings" <(trac alpha reload) || fail "the good settings are refused"
with 'contact = "we@alpha.example"
pages = "verify"
log_level = "trace"'
trac alpha reload >"$WORK/out"
grep -q "^These settings take effect only after a restart: pages\. " "$WORK/out" || fail "$(cat "$WORK/out")"
back
stop alpha

say "a second tracd on the same home"
start alpha
tracd_fails 71 'in use stop'
field_is alpha member alpha || fail "the first tracd does not answer any more"
stop alpha

say "a store of a newer format"
cp -r "$home/store" "$WORK/store"
printf 'not a store at all, but long enough to be looked at%4096s' ' ' >"$home/store/data.mdb"
got=0; timeout 20 "$BIN/tracd" --home "$home" >"$WORK/out" 2>"$WORK/err" || got=$?
case "$got" in 0 | 124 | 13?) fail "a store of junk: exit $got" ;; esac
grep -q 'data.mdb\|store' "$WORK/err" || fail "the sentence does not name the store: $(cat "$WORK/err")"
rm -r "$home/store"; mv "$WORK/store" "$home/store"
start alpha
stop alpha

say "what the sandbox forbids is closed in the running daemon"
start alpha
grep -q '^Seccomp:[[:space:]]*2' "/proc/$(pid_of alpha)/status" || [ -n "${SANITIZED:-}" ] ||
	case "$BUILD" in *san*) ;; *) fail "tracd runs without its seccomp filter" ;; esac
check_all

say "a store that was cut short is refused, not read"
for i in $(seq 1 400); do
	echo "{\"kind\":\"stocked\",\"serial\":\"AB$((10000000 + i))\",\"maker\":\"HP\",\
\"place\":\"shop\",\"date\":\"2025-03-05\",\"commune\":\"31555\"}"
done | trac alpha record --quiet -
stop alpha
cp "$home/store/data.mdb" "$WORK/whole"
head -c $(($(stat -c %s "$WORK/whole") * 2 / 3)) "$WORK/whole" >"$home/store/data.mdb"
got=0
trac alpha store check >"$WORK/out" 2>"$WORK/err" || got=$?
[ "$got" = 2 ] || fail "store check of two thirds: exit $got: $(cat "$WORK/err")"
grep -q 'outside of the file' "$WORK/err" || fail "two thirds of a store: $(cat "$WORK/err")"
for size in 8192 20000; do
	head -c "$size" "$WORK/whole" >"$home/store/data.mdb"
	tracd_fails 74 'truncated'
	got=0
	trac alpha store check >"$WORK/out" 2>"$WORK/err" || got=$?
	[ "$got" = 2 ] || fail "store check of a cut file: exit $got: $(cat "$WORK/err")"
done
cp "$WORK/whole" "$home/store/data.mdb"
start alpha
check_all
