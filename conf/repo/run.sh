#!/usr/bin/env bash
# Makes an apt repository of this version, or adds it to the one that is there. Packages in its pool
# are never built again: machines have them, and go back to old ones.
# usage: run.sh BUILD REPO SUITE...	(from `make repo`, which sets KEY, URL, VERSION, STAMP)
set -euo pipefail
cd "$(dirname "$0")/../.."
umask 022	# a web server reads it
build=$(realpath -m "$1") repo=$(realpath -m "$2") as_root=()
shift 2

refuse() {
	printf 'make repo: %s\n' "$@" >&2
	exit 1
}

case ${URL:-} in
http://?* | https://?*) ;;
*) refuse "at which address will machines find the repository? Say it, as in" \
	"make repo URL=https://apt.example.org KEY=apt@example.org" ;;
esac
gpg --list-secret-keys "${KEY:-none}" >/dev/null 2>&1 ||
	refuse "KEY has to name a key with which $(id -un) can sign, and '${KEY:-}' is none." \
		"List them:          gpg --list-secret-keys" \
		"Make one for this:  gpg --quick-gen-key apt@example.org default sign never"
URL=${URL%/}
if [ "$(id -u)" -ne 0 ]; then
	command -v sudo >/dev/null || refuse "containers need root: run it as root, or install sudo"
	as_root=(sudo env PATH="$PATH:/usr/sbin" TMPDIR="${TMPDIR:-/var/tmp}" STAMP="$STAMP")
fi

# add SUITE ARCH: builds the packages, unless they are there
add() {
	local pool=$repo/pool/$1
	mkdir -p "$pool" "$build/installed"
	if compgen -G "$pool/tracd_$VERSION$STAMP~deb*_$2.deb" >/dev/null; then
		echo "$1, $2: $VERSION$STAMP is there; what has changed since needs a new number in" \
			"conf/debian/changelog"
	else
		echo "$1, $2: building $VERSION$STAMP"
		"${as_root[@]}" conf/repo/build.sh "$build/installed" "$1" "$2" "$pool"
	fi
}
for suite; do
	add "$suite" amd64
	add "$suite" arm64
done
conf/repo/publish.sh "$repo" "$KEY" "$URL"

cat <<END
When a web server offers $repo at $URL, any machine installs from it:
  . /etc/os-release
  sudo wget -NP /etc/apt/sources.list.d $URL/\$VERSION_CODENAME/tracd.sources
  sudo apt update && sudo apt install tracd
END
expires=$(gpg --with-colons --list-keys "$KEY" | awk -F: '$1 == "pub" { print $7; exit }')
[ -z "$expires" ] || echo "The key expires on $(date --date="@$expires" +%F). Machines refuse the" \
	"repository from then on, until they have fetched tracd.sources anew."
