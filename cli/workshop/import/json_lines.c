/* Imports events as JSON lines. An invalid line is reported, and the file stays in the review list
 * until it is corrected. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/logs/logs.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lines.h"
#include "cli/core/output/text.h"
#include "cli/workshop/files/plain.h"
#include "cli/workshop/import/amounts.h"
#include "cli/workshop/import/exported.h"
#include "cli/workshop/import/machine_import.h"

/* More invalid lines than this are only counted. */
#define LINES_TOLD_MAX 20

struct reading {
	struct import *i;
	struct import_file *file;
	unsigned good, bad;
	json_t *linked;            /* exported_events(); NULL until the first exported event */
	struct held members;
	struct amounts amounts;
	struct hashtable devices;  /* for action_count_row() */
};

static void tell_line(struct reading *r, unsigned line, const struct fault *f)
{
	char words[FAULT_TEXT_MAX];
	const struct import_caller *c = r->i->c;
	struct fault placed = *f;
	fault_prefix(&placed, "line %u", line);
	if (r->bad++ == 0)
		r->file->fault = placed;
	if (r->bad <= LINES_TOLD_MAX && !c->wants_result)
		observer_notice("%s%s%s\n", safe(r->file->path), _(": "),
			safe_sentence(lang_fault(&placed, words)));
}

static bool line_refused(void *ctx, const struct fault *why)
{
	struct reading *r = ctx;
	r->good--;
	tell_line(r, why->about.line, why);
	return true;
}

/* Drops the waiting events from the first amount that is in doubt. */
static int check_amounts(struct reading *r, const struct fields *l, unsigned line, struct fault *f)
{
	struct batch *b = &r->i->batch;
	const unsigned sent = (unsigned)b->result.acknowledged;
	struct amount_seen first;
	if (amounts_note(&r->amounts, l, line, sent + b->count, &first, f) == 0)
		return 0;
	if (first.place >= sent)
		batch_truncate(b, first.place - sent);
	return fault_prefix(f, "line %u", first.line);
}

/* -1: the connection to tracd is lost, or amounts of earlier lines are in doubt. */
static int take_event(struct reading *r, const char *text, size_t size, unsigned line,
		      struct fault *f)
{
	struct action a = { FROM_EVENT, .line = line, .is_copy = r->linked != NULL,
			    .needs_date = true };
	struct batch *b = &r->i->batch;
	const unsigned waiting = b->count;
	struct fault bad = { 0 };
	int rc = fields_from_json(&a.fields, text, size, &bad);
	/* An export is a true log, however many events a device has. */
	if (rc == 0 && !a.is_copy && action_count_row(&r->devices, &a.fields, f) < 0) {
		batch_truncate(b, 0);
		action_clear(&a);
		return -1;
	}
	if (rc == 0)
		rc = check_amounts(r, &a.fields, line, &bad) < 0
			|| made_id_add_fields(b->id_name, &a.fields, &a.made, &bad) < 0 ? -1
			: batch_add_action(b, &a, &bad);
	if (rc < 0 && !b->options.is_dry_run && b->client.fd >= 0)
		action_sign_failure(b->client.home, &a.fields, &(struct fault){ 0 });
	action_clear(&a);
	r->good += rc == 0;
	if (rc == 0)
		return 0;
	/* unless an event was refused before it was sent, which leaves the batch unchanged */
	if (b->client.fd < 0 || b->count != waiting) {
		*f = bad;
		return -1;
	}
	fault_unprefix(&bad, "line %u");
	tell_line(r, line, &bad);
	return 0;
}

static int take_exported(struct reading *r, const json_t *exported, unsigned line, struct fault *f)
{
	const struct batch *b = &r->i->batch;
	const unsigned good = r->good, bad = r->bad;
	struct fault why;
	int rc = 0;
	if (!r->linked && held_open(&r->members, b->client.home, f) < 0)
		return -1;
	if (!r->linked)
		r->linked = json_object();
	json_t *events = exported_events(exported, r->members.registry, b->member, r->linked,
					 &why);
	if (!events)
		tell_line(r, line, &why);
	for (size_t k = 0; rc == 0 && r->bad == bad && k < json_array_size(events); k++) {
		char *text = json_dumps(json_array_get(events, k), JSON_COMPACT);
		rc = text ? take_event(r, text, strlen(text), line, f) : json_refuse(f);
		free(text);
	}
	r->good = good + (r->bad == bad);
	json_decref(events);
	return rc;
}

static int take_line(struct reading *r, const char *text, size_t size, unsigned line,
		     struct fault *f)
{
	while (size && (text[size - 1] == '\r' || text[size - 1] == ' '))
		size--;
	if (!size || exported_is_cursor(text, size))
		return 0;
	if (batch_reserve(&r->i->batch, 1, f) < 0)
		return -1;
	json_t *exported = exported_parse(text, size);
	const int rc = exported ? take_exported(r, exported, line, f)
		: take_event(r, text, size, line, f);
	json_decref(exported);
	return rc;
}

static int read_lines(struct reading *r, struct fault *f)
{
	char encoding[ENCODING_SIZE];
	FILE *in = fopen(r->file->path, "re");
	struct lines l;
	char *line;
	size_t size;
	int got;
	if (!in)
		return fault_set(f, FAULT_IO, "cannot be opened");
	/* PowerShell writes UTF-16 with ">" */
	FILE *text = plain_decode_file(in, r->i->option.encoding, encoding, f);
	int rc = text ? 0 : -1;
	if (text)
		lines_open(&l, fileno(text));
	while (rc == 0 && (got = lines_next(&l, &line, &size, f)) != 0)
		rc = got < 0 ? -1 : take_line(r, line, size, l.number, f);
	if (text)
		lines_close(&l);
	if (text && text != in)
		fclose(text);
	fclose(in);
	return rc;
}

int json_lines_record(struct import *i, struct import_file *file, struct fault *f)
{
	struct reading r = { .i = i, .file = file };
	struct batch *b = &i->batch;
	struct fault later = { 0 };
	uint64_t recorded = b->result.recorded, known = b->result.known_before + b->result.repeated;
	b->listener.refused = line_refused;
	b->listener.ctx = &r;
	int rc = read_lines(&r, f);
	held_close(&r.members);
	json_decref(r.linked);
	hashtable_clear(&r.devices);
	/* record the valid lines before an invalid one */
	if (batch_send(b, &later) < 0 && rc == 0) {
		*f = later;
		rc = -1;
	}
	b->listener.refused = NULL;
	file->recorded += (unsigned)(b->result.recorded - recorded);
	file->known += (unsigned)(b->result.known_before + b->result.repeated - known);
	i->rows += r.good + r.bad;
	if (b->client.fd < 0)
		return -1;
	if (rc < 0)
		file->fault = *f;
	else if (r.bad > 1)
		fault_prefix(&file->fault, "the file has %u invalid lines. The first error is",
					   r.bad);
	if (rc == 0 && !r.bad) {
		file->state = file->recorded ? FILE_RECORDED : FILE_KNOWN;
		return 0;
	}
	fault_words(&later, FAULT_INPUT, FAULT_WORDS(
		"the file has lines that are not valid events"));
	return import_wait(i, file, 0, &later, f);
}
