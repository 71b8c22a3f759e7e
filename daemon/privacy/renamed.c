/*
 * A hub holds together what is known of a device or a disk whose identifier was erased. Else a
 * failed wipe would be lost when somebody records that device anew: its life would begin again.
 *
 * The copy has an alias of its author in the place of the identifier. The hub that confirms it
 * has an alias of its own, which nobody else can make from the identifier, and links both. When
 * that identifier is recorded again, by whoever has the device, the hub knows it, and links it,
 * too. These are events of its log (identity_linked), so all nodes join the lives alike.
 */
#include <stdlib.h>
#include <string.h>

#include "daemon/common/log.h"
#include "daemon/privacy/internal.h"
#include "proto/base/array.h"
#include "proto/wire/unpack.h"
#include "store/log/entries.h"
#include "store/log/followed.h"

/* Entries that are read in one turn: about 10 ms. */
#define TURN 512
/* Events of this hub about one alias: one for each member that has erased it, and for each way in
 * which it was recorded again. */
#define SAID_MAX 64
#define AT_ONCE 128  /* events of a commit */
#define LOOKS_MAX 64 /* logs with something new, in one turn */

struct renamed_link {
	Trac__IdentifierKind kind;
	char value[TEXT_MAX + 1], scope[TEXT_MAX + 1];
	struct alias alias; /* of this hub */
	char own_scope[TEXT_MAX + 1];
};

static Trac__Identifier identifier(Trac__IdentifierKind kind, const char *value, const char *scope)
{
	Trac__Identifier i = TRAC__IDENTIFIER__INIT;
	i.has_kind = true;
	i.kind = kind;
	i.value = (char *)value;
	if (*scope && kind == TRAC__IDENTIFIER_KIND__SERIAL)
		i.maker = (char *)scope;
	else if (*scope)
		i.scope = (char *)scope;
	return i;
}

/* --- what this hub has said of an identifier --- */

struct saying {
	const struct ident *want;
	bool found;
};

static void match(void *ctx, const struct ident *id)
{
	struct saying *s = ctx;
	s->found = s->found || ident_same(id, s->want);
}

static bool says(const Trac__Event *e, const struct ident *want)
{
	struct saying s = { want, false };
	event_idents(e, match, &s);
	return s.found;
}

/* Whether this hub has said that its alias stands for something; *same: for this value. */
static bool is_known(struct privacy *self, struct txn *t, const struct ident *own,
		     const struct ident *value, bool *same)
{
	struct position at[SAID_MAX];
	const unsigned count = index_find(ledger_index(self->ledger), t, KEY_VALUE, own->value,
					  strlen(own->value), at, SAID_MAX);
	bool known = false;
	*same = false;
	for (unsigned i = 0; i < count && i < SAID_MAX && !*same; i++) {
		Trac__Event *e = at[i].log == self->own->number ? event_stored(t, at[i]) : NULL;
		const bool is = e && says(e, own);

		known = known || is;
		*same = is && says(e, value);
		unpack_free(e);
	}
	return known;
}

/* The alias of this hub for an identifier, as the index has it. */
static void own_alias(const struct privacy *self, const struct ident *lost, struct alias *alias,
		      struct ident *own)
{
	keys_make_alias(self->keys, lost->value, alias);
	const Trac__Identifier i = identifier(lost->kind, alias->text, lost->scope);
	ident_normalise(&i, own);
}

/* --- linking --- */

void renamed_add(struct privacy *self, struct txn *t, const char *value, const char *scope,
		 const struct ident *lost, struct renamed *r)
{
	const Trac__Identifier i = identifier(lost->kind, value, scope);
	struct ident own, is;
	struct alias alias;
	bool same;
	own_alias(self, lost, &alias, &own);
	ident_normalise(&i, &is);
	is_known(self, t, &own, &is, &same);
	for (unsigned k = 0; k < r->count && !same; k++)
		same = r->at[k].kind == lost->kind && !strcmp(r->at[k].value, value)
		       && !strcmp(r->at[k].scope, scope);
	if (same)
		return;
	ARRAY_MORE(r->at, r->count, r->room);
	struct renamed_link *l = &r->at[r->count++];
	*l = (struct renamed_link){ .kind = lost->kind, .alias = alias };
	memcpy(l->value, value, strlen(value) + 1);
	memcpy(l->scope, scope, strlen(scope) + 1);
	memcpy(l->own_scope, lost->scope, sizeof l->own_scope);
}

/* From now on new events are looked at. */
static int begin(struct privacy *self, struct fault *f)
{
	struct txn *t = ledger_write(self->ledger, f);
	for (uint32_t log = 1; t && !followed_reached(t, self->own->number) && log <= log_last(t);
	     log++) {
		if (log != self->own->number && log != ledger_member_log(self->ledger))
			followed_set_reached(t, log, log_size(t, log));
	}
	if (t)
		followed_set_reached(t, self->own->number, 1);
	return t ? 0 : -1;
}

