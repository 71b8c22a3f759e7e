# Builds and runs the tests. Those of a kind are one program, and each test is a link to it.
names = $(basename $(notdir $(wildcard tests/$(1)_*.c)))
UNIT_SRC = $(wildcard tests/unit/*/*/test_*.c)
UNIT = $(addprefix $(BUILD)/unit/,$(call names,unit/*/*/test))
SIM = $(addprefix $(BUILD)/sim/,$(call names,sim/test))
TARGETS = $(patsubst fuzz_%,%,$(call names,fuzz/fuzz))
FUZZ = $(TARGETS:%=$(BUILD)/fuzz/replay_%)
ALL_TARGETS = '-DTARGETS(X)=${TARGETS:%=X(%)}'

# A new or removed test changes its directory.
$(BUILD)/gen/tests/unit.h: $(wildcard tests/unit/*/ tests/unit/*/*/)
$(BUILD)/gen/tests/%.h: tests/main.awk tests/%
	@mkdir -p $(@D)
	@awk -f tests/main.awk $(wildcard tests/$*/test_*.c tests/$*/*/*/test_*.c) >$@
$(BUILD)/obj/tests/main_%.o: tests/main.c $(BUILD)/gen/tests/%.h
	@mkdir -p $(@D)
	$(call tell,CC,$<)
	$(Q)$(CC) $(CPPFLAGS) $(CFLAGS) $(WARNINGS) -include $(BUILD)/gen/tests/$*.h -c -o $@ $<
# tests/include adapts the headers of libraries, so it comes before all other directories.
$(BUILD)/obj/tests/%.o: FIRST_INCLUDES = -Itests/include
# Compiling them takes longer than running them, except for the check of all histories.
$(BUILD)/obj/tests/unit/%.o: WARNINGS += -O0 -U_FORTIFY_SOURCE
$(call obj,tests/unit/disk_world.c tests/unit/proto/history/test_all_histories.c): WARNINGS += -O2
$(call obj,$(UNIT_SRC) $(wildcard tests/sim/test_*.c)): \
	WARNINGS += -Dmain=$(basename $(notdir $@))_main -Wno-missing-prototypes

