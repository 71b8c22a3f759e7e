# shellcheck shell=bash
# Keys that are sealed with a passphrase whose accents are not in their composed form.
# releases: 0.3.0

printf 'cl\xc3\xa9 de l atelier \xc3\xa0 Lab\xc3\xa8ge\n' >"$WORK/composed"
printf 'cle\xcc\x81 de l atelier a\xcc\x80 Labe\xcc\x80ge\n' >"$WORK/decomposed"
printf 'cl\xc3\xa9 de l atelier a\xcc\x80 Labe\xcc\x80ge\n' >"$WORK/mixed"
make_authority
for form in decomposed mixed; do
	trac authority backup --quiet "$WORK/old-$form" --keys --passphrase-file "$WORK/$form"
done
