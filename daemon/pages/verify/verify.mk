# The page /verify as one file, and as bytes in libpages.a, because tracd-http may open no file.
VERIFY = daemon/pages/verify
COMMON_STYLE = $(BUILD)/gen/daemon/pages/assets/whole.css
$(BUILD)/verify.html: $(VERIFY)/build.sh $(COMMON_STYLE) \
		$(wildcard $(addprefix $(VERIFY)/,*.js *.html *.css))
	@mkdir -p $(@D)
	$(call tell,PAGE,$(VERIFY))
	$(Q)$< $(COMMON_STYLE) >$@
$(BUILD)/obj/daemon/pages/verify_page.o check-clang lint: $(BUILD)/verify.html
