/*
 * Finds raw reports that are cited for two media. A tool that erases several disks in one run
 * writes one report for all of them, which is no reason for doubt: author, tool and time are then
 * the same.
 */
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/event/event.h"
#include "proto/event/keys.h"
#include "proto/event/law.h"
#include "proto/history/looks.h"
#include "proto/history/passes.h"

#define SHA256_SIZE 32
/* The certificate and the attachments. */
#define REPORTS_MAX (EVENT_ATTACHMENTS_MAX + 1)
/* Largest number of citations of one report that are compared with each other. One run erases fewer
 * disks. */
#define RUN_MAX 256

static bool is_erasure(const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	return e->body_case == TRAC__EVENT__BODY_DATA_ERASED && line_counts(line)
	       && e->data_erased->result == TRAC__OUTCOME__SUCCESS;
}

static unsigned reports_of(const Trac__Event *e, const uint8_t *out[REPORTS_MAX])
{
	unsigned count = 0;
	if (e->data_erased->certificate_sha256.len == SHA256_SIZE)
		out[count++] = e->data_erased->certificate_sha256.data;
	for (size_t i = 0; i < e->n_attachment && count < REPORTS_MAX; i++) {
		if (e->attachment[i]->sha256.len == SHA256_SIZE)
			out[count++] = e->attachment[i]->sha256.data;
	}
	return count;
}

/* An erasure that cites reports, with its normalised medium. */
struct cited {
	struct life_line *line;        /* borrowed */
	char serial[TEXT_MAX + 1], wwn[TEXT_MAX + 1];
};

/* Compares two serials or two WWNs, never one with the other. */
static bool are_two_media(const struct cited *a, const struct cited *b)
{
	if (*a->serial && *b->serial)
		return strcmp(a->serial, b->serial) != 0;
	return *a->wwn && *b->wwn && strcmp(a->wwn, b->wwn) != 0;
}

static bool do_clash(const struct cited *a, const struct cited *b)
{
	return a->line->input != b->line->input && are_two_media(a, b)
	       && (strcmp(a->line->input->author, b->line->input->author) != 0
		   || !erasures_are_one_run(a->line->input->event, b->line->input->event));
}

/* A report cited by an erasure. */
struct citation {
	const uint8_t *report;
	struct cited *by;              /* in cited; set when the list is complete */
	size_t number;                 /* its index */
};

struct citations {
	const struct lives *lives;     /* borrowed */
	size_t count;
	unsigned room;
	struct citation *item;         /* owned */
	size_t cited_count;
	unsigned cited_room;
	struct cited *cited;           /* owned */
};

static int compare_inputs(const struct life_input *a, const struct life_input *b)
{
	if (a->event->time_ms != b->event->time_ms)
		return a->event->time_ms < b->event->time_ms ? -1 : 1;
	int c = strcmp(a->author, b->author);
	if (c == 0)
		c = (a->epoch > b->epoch) - (a->epoch < b->epoch);
	return c ? c : (a->index > b->index) - (a->index < b->index);
}

static int compare_citations(const void *left, const void *right)
{
	const struct citation *a = left, *b = right;
	int c = memcmp(a->report, b->report, SHA256_SIZE);
	return c ? c : compare_inputs(a->by->line->input, b->by->line->input);
}

static void add_citation(struct citations *c, const uint8_t *report)
{
	ARRAY_MORE(c->item, c->count, c->room);
	c->item[c->count++] = (struct citation){ report, NULL, c->cited_count - 1 };
}

static void add_cited(struct citations *c, struct life_line *line)
{
	const uint8_t *report[REPORTS_MAX];
	unsigned reports = is_erasure(line) ? reports_of(line->input->event, report) : 0;
	if (reports == 0)
		return;
	ARRAY_MORE(c->cited, c->cited_count, c->cited_room);
	struct cited *cited = &c->cited[c->cited_count++];
	cited->line = line;
	medium_name(line->input->same, line->input->event->data_erased->medium, cited->serial,
		    cited->wwn);
	for (unsigned k = 0; k < reports; k++)
		add_citation(c, report[k]);
}

static int compare_serials(const void *a, const void *b)
{
	return strcmp(a, b);
}

static void serials_find_shared(struct lives *l)
{
	char serial[TEXT_MAX + 1];
	unsigned room = 0;
	for (unsigned i = 0; i <= l->count; i++) {
		/* the lines about no device come last */
		const struct life_line *line = i < l->count ? l->life[i].line : l->other;
		const unsigned count = i < l->count ? l->life[i].line_count : l->other_count;
		for (unsigned k = 0; k < count; k++) {
			event_shared_serial(line[k].input->event, serial);
			if (!*serial || !line_counts(&line[k]))
				continue;
			ARRAY_MORE(l->shared, l->shared_count, room);
			memcpy(l->shared[l->shared_count++], serial, sizeof serial);
		}
	}
	if (l->shared_count)
		qsort(l->shared, l->shared_count, sizeof *l->shared, compare_serials);
}

bool serial_is_shared(const struct lives *l, const char *serial)
{
	return l->shared_count
	       && bsearch(serial, l->shared, l->shared_count, sizeof *l->shared, compare_serials);
}

/* Whether nobody knows which disk it was: several have its serial, and it names no WWN. */
static bool is_of_several(const struct lives *l, const struct life_input *at)
{
	char serial[TEXT_MAX + 1], wwn[TEXT_MAX + 1];
	if (!l->shared_count)
		return false;
	medium_name(at->same, at->event->data_erased->medium, serial, wwn);
	return !*wwn && serial_is_shared(l, serial);
}

/* Marks the erasures of a shared serial number, and collects the cited reports. */
static void mark_lines(struct citations *c, struct life_line *line, unsigned count)
{
	for (unsigned i = 0; i < count; i++) {
		if (is_erasure(&line[i]) && is_of_several(c->lives, line[i].input)) {
			line[i].doubts |= DOUBT_SHARED_SERIAL;
			line[i].notes |= NOTE_IMPLAUSIBLE;
		}
		add_cited(c, &line[i]);
	}
}

static void mark_same(struct life_line *line)
{
	line->doubts |= DOUBT_SAME_REPORT;
	line->notes |= NOTE_IMPLAUSIBLE | NOTE_SAME_REPORT;
}

static void mark_shared(struct citations *c)
{
	for (size_t i = 0; i < c->count; i++)
		c->item[i].by = &c->cited[c->item[i].number];
	qsort(c->item, c->count, sizeof *c->item, compare_citations);
	for (size_t i = 0; i < c->count; i++) {
		for (size_t k = i + 1; k < c->count && k - i < RUN_MAX; k++) {
			if (memcmp(c->item[i].report, c->item[k].report, SHA256_SIZE) != 0)
				break;
			if (!do_clash(c->item[i].by, c->item[k].by))
				continue;
			mark_same(c->item[i].by->line);
			mark_same(c->item[k].by->line);
		}
	}
}

void lives_doubt(struct lives *l)
{
	struct citations c = { .lives = l };
	serials_find_shared(l);
	for (unsigned i = 0; i < l->count; i++)
		mark_lines(&c, l->life[i].line, l->life[i].line_count);
	mark_lines(&c, l->other, l->other_count);
	if (c.count)
		mark_shared(&c);
	free(c.item);
	free(c.cited);
}
