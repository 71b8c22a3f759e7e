/*
 * Makes the bundle that answers a lookup: raw entries, proofs, checkpoints and member statements.
 * tracd does not interpret them. trac verifies the bundle with proto/bundle/bundle.h, as any third
 * party would.
 */
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/query/internal.h"
#include "proto/base/arena.h"
#include "proto/members/final.h"
#include "proto/tree/nearby.h"
#include "proto/wire/unpack.h"
#include "store/files/huge_pages.h"
#include "store/index/index.h"
#include "store/log/branch.h"
#include "store/log/list.h"

/* The message under construction. Entries and notes are borrowed from the transaction. Everything
 * else is allocated from the arena. */
struct bundling {
	struct txn *txn;
	struct queries *queries;
	struct arena *arena;      /* NULL until the first allocation */
	bool failed;              /* damage in the store */
	struct fault fault;       /* reason */
	size_t bytes;             /* size of entries and proofs so far */
	bool is_for_trac;         /* Other readers have the registry, and need no member log. */
	struct span members_root; /* of the copy that the client has; may be empty */
	Trac__Bundle bundle;
};

static void *get(struct bundling *b, size_t size)
{
	if (!b->arena)
		b->arena = arena_create(32768, SIZE_MAX);
	return arena_calloc(b->arena, size);
}

static void place_held(const struct queries *self, struct found *found)
{
	bool any = false;
	for (unsigned i = 0; self->own->holding_log && i < found->count; i++) {
		if (found->at[i].log != self->own->holding_log)
			continue;
		found->at[i] = (struct position){ self->own->number,
						  self->own->size + found->at[i].index };
		any = true;
	}
	if (any)
		qsort(found->at, found->count, sizeof *found->at, position_compare);
}

/* False for entries of the other branch of a forked log that are in both branches, or not covered
 * by its signed head yet and so without proof. Statements of the member log are no events. */
static bool is_told(const struct queries *self, struct txn *t, struct position at)
{
	struct checkpoint head;
	if (!branch_is(t, at.log))
		return true;
	return branch_beside(t, at.log) != ledger_member_log(self->ledger)
	       && ledger_fork_is_provable(self->ledger, t, branch_beside(t, at.log))
	       && head_get(t, at.log, HEAD_PROVED, &head, NULL) && at.index < head.size
	       && !branch_repeats(t, at.log, at.index);
}

static void drop_repeated(const struct queries *self, struct txn *t, struct found *found)
{
	unsigned kept = 0;
	for (unsigned i = 0; i < found->count; i++) {
		if (is_told(self, t, found->at[i]))
			found->at[kept++] = found->at[i];
	}
	found->count = kept;
}

static Trac__ProvedEntry *new_entry(struct bundling *b, uint32_t log, uint64_t index)
{
	const struct queries *self = b->queries;
	/* those aside (daemon/replication/quarantine.c) have the positions that they will get in
	 * this node's log */
	const bool aside = self->own->holding_log && log == self->own->number
			   && index >= self->own->size;
	const struct position at = { aside ? self->own->holding_log : log,
				     aside ? index - self->own->size : index };
	Trac__ProvedEntry *e = get(b, sizeof *e);
	struct span bytes;
	trac__proved_entry__init(e);
	if (!log_entry(b->txn, at.log, at.index, &bytes)) {
		log_line(LOG_BUG, "lookup: log %u has no entry %llu", log,
			 (unsigned long long)index);
		b->failed = true;
		return NULL;
	}
	e->has_index = e->has_bytes = true;
	e->index = index;
	e->bytes = (ProtobufCBinaryData){ bytes.size, (uint8_t *)bytes.data };
	b->bytes += bytes.size;
	return e;
}

