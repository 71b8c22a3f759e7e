/*
 * Logs that a node with scope own holds from before and needs no longer.
 *
 * When trac scope own asks for it, hubs show what they have of them: hashes over the bytes of
 * entries, by a key that is new for each question and with the name of who answers. This node makes
 * the same from its own copy. So a hub that has not the bytes cannot answer, and none can answer
 * for another. What two hubs have shown whole may be left out of the store within the hour.
 *
 * The store as it was lies in store/aside/ until all that went is held here again, or until two
 * hubs have shown it anew, some days later. If no hub has a log any more, because they burnt down
 * meanwhile, it comes back into the store, and hubs get it from here.
 */
#include <dirent.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/common/random.h"
#include "daemon/partners/internal.h"
#include "proto/members/spare.h"
#include "store/db/beside.h"
#include "store/log/branch.h"
#include "store/log/emptied.h"
#include "store/log/followed.h"
#include "store/upkeep/repair.h"

/* A hub that is busy or was just started is asked again. */
#define SHOW_AGAIN_MS 2000
#define TRIES 15
/* A member gets a twentieth of a hub's time, and what a hub needs is about what is needed here. */
#define SHARE 20

#define SHOWN_HUBS_MAX 32 /* bits of shown_log.by */

/* --- a piece of a log, on both sides --- */

/* A log that hubs are to show, and the result. */
struct shown_log {
	char origin[ORIGIN_MAX + 1];
	uint32_t number; /* in the store that has it */
	uint64_t size;
	unsigned whole; /* how many hubs have shown all of it */
	uint32_t by;    /* these hubs, as bits */
};

struct piece {
	struct shown_log *log; /* at the workshop */
	const char *origin;
	uint32_t number;
	uint64_t first;
	uint32_t count;
};

struct emptied_list {
	size_t count;
	uint64_t *index; /* rising */
};

/* false: an entry is missing. */
static bool piece_hash(struct txn *t, const struct piece *p, const ProtobufCBinaryData *key,
		       const char *hub, const struct emptied_list *without, struct hash *out)
{
	struct buffer b;
	struct span entry;
	size_t at = 0;
	/* one more entry than fits, as each piece has one */
	buffer_init(&b, SHOW_BYTES_MAX + 2 * ENTRY_SIZE_MAX);
	write_bytes(&b, key->data, key->len);
	write_text(&b, hub);
	write_text(&b, p->origin);
	write_u64(&b, p->first);
	for (uint64_t i = p->first; i < p->first + p->count && !b.failed; i++) {
		if (at < without->count && without->index[at] == i)
			at++;
		else if (log_entry(t, p->number, i, &entry))
			write_span(&b, entry);
		else
			b.failed = true;
	}
	const bool whole = !b.failed && at == without->count;
	if (whole)
		hash_bytes(b.data, b.used, out);
	buffer_clear(&b);
	return whole;
}

/* --- a hub shows entries --- */

struct answering {
	Trac__ShowReply reply;
	Trac__Shown row[SHOW_RANGES_MAX], *pointer[SHOW_RANGES_MAX];
	struct hash hash[SHOW_RANGES_MAX];
	uint64_t emptied[SHOW_ENTRIES_MAX];
	size_t emptied_count;
};

static void show_range(struct partners *self, struct txn *t, const Trac__ShowRequest *q, size_t at,
		       struct answering *a)
{
	const Trac__ShowRange *r = q->range[at];
	struct piece p = { .origin = r->origin, .first = r->first, .count = r->count };
	struct emptied_list gone = { .index = a->emptied + a->emptied_count };
	Trac__Shown *out = a->pointer[at] = &a->row[at];
	struct span entry;
	trac__shown__init(out);
	a->reply.n_shown++;
	p.number = log_find(t, p.origin);
	if (!p.number || p.first > ENTRIES_MAX || p.first + p.count > log_size(t, p.number))
		return;
	for (uint64_t i = p.first; i < p.first + p.count; i++) {
		if (log_entry(t, p.number, i, &entry) && gap_is_like(entry)
		    && emptied_copy(t, p.number, i) != i)
			gone.index[gone.count++] = i;
	}
	if (!piece_hash(t, &p, &q->key, self->settings->member, &gone, &a->hash[at]))
		return;
	a->emptied_count += gone.count;
	out->has_hash = true;
	out->hash = (ProtobufCBinaryData){ HASH_SIZE, a->hash[at].b };
	out->n_emptied = gone.count;
	out->emptied = gone.index;
}

