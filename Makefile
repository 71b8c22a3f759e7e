# tracd: distributed traceability for refurbishing workshops.
#
#   make                build everything below build/; V=1 shows each command
#   make CORE=1         omit the application, the API, imports and documents; also for install
#   make demo           run a regional network; KEEP=1 leaves it running until make demo-stop
#   make check          run the quick tests, which need no server, browser or git history
#   make check AREA=privacy   run the network tests of one area of tests/areas.tsv
#   make check-all      run those, then the linters, the sanitizers and all other tests
#   make install-deb    build the Debian packages and install them
#   make install        install below PREFIX=/usr or DESTDIR; make uninstall removes the files
#   make deb            build the packages tracd and trac-cli, in build/deb
#   make dist           build the downloads of a release, in build/dist
#   make repo           build an apt repository for Debian 12 and 13
#   make clean          remove build/
#
# For developers (see doc/HACKING.md):
#   make lint           run clang-format, clang-tidy, flake8 and eslint
#   make check-installed   test the packages on booted machines of Debian 12 and 13
#   make coverage       measure which lines the tests execute; TESTS=REGEX selects tests
#   make fuzz           search for crashes with libFuzzer, for TIME=600 seconds
#   make loops          run the six loops of the study, and compare their indicators
#   make sim-long       run thousands of seeds of the simulated networks and workshops
#   make country        run 397 workshops and 13 hubs on this machine
#   make nemesis        check the laws of the network under random faults; needs root
#   make soak           inject kills, a full disk and failing writes, for 20 minutes
#   make soak-private   test the journal and the private database with faults and 300,000 devices
#   make bench          compare the performance with that of other databases
#   make bench-workshop measure pages and commands with up to 300,000 devices
#   make year           measure a hub with a year of events for France; needs 44 GB of disk
#   make screenshots    replace the pictures and the sample certificate in doc/
#   make french man vocabulary indicators   update the generated texts

# Layers are static libraries linked in the order of doc/HACKING.md; .may_include
# files say which headers a folder may include, and check-source enforces them.

BUILD ?= build
# ccache knows what was compiled before, here or in another clone, by the files that were read
CC = $(CCACHE)gcc
CCACHE := $(if $(shell command -v ccache),ccache )
export CCACHE_DEPEND = 1
PREFIX ?= /usr
VERSION := $(shell sed -n '1s/.*(\(.*\)).*/\1/p' conf/debian/changelog)

# prints one short line per file; V=1 shows the commands
ifndef V
Q = @
tell = @printf '  %-5s %s\n' $(1) $(2)
endif
JOBS = --jobs=$(shell nproc)
# This command builds its arguments with one line of progress.
QUIET_MAKE = +@V='$(V)' conf/build.sh $(MAKE) $(JOBS) --no-print-directory

include conf/packages.mk

# The defaults are Debian's paths. The icons and FONT are compiled in; PDF files use the two other
# fonts if they are installed. The file of Inter has different names in Debian 12 and 13.
ICONS ?= /usr/share/bootstrap-icons/svg
# A sub-make chooses between these paths again, because its parent may have installed the font.
DEBIAN_FONTS = $(addprefix /usr/share/fonts/truetype/inter-vf/Inter,-roman.var.ttf Variable.ttf)
ifeq ($(filter-out $(DEBIAN_FONTS),$(FONT)),)
FONT := $(firstword $(wildcard $(DEBIAN_FONTS)) $(lastword $(DEBIAN_FONTS)))
endif
LIBERATION_FONTS ?= /usr/share/fonts/truetype/liberation
DEJAVU_FONTS ?= /usr/share/fonts/truetype/dejavu
PKG_CONFIG ?= pkg-config
# Recent versions of protobuf-c provide only a plugin for protoc.
PROTOC ?= $(if $(shell command -v protoc-c),protoc-c,protoc)
# conf/packages.sh looks for these.
export ICONS FONT LIBERATION_FONTS PKG_CONFIG
PACKAGES = V='$(V)' CC='$(CC)' conf/packages.sh

libs = $(shell $(PKG_CONFIG) --libs $(1))
# The headers of all libraries that are present; their warnings are not ours.
LIBRARY_FLAGS := $(patsubst -I%,-isystem %,$(shell \
	for name in $$(awk '$$3 ~ /pkg-config|optional/ { print $$4 }' conf/packages.tsv); do \
		$(PKG_CONFIG) --cflags-only-I $$name; done 2>/dev/null))

WARNINGS = -Wall -Wextra -Wshadow -Wstrict-prototypes -Wmissing-prototypes \
	-Wswitch-enum -Wformat=2 -Wvla -Wundef -Wno-format-nonliteral $(WERROR)
