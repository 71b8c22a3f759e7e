#!/usr/bin/env bash
# The vectors in tests/vectors/tlog that every clone tests are exactly what Go's library produces.
# area: verify
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

if ! installed go || [ ! -d /usr/share/gocode/src/golang.org/x/mod ]; then
	say "missing: golang-go and golang-golang-x-mod-dev"
	exit 0
fi
cache=${XDG_CACHE_HOME:-$HOME/.cache}/tracd/go
HOME=$WORK GO111MODULE=off GOPATH=/usr/share/gocode GOCACHE=$cache GOFLAGS=-p=2 \
	exits 0 go run tests/judge/vectors/main.go "$WORK/vectors"
for name in go-log go-log.vkey go-proofs.json; do
	diff -r "$WORK/vectors/$name" "tests/vectors/tlog/$name" || fail "$name differs"
done