/* Adds a log with its proved head and room for count entries. */
static Trac__ProvedLog *new_log(struct bundling *b, uint32_t number, size_t count,
				struct checkpoint *head)
{
	Trac__ProvedLog *l = get(b, sizeof *l);
	char *origin = get(b, ORIGIN_MAX + 1), stored[ORIGIN_MAX + 1];
	struct span note;
	memset(head, 0, sizeof *head);
	trac__proved_log__init(l);
	log_origin(b->txn, number, stored);
	l->has_branch = l->branch = branch_main(stored, origin);
	l->origin = origin;
	l->entry = get(b, (count + 1) * sizeof *l->entry);
	if (head_get(b->txn, number, HEAD_PROVED, head, &note)) {
		l->has_checkpoint = true;
		l->checkpoint = (ProtobufCBinaryData){ note.size, (uint8_t *)note.data };
	}
	return b->failed ? NULL : l;
}

/* Adds the complete member log, or only its checkpoint if the reader has the entries. Its root
 * proves them, so they need no inclusion proofs. */
static void add_members(struct queries *self, struct bundling *b)
{
	struct checkpoint head;
	Trac__ProvedLog *l = new_log(b, ledger_member_log(self->ledger), 0, &head);
	if (!l)
		return;
	const bool is_known = !b->is_for_trac
			      || span_equal(b->members_root,
					    (struct span){ head.root.b, HASH_SIZE });
	if (!is_known)
		l->entry = get(b, head.size * sizeof *l->entry);
	for (uint64_t i = 0; !is_known && i < head.size && !b->failed; i++)
		l->entry[l->n_entry++] = new_entry(b, ledger_member_log(self->ledger), i);
	b->bundle.members = l;
}

/* The paths of neighbouring entries end alike, so hashes are shared with the previous entry's. */
static size_t add_hashes(struct bundling *b, const struct proof *proof,
			 const Trac__ProvedEntry *previous, ProtobufCBinaryData **out)
{
	const ProtobufCBinaryData *known = previous ? previous->proof : NULL;
	size_t own = proof->count, left = previous ? previous->n_proof : 0;
	while (own && left && !memcmp(known[left - 1].data, proof->hash[own - 1].b, HASH_SIZE)) {
		own--;
		left--;
	}
	*out = get(b, proof->count * sizeof **out + own * HASH_SIZE);
	uint8_t *hash = memcpy(*out + proof->count, proof->hash, own * HASH_SIZE);
	for (size_t i = 0; i < proof->count; i++)
		(*out)[i] = i < own ? (ProtobufCBinaryData){ HASH_SIZE, hash + i * HASH_SIZE }
				    : known[left++];
	b->bytes += (size_t)proof->count * (HASH_SIZE + 2);
	return proof->count;
}

/* proof: that of the previous entry, which is replaced. */
static void add_path(struct bundling *b, const struct tree_reader *tree, uint64_t size,
		     const Trac__ProvedEntry *previous, struct proof *proof, Trac__ProvedEntry *e)
{
	if (tree_inclusion_after(tree, previous ? previous->index : 0, e->index, size, proof) < 0)
		b->failed = true;
	else
		e->n_proof = add_hashes(b, proof, previous, &e->proof);
}

/* Adds the proof that a log contains its final version. There is none if another branch is held. */
static void add_end(struct bundling *b, const struct tree_reader *tree, uint64_t size,
		    Trac__ProvedLog *l)
{
	const struct closed_log *c = registry_final_of(b->queries->registry, l->origin);
	struct proof proof;
	struct hash root;
	if (!c || c->size == 0 || c->size >= size || tree_root(tree, c->size, &root) < 0
	    || !hash_equal(&root, &c->root))
		return;
	if (tree_consistency(tree, c->size, size, &proof) < 0)
		b->failed = true;
	else
		l->n_end_proof = add_hashes(b, &proof, NULL, &l->end_proof);
}

/* The latest head of an active log often has few cosignatures. Adds the last vouched head if it
 * covers all entries proved here, which are below end. */
