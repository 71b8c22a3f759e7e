#!/bin/sh
# Prints the CSS of the icons that the given source files name, from Debian's bootstrap-icons.
# A source names an icon as ICON("truck"), data-icon="truck" or var(--i-truck).
# usage: icons.sh DIRECTORY FILE...
set -eu
export LC_ALL=C
icons=$1
shift
names=$(grep -ohE '(ICON\("|data-icon=\\?"|--i-)[a-z0-9-]+' "$@" | sed 's/.*"//; s/^--i-//' |
	sort -u)
echo '/* Icons: bootstrap-icons, copyright The Bootstrap Authors, MIT licence. */'
for name in $names; do
	[ -f "$icons/$name.svg" ] || {
		echo "icons.sh: there is no icon \"$name\" in $icons." \
			"Check the name, or run make packages." >&2
		exit 1
	}
	# Outlines are made thicker, so that they can be seen from a distance.
	case $name in
	*fill*) stroke= ;;
	*) stroke="stroke='black' stroke-width='.3' " ;;
	esac
	svg=$(tr -s ' \n' '  ' <"$icons/$name.svg" |
		sed "s/ class=\"[^\"]*\"//; s/<svg /&$stroke/; s/\"/'/g; s/#/%23/g")
	echo ":root { --i-$name: url(\"data:image/svg+xml,$svg\"); }"
	echo ":root [data-icon=\"$name\"] { --i: var(--i-$name); }"
done