# Unit tests link all code, and some start the real programs.
$(BUILD)/unit/all: $(call obj,$(UNIT_SRC) $(wildcard tests/unit/*.c)) \
		$(BUILD)/obj/tests/main_unit.o $(BUILD)/libcli.a $(ALL_A) \
		| $(FRENCH) $(BUILD)/bin/tracd-net $(BUILD)/bin/tracd-http
	@mkdir -p $(@D)
	$(call tell,LINK,$@)
	$(Q)$(CC) $(LDFLAGS) -o $@ $^ -lglpk $(STORE_L) $(CLI_L) \
		$(call libs,cmocka libseccomp libzmq)
# The simulator links only the pure layers, so calls to LMDB, ZeroMQ or
# libevent cannot be linked.
$(BUILD)/sim/all: $(call obj,$(wildcard tests/sim/*.c)) $(BUILD)/obj/tests/main_sim.o \
		$(BUILD)/libgossip.a $(PROTO_A)
	@mkdir -p $(@D)
	$(call tell,LINK,$@)
	$(Q)$(CC) $(LDFLAGS) -o $@ $^ $(call libs,cmocka) $(PROTO_L) \
		-Wl,--wrap=crypto_sign_detached,--wrap=crypto_sign_verify_detached \
		-Wl,--wrap=gossip_step,--wrap=gossip_pack

# Without libFuzzer, all targets are linked into one program that replays their corpus.
ifeq ($(findstring fuzzer,$(SANITIZE)),)
$(BUILD)/obj/tests/fuzz/fuzz_%.o: CPPFLAGS += -DLLVMFuzzerTestOneInput=$(basename $(notdir $@))
$(BUILD)/obj/tests/fuzz/replay.o: CPPFLAGS += $(ALL_TARGETS)
# a new target changes the directory
$(BUILD)/obj/tests/fuzz/replay.o: tests/fuzz
endif
$(BUILD)/fuzz/all: $(TARGETS:%=$(BUILD)/obj/tests/fuzz/fuzz_%.o) $(BUILD)/obj/tests/fuzz/replay.o \
		$(CLI_A)
	@mkdir -p $(@D)
	$(call tell,LINK,$@)
	$(Q)$(CC) $(LDFLAGS) -o $@ $^ $(STORE_L) $(CLI_L)
$(BUILD)/fuzz/fuzz_%: $(BUILD)/obj/tests/fuzz/fuzz_%.o $(CLI_A)
	@mkdir -p $(@D)
	$(call tell,LINK,$@)
	$(Q)$(CC) $(LDFLAGS) -fsanitize=fuzzer -o $@ $^ $(STORE_L) $(CLI_L)
# to write the initial corpus again: $(BUILD)/fuzz/seed tests/fuzz/corpus
$(BUILD)/fuzz/seed: $(BUILD)/obj/tests/fuzz/seed.o $(PROTO_A)
	@mkdir -p $(@D)
	$(call tell,LINK,$@)
	$(Q)$(CC) $(LDFLAGS) -o $@ $^ $(PROTO_L)

$(UNIT): $(BUILD)/unit/all
$(SIM): $(BUILD)/sim/all
$(FUZZ): $(BUILD)/fuzz/all
$(UNIT) $(SIM) $(FUZZ):
	@ln -sf all $@
# a hub that lies, for tests/net
LIAR_WRAPS = pack query_make_bundle replication_send replication_start gossip_pack job_schedule \
	job_init child_init
$(BUILD)/liar/tracd: $(call obj,tests/lib/liar.c tests/net/ledger/held.c daemon/main.c) $(ALL_A)
	@mkdir -p $(@D)
	$(call tell,LINK,$@)
	$(Q)$(CC) $(LDFLAGS) $(LIAR_WRAPS:%=-Wl,--wrap=%) -o $@ $^ $(DAEMON_L)
	@ln -sfr $(addprefix $(BUILD)/bin/,tracd-net tracd-http trac trac-all) $(@D)

# removes the links of tests that are no more
tests: $(UNIT) $(SIM) $(FUZZ) $(BUILD)/liar/tracd $(BUILD)/loops/loop
	@$(RM) $(filter-out $^,$(wildcard $(BUILD)/unit/test_* $(BUILD)/sim/test_*))

.PHONY: tests

include tests/check/check.mk

# --- the six loops of the study, as scenarios ---------------------------------
$(BUILD)/loops/loop: $(call obj,$(wildcard tests/loops/*.c))
	@mkdir -p $(@D)
	$(call tell,LINK,$@)
	$(Q)$(CC) $(LDFLAGS) -o $@ $^ $(call libs,jansson)

loops: all $(BUILD)/loops/loop
	@for file in $(sort $(wildcard tests/loops/*.loop)); do \
		tests/loops/loop.sh $(BUILD) $$file || exit 1; \
	done

.PHONY: loops

# --- running -----------------------------------------------------------------
# All programs and tests, with sanitizers. The runtimes are linked statically, because gcc's shared
# UBSan ignores log_path, and its shared ASan must precede every preloaded library. The programs
# look for conf/ and doc/ two directories above their own, hence the links.
SANITIZED = $(BUILD)/san
sanitized:
	@$(MAKE) BUILD=$(SANITIZED) SANITIZE=address,undefined \
		SANITIZER_RUNTIMES='-static-libasan -static-libubsan' all tests
	@ln -sfr -t $(BUILD) conf doc

ifdef SANITIZE
WITH_STORE = $(BUILD)/bin/tracd $(BUILD)/liar/tracd $(BUILD)/unit/all
WRAPPED = txn_begin txn_commit txn_abort get cursor_get put cursor_put del drop
$(WITH_STORE): $(call obj,tests/moved_rows.c)
$(WITH_STORE): private LDFLAGS += $(WRAPPED:%=-Wl,--wrap=mdb_%)
endif

# Warnings are errors only in the full checks: a newer compiler must not break other builds.
check-core check-changes check-all check-clang: export WERROR = -Werror

# These targets build all that their tests run, so the tests need not check it (tests/net/lib.sh).
check check-core check-changes check-all coverage: export ALL_BUILT = 1

# The summary and the deadline count from this time. .ci/run passes its own.
BEGAN := $(or $(BEGAN),$(shell date +%s))
check check-core check-changes check-all: export BEGAN := $(BEGAN)

# Otherwise the first test of a mixed network would build the release within its time limit. These
# tests report a failure.
BUILD_RELEASE = tests/lib/released.sh >/dev/null 2>&1 || true

ifdef AREA
check:
	@tests/pick.py $(BUILD) --areas '$(AREA)' >/dev/null
	$(QUIET_MAKE) packages-check-all
	$(QUIET_MAKE) all tests
	@tests/pick.py $(BUILD) --areas '$(AREA)' | V='$(V)' tests/run.sh
else
check: packages-check
	$(QUIET_MAKE) all tests
	@tests/pick.py $(BUILD) --quick | V='$(V)' tests/run.sh
endif

# All that the targets below run: both builds, and the last release.
check-programs: packages-check-all
	$(QUIET_MAKE) all tests sanitized
	@$(BUILD_RELEASE)

check-core: check-programs
	@tests/pick.py $(BUILD) $(SANITIZED) --core | V=1 LIMIT=900 tests/run.sh

# No test starts after MINUTES, and run.sh stops the last ones six minutes later.
check-changes: MINUTES ?= 27
check-changes: check-programs
	@tests/pick.py $(BUILD) $(SANITIZED) --sample | \
		V=1 LIMIT=900 DEADLINE=$$(($(BEGAN) + $(MINUTES) * 60)) tests/run.sh

check-all: check-programs
	@tests/check-all.sh $(BUILD) $(SANITIZED)

# Searches with libFuzzer for TIME seconds in all. TARGETS='csv note' selects targets.
TIME = 600
SEARCH = $(BUILD)/search
fuzz:
	@$(PACKAGES) $(BUILD_PACKAGES) $(FUZZ_PACKAGES)
	@$(MAKE) $(JOBS) BUILD=$(SEARCH) CC='$(CCACHE)clang-22' \
		SANITIZE=address,undefined,fuzzer-no-link $(TARGETS:%=$(SEARCH)/fuzz/fuzz_%)
	@tests/fuzz/search.sh $(SEARCH) '$(TIME)' $(TARGETS)

# Line and branch coverage of the tests. TESTS='unit/|net/cli/' selects tests by regular expression.
# The programs look for conf/ two directories above their own, hence the link.
COUNTED = $(BUILD)/coverage
coverage: packages-check-all
	@$(PACKAGES) $(COVERAGE_PACKAGES)
	@$(MAKE) $(JOBS) BUILD=$(COUNTED) COVERAGE=1 all tests
	@ln -sfr -t $(BUILD) conf doc
	@tests/coverage.sh $(COUNTED) '$(value TESTS)'

.PHONY: fuzz coverage

# Thousands of seeds, where make check runs hundreds. The limits are in CPU
# seconds, so that a busy machine does not cause a failure.
sim-long: all $(SIM) $(BUILD)/unit/test_bundle_lives
	ulimit -t 200; $(BUILD)/sim/test_forks --count 6000
	ulimit -t 400; $(BUILD)/sim/test_fork_free --count 3000
	ulimit -t 200; $(BUILD)/sim/test_cosign --count 2000
	ulimit -t 200; $(BUILD)/sim/test_sticks --count 10000
	ulimit -t 100; $(BUILD)/unit/test_bundle_lives --count 10000
	ulimit -t 200; $(BUILD)/sim/test_spare --count 10000
	ulimit -t 60; $(BUILD)/sim/test_swarm --nodes 40 --seed 7 --minutes 60
	tests/world/world.py $(BUILD)/bin --seeds 0:1000
	tests/world/parity.py $(BUILD)/bin --seeds 0:1000
	BUILD=$(BUILD) tests/net/device/keeper-world.sh 0:1000
	BUILD=$(BUILD) tests/net/walk/laws.sh 0:1000 --jobs 4

.PHONY: sim-long

# the 397 workshops of the study, 13 hubs and the authority as daemons on this machine
country: all
	@tests/country/country.py $(BUILD)/bin $(WORKSHOPS)

.PHONY: country

# twelve runs of three minutes, with 0, 1 and 2 hubs; needs root
nemesis: packages-check-all all
	@for seed in $$(seq 12); do \
		echo "$(BUILD) tests/net/lab/nemesis.sh $$seed 180 $$((seed % 3))"; \
	done | AT_ONCE=$${AT_ONCE:-3} tests/run.sh

.PHONY: nemesis

# kills, a full disk and failing writes while three workshops record, for MINUTES (20)
$(BUILD)/soak/faulty.so: tests/soak/faulty.c
	@mkdir -p $(@D)
	$(call tell,LINK,$@)
	$(Q)$(CC) -D_GNU_SOURCE -std=c23 -g -O2 $(WARNINGS) -fPIC -shared -o $@ $<

soak: all $(BUILD)/soak/faulty.so
	@tests/soak/run.sh $(BUILD) $(MINUTES)

.PHONY: soak

# the tests of the journal and of the private database at full size
soak-private: all $(BUILD)/liar/tracd
	@BUILD=$(BUILD) tests/net/ledger/lasting-faults.sh 0:200
	@BUILD=$(BUILD) tests/net/privatedb/kills.sh 500
	@BUILD=$(BUILD) tests/net/privatedb/power-loss.sh 200
	@BUILD=$(BUILD) tests/net/privatedb/concurrent.sh 60
	@BUILD=$(BUILD) tests/net/privatedb/migration-killed.sh 1
	@BUILD=$(BUILD) tests/net/privatedb/conversion-killed.sh 1
	@BUILD=$(BUILD) tests/net/privatedb/large.sh 300000
	@BUILD=$(BUILD) tests/net/privacy/erase-everywhere.sh 300000

.PHONY: soak-private

# The same warnings with clang, without output. One process reads all files,
# because starting clang takes longer than reading a file.
CLANG_SRC = $(wildcard proto/*/*.c store/*/*.c daemon/*.c daemon/*/*.c cli/*.c cli/*/*.c \
	cli/*/*/*.c tests/*/*.c)
check-clang: $(GEN_H)
	@clang-22 -fsyntax-only $(CPPFLAGS) $(ALL_TARGETS) -std=c23 $(WARNINGS) \
		$(CLANG_SRC:%=-Xclang %) -x c /dev/null
	@echo "clang: $(words $(CLANG_SRC)) files without a warning"

.PHONY: check check-programs check-core check-changes check-all check-clang sanitized

include tests/bench/bench.mk
include tests/bench/workshop.mk