static bool is_sound(const Trac__ShowRequest *q)
{
	uint64_t entries = 0;
	for (size_t i = 0; i < q->n_range; i++) {
		if (!q->range[i]->origin || strlen(q->range[i]->origin) > ORIGIN_MAX)
			return false;
		entries += q->range[i]->count;
	}
	return q->key.len == SHOW_KEY_SIZE && q->n_range <= SHOW_RANGES_MAX
	       && entries <= SHOW_ENTRIES_MAX;
}

void partners_answer_show(struct partners *self, const Trac__Request *request, struct buffer *b)
{
	const Trac__ShowRequest *q = request->show;
	struct answering *a = calloc(1, sizeof *a);
	struct fault f = { 0 };
	struct txn *t = NULL;
	if (!is_sound(q))
		fault_set(&f, FAULT_INPUT,
			  "invalid request for log entries: the request must "
			  "include a key, and can ask for at most %d entries from "
			  "at most %d logs",
			  SHOW_ENTRIES_MAX, SHOW_RANGES_MAX);
	else
		t = txn_begin(self->store, false, &f);
	if (t) {
		trac__show_reply__init(&a->reply);
		a->reply.shown = a->pointer;
		for (size_t i = 0; i < q->n_range; i++)
			show_range(self, t, q, i, a);
		reply_body(TRAC__REPLY__BODY_SHOW, &a->reply, b);
		txn_abort(t);
	} else {
		reply_refusal(&f, b);
	}
	free(a);
}

/* --- a workshop has them shown --- */

/* hubs: that could answer such questions now. */
typedef void shown_done(void *ctx, unsigned hubs);

struct showing {
	struct partners *partners;
	struct store *from;
	struct shown_log *log;
	unsigned count, at; /* the next entry is of this log */
	uint64_t first;
	uint64_t entries; /* that were asked for */
	unsigned hubs;
	char hub[SHOWN_HUBS_MAX][MEMBER_NAME_MAX + 1];
	unsigned pieces; /* of the question that is open */
	struct piece piece[SHOW_RANGES_MAX];
	uint8_t key[SHOW_KEY_SIZE];
	unsigned tries;
	struct job due;
	shown_done *done;
	void *ctx;
};

/* NULL is allowed; done is not called. */
static void shown_cancel(struct showing *s)
{
	if (!s)
		return;
	replication_cancel_question(s->partners->replication, s);
	job_cancel(&s->due);
	free(s);
}

static void end_showing(struct showing *s)
{
	const unsigned hubs = s->hubs;
	for (unsigned i = 0; i < s->count; i++) {
		s->log[i].whole = 0;
		for (uint32_t by = s->log[i].by; by; by &= by - 1)
			s->log[i].whole++;
	}
	s->done(s->ctx, hubs);
}

static void go_on_in(struct showing *s, int64_t ms)
{
	job_schedule(&s->due, ms);
}

/* Takes as many of the next entries as hubs show at once. */
static void choose_pieces(struct showing *s, struct txn *t)
{
	unsigned entries = 0;
	size_t bytes = 0;
	struct span entry;
	s->pieces = 0;
	while (s->at < s->count && s->pieces < SHOW_RANGES_MAX && entries < SHOW_ENTRIES_MAX
	       && bytes < SHOW_BYTES_MAX) {
		struct shown_log *l = &s->log[s->at];
		struct piece *p = &s->piece[s->pieces++];

		*p = (struct piece){ l, l->origin, l->number, s->first, 0 };
		while (p->first + p->count < l->size && entries < SHOW_ENTRIES_MAX
		       && bytes < SHOW_BYTES_MAX) {
			if (log_entry(t, p->number, p->first + p->count++, &entry))
				bytes += entry.size;
			entries++;
		}
		s->first += p->count;
		if (s->first >= l->size) {
			s->first = 0;
			s->at++;
		}
	}
}

