#!/usr/bin/env bash
# The public pages as a public body needs them: who answers for them, errors, caches, limits, and a
# browser of 320 pixels.
# PICTURES=DIR keeps pictures of the pages there, to be looked at.
# area: pages
# cost: heavy
. "$(dirname "$0")/../begin.bash"

make_authority
make_node hub rhinocc --title 'Hub RhinOcc' --http 127.0.0.1:0
cat >>"$WORK/rhinocc/tracd.conf" <<-SETTINGS
	http_public = "127.0.0.1:0"
	public_url = "https://hub.example"
	publisher = "Association <RhinOcc>, 1 rue des Arts, 31000 Toulouse, 05 00 00 00 00"
	publishing_director = "Camille Exemple"
	hosting = "Hébergeur Exemple, 2 quai du Port, 13002 Marseille, 04 00 00 00 00"
	contact = "contact@hub.example"
SETTINGS
start rhinocc
public() {
	port=$(sed -n 's/.*public pages on port \([0-9]*\).*/\1/p' "$WORK/rhinocc/tracd.log")
	[ "$port" ]
}
wait_for 20 "the pages are up" public
world=http://127.0.0.1:$port
url=http://127.0.0.1:$(field rhinocc http_port)

# get STATUS CURL-ARGUMENT...: as a browser does; sets $WORK/page, and $WORK/head to its header
get() {
	local got
	: >"$WORK/page"
	got=$(visit -H 'Accept: text/html,*/*' -D "$WORK/head" -o "$WORK/page" -w '%{http_code}' "${@:2}")
	[ "$got" = "$1" ] || fail "${*:2}: $got, not $1: $(head -c 300 "$WORK/page")"
}
page_has() { grep -qF -- "$1" "$WORK/page" || fail "no \"$1\" in: $(tail -c 3000 "$WORK/page")"; }
heads() { grep -qix -- "$1"$'\r' "$WORK/head" || fail "no \"$1\" in: $(cat "$WORK/head")"; }
value() { sed -n "s/^$1: \(.*\)\r$/\1/Ip" "$WORK/head"; }

say "every error is a page in French"
error() { # STATUS CURL-ARGUMENT...
	get "$@"
	page_has '<html lang="fr">'
	page_has '<h1>'
}
error 404 "$world/nothing"
error 404 "$world/d/%00"
error 400 "$world/?department=99"
error 403 -H 'Host: evil.example' "$world/"
for method in POST PUT DELETE PATCH OPTIONS; do
	error 405 -X "$method" "$world/"
	heads 'Allow: GET, HEAD'
done
error 405 -X POST "$url/health"
heads 'Allow: GET, HEAD'
error 405 "$url/witness/add-checkpoint"
heads 'Allow: POST'

say "what has not changed is not sent again"
for path in / /months.csv /verify /legal /accessibility; do
	get 200 "$world$path"
	tag=$(value ETag)
	[ "$tag" ] || fail "$path has no ETag"
	get 304 -H "If-None-Match: \"other\", $tag" "$world$path"
	[ ! -s "$WORK/page" ] || fail "$path: 304 with a body"
	get 200 -H 'If-None-Match: "other"' "$world$path"
done

say "localhost needs no port"
for host in localhost 127.0.0.1 '[::1]'; do
	get 200 -H "Host: $host" "$url/"
done
get 403 -H 'Host: localhost.evil.example' "$url/"
get 403 -H 'Host: localhost:1' "$url/"

say "a label may be looked at as often as one likes, and 200 of them in an hour"
from=(-H 'X-Forwarded-For: 192.0.2.7')
many() {
	visit "${from[@]}" -o "$WORK/page" -w '%{http_code}\n' "$1" | sort | uniq -c | tr -s ' \n' ' '
}
got=$(many "$world/d/K7QX-3M9T-C?[1-250]")
[ "$got" = ' 250 404 ' ] || fail "one label was refused: $got"
got=$(many "$world/d/K7QX3M[100-298]")
[ "$got" = ' 199 404 ' ] || fail "200 labels were refused: $got"
error 429 "${from[@]}" "$world/d/K7QX3M299"
wait=$(value Retry-After)
[[ $wait -gt 3000 && $wait -le 3600 ]] || fail "Retry-After: $wait"
get 404 "${from[@]}" "$world/d/k7qx3m9tc"

say "titles name what was chosen"
year=$(date +%Y)
get 200 "$world/?department=31&period=$year-01"
page_has "<title>Haute-Garonne (31), en janvier $year – "

say "who answers for the pages"
get 200 "$world/legal"
page_has 'Association &#60;RhinOcc&#62;, 1 rue des Arts'
page_has 'Camille Exemple'
page_has 'Hébergeur Exemple'
page_has 'contact@hub.example'
get 200 "$world/accessibility"
page_has 'RGAA'
page_has 'Défenseur des droits'
page_has 'contact@hub.example'
get 200 "$world/"
page_has 'href="./accessibility'
page_has 'href="./legal'

if ! can_browse; then
	check_all
	exit 0
fi
say "pages in a browser"
NPM=$NPM ADDRESS=$world node tests/lib/public_body.mjs ||
	fail "in the browser"
check_all
