#!/usr/bin/env bash
# For each kind of pending answer: tracd answers the next client after one has disconnected, and
# stops cleanly while such an answer is pending. The sanitizers find what is leaked or freed early.
# area: server
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/server/brakes.bash

# abandon NODE KIND ARGUMENT...: starts the node, and runs abandoned.py, which also stops it
abandon() {
	say "${*:1:3}"
	start_with_brakes "$1"
	[ "$1" != alpha ] || await_hub alpha
	as_member tests/net/server/abandoned.py "$@"
	await_exit "$1"
}

# A workshop limits its scope when it reaches two hubs. Afterwards, the authority is its only hub.
make_authority
start_hubs lille nantes
make_node workshop beta
make_node workshop alpha --commune 31555
start alpha
receive_laptop alpha
wait_for 60 "the authority has the event" shows authority 5CG8123ABC
wait_for 60 "alpha stores only its own scope" field_is alpha scope own
for node in alpha lille nantes; do stop $node; done

for request in small-lookup large-lookup long-list search attestation indicators; do
	abandon alpha hubs "$request"
done
abandon alpha worker large-lookup
for request in signature event; do abandon alpha clock "$request"; done

stop authority
for request in large-lookup indicators; do abandon authority worker "$request"; done
abandon authority snapshot
for request in large-lookup attestation indicators; do
	abandon authority member "$request" "$JOIN"
done
abandon authority batch
check_all
