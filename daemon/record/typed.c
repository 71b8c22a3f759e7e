/* Keeps what is typed here and no event may say. */
#include "daemon/record/typed.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "daemon/record/hash_key.h"
#include "daemon/record/private_data.h"
#include "proto/device/serial_code.h"
#include "proto/event/check.h"
#include "proto/event/erases.h"
#include "proto/event/leaves.h"
#include "proto/event/personal.h"
#include "proto/ident/ident.h"
#include "proto/members/member.h"
#include "proto/wire/unpack.h"
#include "store/derived/named.h"
#include "store/private/people.h"
#include "store/private/texts.h"

/* The newest events of a device tell its lot. */
#define PARTNER_EVENTS_MAX 64

/* The row of a text, by its own code. */
static const struct text_row *text_row_of(struct texts *t, const struct alias *own)
{
	const struct text_row *one = texts_find(t, own->text);
	return one && *one->text == TEXTS_REDIRECT && alias_is(one->text + 1)
	       ? texts_find(t, one->text + 1) : one;
}

bool typed_code(const struct node *n, const char *text, struct alias *out)
{
	if (strlen(text) > TEXT_MAX || alias_read(text, out))
		return false;
	hash_key_alias(n, text, out);
	const struct text_row *one = text_row_of(n->texts, out);
	return one && alias_read(one->key, out);
}

bool typed_query_code(struct node *n, const char *text, struct alias *out)
{
	if (strlen(text) > TEXT_MAX)
		return false;
	hash_key_alias(n, text, out);
	return private_data_may_have_text(n, out->text) && typed_code(n, text, out);
}

bool typed_is_shared(const struct node *n, const char *text)
{
	struct serial_readings r;
	serial_readings(text, &r);
	for (unsigned i = 0; i < r.count; i++) {
		if (texts_find(n->texts, r.code[i].text))
			return true;
	}
	return false;
}

bool typed_is_recorded(struct node *n, struct txn *t, const char *value)
{
	char key[TEXT_MAX + 1];
	struct position at;
	if (alias_is(value)) {
		ident_query(value, key);
		value = key;
	}
	return index_find(n->index, t, KEY_VALUE, value, strlen(value), &at, 1)
	       || index_find(n->index, t, KEY_ANNOUNCED, value, strlen(value), &at, 1);
}

/* --- new events --- */

struct taking {
	struct node *n;
	struct txn *reader;
	const Trac__Event *event;
	unsigned no_names;             /* recorder_add() */
	struct fault *fault;
};

static bool is_member(void *ctx, const char *name)
{
	const struct taking *t = ctx;
	return registry_by_name(t->n->registry, name) != NULL;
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
		if (index_find(t->n->index, t->reader, type, value[i], strlen(value[i]), &at, 1))
			return true;
	}
	return false;
}

/* Whether the address book lists the text as a role. After an error the text gets a code. */
static bool is_nobody(const struct node *n, const char *text)
{
	struct fault ignored;
	struct private_db *db = private_data(n, &ignored);
	return db && person_is_role(db, text, &ignored) > 0;
}

/* Whether another member says a lot there under a code for which there is no text here yet. */
static bool is_partner_lot(const struct taking *t, struct position at, struct alias *out)
{
	Trac__Event *e = at.log == t->n->own ? NULL : event_stored(t->reader, at);
	const bool is = e && e->lot && alias_is(e->lot) && !texts_find(t->n->texts, e->lot)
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
		unsigned count = index_find(t->n->index, t->reader, type[i % 2], id.value,
					    strlen(id.value), at, PARTNER_EVENTS_MAX);
		count = count < PARTNER_EVENTS_MAX ? count : PARTNER_EVENTS_MAX;
		while (count-- > 0) {
			if (is_partner_lot(t, at[count], out))
				return true;
		}
	}
	return false;
}

/* Fails if a lookup has failed: a text must not get a second code for that reason. */
static int check_lookups(const struct node *n, struct fault *f)
{
	if (!n->texts->fault.code)
		return 0;
	*f = n->texts->fault;
	return -1;
}

static int add_text(struct node *n, const char *key, const char *text, struct fault *f)
{
	n->uncoded_lot[0] = '\0';
	struct private_db *db = check_lookups(n, f) < 0 ? NULL : private_data_write(n, f);
	return db ? texts_add(db, key, text, f) : -1;
}

/* Files a text under a code that was not made of it, and that code under the text's own. */
static int file_under(struct node *n, const struct alias *code, const char *text, struct fault *f)
{
	char to[ALIAS_SIZE + 2];
	struct alias own;
	hash_key_alias(n, text, &own);
	snprintf(to, sizeof to, "%c%s", TEXTS_REDIRECT, code->text);
	if (strcmp(own.text, code->text) && add_text(n, own.text, to, f) < 0)
		return -1;
	return add_text(n, code->text, text, f);
}

const char *typed_keep(struct node *n, const struct alias *code, const char *text, struct fault *f)
{
	const struct text_row *row = texts_find(n->texts, code->text);
	if (!row && add_text(n, code->text, text, f) < 0)
		return NULL;
	row = row ? row : texts_find(n->texts, code->text);
	return check_lookups(n, f) < 0 || !row ? NULL : row->key;
}

/* A device continues its history under a private code: the one from an earlier version, or the one
 * that replaced its shared code in a redaction. daemon/upkeep/serial_links.h links it. */
static const char *code_of_serial(const struct taking *t, const char *text,
				  const struct alias *shared)
{
	const char *const hashed[] = { text, shared->text };
	for (size_t i = 0; i < sizeof hashed / sizeof *hashed; i++) {
		struct alias own;
		hash_key_alias(t->n, hashed[i], &own);
		if (typed_is_recorded(t->n, t->reader, own.text))
			return typed_keep(t->n, &own, text, t->fault);
	}
	return typed_keep(t->n, shared, text, t->fault);
}

