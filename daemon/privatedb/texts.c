/*
 * What was typed here and no event says (store/private/texts.h), as tracd keeps it: a new event
 * gets codes for it, and whoever asks for a text finds the events with its code.
 */
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "daemon/privatedb/internal.h"
#include "proto/event/check.h"
#include "proto/event/personal.h"
#include "proto/ident/ident.h"
#include "proto/members/member.h"
#include "proto/redaction/erases.h"
#include "proto/redaction/leaves.h"
#include "proto/redaction/serial_code.h"
#include "proto/wire/unpack.h"
#include "store/log/entries.h"
#include "store/private/people.h"
#include "store/private/texts.h"

/* The newest events of a device tell its lot. */
#define PARTNER_EVENTS_MAX 64

/* The row of a text, by its own code. */
static const struct text_row *text_row_of(struct texts *t, const struct alias *own)
{
	const struct text_row *one = texts_find(t, own->text);
	return one && *one->text == TEXTS_REDIRECT && alias_is(one->text + 1)
		       ? texts_find(t, one->text + 1)
		       : one;
}

bool privatedb_find_code(const struct privatedb *self, const char *text, struct alias *out)
{
	if (strlen(text) > TEXT_MAX || alias_read(text, out))
		return false;
	keys_make_alias(self->keys, text, out);
	const struct text_row *one = text_row_of(self->texts, out);
	return one && alias_read(one->key, out);
}

bool privatedb_find_query_code(struct privatedb *self, const char *text, struct alias *out)
{
	if (strlen(text) > TEXT_MAX)
		return false;
	keys_make_alias(self->keys, text, out);
	return connection_may_have_text(self, out->text) && privatedb_find_code(self, text, out);
}

/* --- new events --- */

struct taking {
	struct privatedb *privatedb;
	struct txn *reader;
	const Trac__Event *event;
	bool no_names;
	struct fault *fault;
};

static bool is_member(void *ctx, const char *name)
{
	const struct taking *t = ctx;
	return registry_by_name(t->privatedb->registry, name) != NULL;
}

/* Whether an event that is held here says it in clear: who has such an event must find the device,
 * the lot or the donor of both. */
static bool is_said(const struct taking *t, const char *field, const char *text)
{
	char value[IDENT_READINGS_MAX][TEXT_MAX + 1];
	struct position at;
	enum event_key type = KEY_VALUE;
	unsigned count = 1;
	if (!strcmp(field, "lot") || !strcmp(field, "donor") || !strcmp(field, "scope")) {
		type = *field == 'l' ? KEY_LOT : KEY_DONOR;
		ident_scope(text, value[0]);
	} else if (!strcmp(field, "value") || !strcmp(field, "serial") || !strcmp(field, "wwn")) {
		count = ident_readings(text, value);
	} else {
		return false;
	}
	for (unsigned i = 0; i < count; i++) {
		if (index_find(ledger_index(t->privatedb->ledger), t->reader, type, value[i],
			       strlen(value[i]), &at, 1))
			return true;
	}
	return false;
}

/* Whether the address book lists the text as a role. After an error the text gets a code. */
static bool is_nobody(const struct privatedb *self, const char *text)
{
	struct fault ignored;
	struct private_db *db = privatedb_read(self, &ignored);
	return db && person_is_role(db, text, &ignored) > 0;
}

/* Whether another member says a lot there under a code for which there is no text here yet. */
static bool is_partner_lot(const struct taking *t, struct position at, struct alias *out)
{
	Trac__Event *e = at.log == t->privatedb->own->number ? NULL : event_stored(t->reader, at);
	const bool is = e && e->lot && alias_is(e->lot) && !texts_find(t->privatedb->texts, e->lot)
			&& alias_read(e->lot, out);
	unpack_free(e);
	return is;
}

/* Who types a lot for a device that another member has sent or announced in one means the same. */
static bool find_partner_lot(const struct taking *t, struct alias *out)
{
	static const enum event_key type[] = { KEY_VALUE, KEY_ANNOUNCED };
	struct position at[PARTNER_EVENTS_MAX];
	for (size_t i = 0; i < 2 * t->event->n_device; i++) {
		struct ident id;
		ident_normalise(t->event->device[i / 2], &id);
		unsigned count = index_find(ledger_index(t->privatedb->ledger), t->reader,
					    type[i % 2], id.value, strlen(id.value), at,
					    PARTNER_EVENTS_MAX);
		count = count < PARTNER_EVENTS_MAX ? count : PARTNER_EVENTS_MAX;
		while (count-- > 0) {
			if (is_partner_lot(t, at[count], out))
				return true;
		}
	}
	return false;
}