/* Whether a hub has shown that piece; without: the entries that it says were emptied. */
static bool is_shown(const struct showing *s, struct txn *t, unsigned piece, const char *hub,
		     const Trac__Shown *said)
{
	const ProtobufCBinaryData key = { sizeof s->key, (uint8_t *)s->key };
	const struct emptied_list without = { said->n_emptied, said->emptied };
	struct hash own;
	return said->has_hash && said->hash.len == HASH_SIZE
	       && piece_hash(t, &s->piece[piece], &key, hub, &without, &own)
	       && !memcmp(said->hash.data, own.b, HASH_SIZE);
}

/* Whether another hub has shown the piece with the same entries emptied: one alone could say that
 * of all that it lost. */
static bool is_confirmed(const struct showing *s, const Trac__ShowReply *const said[SHOWN_HUBS_MAX],
			 uint32_t good, unsigned hub, unsigned piece)
{
	const Trac__Shown *one = said[hub]->shown[piece];
	bool is = one->n_emptied == 0;
	for (unsigned i = 0; i < s->hubs && !is; i++) {
		const Trac__Shown *other = good >> i & 1 && i != hub ? said[i]->shown[piece] : NULL;

		is = other && other->n_emptied == one->n_emptied
		     && !memcmp(other->emptied, one->emptied,
				one->n_emptied * sizeof *one->emptied);
	}
	return is;
}

/* Which hubs have shown that piece, as bits. */
static uint32_t judge(const struct showing *s, struct txn *t, unsigned piece,
		      const Trac__ShowReply *const said[SHOWN_HUBS_MAX])
{
	uint32_t good = 0, known = 0;
	for (unsigned i = 0; i < s->hubs; i++) {
		if (said[i] && is_shown(s, t, piece, s->hub[i], said[i]->shown[piece]))
			good |= UINT32_C(1) << i;
	}
	for (unsigned i = 0; i < s->hubs; i++) {
		if (good >> i & 1 && is_confirmed(s, said, good, i, piece))
			known |= UINT32_C(1) << i;
	}
	return known;
}

/* The place of that hub among those that answer; only the first question finds new ones.
 * SHOWN_HUBS_MAX: it is none. */
static unsigned hub_place(struct showing *s, const char *name)
{
	const struct member *m = registry_by_name(s->partners->registry, name);
	unsigned at = 0;
	while (at < s->hubs && strcmp(s->hub[at], name))
		at++;
	if (at < s->hubs || s->entries > 0 || at == SHOWN_HUBS_MAX || !m
	    || m->role != TRAC__ROLE__HUB)
		return at < s->hubs ? at : SHOWN_HUBS_MAX;
	snprintf(s->hub[s->hubs++], sizeof s->hub[0], "%s", name);
	return at;
}

/* Sorts the answers by hub. Returns how many there are. */
static unsigned take_answers(struct showing *s, const struct hub_answer *told, unsigned count,
			     const Trac__ShowReply *said[SHOWN_HUBS_MAX])
{
	unsigned answers = 0;
	for (unsigned i = 0; i < count; i++) {
		const Trac__Reply *r = told[i].reply->reply;

		if (!r || r->body_case != TRAC__REPLY__BODY_SHOW || r->show->n_shown != s->pieces)
			continue;
		const unsigned at = hub_place(s, told[i].hub);
		if (at < SHOWN_HUBS_MAX) {
			said[at] = r->show;
			answers++;
		}
	}
	return answers;
}