static int add_event(struct privacy *self, const struct renamed_link *l, struct buffer *b,
		     struct fault *f)
{
	Trac__IdentityLinked body = TRAC__IDENTITY_LINKED__INIT;
	Trac__Event e = TRAC__EVENT__INIT;
	Trac__Identifier is = identifier(l->kind, l->value, l->scope);
	Trac__Identifier own = identifier(l->kind, l->alias.text, l->own_scope);
	body.a = &is;
	body.b = &own;
	body.has_direction = true;
	body.direction = TRAC__LINK_DIRECTION__LINK;
	e.body_case = TRAC__EVENT__BODY_IDENTITY_LINKED;
	e.identity_linked = &body;
	return record_pack_own_event(self->record, &e, b, f);
}

/* Records up to AT_ONCE of them in one commit. */
static int record_some(struct privacy *self, const struct renamed_link *l, unsigned count,
		       struct fault *f)
{
	struct buffer b[AT_ONCE];
	struct span entry[AT_ONCE];
	int rc = 0;
	for (unsigned i = 0; i < count; i++) {
		buffer_init(&b[i], ENTRY_SIZE_MAX);
		rc = rc < 0 ? rc : add_event(self, &l[i], &b[i], f);
		entry[i] = (struct span){ b[i].data, b[i].used };
	}
	if (rc == 0)
		rc = record_own_entries(self->record, entry, count, f);
	for (unsigned i = 0; i < count; i++)
		buffer_clear(&b[i]);
	return rc;
}

int renamed_record(struct privacy *self, const struct renamed *r, struct fault *f)
{
	int rc = r->count > 0 ? begin(self, f) : 0;
	for (unsigned i = 0; rc == 0 && i < r->count; i += AT_ONCE)
		rc = record_some(self, r->at + i, r->count - i < AT_ONCE ? r->count - i : AT_ONCE,
				 f);
	return rc;
}

/* --- new events --- */

struct looking {
	struct privacy *privacy;
	struct txn *txn;
	const char *author;
	struct renamed found;
};

static void look_at_ident(void *ctx, const struct ident *id)
{
	struct looking *w = ctx;
	const struct ident said = ident_owned(id, w->author);
	struct ident own;
	struct alias alias;
	bool same;
	own_alias(w->privacy, &said, &alias, &own);
	if (is_known(w->privacy, w->txn, &own, &said, &same) && !same)
		renamed_add(w->privacy, w->txn, said.value, said.scope, &said, &w->found);
}

/* An entry whose copy is here will be emptied: what it says must not be said again. */
static void look_at_entry(struct looking *w, struct position at)
{
	Trac__Event *e = event_stored(w->txn, at);
	if (e && !event_is_copied(ledger_index(w->privacy->ledger), w->txn, at))
		event_idents(e, look_at_ident, w);
	unpack_free(e);
}

/* Reads what is new of a log. Returns how far it came. */
static uint64_t look_at_log(struct looking *w, uint32_t log, uint64_t from, unsigned *left)
{
	const struct member *m = log_author(w->privacy->registry, w->txn, log);
	const uint64_t end = log_size(w->txn, log);
	w->author = m ? m->name : "";
	for (; from < end && *left > 0; from++, --*left)
		look_at_entry(w, (struct position){ log, from });
	return from;
}

void renamed_link_new(struct privacy *self)
{
	struct fault f;
	struct looking w = { .privacy = self };
	uint64_t reached[LOOKS_MAX];
	uint32_t at[LOOKS_MAX];
	unsigned left = TURN, count = 0;
	if (self->settings->role == TRAC__ROLE__WORKSHOP || !ledger_may_append(self->ledger))
		return;
	w.txn = txn_begin(self->store, false, &f);
	if (!w.txn)
		return;
	const uint32_t last = followed_reached(w.txn, self->own->number) ? log_last(w.txn) : 0;
	for (uint32_t log = 1; log <= last && left > 0 && count < LOOKS_MAX; log++) {
		const uint64_t from = followed_reached(w.txn, log);

		if (log == self->own->number || log == ledger_member_log(self->ledger)
		    || from >= log_size(w.txn, log))
			continue;
		at[count] = log;
		reached[count++] = look_at_log(&w, log, from, &left);
	}
	txn_abort(w.txn);
	const int rc = renamed_record(self, &w.found, &f);
	struct txn *t = rc == 0 && count > 0 ? ledger_write(self->ledger, &f) : NULL;
	for (unsigned i = 0; t && i < count; i++)
		followed_set_reached(t, at[i], reached[i]);
	if (t)
		ledger_settle(self->ledger);
	if (rc < 0)
		log_line(LOG_ALERT, "cannot link redacted events to their corrected copies: %s",
			 f.text);
	free(w.found.at);
}
