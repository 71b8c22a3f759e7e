#!/bin/bash
# Changes one source of each generated text in a copy of the tree. The check must report them all.
# usage: stale-texts.sh BUILD
set -eu
bin=$(realpath "$1/bin")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp -r cli conf daemon doc proto store "$work"
cd "$work"

# These programs print other help texts than the real ones.
mkdir bin
for program in trac tracd; do
	cat >bin/$program <<-END
		#!/bin/sh
		"$bin/$program" "\$@" | sed -E 's/^#api_rate = .*/#api_rate = 7/
			s/^Stop tracd|^Costs before tax|do not print pro|data directory .def/X&/
			s/^## lost/&X/
			s/^(I01 +)Appareils/\\1Xappareils/'
	END
	chmod +x bin/$program
done
sed -i '/fresh\.log_level/d' daemon/runtime/runtime.c
sed -i 's/"locked", RISK/"locked", ERROR/' cli/core/recording/rules.c
sed -i 's/"tracd_links"/"tracd_new"/' daemon/server/status.c
sed -i 's|"/legal"|"/new"|' daemon/http/visits.c
sed -i 's|path = "/alarms"|path = "/new"|' cli/workshop/api/*.c
sed -i 's/view workshops /view new /' cli/sql/schema.sql
sed -i 's/define LINKS_MAX .*/define LINKS_MAX (7 * 1000)/' proto/base/limits.h
sed -i 's/\t18000\t/\t700\t/' conf/data/law.tsv

failed=0
! conf/texts.py --check bin >out 2>&1 || failed=1
while read -r pattern; do
	grep -q "$pattern" out || { echo "stale-texts: not reported: $pattern" >&2 && failed=1; }
done <<'END'
^+#api_rate = 7
^+.It Ic api_rate Li = 7
^+.It Ic log_level .* restart
^+Xdo not print
^+XStop tracd
^+Xdata directory
^+## lostX
^+| I30 .* XCosts
^+| I01 | Xappareils
^+| .locked. | error
^+| .tracd_new. | gauge
describe the HTTP path /new
remove the HTTP path /legal
^+.*GET /new
^+| .new. | The members
^+| Connections of one node | 7,000
^+| .price_cap_laptop. | 7 EUR
END
[ $failed = 0 ] || cat out >&2
exit $failed
