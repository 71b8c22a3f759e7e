/* The row of a request for equipment. */
#include "cli/workshop/render/request_rows.h"

#include "cli/workshop/requests/requests.h"

void request_write_row(struct rows *rows, const struct request *r)
{
	const struct request_step *first = &r->first, *last = &r->last;
	const struct request_state_name *state = &request_states[last->state];
	const bool is_urgent = first->is_urgent && last->state == REQUEST_WAITING;
	row_next(rows);
	row_name(rows, "request", _("Code"), r->code);
	row_word(rows, "state", _("State"), state->word, is_urgent ? _("Urgent") : _(state->label));
	row_word(rows, "device_type", _("Type"),
		 word_of(&trac__device_type__descriptor, first->device_type, false),
		 word_label(&trac__device_type__descriptor, first->device_type, rows->french));
	row_json(rows, "urgent", json_boolean(first->is_urgent));
	row_time(rows, "requested", NULL, first->time_ms, first->zone_minutes);
	row_time(rows, "closed", NULL, last->state < REQUEST_MET ? 0 : last->time_ms,
		 last->zone_minutes);
	row_count(rows, "days", _("Days"), board_wait_days(r));
}