static void on_answers(void *ctx, const struct hub_answer *told, unsigned count)
{
	struct showing *s = ctx;
	const Trac__ShowReply *said[SHOWN_HUBS_MAX] = { NULL };
	const unsigned answers = take_answers(s, told, count, said);
	const int64_t began_us = clock_work_us();
	struct fault f;
	if ((answers < HUBS_ASKED || answers < s->hubs) && ++s->tries < TRIES) {
		go_on_in(s, SHOW_AGAIN_MS);
		return;
	}
	struct txn *t = txn_begin(s->from, false, &f);
	for (unsigned i = 0; i < s->pieces; i++) {
		s->piece[i].log->by &= t ? judge(s, t, i, said) : 0;
		s->entries += s->piece[i].count;
	}
	txn_abort(t);
	s->pieces = s->tries = 0;
	if (answers < HUBS_ASKED)
		s->at = s->count;
	go_on_in(s, SHARE * (clock_work_us() - began_us) / 1000 / (answers + 1));
}

/* Asks all linked hubs for the pieces. false: none is linked. */
static bool ask_pieces(struct showing *s)
{
	Trac__ShowRange range[SHOW_RANGES_MAX], *pointer[SHOW_RANGES_MAX];
	Trac__ShowRequest show = TRAC__SHOW_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	random_bytes(s->key, sizeof s->key);
	for (unsigned i = 0; i < s->pieces; i++) {
		trac__show_range__init(&range[i]);
		range[i].origin = (char *)s->piece[i].origin;
		range[i].has_first = range[i].has_count = true;
		range[i].first = s->piece[i].first;
		range[i].count = s->piece[i].count;
		pointer[i] = &range[i];
	}
	show.has_key = true;
	show.key = (ProtobufCBinaryData){ sizeof s->key, s->key };
	show.n_range = s->pieces;
	show.range = pointer;
	request.body_case = TRAC__REQUEST__BODY_SHOW;
	request.show = &show;
	return replication_ask(s->partners->replication, &request, HUBS_TRIED_MAX, on_answers, s);
}

static void on_show_due(void *ctx)
{
	struct showing *s = ctx;
	struct fault f;
	struct txn *t = s->pieces ? NULL : txn_begin(s->from, false, &f);
	if (t)
		choose_pieces(s, t);
	txn_abort(t);
	if (s->pieces == 0)
		end_showing(s);
	else if (!ask_pieces(s))
		on_answers(s, NULL, 0);
}

/* Asks the linked hubs for all entries of these logs, piece by piece, in a twentieth of their time.
 * from has the copy of this node. Both are borrowed until done is called. */
static struct showing *shown_ask(struct partners *self, struct store *from, struct shown_log *log,
				 unsigned count, shown_done *done, void *ctx)
{
	struct showing *s = calloc(1, sizeof *s);
	*s = (struct showing){
		.partners = self, .from = from, .log = log, .count = count, .done = done, .ctx = ctx
	};
	job_init(&s->due, self->runtime, "challenge hubs", on_show_due, s);
	for (unsigned i = 0; i < count; i++)
		log[i].by = UINT32_MAX;
	go_on_in(s, 0);
	return s;
}

/* --- logs that need not be held --- */

struct pruning {
	struct showing *showing; /* NULL: no hub is being asked */
	unsigned count;
	struct shown_log *log; /* owned */
	uint64_t shown, kept;  /* entries, once the hubs have answered */
	unsigned hubs;
	char hub[SHOWN_HUBS_MAX][MEMBER_NAME_MAX + 1];
};

void pruning_destroy(struct partners *self)
{
	if (!self->pruning)
		return;
	shown_cancel(self->pruning->showing);
	free(self->pruning->log);
	free(self->pruning);
	self->pruning = NULL;
}

/* A log that is held and concerns this node no longer. Logs that have ended stay, and so do entries
 * that no author has signed: they may be from here, recorded under a name that is now that of
 * another. */
