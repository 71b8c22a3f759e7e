# The schema of the private database, as a C string.
$(BUILD)/gen/store/private/schema.c: store/private/schema.sql
	@mkdir -p $(@D)
	$(call tell,DATA,$<)
	$(Q)sed 's/[\\"]/\\&/g; s/.*/"&\\n"/; 1i const char private_schema[] =' $< > $@
	$(Q)echo ';' >> $@
