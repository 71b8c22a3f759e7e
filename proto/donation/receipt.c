/* Converts between the lines of a receipt and the events that they cite. */
#include <string.h>

#include "proto/calendar/commune.h"
#include "proto/donation/internal.h"
#include "proto/event/keys.h"
#include "proto/members/registry.h"

/* Limits a chain of replacements, which may be circular. */
#define REPLACEMENTS_MAX 32

static bool has_listed(const struct life *l, const Trac__Identifier *listed)
{
	struct ident id;
	ident_normalise(listed, &id);
	for (unsigned i = 0; i < l->ident_count; i++) {
		if (l->ident[i].kind == id.kind && strcmp(l->ident[i].value, id.value) == 0)
			return true;
	}
	return false;
}

static size_t count_listed(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED
		       ? e->donation_announced->n_announced
		       : 0;
}

void receipt_cite(const struct life *l, const Trac__Event *e, uint8_t out[RECEIPT_LINE_SIZE])
{
	size_t position = count_listed(e) > 1 ? count_listed(e) : 0;
	while (position && !has_listed(l, e->donation_announced->announced[position - 1]))
		position--;
	memcpy(out, e->id.data, EVENT_ID_SIZE);
	out[EVENT_ID_SIZE] = (uint8_t)(position >> 8);
	out[EVENT_ID_SIZE + 1] = (uint8_t)position;
}

const Trac__Identifier *receipt_find_listed(const ProtobufCBinaryData *line, const Trac__Event *e)
{
	if (line->len != RECEIPT_LINE_SIZE)
		return NULL;
	size_t at = (size_t)line->data[EVENT_ID_SIZE] << 8 | line->data[EVENT_ID_SIZE + 1];
	if (!at && !e->n_device)
		at = 1;
	return at && at <= count_listed(e) ? e->donation_announced->announced[at - 1] : NULL;
}

const struct life_line *receipt_find_event(const struct lives *lives, const char *reference)
{
	char name[REFERENCE_MAX];
	for (unsigned i = 0; i < lives->other_count; i++) {
		const struct life_input *at = lives->other[i].input;
		if (at->event->body_case == TRAC__EVENT__BODY_RECEIPT_ISSUED
		    && at->event->receipt_issued->n_receipt_line <= EVENT_LIST_MAX
		    && !strcmp(member_reference(at->author, at->epoch, at->index, name), reference))
			return &lives->other[i];
	}
	return NULL;
}

/* Returns the author's event with that id if it stands, or the correction that replaces it. */
static const struct life_line *find_version(const struct life_line *line, unsigned count,
					    const char *author, const uint8_t *id)
{
	for (unsigned i = 0; i < count; i++) {
		const Trac__Event *e = line[i].input->event;
		const bool is_correction = e->body_case == TRAC__EVENT__BODY_CORRECTED;
		const ProtobufCBinaryData *key = is_correction ? &e->corrected->target : &e->id;
		if (key->len == EVENT_ID_SIZE && !memcmp(key->data, id, EVENT_ID_SIZE)
		    && (!is_correction || e->corrected->replacement.len == EVENT_ID_SIZE)
		    && line_stands(&line[i]) && !strcmp(line[i].input->author, author))
			return &line[i];
	}
	return NULL;
}

static const struct life_line *find_cited(const struct donation *p,
					  const ProtobufCBinaryData *cited, const uint8_t *id,
					  unsigned *life)
{
	const char *author = p->receipt->input->author;
	for (*life = 0; *life < p->lives->count; ++*life) {
		const struct life *l = &p->lives->life[*life];
		const struct life_line *line = find_version(l->line, l->line_count, author, id);
		const Trac__Identifier *listed =
			line ? receipt_find_listed(cited, line->input->event) : NULL;
		if (line && (!listed || has_listed(l, listed)))
			return line;
	}
	return find_version(p->lives->other, p->lives->other_count, author, id);
}

