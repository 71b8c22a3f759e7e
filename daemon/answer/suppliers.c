/* Reads the contact of each workshop, and the date of its last event. */
#include "daemon/answer/suppliers.h"

#include <stdlib.h>

#include "store/derived/coverage.h"
#include "store/log/heads.h"

struct supplier {
	Trac__Supplier row; /* first, so that the row's address is that of the allocation */
	char contact[NOTICE_MAX + 1];
};

static void read_contact(struct txn *t, const struct member *m, char out[NOTICE_MAX + 1])
{
	const uint32_t log = log_find(t, m->origin);
	struct fault ignored;
	struct span note;
	struct head head;
	if (log && head_get(t, log, HEAD_PROVED, NULL, &note)
	    && head_parse(&head, note, &ignored) == 0)
		checkpoint_contact(head.note.text, out);
}

void suppliers_list(const struct node *n, struct txn *t, Trac__IndicatorReply *reply)
{
	const unsigned count = n->registry ? registry_count(n->registry) : 0;
	reply->supplier = (Trac__Supplier **)calloc(count + 1, sizeof *reply->supplier);
	for (unsigned i = 0; reply->supplier && i < count; i++) {
		const struct member *m = registry_member(n->registry, i);
		const int64_t recorded_ms = coverage_last_recorded(t, m, NULL);
		struct supplier *s = recorded_ms > 0 ? calloc(1, sizeof *s) : NULL;
		if (!s)
			continue;
		read_contact(t, m, s->contact);
		trac__supplier__init(&s->row);
		s->row.member = (char *)m->name;
		s->row.has_recorded_ms = true;
		s->row.recorded_ms = recorded_ms;
		s->row.contact = *s->contact ? s->contact : NULL;
		reply->supplier[reply->n_supplier++] = &s->row;
	}
}

void suppliers_clear(Trac__IndicatorReply *reply)
{
	for (size_t i = 0; i < reply->n_supplier; i++)
		free(reply->supplier[i]);
	free((void *)reply->supplier);
}
