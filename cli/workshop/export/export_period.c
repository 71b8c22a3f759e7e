/* Finds the devices that have an event in a range of months. tracd lists those events, and their
 * devices are looked up in small batches, so that tracd can record between two requests. */
#include "cli/workshop/export/internal.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/home/home.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/observer.h"
#include "proto/base/array.h"
#include "proto/wire/unpack.h"

/* Devices of one lookup, which occupies tracd for about 5 ms. */
#define BATCH_DEVICES 100
#define BATCH_EVENTS 512

/* The entries of one log that belong to exported devices, one bit each. */
struct exported_log {
	char name[REFERENCE_MAX]; /* a reference without its index */
	size_t size;
	uint8_t *bits; /* owned */
};

struct period {
	const char *home;
	export_device *take;
	void *ctx;
	struct reach *reach;
	struct texts *typed; /* shared by all batches; NULL: there were none at the start */
	bool is_cut;
	unsigned log_count, log_room;
	struct exported_log *log; /* owned */
	/* The batch. Its strings are borrowed from the page of events. */
	unsigned device_count, event_count;
	char *device[BATCH_DEVICES];
	const char *event[BATCH_EVENTS];
};

/* Returns the log of a reference, or NULL, and the entry's index. */
static struct exported_log *find_log(const struct period *p, const char *reference, uint64_t *index)
{
	const char *slash = strrchr(reference, '/');
	const size_t size = slash ? (size_t)(slash - reference) : 0;
	*index = slash ? strtoull(slash + 1, NULL, 10) : 0;
	for (unsigned i = 0; i < p->log_count; i++) {
		if (!strncmp(p->log[i].name, reference, size) && !p->log[i].name[size])
			return &p->log[i];
	}
	return NULL;
}

static bool is_exported(const struct period *p, const char *reference)
{
	uint64_t index;
	const struct exported_log *log = find_log(p, reference, &index);
	return log && index / 8 < log->size && log->bits[index / 8] >> index % 8 & 1;
}

static void mark_exported(struct period *p, const char *reference)
{
	uint64_t index;
	struct exported_log *log = find_log(p, reference, &index);
	if (!log) {
		ARRAY_MORE(p->log, p->log_count, p->log_room);
		log = &p->log[p->log_count++];
		*log = (struct exported_log){ .size = 0 };
		memcpy(log->name, reference, (size_t)(strrchr(reference, '/') - reference));
	}
	if (index / 8 >= log->size) {
		const size_t size = 2 * (index / 8 + 1);
		uint8_t *bits = realloc(log->bits, size);
		memset(bits + log->size, 0, size - log->size);
		log->bits = bits;
		log->size = size;
	}
	log->bits[index / 8] |= (uint8_t)(1 << index % 8);
}

/* False for events that may appear in the histories of several devices. */
static bool is_of_one_device(const struct life_line *line)
{
	const Trac__Event__BodyCase kind = line->input->event->body_case;
	return kind != TRAC__EVENT__BODY_DONATION_ANNOUNCED
	       && kind != TRAC__EVENT__BODY_IDENTITY_LINKED && kind != TRAC__EVENT__BODY_CORRECTED;
}

