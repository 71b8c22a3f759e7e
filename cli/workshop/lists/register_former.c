/*
 * Finds the rows of a register whose serial number may have been corrected, which would otherwise
 * count as further devices. The private database keeps two hashes of each row, without any name.
 */
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/text.h"
#include "cli/workshop/files/map.h"
#include "cli/workshop/lists/register.h"
#include "proto/event/id.h"
#include "proto/event/keys.h"
#include "proto/tree/digest.h"

/* A row's content is hashed with and without the steps after its arrival. Version 1.4.0 stored the
 * first hash in all eight bytes. */
enum { WHOLE_ROW, ARRIVAL_ONLY, CONTENTS };
struct saved_row {
	uint8_t key[8], content[CONTENTS][4], arrival[EVENT_ID_SIZE];
};
/* The most new rows with which a vanished one is compared. */
#define CANDIDATES_MAX 200
#define LAST_REGISTER "last"
#define SAVED_ROW_TEXT (2 * sizeof(struct saved_row))

static void hash_content(const struct register_row *row, unsigned part, uint8_t out[4])
{
	enum { ARRIVAL_CELLS = 4 };
	static const char *const compared[] = {
		"arrived_on", "device_type", "model",   "asset_tag",
		"wiped_on",   "left_on",     "sold_on", "given_on"
	};
	struct digest d;
	struct hash h;
	digest_init(&d);
	for (size_t k = 0; k < sizeof compared / sizeof *compared; k++) {
		const char *value = part == WHOLE_ROW || k < ARRIVAL_CELLS
					    ? fields_value(&row->cells, compared[k])
					    : NULL;
		digest_add(&d, value ? value : "", value ? strlen(value) + 1 : 1);
	}
	digest_end(&d, &h);
	memcpy(out, h.b, 4);
}

static struct saved_row describe(const struct register_row *row)
{
	struct saved_row s;
	struct hash h;
	hash_bytes(row->key, strlen(row->key), &h);
	memcpy(s.key, h.b, sizeof s.key);
	for (unsigned part = 0; part < CONTENTS; part++)
		hash_content(row, part, s.content[part]);
	memcpy(s.arrival, row->arrival, EVENT_ID_SIZE);
	return s;
}

/* The rows of the last import, and indexes of the present ones. */
struct comparison {
	unsigned count;
	struct saved_row *saved;
	char **former;   /* for each vanished row that is not paired, its number or "" */
	bool *is_paired; /* for each present row */
	struct hashtable saved_keys, keys, new_contents[CONTENTS];
};

static void take_arrival(struct register_row *row, const struct saved_row *s)
{
	memcpy(row->arrival, s->arrival, EVENT_ID_SIZE);
	row->last_arrival = id_family(s->arrival);
}

static int read_saved(const struct register_import *r, struct comparison *c, struct fault *f)
{
	char titles[17], hex[SAVED_ROW_TEXT + 1] = "";
	struct buffer text = { .max = SIZE_MAX };
	int rc = answer_recall(r->home, SAVED_REGISTER, list_hash_titles(&r->plan->list, titles),
			       &text, f);
	/* The list may have gained a column. */
	if (rc == 0 && !text.used)
		rc = answer_recall(r->home, SAVED_REGISTER, LAST_REGISTER, &text, f);
	c->saved = calloc(text.used / SAVED_ROW_TEXT + 1, sizeof *c->saved);
	c->former = calloc(text.used / SAVED_ROW_TEXT + 1, sizeof(char *));
	c->is_paired = calloc(r->row_count + 1, sizeof *c->is_paired);
	for (size_t at = 0; at + SAVED_ROW_TEXT <= text.used; at += SAVED_ROW_TEXT) {
		memcpy(hex, text.data + at, SAVED_ROW_TEXT);
		if (hex_read((uint8_t *)&c->saved[c->count], sizeof *c->saved, hex) == 0) {
			const uint64_t key = get_u64(c->saved[c->count++].key);
			hashtable_add(&c->saved_keys, key);
		}
	}
	for (unsigned k = 0; k < r->row_count; k++) {
		const struct saved_row s = describe(&r->row[k]);
		const uint32_t known = hashtable_find(&c->saved_keys, get_u64(s.key));
		r->row[k].may_be_tagged = known == HASHTABLE_END && row_tag(&r->row[k].cells)
					  && (fields_value(&r->row[k].cells, "serial")
					      || fields_value(&r->row[k].cells, "imei"));
		if (known != HASHTABLE_END)
			take_arrival(&r->row[k], &c->saved[known]);
		hashtable_add(&c->keys, get_u64(s.key));
		for (unsigned part = 0; part < CONTENTS; part++)
			hashtable_add(&c->new_contents[part],
				      known == HASHTABLE_END ? hash_number(get_u32(s.content[part]))
							     : get_u64(s.key));
	}
	buffer_clear(&text);
	return rc;
}

