/* Joins two records of one device, or parts them. */
#include "cli/core/corrections/same.h"

#include <stdio.h>
#include <stdlib.h>

#include "cli/core/corrections/internal.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/messages.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/wording/name.h"
#include "proto/event/check.h"

int same_add(struct batch *b, const struct ident *a, const struct ident *other, bool one,
	     struct fault *f)
{
	struct action link = { .source = FROM_EVENT };
	if (!*b->commune)
		return fault_set(f, FAULT_CONFIG, "this node has no commune (municipality), which "
						  "every event needs. In tracd.conf, set commune "
						  "to the INSEE code of the workshop's "
						  "municipality");
	const int rc = identity_add_link(&link.fields, a, other, one, f) < 0
			       ? -1
			       : batch_add_action(b, &link, f);
	action_clear(&link);
	return rc;
}

/* A device as somebody named it. */
struct named {
	struct query k;
	const struct life *life;
	struct ident ident;
};

static int same_find(struct client *c, const char *typed, struct named *out, struct fault *f)
{
	int rc = query_run(&out->k, &(struct query_request){ .client = c, .text = typed }, f);
	if (rc == 0 && view_is_of_event(&out->k.view))
		rc = query_whole(&out->k, c->home, f);
	out->life = rc == 0 ? target_find_life(&out->k.view, typed) : NULL;
	if (rc == 0 && !out->life)
		out->life = life_meant(&out->k.view.lives, typed);
	if (out->life && life_ident(out->life) < 0)
		out->life = NULL;
	if (rc < 0)
		return -1;
	if (!out->life)
		return fault_set(f, FAULT_ABSENT, MESSAGE_NOT_ONE_DEVICE,
						  quote_text(typed).text, quote_text(typed).text);
	/* the identifier that was typed, or the best one */
	int at = life_ident(out->life);
	for (unsigned i = 0; i < out->life->ident_count; i++) {
		if (ident_is(&out->life->ident[i], typed))
			at = (int)i;
	}
	out->ident = out->life->ident[at];
	return 0;
}

static int same_check(const struct named *a, const struct named *b, bool one, struct fault *f)
{
	bool are_one = false;
	for (unsigned i = 0; i < a->life->ident_count; i++)
		are_one |= ident_same(&a->life->ident[i], &b->ident)
			   && (*a->life->ident[i].scope || !*b->ident.scope);
	if (ident_same(&a->ident, &b->ident))
		return fault_set(f, FAULT_USAGE, "the two identifiers are the same: specify two "
						 "different ones");
	if (one && are_one)
		return fault_set(f, FAULT_REFUSED, "the two identifiers are already recorded as "
						   "one device");
	return 0;
}

/* Refuses a link that would not count. */
static int same_send(struct batch *b, const struct named n[2], bool one, struct fault *f)
{
	if (same_add(b, &n[0].ident, &n[1].ident, one, f) == 0 && batch_send(b, f) == 0)
		return 0;
	if (!(f->about.codes & WARNING_BIT(WARNING_NOT_COUNTED)))
		return -1;
	return fault_set(f, FAULT_REFUSED, "nothing was recorded, because another workshop keeps "
					   "one of these devices. Check both identifiers. If they "
					   "are right, ask that workshop to record the shipment");
}

int same_record(const char *home, struct same *s, struct fault *f)
{
	struct named *n = calloc(2, sizeof *n);
	struct batch *b = calloc(1, sizeof *b);
	int rc = batch_open(b, home, f);
	for (int i = 0; rc == 0 && i < 2; i++)
		rc = same_find(&b->client, s->typed[i], &n[i], f);
	if (rc == 0)
		rc = same_check(&n[0], &n[1], s->one, f);
	if (rc == 0)
		rc = same_send(b, n, s->one, f);
	for (int i = 0; i < 2; i++) {
		s->ident[i] = n[i].ident;
		query_clear(&n[i].k);
	}
	batch_close(b);
	free(b);
	free(n);
	return rc;
}