static void add_vouched(struct bundling *b, const struct tree_reader *tree, uint32_t log,
			uint64_t end, uint64_t size, Trac__ProvedLog *l)
{
	struct checkpoint older;
	struct proof proof;
	struct span note;
	if (!ledger_find_older_cosigned_head(b->queries->ledger, b->txn, log, &older, &note)
	    || older.size < end)
		return;
	if (tree_consistency(tree, older.size, size, &proof) < 0) {
		b->failed = true;
		return;
	}
	l->has_vouched = true;
	l->vouched = (ProtobufCBinaryData){ note.size, (uint8_t *)note.data };
	l->n_vouched_proof = add_hashes(b, &proof, NULL, &l->vouched_proof);
}

/* Adds entries of one log: at[0] to at[count - 1], in ascending order. */
static Trac__ProvedLog *add_author(struct bundling *b, const struct position *at, unsigned count)
{
	struct log_tree stored;
	struct cached_tree cached;
	struct tree_reader tree;
	struct checkpoint head;
	Trac__ProvedLog *l = new_log(b, at->log, count, &head);
	struct proof proof = { .count = 0 };
	uint64_t end = 0;
	log_tree(&stored, &tree, b->txn, at->log);
	if (l && head.size > 0)
		node_cache_wrap(b->queries, &head, &cached, &tree);
	if (l)
		add_end(b, &tree, head.size, l);
	for (unsigned i = 0; l && i < count && !b->failed; i++) {
		Trac__ProvedEntry *e = new_entry(b, at->log, at[i].index);

		if (!e)
			break;
		if (e->index < head.size) {
			add_path(b, &tree, head.size, i ? l->entry[i - 1] : NULL, &proof, e);
			end = e->index + 1;
		} else {
			e->has_pending = true;
			e->pending = true;
		}
		l->entry[l->n_entry++] = e;
	}
	if (l && end > 0)
		add_vouched(b, &tree, at->log, end, head.size, l);
	return l;
}

/* Gives the arena one block for all entries and their proofs, if they are many. */
static void reserve_entries(struct bundling *b, unsigned count)
{
	const size_t usual_hashes = 24, unshared_hashes = 4;
	const size_t size = count
			    * (sizeof(Trac__ProvedEntry) + unshared_hashes * HASH_SIZE
			       + usual_hashes * sizeof(ProtobufCBinaryData));
	if (b->arena && size > b->arena->left && arena_extend(b->arena, size))
		huge_pages_advise(b->arena->at, b->arena->left);
}

static void add_found(struct bundling *b, const struct found *found)
{
	unsigned first = 0;
	reserve_entries(b, found->count);
	b->bundle.log = get(b, (found->count + 1) * sizeof *b->bundle.log);
	while (first < found->count && !b->failed) {
		unsigned end = first + 1;

		while (end < found->count && found->at[end].log == found->at[first].log)
			end++;
		b->bundle.log[b->bundle.n_log++] = add_author(b, found->at + first, end - first);
		first = end;
	}
}

/* Adds the evidence if this log is forked. */
static void add_fork(struct bundling *b, uint32_t log)
{
	struct fork_row row;
	Trac__KnownFork *k;
	char *text;
	if (branch_is(b->txn, log))
		log = branch_beside(b->txn, log);
	const int forked = fork_find(b->txn, log, &row, &b->fault);
	/* damaged evidence cannot say which entries are in doubt, so do not answer */
	b->failed = b->failed || forked < 0;
	if (forked <= 0 || !ledger_fork_is_provable(b->queries->ledger, b->txn, log))
		return;
	k = get(b, sizeof *k);
	text = get(b, ORIGIN_MAX + 1 + sizeof row.from);
	trac__known_fork__init(k);
	log_origin(b->txn, log, text);
	k->origin = text;
	for (size_t i = 0; i < b->bundle.n_fork; i++) {
		if (!strcmp(b->bundle.fork[i]->origin, text))
			return;
	}
	k->from = memcpy(text + ORIGIN_MAX + 1, row.from, sizeof row.from);
	k->has_evidence = true;
	k->evidence = (ProtobufCBinaryData){ row.bytes.size, (uint8_t *)row.bytes.data };
	b->bytes += row.bytes.size;
	b->bundle.fork[b->bundle.n_fork++] = k;
}

