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

WITH_ASSETS = $(BUILD)/obj/daemon/pages/assets.o check-clang lint
$(WITH_ASSETS): $(BUILD)/gen/$(ASSETS)/whole.css $(FONT)
$(WITH_ASSETS): CPPFLAGS += -DASSET_FONT='"$(FONT)"'
