/*
 * The law of store/derived: after any sequence of events, revocations, forks and redactions, with a
 * crash at any flush, the derived rows equal those of a fresh recount. The store passes its check
 * after each crash, and nothing but an upgrade causes a full recount.
 *
 * To run other seeds, set LAW_SEEDS=FIRST:END.
 */
/* cost: light short */
#include "store/derived/derived.h"

#include <limits.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cmocka.h>

#include "proto/redaction/erases.h"
#include "proto/wire/unpack.h"
#include "store/db/progress.h"
#include "store/log/copy.h"
#include "store/log/emptied.h"
#include "store/log/evidence.h"
#include "store/redaction/redaction.h"
#include "store/upkeep/aside.h"
#include "store/upkeep/check.h"
#include "tests/short.h"
#include "tests/unit/events.h"
#include "tests/unit/logs.h"
#include "tests/unit/store_help.h"

#define WORKSHOPS 4
#define DEVICES 24
#define STEPS 160
#define NETWORK "fne.example/"

/* One history of a workshop's log, of which the node holds the first entries. */
struct branch {
	char origin[ORIGIN_MAX + 1];
	struct ram_log entries;
	uint64_t held;
};

struct workshop {
	struct branch branch[2];
	bool is_forked, is_revoked;
	uint64_t void_from;
	struct log_end end; /* where the member log has closed the log, unless its size is 0 */
};

struct node {
	struct store *store;
	struct index *index;
	struct redaction *redaction;
	struct figures *figures;
};

static struct {
	unsigned seed, events;
	bool has_phones, is_hub_known;
	struct workshop workshop[WORKSHOPS];
	const char *dir, *spare_dir;
	struct node node;
	unsigned flushes_to_crash;
	unsigned crashes, redactions; /* of all seeds */
} world;

/* --- the member log --- */

static struct workshop *find_workshop(const char *name)
{
	return &world.workshop[name[1] - '0'];
}

static bool author(void *ctx, const char *origin, uint64_t index, char *name)
{
	(void)ctx;
	snprintf(name, MEMBER_NAME_MAX + 1, "%.2s", origin + strlen(NETWORK));
	return !find_workshop(name)->is_revoked || index < find_workshop(name)->void_from;
}

static bool is_revoked(void *ctx, const char *member)
{
	(void)ctx;
	return find_workshop(member)->is_revoked;
}

static bool closed(void *ctx, const char *origin, struct log_end *end)
{
	(void)ctx;
	*end = find_workshop(origin + strlen(NETWORK))->end;
	return end->size > 0;
}

static bool confirmed(void *ctx, const char *origin, const Trac__Gap *gap)
{
	(void)ctx, (void)origin, (void)gap;
	return world.is_hub_known;
}

static const struct figures_rules rules = {
	.author = author,
	.is_revoked = is_revoked,
	.closed = closed,
	.confirmed = confirmed,
	.self = "w0",
};

/* --- the node, and its crashes --- */

static void must_succeed(int rc, const struct fault *f)
{
	if (rc < 0)
		fail_msg("seed %u: %s", world.seed, f->text);
}

static void open_node(struct node *n, const char *dir)
{
	struct fault f;
	n->store = must_open(dir, STORE_WRITE);
	n->index = index_create(n->store, &f);
	assert_non_null(n->index);
	n->redaction = redaction_create(n->store, n->index, rules);
	n->figures = figures_create(n->store, n->index, rules);
}

static void close_node(struct node *n)
{
	figures_destroy(n->figures);
	redaction_destroy(n->redaction);
	index_destroy(n->index);
	store_close(n->store);
}

static void copy_database(const char *from_dir, const char *to_dir)
{
	char path[PATH_MAX], block[65536];
	snprintf(path, sizeof path, "%s/data.mdb", from_dir);
	FILE *from = fopen(path, "rb");
	snprintf(path, sizeof path, "%s/data.mdb", to_dir);
	FILE *to = fopen(path, "wb");
	if (!from || !to)
		abort();
	while (!feof(from) && !ferror(from))
		fwrite(block, 1, fread(block, 1, sizeof block, from), to);
	fclose(from);
	fclose(to);
}