static void add_forks(const struct queries *self, struct bundling *b, const struct found *found)
{
	b->bundle.fork = get(b, (b->bundle.n_log + 1) * sizeof *b->bundle.fork);
	add_fork(b, ledger_member_log(self->ledger));
	for (unsigned i = 0; i < found->count && !b->failed; i++) {
		if (i == 0 || found->at[i].log != found->at[i - 1].log)
			add_fork(b, found->at[i].log);
	}
}

unsigned query_read_log_sizes(struct ledger *ledger, struct txn *t, struct horizon *row,
			      unsigned room)
{
	unsigned count = 0;
	struct log_list l;
	log_list_begin(&l, t);
	while (log_list_next(&l)) {
		struct checkpoint seen;
		struct horizon h = { .held = l.size };

		head_find(t, l.log, HEAD_SEEN, &seen, NULL);
		h.seen = seen.size;
		if (l.log == ledger_member_log(ledger)
		    || l.log == ledger_own_log(ledger)->holding_log
		    || branch_main(l.origin, h.origin) || (h.held == 0 && h.seen == 0))
			continue;
		if (row && count < room)
			row[count] = h;
		count++;
	}
	walk_end(&l.walk);
	return count;
}

static void add_if_incomplete(struct bundling *b, uint32_t log)
{
	struct log_state s;
	log_state(b->txn, log, &s);
	Trac__KnownHead *k = s.head[HEAD_SEEN] > s.held ? get(b, sizeof *k + ORIGIN_MAX + 1) : NULL;
	if (!k || !log_origin(b->txn, log, (char *)(k + 1)))
		return;
	trac__known_head__init(k);
	k->origin = (char *)(k + 1);
	k->has_size = k->has_held = true;
	k->size = s.head[HEAD_SEEN];
	k->held = s.held;
	b->bundle.known[b->bundle.n_known++] = k;
}

/* Adds heads whose entries are not all held, to show what the answer may lack. The core knows
 * which logs these are, so the others are not read. */
static void add_known(const struct queries *self, struct bundling *b)
{
	const struct log_id *id;
	b->bundle.known = get(b, (log_last(b->txn) + 1) * sizeof *b->bundle.known);
	if (!b->failed && self->own->number)
		add_if_incomplete(b, self->own->number);
	for (uint32_t at = 0;
	     !b->failed
	     && (id = gossip_next_incomplete(replication_gossip(self->replication), &at));) {
		const struct closed_log *closed;
		const struct member *m = registry_author(self->registry, id, &closed);
		const uint32_t log = m ? log_find(b->txn, closed ? closed->origin : m->origin) : 0;
		if (log && log != self->own->number)
			add_if_incomplete(b, log);
	}
}

/* Completes the figures before alarms are listed, because an incomplete list could look like no
 * alarms. If damage prevents this, the administrator is informed and the known alarms are
 * listed. */
static int catch_up(struct queries *self, const Trac__LookupRequest *q, struct fault *f)
{
	if (!q->has_scope || q->scope != TRAC__LOOKUP_SCOPE__LOOKUP_WATCH
	    || ledger_count_now(self->ledger, f) == 0)
		return 0;
	if (f->code == FAULT_BUSY)
		return -1;
	alert_raise(self->runtime, TOPIC_FIGURES, f);
	*f = (struct fault){ 0 };
	return 0;
}