STRICT = -Wconversion -Wno-sign-conversion
# The caller's flags, or the compiler itself, may already ask for a higher level.
FORTIFY := $(if $(shell $(CC) $(CPPFLAGS) $(CFLAGS) -O2 -dM -E - </dev/null 2>/dev/null | \
	grep -w _FORTIFY_SOURCE),,-D_FORTIFY_SOURCE=2)
OPTIMIZE = -O2 $(FORTIFY)
ifdef SANITIZE
OPTIMIZE = -O1 -g1 -fno-omit-frame-pointer -fsanitize=$(SANITIZE) -fno-sanitize-recover=all
LDFLAGS += -fsanitize=$(SANITIZE)
endif
ifdef COVERAGE
OPTIMIZE = -O0 --coverage -fprofile-update=atomic -DSANDBOX_SANITIZED
LDFLAGS += --coverage
endif
# reproducible builds: the output must not depend on the build folder
CPPFLAGS += -ffile-prefix-map="$$PWD"=. -D_GNU_SOURCE -I. -I$(BUILD)/gen $(LIBRARY_FLAGS) \
	-DTRAC_VERSION='"$(VERSION)"'
CFLAGS += -std=c11 -g $(OPTIMIZE) -fstack-protector-strong -fPIE -pthread
LDFLAGS += -pie -Wl,-z,relro,-z,now -pthread

# --- sources -----------------------------------------------------------------
PROTOS = $(wildcard proto/wire/*.proto)
GEN = $(PROTOS:%.proto=$(BUILD)/gen/%.pb-c.c)
GEN_H = $(GEN:.c=.h)
LAYERS = wire log life store common pages gossip daemon cli
rooms = $(wildcard $(addsuffix /*.c,$(1)))
wire_SRC = $(call rooms,proto/base proto/wire)
log_SRC = $(call rooms,$(addprefix proto/,tree note members fork))
life_SRC = $(call rooms,$(addprefix proto/,ident event bundle grouping history device verdict \
	donation counting indicators publication))
store_SRC = $(call rooms,store/*)
common_SRC = $(call rooms,daemon/common)
pages_SRC = $(call rooms,daemon/pages)
gossip_SRC = $(call rooms,daemon/gossip daemon/replica)
net_SRC = $(call rooms,daemon/net)
http_SRC = $(call rooms,daemon/http)
daemon_SRC = $(filter-out daemon/main.c $(common_SRC) $(pages_SRC) $(gossip_SRC) $(net_SRC) \
	$(http_SRC),$(call rooms,daemon daemon/*))
sql_SRC = $(call rooms,cli/sql)
cli_SRC = $(filter-out cli/main%.c %/no_publish.c $(sql_SRC),$(call rooms,cli cli/* cli/*/*))
# the part of libcli.a that trac itself links
WORKSHOP_COMMANDS = certificate delivery export glpi import inbox label libcurl publish reassess \
	receipt report requests review
trac_SRC = $(filter-out $(addprefix cli/,workshop/% app/% web/% api/% verbs_all.c \
	verify/verify_proof.c $(patsubst %,commands/%%,$(WORKSHOP_COMMANDS))),$(cli_SRC))
obj = $(patsubst %.c,$(BUILD)/obj/%.o,$(1))

# each library may use those to its right
PROTO_A = $(BUILD)/liblife.a $(BUILD)/liblog.a $(BUILD)/libwire.a
STORE_A = $(BUILD)/libstore.a $(PROTO_A)
SHARED_A = $(BUILD)/libpages.a $(BUILD)/libcommon.a
CLI_A = $(BUILD)/libcli.a $(SHARED_A) $(STORE_A)
ALL_A = $(BUILD)/libdaemon.a $(BUILD)/libgossip.a $(SHARED_A) $(STORE_A)
PROTO_L = $(call libs,libsodium nettle libprotobuf-c libutf8proc)
STORE_L = $(call libs,lmdb sqlite3) $(PROTO_L)
DAEMON_L = $(STORE_L) $(call libs,libevent_core libconfuse libseccomp)
# zint and libharu have no pkg-config files. That of libxlsxwriter is unusable in Debian 13.
CLI_L = $(call libs,jansson libconfuse libqrencode libpng expat libzip zlib \
	libevent_core libevent_extra libevent_openssl openssl) -lxlsxwriter -lzint -lhpdf -lm
# tracd-sql needs libpq, and nothing else does: where it is missing, the rest is built
SQL := $(if $(CORE),,$(shell $(PKG_CONFIG) --exists libpq 2>/dev/null && echo tracd-sql))
# what tracd, trac and systemd start themselves
HELPERS = $(addprefix $(BUILD)/bin/,tracd-net tracd-http $(if $(CORE),,tracd-admin trac-all) $(SQL))
PROGRAMS = $(addprefix $(BUILD)/bin/,tracd tracd-run trac) $(HELPERS)
FRENCH = $(BUILD)/locale/fr/LC_MESSAGES/trac.mo