static int compare_references(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

/* Exports a device that has an event of the batch, unless it was exported before or is only
 * announced. A reply also has other devices, which have had the same disks. */
static int take_once(struct period *p, const struct view *v, const struct life *l, struct fault *f)
{
	char text[REFERENCE_MAX];
	const char *reference = text;
	bool is_listed = false, is_new = false, is_old = false;
	for (unsigned i = 0; i < l->line_count && !is_listed; i++) {
		bundle_reference(view_entry(v, &l->line[i]), text);
		is_listed = bsearch(&reference, p->event, p->event_count, sizeof *p->event,
				    compare_references);
	}
	for (unsigned i = 0; is_listed && i < l->line_count; i++) {
		if (!is_of_one_device(&l->line[i]))
			continue;
		bundle_reference(view_entry(v, &l->line[i]), text);
		is_old = is_old || is_exported(p, reference);
		is_new = is_new || export_counts(v, &l->line[i]);
		mark_exported(p, reference);
	}
	return is_new && !is_old ? p->take(p->ctx, v, l, f) : 0;
}

static int give_texts(void *texts, struct view *v, struct texts **out, struct fault *f)
{
	(void)v;
	(void)f;
	*out = texts;
	return 0;
}

static int take_batch(struct period *p, struct fault *f)
{
	struct query q;
	if (p->device_count == 0)
		return 0;
	qsort(p->event, p->event_count, sizeof *p->event, compare_references);
	int rc = query_run(&q,
			   &(struct query_request){ .home = p->home,
						    .list = p->device,
						    .count = p->device_count,
						    .choose_texts = p->typed ? give_texts : NULL,
						    .context = p->typed },
			   f);
	typed_release(p->typed);
	struct reach reach = q.view.reach;
	/* Devices that only hubs know are not listed. */
	reach.kept |= reach.hub_count > 0 && !reach.has_all_logs;
	reach_add(p->reach, &reach);
	p->is_cut = p->is_cut || (rc == 0 && q.view.bundle.message->cut);
	for (unsigned i = 0; rc == 0 && i < q.view.lives.count; i++)
		rc = take_once(p, &q.view, &q.view.lives.life[i], f);
	query_clear(&q);
	p->device_count = p->event_count = 0;
	return rc;
}

static bool is_in_batch(const struct period *p, const char *device)
{
	unsigned i = p->device_count;
	while (i > 0 && strcmp(p->device[i - 1], device) != 0)
		i--;
	return i > 0;
}

static int take_page(struct period *p, const Trac__ExplainReply *page, struct fault *f)
{
	for (size_t i = 0; i < page->n_counted; i++) {
		const Trac__Counted *row = page->counted[i];
		if (!row->reference || !row->device || is_exported(p, row->reference))
			continue;
		p->event[p->event_count++] = row->reference;
		if (!is_in_batch(p, row->device))
			p->device[p->device_count++] = row->device;
		const bool is_full = p->device_count == BATCH_DEVICES
				     || p->event_count == BATCH_EVENTS;
		if (is_full && take_batch(p, f) < 0)
			return -1;
	}
	return take_batch(p, f);
}

/* Sums for other members would lack what they recorded in logs that this node does not hold. */
static bool needs_all_logs(const struct export_choice *choice)
{
	char own[MEMBER_NAME_MAX + 1] = "";
	home_member(choice->home, own);
	return choice->reuse && !(choice->member && !strcmp(choice->member, own));
}

static int take_pages(struct period *p, const struct export_choice *choice, struct fault *f)
{
	Trac__IndicatorRequest asked = TRAC__INDICATOR_REQUEST__INIT;
	Trac__ExplainRequest q = TRAC__EXPLAIN_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	Trac__Reply *page = NULL;
	int rc;
	asked.from = *choice->from ? (char *)choice->from : NULL;
	asked.to = *choice->to ? (char *)choice->to : NULL;
	asked.structure = (char *)choice->member;
	q.asked = &asked;
	q.has_here = q.here = !needs_all_logs(choice);
	request.body_case = TRAC__REQUEST__BODY_EXPLAIN;
	request.explain = &q;
	do {
		Trac__Reply *next = client_ask_once(p->home, &request, TRAC__REPLY__BODY_EXPLAIN,
						    f);
		unpack_free(page);
		page = next;
		if (!page)
			return -1;
		rc = take_page(p, page->explain, f);
		q.has_after = page->explain->has_next;
		q.after = page->explain->next;
	} while (rc == 0 && q.has_after);
	unpack_free(page);
	return rc;
}

int export_period(const struct export_choice *choice, export_device *take, void *ctx,
		  struct reach *reach, struct fault *f)
{
	struct period p = { .home = choice->home, .take = take, .ctx = ctx, .reach = reach };
	p.typed = typed_open(choice->home);
	const int rc = take_pages(&p, choice, f);
	typed_close(p.typed);
	if (rc == 0 && p.is_cut)
		observer_notice(
			_("Warning: this export is incomplete. A serial number or other identifier "
			  "appears in more events than one query can return. Any device that has "
			  "this identifier is missing from the export, or lacks some events.\n"));
	for (unsigned i = 0; i < p.log_count; i++)
		free(p.log[i].bits);
	free(p.log);
	return rc;
}
