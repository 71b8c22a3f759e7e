# The papers for a data-protection officer, compiled in.
PRIVACY = $(BUILD)/gen/cli/core/privacy/papers.c
$(PRIVACY): $(sort $(wildcard cli/core/privacy/*.html))
	@mkdir -p $(@D)
	$(call tell,DATA,$(notdir $@))
	$(Q)for paper in $^; do \
		echo "const char privacy_$$(basename $$paper .html)[] ="; \
		sed 's/[\\"]/\\&/g; s/.*/"&\\n"/' $$paper; echo ';'; done > $@
$(BUILD)/libcli.a $(BUILD)/libtrac.a: $(PRIVACY:$(BUILD)/gen/%.c=$(BUILD)/obj/gen/%.o)
