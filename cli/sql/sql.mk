# tracd-sql, and the SQL that it has inside.
SQL_TEXTS = $(BUILD)/gen/cli/sql/texts.c
$(SQL_TEXTS): $(sort $(wildcard cli/sql/*.sql))
	@mkdir -p $(@D)
	$(call tell,DATA,cli/sql)
	$(Q)for file in $^; do \
		echo "const char sql_$$(basename $$file .sql)[] ="; \
		sed 's/[\\"]/\\&/g; s/.*/"&\\n"/' $$file; echo ';'; \
	done > $@
$(BUILD)/bin/tracd-sql: $(call obj,$(sql_SRC)) $(SQL_TEXTS:$(BUILD)/gen/%.c=$(BUILD)/obj/gen/%.o) \
		$(CLI_A)
	@mkdir -p $(@D)
	$(call tell,LINK,$@)
	$(Q)$(CC) $(LDFLAGS) -o $@ $^ $(call libs,libpq jansson libconfuse) $(STORE_L)