static bool is_idle(const struct partners *self, struct txn *t, uint32_t log, struct shown_log *out)
{
	struct log_state s;
	struct log_id id;
	if (branch_is(t, log) || !log_origin(t, log, out->origin))
		return false;
	log_id_of(out->origin, &id);
	log_state(t, log, &s);
	out->number = log;
	out->size = s.held;
	const struct member *m = registry_by_log(self->registry, &id);
	return m && s.held > 0 && s.held == s.head[HEAD_PROVED]
	       && (!gossip_wants_log(replication_gossip(self->replication), &id)
		   || scope_is_lent(self->replication, t, m));
}

/* Marks what may go, and takes back older marks of what has to stay. Hubs get from here what none
 * of them has. */
static void on_idle_shown(void *ctx, unsigned hubs)
{
	struct partners *self = ctx;
	struct pruning *s = self->pruning;
	struct fault f;
	struct txn *t;
	s->shown = s->kept = 0;
	for (unsigned i = 0; i < s->count; i++) {
		const struct spare_facts facts = { hubs, s->log[i].whole, -1 };
		const enum spare_fate fate = spare_judge(&facts);
		const bool goes = fate == SPARE_GOES;
		struct log_id id;

		log_id_of(s->log[i].origin, &id);
		t = ledger_write(self->ledger, &f);
		if (t)
			spare_set(t, s->log[i].number, goes ? s->log[i].size : 0, clock_wall_ms());
		if (fate == SPARE_IS_LACKING)
			scope_lend(self->replication, registry_by_log(self->registry, &id));
		*(goes ? &s->shown : &s->kept) += s->log[i].size;
	}
	ledger_commit(self->ledger);
	s->hubs = s->showing->hubs;
	memcpy(s->hub, s->showing->hub, sizeof s->hub);
	shown_cancel(s->showing);
	s->showing = NULL;
}

static int begin_idle(struct partners *self, struct fault *f)
{
	struct pruning *s = self->pruning;
	if (s->showing)
		return 0;
	struct txn *t = txn_begin(self->store, false, f);
	if (!t)
		return -1;
	free(s->log);
	s->shown = s->kept = s->hubs = s->count = 0;
	s->log = calloc(log_last(t) + 1, sizeof *s->log);
	for (uint32_t log = 1; log <= log_last(t); log++)
		s->count += is_idle(self, t, log, &s->log[s->count]);
	txn_abort(t);
	if (s->count == 0)
		return 0;
	s->showing = shown_ask(self, self->store, s->log, s->count, on_idle_shown, self);
	return 0;
}

void partners_answer_pruning(struct partners *self, const Trac__Request *q, struct buffer *b)
{
	Trac__SpareReply body = TRAC__SPARE_REPLY__INIT;
	struct fault f = { 0 };
	char *hub[SHOWN_HUBS_MAX];
	if (!self->pruning)
		self->pruning = calloc(1, sizeof *self->pruning);
	if (self->own->keeps_own_scope && q->spare->begin && begin_idle(self, &f) < 0)
		pruning_destroy(self);
	const struct pruning *s = self->pruning;
	if (!s || f.code) {
		reply_refusal(&f, b);
		return;
	}
	body.has_later = body.later = !self->own->keeps_own_scope;
	body.has_waits = body.waits = s->showing != NULL;
	body.has_done = s->showing != NULL;
	body.done = s->showing ? s->showing->entries : 0;
	body.has_shown = body.has_kept = !s->showing;
	body.shown = s->shown;
	body.kept = s->kept;
	for (unsigned i = 0; i < s->hubs; i++)
		hub[body.n_hub++] = (char *)s->hub[i];
	body.hub = hub;
	reply_body(TRAC__REPLY__BODY_SPARE, &body, b);
}

/* --- the store as it was before trac scope own made room --- */

#define DAY_S 86400
/* A look is due a bit earlier than after a day, for machines that run in the mornings. */
#define LOOK_S (DAY_S - 4 * 3600)
#define LOOK_AGAIN_MS 3600000
#define PATH_ROOM (sizeof((struct settings *)0)->home + 96)

