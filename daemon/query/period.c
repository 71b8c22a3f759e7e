/*
 * Answers an ExplainRequest that names no indicator, as trac export sends it. The reply lists the
 * events of the months and the member asked for, each with an identifier of its device. Events
 * about no single device are omitted.
 */
#include <stdlib.h>
#include <string.h>

#include "daemon/query/internal.h"
#include "proto/note/gap.h"
#include "proto/wire/cursor.h"
#include "store/db/row.h"
#include "store/index/index.h"
#include "store/log/branch.h"
#include "store/log/entries.h"

/* Events that are read for one reply, which must fit into UNPACK_BUDGET however short its rows
 * are. */
#define PAGE_EVENTS 512

struct page {
	struct queries *queries;
	struct txn *txn;
	const char *member; /* NULL: any */
	unsigned read, count;
	char reference[PAGE_EVENTS][REFERENCE_MAX], device[PAGE_EVENTS][TEXT_MAX + 1];
	Trac__Counted row[PAGE_EVENTS], *rows[PAGE_EVENTS];
};

static bool wants_log(void *ctx, uint32_t log)
{
	const struct page *p = ctx;
	char reference[REFERENCE_MAX];
	if (!p->member)
		return true;
	reference_write(p->txn,
			(struct position){
				log == p->queries->own->holding_log ? p->queries->own->number : log,
				0 },
			reference);
	reference[strcspn(reference, "/")] = '\0';
	return !strcmp(reference, p->member);
}

static bool add_event(void *ctx, struct position at)
{
	struct page *p = ctx;
	const struct queries *self = p->queries;
	if (p->read++ == PAGE_EVENTS)
		return false;
	if (!period_device(ledger_index(self->ledger), p->txn, at, p->device[p->count]))
		return true;
	/* As in a bundle, entries of the holding log have their future place in the local log. */
	if (at.log == self->own->holding_log)
		at = (struct position){ self->own->number, self->own->size + at.index };
	reference_write(p->txn, at, p->reference[p->count]);
	Trac__Counted *row = p->rows[p->count] = &p->row[p->count];
	trac__counted__init(row);
	row->reference = p->reference[p->count];
	row->device = p->device[p->count];
	p->count++;
	return true;
}

/* Where the next page begins: a month (u16), a log (u24) and an index (u40). */
#define PLACE_SIZE 10

static int write_page(struct page *p, struct period_place place, unsigned last_month,
		      struct buffer *b, struct fault *f)
{
	const struct period_visitor visitor = { wants_log, add_event, p };
	Trac__ExplainReply reply = TRAC__EXPLAIN_REPLY__INIT;
	uint8_t next[PLACE_SIZE];
	p->txn = txn_begin(p->queries->store, false, f);
	if (!p->txn)
		return -1;
	reply.has_next = period_visit(ledger_index(p->queries->ledger), p->txn, &place, last_month,
				      &visitor);
	if (txn_commit(p->txn, f) < 0)
		return -1;
	next[0] = (uint8_t)(place.month >> 8);
	next[1] = (uint8_t)place.month;
	put_u24(next + 2, place.at.log);
	put_u40(next + 5, place.at.index);
	reply.next = (ProtobufCBinaryData){ sizeof next, next };
	reply.n_counted = p->count;
	reply.counted = p->rows;
	reply_body(TRAC__REPLY__BODY_EXPLAIN, &reply, b);
	return 0;
}

int query_list_period(struct queries *self, const Trac__ExplainRequest *q,
		      const struct figures_query *asked, struct buffer *b, struct fault *f)
{
	struct period_place place = { .month = asked->from_month };
	const uint8_t *after = q->after.data;
	if (q->has_after && q->after.len != PLACE_SIZE)
		return fault_set(f, FAULT_INPUT,
				 "the requested position in the list of devices is "
				 "invalid");
	if (q->has_after) {
		place.month = (unsigned)after[0] << 8 | after[1];
		place.at = (struct position){ get_u24(after + 2), get_u40(after + 5) };
	}
	struct page *p = calloc(1, sizeof *p);
	p->queries = self;
	p->member = q->asked->structure;
	const int rc = write_page(p, place, q->asked->to ? asked->to_month : UINT16_MAX, b, f);
	free(p);
	return rc;
}
