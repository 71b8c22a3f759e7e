/* Puts what was typed in the place of codes. */
#include "cli/core/client/client.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/lang.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/text.h"
#include "proto/base/keyed_hash.h"
#include "proto/event/keys.h"
#include "proto/ident/fold.h"
#include "proto/redaction/erases.h"
#include "proto/redaction/serial_code.h"
#include "proto/wire/unpack.h"
#include "store/private/texts.h"

/* Without the texts, codes are shown. The user learns why, once. */
static void warn_unreadable(const struct fault *f)
{
	static bool has_warned;
	char text[FAULT_TEXT_MAX];
	if (has_warned || !(private_is_damage(f) || f->code == FAULT_BUSY))
		return;
	has_warned = true;
	observer_notice("trac: %s\n", lang_fault(f, text));
}

static struct texts *typed_create(struct private_db *db)
{
	struct texts *t = db ? calloc(1, sizeof *t) : NULL;
	if (t)
		t->db = db;
	else
		private_close(db);
	return t;
}

static bool is_withheld;

bool typed_withhold(bool withholds)
{
	const bool before = is_withheld;
	is_withheld = withholds;
	return before;
}

struct texts *typed_open(const char *home)
{
	struct fault f;
	if (is_withheld)
		return NULL;
	struct private_db *db = private_open(home, PRIVATE_READ, &f);
	if (!db)
		warn_unreadable(&f);
	struct texts *t = typed_create(db);
	if (t && texts_last_id(t) > 0)
		return t;
	typed_close(t);
	return NULL;
}

void typed_release(struct texts *t)
{
	if (!t)
		return;
	warn_unreadable(&t->fault);
	texts_release(t);
}

void typed_close(struct texts *t)
{
	if (!t)
		return;
	typed_release(t);
	texts_clear(t);
	private_close(t->db);
	free(t);
}

unsigned typed_count(const char *home)
{
	struct texts *t = typed_open(home);
	const unsigned count = t ? (unsigned)texts_last_id(t) : 0;
	typed_close(t);
	return count;
}

/* More are counted only: a list may bring hundreds. */
#define TOLD_MAX 3

void typed_say_new(const char *home, unsigned before)
{
	struct texts *t = typed_open(home);
	const unsigned count = t ? texts_count_after(t, before) : 0;
	const struct text_row *row = count ? texts_after(t, before, TOLD_MAX) : NULL;
	for (; row; row = row->next) {
		const char *text = row->text;
		if (*text == TEXTS_REDIRECT)
			continue;
		if (alias_is(row->key))
			observer_notice(_("\"%s\" stays in this workshop: other members see the "
					   "code %s instead of this text\n"), safe(text), row->key);
		else
			observer_notice(_("The text \"%s\" may contain a person's name, so it is "
					   "not shared in full. Other members see only the words "
					   "that tracd recognises as brands or models\n"),
				    safe(text + strcspn(text, "=") + 1));
	}
	if (count > TOLD_MAX)
		observer_notice(dngettext("trac", "%u other value that you typed is also hidden "
						   "from other members, because it might contain a "
						   "person's name\n",
			"%u other values that you typed are also hidden from other members, "
			"because they might contain people's names\n",
					   count - TOLD_MAX), count - TOLD_MAX);
	typed_close(t);
}

/* A message that owns its texts, in the place of one that borrows some. */
static void *typed_own(void *borrowing, const ProtobufCMessageDescriptor *type, size_t most)
{
	struct buffer b;
	struct fault ignored;
	buffer_init(&b, most);
	pack(borrowing, &b);
	void *own = b.failed ? NULL
		: unpack(type, (struct span){ b.data, b.used }, UNPACK_KEEP_UNKNOWN, &ignored);
	buffer_clear(&b);
	unpack_free(borrowing);
	return own;
}

Trac__Event *typed_event(struct texts *t, Trac__Event *e)
{
	return t && texts_return_event(t, e) ? typed_own(e, &trac__event__descriptor, SIZE_MAX) : e;
}

Trac__Reply *typed_reply(const char *home, Trac__Reply *r)
{
	/* in lists of devices and lots tracd has put them back */
	const bool has_codes = r->body_case == TRAC__REPLY__BODY_EXPLAIN
			       || r->body_case == TRAC__REPLY__BODY_INDICATORS;
	struct texts *t = has_codes ? typed_open(home) : NULL;
	if (t && texts_return(t, &r->base))
		r = typed_own(r, &trac__reply__descriptor, SIZE_MAX);
	typed_close(t);
	return r;
}

/* --- for others --- */

static int typed_add(struct texts **to, const char *key, const char *text)
{
	struct fault ignored;
	if (!*to)
		*to = typed_create(private_open_memory(&ignored));
	return *to ? texts_add((*to)->db, key, text, &ignored) : -1;
}

/* Copies the first code of a packed event, and skips past its start. false: there is none. */
static bool next_code(struct span *entry, char code[ALIAS_SIZE + 1])
{
	const uint8_t *const end = entry->data + entry->size;
	for (const uint8_t *at = entry->data; end - at >= ALIAS_SIZE; at++) {
		at = memchr(at, 'x', (size_t)(end - at) - ALIAS_SIZE + 1);
		if (!at)
			break;
		memcpy(code, at, ALIAS_SIZE);
		code[ALIAS_SIZE] = '\0';
		if (alias_is(code)) {
			*entry = (struct span){ at + 1, (size_t)(end - at) - 1 };
			return true;
		}
	}
	return false;
}