static int read_device(const char *home, const char *reference, char out[TEXT_MAX + 1],
		       struct fault *f)
{
	struct query q;
	const int rc = query_ask(&q, home, reference, TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE, f);
	const struct life_line *first = rc == 0 ? known_entry(&q.view, reference) : NULL, *line;
	/* The arrival may have been edited since. */
	for (unsigned of = 0, n = 0; first && (line = lives_next(&q.view.lives, &of, &n));) {
		if (line_stands(line)
		    && (line == first || event_id_is_copy(line_id(line), line_id(first)))
		    && event_device(line->input->event))
			ident_query(event_device(line->input->event), out);
	}
	query_clear(&q);
	return rc;
}

static bool is_tag_of(const struct register_row *row, const char *key)
{
	char tag[TEXT_MAX + 1] = "";
	if (row->may_be_tagged)
		ident_query(row_tag(&row->cells), tag);
	return !strcmp(tag, key);
}

/* Returns true if the answer is that the row corrects the number of that device. */
static bool ask_pair(struct register_import *r, const struct register_row *row, const char *former)
{
	char key[2 * TEXT_MAX], ask[6 * TEXT_MAX];
	snprintf(key, sizeof key, "corrects:%s", row->key);
	snprintf(ask, sizeof ask,
		 _("The row of %s is gone, and the new row of %s has the same "
		   "arrival and model. Is this a corrected number?"),
		 former, row->key);
	const char *answer = plan_use_value(r->plan, key);
	answer = question_add(
		r->plan,
		(struct list_question){
			key, NEED_ANSWER, ask,
			_("If so, all events of the device get the new number. If not, both devices stay recorded."),
			.choices = choices_of("yes", _("yes, it is the same device"), "no",
					      _("no, it is another device"), NULL),
			.answer = answer && (!strcmp(answer, "yes") || !strcmp(answer, "no"))
					  ? answer
					  : NULL });
	return answer && !strcmp(answer, "yes");
}

/* Returns the length of the part in which two numbers differ. */
static size_t distance(const char *a, const char *b)
{
	for (; *a && *a == *b; a++)
		b++;
	size_t size_a = strlen(a), size_b = strlen(b);
	for (; size_a && size_b && a[size_a - 1] == b[size_b - 1]; size_a--)
		size_b--;
	return size_a > size_b ? size_a : size_b;
}

/* Returns the new row with that content whose number is most like `former`, or HASHTABLE_END. */
static uint32_t find_new_row(const struct register_import *r, const struct comparison *c,
			     unsigned part, const uint8_t content[4], const char *former)
{
	const struct hashtable *rows = &c->new_contents[part];
	uint32_t best = HASHTABLE_END, k = hashtable_find(rows, hash_number(get_u32(content)));
	for (unsigned n = 0; k != HASHTABLE_END && n < CANDIDATES_MAX;
	     k = hashtable_next(rows, k)) {
		n += !c->is_paired[k];
		if (!c->is_paired[k]
		    && (best == HASHTABLE_END
			|| distance(former, r->row[k].key) < distance(former, r->row[best].key)))
			best = k;
	}
	return best;
}

/* The ways to pair a vanished row with a new one, from the most certain. */
static const struct pairing {
	unsigned saved, present; /* the contents that are equal */
	size_t distance_max;     /* of the numbers */
} pairings[] = {
	{ WHOLE_ROW, WHOLE_ROW, 1 },
	{ ARRIVAL_ONLY, ARRIVAL_ONLY, 1 },
	{ ARRIVAL_ONLY, ARRIVAL_ONLY, 2 },
	{ WHOLE_ROW, WHOLE_ROW, TEXT_MAX },
	{ ARRIVAL_ONLY, ARRIVAL_ONLY, TEXT_MAX },
	/* A row that had only its arrival, as version 1.4.0 has stored it. */
	{ WHOLE_ROW, ARRIVAL_ONLY, TEXT_MAX },
};