/* This replaces the function of the C library. It saves the file that a crash would leave. */
int fdatasync(int fd)
{
	if (world.flushes_to_crash > 0 && --world.flushes_to_crash == 0)
		copy_database(world.dir, world.spare_dir);
	return (int)syscall(SYS_fdatasync, fd);
}

static void restart_after_crash(void)
{
	struct check_report report = { 0 };
	struct fault f;
	close_node(&world.node);
	copy_database(world.spare_dir, world.dir);
	open_node(&world.node, world.dir);
	must_succeed(store_check(world.node.store, &report, &f), &f);
	if (report.bad)
		fail_msg("seed %u: the store fails its check after a crash", world.seed);
	world.crashes++;
}

/* Does a slice of each kind of work, in either thread. Returns true if more is due. */
static bool work(struct node *n)
{
	const struct figures_budget budget = { 1 + (unsigned)dice(8), dice(4) ? UINT_MAX : 0 };
	const enum redaction_state state = redaction_search(n->redaction);
	struct figures_progress progress;
	struct fault f;
	if (state == REDACTION_MUST_WRITE) {
		must_succeed(redaction_write(n->redaction, &f), &f);
		world.redactions++;
	}
	figures_wait(n->figures, INT_MAX); /* A seed must always give the same run. */
	must_succeed(figures_advance(n->figures, &budget, &progress, &f), &f);
	if (progress.awaits_index)
		must_succeed(index_flush(n->index, &f), &f);
	return state != REDACTION_DONE || progress.left > 0;
}

static uint64_t count_counted(void)
{
	struct txn *t = must_begin(world.node.store, false);
	uint64_t count = 0;
	for (uint32_t log = 1; log <= log_last(t); log++)
		count += progress_get(t, PROGRESS_FOLDED, log);
	txn_abort(t);
	return count;
}

static void work_and_crash(void)
{
	const uint64_t counted = count_counted();
	const bool may_crash = dice(2);
	world.flushes_to_crash = may_crash ? 1 + (unsigned)dice(8) : 0;
	for (uint64_t slices = 1 + dice(12); slices > 0 && work(&world.node);)
		slices--;
	if (may_crash && world.flushes_to_crash == 0)
		restart_after_crash();
	world.flushes_to_crash = 0;
	if (count_counted() < counted)
		fail_msg("seed %u: a full recount has begun", world.seed);
}

/* --- events --- */

static void fetch(struct branch *b, uint64_t size)
{
	struct fault f;
	for (; b->held < size; b->held++) {
		const struct span entry = b->entries.entry[b->held];
		struct txn *t = must_begin(world.node.store, true);
		const struct position at = { log_open(t, b->origin), b->held };
		assert_int_equal(log_append(t, at.log, &entry, 1, NULL), 0);
		must_commit(t);
		must_succeed(index_add(world.node.index, at, entry, &f), &f);
	}
}

static void append(struct branch *b, Trac__Event *e)
{
	struct buffer bytes = { .max = ENTRY_SIZE_MAX };
	pack(e, &bytes);
	ram_log_append(&b->entries, bytes.data, bytes.used);
	buffer_clear(&bytes);
}

/* Labels contain a name, and join events to a device. Phones may all have one serial number. */
static void write_device(char *text, size_t room, unsigned n)
{
	static const char *const imei[] = {
		"352099001761481", "352099001761499", "352099001761507", "352099001761515",
		"352099001761523", "352099001761531", "352099001761549", "352099001761556",
		"352099001761564", "352099001761572", "352099001761580",
	};
	const unsigned form = (unsigned)dice(8);
	if (world.has_phones && n < sizeof imei / sizeof *imei)
		snprintf(text, room, "%s imei=%s", form ? "serial=R58M1234ABC maker=Samsung" : "",
			 imei[n]);
	else if (form < 4)
		snprintf(text, room, "serial=PF0S%04u maker=LENOVO", n);
	else if (form < 6)
		snprintf(text, room, "label=Martin-%u", n);
	else
		snprintf(text, room, "serial=PF0S%04u maker=LENOVO label=Martin-%u", n, n);
}

