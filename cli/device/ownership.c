/* Reads hand-overs and warranties from the history of a device. */
#include "cli/device/ownership.h"

#include "cli/home/client.h"
#include "proto/device/here.h"
#include "proto/event/event.h"
#include "proto/wire/unpack.h"

#define DAY_MS INT64_C(86400000)

const struct life_line *ownership_last(const struct life *l)
{
	for (unsigned i = l->line_count; i-- > 0;) {
		const struct life_line *line = &l->line[i];
		if (line_counts(line) && !line->handed_back && line->cycle + 1 == l->cycle_count
		    && line->input->event->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE)
			return line;
	}
	return NULL;
}

int ownership_details(const char *home, const Trac__Event *logged, Trac__Event **out,
		      struct fault *f)
{
	ProtobufCBinaryData id = logged->id;
	Trac__Reply *r;
	*out = NULL;
	if (client_hand_overs(home, &id, 1, &r, f) < 0)
		return -1;
	const ProtobufCBinaryData *bytes = r && r->recipients->n_event ? r->recipients->event
								       : NULL;
	Trac__Event *e = bytes ? event_open((struct span){ bytes->data, bytes->len }, f) : NULL;
	const int rc = bytes && !e ? -1 : 0;
	unpack_free(r);
	if (e && e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE)
		*out = e;
	else
		unpack_free(e);
	return rc;
}

unsigned warranty_months(const struct life *l, unsigned cycle)
{
	unsigned months = 0;
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		const Trac__Event *e = line->input->event;
		if (line->cycle != cycle || !line_counts(line) || line->handed_back)
			continue;
		if (e->body_case == TRAC__EVENT__BODY_REFURBISHED_DECLARED)
			months = e->refurbished_declared->warranty_months;
		/* A hand-over that states none leaves the one that was declared. */
		if (e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE
		    && e->made_available->has_warranty_months)
			months = e->made_available->warranty_months;
	}
	return months;
}

static int64_t month_start_ms(const struct civil *from, unsigned months)
{
	const int month = from->month - 1 + (int)(months % 12);
	return civil_to_ms(&(struct civil){ .year = from->year + (int)(months / 12) + month / 12,
					    .month = month % 12 + 1,
					    .day = 1,
					    .hour = 12,
					    .zone_minutes = from->zone_minutes });
}

int64_t warranty_end_ms(int64_t from_ms, int zone_minutes, unsigned months)
{
	struct civil from;
	civil_from_ms(from_ms, zone_minutes, &from);
	const int64_t same_day = month_start_ms(&from, months) + (from.day - 1) * DAY_MS;
	const int64_t last_day = month_start_ms(&from, months + 1) - DAY_MS;
	return same_day < last_day ? same_day : last_day;
}
