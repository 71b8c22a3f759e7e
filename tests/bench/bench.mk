# The benchmarks. doc/speed.md has their results and their method.
BENCH = $(BUILD)/bench
BENCH_COMMON = $(call obj,tests/bench/events.c tests/bench/measure.c)
BENCH_PROGRAMS = $(addprefix $(BENCH)/,client crowd many peer_log peer_pg tables year)

$(BENCH)/client: $(call obj,tests/bench/client.c tests/bench/control.c) $(BENCH_COMMON) \
		$(PROTO_A)
	@mkdir -p $(@D)
	$(call tell,LINK,$@)
	$(Q)$(CC) $(LDFLAGS) -o $@ $^ $(PROTO_L)
$(BENCH)/peer_log: $(call obj,$(addprefix tests/bench/,peer_log.c pg.c control.c)) \
		$(BENCH_COMMON) $(STORE_A)
	@mkdir -p $(@D)
	$(call tell,LINK,$@)
	$(Q)$(CC) $(LDFLAGS) -o $@ $^ -lpq $(STORE_L)
$(BENCH)/peer_pg: $(call obj,tests/bench/peer_pg.c tests/bench/pg.c) $(BENCH_COMMON) \
		$(BUILD)/libwire.a
	@mkdir -p $(@D)
	$(call tell,LINK,$@)
	$(Q)$(CC) $(LDFLAGS) -o $@ $^ -lpq $(PROTO_L)
$(BENCH)/crowd: $(call obj,tests/bench/crowd.c) $(BENCH_COMMON) $(BUILD)/libstore.a \
		$(BUILD)/libwire.a
	@mkdir -p $(@D)
	$(call tell,LINK,$@)
	$(Q)$(CC) $(LDFLAGS) -o $@ $^ -lczmq -lzmq $(PROTO_L)
$(BENCH)/tables: $(call obj,tests/bench/tables.c)
	@mkdir -p $(@D)
	$(call tell,LINK,$@)
	$(Q)$(CC) $(LDFLAGS) -o $@ $^ $(call libs,lmdb)
$(BENCH)/many: $(call obj,tests/bench/many.c) $(CLI_A)
	@mkdir -p $(@D)
	$(call tell,LINK,$@)
	$(Q)$(CC) $(LDFLAGS) -o $@ $^ $(STORE_L) $(CLI_L)

COUNTRY = $(call obj,tests/bench/country.c tests/bench/seeding.c) $(BENCH_COMMON)
$(BENCH)/year: $(call obj,tests/bench/year.c tests/bench/reports.c daemon/common/seal.c) \
		$(COUNTRY) $(STORE_A)
	@mkdir -p $(@D)
	$(call tell,LINK,$@)
	$(Q)$(CC) $(LDFLAGS) -o $@ $^ $(STORE_L)
# BENCH_EVENTS (200000), BENCH_ROUNDS (5), BENCH_SECONDS (1) and BENCH_WORKSHOPS (397) set its size.
# BENCH_HUB_EVENTS (five times BENCH_EVENTS) is that of the hub, which needs all 397 workshops.
# BENCH_COUCHDB is the path of the program couchdb, which Debian does not package.
# To measure only users' work, run: tests/bench/users.sh build | python3 tests/bench/table.py
bench: packages-bench
	@$(MAKE) $(JOBS) all $(BENCH_PROGRAMS)
	@tests/bench/run.sh $(BUILD)

# For tests/net/speed/instructions.sh: a tracd that can run under Valgrind, and how it was compiled
$(BUILD)/callgrind/tracd: $(call obj,tests/bench/unconfined.c daemon/main.c) $(ALL_A)
	@mkdir -p $(@D)
	$(call tell,LINK,$@)
	$(Q)$(CC) $(LDFLAGS) -o $@ $^ $(DAEMON_L)
	@ln -sfr $(addprefix $(BUILD)/bin/,tracd-net tracd-http) $(@D)
	@echo $(lastword $(CC)) $$($(CC) -dumpversion) $$($(CC) -dumpmachine) $(OPTIMIZE) \
		>$(@D)/compiler
tests: $(BENCH)/many
# Valgrind cannot run a sanitized program.
ifndef SANITIZE
tests: $(BUILD)/callgrind/tracd $(addprefix $(BENCH)/,client year)
endif

# records the instruction budgets of this compiler in tests/bench/budgets.tsv
budgets: all $(BUILD)/callgrind/tracd $(BENCH)/client $(BENCH)/many
	@BUILD=$(BUILD) tests/net/speed/instructions.sh --record

# not analysed by clang: headers that are installed only for the benchmark
CLANG_SRC := $(filter-out $(addprefix tests/bench/,peer_log.c peer_pg.c pg.c crowd.c),$(CLANG_SRC))

# A year of France into one hub, and its operations; make check-all only replicates a hundredth.
# The events are spread over YEAR_SPAN years.
YEAR_EVENTS ?= 43000000
YEAR_SPAN ?= 7
year: all $(BENCH)/year $(BENCH)/many
	@tests/bench/year.sh $(BUILD) $(YEAR_EVENTS) $(YEAR_SPAN)

.PHONY: bench budgets year