/* Returns the kind of a random event, and writes its fields. */
static const char *write_fields(char *text, size_t room)
{
	const unsigned n = (unsigned)dice(DEVICES), disk = n + (dice(4) == 0);
	char device[100], target[2 * EVENT_ID_SIZE + 1];
	uint8_t id[EVENT_ID_SIZE];
	write_device(device, sizeof device, n);
	event_sample_id((unsigned)dice(world.events), id);
	hex_write(target, id, sizeof id);
#define EVENT(kind, ...) (snprintf(text, room, __VA_ARGS__), kind)
	switch (dice(14)) {
	case 0:
		return EVENT("corrected", "reason=did_not_occur target=%s", target);
	case 1:
		return EVENT("identity_linked",
			     "a=serial:PF0S%04u:LENOVO b=serial:PF0S%04u:LENOVO direction=link", n,
			     n ^ 1);
	case 2:
		return EVENT("donation_announced",
			     "donor_type=state count=3 lot=Martin-lot-%u sensitivity=restricted",
			     n % 3);
	case 3:
	case 4:
	case 5:
		return EVENT("data_erased",
			     "%s medium.serial=S4X1%04u medium.type=hdd level=clear "
			     "technique=overwrite tool=nwipe verification=full "
			     "verification_result=success result=%s",
			     device, disk, dice(3) ? "success" : "failure");
	case 6:
		return EVENT("transfer_sent", "%s recipient=w%u nature=ownership", device, n % 4);
	case 7:
		return EVENT("refurbished_declared", "%s in_france=yes", device);
	case 8:
	case 9:
		return EVENT("made_available",
			     "%s mode=donation recipient_type=final_user public=low_income",
			     device);
	default:
		return EVENT(
			"received",
			"%s origin=external donor_type=state device_type=laptop lot=Martin-lot-%u",
			device, n % 3);
	}
}

static void record_event(struct branch *b)
{
	struct buffer bytes = { .max = ENTRY_SIZE_MAX };
	char fields[400];
	struct fault f;
	world.events++;
	const char *kind = write_fields(fields, sizeof fields);
	event_build(&bytes, kind, fields, world.events);
	Trac__Event *e = event_open(SPAN(bytes), &f);
	e->time_ms -= (int64_t)(500 - world.events) * 86400000;
	e->recorded_ms = e->time_ms;
	append(b, e);
	unpack_free(e);
	buffer_clear(&bytes);
}

/* --- redactions, revocations and forks --- */

static const char *choose_alias(void *alias, const char *text)
{
	struct alias *a = alias;
	uint8_t hash[8];
	put_u64(hash, hash_text(text));
	a += strstr(text, "lot") != NULL;
	alias_write(hash, a);
	return a->text;
}

static void record_confirmation(struct branch *b, uint64_t index, uint64_t copy)
{
	struct hash *leaf = ram_log_leaves(&b->entries);
	Trac__Event e = TRAC__EVENT__INIT;
	Trac__Gap gap = TRAC__GAP__INIT, *gaps = &gap;
	uint8_t id[EVENT_ID_SIZE];
	event_sample_id(++world.events, id);
	e.has_id = gap.has_index = gap.has_copy = gap.has_hash = gap.has_copy_hash = true;
	e.id = (ProtobufCBinaryData){ sizeof id, id };
	gap.index = index;
	gap.copy = copy;
	gap.hash = (ProtobufCBinaryData){ HASH_SIZE, leaf[index].b };
	gap.copy_hash = (ProtobufCBinaryData){ HASH_SIZE, leaf[copy].b };
	gap.hub = "lille";
	e.n_gap = 1;
	e.gap = &gaps;
	append(b, &e);
	free(leaf);
}

static void record_redaction(struct branch *b)
{
	const uint64_t size = ram_log_size(&b->entries), index = dice(size);
	struct alias alias[2];
	struct fault f;
	Trac__Event *e = event_open(b->entries.entry[index], &f);
	if (e->n_gap == 0 && erases_name(e, index, "martin", choose_alias, alias) > 0) {
		append(b, e);
		record_confirmation(b, index, size);
	}
	unpack_free(e);
}

