/* The event feed: a bundle with the entries that this node has stored since a cursor. */
#include <stdlib.h>
#include <string.h>

#include "daemon/query/internal.h"
#include "proto/note/gap.h"
#include "proto/wire/cursor.h"
#include "store/db/row.h"
#include "store/index/index.h"
#include "store/log/branch.h"
#include "store/log/entries.h"

struct page {
	const struct queries *queries;
	struct txn *txn;
	bool skips_all; /* for CURSOR_NOW */
	unsigned most;
	size_t bytes;
	struct found found;
	struct cursor cursor;
	char *next; /* the cursor as text */
	bool has_more;
	unsigned restarts;
	char *restarted[LOGS_MAX]; /* the names of members, borrowed from the registry */
	struct buffer *out;
};

/* The number of entries of a log that can be put into a bundle. A log whose author is not known yet
 * has none, and is delivered later. */
static uint64_t deliverable_size(const struct page *p, uint32_t log, const char *origin)
{
	const struct closed_log *closed;
	char main[ORIGIN_MAX + 1];
	struct log_state s;
	struct log_id id;
	const bool is_branch = branch_main(origin, main);
	log_id_of(main, &id);
	if (!registry_author(p->queries->registry, &id, &closed))
		return 0;
	log_state(p->txn, log, &s);
	return is_branch ? s.head[HEAD_PROVED] : s.held;
}

static int read_root(const struct page *p, uint32_t log, uint64_t size, struct hash *root)
{
	struct log_tree tree;
	struct tree_reader reader;
	log_tree(&tree, &reader, p->txn, log);
	return tree_root(&reader, size, root);
}

/*
 * Whether the client has seen entries that are no longer in the log, as after a restore that lost
 * unpublished events. New entries then reuse their positions. A log that is merely shorter is still
 * being fetched, unless it is this node's log and has been recovered.
 */
static bool has_diverged(const struct page *p, uint32_t log, uint64_t size,
			 const struct cursor_position *seen)
{
	const struct queries *self = p->queries;
	struct hash root;
	if (size < seen->size)
		return log == self->own->number && (size > 0 || self->own->size == 0)
		       && ledger_is_complete(self->ledger);
	if (seen->size == 0 || (size == seen->size && log != self->own->number))
		return false;
	return read_root(p, log, seen->size, &root) < 0
	       || memcmp(root.b, seen->check, CURSOR_CHECK_SIZE) != 0;
}

/* Adds entries until the page is full. Tombstones are skipped: a redacted copy follows each. */
static int add_entries(struct page *p, uint32_t log, uint64_t size, struct cursor_position *seen)
{
	struct span entry;
	struct hash root;
	if (p->skips_all)
		seen->size = size;
	for (; seen->size < size && p->found.count < p->most && p->bytes < FEED_BYTES_MAX;
	     seen->size++) {
		if (!log_entry(p->txn, log, seen->size, &entry))
			return -1;
		p->bytes += entry.size;
		if (!gap_is_like(entry))
			p->found.at[p->found.count++] = (struct position){ log, seen->size };
	}
	p->has_more |= seen->size < size;
	if (seen->size == 0)
		return 0;
	if (read_root(p, log, seen->size, &root) < 0)
		return -1;
	memcpy(seen->check, root.b, CURSOR_CHECK_SIZE);
	return 0;
}

static int add_log(struct page *p, uint32_t log, struct fault *f)
{
	char origin[ORIGIN_MAX + 1];
	struct hash tag;
	if (log == ledger_member_log(p->queries->ledger) || log == p->queries->own->holding_log
	    || !log_origin(p->txn, log, origin))
		return 0;
	const uint64_t size = deliverable_size(p, log, origin);
	hash_bytes(origin, strlen(origin), &tag);
	struct cursor_position *seen = cursor_find(&p->cursor, tag.b);
	if (!seen)
		return fault_set(f, FAULT_LIMIT,
				 "the cursor (the position in the event feed) "
				 "lists too many logs");
	if (has_diverged(p, log, size, seen)) {
		const struct member *author = log_author(p->queries->registry, p->txn, log);
		if (author && p->restarts < LOGS_MAX)
			p->restarted[p->restarts++] = (char *)author->name;
		seen->size = 0;
	}
	if (seen->size >= size || add_entries(p, log, size, seen) == 0)
		return 0;
	return fault_set(f, FAULT_IO, "the log %s cannot be read. Run trac store check", origin);
}

static int select_entries(struct page *p, const char *after, struct fault *f)
{
	p->skips_all = !strcmp(after, CURSOR_NOW);
	if ((!p->skips_all && cursor_parse(&p->cursor, after, f) < 0)
	    || !(p->txn = txn_begin(p->queries->store, false, f)))
		return -1;
	int rc = 0;
	for (uint32_t log = 1; rc == 0 && log <= log_last(p->txn); log++)
		rc = add_log(p, log, f);
	txn_abort(p->txn);
	return rc;
}

static void write_reply(void *ctx, Trac__Bundle *bundle)
{
	Trac__Reply reply = TRAC__REPLY__INIT;
	struct page *p = ctx;
	bundle->query = p->next;
	bundle->has_cut = bundle->cut = p->has_more;
	reply.body_case = TRAC__REPLY__BODY_BUNDLE;
	reply.bundle = bundle;
	reply.n_restarted = p->restarts;
	reply.restarted = p->restarted;
	reply_write(&reply, p->out);
}

static int write_page(struct queries *self, struct page *p, struct fault *f)
{
	struct buffer text;
	int rc = 0;
	buffer_init(&text, CURSOR_TEXT_MAX);
	cursor_write(&p->cursor, &text);
	p->next = (char *)text.data;
	if (text.failed)
		rc = buffer_check(&text, FAULT_WORDS("the answer"), f);
	else if (p->found.count)
		rc = bundler_make_of(self, &p->found, write_reply, p, f);
	else
		write_reply(p, &(Trac__Bundle)TRAC__BUNDLE__INIT);
	buffer_clear(&text);
	return rc;
}

void query_answer_feed(struct queries *self, const Trac__Request *request, struct buffer *b)
{
	const Trac__FeedRequest *q = request->feed;
	struct position at[FEED_EVENTS_MAX];
	struct page *p = calloc(1, sizeof *p);
	struct fault f = { 0 };
	p->queries = self;
	p->most = q->most && q->most < FEED_EVENTS_MAX ? q->most : FEED_EVENTS_MAX;
	p->found.at = at;
	p->out = b;
	if (select_entries(p, q->after ? q->after : "", &f) < 0 || write_page(self, p, &f) < 0)
		reply_refusal(&f, b);
	free(p);
}