struct pruned {
	struct partners *partners;
	int64_t next_ms;       /* not before */
	char name[64];         /* of the file; "": none is being looked at */
	int days;              /* since it was put there */
	struct beside opening; /* all pages are checked: that takes long */
	struct store *store;   /* owned */
	struct fault fault;    /* why it could not be opened */
	unsigned count, at;    /* at: the log that comes back */
	uint64_t back;         /* entries that have */
	struct shown_log *log; /* owned; what the store lacks */
	struct showing *showing;
	struct job due; /* for the next step */
};

static void end_look(struct pruned *l)
{
	shown_cancel(l->showing);
	l->showing = NULL;
	beside_wait(&l->opening);
	store_close(l->store);
	l->store = NULL;
	free(l->log);
	l->log = NULL;
	l->name[0] = '\0';
}

void pruned_destroy(struct partners *self)
{
	if (!self->pruned)
		return;
	end_look(self->pruned);
	job_cancel(&self->pruned->due);
	free(self->pruned);
	self->pruned = NULL;
}

static void path_of(const struct pruned *l, char path[PATH_ROOM])
{
	snprintf(path, PATH_ROOM, "%s/store/aside/%s", l->partners->settings->home, l->name);
}

/* Remembers the look in the times of the file: it was put there when it was changed last. */
static void note_look(const struct pruned *l)
{
	const struct timespec times[2] = { { .tv_nsec = UTIME_NOW }, { .tv_nsec = UTIME_OMIT } };
	char path[PATH_ROOM];
	path_of(l, path);
	if (utimensat(AT_FDCWD, path, times, AT_SYMLINK_NOFOLLOW) < 0)
		log_line(LOG_TRACE, "cannot update the timestamps of %s", path);
}

static void remove_file(struct pruned *l)
{
	char path[PATH_ROOM];
	path_of(l, path);
	if (unlink(path) == 0)
		log_line(LOG_NOTE,
			 "deleted store/aside/%s: all its entries are in the database, "
			 "or two hubs have confirmed that they hold them",
			 l->name);
}

/* --- what comes back --- */

/* Whether the entries that are here are those of the file. */
static bool continues(struct txn *was, const struct shown_log *log, struct txn *t, uint32_t number)
{
	struct tree_reader reader;
	struct log_tree tree;
	struct frontier here;
	struct hash root, want;
	if (log_size(t, number) == 0)
		return true;
	log_tree(&tree, &reader, was, log->number);
	if (!log_frontier(t, number, &here) || tree_root(&reader, here.size, &want) < 0)
		return false;
	frontier_root(&here, &root);
	return hash_equal(&root, &want);
}

/* Appends the next entries of a log, as if a peer had sent them. Returns whether it is whole; -1:
 * fault. */
static int return_some(struct pruned *l, struct txn *was, const struct shown_log *log,
		       struct fault *f)
{
	struct span entry[FRAME_ENTRIES_MAX], note;
	struct hash leaf[FRAME_ENTRIES_MAX];
	struct checkpoint head;
	struct known_log k;
	struct log_id id;
	unsigned count = 0;
	size_t bytes = 0;
	log_id_of(log->origin, &id);
	if (ledger_write_log(l->partners->ledger, &id, &k, f) <= 0)
		return -1;
	const uint64_t first = log_size(k.txn, k.number);
	if (!head_get(was, log->number, HEAD_PROVED, &head, &note)
	    || !continues(was, log, k.txn, k.number))
		return fault_set(f, FAULT_UNPROVED,
				 "this node holds a different version of the "
				 "log %s",
				 log->origin);
	if (head_take(k.txn, k.number, &head, note, f) < 0)
		return -1;
	while (count < FRAME_ENTRIES_MAX && first + count < log->size && bytes < FRAME_BYTES_MAX
	       && log_entry(was, log->number, first + count, &entry[count])) {
		emptied_leaf(was, log->number, first + count, entry[count], &leaf[count]);
		bytes += entry[count++].size;
	}
	if (count > 0 && log_append_hashed(k.txn, k.number, entry, leaf, count, NULL) == 0)
		head_advance(k.txn, k.number);
	const bool whole = first + count >= log->size;
	if (whole && head_take(k.txn, k.number, &head, note, f) < 0)
		return -1;
	if (!whole && count == 0)
		return fault_set(f, FAULT_IO, "the log %s cannot be read", log->origin);
	ledger_note_change(l->partners->ledger, &id, k.number, first, count, bytes);
	return whole;
}