static void record_something(struct branch *b)
{
	if (ram_log_size(&b->entries) > 0 && dice(5) == 0)
		record_redaction(b);
	else
		record_event(b);
}

static void store_evidence(struct workshop *w, uint64_t common)
{
	struct fault f;
	const char *origin = w->branch[0].origin;
	struct signer *signer = signer_create(origin, KEY_ED25519, (uint8_t[KEY_SEED_SIZE]){ 7 },
					      &f);
	struct buffer note[2], bytes = { .max = EVIDENCE_BYTES_MAX };
	struct evidence_branch side[2];
	struct tree_reader tree[2];
	struct fork_evidence e;
	struct checkpoint at;
	for (unsigned i = 0; i < 2; i++) {
		struct ram_log *l = &w->branch[i].entries;
		buffer_init(&note[i], CHECKPOINT_BYTES_MAX);
		test_sign(l, signer, ram_log_size(l), &note[i]);
		ram_log_checkpoint(l, origin, ram_log_size(l), &side[i].head);
		side[i].note = SPAN(note[i]);
		tree[i] = ram_log_reader(l);
	}
	assert_int_equal(evidence_of_tree(&e, &side[1], &tree[1], &side[0]), 0);
	ram_log_checkpoint(&w->branch[0].entries, origin, common, &at);
	e.common = common;
	e.common_root = at.root;
	assert_int_equal(tree_consistency(&tree[0], common, side[0].head.size, &e.common_small), 0);
	assert_int_equal(tree_consistency(&tree[1], common, side[1].head.size, &e.common_large), 0);
	must_succeed(evidence_write(&e, &bytes, &f), &f);
	struct txn *t = must_begin(world.node.store, true);
	log_copy_store_evidence(STORED_LOG(t, log_open(t, origin)),
				&(struct fork_row){ .from = "lille", .bytes = SPAN(bytes) });
	must_commit(t);
	buffer_clear(&note[0]);
	buffer_clear(&note[1]);
	buffer_clear(&bytes);
	signer_destroy(signer);
}

/* The second history is the longer one. */
static void fork_log(struct workshop *w)
{
	const struct ram_log *first = &w->branch[0].entries;
	struct ram_log *second = &w->branch[1].entries;
	const uint64_t size = ram_log_size(first), common = 1 + dice(size - 1);
	for (uint64_t i = 0; i < common; i++)
		ram_log_append(second, first->entry[i].data, first->entry[i].size);
	record_event(&w->branch[1]);
	while (ram_log_size(second) <= size)
		record_something(&w->branch[1]);
	store_evidence(w, common);
	w->is_forked = true;
}

static void settle_fork(struct workshop *w)
{
	struct ram_log *chosen = &w->branch[dice(2)].entries;
	struct checkpoint at;
	ram_log_checkpoint(chosen, w->branch[0].origin, ram_log_size(chosen), &at);
	w->end = (struct log_end){ at.size, at.root };
}

static void change_rules(struct workshop *w)
{
	const uint64_t size = ram_log_size(&w->branch[0].entries);
	figures_pause(world.node.figures);
	world.is_hub_known |= dice(2);
	if (w->is_forked && w->end.size == 0) {
		settle_fork(w);
	} else if (!w->is_forked && size > 4 && dice(2)) {
		fork_log(w);
	} else if (!w->is_revoked) {
		w->is_revoked = true;
		w->void_from = dice(3) ? dice(size + 1) : size;
	}
	redaction_rules_changed(world.node.redaction);
	figures_rules_changed(world.node.figures);
}