/* Without a request, the entries are those already in `found`. */
static int bundler_fill(struct queries *self, struct bundling *b, const Trac__LookupRequest *q,
			struct found *found, struct fault *f)
{
	b->queries = self;
	const char *query = q && q->query ? q->query : "";
	if (q && query_find_events(self, b->txn, q, query, found, f) < 0)
		return -1;
	if (registry_size(self->registry) == 0 && *self->settings->standalone
	    && !self->own->awaits_restore)
		return fault_set(f, FAULT_UNPROVED,
				 "this node cannot show devices until it is "
				 "admitted to the network. Repeat trac join, or "
				 "return to standalone work with: sudo trac "
				 "init standalone");
	if (registry_size(self->registry) == 0)
		return fault_set(f, FAULT_UNPROVED,
				 "cannot verify the events about '%.64s': "
				 "this node has not received the member log yet. Connect it to "
				 "another node (see trac peers)",
				 query);
	b->bundle.has_version = b->bundle.has_made_ms = true;
	b->bundle.version = 1;
	b->bundle.network = (char *)self->settings->network;
	b->bundle.query = (char *)query;
	b->bundle.made_ms = clock_wall_ms();
	b->bundle.has_cut = b->bundle.cut = found->cut;
	add_members(self, b);
	drop_repeated(self, b->txn, found);
	place_held(self, found);
	add_found(b, found);
	add_forks(self, b, found);
	if (b->failed && b->fault.code)
		return fault_take(f, b->fault.code, b->fault.text, b->fault.parts);
	if (b->failed)
		return fault_set(f, FAULT_IO,
				 "cannot read an entry of a log. Run trac store check");
	/* An answer about one device leaves half of the space to the member log. A wide answer was
	 * already cut to fit. */
	const bool wide = !q || (q->has_scope && q->scope != TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE);
	return b->bytes <= (wide ? BUNDLE_WIDE_BYTES_MAX - 1024 * 1024 : BUNDLE_BYTES_MAX / 2)
		       ? 0
		       : fault_set(f, FAULT_LIMIT,
				   "%u events match, which is too many for one answer. Give "
				   "a more precise identifier",
				   found->count);
}

static void bundling_clear(struct bundling *b)
{
	if (b->arena)
		arena_destroy(b->arena);
	b->arena = NULL;
}

static int bundler_run(struct queries *self, const Trac__LookupRequest *q, struct found *found,
		       bundler_take *take, void *ctx, struct fault *f)
{
	struct bundling b = { .bundle = TRAC__BUNDLE__INIT, .is_for_trac = !q };
	b.txn = q && catch_up(self, q, f) < 0 ? NULL : txn_begin(self->store, false, f);
	if (!b.txn)
		return -1;
	add_known(self, &b);
	const int rc = bundler_fill(self, &b, q, found, f);
	if (rc == 0)
		take(ctx, &b.bundle);
	txn_abort(b.txn);
	bundling_clear(&b);
	return rc;
}

int query_make_bundle(struct queries *self, const Trac__LookupRequest *q, bundler_take *take,
		      void *ctx, struct fault *f)
{
	struct found found = { 0 };
	const int rc = bundler_run(self, q, &found, take, ctx, f);
	free(found.at);
	return rc;
}

int bundler_make_of(struct queries *self, struct found *found, bundler_take *take, void *ctx,
		    struct fault *f)
{
	return bundler_run(self, NULL, found, take, ctx, f);
}

void lookup_write_entries(struct queries *self, struct txn *t, const Trac__LookupRequest *q,
			  struct buffer *out)
{
	struct bundling b = { .txn = t, .bundle = TRAC__BUNDLE__INIT };
	struct found found = { 0 };
	struct fault ignored;
	if (bundler_fill(self, &b, q, &found, &ignored) == 0)
		pack(&b.bundle, out);
	free(found.at);
	bundling_clear(&b);
}

/* --- a bundle that the worker thread makes --- */

struct bundle_task {
	struct queries *queries;
	struct call *call;
	struct read_task read;
	struct bundling bundling;
	bundler_take *take;
	void *ctx;
	struct fault fault;
};

static void prepare_bundle(void *ctx, struct txn *t)
{
	struct bundle_task *b = ctx;
	b->bundling.txn = t;
	add_known(b->queries, &b->bundling);
	b->call->members_size = registry_size(b->queries->registry);
}

