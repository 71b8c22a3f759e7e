# The scripts of trac web, compiled in: no file has to be found at run time.
WEB = $(BUILD)/gen/cli/web/script.c $(BUILD)/gen/cli/web/early.c
$(BUILD)/gen/cli/web/script.c: $(filter-out cli/web/early.js,$(sort $(wildcard cli/web/*.js)))
$(BUILD)/gen/cli/web/early.c: cli/web/early.js
$(WEB):
	@mkdir -p $(@D)
	$(call tell,DATA,$(notdir $@))
	$(Q){ echo 'const char web_$(basename $(@F))[] ='; \
		sed 's/[\\"]/\\&/g; s/.*/"&\\n"/' $^; echo ';'; } > $@
$(BUILD)/libcli.a: $(WEB:$(BUILD)/gen/%.c=$(BUILD)/obj/gen/%.o)
