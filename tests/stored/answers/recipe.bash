# shellcheck shell=bash
# Imported lists of a workshop, with the stored answers to their questions.
# releases: 1.3.0 1.4.0

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
python3 -B tests/net/import/answers.py "$BIN/trac" "$WORK/shop" "$WORK" "before-$VERSION"
