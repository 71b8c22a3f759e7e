/* Opens the subsystem, and decides what may be sent to hubs. */
#include "daemon/query/query.h"

#include <stdlib.h>
#include <string.h>

#include "daemon/query/internal.h"
#include "proto/base/array.h"
#include "proto/bundle/attestation.h"
#include "proto/event/event.h"
#include "proto/event/keys.h"
#include "proto/redaction/leaves.h"
#include "proto/redaction/serial_code.h"
#include "proto/wire/unpack.h"

struct queries *query_create(const struct query_dependencies *d)
{
	struct queries *self = malloc(sizeof *self);
	*self = (struct queries){
		.runtime = d->runtime,
		.keys = d->keys,
		.ledger = d->ledger,
		.replication = d->replication,
		.privatedb = d->privatedb,
		.settings = ledger_settings(d->ledger),
		.store = ledger_store(d->ledger),
		.registry = ledger_registry(d->ledger),
		.own = ledger_own_log(d->ledger),
	};
	return self;
}

void query_destroy(struct queries *self)
{
	if (self)
		node_cache_clear(self);
	free(self);
}

struct queries query_view(const struct queries *self, struct ledger *snapshot)
{
	const struct queries view = {
		.runtime = self->runtime,
		.keys = self->keys,
		.ledger = snapshot,
		.settings = ledger_settings(snapshot),
		.store = self->store,
		.registry = self->registry,
		.own = ledger_own_log(snapshot),
	};
	return view;
}

/*
 * What of a lookup may be asked of hubs. Identifiers of devices travel, in their normalised form.
 * Typed text that may be anything else, such as the name of a person, never does. Of a word in
 * capitals, only the codes that it would have as a serial number travel.
 */

void values_clear(struct values *v)
{
	for (unsigned i = 0; i < v->count; i++)
		free(v->value[i]);
	free(v->value);
	*v = (struct values){ 0 };
}

static int compare_texts(const void *a, const void *b)
{
	return strcmp(*(char *const *)a, *(char *const *)b);
}

static void keep_once(struct values *v)
{
	unsigned kept = 0;
	if (v->count > 1)
		qsort(v->value, v->count, sizeof *v->value, compare_texts);
	for (unsigned i = 0; i < v->count; i++) {
		if (kept > 0 && !strcmp(v->value[kept - 1], v->value[i]))
			free(v->value[i]);
		else
			v->value[kept++] = v->value[i];
	}
	v->count = kept;
}

void values_add(struct values *v, const char *value)
{
	ARRAY_MORE(v->value, v->count, v->room);
	char *copy = strdup(value);
	v->value[v->count++] = copy;
}

/* Labels and scanners give serial numbers in capitals, also the rare ones without a digit. */
static bool is_in_capitals(const char *typed)
{
	return *typed && !typed[strspn(typed, "ABCDEFGHIJKLMNOPQRSTUVWXYZ-")];
}

bool query_may_send_text(const char *typed)
{
	struct alias code;
	bool any = false;
	if (alias_read(typed, &code) || (is_in_capitals(typed) && leaves_as_serial(typed)))
		return true;
	for (typed += strspn(typed, " \t"); *typed; typed += strspn(typed, " \t")) {
		const size_t size = strcspn(typed, " \t");
		const bool digit = strcspn(typed, "0123456789") < size;

		if (!digit && size > 3)
			return false;
		any |= digit;
		typed += size;
	}
	return any;
}

bool query_may_send_donor(const char *typed)
{
	char donor[TEXT_MAX + 1];
	return donor_number(typed, donor);
}

bool query_may_send_identifier(const Trac__Identifier *i, struct ident *out)
{
	ident_normalise(i, out);
	return !out->junk && out->strength == STRONG && !ident_is_of_part(out->kind)
	       && query_may_send_text(out->value);
}

/* Released hubs do not derive codes, and a word in capitals is sent only as a code. */
static void add_codes(struct values *v, const char *typed)
{
	struct serial_readings serial;
	serial_readings(typed, &serial);
	for (unsigned i = 0; i < serial.count; i++) {
		char value[TEXT_MAX + 1];
		ident_query(serial.code[i].text, value);
		values_add(v, value);
	}
}

/* The reference of an event, "member/1042", is asked for as it is. A text that has a code here,
 * such as an inventory number, is not sent. */
static void add_typed(struct queries *self, struct values *v, const char *typed)
{
	char value[IDENT_READINGS_MAX][TEXT_MAX + 1];
	struct alias code;
	if (strlen(typed) > TEXT_MAX)
		return;
	const bool travels = query_may_send_text(typed);
	const bool has_code = privatedb_find_query_code(self->privatedb, typed, &code);
	if ((travels || is_in_capitals(typed)) && (has_code || !leaves_as_serial(typed)))
		add_codes(v, typed);
	if (has_code) {
		ident_query(code.text, value[0]);
		values_add(v, value[0]);
	}
	if (!travels || has_code)
		return;
	if (strchr(typed, '/'))
		values_add(v, typed);
	else if (ident_readings(typed, value) > 0)
		values_add(v, value[0]);
}

static void add_devices(struct values *v, const Trac__ProvedEntry *e)
{
	struct fault ignored;
	Trac__Event *event = event_open((struct span){ e->bytes.data, e->bytes.len }, &ignored);
	for (size_t i = 0; event && i < event->n_device; i++) {
		struct ident is;

		if (query_may_send_identifier(event->device[i], &is))
			values_add(v, is.value);
	}
	unpack_free(event);
}

static void add_held(struct values *v, const Trac__Bundle *held)
{
	for (size_t i = 0; i < held->n_log; i++) {
		for (size_t k = 0; k < held->log[i]->n_entry; k++)
			add_devices(v, held->log[i]->entry[k]);
	}
}

void lookup_values(struct queries *self, const Trac__LookupRequest *q, const Trac__Bundle *held,
		   struct values *out)
{
	const Trac__LookupScope scope = q->has_scope ? q->scope : TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE;
	*out = (struct values){ 0 };
	if (scope == TRAC__LOOKUP_SCOPE__LOOKUP_WATCH)
		return;
	for (size_t i = 0; i < q->n_device; i++)
		add_typed(self, out, q->device[i]);
	if (scope == TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE)
		add_typed(self, out, q->query ? q->query : "");
	/* what may not be asked for is not asked for under another name */
	if (out->count > 0 || scope == TRAC__LOOKUP_SCOPE__LOOKUP_RECEIPT
	    || scope == TRAC__LOOKUP_SCOPE__LOOKUP_LOT || scope == TRAC__LOOKUP_SCOPE__LOOKUP_DONOR)
		add_held(out, held);
	keep_once(out);
}

static void add_ident(void *ctx, const struct ident *id)
{
	if (id->strength == STRONG || id->kind == TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL
	    || id->kind == TRAC__IDENTIFIER_KIND__WWN)
		values_add(ctx, id->value);
}

void event_values(const Trac__Bundle *b, struct values *out)
{
	for (size_t i = 0; i < b->n_log; i++) {
		for (size_t k = 0; k < b->log[i]->n_entry; k++) {
			const ProtobufCBinaryData *is = &b->log[i]->entry[k]->bytes;
			struct fault ignored;
			Trac__Event *e = event_open((struct span){ is->data, is->len }, &ignored);

			if (e)
				event_idents(e, add_ident, out);
			unpack_free(e);
		}
	}
	keep_once(out);
}