/* This is how a node discards the entries that a stolen key has signed. */
static void cut_log(struct branch *b)
{
	struct node *n = &world.node;
	struct txn *t = must_begin(n->store, false);
	const struct position first = { log_find(t, b->origin), b->held - 1 - dice(3) };
	struct ram_log kept;
	struct fault f;
	txn_abort(t);
	must_succeed(index_flush(n->index, &f), &f);
	must_succeed(figures_prepare_loss(n->figures, first, &f), &f);
	must_succeed(aside_move(n->store, n->index, first.log, first.index, 0, &f), &f);
	close_node(n);
	open_node(n, world.dir);
	ram_log_init(&kept);
	for (b->held = 0; b->held < first.index; b->held++)
		ram_log_append(&kept, b->entries.entry[b->held].data,
			       b->entries.entry[b->held].size);
	ram_log_clear(&b->entries);
	b->entries = kept;
}

/* --- the law --- */

/* The other rows are hints, which record the order in which entries were counted. */
static bool is_figure(enum table table, struct span key)
{
	static const char prefix[] = {
		ROW_CONTRIBUTIONS, ROW_BLOCK, ROW_SUMMARY,     ROW_COUNTED,
		ROW_WATCHES,       ROW_STOCK, ROW_STOCK_CLASS, ROW_STOCK_ORDER,
		ROW_PATH,          ROW_BASIS, ROW_STALE,
	};
	/* The stock may name a phone by its serial number or by its IMEI (doc/reference.md). */
	if (table == TABLE_DEVICES && world.has_phones
	    && (key.data[0] == ROW_STOCK || key.data[0] == ROW_STOCK_ORDER))
		return false;
	return table != TABLE_DEVICES || memchr(prefix, key.data[0], sizeof prefix);
}

static bool next_figure(struct walk *w, enum table table, struct row *out)
{
	while (walk_next(w, &out->key, &out->value)) {
		if (is_figure(table, out->key))
			return true;
	}
	*out = (struct row){ text_span(""), text_span("") };
	return false;
}

static void compare_table(struct store *live, struct store *fresh, enum table table)
{
	struct txn *t[2] = { must_begin(live, false), must_begin(fresh, false) };
	char key[2][1024];
	struct walk w[2];
	struct row row[2];
	for (unsigned i = 0; i < 2; i++)
		walk_begin(&w[i], t[i], table, (struct span){ NULL, 0 });
	for (bool has_more = true; has_more;) {
		for (unsigned i = 0; i < 2; i++) {
			has_more = next_figure(&w[i], table, &row[i]);
			hex_write(key[i], row[i].key.data, row[i].key.size);
		}
		if (!span_equal(row[0].key, row[1].key) || !span_equal(row[0].value, row[1].value))
			fail_msg("seed %u, table %d: the row %s differs from the recounted %s",
				 world.seed, table, key[0], key[1]);
	}
	for (unsigned i = 0; i < 2; i++) {
		walk_end(&w[i]);
		txn_abort(t[i]);
	}
}

/* This is what the node tells its users, before it has done any more work. */
static bool claims_to_be_current(struct node *n)
{
	struct txn *t = must_begin(n->store, false);
	const bool is_current = cells_lack(n->index, t) == 0
				&& figures_recount_left(n->figures, t) == 0;
	txn_abort(t);
	return is_current && redaction_search(n->redaction) == REDACTION_DONE;
}

static void check_law(void)
{
	static const enum table table[] = { TABLE_ENTRIES, TABLE_COUNTERS, TABLE_WATCH,
					    TABLE_DEVICES };
	struct node fresh;
	struct fault f;
	while (!claims_to_be_current(&world.node))
		work(&world.node);
	work(&world.node); /* A basis may still change, without an entry that it concerns. */
	copy_database(world.dir, world.spare_dir);
	struct store *s = must_open(world.spare_dir, STORE_WRITE);
	must_succeed(store_rebuild(s, &f), &f);
	store_close(s);
	open_node(&fresh, world.spare_dir);
	while (work(&fresh))
		;
	for (size_t i = 0; i < sizeof table / sizeof *table; i++)
		compare_table(world.node.store, fresh.store, table[i]);
	close_node(&fresh);
}

