# The scripts of trac web, joined in the order of their names, whatever their directory.
WEB_SCRIPT = $(BUILD)/gen/cli/workshop/web/script.js
WEB_FILES = $(wildcard cli/workshop/app/*.js cli/workshop/web/*.js)
WEB_JS = $(filter-out early.js,$(sort $(notdir $(WEB_FILES))))
$(WEB_SCRIPT): $(foreach f,$(WEB_JS),$(filter %/$(f),$(WEB_FILES)))
	@mkdir -p $(@D)
	$(call tell,DATA,$(notdir $@))
	$(Q)cat $^ >$@
$(BUILD)/obj/cli/workshop/app/pages.o check-clang lint: $(WEB_SCRIPT)
