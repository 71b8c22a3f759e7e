# The handwritten parts of the OpenAPI document, compiled in as one JSON array.
API_PARTS = $(BUILD)/gen/cli/workshop/api/parts.c
$(API_PARTS): $(sort $(wildcard cli/workshop/api/*.json))
	@mkdir -p $(@D)
	$(call tell,DATA,cli/workshop/api)
	$(Q){ echo 'const char api_openapi_parts[] = "[{}"'; \
		for file in $^; do echo '","'; sed 's/^\s*//; s/[\\"]/\\&/g; s/.*/"&"/' $$file; done; \
		echo '"]";'; } > $@
$(BUILD)/libcli.a: $(API_PARTS:$(BUILD)/gen/%.c=$(BUILD)/obj/gen/%.o)

# The script that GET /shredos.sh returns.
$(BUILD)/gen/cli/workshop/api/shredos.c: cli/workshop/api/shredos.sh
	@mkdir -p $(@D)
	$(call tell,DATA,$<)
	$(Q){ echo 'const char api_shredos_script[] ='; \
		sed 's/[\\"]/\\&/g; s/.*/"&\\n"/' $<; echo ';'; } > $@
$(BUILD)/libcli.a: $(BUILD)/obj/gen/cli/workshop/api/shredos.o
