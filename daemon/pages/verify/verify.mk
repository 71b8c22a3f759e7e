# The page /verify as one file, and as bytes in libpages.a, because tracd-http may open no file.
VERIFY = daemon/pages/verify
COMMON_STYLE = $(BUILD)/gen/daemon/pages/assets/whole.css
$(BUILD)/verify.html: $(VERIFY)/build.sh $(COMMON_STYLE) \
		$(wildcard $(addprefix $(VERIFY)/,*.js *.html *.css))
	@mkdir -p $(@D)
	$(call tell,PAGE,$(VERIFY))
	$(Q)$< $(COMMON_STYLE) >$@
$(BUILD)/gen/$(VERIFY)/page.c: $(BUILD)/verify.html
	@mkdir -p $(@D)
	$(Q){ echo 'const unsigned char pages_verify_html[] = {'; \
		od -An -v -tu1 $< | sed 's/[0-9][0-9]*/&,/g'; \
		echo '};'; \
		echo 'const unsigned pages_verify_html_len = sizeof pages_verify_html;'; } >$@
$(BUILD)/libpages.a: $(BUILD)/obj/gen/$(VERIFY)/page.o
