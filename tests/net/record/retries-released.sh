#!/usr/bin/env bash
# A file that a released version imported is still a repeat, with and without ids of its own.
# area: record
# cost: light sanitized
# releases: each
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
need_released

# Fields that later versions normalise, shorten, encode or keep private.
jq -c '{serial: "5cg 000001", maker: "Hewlett-Packard", date: "2026-03-02", commune: "31254"} + .' \
	>"$WORK/plain.jsonl" <<'END'
{"kind": "received", "origin": "external", "donor_type": "individual", "origin_commune": "31254",
 "lot": "don Kowalczyk"}
{"kind": "identified", "device_type": "laptop", "brand": "Hewlett-Packard", "operator": "jd",
 "model": "EliteBook Kowalczyk", "medium": {"serial": "S4EUNX0M715", "type": "ssd"}}
{"kind": "data_erased", "medium": {"serial": "S4EUNX0M715", "type": "ssd"}, "level": "purge",
 "technique": "block_erase", "tool": "wipomatic", "verification": "full", "result": "success",
 "date": "2026-03-03T10:04:11+01:00"}
{"kind": "made_available", "mode": "donation", "recipient_type": "final_user",
 "public": "low_income", "department": "31", "date": "2026-03-04T23:30:00-04:00"}
END
jq -c '. + {id: ("0123456789abcdef0123456789abcde" + (input_line_number | tostring))}' \
	"$WORK/plain.jsonl" >"$WORK/ids.jsonl"

make_authority
for programs in "${released[@]}"; do
	node=shop-$(basename "${programs%/bin}")
	say "from $node"
	make_node workshop "$node" --commune 31555
	older "$node"
	BIN=$programs start "$node"
	# This version refuses the lot as a possible name, unless it has seen that lot in a log.
	[ "$programs" != "${release[0.3.0-early]:-}" ] ||
		BIN=$programs exits 0 trac "$node" people --role "don Kowalczyk"
	BIN=$programs exits 0 trac "$node" import "$WORK/plain.jsonl"
	BIN=$programs exits 0 trac "$node" import "$WORK/ids.jsonl"
	# The new trac runs before tracd is restarted.
	assert_json '.repeated == 4' trac "$node" record --json - <"$WORK/ids.jsonl"
	stop "$node"
	start "$node"
	exits 0 trac "$node" import "$WORK/plain.jsonl" "$WORK/ids.jsonl"
	assert_json '.repeated == 4' trac "$node" record --json - <"$WORK/ids.jsonl"
	field_is "$node" own_size 8 || fail "$(field "$node" own_size) events instead of 8"
	refused 65 "differs in result" trac "$node" record - < <(sed s/success/failure/ "$WORK/ids.jsonl")
	stop "$node"
done
