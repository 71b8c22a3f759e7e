#!/bin/bash
# `make install` must use PREFIX also in the units and install the whole manual,
# `make uninstall` must remove exactly the installed files, and builds in different
# folders must give the same bytes.
# usage: install.sh BUILD [ROOT]
build=${1:?usage: install.sh BUILD [ROOT]}
case $build in /*) ;; *) build=$PWD/$build ;; esac
shift
. "$(dirname "$0")/lib.sh"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

run() {
	${MAKE:-make} -s "$@" >"$work"/out 2>&1 && return
	cat "$work"/out >&2
	tell Makefile "make $* has failed"
	exit 1
}

tree=$work/tree
mkdir -p "$tree"/opt/here/share/tracd
touch "$tree"/opt/here/share/tracd/own
run install DESTDIR="$tree" PREFIX=/opt/here BUILD="$build"
programs=$(sed -n 's/^Exec[A-Za-z]*=\([^ ]*trac[^ ]*\).*/\1/p' "$tree"/usr/lib/systemd/system/*)
for program in $programs; do
	[ -x "$tree$program" ] || tell systemd "$program is not where PREFIX says"
done
manual=$tree/opt/here/share/doc/tracd
while read -r page; do
	cmp -s "$page" "$manual/$page" || tell Makefile "$page is not installed"
done < <(find README.md tests/{,loops/}README.md doc -type f ! -path 'doc/man/*')
tests/check/links.py "$manual" || tell Makefile "the manual links to a file that is not installed"
# trac finds the program of its rarer verbs, and both find the French texts
for verb in show proof; do
	LC_ALL=C.UTF-8 LANGUAGE=fr "$tree"/opt/here/bin/trac $verb --help |
		grep -q "^Options de toutes les commandes" ||
		tell Makefile "an installed trac $verb does not speak French"
done
# and the tables that are installed with them, such as the list of the workshops of France
installed() { "$tree"/opt/here/bin/trac --home "$work/$1" "${@:2}"; }
installed authority init authority --network test.example --name authority >"$work"/out 2>&1
installed envie init workshop --authority "$work"/authority/authority.vkey --name envie \
	--commune 67482 >>"$work"/out 2>&1
mkdir "$work"/requests
installed envie member request -o "$work"/requests/envie >>"$work"/out 2>&1
script -qec "$tree/opt/here/bin/trac --home $work/authority member admit $work/requests" /dev/null \
	<<<no >>"$work"/out 2>&1
grep -q 'Envie, Strasbourg (67)' "$work"/out ||
	tell Makefile "an installed trac does not find the national list: $(cat "$work"/out)"
mv "$tree"/opt/here/libexec/tracd/trac-all "$work"
"$tree"/opt/here/bin/trac proof --help 2>"$work"/said
[ $? = 78 ] || tell cli/verbs.c "trac without trac-all does not end with 78"
grep -q 'package trac-cli' "$work"/said ||
	tell cli/verbs.c "trac without trac-all does not say what to install"
mv "$work"/trac-all "$tree"/opt/here/libexec/tracd
run uninstall DESTDIR="$tree" PREFIX=/opt/here BUILD="$build"
left=$(cd "$tree" && find . ! -type d)
[ "$left" = ./opt/here/share/tracd/own ] || tell Makefile "make uninstall leaves or takes: $left"
[ ! -e "$manual" ] || tell Makefile "make uninstall leaves the directories of the manual"

# the smallest library; most of it is generated code
for folder in a another; do
	mkdir "$work/$folder"
	cp -r Makefile cli conf daemon proto store tests "$work/$folder"
	run -C "$work/$folder" BUILD=build build/libwire.a
done
cmp "$work"/{a,another}/build/libwire.a ||
	tell Makefile "the folder of the build is in what it gives"
verdict