static void return_next(struct pruned *l)
{
	struct fault f = { 0 };
	while (l->at < l->count && l->log[l->at].whole > 0)
		l->at++;
	if (l->at == l->count) {
		if (l->back > 0) {
			fault_set(&f, FAULT_REFUSED,
				  "this node had removed %llu events from its database to save "
				  "space, but the hubs turned out to be missing them. It has "
				  "restored them from its copy in store/aside/%s, so that the hubs "
				  "can fetch them",
				  (unsigned long long)l->back, l->name);
			alert_incident(l->partners->runtime, &f);
		}
		end_look(l);
		return;
	}
	if (!ledger_reserve_index(l->partners->ledger)) {
		job_schedule(&l->due, 1000);
		return;
	}
	struct txn *was = txn_begin(l->store, false, &f);
	const int rc = was ? return_some(l, was, &l->log[l->at], &f) : -1;
	txn_abort(was);
	if (rc < 0) {
		fault_prefix(&f,
			     "do not delete store/aside/%s: it may hold the only copy of some "
			     "events. The hubs do not have them, and tracd could not restore "
			     "them to the database",
			     l->name);
		alert_incident(l->partners->runtime, &f);
	}
	l->back += rc > 0 ? l->log[l->at].size : 0;
	l->at += rc != 0;
	job_schedule(&l->due, 0);
}

/* --- the look --- */

static void on_aside_shown(void *ctx, unsigned hubs)
{
	struct pruned *l = ctx;
	unsigned gone = 0, back = 0;
	for (unsigned i = 0; i < l->count; i++) {
		const struct spare_facts facts = { hubs, l->log[i].whole, l->days };
		const enum spare_fate fate = spare_judge(&facts);
		const struct closed_log *closed;
		struct log_id id;

		gone += fate == SPARE_GOES;
		back += fate == SPARE_IS_LACKING;
		/* return_next() passes over those that a hub has */
		l->log[i].whole = fate == SPARE_IS_LACKING ? 0 : 1;
		log_id_of(l->log[i].origin, &id);
		if (fate == SPARE_IS_LACKING)
			scope_lend(l->partners->replication,
				   registry_author(l->partners->registry, &id, &closed));
	}
	if (hubs >= HUBS_ASKED)
		note_look(l);
	else
		l->next_ms = clock_mono_ms() + LOOK_AGAIN_MS;
	if (gone == l->count)
		remove_file(l);
	shown_cancel(l->showing);
	l->showing = NULL;
	l->at = 0;
	l->back = 0;
	if (back > 0)
		job_schedule(&l->due, 0);
	else
		end_look(l);
}

/* Whether the store lacks entries that the file has. */
static bool is_lacking(const struct partners *self, struct txn *was, uint32_t log, struct txn *t,
		       struct shown_log *out)
{
	const struct closed_log *closed;
	struct log_id id;
	if (branch_is(was, log) || !log_origin(was, log, out->origin))
		return false;
	log_id_of(out->origin, &id);
	const struct member *m = registry_author(self->registry, &id, &closed);
	const uint32_t here = log_find(t, out->origin);
	out->number = log;
	out->size = log_size(was, log);
	return m && strcmp(m->name, self->settings->member)
	       && out->size > (here ? log_size(t, here) : 0);
}

