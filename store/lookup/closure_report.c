/* Finds erasures of other disks that cite the same raw report. */
#include <stdlib.h>
#include <string.h>

#include "proto/event/keys.h"
#include "proto/history/history.h"
#include "proto/verdict/verdict.h"
#include "proto/wire/unpack.h"
#include "store/lookup/internal.h"

/* Limits on the reports followed for one closure and on the citations read for each. A device has a
 * few disks, and one run erases a few dozen. */
#define REPORTS_MAX 32
#define CITED_MAX 256

struct report {
	uint8_t sha256[32];
	uint32_t log;              /* log of its first citation in the closure */
	const Trac__Event *by;     /* borrowed from the closure */
};

struct reports {
	unsigned count;
	struct report item[REPORTS_MAX];
	uint32_t log;              /* log of the current event */
	const Trac__Event *by;     /* the current event */
};

static void take_report(void *ctx, enum event_key type, const void *key, size_t size)
{
	struct reports *r = ctx;
	if (type != KEY_REPORT || size != sizeof r->item[0].sha256 || r->count == REPORTS_MAX)
		return;
	for (unsigned i = 0; i < r->count; i++) {
		if (memcmp(r->item[i].sha256, key, size) == 0)
			return;
	}
	struct report *one = &r->item[r->count];
	memcpy(one->sha256, key, size);
	one->log = r->log;
	one->by = r->by;
	r->count++;
}

/* Adds the citations as shown only, because the other events of those disks do not matter. */
static void add_citations(struct closure *c, struct index *x, struct txn *t,
			  const struct report *r)
{
	struct candidates found;
	struct position at;
	unsigned looks = CITED_MAX;
	candidates_begin(&found, x, t, KEY_REPORT,
			 key_prefix(index_store(x), KEY_REPORT, r->sha256, sizeof r->sha256), 0);
	while (looks > 0 && candidates_next(&found, &at)) {
		looks--;
		Trac__Event *e = event_at(t, at);
		bool cites = e && e->body_case == TRAC__EVENT__BODY_DATA_ERASED &&
			     event_has_key(e, KEY_REPORT, r->sha256, sizeof r->sha256);
		if (cites && (at.log != r->log || !erasures_are_one_run(e, r->by)))
			closure_show(c, at, e);
		else
			unpack_free(e);
	}
	candidates_end(&found);
}

void closure_add_reports(struct closure *c, struct index *x, struct txn *t)
{
	struct reports *r = calloc(1, sizeof *r);
	unsigned count = c->count;
	for (unsigned i = 0; i < count && r->count < REPORTS_MAX; i++) {
		r->log = c->tied[i].at.log;
		r->by = c->tied[i].event;
		if (!c->tied[i].shown && r->by->body_case == TRAC__EVENT__BODY_DATA_ERASED)
			event_keys(r->by, take_report, r);
	}
	for (unsigned i = 0; i < r->count; i++)
		add_citations(c, x, t, &r->item[i]);
	free(r);
	closure_run(c, x, t);   /* adds their corrections */
}
