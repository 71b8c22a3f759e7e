# Updates the generated texts that are kept in the repository.

# Adds new messages to the French catalogue, removes unused ones, and sorts it.
french:
	@conf/french.sh >$(BUILD)/trac.pot
	@msgmerge --quiet --no-fuzzy-matching --no-location -o $(BUILD)/fr.po \
		cli/fr.po $(BUILD)/trac.pot
	@msgattrib --no-obsolete --sort-output $(BUILD)/fr.po | \
		sed '/^"POT-Creation-Date/d; /^"Report-Msgid/d' >cli/fr.po
	@msgfmt --check --statistics -o /dev/null cli/fr.po

# Also regenerates the manual pages, the reference pages and the sample settings.
texts: all
	@conf/texts.py $(BUILD)/bin
	@$(MAKE) --no-print-directory french

.PHONY: french texts