static void take_step(void)
{
	struct workshop *w = &world.workshop[dice(WORKSHOPS)];
	struct branch *b = &w->branch[w->is_forked];
	const uint64_t choice = dice(100);
	struct fault f;
	if (choice < 60 && !w->is_forked) {
		record_something(b);
		fetch(b, ram_log_size(&b->entries));
	} else if (choice < 60) {
		fetch(b, b->held + dice(ram_log_size(&b->entries) - b->held + 1));
	} else if (choice < 62 && !w->is_forked && b->held > 3) {
		cut_log(b);
	} else if (choice < 90) {
		work_and_crash();
	} else if (choice < 93) {
		must_succeed(index_flush(world.node.index, &f), &f);
	} else if (choice < 94) {
		must_succeed(figures_discard(world.node.store, &f), &f);
	} else if (choice < 98) {
		change_rules(w);
	} else {
		check_law();
	}
}

static void begin_world(unsigned seed)
{
	dice_seed(seed);
	world.seed = seed;
	world.events = 0;
	world.has_phones = seed % 3 == 0;
	world.is_hub_known = seed % 4 != 0;
	world.dir = scratch_create();
	world.spare_dir = scratch_create();
	open_node(&world.node, world.dir);
	for (unsigned i = 0; i < WORKSHOPS; i++) {
		struct workshop *w = &world.workshop[i];
		*w = (struct workshop){ 0 };
		for (unsigned k = 0; k < 2; k++) {
			snprintf(w->branch[k].origin, sizeof w->branch[k].origin, NETWORK "w%u%s",
				 i, k ? "/branch" : "");
			ram_log_init(&w->branch[k].entries);
		}
	}
}

static void end_world(void)
{
	check_law();
	close_node(&world.node);
	for (unsigned i = 0; i < 2 * WORKSHOPS; i++)
		ram_log_clear(&world.workshop[i / 2].branch[i % 2].entries);
	scratch_remove(world.dir);
	scratch_remove(world.spare_dir);
}

static void derived_rows_equal_a_fresh_recount(void **state)
{
	unsigned long first = 1, end = is_short_run ? 7 : 22;
	char *seeds = getenv("LAW_SEEDS");
	(void)state;
	if (seeds) {
		first = strtoul(seeds, &seeds, 10);
		end = *seeds ? strtoul(seeds + 1, NULL, 10) : first + 1;
	}
	for (unsigned seed = first; seed < end; seed++) {
		begin_world(seed);
		for (unsigned step = 0; step < STEPS; step++)
			take_step();
		end_world();
	}
	print_message("%u crashes, %u redactions\n", world.crashes, world.redactions);
	assert_true(seeds || (world.crashes > 0 && world.redactions > 0));
}

static uint64_t count_rows(enum table table)
{
	struct txn *t = must_begin(world.node.store, false);
	const uint64_t count = txn_rows(t, table);
	txn_abort(t);
	return count;
}

/* Large rows stand in for the many rows of an older version. */
static void old_rows_are_deleted_in_slices(void **state)
{
	static const uint8_t value[16384];
	const unsigned rows = 1000;
	struct fault f;
	uint8_t key[4];
	(void)state;
	begin_world(1);
	for (unsigned step = 0; step < STEPS; step++)
		take_step();
	check_law();
	struct txn *t = must_begin(world.node.store, true);
	for (unsigned i = 0; i < rows; i++)
		txn_put(t, TABLE_DEVICES, log_key(key, 'u', i),
			(struct span){ value, sizeof value });
	progress_put(t, PROGRESS_CONTEST, 0, 1);
	progress_put(t, PROGRESS_CONTEST, 1, FOLD_ROWS - 1);
	must_commit(t);
	for (unsigned slice = 0; slice < 2; slice++) {
		const uint64_t before = count_rows(TABLE_DEVICES);
		assert_true(figures_catch_up(world.node.figures, FIGURES_BACKLOG_MAX, &f) > 0);
		assert_in_range(count_rows(TABLE_DEVICES), before - rows / 2, before - 1);
		assert_false(claims_to_be_current(&world.node));
		copy_database(world.dir, world.spare_dir);
		restart_after_crash();
	}
	end_world();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(derived_rows_equal_a_fresh_recount),
		cmocka_unit_test(old_rows_are_deleted_in_slices),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
