#!/bin/sh
# Prints a page of the manual, with its table of indicators regenerated from the help of trac. The
# table follows the page's line "<!-- Generated ...", and is in French for a page in doc/fr.
# usage: indicator-table.sh TRAC PAGE
set -eu
trac=$1 page=$2

case $page in
doc/fr/*) language=fr titles='| Code | Indicateur | Définition |' ;;
*) language=en titles='| Id | Indicator | Definition |' ;;
esac
export LC_ALL=C.UTF-8 LANGUAGE=$language

help=$("$trac" indicators --help)
sed '/^<!-- Generated/q' "$page"
printf '\n%s\n| --- | --- | --- |\n' "$titles"
for id in $(echo "$help" | sed -En 's/^  (I[0-9]{2}[a-z]*) .*/\1/p'); do
	definition=$("$trac" indicators --help "$id")
	echo "$definition" | sed -E 'N; s/^([^ ]+) +(.*)\n(.*)/| \1 | \2 | \3 |/'
done
