# The checks of the source read files only, except check-modules. check-style takes seconds.
check-style:
	@tests/check/includes.sh
	@tests/check/subsystems.sh
	@tests/check/style.sh
	@tests/check/docs.sh
	@tests/check/areas.sh
	@tests/check/redefined.sh
	@tests/check/french.sh
check-shell:
	@SINCE='$(SINCE)' tests/check/shell.sh
check-self:
	@tests/check/self-test.sh
	@tests/check/packages.sh
	@tests/check/runner.sh
	@tests/check/picker.py
check-portability:
	@tests/check/portability.sh
# These are minimum counts, which a move of files could lower without any other error.
check-selections:
	@test "$$(grep -lE '^# cost:.* sanitized' tests/net/*/*.sh | wc -l)" -ge 81 || \
		{ echo "fewer than 81 network tests run under the sanitizers" >&2; exit 1; }
	@test "$$(grep -lE '^#include "daemon/([a-z]+)/(\1|internal)\.h"' $(UNIT_SRC) | \
		xargs grep -LE '"daemon/(gossip|replica|net|http|pages)/' | wc -l)" -ge 8 || \
		{ echo "fewer than 8 subsystems have a unit test" >&2; exit 1; }
	@grep -rq '<czmq\.h>' daemon/net || { echo "tracd-net must use czmq" >&2; exit 1; }
check-modules: all
	@tests/check/modules.py $(BUILD)
check-source: check-modules check-style check-shell check-self check-selections check-portability

# Linters, for the files that tests/check/lint-exempt.txt does not list. clang-tidy needs the
# generated headers. With SINCE=COMMIT, this and check-shell read only the files that differ.
lint: $(GEN_H)
	@SINCE='$(SINCE)' tests/check/lint.sh . $(CPPFLAGS)

# These checks need a build: the generated texts, the symbols of the pure layers, and an installed
# tree that systemd accepts.
check-texts: all
	@conf/texts.py --check $(BUILD)/bin
check-tree: all check-texts
	@tests/check/stale-texts.sh $(BUILD)
	@tests/check/pure.sh $(BUILD)
	@MAKE=$(MAKE) tests/check/systemd.sh $(BUILD)
	@MAKE=$(MAKE) tests/check/install.sh $(BUILD)

# Tests the packages on booted machines of each release, and the container; needs root or sudo.
SUITE ?= bookworm trixie
check-installed: SUITE += container
check-installed:
	@$(PACKAGES) $(INSTALLED_PACKAGES)
	@STAMP='$(STAMP)' tests/installed/run.sh $(BUILD) $(SUITE)

.PHONY: check-source check-style check-shell check-self check-tree check-installed \
	check-selections check-modules check-portability check-texts lint
