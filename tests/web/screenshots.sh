#!/usr/bin/env bash
# Replaces the pictures in doc/images and the certificates in doc/sample. The guide's pictures show
# the day that day.mjs plays, and the rest comes from a demo of its own.
# usage: screenshots.sh [guide|demo]    only that part
set -euo pipefail
cd "$(dirname "$0")/../.."
export BUILD=${BUILD:-build}
part=${1:-} taken=$(mktemp -d)
demo=$taken/tracd-demo-$UID
trap 'tests/demo/stop.sh "$demo"; rm -rf "$taken"' EXIT

take_demo() {
	local siret sample
	export NPM
	NPM=$(realpath "$BUILD")/npm
	tests/web/install.sh "$NPM"
	TMPDIR=$taken KEEP=1 tests/demo/run.sh >/dev/null

	install -m 644 "$demo"/certificate.{pdf,bundle} "$demo/authority/authority.vkey" doc/sample
	read -r siret _ <"$demo/input/donors.tsv"
	LC_ALL=C.UTF-8 LANGUAGE=fr "$BUILD/bin/trac" --home "$demo/exempleville" proof --donor "$siret" \
		--year "$(jq .certificate_year "$demo/input/summary.json")" --out "$taken/fr" >/dev/null
	cp "$taken"/fr/*.pdf doc/sample/justificatif.pdf
	cp "$taken"/fr/*.bundle doc/sample/justificatif.bundle
	for sample in doc/sample/{certificate,justificatif}.bundle; do
		"$BUILD/bin/trac" verify "$sample" --authority doc/sample/authority.vkey --json |
			jq -e 'all(.vouched[1:][]; .hubs > 0)' >/dev/null ||
			{ echo "$sample is not cosigned" >&2; exit 1; }
	done

	node tests/demo/screenshots.mjs "$demo/addresses" "$taken/guide"
}

[ "$part" = demo ] || PICTURES=$taken tests/net/web/chromium.sh day
[ "$part" = guide ] || take_demo
for picture in "$taken"/guide/*/*.png; do
	name=${picture#"$taken"/guide/}
	pngquant --force --strip --nofs --speed 1 --output "doc/images/${name#en/}" 64 "$picture"
done