/* Fails if a lookup has failed: a text must not get a second code for that reason. */
static int check_lookups(const struct privatedb *self, struct fault *f)
{
	if (!self->texts->fault.code)
		return 0;
	*f = self->texts->fault;
	return -1;
}

static int add_text(struct privatedb *self, const char *key, const char *text, struct fault *f)
{
	self->uncoded_lot[0] = '\0';
	struct private_db *db = check_lookups(self, f) < 0 ? NULL : privatedb_write(self, f);
	return !db || texts_add(db, key, text, f) < 0 ? -1 : unsaved_stage_text(self, key, text, f);
}

/* Files a text under a code that was not made of it, and that code under the text's own. */
static int file_under(struct privatedb *self, const struct alias *code, const char *text,
		      struct fault *f)
{
	char to[ALIAS_SIZE + 2];
	struct alias own;
	keys_make_alias(self->keys, text, &own);
	snprintf(to, sizeof to, "%c%s", TEXTS_REDIRECT, code->text);
	if (strcmp(own.text, code->text) && add_text(self, own.text, to, f) < 0)
		return -1;
	return add_text(self, code->text, text, f);
}

const char *privatedb_store_text(struct privatedb *self, const struct alias *code, const char *text,
				 struct fault *f)
{
	const struct text_row *row = texts_find(self->texts, code->text);
	if (!row && add_text(self, code->text, text, f) < 0)
		return NULL;
	row = row ? row : texts_find(self->texts, code->text);
	return check_lookups(self, f) < 0 || !row ? NULL : row->key;
}

/* A device continues its history under a private code: the one from an earlier version, or the one
 * that replaced its shared code in a redaction. daemon/privacy/serial_links.c links it. */
static const char *code_of_serial(const struct taking *t, const char *text,
				  const struct alias *shared)
{
	const char *const hashed[] = { text, shared->text };
	for (size_t i = 0; i < sizeof hashed / sizeof *hashed; i++) {
		struct alias own;
		keys_make_alias(t->privatedb->keys, hashed[i], &own);
		if (ledger_has_identifier(t->privatedb->ledger, t->reader, own.text))
			return privatedb_store_text(t->privatedb, &own, text, t->fault);
	}
	return privatedb_store_text(t->privatedb, shared, text, t->fault);
}

/* A new code is made of the normalised number, so that 12-34 and 1234 remain one device. */
static const char *code_of_number(const struct taking *t, const char *text, const struct ident *id)
{
	struct privatedb *self = t->privatedb;
	struct alias code;
	if (privatedb_is_public_number(self, t->reader, id))
		return text;
	if (!privatedb_find_code(self, text, &code)) {
		keys_make_alias(self->keys, id->value, &code);
		if (!texts_find(self->texts, code.text)
		    && file_under(self, &code, text, t->fault) < 0)
			return NULL;
	}
	return privatedb_store_text(self, &code, text, t->fault);
}

static const char *code_of(void *ctx, const char *field, const char *text, const struct ident *id)
{
	const struct taking *t = ctx;
	struct alias code;
	if (id && id->kind == TRAC__IDENTIFIER_KIND__ASSET_TAG && !id->junk)
		return code_of_number(t, text, id);
	if (is_said(t, field, text)
	    || ((t->no_names || is_nobody(t->privatedb, text)) && !personal_has_number(text)))
		return text;
	if (id && serial_code(text, id, &code))
		return code_of_serial(t, text, &code);
	keys_make_alias(t->privatedb->keys, text, &code);
	if (!strcmp(field, "need"))
		alias_as_need(&code);
	const struct text_row *one = text_row_of(t->privatedb->texts, &code);
	if (one)
		return one->key;
	const bool is_partners = !strcmp(field, "lot") && find_partner_lot(t, &code);
	const int rc = is_partners ? file_under(t->privatedb, &code, text, t->fault)
				   : add_text(t->privatedb, code.text, text, t->fault);
	if (rc < 0)
		return NULL;
	one = texts_find(t->privatedb->texts, code.text);
	return check_lookups(t->privatedb, t->fault) < 0 ? NULL : one->key;
}

