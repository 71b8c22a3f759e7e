/* The signed text of a publication. */
#include "proto/publication/publication.h"

#include <string.h>

#include "proto/note/checkpoint.h"
#include "proto/note/note.h"

#define TITLE "tracd publication v1\n"

/* True if text has this form: a digit for each 0, else the same characters. */
static bool has_form(const char *text, const char *form)
{
	for (; *form; text++, form++) {
		if (*form == '0' ? *text < '0' || *text > '9' : *text != *form)
			return false;
	}
	return !*text;
}

/* A plain name, so that no file outside of the folder can be meant. */
static bool name_is_valid(const char *name)
{
	static const char may[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
		"0123456789.-_";
	return *name && *name != '.' && strspn(name, may) == strlen(name);
}

static int check(const struct publication *p, struct fault *f)
{
	if (!key_name_is_valid(p->origin, strlen(p->origin)))
		return fault_set(f, FAULT_INPUT, "the signed indicator report is invalid: the "
						 "publisher's member name is empty or malformed");
	if (!has_form(p->made, "0000-00-00T00:00:00Z") || !has_form(p->from, "0000-00") ||
	    !has_form(p->to, "0000-00") || strcmp(p->from, p->to) > 0)
		return fault_set(f, FAULT_INPUT, "the publication of indicators is invalid: its "
						 "date or its range of months is malformed");
	if (p->threshold > PUBLICATION_THRESHOLD_MAX)
		return fault_set(f, FAULT_INPUT, "the publication's privacy threshold is %u, but "
						 "must be at most %d. Counts below the threshold "
						 "are hidden",
				 p->threshold, PUBLICATION_THRESHOLD_MAX);
	if (p->count == 0 || p->count > PUBLICATION_FILES_MAX)
		return fault_set(f, FAULT_INPUT, "the publication lists %u files, but must list 1 "
				 "to %d", p->count,
				 PUBLICATION_FILES_MAX);
	for (unsigned i = 0; i < p->count; i++) {
		if (!name_is_valid(p->file[i].name))
			return fault_set(f, FAULT_INPUT, "a file name in the publication contains "
					 "characters other than letters, digits, '.', '-' and '_'");
	}
	return 0;
}

int publication_write(const struct publication *p, struct buffer *out, struct fault *f)
{
	char hex[2 * HASH_SIZE + 1];
	if (check(p, f) < 0)
		return -1;
	write_format(out, TITLE "%s\nmade %s\nmonths %s %s\nthreshold %u\n", p->origin, p->made,
		     p->from, p->to, p->threshold);
	for (unsigned i = 0; i < p->count; i++) {
		hex_write(hex, p->file[i].hash.b, HASH_SIZE);
		write_format(out, "sha256:%s %s\n", hex, p->file[i].name);
	}
	return out->failed ? fault_set(f, FAULT_LIMIT, "the text of the publication is too long") : 0;
}

/* --- reading --- */

bool publication_names_report(const char *first_file)
{
	return first_file && !strcmp(first_file, REPORT_PDF_FILE);
}

bool publication_is(struct span bytes)
{
	return span_take_word(&bytes, TITLE);
}

static int take_files(struct span text, struct publication *p)
{
	char hex[2 * HASH_SIZE + 1];
	while (text.size > 0) {
		struct published_file *file = &p->file[p->count];
		if (p->count == PUBLICATION_FILES_MAX ||
		    !span_take_field(&text, "sha256:", ' ', hex, sizeof hex) ||
		    hex_read(file->hash.b, HASH_SIZE, hex) < 0 ||
		    !span_take_field(&text, "", '\n', file->name, sizeof file->name))
			return -1;
		p->count++;
	}
	return 0;
}

static int take_all(struct span text, struct publication *p)
{
	char threshold[8];
	uint64_t number;
	if (!span_take_word(&text, TITLE) ||
	    !span_take_field(&text, "", '\n', p->origin, sizeof p->origin) ||
	    !span_take_field(&text, "made ", '\n', p->made, sizeof p->made) ||
	    !span_take_field(&text, "months ", ' ', p->from, sizeof p->from) ||
	    !span_take_field(&text, "", '\n', p->to, sizeof p->to) ||
	    !span_take_field(&text, "threshold ", '\n', threshold, sizeof threshold) ||
	    checkpoint_size_read((struct span){ (uint8_t *)threshold, strlen(threshold) },
				 &number) < 0)
		return -1;
	p->threshold = (unsigned)number;
	return take_files(text, p);
}

int publication_claim(struct span note, struct publication *out, struct fault *f)
{
	struct buffer again;
	struct note n;
	bool same;
	*out = (struct publication){ .count = 0 };
	if (note_parse(&n, note, f) < 0)
		return -1;
	buffer_init(&again, NOTE_BYTES_MAX);
	same = take_all(n.text, out) == 0 && publication_write(out, &again, f) == 0 &&
		again.used == n.text.size && !memcmp(again.data, n.text.data, again.used);
	buffer_clear(&again);
	return same ? 0 : fault_set(f, FAULT_INPUT, "the signed text is not a publication of "
						    "indicators in format version 1. The text is "
						    "damaged, or comes from a newer version of "
						    "tracd");
}

int publication_check(struct span note, const struct verifier *v, struct fault *f)
{
	struct note n;
	int known = note_parse(&n, note, f) < 0 ? -1 : note_check(&n, v, f);
	if (known > 0)
		return 0;
	return known < 0 ? -1 : fault_set(f, FAULT_UNPROVED, "the publication is not signed by the "
					  "key of \"%s\". Do not trust the sender", v->name);
}
