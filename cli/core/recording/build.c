/* Builds events from their fields, and adds them to a batch. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/recording/household.h"
#include "cli/core/recording/internal.h"
#include "proto/wire/unpack.h"

#define BATCH_BYTES (CONTROL_BYTES_MAX / 2)

/* --- names --- */

/* Returns the code of a name. A new name is stored only if there is space for its event. */
static const char *code_person(void *batch, const char *name, struct fault *f)
{
	struct batch *b = batch;
	const struct people_row *known;
	const int is_known = people_get(&b->people, name, &known, f);
	if (!is_known && b->options.is_dry_run)
		return name;
	if (is_known < 0 || (!is_known && batch_check_space(b, f) < 0))
		return NULL;
	struct private_db *db = is_known ? NULL : batch_begin_unflushed(b);
	const char *code = people_code(&b->people, name, f);
	batch_end_unflushed(db);
	return code && !is_known && fields_add(&b->queue->new_names, "", code, f) < 0 ? NULL : code;
}

void names_discard(struct batch *b, unsigned first)
{
	struct fields *codes = &b->queue->new_names;
	struct fault ignored; /* The caller reports why the events are not recorded. */
	for (unsigned i = first; i < codes->count; i++)
		people_discard(&b->people, codes->at[i].value, &ignored);
	fields_cut(codes, first);
}

void names_keep(struct batch *b)
{
	struct fields *codes = &b->queue->new_names;
	for (unsigned i = 0; b->options.reports_names && i < codes->count; i++)
		people_say_new(&b->people, codes->at[i].value);
	fields_clear(codes);
}

/* --- events --- */

static Trac__Event *make_event(struct batch *b, const struct fields *l, struct defaults d,
			       struct fault *f)
{
	struct buffer bytes = { .max = ENTRY_SIZE_MAX + 1024 };
	Trac__Event *e = NULL;
	d.coder = &(const struct coder){ code_person, b };
	d.now_ms = household_next_ms(b, l, d.now_ms);
	d.is_copy |= b->options.is_correction;
	d.needs_details |= b->options.strictness == REFUSES_NOTICES;
	if (fields_event(l, &d, &bytes, b->queue->id[b->count], f) == 0)
		e = event_open((struct span){ bytes.data, bytes.used }, f);
	buffer_clear(&bytes);
	if (!e || household_hide(b, e, f) == 0)
		return e;
	unpack_free(e);
	return NULL;
}

/* Builds a hand-back that leaves fields to the history of its device. */
static Trac__Event *make_hand_back(struct batch *b, const struct fields *l,
				   const struct defaults *d, struct fault *f)
{
	const char *device = household_device(l);
	struct fields whole = { 0 };
	struct view v = { 0 };
	int rc = fields_copy(&whole, l, f);
	if (rc == 0 && device)
		rc = batch_look_fields(b, l, device, &v, f);
	/* Phones may share a serial number, so an IMEI that is known decides. */
	if (fields_value(l, "imei") && life_meant(&v.lives, fields_value(l, "imei")))
		device = fields_value(l, "imei");
	if (rc == 0 && device)
		rc = hand_back_complete(life_meant(&v.lives, device), device, &whole, f);
	view_clear(&v);
	Trac__Event *e = rc == 0 ? make_event(b, &whole, *d, f) : NULL;
	fields_clear(&whole);
	return e;
}

static Trac__Event *build(struct batch *b, const struct fields *l, const struct defaults *d,
			  struct fault *f)
{
	struct fields cleaned = { 0 };
	Trac__Event *e = NULL;
	const int rc = identifiers_clean(b, l, &cleaned, f);
	if (cleaned.count)
		l = &cleaned;
	if (rc == 0)
		e = hand_back_is_incomplete(l) ? make_hand_back(b, l, d, f)
					       : make_event(b, l, *d, f);
	fields_clear(&cleaned);
	return e;
}

/* --- the queue --- */

static const struct private_data *copy_private_data(const struct private_data *data)
{
	if (!data || !(*data->placement.device || *data->note.text || *data->household_commune))
		return NULL;
	return memcpy(malloc(sizeof *data), data, sizeof *data);
}

/* `made` is NULL if the event has its final id. */
static int append(struct batch *b, struct queued_event one, const struct made_id *made,
		  struct fault *f)
{
	struct batch_queue *q = b->queue;
	one.kind = kind_by_tag(one.event->body_case);
	one.annex.private_data = copy_private_data(one.annex.private_data);
	q->size += trac__event__get_packed_size(one.event)
		   + (one.annex.private_data ? sizeof *one.annex.private_data : 0);
	q->made[b->count] = made ? *made : (struct made_id){ 0 };
	q->event[b->count++] = one;
	b->annex = (struct event_annex){ 0 };
	return b->count < BATCH_EVENTS && q->size < BATCH_BYTES ? 0 : batch_send(b, f);
}

static int add(struct batch *b, const struct fields *l, const struct defaults *d,
	       const struct made_id *made, unsigned line, struct fault *f)
{
	line = line ? line : b->line;
	struct queued_event one = { .line = line, .given = (uint8_t)d->given, .annex = b->annex };
	const unsigned names = b->queue->new_names.count;
	if (warnings_read_codes(fields_value(l, FIELD_CONFIRM), &one.annex.confirmed, f) == 0)
		one.event = build(b, l, d, f);
	if (one.event)
		return append(b, one, made, f);
	names_discard(b, names);
	return line ? fault_prefix(f, "line %u", line) : -1;
}

int batch_add(struct batch *b, const struct fields *l, const struct defaults *d, unsigned line,
	      struct fault *f)
{
	return add(b, l, d, NULL, line, f);
}

int batch_add_made(struct batch *b, const struct fields *l, const struct defaults *d,
		   const struct made_id *made, unsigned line, struct fault *f)
{
	struct defaults own = *d;
	memcpy(own.id, made->way[made->count - 1], EVENT_ID_SIZE);
	return add(b, l, &own, fields_value(l, "id") ? NULL : made, line, f);
}

int batch_add_event(struct batch *b, const Trac__Event *e, struct fault *f)
{
	struct buffer bytes = { .max = SIZE_MAX / 2 };
	struct queued_event one = { .line = b->line, .annex = b->annex };
	pack(e, &bytes);
	one.event = event_checked((struct span){ bytes.data, bytes.used }, clock_now_ms(), f);
	buffer_clear(&bytes);
	if (!one.event)
		return -1;
	memcpy(b->queue->id[b->count], e->id.data, EVENT_ID_SIZE);
	return append(b, one, NULL, f);
}

bool batch_has_room(const struct batch *b, unsigned events)
{
	return b->count + events <= BATCH_EVENTS && b->queue->size < BATCH_BYTES / 2;
}

int batch_reserve(struct batch *b, unsigned events, struct fault *f)
{
	return b->count < BATCH_ROWS && batch_has_room(b, events) ? 0 : batch_send(b, f);
}
