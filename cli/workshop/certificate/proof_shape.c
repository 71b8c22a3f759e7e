/*
 * What shaped a proof and is in no event, as comment lines behind the PDF and in front of its
 * signature, which covers them:
 *
 *	% tracd shape v1
 *	% trac 0.2.0 words 3
 *	% language fr
 *	% made 1773309600000
 *	% stock 25
 *	% annex
 *	% unicode
 *	% waiting 1 5CG8123ABC (INV-21)
 *	% here
 *	% known
 *	% hub lille
 *	% pages https://fne.example
 *	% weight laptop 1650 Boavizta 2023-02, n = 407
 *	% name Mairie de Blagnac
 *	% lot L-9
 *	% receipt lac/12
 *	% device 5CG8123ABC
 *	% typed x-gqmrhmpgnrnf PC-LABEGE-12
 *	% unreported 17
 *	% logo 320 90 18233
 *
 * "unreported" has the number of an event in the bundle, whose report the workshop never stored.
 * The last line has the width and height of the logo, and the place of its pixels in the file.
 */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cli/workshop/certificate/proof.h"
#include "proto/event/kind.h"

#define MARK "% tracd shape v1\n"
/* Which trac wrote a document. Raise the number with every change of a word, here or in cli/fr.po,
 * that a document may have: else trac verify takes an older one for a forgery. */
#define OURS TRAC_VERSION " words 34"
/* Documents with a lower number chose their devices by other rules (struct donor_choice). */
#define WORDS_OF_RULES 28

/* libharu writes the pixels of a readable PDF as they are. */
static void put_logo(const struct buffer *pdf, const struct picture *logo, struct buffer *out)
{
	const size_t size = (size_t)logo->width * logo->height * 3;
	const uint8_t *at = size && pdf->used ? memmem(pdf->data, pdf->used, logo->rgb, size)
					      : NULL;
	if (at)
		write_format(out, "%% logo %u %u %zu\n", logo->width, logo->height,
			     (size_t)(at - pdf->data));
}

void proof_shape_add(struct buffer *pdf, const struct proof_frame *by)
{
	struct buffer lines;
	buffer_init(&lines, SHAPE_BYTES_MAX);
	if (pdf->used && pdf->data[pdf->used - 1] != '\n')
		write_u8(pdf, '\n');
	write_bytes(&lines, MARK, sizeof MARK - 1);
	write_format(&lines, "%% trac %s\n%% language %s\n%% made %" PRId64 "\n%% stock %" PRIu64 "\n",
		     OURS, by->french ? "fr" : "en", by->made_ms, by->stock);
	if (by->annex)
		write_format(&lines, "%% annex\n");
	if (by->unicode)
		write_format(&lines, "%% unicode\n");
	if (by->waiting)
		write_format(&lines, "%% waiting %u %s\n", by->waiting, by->waiting_names);
	if (by->here)
		write_format(&lines, "%% here\n");
	if (by->known)
		write_format(&lines, "%% known\n");
	if (by->hub)
		write_format(&lines, "%% hub %s\n", by->hub);
	if (by->pages)
		write_format(&lines, "%% pages %s\n", by->pages);
	for (int i = 0; i < WEIGHED_TYPES; i++) {
		if (by->usual[i].grams)
			write_format(&lines, "%% weight %s %u %s\n",
				     word_of(&trac__device_type__descriptor, i, false),
				     by->usual[i].grams, by->usual[i].source);
	}
	if (by->name)
		write_format(&lines, "%% name %s\n", by->name);
	if (by->choice.receipt)
		write_format(&lines, "%% receipt %s\n", by->choice.receipt);
	if (by->choice.lot)
		write_format(&lines, "%% lot %s\n", by->choice.lot);
	for (unsigned i = 0; i < by->choice.device_count; i++)
		write_format(&lines, "%% device %s\n", by->choice.device[i]);
	typed_write(by->typed, "% typed ", &lines);
	for (unsigned i = 0; by->view && i < by->view->count; i++) {
		if (by->view->input[i].lacks_report)
			write_format(&lines, "%% unreported %u\n", i);
	}
	put_logo(pdf, &by->logo, &lines);
	write_bytes(pdf, lines.data, lines.used);
	pdf->failed |= lines.failed;
	buffer_clear(&lines);
}

/* Where the lines begin; NULL: there are none. */
static const uint8_t *find_mark(struct span document)
{
	const size_t size = sizeof MARK - 1;
	const uint8_t *last = NULL;
	const size_t tail = document.size < SHAPE_BYTES_MAX ? document.size : SHAPE_BYTES_MAX;
	const uint8_t *end = document.data + document.size, *at = end - tail;
	while ((at = memmem(at, (size_t)(end - at), MARK, size)) != NULL) {
		if (at > document.data && at[-1] == '\n')
			last = at;
		at += size;
	}
	return last;
}

size_t proof_shape_offset(struct span document)
{
	const uint8_t *at = find_mark(document);
	return at ? (size_t)(at - document.data) : document.size;
}

static int read_logo(struct proof_shape *s, const char *text, struct span document)
{
	unsigned width, height;
	size_t at;
	if (sscanf(text, "%u %u %zu", &width, &height, &at) != 3 || width > PICTURE_WIDTH_MAX
	    || height > PICTURE_HEIGHT_MAX)
		return -1;
	const size_t size = (size_t)width * height * 3;
	if (at > document.size || size > document.size - at)
		return -1;
	return picture_copy(&s->frame.logo, width, height,
			    (struct span){ document.data + at, size });
}

