#!/usr/bin/env bash
# doc/reference.md lists exactly the metrics that /metrics serves, each with its type.
# area: server
# cost: light
. "$(dirname "$0")/../begin.bash"

make_authority
start_hubs lille
make_node workshop alpha --http 127.0.0.1:0
start alpha
metrics() { curl -sf "http://127.0.0.1:$(field alpha http_port)/metrics"; }

# Two metrics are absent until they are known. make_node has noted a backup, and the clock is
# measured on connection.
wait_for 20 "alpha is connected to the authority and the hub" field_is alpha links 2
receive alpha 5CG0000001
wait_for 20 "the clock is measured" prints '^tracd_clock_ahead_seconds ' metrics

# A node without a copy in PostgreSQL omits its age, which alert-rules.sh checks.
{ metrics && echo '# TYPE tracd_sql_age_seconds gauge'; } | sed -n 's/^# TYPE //p' |
	sort >"$WORK/served"
# shellcheck disable=SC2016  # backquotes of Markdown
sed -En 's/^\| `(tracd_[a-z_]+)` \| (gauge|counter) \|.*/\1 \2/p' doc/reference.md |
	sort >"$WORK/documented"
diff "$WORK/served" "$WORK/documented" >&2 || fail "/metrics (<) and doc/reference.md (>) differ"
check_all