static void compare(struct pruned *l)
{
	struct fault f;
	struct txn *was = txn_begin(l->store, false, &f),
		   *t = txn_begin(l->partners->store, false, &f);
	l->count = 0;
	l->log = was ? calloc(log_last(was) + 1, sizeof *l->log) : NULL;
	for (uint32_t log = 1; t && l->log && log <= log_last(was); log++)
		l->count += is_lacking(l->partners, was, log, t, &l->log[l->count]);
	const bool all_here = t && l->log && l->count == 0;
	txn_abort(t);
	txn_abort(was);
	if (all_here)
		note_look(l);
	if (all_here && l->days >= SPARE_DAYS)
		remove_file(l);
	if (l->count > 0)
		l->showing = shown_ask(l->partners, l->store, l->log, l->count, on_aside_shown, l);
	if (!l->showing) {
		l->next_ms = all_here ? 0 : clock_mono_ms() + LOOK_AGAIN_MS;
		end_look(l);
	}
}

static void open_file(void *ctx)
{
	struct pruned *l = ctx;
	char path[PATH_ROOM];
	path_of(l, path);
	l->store = store_open(path, STORE_FILE, &l->fault);
}

/* True for a second name of the store itself, left by a trac that was killed. */
static bool is_store(const struct partners *self, const struct stat *s)
{
	char path[PATH_ROOM];
	struct stat store;
	snprintf(path, sizeof path, "%s/store/data.mdb", self->settings->home);
	return stat(path, &store) == 0 && store.st_ino == s->st_ino && store.st_dev == s->st_dev;
}

/* Chooses a file at which nobody looked for a day. */
static bool choose_file(struct pruned *l)
{
	const int64_t now_s = clock_wall_ms() / 1000;
	char path[PATH_ROOM];
	struct dirent *e;
	struct fault ignored;
	struct stat s;
	snprintf(path, sizeof path, "%s/store/aside", l->partners->settings->home);
	DIR *d = opendir(path);
	const int fd = d ? dirfd(d) : -1;
	while (fd >= 0 && !l->name[0] && (e = readdir(d)) != NULL) {
		if (strncmp(e->d_name, SHRUNK_PREFIX, strlen(SHRUNK_PREFIX))
		    || strlen(e->d_name) >= sizeof l->name
		    || fstatat(fd, e->d_name, &s, AT_SYMLINK_NOFOLLOW) < 0
		    || is_store(l->partners, &s) || now_s - s.st_ctime < LOOK_S)
			continue;
		const bool has_age = now_s > s.st_mtime
				     && runtime_check_clock(l->partners->runtime, &ignored) == 0;
		l->days = has_age ? (int)((now_s - s.st_mtime) / DAY_S) : 0;
		memcpy(l->name, e->d_name, strlen(e->d_name) + 1);
	}
	if (d)
		closedir(d);
	return l->name[0] != '\0';
}

/* A damaged file stays: somebody may still save something from it. */
static void take_file(struct pruned *l)
{
	if (!atomic_load(&l->opening.ended)) {
		job_schedule(&l->due, 100);
		return;
	}
	beside_wait(&l->opening);
	if (l->store) {
		compare(l);
		return;
	}
	fault_prefix(&l->fault, "cannot read the logs that were moved out of the database by the "
				"command \"trac scope own\"");
	alert_incident(l->partners->runtime, &l->fault);
	note_look(l);
	end_look(l);
}

static void on_look_due(void *ctx)
{
	struct pruned *l = ctx;
	if (l->opening.began)
		take_file(l);
	else
		return_next(l);
}

void pruned_check(struct partners *self)
{
	struct pruned *l = self->pruned;
	uint32_t hub[LINKS_MAX];
	if (!l && (l = self->pruned = calloc(1, sizeof *l))) {
		l->partners = self;
		job_init(&l->due, self->runtime, "check pruned logs", on_look_due, l);
	}
	if (!l || runtime_is_stopping(self->runtime))
		return;
	if (l->name[0] || clock_mono_ms() < l->next_ms
	    || gossip_list_servers(replication_gossip(self->replication), hub, LINKS_MAX)
		       < HUBS_ASKED
	    || !choose_file(l))
		return;
	if (beside_begin(&l->opening, open_file, l) < 0)
		end_look(l);
	else
		take_file(l);
}
