#!/usr/bin/env bash
# trac privacy person accepts part of a name, lists devices, and shows nobody else's records.
# area: privacy
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming never_received not_arrived

# shown TEXT... and hidden TEXT...: in the last output
shown() { for text; do grep -qF "$text" "$WORK/out" || fail "no $text in: $(<"$WORK/out")"; done; }
hidden() {
	for text; do ! grep -qiF "$text" "$WORK/out" || fail "$text is in: $(<"$WORK/out")"; done
}
page() { curl -sL -b "$WORK/jar" "$@" >"$WORK/out"; }
# post PATH FIELD=VALUE...
post() {
	local field fields=()
	for field in "form=$form" "${@:2}"; do fields+=(--data-urlencode "$field"); done
	page "${fields[@]}" "$site$1"
}
give() {
	trac alpha record --quiet made_available serial="$1" maker=HP mode=solidarity_sale price="$3" \
		recipient_type=final_user public=low_income department=31 person="$2"
}

make_authority
make_node workshop alpha --commune 31555
start alpha
enter_web alpha
page "$site/privacy/person"
form=$(sed -n 's/.*name="form" value="\([^"]*\)".*/\1/p' "$WORK/out" | head -n 1)
page "$site/device/5CG7WHO001?act=received"
device=$(sed -n 's/.*name="device" value="\([^"]*\)".*/\1/p' "$WORK/out" | head -n 1)
post /act act=received "device=$device" id=0123456789abcdef0123456789abcdef a.maker=HP \
	'a.person=Mme Apolline Gueguen' a.donor_type=individual a.device_type=laptop \
	a.origin=external
trac alpha record --quiet audited serial=5CG7WHO002 maker=HP decision=reuse \
	operator='Ilyes Bouzidane'
trac alpha record --quiet received serial=5CG7WHO007 maker=HP origin=external \
	donor_type=individual donor='Mme Apolline Gueguen'
give 5CG7WHO003 'Apolline Gueguen' 61
give 5CG7WHO004 'Marie Martin' 62
give 5CG7WHO005 'Jean-Marie Martin' 63
give 5CG7WHO006 'Audrey Martinez' 64
for note in 'rappeler MARTIN Marie' 'rappeler Jean-Marie Martin' 'rappeler Anne-Marie Martin' \
	'Marie Martin et Paul Martin' 'Mme Martin passe lundi'; do
	trac alpha note 5CG7WHO002 "$note" >/dev/null
done

say "part of a name finds the person, and the devices that they gave, received or worked on"
says 'Personal data about Ilyes Bouzidane' trac alpha privacy person bouzi
shown 5CG7WHO002 "$(trac alpha people --add 'Ilyes Bouzidane')"
for name in Gueguen 'Apolline Gueguen' 'madame GUÉGUEN Apolline'; do
	assert_json '[.gave[].device] == ["5CG7WHO001", "5CG7WHO007"], .matches == 1,
		[.recipients[].device] == ["5CG7WHO003"]' \
		trac alpha privacy person "$name" --json
done
says 5CG7WHO001 trac alpha privacy person "$(jq -r .code "$WORK/out")"
shown 5CG7WHO003 61.00
hidden 'trac ' received.0

say "a name that several people share gives no page"
refused 65 '2 people match' trac alpha privacy person Martin
[ ! -s "$WORK/out" ] || fail "a page is printed"
if grep -q Marie "$WORK/err"; then fail "the error names them"; fi

say "the whole name gives a page without the others"
others=(Gueguen Jean Anne- Paul lundi Martinez 5CG7WHO005 5CG7WHO006 63.00)
says 5CG7WHO004 trac alpha privacy person 'marie martin'
shown 62.00 'rappeler MARTIN Marie' 'may concern somebody else'
hidden "${others[@]}"
says 'Marie Martin et Paul Martin' trac alpha privacy person 'marie martin' --others

say "so does the app"
post /privacy/person 'name=Marie Martin'
shown '<h2>Personal data about Marie Martin' 5CG7WHO004
hidden "${others[@]}"
post /privacy/person name=Martin
shown '2 people match'
hidden Marie
post /privacy/person name=Martin others=1
shown 'For the workshop only' 'Mme Martin passe lundi'

say "a shorter entry is not denied, and a corrected name keeps its code"
code=$(trac alpha people --add 'M. Lecœur')
says 'may concern somebody else' trac alpha privacy person 'Yann Lecoeur'
says "$code" trac alpha people --add 'Yann Lecœur' --code "$code"
assert_json "[.people[] | .name, .code] == [\"Yann Lecœur\", \"$code\"]" \
	trac alpha people lecoeur --json
refused 65 'already has' trac alpha people --add 'Ilyes Bouzidane' --code "$code"
refused 65 'is not a code' trac alpha people --add 'Omar Sy' --code 12

say "erasing a short name spares the recipients who only contain it"
refused 1 'no event' trac alpha erase --name Rey --yes
says 'Audrey Martinez' trac alpha household 5CG7WHO006
says 'privacy person' trac alpha help privacy
check_all