static bool keep(void *ctx, const char *placed)
{
	const struct taking *t = ctx;
	char id[2 * EVENT_ID_SIZE + 1];
	hex_write(id, t->event->id.data, EVENT_ID_SIZE);
	return add_text(t->privatedb, id, placed, t->fault) == 0;
}

/* Replaces a member's title, as the recipient of a shipment, by its name. Returns 1 if it did. */
static int name_recipient(const struct privatedb *self, Trac__TransferSent *sent, struct fault *f)
{
	const struct member *titled[2] = { NULL, NULL };
	for (unsigned i = 0; i < registry_count(self->registry); i++) {
		const struct member *m = registry_member(self->registry, i);
		if (member_is_named(m, sent->recipient))
			return 0;
		if (member_has_title(m, sent->recipient))
			titled[titled[0] != NULL] = m;
	}
	if (titled[1])
		return fault_set(f, FAULT_INPUT,
				 "the recipient is ambiguous: the members %s and "
				 "%s are both called \"%s\". Give the short name of the one you "
				 "mean, as listed by trac members",
				 titled[0]->name, titled[1]->name, sent->recipient);
	if (titled[0])
		sent->recipient = (char *)titled[0]->name;
	return titled[0] != NULL;
}

int privatedb_encode_texts(struct privatedb *self, struct txn *reader, Trac__Event *e,
			   bool no_names, bool *changed, struct fault *f)
{
	struct taking t = { self, reader, e, no_names, f };
	const struct leaving how = { .is_member = is_member,
				     .code = code_of,
				     .keep = keep,
				     .ctx = &t,
				     .has_no_names = no_names };
	/* a lot keeps its code, also when its name would leave, or a partner has let it out */
	struct alias code;
	const bool is_other_lot = e->lot && strcmp(e->lot, self->uncoded_lot);
	const bool has_code = is_other_lot && privatedb_find_code(self, e->lot, &code);
	const struct text_row *lot = has_code ? texts_find(self->texts, code.text) : NULL;
	if (e->lot && (!privatedb_read(self, f) || check_lookups(self, f) < 0))
		return -1;
	if (lot)
		e->lot = lot->key;
	else if (is_other_lot && !has_code)
		snprintf(self->uncoded_lot, sizeof self->uncoded_lot, "%s", e->lot);
	const bool is_sent = e->body_case == TRAC__EVENT__BODY_TRANSFER_SENT;
	const int named = is_sent && e->transfer_sent->recipient
				  ? name_recipient(self, e->transfer_sent, f)
				  : 0;
	const int count = named < 0 ? -1 : leaves_only(e, &how);
	*changed |= has_code || named > 0 || count > 0;
	return count < 0 ? -1 : 0;
}

/* --- names of lots --- */

static bool is_lot(struct privatedb *self, struct txn *t, const char *lot)
{
	char key[TEXT_MAX + 1];
	struct position at;
	ident_scope(lot, key);
	return index_find(ledger_index(self->ledger), t, KEY_LOT, key, strlen(key), &at, 1) > 0;
}

int privatedb_name_lot(struct privatedb *self, const char *lot, const char *name, struct fault *f)
{
	const char *why = alias_is(name) || *name == TEXTS_REDIRECT ? ""
								    : text_refusal("lot", name);
	struct alias code, other;
	if (why)
		return fault_set(f, FAULT_INPUT,
				 "\"%.40s\" is not a valid name for a lot. Give "
				 "one line of 1 to %d bytes that does not look "
				 "like one of the codes that tracd generates for "
				 "lots",
				 name, TEXT_MAX);
	struct txn *t = txn_begin(self->store, false, f);
	if (!t)
		return -1;
	const bool has_code = alias_read(lot, &code) || privatedb_find_code(self, lot, &code);
	const bool is_known = has_code && is_lot(self, t, code.text);
	const bool is_other = is_known
			      && (privatedb_find_code(self, name, &other)
					  ? strcmp(other.text, code.text) != 0
					  : is_lot(self, t, name));
	txn_abort(t);
	if (!privatedb_read(self, f) || check_lookups(self, f) < 0)
		return -1;
	if (!is_known)
		return fault_set(f, FAULT_ABSENT,
				 "this node knows no lot \"%.128s\". Identify the "
				 "lot by the code that trac show prints, or that "
				 "appears on the delivery note",
				 lot);
	if (is_other)
		return fault_set(f, FAULT_REFUSED,
				 "the name \"%s\" is already used for something "
				 "else on this node. Choose another name",
				 name);
	return privatedb_commit(self, file_under(self, &code, name, f), f);
}