/* Returns the cited version of an event, even if it no longer stands, or NULL. */
static const Trac__Event *find_original(const struct donation *p, unsigned life, const uint8_t *id)
{
	const struct life *l = life < p->lives->count ? &p->lives->life[life] : NULL;
	for (unsigned i = 0; i < (l ? l->line_count : p->lives->other_count); i++) {
		const struct life_input *at = l ? l->line[i].input : p->lives->other[i].input;
		if (at->event->id.len == EVENT_ID_SIZE
		    && !memcmp(at->event->id.data, id, EVENT_ID_SIZE)
		    && !strcmp(at->author, p->receipt->input->author))
			return at->event;
	}
	return NULL;
}

/* A version that names no donor has that of the device's announcement. */
static bool keeps_donor(const struct donation *p, const Trac__Event *original, unsigned life,
			const struct life_line *line)
{
	const struct life_line *list =
		life < p->lives->count
			? life_origin(&p->lives->life[life], line->cycle).announcement
			: NULL;
	const char *listed = list && list != line ? event_donor(list->input->event) : NULL;
	const char *then = event_donor(original), *now = event_donor(line->input->event);
	return then == now || donors_agree(then ? then : listed, now ? now : listed);
}

const struct life_line *receipt_resolve(const struct donation *p, const ProtobufCBinaryData *cited,
					unsigned *life, unsigned *first_life)
{
	const uint8_t *id = cited->data;
	for (unsigned i = 0; cited->len >= EVENT_ID_SIZE && i < REPLACEMENTS_MAX; i++) {
		const struct life_line *line = find_cited(p, cited, id, life);
		if (i == 0)
			*first_life = *life;
		if (!line)
			return NULL;
		if (line->input->event->body_case != TRAC__EVENT__BODY_CORRECTED) {
			const Trac__Event *original = find_original(p, *first_life, cited->data);
			return !original || keeps_donor(p, original, *life, line) ? line : NULL;
		}
		id = line->input->event->corrected->replacement.data;
	}
	return NULL;
}

unsigned receipt_read_shortfall(const Trac__ReceiptIssued *r)
{
	static const uint8_t no_event[EVENT_ID_SIZE];
	const ProtobufCBinaryData *last = r->n_receipt_line
						  ? &r->receipt_line[r->n_receipt_line - 1]
						  : NULL;
	if (!last || last->len != RECEIPT_LINE_SIZE
	    || memcmp(last->data, no_event, EVENT_ID_SIZE) != 0)
		return 0;
	return (unsigned)last->data[EVENT_ID_SIZE] << 8 | last->data[EVENT_ID_SIZE + 1];
}

const struct life_line *receipt_find_donor(const struct donation *p)
{
	const struct life_line *found = p->loose_count ? p->loose->arrival : NULL;
	for (unsigned i = 0; i < p->count + p->absent; i++) {
		const struct donor_device *d = &p->device[i];
		const struct life_line *line =
			i < p->count ? life_origin(&p->lives->life[d->life], d->cycle).donor_line
				     : d->announcement;
		if (line && (!found || !event_donor(found->input->event)))
			found = line;
	}
	return found;
}

bool donor_arrival_period(const struct donation *p, int64_t *first_ms, int64_t *last_ms)
{
	bool is_estimated = false;
	*first_ms = *last_ms = 0;
	for (unsigned i = 0; i < p->count + p->loose_count; i++) {
		const struct life_line *line =
			i < p->count ? life_origin(&p->lives->life[p->device[i].life],
						   p->device[i].cycle)
					       .arrival
				     : p->loose[i - p->count].arrival;
		if (!line)
			continue;
		const Trac__Event *e = line->input->event;
		const int64_t ms = e->time_ms + event_zone(e) * INT64_C(60000);
		*first_ms = !*first_ms || ms < *first_ms ? ms : *first_ms;
		*last_ms = ms > *last_ms ? ms : *last_ms;
		is_estimated |= e->estimated;
	}
	return is_estimated;
}
