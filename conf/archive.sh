#!/usr/bin/env bash
# Writes the relocatable archive of a release: the contents of its Debian packages, with all
# libraries except the C library. The programs find their libraries and data relative to themselves.
# usage: archive.sh DIRECTORY    reads the packages there, and writes the archive beside them
set -euo pipefail
PATH=$PATH:/usr/sbin:/sbin
dist=$(realpath "${1:?usage: archive.sh DIRECTORY}")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
umask 022

version=$(dpkg-deb --field "$dist"/tracd_*.deb Version)
name=tracd-${version%~deb*}
top=$work/$name
for deb in "$dist"/*.deb; do dpkg-deb --extract "$deb" "$work/root"; done
mkdir -p "$top/lib"
mv "$work"/root/usr/{bin,sbin,libexec,share} "$top"
ln -s ../sbin/tracd ../sbin/tracd-run "$top/bin"
cp --remove-destination "$(dirname "$0")/../LICENSE" "$top/share/doc/tracd"
programs=("$top"/bin/trac "$top"/sbin/tracd "$top"/libexec/tracd/*)

# trac loads these two at run time, so ldd does not list them.
mapfile -t loaded < <(ldconfig -p |
	awk '$1 ~ /^lib(curl.so.4|zbar.so.0)$/ && !seen[$1]++ { print $NF }')
{
	printf '%s\n' "${loaded[@]}"
	ldd "${programs[@]}" "${loaded[@]}" | awk '$2 == "=>" { print $3 }'
} | sort -u | while read -r library; do
	package=$(dpkg-query --search "*/${library##*/}" | sed -n '1s/:.*//p')
	[ "$package" != libc6 ] || continue
	install -m 644 "$library" "$top/lib"
	install -Dm 644 "/usr/share/doc/$package/copyright" "$top/share/doc/$package/copyright"
	dpkg-query --show --showformat "${library##*/}\t\${source:Package} \${source:Version}\n" \
		"$package"
done >"$top/share/doc/libraries.txt"
cp -r /usr/share/common-licenses "$top/share"

for file in "${programs[@]}" "$top"/lib/*; do
	patchelf --set-rpath "\$ORIGIN/$(realpath --relative-to="${file%/*}" "$top/lib")" "$file"
done
glibc=$(objdump -T "${programs[@]}" "$top"/lib/* | grep -o 'GLIBC_2[.0-9]*' | sort -uV | tail -n 1)
tar -C "$work" --owner=0 --group=0 --sort=name -cJf \
	"$dist/$name-$(uname -m)-glibc${glibc#GLIBC_}.tar.xz" "$name"
