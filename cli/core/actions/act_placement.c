/* Derives placements from the answers to an action, and stores them. */
#include "cli/core/actions/act_placement.h"

#include <stdio.h>
#include <string.h>

#include "cli/core/actions/act_day.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "proto/history/history.h"

static bool is_named(const struct act_kind *k, const char *name)
{
	return !strcmp(k->name, name);
}

bool act_takes_placement(const struct act_kind *k, const char *name)
{
	if (!strcmp(name, ACT_DUE))
		return is_named(k, "lent") || is_named(k, "rented");
	if (!strcmp(name, ACT_RESERVED_FOR))
		return is_named(k, "reserved");
	return is_named(k, "stored") || is_named(k, "reserved") || is_named(k, "returned");
}

static const struct life *life_of(const struct form *s)
{
	return s->known.life ? life_meant(&s->known.life->view.lives, s->typed) : NULL;
}

int act_placement_find(const char *home, const struct life *l, const char *typed,
		       struct placement *out, struct fault *f)
{
	const int best = l ? life_ident(l) : -1;
	const char *name = best < 0 ? typed : l->ident[best].value;
	*out = (struct placement){ .device = "" };
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	int found = db ? placements_get(db, name, out, f) : -1;
	/* It may have been placed before its serial number was known. */
	for (unsigned i = 0; found == 0 && l && i < l->ident_count; i++) {
		if ((int)i != best && !ident_is_of_part(l->ident[i].kind))
			found = placements_get(db, l->ident[i].value, out, f);
	}
	private_close(db);
	snprintf(out->device, sizeof out->device, "%s", name);
	return found < 0 ? -1 : 0;
}

int act_placement_read(const char *home, const struct form *s, struct placement *out,
		       struct fault *f)
{
	return act_placement_find(home, life_of(s), s->query, out, f);
}

static const char *answer(const struct act_kind *k, const struct fields *answers, const char *name)
{
	const char *value = act_takes_placement(k, name) ? fields_value(answers, name) : NULL;
	return value ? value + strspn(value, " ") : "";
}

static int take_text(const char *text, char *out, size_t size, struct fault *f)
{
	if (strlen(text) >= size || !text_is_clean(text, strlen(text)))
		return fault_set(
			f, FAULT_INPUT,
			_("A shelf or a name is too long, or is not one line of text. Shorten it."));
	snprintf(out, size, "%s", text);
	return 0;
}

int act_check_due(const char *due, const char *lent_on, struct fault *f)
{
	if (strcmp(due, lent_on) >= 0)
		return 0;
	return fault_set(f, FAULT_INPUT,
			 _("The due date is before the day of the loan. Choose a later date."));
}

static int take_due(const struct form *s, const char *typed, const char *lent_on,
		    struct placement *out, struct fault *f)
{
	char due[TIME_TEXT], from[TIME_TEXT];
	act_today(s, from);
	if (act_day_read(typed, due, f) < 0
	    || (lent_on && *lent_on && act_day_read(lent_on, from, f) < 0))
		return -1;
	if (act_check_due(due, from, f) < 0)
		return -1;
	return take_text(due, out->due, sizeof out->due, f);
}

int act_placement_after(const char *home, const struct form *s, const struct act_kind *k,
			const struct fields *answers, struct placement *out, struct fault *f)
{
	const struct step *step = state_step(kind_by_name(k->kind));
	const char *shelf = answer(k, answers, ACT_SHELF), *due = answer(k, answers, ACT_DUE);
	struct placement before;
	if (act_placement_read(home, s, &before, f) < 0)
		return -1;
	*out = before;
	if (step->custody == CUSTODY_TAKE || step->next >= STATE_IN_TRANSFER)
		out->shelf[0] = out->due[0] = out->reserved_for[0] = '\0';
	if ((*shelf || is_named(k, "stored"))
	    && take_text(shelf, out->shelf, sizeof out->shelf, f) < 0)
		return -1;
	if (*due && take_due(s, due, fields_value(answers, ACT_DAY), out, f) < 0)
		return -1;
	if (step->next == STATE_RESERVED
	    && take_text(answer(k, answers, ACT_RESERVED_FOR), out->reserved_for,
			 sizeof out->reserved_for, f)
		       < 0)
		return -1;
	if (!strcmp(out->shelf, before.shelf) && !strcmp(out->due, before.due)
	    && !strcmp(out->reserved_for, before.reserved_for))
		out->device[0] = '\0';
	return 0;
}

static int store_one(struct private_db *db, const struct form *s, const struct placement *p,
		     bool remove, struct fault *f)
{
	uint8_t event[EVENT_ID_SIZE];
	if (!*p->device || hex_read(event, sizeof event, fields_value(&s->event, "id")) < 0)
		return 0;
	return remove ? placements_remove(db, event, f) : placements_add(db, event, p, f);
}

int act_placements_store(const char *home, const struct form *device, const struct placement *p,
			 unsigned count, bool remove, struct fault *f)
{
	unsigned i = 0;
	while (i < count && !*p[i].device)
		i++;
	if (i == count)
		return 0;
	struct private_db *db = private_open(home, PRIVATE_WRITE, f);
	int rc = db ? private_begin(db, f) : -1;
	if (rc == 0) {
		for (; rc == 0 && i < count; i++)
			rc = store_one(db, &device[i], &p[i], remove, f);
		rc = private_end(db, rc, f);
	}
	private_close(db);
	return rc;
}

int act_placements_correct(const char *home, struct span pairs, struct fault *f)
{
	const size_t size = (size_t)2 * EVENT_ID_SIZE;
	struct private_db *db = private_open(home, PRIVATE_WRITE, f);
	int rc = db ? private_begin(db, f) : -1;
	if (rc == 0) {
		for (size_t at = 0; rc == 0 && at + size <= pairs.size; at += size)
			rc = placements_correct(db, pairs.data + at,
						pairs.data + at + EVENT_ID_SIZE, f);
		rc = private_end(db, rc, f);
	}
	private_close(db);
	return rc;
}
