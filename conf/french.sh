#!/bin/bash
# Lists every message that people read, as a template for translators (.pot), from the source.
# usage: french.sh [ROOT] >trac.pot
set -eu
cd "${1:-$(dirname "$0")/..}"
export LC_ALL=C.UTF-8
expanded=$(mktemp -d)
trap 'rm -rf "$expanded"' EXIT

# Texts that stand behind a name are written out: xgettext knows no macros. A name means what the
# file itself says, or else a header.
# shellcheck disable=SC2016  # the dollars are awk's
expand='
/^#define [A-Z_]+ "[^"]*"$/ {
	name = $2; text = $0; sub(/^[^"]*/, "", text)
	if (FILENAME ~ /\.h$/) header[name] = text; else own[FILENAME, name] = text
}
FNR == 1 && FILENAME ~ /\.c$/ { file = FILENAME; out = to "/" file; pass[file]++ }
pass[file] == 2 && FILENAME == file {
	line = $0
	while (match(line, /(" [A-Z_]+)|([A-Z_]+ ")/)) {
		word = substr(line, RSTART, RLENGTH); name = word; gsub(/[" ]/, "", name)
		text = (file, name) in own ? own[file, name] : name in header ? header[name] : name
		sub(name, text, word)
		printf "%s%s", substr(line, 1, RSTART - 1), word > out
		line = substr(line, RSTART + RLENGTH)
	}
	print line > out
}'
find proto store daemon cli -type d -exec mkdir -p "$expanded/{}" \;
mapfile -t headers < <(find proto store daemon cli -name '*.h' | sort)
cp --parents "${headers[@]}" "$expanded"
mapfile -t sources < <(find proto store daemon cli -name '*.c' | sort)
awk -v to="$expanded" "$expand" "${headers[@]}" "${sources[@]}" "${sources[@]}"

cd "$expanded"
extract() {
	xgettext --output=- --from-code=UTF-8 --language=C --no-location --package-name=tracd "$@"
}
{
	extract -k -k_ -kN_ -kngettext:1,2 -kdngettext:2,3 -kfault_set:3 -kfault_prefix:2 \
		-kFAULT_WORDS -kfolder_fault:3 -kstick_fault:3 -knot_ours:2 \
		-kalert_raise_text:3 -kalert_incident_text:2 "${sources[@]}"
	extract -k -kN_ -kFAULT_WORDS "${headers[@]}" | sed '1,/^$/d'
	# tables of sentences without marks
	[ ! -f daemon/common/why.c ] || extract -a daemon/common/why.c | sed '1,/^$/d'
	# reasons that other messages quote
	extract -a proto/event/text.c proto/event/personal.c proto/event/check_kind.c \
		daemon/record/clock_rule.c cli/core/output/csv.c 2>/dev/null |
		msggrep --msgid -e ' .* ' | sed '1,/^$/d'
	extract -k -kX:3 proto/base/fault.h | sed '1,/^$/d'
} | sed 's/%1\([a-z]\)/%\1/g' |   # the mark of the vocabulary: proto/base/template.h
	sed 's/%<PRIu64>/%lu/g; s/%<PRId64>/%ld/g; s/=CHARSET/=UTF-8/' | msguniq --no-location
