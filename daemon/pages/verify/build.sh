#!/bin/sh
# Writes the page as one file, with its style and scripts in it.
# usage: build.sh COMMON-STYLESHEET >FILE
set -eu
common=$(realpath "$1")
cd "$(dirname "$0")"
sed -n '/^@style$/q; p' page.html
cat "$common" style.css
sed -n '/^@style$/,/^@script$/{ /^@/!p; }' page.html
cat words.js bytes.js message.js tree.js note.js member.js registry.js fork.js bundle.js \
	attestation.js findings.js document.js page.js
sed -n '/^@script$/,$ { /^@/!p; }' page.html
