# The stylesheet, logo and font of all pages, compiled in because tracd-http may open no file.
# The icons and the font are the system's: ICONS and FONT in the Makefile.
ASSETS = daemon/pages/assets
$(FONT): | $(BUILD)/machine
	@[ -e $@ ] || $(PACKAGES) --check fonts-inter-variable

$(BUILD)/gen/$(ASSETS)/icons.css: $(ASSETS)/icons.sh $(ASSETS)/style.css \
		$(wildcard $(foreach d,app web,cli/workshop/$(d)/*.[ch] cli/workshop/$(d)/*.js)) \
		$(wildcard daemon/pages/*.[ch] daemon/http/*.c) \
		daemon/pages/verify/page.html | $(BUILD)/machine
	@mkdir -p $(@D)
	$(Q)$< $(ICONS) $(filter-out $<,$^) >$@
$(BUILD)/gen/$(ASSETS)/whole.css: $(ASSETS)/style.css $(ASSETS)/hub.css \
		$(BUILD)/gen/$(ASSETS)/icons.css
	$(Q)cat $^ >$@

$(BUILD)/obj/daemon/pages/assets.o: $(BUILD)/gen/$(ASSETS)/whole.css $(ASSETS)/logo.svg $(FONT)
$(BUILD)/obj/daemon/pages/assets.o: CPPFLAGS += -DASSET_FONT='"$(FONT)"' \
	-DASSET_STYLE='"$(BUILD)/gen/$(ASSETS)/whole.css"'
# The labels of the assembler are local, so link-time optimization must not split this file.
$(BUILD)/obj/daemon/pages/assets.o: WARNINGS += -fno-lto
# ccache does not notice when a file that the assembler includes has changed.
$(BUILD)/obj/daemon/pages/assets.o: export CCACHE_DISABLE = 1
