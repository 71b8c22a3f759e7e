# The scripts of trac web, compiled in: no file has to be found at run time.
WEB = $(BUILD)/gen/cli/workshop/web/script.c $(BUILD)/gen/cli/workshop/web/early.c
# They are joined in the order of their names, whatever their directory.
WEB_FILES = $(wildcard cli/workshop/app/*.js cli/workshop/web/*.js)
WEB_JS = $(filter-out early.js,$(sort $(notdir $(WEB_FILES))))
$(BUILD)/gen/cli/workshop/web/script.c: $(foreach f,$(WEB_JS),$(filter %/$(f),$(WEB_FILES)))
$(BUILD)/gen/cli/workshop/web/early.c: cli/workshop/web/early.js
$(WEB):
	@mkdir -p $(@D)
	$(call tell,DATA,$(notdir $@))
	$(Q){ echo 'const char web_$(basename $(@F))[] ='; \
		sed 's/[\\"]/\\&/g; s/.*/"&\\n"/' $^; echo ';'; } > $@
$(BUILD)/libcli.a: $(WEB:$(BUILD)/gen/%.c=$(BUILD)/obj/gen/%.o)