/* Reads the number of a vanished row from the log, or leaves it empty. */
static int read_former(struct register_import *r, const struct saved_row *s, char **out,
		       struct fault *f)
{
	char id[2 * EVENT_ID_SIZE + 1], reference[REFERENCE_MAX], former[TEXT_MAX + 1] = "";
	hex_write(id, s->arrival, EVENT_ID_SIZE);
	const int is_found = given_id_find(r->batch, id, reference, f);
	if (is_found < 0 || (is_found && read_device(r->home, reference, former, f) < 0))
		return -1;
	free(*out);
	*out = strdup(former);
	return 0;
}

/* Pairs a row that has disappeared with a new one. */
static int pair(struct register_import *r, struct comparison *c, unsigned at,
		const struct pairing *way, struct fault *f)
{
	const struct saved_row *s = &c->saved[at];
	if (find_new_row(r, c, way->present, s->content[way->saved], "") == HASHTABLE_END)
		return 0;
	if (!*c->former[at] && read_former(r, s, &c->former[at], f) < 0)
		return -1;
	char *former = c->former[at];
	const uint32_t k = find_new_row(r, c, way->present, s->content[way->saved], former);
	struct register_row *row = &r->row[k];
	if (!*former || distance(former, row->key) > way->distance_max)
		return 0;
	c->is_paired[k] = true;
	c->former[at] = NULL;
	/* An edit has given the device this number already, or it had only its inventory number. */
	const bool is_known = !strcmp(former, row->key) || is_tag_of(row, former);
	if (is_known || !ask_pair(r, row, former)) {
		r->count[COUNT_MISSING] += !is_known;
		free(former);
		return 0;
	}
	take_arrival(row, s);
	row->former = former;
	return 0;
}

int register_find_former(struct register_import *r, struct fault *f)
{
	struct comparison c = { 0 };
	unsigned present = 0;
	int rc = read_saved(r, &c, f);
	for (unsigned k = 0; k < c.count; k++)
		present += hashtable_find(&c.keys, get_u64(c.saved[k].key)) != HASHTABLE_END;
	/* A list with mostly other devices is another register with the same titles. */
	r->is_repeated = 2 * present >= c.count;
	for (unsigned k = 0; r->is_repeated && k < c.count; k++) {
		if (hashtable_find(&c.keys, get_u64(c.saved[k].key)) == HASHTABLE_END)
			c.former[k] = strdup("");
	}
	for (size_t way = 0; way < sizeof pairings / sizeof *pairings; way++) {
		for (unsigned k = 0; rc == 0 && k < c.count; k++)
			rc = c.former[k] ? pair(r, &c, k, &pairings[way], f) : 0;
	}
	for (unsigned k = 0; k < c.count; k++) {
		r->count[COUNT_MISSING] += c.former[k] != NULL;
		free(c.former[k]);
	}
	free(c.former);
	free(c.saved);
	free(c.is_paired);
	hashtable_clear(&c.saved_keys);
	hashtable_clear(&c.keys);
	for (unsigned part = 0; part < CONTENTS; part++)
		hashtable_clear(&c.new_contents[part]);
	return rc;
}

int register_save_rows(const struct register_import *r, struct fault *f)
{
	char titles[17], hex[SAVED_ROW_TEXT + 1];
	struct buffer text = { .max = SIZE_MAX };
	for (const struct register_row *row = r->row; row < r->row + r->row_count; row++) {
		struct saved_row s = describe(row);
		/* A correction that was refused must be found again. */
		s.key[0] ^= row->is_refused && row->former;
		hex_write(hex, (const uint8_t *)&s, sizeof s);
		if (get_u64(row->arrival))
			write_bytes(&text, hex, SAVED_ROW_TEXT);
	}
	const char *rows = text_end(&text);
	int rc = answer_save(r->home, SAVED_REGISTER, list_hash_titles(&r->plan->list, titles),
			     rows, f);
	if (rc == 0)
		rc = answer_save(r->home, SAVED_REGISTER, LAST_REGISTER, rows, f);
	buffer_clear(&text);
	return rc;
}
