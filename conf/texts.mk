# Updates the generated texts that are kept in the repository.

# Adds new messages to the French catalogue, removes unused ones, and sorts it.
french:
	@conf/french.sh >$(BUILD)/trac.pot
	@msgmerge --quiet --no-fuzzy-matching --no-location -o $(BUILD)/fr.po \
		cli/fr.po $(BUILD)/trac.pot
	@msgattrib --no-obsolete --sort-output $(BUILD)/fr.po | \
		sed '/^"POT-Creation-Date/d; /^"Report-Msgid/d' >cli/fr.po
	@msgfmt --check --statistics -o /dev/null cli/fr.po

# doc/vocabulary.md, generated from the tables that are used to validate events
vocabulary: all
	@LC_ALL=C $(BUILD)/bin/trac record --help all >doc/vocabulary.md
# the tables of indicators in the manual, generated from their definitions
INDICATOR_PAGES = doc/indicators.md doc/fr/indicators.md
indicators: all
	@for page in $(INDICATOR_PAGES); do \
		conf/indicator-table.sh $(BUILD)/bin/trac $$page >$(BUILD)/page.md && \
		cp $(BUILD)/page.md $$page || exit; done
# the verbs in doc/man/trac.1, from the tables by which trac reads its command line
man: all
	@LC_ALL=C $(BUILD)/bin/trac help --man | \
		sed -i -e '/^\.\\" from here/r /dev/stdin' -e '/^\.\\" from/,/^\.\\" to/{//!d}' doc/man/trac.1

.PHONY: french vocabulary indicators man
