# The CPU time of everyday commands and pages in large workshops. WORKSHOP_ROWS selects rows by a
# regular expression. With WORKSHOP_KEEP=DIRECTORY, the filled homes are kept there and reused.
WORKSHOP_SIZES ?= 3000 30000 300000
bench-workshop: all
	@tests/bench/workshop.py $(BUILD) --sizes $(WORKSHOP_SIZES) --rows '$(WORKSHOP_ROWS)' \
		--keep '$(WORKSHOP_KEEP)'

.PHONY: bench-workshop
