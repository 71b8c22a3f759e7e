#!/bin/bash
# Every message that people read has a French text in cli/fr.po. French texts have a no-break
# space before : ; ! and ? and one kind of it and of the apostrophe, so that they can be searched.
# usage: french.sh [ROOT]
here=$(cd "$(dirname "$0")/../.." && pwd)
. "$(dirname "$0")/lib.sh"
need xgettext
export LC_ALL=C.UTF-8

po=cli/fr.po
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

"$here/conf/french.sh" "$PWD" >"$work/trac.pot"
# msgfmt leaves out what is marked fuzzy, too
msgattrib --no-fuzzy "$po" -o "$work/sure.po"
msgmerge --quiet --no-fuzzy-matching "$work/sure.po" "$work/trac.pot" -o "$work/fr.po"
while read -r message; do
	tell "$po" "no French for $message: run  make french  and translate it"
done < <(msgattrib --untranslated --no-obsolete --no-wrap "$work/fr.po" |
	awk '/^$/ { n++ } n > 0 && /^msgid/ { sub(/^msgid /, ""); print substr($0, 1, 90) }')

# In the order of the source, a moved file would change thousands of lines.
cmp -s <(msgattrib --no-wrap "$po") <(msgattrib --no-wrap --sort-output "$po") ||
	tell "$po" "the messages are not sorted: run  make french"

# in translations only, and not in commands, times or addresses
while read -r line; do
	tell "$po" "a plain space where French has a no-break space: $line"
done < <(msgattrib --no-obsolete --no-wrap "$po" | awk '
	/^msgid/ { is_french = 0 } /^msgstr/ { is_french = 1 }
	is_french && /[^ "] [:;!?]( |\\n|"$)/ { print substr($0, 1, 90) }')

# the PDF alone sets the apostrophe of print
while IFS=: read -r file line _; do
	tell "$file:$line" "write ' and the no-break space U+00A0"
done < <(grep -rnHe $'\xe2\x80\x99' -e $'\xe2\x80\xaf' --include='*.[ch]' --include='*.js' \
	--include='*.html' --include='*.po' cli daemon)
verdict
