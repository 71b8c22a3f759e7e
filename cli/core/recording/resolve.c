/* Signs an event for the device that its bar code, label, inventory number or IMEI finds. */
#include <string.h>

#include "cli/core/recording/internal.h"
#include "proto/event/id.h"
#include "proto/event/keys.h"
#include "proto/wire/unpack.h"

struct sought {
	struct ident typed;
	bool is_found;
};

/* Only a serial number needs no owner to join a device. */
static void seek_same(void *sought, const struct ident *id)
{
	struct sought *s = sought;
	s->is_found |= id->kind == s->typed.kind && !strcmp(id->value, s->typed.value)
		       && (id->kind == TRAC__IDENTIFIER_KIND__SERIAL || !*id->scope);
}

static bool has_maker(const struct life *l, const char *maker)
{
	for (const struct ident *id = l->ident; id < l->ident + l->ident_count; id++) {
		if (id->kind == TRAC__IDENTIFIER_KIND__SERIAL && !strcmp(id->scope, maker))
			return true;
	}
	return false;
}

/* A new device may have a serial number that another donor once used as an inventory number. */
static bool may_be_new(const struct life *l, const struct queued_event *one, const char *value)
{
	for (const struct ident *id = l->ident; id < l->ident + l->ident_count; id++) {
		if (id->kind == TRAC__IDENTIFIER_KIND__ASSET_TAG && !strcmp(id->value, value))
			return one->kind->tag == TRAC__EVENT__BODY_RECEIVED
			       && state_has_left(l->state);
	}
	return false;
}

static const struct life *find_only(const struct lives *all, const char *typed)
{
	const struct life *found = NULL;
	for (const struct life *l = all->life; l < all->life + all->count; l++) {
		if (!life_is_meant(l, typed) || life_is_void(l))
			continue;
		if (found)
			return NULL;
		found = l;
	}
	return found && life_ident(found) >= 0 ? found : NULL;
}

static int set_identifiers(struct queued_event *one, const struct life *l, struct fault *f)
{
	Trac__Identifier storage[EVENT_IDENTIFIERS_MAX], *list[EVENT_IDENTIFIERS_MAX];
	Trac__Identifier next = TRAC__IDENTIFIER__INIT;
	Trac__Event e = *one->event;
	struct fields names = { 0 };
	const int rc = life_fields(l, &names, f);
	e.n_device = 0;
	e.device = list;
	for (unsigned i = 0; i < names.count && e.n_device < EVENT_IDENTIFIERS_MAX; i++) {
		const int kind = word_value(&trac__identifier_kind__descriptor, names.at[i].name);
		if (kind <= 0) {
			*(strcmp(names.at[i].name, "maker") ? &next.scope
							    : &next.maker) = names.at[i].value;
			continue;
		}
		next.has_kind = true;
		next.kind = (Trac__IdentifierKind)kind;
		next.value = names.at[i].value;
		storage[e.n_device] = next;
		list[e.n_device] = &storage[e.n_device];
		e.n_device++;
		next = (Trac__Identifier)TRAC__IDENTIFIER__INIT;
	}
	Trac__Event *resolved = rc == 0 ? event_copy(&e, f) : NULL;
	fields_clear(&names);
	if (!resolved)
		return -1;
	unpack_free(one->event);
	one->event = resolved;
	return 0;
}

int resolve_device(struct batch *b, struct queued_event *one, struct fault *f)
{
	const Trac__Event *e = one->event;
	struct sought s = { 0 };
	struct history h;
	/* Several identifiers state which device is meant. So do a tool and an edit. */
	if (e->n_device != 1 || !kind_is_judged(one->kind) || one->context.is_report
	    || b->options.is_correction || event_id_is_of_copy(e->id.data))
		return 0;
	ident_normalise(e->device[0], &s.typed);
	if (*s.typed.scope && s.typed.kind != TRAC__IDENTIFIER_KIND__SERIAL)
		return 0;
	event_set_collect(&b->queue->events, e->device[0]->value, EVENT_SET_ALL, &h);
	int rc = 0;
	for (unsigned i = 0; i < h.count && !s.is_found; i++)
		event_idents(h.input[i].event, seek_same, &s);
	if (h.count && !s.is_found) {
		history_clear(&h);
		event_set_fold(&b->queue->events, e->device[0]->value, EVENT_SET_ALL, &h);
		const struct life *l = find_only(&h.lives, e->device[0]->value);
		if (l && (!*s.typed.scope || has_maker(l, s.typed.scope))
		    && !may_be_new(l, one, s.typed.value))
			rc = set_identifiers(one, l, f);
	}
	history_clear(&h);
	return rc;
}