all: $(PROGRAMS) $(FRENCH)
	@$(if $(SQL)$(CORE),:,echo "tracd-sql was not built, because the library libpq is missing")

# --- rules -------------------------------------------------------------------
.SECONDARY:
.DELETE_ON_ERROR:
# The store holds integers as they are in memory and is mapped as a whole.
$(BUILD)/machine:
	@$(PACKAGES) --check $(BUILD_PACKAGES)
	@mkdir -p $(@D)
	@echo __SIZEOF_POINTER__ __BYTE_ORDER__ | $(CC) $(CFLAGS) -E -P - | grep -qx '8 1234' || { \
		echo "tracd needs a 64-bit little-endian machine, such as amd64 or arm64;" \
			"$(CC) builds for another" >&2; exit 1; }
	@touch $@
$(BUILD)/gen/%.pb-c.c $(BUILD)/gen/%.pb-c.h: %.proto | $(BUILD)/machine
	@mkdir -p $(@D)
	$(call tell,PROTO,$<)
	$(Q)$(PROTOC) -I proto/wire --c_out=$(BUILD)/gen/proto/wire $<

DATA = $(sort $(wildcard conf/data/*.tsv))
$(BUILD)/gen/%.c: %.tsv conf/data/embed.awk
	@mkdir -p $(@D)
	$(call tell,DATA,$<)
	$(Q)LC_ALL=C awk -f conf/data/embed.awk $< > $@

# the tables of the pages, which tracd-http may read from no file
PAGES = $(addprefix $(BUILD)/gen/daemon/pages/,map.c rgaa.c communes.c)
$(BUILD)/gen/daemon/pages/communes.c: conf/communes.txt daemon/pages/communes.awk \
		conf/data/embed.awk
	@mkdir -p $(@D)
	$(call tell,DATA,$<)
	$(Q)LC_ALL=C awk -f daemon/pages/communes.awk $< > $(@:.c=.tsv)
	$(Q)LC_ALL=C awk -f conf/data/embed.awk $(@:.c=.tsv) > $@

$(BUILD)/obj/gen/%.o: $(BUILD)/gen/%.c | $(GEN_H)
	@mkdir -p $(@D)
	$(call tell,CC,$<)
	$(Q)$(CC) $(CPPFLAGS) $(CFLAGS) -c -o $@ $<

$(BUILD)/obj/proto/%.o $(foreach d,gossip replica pages,$(BUILD)/obj/daemon/$(d)/%.o): \
	WARNINGS += $(STRICT)
$(BUILD)/obj/%.o: %.c | $(GEN_H)
	@mkdir -p $(@D)
	$(call tell,CC,$<)
	$(Q)$(CC) $(FIRST_INCLUDES) $(CPPFLAGS) $(CFLAGS) $(WARNINGS) -MD -MP -c -o $@ $<

$(BUILD)/obj/cli/workshop/documents/pdf.o check-clang lint: CPPFLAGS += \
	-DLIBERATION_FONTS='"$(LIBERATION_FONTS)"' -DDEJAVU_FONTS='"$(DEJAVU_FONTS)"'

# what names the version is compiled again for each
$(call obj,$(shell grep -rl --include=*.c TRAC_VERSION cli daemon tests)): conf/debian/changelog

define library
$(BUILD)/lib$(1).a: $(call obj,$($(1)_SRC)) $(2)
	@rm -f $$@
	$$(call tell,AR,$$@)
	$$(Q)$$(AR) rcs $$@ $$^
endef
$(eval $(call library,wire,$(PROTOS:%.proto=$(BUILD)/obj/gen/%.pb-c.o)))
$(eval $(call library,life,$(DATA:%.tsv=$(BUILD)/obj/gen/%.o)))
$(eval $(call library,pages,$(PAGES:$(BUILD)/gen/%.c=$(BUILD)/obj/gen/%.o)))
$(eval $(call library,store,$(BUILD)/obj/gen/store/private/schema.o))
$(foreach l,log common gossip daemon cli trac,$(eval $(call library,$(l))))

include daemon/pages/assets/assets.mk
include daemon/pages/verify/verify.mk
include cli/api/api.mk
include cli/web/web.mk
include cli/core/privacy/privacy.mk
include cli/sql/sql.mk
include store/private/private.mk

$(BUILD)/bin/tracd: $(call obj,daemon/main.c) $(ALL_A)
	@mkdir -p $(@D)
	$(call tell,LINK,$@)
	$(Q)$(CC) $(LDFLAGS) -o $@ $^ $(DAEMON_L)
$(BUILD)/bin/tracd-run: systemd/tracd-run.sh
	$(Q)install -D $< $@
$(BUILD)/bin/tracd-net: $(call obj,$(net_SRC)) $(BUILD)/libcommon.a $(BUILD)/libwire.a
	@mkdir -p $(@D)
	$(call tell,LINK,$@)
	$(Q)$(CC) $(LDFLAGS) -o $@ $^ \
		$(call libs,libczmq libzmq libprotobuf-c libevent_core libseccomp)
$(BUILD)/bin/tracd-http: $(call obj,$(http_SRC)) $(SHARED_A) $(BUILD)/liblife.a $(BUILD)/libwire.a
	@mkdir -p $(@D)
	$(call tell,LINK,$@)
	$(Q)$(CC) $(LDFLAGS) -o $@ $^ \
		$(call libs,libevent_core libevent_extra libseccomp libprotobuf-c libutf8proc)
# trac starts fast because it loads few libraries
$(BUILD)/bin/trac: $(call obj,cli/main.c cli/commands/no_publish.c) $(BUILD)/libtrac.a \
		$(SHARED_A) $(STORE_A)
	@mkdir -p $(@D)
	$(call tell,LINK,$@)
	$(Q)$(CC) $(LDFLAGS) -o $@ $^ $(STORE_L) $(call libs,jansson libconfuse)
$(BUILD)/bin/trac-all: $(call obj,cli/main_all.c) $(CLI_A)
	@mkdir -p $(@D)
	$(call tell,LINK,$@)
	$(Q)$(CC) $(LDFLAGS) -o $@ $^ $(STORE_L) $(CLI_L)
$(BUILD)/bin/tracd-admin: $(call obj,cli/main_admin.c) $(CLI_A)
	@mkdir -p $(@D)
	$(call tell,LINK,$@)
	$(Q)$(CC) $(LDFLAGS) -Wl,--as-needed -o $@ $^ $(STORE_L) $(CLI_L)
$(FRENCH): cli/fr.po cli/fr-stored.po | $(BUILD)/machine
	@mkdir -p $(@D)
	$(call tell,MSGFMT,$<)
	$(Q)cat $^ | msgfmt --check -o $@ -

# Adds new messages to the French catalogue, removes unused ones, and sorts it.
french:
	@conf/french.sh >$(BUILD)/trac.pot
	@msgmerge --quiet --no-fuzzy-matching --no-location -o $(BUILD)/fr.po \
		cli/fr.po $(BUILD)/trac.pot
	@msgattrib --no-obsolete --sort-output $(BUILD)/fr.po | \
		sed '/^"POT-Creation-Date/d; /^"Report-Msgid/d' >cli/fr.po
	@msgfmt --check --statistics -o /dev/null cli/fr.po
.PHONY: french

-include $(shell find $(BUILD)/obj -name '*.d' 2>/dev/null)
include tests/tests.mk

# --- for users ---------------------------------------------------------------
help:
	@sed -En '3,/^$$/s/^# ?//p' Makefile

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

demo:
	@$(PACKAGES) $(BUILD_PACKAGES) $(DEMO_PACKAGES)
	$(QUIET_MAKE) all
	@tests/demo/run.sh $(BUILD)
demo-stop:
	@tests/demo/stop.sh
screenshots: packages-check-all
	@$(PACKAGES) $(SCREENSHOT_PACKAGES)
	$(QUIET_MAKE) all
	@BUILD=$(BUILD) tests/web/screenshots.sh

# doc/vocabulary.md, generated from the tables that are used to validate events
vocabulary: all
	@LC_ALL=C $(BUILD)/bin/trac record --help all >doc/vocabulary.md
# the tables of indicators in the manual, generated from their definitions
INDICATOR_PAGES = doc/indicators.md doc/fr/indicators.md
indicators: all
	@for page in $(INDICATOR_PAGES); do \
		conf/indicator-table.sh $(BUILD)/bin/trac $$page >$(BUILD)/page.md && \
		cp $(BUILD)/page.md $$page || exit; done
# the verbs in doc/man/trac.1, from the tables by which trac reads its command line
man: all
	@LC_ALL=C $(BUILD)/bin/trac help --man | \
		sed -i -e '/^\.\\" from here/r /dev/stdin' -e '/^\.\\" from/,/^\.\\" to/{//!d}' doc/man/trac.1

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
			$(addprefix share/doc/tracd/,$(MANUAL) examples) share/doc/tracd)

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
	@cd $(DEB) && env -u MAKEFLAGS -u BUILD \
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

clean:
	rm -rf $(BUILD)

.PHONY: all packages packages-check packages-check-all packages-deb packages-bench vocabulary man
.PHONY: help
.PHONY: indicators demo demo-stop screenshots install uninstall deb install-deb dist repo clean