static void make_bundle(void *ctx, struct ledger *snapshot, struct txn *t)
{
	struct bundle_task *b = ctx;
	struct queries view = query_view(b->queries, snapshot);
	struct found found = { 0 };
	const int64_t began_us = clock_work_us();
	(void)t;
	if (bundler_fill(&view, &b->bundling, b->call->request->lookup, &found, &b->fault) == 0)
		b->take(b->ctx, &b->bundling.bundle);
	b->bundling.queries = NULL;
	free(found.at);
	bundling_clear(&b->bundling);
	b->call->work_us = clock_work_us() - began_us;
}

static void on_bundle_made(void *ctx, const struct fault *failure)
{
	struct bundle_task *b = ctx;
	if (!failure && b->fault.code)
		failure = &b->fault;
	call_finish(b->call, failure);
}

static void bundle_task_destroy(void *work)
{
	struct bundle_task *b = work;
	ledger_cancel_read(b->queries->ledger, &b->read);
	bundling_clear(&b->bundling);
	free(b);
}

void query_start_bundle(struct queries *self, struct call *c, bundler_take *take, void *ctx)
{
	static const struct call_work type = { .destroy = bundle_task_destroy };
	struct bundle_task *b = malloc(sizeof *b);
	*b = (struct bundle_task){
		.queries = self,
		.call = c,
		.read = { .prepare = prepare_bundle,
			  .work = make_bundle,
			  .done = on_bundle_made,
			  .ctx = b },
		.bundling.bundle = TRAC__BUNDLE__INIT,
		.take = take,
		.ctx = ctx,
	};
	ledger_queue_read(self->ledger, &b->read);
	call_defer(c, &type, b);
}

/* --- the reply to trac --- */

struct lookup_task {
	Trac__LookupRequest request; /* with codes; owns their list */
	struct bundling bundling;
	bool names_own_event, has_hub;
	struct contact contact;
	struct alias code[]; /* of the query, then of each device */
};

/* Borrows the request. NULL: it is refused. */
static struct lookup_task *lookup_create(struct queries *self, const Trac__Request *request,
					 struct fault *f)
{
	const Trac__LookupRequest *q = request->lookup;
	if (catch_up(self, q, f) < 0)
		return NULL;
	struct lookup_task *l = calloc(1, sizeof *l + (q->n_device + 1) * sizeof *l->code);
	char **device = calloc(q->n_device + 1, sizeof *device);
	l->request = *q;
	l->request.device_code = device;
	l->request.n_device_code = 0;
	trac__bundle__init(&l->bundling.bundle);
	l->bundling.is_for_trac = true;
	l->bundling.members_root = (struct span){ request->members_root.data,
						  request->members_root.len };
	/* people ask for what was typed, and events have a code for some of it */
	l->request.code = q->query && privatedb_find_query_code(self->privatedb, q->query, l->code)
				  ? l->code->text
				  : NULL;
	if (q->n_device > 1)
		privatedb_hold(self->privatedb);
	for (size_t i = 0; i < q->n_device; i++) {
		if (privatedb_find_query_code(self->privatedb, q->device[i], &l->code[i + 1]))
			device[l->request.n_device_code++] = l->code[i + 1].text;
	}
	privatedb_release(self->privatedb);
	return l;
}

/* Whether query names an event of this node, such as "gamma/2": only its author corrects it, so
 * nobody knows more if it is here. */
static bool names_own_event(const struct queries *self, const char *query)
{
	const size_t size = strlen(self->settings->member);
	const struct member *us = registry_by_name(self->registry, self->settings->member);
	return query && !strncmp(query, self->settings->member, size) && query[size] == '/' && us
	       && gossip_seen_size(replication_gossip(self->replication), &us->log)
			  <= self->own->size;
}

/* Reads what only the event loop may read. t must stay open for lookup_write(). */
static void lookup_prepare(struct lookup_task *l, const struct queries *self, struct txn *t)
{
	l->bundling.txn = t;
	add_known(self, &l->bundling);
	l->names_own_event = names_own_event(self, l->request.query);
	l->has_hub = query_has_server(self);
	if (!self->own->keeps_own_scope)
		l->contact = query_assess_contact(self);
}

