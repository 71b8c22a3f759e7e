# Installs the programs, and builds the packages and the downloads of a release.

packages:
	@$(PACKAGES) $(BUILD_PACKAGES)
packages-check:
	@$(PACKAGES) $(BUILD_PACKAGES) $(CHECK_PACKAGES)
packages-check-all:
	@$(PACKAGES) $(BUILD_PACKAGES) $(CHECK_ALL_PACKAGES)
packages-deb:
	@$(PACKAGES) $(BUILD_PACKAGES) $(DEB_PACKAGES)
packages-bench:
	@$(PACKAGES) $(BUILD_PACKAGES) $(BENCH_PACKAGES)

TEMPLATES = $(wildcard conf/data/export/*)
UNITS = $(filter-out $(if $(SQL),,%/tracd-sql.service) \
	$(if $(CORE),$(addprefix systemd/tracd-,api.% inbox.% publish.%)), \
	$(wildcard systemd/*.service systemd/*.timer))
POLICY = /usr/share/polkit-1/actions/org.tracd.admin.policy
# The directories of the manual, the deepest first. They keep their layout, so that links work.
MANUAL = $(filter-out doc/man,$(shell find doc -depth -type d))
# installed files and their folders; those of systemd and polkit do not depend on PREFIX
define laid
	$(call put,755,$(PREFIX)/bin,$(BUILD)/bin/trac)
	$(call put,755,$(PREFIX)/sbin,$(BUILD)/bin/tracd $(BUILD)/bin/tracd-run)
	$(call put,755,$(PREFIX)/libexec/tracd,$(HELPERS))
	$(call put,644,$(PREFIX)/share/locale/fr/LC_MESSAGES,$(FRENCH))
	$(call put,644,$(PREFIX)/share/doc/tracd,README.md LICENSE)
	$(call put,644,$(PREFIX)/share/doc/tracd/tests,tests/README.md)
	$(call put,644,$(PREFIX)/share/doc/tracd/tests/loops,tests/loops/README.md)
	$(foreach d,$(MANUAL), \
		$(call put,644,$(PREFIX)/share/doc/tracd/$(d),$(wildcard $(d)/*.*)) &&) :
	$(call put,644,$(PREFIX)/share/doc/tracd/examples,conf/tracd.conf.sample doc/dashboard.sql \
		conf/prometheus/tracd.rules.yml)
	$(call put,644,$(PREFIX)/share/tracd,conf/ateliers.csv conf/communes.txt)
	$(call put,644,$(PREFIX)/share/bash-completion/completions,conf/completion/trac.bash)
	$(call put,644,$(PREFIX)/share/zsh/vendor-completions,conf/completion/_trac)
	$(call put,644,$(PREFIX)/share/fish/vendor_completions.d,conf/completion/trac.fish)
	$(call put,644,$(PREFIX)/share/man/man1,doc/man/trac.1)
	$(call put,644,$(PREFIX)/share/man/man5,doc/man/tracd.conf.5)
	$(call put,644,$(PREFIX)/share/man/man8,doc/man/tracd.8)
	$(call put,644,/usr/lib/systemd/system,$(UNITS))
	$(call put,644,/usr/lib/sysusers.d,systemd/sysusers.d/tracd.conf)
	$(call put,644,/usr/lib/tmpfiles.d,systemd/tmpfiles.d/tracd.conf)
	$(if $(CORE),,$(laid_for_workshop))
endef
define laid_for_workshop
	$(call put,644,$(PREFIX)/share/tracd/export,$(TEMPLATES))
	$(call put,644,$(PREFIX)/share/applications,conf/desktop/trac-web.desktop)
	$(call put,644,$(PREFIX)/share/icons/hicolor/scalable/apps,conf/desktop/trac-web.svg)
	$(call put,644,$(dir $(POLICY)),conf/desktop/$(notdir $(POLICY)))
endef

install: put = install -D -m $(1) -t "$(DESTDIR)"$(2) $(3)
install: all
	$(laid)
	cd "$(DESTDIR)/usr/lib/systemd/system" && \
		sed -i 's,=/usr/\(s*bin/trac\|libexec/tracd/\),=$(PREFIX)/\1,' $(notdir $(UNITS))
ifndef CORE
	sed -i 's,>/usr/libexec/,>$(PREFIX)/libexec/,' "$(DESTDIR)"$(POLICY)
endif

uninstall: put = rm -f $(addprefix "$(DESTDIR)"$(2)/,$(notdir $(3)))
uninstall:
	$(laid)
	-rmdir --ignore-fail-on-non-empty \
		$(addprefix "$(DESTDIR)"$(PREFIX)/,libexec/tracd share/tracd/export share/tracd \
			$(addprefix share/doc/tracd/,$(MANUAL) examples \
				tests/loops tests) \
			share/doc/tracd)

# The time of the commit, so that apt takes packages of a newer commit for newer. Those of a version
# that the changelog calls UNRELEASED sort below its release.
EARLY := $(findstring UNRELEASED,$(shell head -n 1 conf/debian/changelog))
STAMP = $(shell TZ=UTC git -c safe.directory='*' log -1 --format=%cd \
	--date='format-local:$(if $(EARLY),~,+)%Y%m%d%H%M%S' 2>/dev/null)
# the next release of Debian takes its own packages for newer
FOR = $(shell . /etc/os-release && echo "~deb$${VERSION_ID}u1")
# the source tree as Debian's tools expect it, with debian/ at the top; what is in BUILD already is
# packed as it is, and the rest is compiled there with Debian's flags
DEB = $(BUILD)/deb/tracd
deb: packages-deb
	@rm -rf $(BUILD)/deb && mkdir -p $(DEB)
	@cp -rp Makefile LICENSE README.md cli conf daemon doc proto store systemd tests $(DEB)
	@cp -r conf/debian $(DEB)
	@sed -i '1s/) [A-Za-z]*/$(STAMP)$(FOR)) unstable/' $(DEB)/debian/changelog
	@ln -s ../.. $(DEB)/build
	@cd $(DEB) && env -u MAKEFLAGS -u BUILD GCC='$(GCC)' \
		DEB_BUILD_OPTIONS=noautodbgsym dpkg-buildpackage --build=binary --no-sign \
		--no-pre-clean $(ARCH:%=--host-arch=%) \
		$(if $(filter-out file,$(origin ICONS) $(origin FONT)),--no-check-builddeps)
	@rm -r $(DEB)
	@ls $(BUILD)/deb/*.deb
install-deb: deb
	@$(PACKAGES) $(RUNTIME_PACKAGES) "$$(realpath $(BUILD))"/deb/*.deb
	@echo "tracd is installed. To set up a workshop, run: sudo trac init"

dist: deb
	@$(PACKAGES) $(DIST_PACKAGES)
	@rm -rf $(BUILD)/dist && mkdir $(BUILD)/dist
	@cp $(BUILD)/deb/*.deb $(BUILD)/dist
	@conf/archive.sh $(BUILD)/dist
	@cd $(BUILD)/dist && sha256sum * >SHA256SUMS
	@ls -d $(BUILD)/dist/*

# A release has its number alone.
REPO ?= $(BUILD)/repo
repo:
	@$(PACKAGES) $(REPO_PACKAGES)
	@VERSION='$(VERSION)' STAMP='$(if $(EARLY),$(STAMP))' \
		conf/repo/run.sh $(BUILD) $(REPO) $(SUITE)

.PHONY: packages packages-check packages-check-all packages-deb packages-bench
.PHONY: install uninstall deb install-deb dist repo
