/* Puts what was typed in the place of codes. */
#include "cli/home/typed.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/output/lang.h"
#include "cli/output/text.h"
#include "cli/output/wrap.h"
#include "proto/event/erases.h"
#include "proto/ident/fold.h"
#include "proto/wire/unpack.h"
#include "store/home/texts.h"

struct texts *typed_open(const char *home)
{
	struct texts *t = calloc(1, sizeof *t);
	struct fault ignored;                  /* without them the codes are shown */
	if (t && texts_open(t, home, &ignored) == 0 && t->count)
		return t;
	typed_close(t);
	return NULL;
}

void typed_close(struct texts *t)
{
	if (t)
		texts_close(t);
	free(t);
}

unsigned typed_count(const char *home)
{
	struct texts *t = typed_open(home);
	const unsigned count = t ? t->count : 0;
	typed_close(t);
	return count;
}

/* More are counted only: a list may bring hundreds. */
#define TOLD_MAX 3

void typed_say_new(const char *home, unsigned before, FILE *out)
{
	struct texts *t = typed_open(home);
	const unsigned count = t ? t->count : 0;
	for (unsigned i = before; i < count && i < before + TOLD_MAX; i++) {
		const char *text = t->at[i].text;
		if (*text == TEXTS_REDIRECT)
			continue;
		if (alias_is(t->at[i].key))
			wrap_format(out, _("\"%s\" stays here: others see %s\n"), safe(text), t->at[i].key);
		else
			wrap_format(out, _("\"%s\" stays here: others see the words that products have\n"),
				    safe(text + strcspn(text, "=") + 1));
	}
	if (count > before + TOLD_MAX)
		wrap_format(out, dngettext("trac", "%u more text stays here\n", "%u more texts stay here\n",
					   count - before - TOLD_MAX), count - before - TOLD_MAX);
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

Trac__Event *typed_event(const struct texts *t, Trac__Event *e)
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
		*to = calloc(1, sizeof **to);
	return *to && texts_add(*to, key, text, &ignored) ? 0 : -1;
}

int typed_pick(const struct texts *from, struct span entry, const Trac__Event *e,
	       struct texts **to)
{
	char id[2 * EVENT_ID_SIZE + 1] = "", code[ALIAS_SIZE + 1] = "";
	const struct text_row *one = NULL;
	int rc = 0;
	if (e->id.len == EVENT_ID_SIZE)
		hex_write(id, e->id.data, EVENT_ID_SIZE);
	while (rc == 0 && (one = texts_find(from, id, one)))
		rc = typed_add(to, id, one->text);
	for (size_t i = 0; rc == 0 && i + ALIAS_SIZE <= entry.size; i++) {
		if (entry.data[i] != 'x' || entry.data[i + 1] != '-')
			continue;
		memcpy(code, entry.data + i, ALIAS_SIZE);
		one = alias_is(code) ? texts_find(from, code, NULL) : NULL;
		if (one)
			rc = typed_add(to, code, one->text);
	}
	return rc;
}

int typed_pick_text(const struct texts *from, const char *text, struct texts **to)
{
	for (unsigned i = 0; i < from->count; i++) {
		if (alias_is(from->at[i].key) && fold_is_same(from->at[i].text, text)
		    && typed_add(to, from->at[i].key, from->at[i].text) < 0)
			return -1;
	}
	return 0;
}

/* The code of a lot by any name that it has had; NULL: it has none. */
static const char *code_of_lot(const struct texts *t, const char *lot)
{
	for (unsigned i = t ? t->count : 0; i-- > 0;) {
		if (alias_is(t->at[i].key) && fold_is_same(t->at[i].text, lot))
			return t->at[i].key;
	}
	return NULL;
}

const char *typed_lot(const char *home, const char *lot, char room[TEXT_MAX + 1])
{
	struct texts *t = lot ? typed_open(home) : NULL;
	const char *code = !t ? NULL : alias_is(lot) ? lot : code_of_lot(t, lot);
	const struct text_row *now = code ? texts_find(t, code, NULL) : NULL;
	if (now && !fold_is_same(now->text, lot)) {
		snprintf(room, TEXT_MAX + 1, "%s", now->text);
		lot = room;
	}
	typed_close(t);
	return lot;
}

void typed_say_lot(const struct texts *t, const char *lot, char out[TYPED_LOT_SIZE])
{
	const char *code = code_of_lot(t, lot);
	snprintf(out, TYPED_LOT_SIZE, code ? _("%s (other workshops know it as %s)") : "%s", lot, code);
}

void typed_write(const struct texts *t, const char *word, struct buffer *out)
{
	for (unsigned i = 0; t && i < t->count; i++)
		write_format(out, "%s%s %s\n", word, t->at[i].key, t->at[i].text);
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