/* Like reply_write(), for a reply that may have many megabytes. */
static void write_large_reply(const Trac__Reply *reply, struct buffer *out)
{
	const size_t size = protobuf_c_message_get_packed_size(&reply->base);
	buffer_reset(out);
	uint8_t *to = buffer_grow(out, size);
	if (!to)
		return;
	huge_pages_advise(to, size);
	protobuf_c_message_pack(&reply->base, to);
}

/* Hubs are never asked about the name of a lot or a donor, only about its devices found here. */
static bool is_unknown_name(const struct lookup_task *l)
{
	const Trac__LookupRequest *q = &l->request;
	if (l->bundling.bundle.n_log > 0 || !q->has_scope || !q->query)
		return false;
	return q->scope == TRAC__LOOKUP_SCOPE__LOOKUP_LOT
	       || (q->scope == TRAC__LOOKUP_SCOPE__LOOKUP_DONOR && !query_may_send_donor(q->query));
}

/* Writes the packed reply, which may be a refusal. n may be a snapshot. */
static void lookup_write(struct lookup_task *l, struct queries *self, struct buffer *out)
{
	Trac__Reply reply = TRAC__REPLY__INIT;
	Trac__Asked asked = TRAC__ASKED__INIT; /* nobody but this node */
	char *server = l->contact.server;
	struct found found = { 0 };
	struct fault f = { 0 };
	const int rc = bundler_fill(self, &l->bundling, &l->request, &found, &f);
	reply.body_case = TRAC__REPLY__BODY_BUNDLE;
	reply.bundle = &l->bundling.bundle;
	reply.has_witness_policy = true;
	reply.witness_policy = self->settings->witness_policy;
	if ((self->own->keeps_own_scope || l->contact.is_short)
	    && !(l->names_own_event && reply.bundle->n_log))
		reply.asked = &asked;
	reply.has_until_ms = found.until_ms != 0;
	reply.until_ms = found.until_ms;
	asked.has_kept = true; /* else this reply is not sent alone */
	asked.kept = (l->has_hub || is_unknown_name(l)) && !l->contact.is_short;
	asked.has_has_all_logs = asked.has_all_logs = l->contact.is_short;
	asked.hub = &server;
	asked.n_hub = *server != '\0';
	if (rc == 0)
		write_large_reply(&reply, out);
	else
		reply_refusal(&f, out);
	free(found.at);
	bundling_clear(&l->bundling);
}

static void lookup_destroy(struct lookup_task *l)
{
	bundling_clear(&l->bundling);
	free(l->request.device_code);
	free(l);
}

static void look_up_in_loop(struct queries *self, struct call *c, struct lookup_task *l)
{
	struct fault f = { 0 };
	struct txn *t = txn_begin(self->store, false, &f);
	if (t) {
		lookup_prepare(l, self, t);
		lookup_write(l, self, &c->reply);
	} else {
		reply_refusal(&f, &c->reply);
	}
	txn_abort(t);
	lookup_destroy(l);
	if (hub_lookup_is_possible(self))
		hub_lookup_start(hub_lookup_create(self, c));
}

/*
 * Answers a lookup of many devices in the worker thread, so that certificates and exports do not
 * delay recording. The reply is the same as that of look_up_in_loop().
 */

/* A list of this length takes about 5 ms, and is answered in the event loop. */
#define SHORT_LIST_MAX 128

struct large_lookup {
	struct queries *queries;
	struct call *call;
	struct lookup_task *lookup; /* owned */
	struct read_task task;
	bool may_ask_hubs;
	struct hub_lookup *hubs; /* owned until it is started */
};

bool query_is_large(const Trac__LookupRequest *q)
{
	if (!q->has_scope)
		return false;
	if (q->scope == TRAC__LOOKUP_SCOPE__LOOKUP_LIST)
		return q->n_device > SHORT_LIST_MAX;
	return q->scope != TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE && !q->own_newest;
}