static const char *code_of(void *ctx, const char *field, const char *text, const struct ident *id)
{
	const struct taking *t = ctx;
	struct alias code;
	if (is_said(t, field, text)
	    || ((t->no_names > 1 || is_nobody(t->n, text)) && !personal_has_number(text)))
		return text;
	if (id && serial_code(text, id, &code))
		return code_of_serial(t, text, &code);
	hash_key_alias(t->n, text, &code);
	if (!strcmp(field, "need"))
		alias_as_need(&code);
	const struct text_row *one = text_row_of(t->n->texts, &code);
	if (one)
		return one->key;
	const bool is_partners = !strcmp(field, "lot") && find_partner_lot(t, &code);
	const int rc = is_partners ? file_under(t->n, &code, text, t->fault)
				   : add_text(t->n, code.text, text, t->fault);
	if (rc < 0)
		return NULL;
	one = texts_find(t->n->texts, code.text);
	return check_lookups(t->n, t->fault) < 0 ? NULL : one->key;
}

static bool keep(void *ctx, const char *placed)
{
	const struct taking *t = ctx;
	char id[2 * EVENT_ID_SIZE + 1];
	hex_write(id, t->event->id.data, EVENT_ID_SIZE);
	return add_text(t->n, id, placed, t->fault) == 0;
}

/* Replaces a member's title, as the recipient of a shipment, by its name. Returns 1 if it did. */
static int name_recipient(const struct node *n, Trac__TransferSent *sent, struct fault *f)
{
	const struct member *titled[2] = { NULL, NULL };
	for (unsigned i = 0; i < registry_count(n->registry); i++) {
		const struct member *m = registry_member(n->registry, i);
		if (member_is_named(m, sent->recipient))
			return 0;
		if (member_may_link(m) && *m->title && !strcasecmp(m->title, sent->recipient))
			titled[titled[0] != NULL] = m;
	}
	if (titled[1])
		return fault_set(f, FAULT_INPUT, "the recipient is ambiguous: the members %s and "
				 "%s are both called \"%s\". Give the short name of the one you "
				 "mean, as listed by trac members", titled[0]->name,
				 titled[1]->name, sent->recipient);
	if (titled[0])
		sent->recipient = (char *)titled[0]->name;
	return titled[0] != NULL;
}

int typed_take(struct node *n, struct txn *reader, Trac__Event *e, unsigned no_names, bool *changed,
	       struct fault *f)
{
	struct taking t = { n, reader, e, no_names, f };
	const struct leaving how = { .is_member = is_member, .code = code_of, .keep = keep,
				     .ctx = &t, .are_numbers = no_names > 0,
				     .are_products = no_names > 1 };
	/* a lot keeps its code, also when its name would leave, or a partner has let it out */
	struct alias code;
	const bool is_other_lot = e->lot && strcmp(e->lot, n->uncoded_lot);
	const bool has_code = is_other_lot && typed_code(n, e->lot, &code);
	const struct text_row *lot = has_code ? texts_find(n->texts, code.text) : NULL;
	if (e->lot && (!private_data(n, f) || check_lookups(n, f) < 0))
		return -1;
	if (lot)
		e->lot = lot->key;
	else if (is_other_lot && !has_code)
		snprintf(n->uncoded_lot, sizeof n->uncoded_lot, "%s", e->lot);
	const bool is_sent = e->body_case == TRAC__EVENT__BODY_TRANSFER_SENT;
	const int named = is_sent && e->transfer_sent->recipient ?
		name_recipient(n, e->transfer_sent, f) : 0;
	const int count = named < 0 ? -1 : leaves_only(e, &how);
	*changed |= has_code || named > 0 || count > 0;
	return count < 0 ? -1 : 0;
}

/* --- names of lots --- */

static bool is_lot(struct node *n, struct txn *t, const char *lot)
{
	char key[TEXT_MAX + 1];
	struct position at;
	ident_scope(lot, key);
	return index_find(n->index, t, KEY_LOT, key, strlen(key), &at, 1) > 0;
}

int typed_call_lot(struct node *n, const char *lot, const char *name, struct fault *f)
{
	const char *why = alias_is(name) || *name == TEXTS_REDIRECT ? "" : text_refusal("lot", name);
	struct alias code, other;
	if (why)
		return fault_set(f, FAULT_INPUT, "\"%.40s\" is not a valid name for a lot. Give "
						 "one line of 1 to %d bytes that does not look "
						 "like one of the codes that tracd generates for "
						 "lots",
				 name, TEXT_MAX);
	struct txn *t = txn_begin(n->store, false, f);
	if (!t)
		return -1;
	const bool has_code = alias_read(lot, &code) || typed_code(n, lot, &code);
	const bool is_known = has_code && is_lot(n, t, code.text);
	const bool is_other = is_known &&
		(typed_code(n, name, &other) ? strcmp(other.text, code.text) != 0
		 : is_lot(n, t, name));
	txn_abort(t);
	if (!private_data(n, f) || check_lookups(n, f) < 0)
		return -1;
	if (!is_known)
		return fault_set(f, FAULT_ABSENT, "this node knows no lot \"%.128s\". Identify the "
						  "lot by the code that trac show prints, or that "
						  "appears on the delivery note", lot);
	if (is_other)
		return fault_set(f, FAULT_REFUSED, "the name \"%s\" is already used for something "
				 "else on this node. Choose another name", name);
	return private_data_commit(n, file_under(n, &code, name, f), f);
}