bool typed_has_code(struct span entry)
{
	char code[ALIAS_SIZE + 1];
	return next_code(&entry, code);
}

void typed_pick_code(struct texts *from, const char *code, struct texts **to)
{
	const struct text_row *one = texts_find(from, code);
	const struct text_row *picked = one && *to ? texts_find(*to, code) : NULL;
	if (one && (!picked || strcmp(picked->text, one->text) != 0))
		typed_add(to, code, one->text);
}

void typed_pick(struct texts *from, struct span entry, const Trac__Event *e, struct texts **to)
{
	char id[2 * EVENT_ID_SIZE + 1] = "", code[ALIAS_SIZE + 1] = "";
	const struct text_row *one;
	if (e->id.len == EVENT_ID_SIZE)
		hex_write(id, e->id.data, EVENT_ID_SIZE);
	for (one = *id ? texts_find(from, id) : NULL; one; one = one->next)
		typed_add(to, id, one->text);
	while (next_code(&entry, code))
		typed_pick_code(from, code, to);
}

void typed_pick_text(struct texts *from, const char *text, struct texts **to)
{
	for (const struct text_row *row = texts_find_codes(from, text); row; row = row->next)
		typed_add(to, row->key, row->text);
}

/* The codes that events have as identifiers. Those of disks are also listed separately. */
struct codes {
	struct hashtable all, of_disks;
};

static bool has_code(const struct hashtable *codes, const struct alias *code)
{
	return hashtable_find(codes, keyed_hash_text(code->text)) != HASHTABLE_END;
}

static void add_code(void *codes, const struct ident *id)
{
	struct codes *c = codes;
	struct alias code;
	if (!alias_read(id->value, &code) || has_code(&c->all, &code))
		return;
	hashtable_add(&c->all, keyed_hash_text(code.text));
	if (id->kind == TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL)
		hashtable_add(&c->of_disks, keyed_hash_text(code.text));
}

static void pick_serial(const struct codes *c, const char *given, struct texts **to)
{
	struct serial_readings r;
	serial_readings(given, &r);
	for (unsigned i = 0; i < r.count; i++) {
		const char *code = r.code[i].text;
		if (!has_code(&c->all, &r.code[i]) || (*to && texts_find(*to, code)))
			continue;
		/* The normalised serial number of a disk may have its bytes swapped. */
		const struct ident disk =
			ident_of(TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL, r.value[0], "");
		const bool is_disk = has_code(&c->of_disks, &r.code[i])
				     && !strcmp(disk.value, r.value[i]);
		typed_add(to, code, r.value[is_disk ? 0 : i]);
	}
}

void typed_pick_serials(char *const *given, unsigned given_count, Trac__Event *const *event,
			unsigned event_count, struct texts **to)
{
	struct codes c = { 0 };
	for (unsigned i = 0; given_count > 0 && i < event_count; i++) {
		if (event[i])
			event_idents(event[i], add_code, &c);
	}
	for (unsigned i = 0; c.all.count > 0 && i < given_count; i++)
		pick_serial(&c, given[i], to);
	hashtable_clear(&c.all);
	hashtable_clear(&c.of_disks);
}

/* The code of a lot by any name that it has had; NULL: it has none. */
static const char *code_of_lot(struct texts *t, const char *lot)
{
	const struct text_row *row = t ? texts_find_codes(t, lot) : NULL;
	return row ? row->key : NULL;
}

const char *typed_code(const char *home, const char *text, char room[TEXT_MAX + 1])
{
	struct texts *t = text ? typed_open(home) : NULL;
	const char *code = code_of_lot(t, text);
	if (code) {
		snprintf(room, TEXT_MAX + 1, "%s", code);
		text = room;
	}
	typed_close(t);
	return text;
}

const char *typed_lot(const char *home, const char *lot, char room[TEXT_MAX + 1])
{
	struct texts *t = lot ? typed_open(home) : NULL;
	const char *code = !t ? NULL : alias_is(lot) ? lot : code_of_lot(t, lot);
	const struct text_row *now = code ? texts_find(t, code) : NULL;
	if (now && !fold_is_same(now->text, lot)) {
		snprintf(room, TEXT_MAX + 1, "%s", now->text);
		lot = room;
	}
	typed_close(t);
	return lot;
}

void typed_say_lot(struct texts *t, const char *lot, char out[TYPED_LOT_SIZE])
{
	const char *code = code_of_lot(t, lot);
	snprintf(out, TYPED_LOT_SIZE, code ? _("%s (other workshops know it as %s)") : "%s", lot, code);
}

void typed_write(struct texts *t, const char *word, struct buffer *out)
{
	const struct text_row *row = t ? texts_after(t, 0, UINT_MAX) : NULL;
	for (; row; row = row->next)
		write_format(out, "%s%s %s\n", word, row->key, row->text);
}

int typed_read(const char *line, struct texts **to)
{
	char key[2 * EVENT_ID_SIZE + 1];
	const size_t size = strcspn(line, " ");
	if (!line[size] || size >= sizeof key)
		return -1;
	snprintf(key, sizeof key, "%.*s", (int)size, line);
	return typed_add(to, key, line + size + 1);
}
