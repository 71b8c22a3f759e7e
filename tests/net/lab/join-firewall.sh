#!/usr/bin/env bash
# trac join tries every address of a name, and works behind a firewall that allows only port 443 if
# the server is set up as doc/network.md describes.
# area: lab
# cost: waiting
. "$(dirname "$0")/../begin.bash"
tests/lab/run.sh tests/net/lab/join_firewall.py
