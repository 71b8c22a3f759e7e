/*
 * Links the shared code of a serial number (proto/redaction/serial_code.h) with the other forms in
 * which the logs have that number:
 *
 * - The private code that this node recorded with version 1.0 or earlier. Only this node knows the
 *   number behind that code.
 * - The number itself, if another event has it because it was typed differently or with --no-names.
 *
 * It also links the code of an inventory number with the number itself, if a log has that too.
 *
 * Each link is an identity_linked event in this node's log. Its side `a` is a code, and its side
 * `b` is the shared code or the number, of the same kind and maker.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/common/log.h"
#include "daemon/privacy/internal.h"
#include "proto/event/keys.h"
#include "proto/redaction/serial_code.h"
#include "proto/wire/unpack.h"
#include "store/log/entries.h"
#include "store/private/texts.h"

/* These limit the work of one turn. */
#define TEXTS_PER_TURN 1024
#define EVENTS_PER_CODE 64
#define LINKS_PER_TURN 128

struct link {
	uint8_t id[EVENT_ID_SIZE];
	struct alias code, shared;
	struct ident other;
	char typed[TEXT_MAX + 1];
};

struct turn {
	struct privacy *privacy;
	struct txn *txn;
	const struct text_row *row; /* the code that is being examined, and its text */
	char value[TEXT_MAX + 1];   /* that code as a normalised identifier */
	unsigned count;
	struct link link[LINKS_PER_TURN];
};

/* A link has a fixed id, so that it does not return after a correction or a redaction. A text that
 * is typed again after its erasure has a new row, and gets a new link. */
static void write_id(const struct turn *t, struct link *l)
{
	char text[3 * TEXT_MAX];
	struct hash h;
	const int size = snprintf(text, sizeof text, "link\t%lld\t%s\t%d\t%s\t%s",
				  (long long)t->row->id, l->code.text, (int)l->other.kind,
				  l->other.scope, l->other.value);
	hash_bytes(text, (size_t)size, &h);
	keys_hash(t->privacy->keys, 'l', h.b, h.b);
	memcpy(l->id, h.b, EVENT_ID_SIZE);
}

static void add_link(struct turn *t, struct link *l)
{
	struct position at;
	write_id(t, l);
	for (unsigned i = 0; i < t->count; i++) {
		if (memcmp(t->link[i].id, l->id, EVENT_ID_SIZE) == 0)
			return;
	}
	if (t->count < LINKS_PER_TURN
	    && !index_find(ledger_index(t->privacy->ledger), t->txn, KEY_EVENT, l->id,
			   EVENT_ID_SIZE, &at, 1))
		t->link[t->count++] = *l;
}

static void look_at_inventory_number(struct turn *t, const struct ident *id)
{
	struct link l = { .other = ident_of(id->kind, t->row->text, "") };
	memcpy(l.other.scope, id->scope, sizeof l.other.scope);
	if (!alias_read(t->value, &l.code)
	    || !privatedb_is_public_number(t->privacy->privatedb, t->txn, &l.other))
		return;
	l.shared = l.code;
	snprintf(l.typed, sizeof l.typed, "%s", t->row->text);
	add_link(t, &l);
}

static void look_at_ident(void *turn, const struct ident *id)
{
	struct turn *t = turn;
	if (strcmp(id->value, t->value) != 0)
		return;
	if (id->kind == TRAC__IDENTIFIER_KIND__ASSET_TAG) {
		look_at_inventory_number(t, id);
		return;
	}
	struct link l = { .other = ident_of(id->kind, t->row->text, id->scope) };
	if (!serial_code(t->row->text, &l.other, &l.shared) || !alias_read(t->value, &l.code))
		return;
	snprintf(l.typed, sizeof l.typed, "%s", t->row->text);
	if (strcmp(l.code.text, l.shared.text) != 0)
		ident_query(l.shared.text, l.other.value);
	else if (!ledger_has_identifier(t->privacy->ledger, t->txn, l.other.value))
		return;
	add_link(t, &l);
}

/* Most codes of serial numbers are shared, and no event has their number in another form. */
static bool may_need_link(const struct turn *t)
{
	struct serial_readings r;
	serial_readings(t->row->text, &r);
	for (unsigned i = 0; i < r.count; i++) {
		if (strcmp(r.code[i].text, t->row->key) == 0)
			return ledger_has_identifier(t->privacy->ledger, t->txn, r.value[i]);
	}
	return r.count > 0;
}

