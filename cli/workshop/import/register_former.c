/*
 * Finds the rows of a register whose serial number was corrected, which would otherwise count as
 * further devices. The private database keeps two hashes of each row, without any name.
 */
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/text.h"
#include "cli/workshop/files/map.h"
#include "cli/workshop/import/register.h"
#include "proto/event/keys.h"
#include "proto/tree/digest.h"

struct saved_row {
	uint8_t key[8], content[8], arrival[EVENT_ID_SIZE];
};
#define SAVED_ROW_TEXT (2 * sizeof(struct saved_row))

static struct saved_row describe(const struct register_row *row)
{
	static const char *const compared[] = { "arrived_on", "device_type", "model", "asset_tag",
						"wiped_on" };
	struct saved_row s;
	struct digest d;
	struct hash h;
	hash_bytes(row->key, strlen(row->key), &h);
	memcpy(s.key, h.b, sizeof s.key);
	digest_init(&d);
	for (size_t k = 0; k < sizeof compared / sizeof *compared; k++) {
		const char *value = fields_value(&row->cells, compared[k]);
		digest_add(&d, value ? value : "", value ? strlen(value) + 1 : 1);
	}
	digest_end(&d, &h);
	memcpy(s.content, h.b, sizeof s.content);
	memcpy(s.arrival, row->arrival, EVENT_ID_SIZE);
	return s;
}

/* The rows of the last import, and indexes of the present ones. */
struct comparison {
	unsigned count;
	struct saved_row *saved;
	struct hashtable saved_keys, keys, new_contents;
};

static int read_saved(const struct register_import *r, struct comparison *c, struct fault *f)
{
	char titles[17], hex[SAVED_ROW_TEXT + 1] = "";
	struct buffer text = { .max = SIZE_MAX };
	int rc = answer_recall(r->home, SAVED_REGISTER, list_hash_titles(&r->listing->list, titles),
			       &text, f);
	c->saved = calloc(text.used / SAVED_ROW_TEXT + 1, sizeof *c->saved);
	bool is_full = !c->saved;
	for (size_t at = 0; !is_full && at + SAVED_ROW_TEXT <= text.used; at += SAVED_ROW_TEXT) {
		memcpy(hex, text.data + at, SAVED_ROW_TEXT);
		if (hex_read((uint8_t *)&c->saved[c->count], sizeof *c->saved, hex) == 0)
			is_full = hashtable_add(&c->saved_keys, get_u64(c->saved[c->count++].key))
				  < 0;
	}
	for (unsigned k = 0; !is_full && k < r->row_count; k++) {
		const struct saved_row s = describe(&r->row[k]);
		const uint32_t known = hashtable_find(&c->saved_keys, get_u64(s.key));
		if (known != HASHTABLE_END)
			memcpy(r->row[k].arrival, c->saved[known].arrival, EVENT_ID_SIZE);
		is_full = hashtable_add(&c->keys, get_u64(s.key)) < 0
			  || hashtable_add(&c->new_contents,
					   get_u64(known == HASHTABLE_END ? s.content : s.key))
				     < 0;
	}
	buffer_clear(&text);
	return is_full ? fault_set(f, FAULT_IO, "no memory") : rc;
}

static int read_device(const char *home, const char *reference, char out[TEXT_MAX + 1],
		       struct fault *f)
{
	struct query q;
	const int rc = query_ask(&q, home, reference, TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE, f);
	const struct life_line *line = rc == 0 ? known_entry(&q.view, reference) : NULL;
	if (line && line_stands(line) && event_device(line->input->event))
		ident_query(event_device(line->input->event), out);
	query_clear(&q);
	return rc;
}

/* Pairs a row that has disappeared with a new one that has the same content. */
static int pair(struct register_import *r, const struct comparison *c, const struct saved_row *s,
		struct fault *f)
{
	char id[2 * EVENT_ID_SIZE + 1], reference[REFERENCE_MAX];
	uint32_t k = hashtable_find(&c->new_contents, get_u64(s->content));
	while (k != HASHTABLE_END && *r->row[k].former)
		k = hashtable_next(&c->new_contents, k);
	hex_write(id, s->arrival, EVENT_ID_SIZE);
	const int is_found = k == HASHTABLE_END ? 0 : given_id_find(r->batch, id, reference, f);
	r->count[COUNT_MISSING] += !is_found;
	if (is_found <= 0)
		return is_found;
	memcpy(r->row[k].arrival, s->arrival, EVENT_ID_SIZE);
	return read_device(r->home, reference, r->row[k].former, f);
}

int register_find_former(struct register_import *r, struct fault *f)
{
	struct comparison c = { 0 };
	unsigned present = 0;
	int rc = read_saved(r, &c, f);
	for (unsigned k = 0; k < c.count; k++)
		present += hashtable_find(&c.keys, get_u64(c.saved[k].key)) != HASHTABLE_END;
	/* A list with mostly other devices is another register with the same titles. */
	for (unsigned k = 0; rc == 0 && 2 * present >= c.count && k < c.count; k++) {
		if (hashtable_find(&c.keys, get_u64(c.saved[k].key)) == HASHTABLE_END)
			rc = pair(r, &c, &c.saved[k], f);
	}
	free(c.saved);
	hashtable_clear(&c.saved_keys);
	hashtable_clear(&c.keys);
	hashtable_clear(&c.new_contents);
	return rc;
}

int register_save_rows(const struct register_import *r, struct fault *f)
{
	char titles[17], hex[SAVED_ROW_TEXT + 1];
	struct buffer text = { .max = SIZE_MAX };
	for (const struct register_row *row = r->row; row < r->row + r->row_count; row++) {
		struct saved_row s = describe(row);
		/* A correction that was refused must be found again. */
		s.key[0] ^= row->is_refused && *row->former;
		hex_write(hex, (const uint8_t *)&s, sizeof s);
		if (get_u64(row->arrival))
			write_bytes(&text, hex, SAVED_ROW_TEXT);
	}
	const int rc = answer_save(r->home, SAVED_REGISTER,
				   list_hash_titles(&r->listing->list, titles), text_end(&text), f);
	buffer_clear(&text);
	return rc;
}
