# The scripts of trac web, compiled in: no file has to be found at run time.
WEB = $(BUILD)/gen/cli/web/script.c $(BUILD)/gen/cli/web/early.c
# They are joined in the order of their names, whatever their directory.
WEB_JS = $(filter-out early.js,$(sort $(notdir $(wildcard cli/app/*.js cli/web/*.js))))
$(BUILD)/gen/cli/web/script.c: $(foreach f,$(WEB_JS),$(wildcard cli/app/$(f) cli/web/$(f)))
$(BUILD)/gen/cli/web/early.c: cli/web/early.js
$(WEB):
	@mkdir -p $(@D)
	$(call tell,DATA,$(notdir $@))
	$(Q){ echo 'const char web_$(basename $(@F))[] ='; \
		sed 's/[\\"]/\\&/g; s/.*/"&\\n"/' $^; echo ';'; } > $@
$(BUILD)/libcli.a: $(WEB:$(BUILD)/gen/%.c=$(BUILD)/obj/gen/%.o)