/* The rest of the line behind this word; NULL: it begins with another. */
static char *value_of(char *line, const char *word)
{
	const size_t size = strlen(word);
	return strncmp(line, word, size) ? NULL : line + size;
}

/* "laptop 1650 SOURCE". Types of a newer version are passed over. */
static int read_weight(struct proof_shape *s, char *text)
{
	char *type = strsep(&text, " "), *grams = strsep(&text, " ");
	const int is = word_value(&trac__device_type__descriptor, type);
	if (!text || !strtoul(grams, NULL, 10))
		return -1;
	if (is <= 0 || is >= WEIGHED_TYPES)
		return 0;
	struct weight *w = &s->frame.usual[is];
	w->grams = (unsigned)strtoul(grams, NULL, 10);
	snprintf(w->source, sizeof w->source, "%s", text);
	return 0;
}

/* "2 NAMES" */
static void read_waiting(struct proof_frame *by, char *text)
{
	by->waiting = (unsigned)strtoul(strsep(&text, " "), NULL, 10);
	by->waiting_names = text ? text : "";
}

static int read_line(struct proof_shape *s, char *line, struct span document)
{
	struct proof_frame *by = &s->frame;
	char *value;
	if ((value = value_of(line, "trac ")))
		s->version = value;
	else if ((value = value_of(line, "language ")))
		by->french = !strcmp(value, "fr");
	else if ((value = value_of(line, "made ")))
		by->made_ms = strtoll(value, NULL, 10);
	else if ((value = value_of(line, "stock ")))
		by->stock = strtoull(value, NULL, 10);
	else if (!strcmp(line, "annex"))
		by->annex = true;
	else if (!strcmp(line, "unicode"))
		by->unicode = true;
	else if ((value = value_of(line, "waiting ")))
		read_waiting(by, value);
	else if (!strcmp(line, "here"))
		by->here = true;
	else if (!strcmp(line, "known"))
		by->known = true;
	else if ((value = value_of(line, "hub ")))
		by->hub = value;
	else if ((value = value_of(line, "pages ")))
		by->pages = value;
	else if ((value = value_of(line, "weight ")))
		return read_weight(s, value);
	else if ((value = value_of(line, "name ")))
		by->name = value;
	else if ((value = value_of(line, "lot ")))
		by->choice.lot = value;
	else if ((value = value_of(line, "receipt ")))
		by->choice.receipt = value;
	else if ((value = value_of(line, "device ")) && by->choice.device_count < LOOKUP_LIST_MAX)
		s->device[by->choice.device_count++] = value;
	else if ((value = value_of(line, "typed ")))
		return typed_read(value, &by->typed);
	else if ((value = value_of(line, "unreported ")))
		write_bytes(&s->unreported, &(unsigned){ (unsigned)strtoul(value, NULL, 10) },
			    sizeof(unsigned));
	else if ((value = value_of(line, "logo ")))
		return read_logo(s, value, document);
	return 0;          /* a line of a newer version */
}

int proof_shape_read(struct proof_shape *s, struct span document, struct fault *f)
{
	const uint8_t *at = find_mark(document);
	*s = (struct proof_shape){ .version = "", .frame.choice.uses_old_rules = true };
	buffer_init(&s->bytes, SHAPE_BYTES_MAX + 1);
	buffer_init(&s->unreported, SHAPE_BYTES_MAX);
	if (!at)
		return 0;
	s->document = (size_t)(at - document.data);
	write_bytes(&s->bytes, at, document.size - s->document);
	write_u8(&s->bytes, 0);
	if (buffer_check(&s->bytes, FAULT_WORDS("the document"), f) < 0)
		return -1;
	s->frame.choice.device = s->device;
	char *rest = (char *)s->bytes.data, *line;
	while ((line = strsep(&rest, "\n")) && *line) {
		if (strncmp(line, "% ", 2) || !text_is_clean(line, strlen(line))
		    || read_line(s, line + 2, document) < 0)
			return fault_set(f, FAULT_INPUT,
				"the data stored after the last page of the PDF is damaged. Ask "
				"the sender for the file again");
	}
	/* Releases up to 1.6.0 also listed the devices of a receipt. */
	if (s->frame.choice.receipt)
		s->frame.choice.device_count = 0;
	const char *words = strstr(s->version, " words ");
	s->frame.choice.uses_old_rules = !words
		|| strtoul(words + strlen(" words "), NULL, 10) < WORDS_OF_RULES;
	return 1;
}

bool proof_shape_is_ours(const struct proof_shape *s)
{
	return !strcmp(s->version, OURS);
}

void proof_shape_apply(const struct proof_shape *s, struct view *v)
{
	const unsigned *number = (const unsigned *)s->unreported.data;
	for (size_t i = 0; i < s->unreported.used / sizeof *number; i++) {
		if (number[i] < v->count)
			v->input[number[i]].lacks_report = true;
	}
}

void proof_shape_clear(struct proof_shape *s)
{
	buffer_clear(&s->unreported);
	picture_clear(&s->frame.logo);
	typed_close(s->frame.typed);
	buffer_clear(&s->bytes);
}
