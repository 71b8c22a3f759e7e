/* Walks the identifiers of an event. */
#include "proto/event/mention.h"

#include "proto/event/event.h"
#include "proto/event/keys.h"

struct walk {
	const char *author;
	mention_visit *visit;
	void *ctx;
};

static int visit_one(const struct walk *w, const Trac__Identifier *i, enum mention how)
{
	struct ident id;
	if (!i || i->kind == TRAC__IDENTIFIER_KIND__IDENTIFIER_UNSPECIFIED
	    || !protobuf_c_enum_descriptor_get_value(&trac__identifier_kind__descriptor, i->kind))
		return 0;
	ident_normalise(i, &id);
	if (id.junk)
		return 0;
	const struct ident own = ident_owned(&id, w->author);
	return w->visit(w->ctx, &own, how);
}

/* Events that passed event_checked() have at most max; foreign ones may have more. */
static int visit_list(const struct walk *w, Trac__Identifier *const *list, size_t count, size_t max,
		      enum mention how)
{
	int rc = 0;
	for (size_t i = 0; i < count && i < max && rc == 0; i++)
		rc = visit_one(w, list[i], how);
	return rc;
}

int event_mentions(const Trac__Event *e, const char *author, mention_visit *visit, void *ctx)
{
	const struct walk w = { author, visit, ctx };
	int rc;
	if (e->body_case == TRAC__EVENT__BODY_IDENTITY_LINKED) {
		if (event_links_parts(e))
			return 0;
		rc = visit_one(&w, e->identity_linked->a, MENTION_LINKED);
		return rc ? rc : visit_one(&w, e->identity_linked->b, MENTION_LINKED);
	}
	rc = visit_list(&w, e->device, e->n_device, EVENT_IDENTIFIERS_MAX, MENTION_DEVICE);
	if (rc == 0 && e->body_case == TRAC__EVENT__BODY_IDENTIFIED)
		rc = visit_list(&w, e->identified->seen, e->identified->n_seen,
				EVENT_IDENTIFIERS_MAX, MENTION_DEVICE);
	if (rc == 0 && e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED)
		rc = visit_list(&w, e->donation_announced->announced,
				e->donation_announced->n_announced, EVENT_LIST_MAX,
				MENTION_ANNOUNCED);
	return rc;
}
