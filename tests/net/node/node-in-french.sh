#!/usr/bin/env bash
# What a node tells its administrator in French is French to its end, with what to do.
# area: node
# cost: light
. "$(dirname "$0")/../begin.bash"

export LANGUAGE=fr NO_COLOR=1

# tells WORDS COMMAND...: the answer or refusal has these words; no-break spaces count as spaces
tells() {
	local words=$1
	shift
	"$@" >"$WORK/out" 2>&1 </dev/null || true
	sed -i 's/\xc2\xa0/ /g; s/\xe2\x80\xaf/ /g' "$WORK/out"
	grep -qF -- "$words" "$WORK/out" || fail "« $words » is not in: $(cat "$WORK/out")"
}

make_authority
say "what trac init is given"
tells 'fichier introuvable' trac none init workshop --name none --authority "$WORK/none.vkey"
tells "omettez --network" \
	trac none init workshop --name none --authority "$VKEY" --network "$NETWORK"
make_node workshop alpha
home=$WORK/alpha

say "a person without access"
if [ "$(id -u)" = 0 ]; then
	open_programs
	chmod 700 "$home"
	for verb in status doctor; do
		tells 'lancez trac en tant que root' \
			setpriv --reuid=21003 --regid=21003 --clear-groups \
			"$BIN/trac" --home "$home" "$verb"
	done
fi

if [ "$(id -u)" = 0 ]; then
	chmod 755 "$home"
	tells "sous le compte propriétaire de la base" \
		setpriv --reuid=21003 --regid=21003 --clear-groups \
		"$BIN/trac" --home "$home" store check
	chmod 700 "$home"
else
	say "not possible: acting as another user needs root"
fi

say "settings that are refused"
start alpha
cp "$home/tracd.conf" "$WORK/good.conf"
echo 'hubs_to_dial = 99' >>"$home/tracd.conf"
for verb in reload doctor; do
	tells "« 99 » n'est pas accepté : indiquez un nombre de 0 à 16" trac alpha "$verb"
done
grep -v '^member' "$WORK/good.conf" >"$home/tracd.conf"
tells 'il manque member : ajoutez member = "..." : indiquez 1 à 63 lettres' trac alpha doctor
: >"$home/tracd.conf"
tells 'il manque member' trac alpha reload
cp "$WORK/good.conf" "$home/tracd.conf"

say "a home that was moved"
receive alpha AB12345678
wait_for 30 "alpha has published" field_is alpha delivered 1
stop alpha
rm -r "$home.fence"
stop authority
start alpha
tells "ait vérifié auprès des autres que son journal est complet (depuis" \
	trac alpha status
tells 'Lancez trac peers' trac alpha recover
tells "dès qu'un autre nœud répond, et aucun n'a encore répondu" trac alpha recover --consent --yes
start authority

say "reasons from other nodes"
make_node hub metz --commune 57463
trac authority member delegate metz 44 >/dev/null
start metz
wait_for 60 "metz has the member log" field_is metz members_size "$(field authority members_size)"
wait_for 60 "metz is linked" field_is metz links 1
wait_for 60 "alpha is linked" field_is alpha links 1
echo report >"$WORK/report.txt"
hash=$(trac alpha attach "$WORK/report.txt")
tells 'alpha ne partage pas ce fichier avec metz : demandez' \
	trac metz attach --fetch "${hash%%:*}" alpha --wait 60
trac twin init workshop --authority "$VKEY" --name alpha --commune 57463 >/dev/null
trac twin member request -o "$WORK/twin.request" >/dev/null
tells 'il y a déjà un membre « alpha »' trac metz member admit "$WORK/twin.request"

say "requests of another kind, and files that are not there"
tells "ce n'est pas une demande de nouveau journal" trac authority member epoch "$WORK/twin.request"
for verb in epoch succeed rotate admit; do
	tells "trac: $WORK/nix : impossible à ouvrir" trac authority member "$verb" "$WORK/nix"
done

stop authority
wait_for 60 "metz has no link" field_is metz links 0
trac eve init workshop --authority "$VKEY" --name eve --commune 57463 >/dev/null
trac eve member request -o "$WORK/eve.request" >/dev/null
tells "eve attend l'autorité : ce nœud n'est connecté en ce moment ni à l'autorité ni à un hub" \
	trac metz member admit "$WORK/eve.request"
tells "admission de eve attend l'autorité : ce nœud n'est connecté" trac metz status
start authority
wait_for 60 "alpha is linked again" field_is alpha nodes 1
retire alpha
is_told() { trac alpha status --json | grep 'connection: .*been revoked' >/dev/null; }
wait_for 60 "alpha is told that it is revoked" is_told
tells "a fermé la connexion : « alpha » a été révoqué par l'autorité de $NETWORK" trac alpha status

say "a damaged store"
stop alpha
store=$WORK/alpha/store/data.mdb
grep -abo AB12345678 "$store" | while IFS=: read -r at _; do
	printf I | dd of="$store" bs=1 seek="$at" conv=notrunc status=none
done
tells "alpha/0 est la première entrée abîmée : son contenu n'a pas l'empreinte" trac alpha store check
tells 'de ses 1 entrées' trac alpha store repair
tells 'is the first bad entry: its content' trac alpha store check --json
