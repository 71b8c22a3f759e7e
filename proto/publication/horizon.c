/* The text of a horizon. */
#include "proto/publication/publication.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/ident/data.h"
#include "proto/note/checkpoint.h"
#include "proto/tree/digest.h"

#define TITLE "tracd horizon v1\n"

static void table_write(const struct data_table *t, struct buffer *out)
{
	write_format(out, "%s\n", t->name);
	for (unsigned i = 0; i < t->count; i++) {
		for (unsigned k = 0; k < DATA_CELLS; k++)
			write_format(out, "%s\t", data_row(t, i).cell[k]);
		write_u8(out, '\n');
	}
}

void horizon_tables(struct hash *out)
{
	struct buffer b;
	buffer_init(&b, 1024 * 1024);
	table_write(&data_law, &b);
	table_write(&data_grids, &b);
	table_write(&data_junk, &b);
	hash_bytes(b.data, b.used, out);
	buffer_clear(&b);
}

void horizon_clear(struct horizon_text *h)
{
	free(h->log);
	*h = (struct horizon_text){ .count = 0 };
}

void horizon_add(struct horizon_text *h, const struct horizon_log *log)
{
	ARRAY_MORE(h->log, h->count, h->room);
	h->log[h->count++] = *log;
}

static int log_compare(const void *left, const void *right)
{
	const struct horizon_log *a = left, *b = right;
	return strcmp(a->origin, b->origin);
}

const struct horizon_log *horizon_find(const struct horizon_text *h, const char *origin)
{
	struct horizon_log want;
	snprintf(want.origin, sizeof want.origin, "%s", origin);
	return h->count ? bsearch(&want, h->log, h->count, sizeof want, log_compare) : NULL;
}

void horizon_write(struct horizon_text *h, struct buffer *out)
{
	char hex[2 * HASH_SIZE + 1];
	if (h->count > 1)
		qsort(h->log, h->count, sizeof *h->log, log_compare);
	hex_write(hex, h->tables.b, HASH_SIZE);
	write_format(out, TITLE "network %s\ncounted %s\nrules %u sha256:%s\n", h->network,
		     h->counted, h->rules, hex);
	for (unsigned i = 0; i < h->count; i++) {
		hex_write(hex, h->log[i].root.b, HASH_SIZE);
		write_format(out, "log %llu sha256:%s %s\n", (unsigned long long)h->log[i].size, hex,
			     h->log[i].origin);
	}
}

/* --- reading --- */

/* Takes a number as horizon_write() writes it. */
static bool take_number(struct span *text, const char *word, uint64_t *out)
{
	char digits[21];
	return span_take_field(text, word, ' ', digits, sizeof digits) &&
	       checkpoint_size_read((struct span){ (uint8_t *)digits, strlen(digits) }, out) == 0;
}

static bool take_hash(struct span *text, char end, struct hash *out)
{
	char hex[2 * HASH_SIZE + 1];
	return span_take_field(text, "sha256:", end, hex, sizeof hex) &&
	       hex_read(out->b, HASH_SIZE, hex) == 0;
}

static bool take_log(struct span *text, struct horizon_log *log)
{
	return take_number(text, "log ", &log->size) && take_hash(text, ' ', &log->root) &&
	       span_take_field(text, "", '\n', log->origin, sizeof log->origin);
}

static int logs_parse(struct span text, struct horizon_text *out)
{
	while (text.size > 0) {
		struct horizon_log log = { .size = 0 };
		if (!take_log(&text, &log)
		    || (out->count && strcmp(out->log[out->count - 1].origin, log.origin) >= 0))
			return -1;
		horizon_add(out, &log);
	}
	return 0;
}

static int start_parse(struct span *text, struct horizon_text *out)
{
	uint64_t rules;
	if (!span_take_word(text, TITLE) ||
	    !span_take_field(text, "network ", '\n', out->network, sizeof out->network) ||
	    !span_take_field(text, "counted ", '\n', out->counted, sizeof out->counted) ||
	    !take_number(text, "rules ", &rules) || !take_hash(text, '\n', &out->tables))
		return -1;
	out->rules = (unsigned)rules;
	return 0;
}

int horizon_parse(struct span text, struct horizon_text *out, struct fault *f)
{
	struct span rest = text;
	struct buffer again;
	bool same;
	*out = (struct horizon_text){ .count = 0 };
	if (start_parse(&rest, out) < 0 || logs_parse(rest, out) < 0)
		return fault_set(f, FAULT_INPUT, "the file is damaged, or is not a snapshot "
				 "(horizon.txt) written by trac indicators --publish");
	buffer_init(&again, HORIZON_BYTES_MAX);
	horizon_write(out, &again);
	same = !again.failed && again.used == text.size && !memcmp(again.data, text.data,
								   text.size);
	buffer_clear(&again);
	return same ? 0 : fault_set(f, FAULT_INPUT, "the snapshot was modified after it was "
				    "written. Ask for the file again");
}
