#!/usr/bin/env bash
# For a certificate, a workshop downloads no entry that it stores, and other entries only once.
# DEVICES=5000 LINE='2000 40' runs the same at full size.
# area: query
# cost: heavy
. "$(dirname "$0")/../begin.bash"
. tests/net/query/donor.bash
confirming not_arrived
DEVICES=${DEVICES:-1000}

make_network alpha beta
record_devices alpha 5CG "$DEVICES"
replicated alpha
set_line "${LINE:-10000000 0}"

certify alpha "$DEVICES"
((BYTES <= 200 * DEVICES)) || fail "alpha downloaded its own entries"
trac alpha verify "$PDF" --authority "$VKEY" >/dev/null

certify beta "$DEVICES"
entries=$(python3 -B - "${PDF%.pdf}.bundle" <<'END'
import os, sys
os.environ['NETWORK'] = ''
from member import read_fields
print(sum(len(dict(read_fields(entry))[2])
          for number, log in read_fields(open(sys.argv[1], 'rb').read()) if number == 4
          for kind, entry in read_fields(log) if kind == 3))
END
)
say "the entries have $entries bytes"
((BYTES <= entries * 3 / 2)) || fail "beta downloaded entries twice"
nobody_is_accused

assert_json '.attestation.state == "complete"' trac nobody verify "$PDF" --authority "$VKEY" --json