static void look_at_code(struct turn *t, enum event_key type)
{
	struct position at[EVENTS_PER_CODE];
	const unsigned count = index_find(ledger_index(t->privacy->ledger), t->txn, type, t->value,
					  strlen(t->value), at, EVENTS_PER_CODE);
	for (unsigned i = 0; i < count && i < EVENTS_PER_CODE; i++) {
		const bool counts = ledger_is_author(t->privacy->ledger, t->txn, at[i].log)
				    && !event_is_copied(ledger_index(t->privacy->ledger), t->txn,
							at[i]);
		Trac__Event *e = counts ? event_stored(t->txn, at[i]) : NULL;
		if (e)
			event_idents(e, look_at_ident, t);
		unpack_free(e);
	}
}

/* Returns the id of the row after which the next turn starts. */
static int64_t find_links(struct turn *t, int64_t done)
{
	unsigned rows = 0;
	t->row = texts_after(privatedb_texts(t->privacy->privatedb), done, TEXTS_PER_TURN);
	for (; t->row; t->row = t->row->next, rows++) {
		if (alias_is(t->row->key) && may_need_link(t)) {
			ident_query(t->row->key, t->value);
			look_at_code(t, KEY_VALUE);
			look_at_code(t, KEY_ANNOUNCED);
		}
		if (t->count == LINKS_PER_TURN)
			return done;
		done = t->row->id;
	}
	return rows < TEXTS_PER_TURN ? 0 : done;
}

/* Side b is written in its normalised form. Hubs would mistake a link to "x-..." for one of their
 * own (daemon/privacy/renamed.c). */
static int pack_link(struct privacy *self, struct link *l, struct buffer *out, struct fault *f)
{
	Trac__Identifier a = TRAC__IDENTIFIER__INIT;
	Trac__IdentityLinked body = TRAC__IDENTITY_LINKED__INIT;
	Trac__Event e = TRAC__EVENT__INIT;
	a.has_kind = true;
	a.kind = l->other.kind;
	char **owner = a.kind == TRAC__IDENTIFIER_KIND__ASSET_TAG ? &a.scope : &a.maker;
	*owner = *l->other.scope ? l->other.scope : NULL;
	Trac__Identifier b = a;
	a.value = l->code.text;
	b.value = l->other.value;
	body.a = &a;
	body.b = &b;
	body.has_direction = true;
	body.direction = TRAC__LINK_DIRECTION__LINK;
	e.has_id = true;
	e.id = (ProtobufCBinaryData){ EVENT_ID_SIZE, l->id };
	e.body_case = TRAC__EVENT__BODY_IDENTITY_LINKED;
	e.identity_linked = &body;
	return record_pack_own_event(self->record, &e, out, f);
}

/* The texts are stored first, because trac erase finds a shared code by its text. */
static int record_links(struct turn *t, struct fault *f)
{
	struct buffer b[LINKS_PER_TURN];
	struct span entry[LINKS_PER_TURN];
	int rc = 0;
	for (unsigned i = 0; i < t->count; i++) {
		struct link *l = &t->link[i];
		buffer_init(&b[i], ENTRY_SIZE_MAX);
		if (rc == 0
		    && !privatedb_store_text(t->privacy->privatedb, &l->shared, l->typed, f))
			rc = -1;
		if (rc == 0)
			rc = pack_link(t->privacy, l, &b[i], f);
		entry[i] = (struct span){ b[i].data, b[i].used };
	}
	rc = privatedb_commit(t->privacy->privatedb, rc, f);
	if (rc == 0)
		rc = record_own_entries(t->privacy->record, entry, t->count, f);
	for (unsigned i = 0; i < t->count; i++)
		buffer_clear(&b[i]);
	return rc;
}

void serial_links_continue(struct privacy *self)
{
	struct fault f;
	if (!ledger_is_complete(self->ledger) || !ledger_may_append(self->ledger)
	    || !privatedb_read(self->privatedb, &f))
		return;
	ledger_settle(self->ledger);
	struct turn *t = calloc(1, sizeof *t);
	if (!(t->txn = txn_begin(self->store, false, &f))) {
		free(t);
		return;
	}
	t->privacy = self;
	const int64_t done = find_links(t, self->linked_text);
	txn_abort(t->txn);
	if (t->count == 0 || record_links(t, &f) == 0)
		self->linked_text = done;
	else
		log_line(LOG_NOTE, "cannot link the codes of serial numbers yet: %s", f.text);
	texts_release(privatedb_texts(self->privatedb));
	free(t);
}
