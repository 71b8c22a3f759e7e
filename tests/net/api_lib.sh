# shellcheck shell=bash
# For tests of trac api. Source it after tests/net/lib.sh.

PYTHONPATH+=:$PWD/tests/net/api

# start_api NAME [OPTION...]: starts trac api, by default on loopback, and sets $API to its URL.
# The array API_RUNNER may hold a command that runs it.
API_RUNNER=()
start_api() {
	local name=$1
	shift
	[ $# -gt 0 ] || set -- --listen 127.0.0.1:0
	rm -f "$WORK/$name.api"
	"${API_RUNNER[@]}" "$BIN/trac" --home "$WORK/$name" api --json "$@" \
		>"$WORK/$name.api" 2>>"$WORK/$name/api.log" &
	API_PID=$!
	PIDS+=("$API_PID")
	wait_for 10 "trac api listens" test -s "$WORK/$name.api"
	API=$(jq -r .url "$WORK/$name.api")
	export API API_PID
}
stop_api() {
	kill "$API_PID"
	wait "$API_PID" || fail "trac api did not stop cleanly"
}

# new_token NODE NAME SCOPES: prints the secret
new_token() { trac "$1" token add "$2" --scope "$3" --json | jq -r .token; }

# api_python NODE SCRIPT [ARGUMENT...]: runs a script that uses tests/net/api/client.py
api_python() { TRAC=$BIN/trac TRAC_HOME=$WORK/$1 /usr/bin/python3 "${@:2}"; }

# curl_answers STATUS METHOD PATH [CURL-ARGUMENT...]: the request must get that status. The body is
# in $WORK/out, and is kept for validate_responses.
curl_answers() {
	local got saved
	mkdir -p "$WORK/responses"
	saved=$(mktemp "$WORK/responses/XXXXXX")
	got=$(curl -sS -o "$WORK/out" -w '%{http_code} %{content_type}' -X "$2" "${@:4}" "$API$3")
	[ "${got%% *}" = "$1" ] || fail "$2 $3: $got, not $1: $(cat "$WORK/out")"
	printf '%s %s %s\n' "$2" "$3" "$got" | cat - "$WORK/out" >"$saved"
}
# validate_responses: checks those responses against the OpenAPI document, which is one of them
validate_responses() {
	/usr/bin/python3 tests/net/api/client.py "$WORK"/responses/* ||
		fail "a response contradicts the OpenAPI document"
}

check_api_log() {
	if grep -E 'trac_[0-9a-f]{32}|process of a connection' "$WORK"/*/api.log; then
		fail "a token is in the log, or a connection has crashed"
	fi
}