static void prepare_large(void *ctx, struct txn *t)
{
	struct large_lookup *l = ctx;
	lookup_prepare(l->lookup, l->queries, t);
	l->may_ask_hubs = hub_lookup_is_possible(l->queries);
}

static void look_up_in_worker(void *ctx, struct ledger *snapshot, struct txn *t)
{
	struct large_lookup *l = ctx;
	struct queries view = query_view(l->queries, snapshot);
	(void)t;
	lookup_write(l->lookup, &view, &l->call->reply);
	if (l->may_ask_hubs)
		l->hubs = hub_lookup_create(l->queries, l->call);
}

static void on_looked_up(void *ctx, const struct fault *failure)
{
	struct large_lookup *l = ctx;
	struct call *c = l->call;
	struct hub_lookup *hubs = l->hubs;
	l->hubs = NULL;
	if (!hub_lookup_start(hubs))
		call_finish(c, failure);
}

static void large_lookup_destroy(void *work)
{
	struct large_lookup *l = work;
	ledger_cancel_read(l->queries->ledger, &l->task);
	hub_lookup_destroy(l->hubs);
	lookup_destroy(l->lookup);
	free(l);
}

static void queue_large_lookup(struct queries *self, struct call *c, struct lookup_task *lookup)
{
	static const struct call_work type = { .destroy = large_lookup_destroy };
	struct large_lookup *l = malloc(sizeof *l);
	*l = (struct large_lookup){
		.queries = self,
		.call = c,
		.lookup = lookup,
		.task = { .prepare = prepare_large,
			  .work = look_up_in_worker,
			  .done = on_looked_up,
			  .ctx = l },
	};
	ledger_queue_read(self->ledger, &l->task);
	call_defer(c, &type, l);
}

void query_start_lookup(struct queries *self, struct call *c)
{
	struct fault f = { 0 };
	struct lookup_task *lookup = lookup_create(self, c->request, &f);
	if (!lookup)
		reply_refusal(&f, &c->reply);
	else if (query_is_large(c->request->lookup))
		queue_large_lookup(self, c, lookup);
	else
		look_up_in_loop(self, c, lookup);
}

/* --- this node's events, without proofs --- */

static void add_own_events(struct queries *self, struct txn *t, const struct found *found,
			   struct buffer *events, struct buffer *indexes)
{
	struct span bytes;
	for (const struct position *at = found->at; at < found->at + found->count; at++) {
		if (at->log != self->own->number || !log_entry(t, at->log, at->index, &bytes))
			continue;
		const ProtobufCBinaryData event = { bytes.size, (uint8_t *)bytes.data };
		write_bytes(events, &event, sizeof event);
		write_bytes(indexes, &at->index, sizeof at->index);
	}
}

void query_answer_own_events(struct queries *self, const Trac__Request *request, struct buffer *b)
{
	const Trac__OwnEventsRequest *q = request->own_events;
	Trac__LookupRequest list = TRAC__LOOKUP_REQUEST__INIT;
	Trac__OwnEventsReply reply = TRAC__OWN_EVENTS_REPLY__INIT;
	struct buffer events = { .max = SIZE_MAX / 2 }, indexes = events;
	struct found found = {};
	struct fault f;
	list.has_scope = true;
	list.scope = TRAC__LOOKUP_SCOPE__LOOKUP_LIST;
	list.n_device = q->n_device;
	list.device = q->device;
	struct txn *t = txn_begin(self->store, false, &f);
	if (t && query_find_events(self, t, &list, "", &found, &f) == 0) {
		add_own_events(self, t, &found, &events, &indexes);
		reply.n_event = reply.n_index = indexes.used / sizeof *reply.index;
		reply.event = (ProtobufCBinaryData *)events.data;
		reply.index = (uint64_t *)indexes.data;
		reply_body(TRAC__REPLY__BODY_OWN_EVENTS, &reply, b);
	} else {
		reply_refusal(&f, b);
	}
	txn_abort(t);
	free(found.at);
	buffer_clear(&events);
	buffer_clear(&indexes);
}
