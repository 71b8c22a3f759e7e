#!/usr/bin/env bash
# Replaces the screenshots in doc/images with those of the day that day.mjs plays. Needs pngquant.
set -euo pipefail
cd "$(dirname "$0")/../.."
taken=$(mktemp -d)
trap 'rm -rf "$taken"' EXIT

KEEP=$taken tests/net/t95-web.sh day
for picture in "$taken"/guide/*/*.png; do
	name=${picture#"$taken"/guide/}
	pngquant --force --strip --nofs --speed 1 --output "doc/images/${name#en/}" 64 "$picture"
done
