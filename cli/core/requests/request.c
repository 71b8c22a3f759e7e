/* Names and describes requests, and closes them. */
#include <string.h>

#include "cli/core/forms/forms.h"
#include "cli/core/output/clock.h"
#include "cli/core/requests/requests.h"
#include "cli/core/wording/device_type.h"

const struct request_state_name request_states[REQUEST_STATES] = {
	[REQUEST_WAITING] = { "waiting", N_("Waiting for a device") },
	[REQUEST_RESERVED] = { "reserved", N_("Device reserved") },
	[REQUEST_WITH_PARTNER] = { "with_partner", N_("With a partner") },
	[REQUEST_MET] = { "met", N_("Device handed over") },
	[REQUEST_WITHDRAWN] = { "withdrawn", N_("Request withdrawn") },
	[REQUEST_EQUIPPED_ELSEWHERE] = { "equipped_elsewhere", N_("Equipped elsewhere") },
	[REQUEST_UNREACHABLE] = { "unreachable", N_("Household not reachable") },
};

const char *const request_text_fields[REQUEST_TEXTS] = {
	[REQUEST_PERSON] = ANSWER_PERSON,   [REQUEST_PRESCRIBER] = ANSWER_PRESCRIBER,
	[REQUEST_COMMUNE] = "commune",      [REQUEST_DISTRICT] = ANSWER_DISTRICT,
	[REQUEST_CHARTER] = ANSWER_CHARTER, [REQUEST_REFERENCE] = "reference",
	[REQUEST_CONTACT] = "contact",      [REQUEST_NOTE] = "note",
};

void request_describe(const struct request *r, bool french, struct buffer *out)
{
	const char (*text)[TEXT_MAX + 1] = r->text;
	write_format(out, _("Request: %s"),
		     device_type_name(
			     word_of(&trac__device_type__descriptor, r->first.device_type, false)));
	if (*text[REQUEST_PERSON])
		write_format(out, _(", for %s"), text[REQUEST_PERSON]);
	if (*text[REQUEST_PRESCRIBER])
		write_format(out, _(", made by %s"), text[REQUEST_PRESCRIBER]);
	if (*text[REQUEST_REFERENCE])
		write_format(out, " (%s)", text[REQUEST_REFERENCE]);
	if (r->first.public != TRAC__PUBLIC__PUBLIC_NOT_KNOWN)
		write_format(out, ", %s",
			     word_label(&trac__public__descriptor, r->first.public, french));
	if (*text[REQUEST_COMMUNE])
		write_format(out, ", %s", text[REQUEST_COMMUNE]);
	if (*text[REQUEST_DISTRICT] == '1')
		write_format(out, ", %s", field_label(ANSWER_DISTRICT, french));
	if (*text[REQUEST_CHARTER] == '1')
		write_format(out, ", %s", field_label(ANSWER_CHARTER, french));
	if (r->first.is_urgent)
		write_format(out, ", %s", field_label("urgent", french));
	if (*text[REQUEST_CONTACT])
		write_format(out, ", %s", text[REQUEST_CONTACT]);
	if (*text[REQUEST_NOTE])
		write_format(out, ", %s", text[REQUEST_NOTE]);
}

int request_check_text(const char *field, const char *text, struct fault *f)
{
	if (strlen(text) <= TEXT_MAX)
		return 0;
	return fault_set(f, FAULT_INPUT, "%1s: enter one line of text, of at most %d bytes", field,
			 TEXT_MAX);
}

int request_store_closure(const char *home, const char *code, enum request_state state,
			  struct fault *f)
{
	struct request_step step = { .state = state, .time_ms = clock_now_ms() };
	step.zone_minutes = clock_zone(step.time_ms);
	random_event_id(step.time_ms, step.event);
	struct private_db *db = private_open(home, PRIVATE_WRITE, f);
	int rc = db ? private_begin(db, f) : -1;
	if (rc == 0)
		rc = private_end(db, requests_add_step(db, code, &step, NULL, f), f);
	private_close(db);
	return rc;
}
