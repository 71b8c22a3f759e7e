/* GET /events/{id}/names and POST /names/erase: the names of donors and recipients. */
#include "cli/actions/donations.h"
#include "cli/api/command.h"
#include "cli/api/route_event.h"
#include "cli/device/ownership.h"
#include "cli/output/json.h"
#include "proto/event/erases.h"
#include "proto/event/recipient.h"
#include "proto/wire/unpack.h"

#define BODY_MAX 4096

/* --- reading --- */

static json_t *recipient_json(const Trac__Event *typed)
{
	const char *name = typed ? recipient_name(typed) : NULL;
	/* An alias replaces a name that was erased. */
	return json_text(name && !alias_is(name) ? name : NULL);
}

static int handle_names(struct api_call *call, struct fault *f)
{
	const char *home = call->context->home;
	char donor[DONOR_NAME_SIZE];
	Trac__Event *typed = NULL;
	struct query q;
	const struct life_line *line = api_find_event(call, &q, f);
	int rc = line ? donation_find_name(home, line, donor, f) : -1;
	if (rc == 0 && line->input->event->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE)
		rc = ownership_details(home, line->input->event, &typed, f);
	if (rc == 0)
		rc = api_respond_json(call, 200,
				      json_pack("{s:o, s:o}", "donor", json_text(donor),
						"recipient", recipient_json(typed)),
				      f);
	unpack_free(typed);
	query_clear(&q);
	return rc;
}

const struct api_route api_route_names = {
	.method = "GET",
	.path = "/events/{id}/names",
	.scope = TOKEN_NAMES,
	.handle = handle_names,
};

/* --- erasing --- */

/* Returns the output of a command, JSON's null if the command did not find the name, or NULL. */
static json_t *remove_name(const struct api_call *call, const struct verb *v, const char *option,
			   struct fault *f)
{
	struct arguments a = { 0 };
	api_add_option(&a, option, api_member(call, "name"));
	api_add_option(&a, "yes", "");
	json_t *output = api_run_command(call->context, v, &a, f);
	/* trac erase also fails with FAULT_ABSENT if the name remains in a closed log. */
	const bool is_absent = !output && f->code == FAULT_ABSENT
			       && (v != &verb_privacy_erase
				   || fault_is(f, "no event of this node contains \"%s\""));
	return is_absent ? json_null() : output;
}

/* trac erase leaves the address book to trac people, where the names of private donors are. */
static int handle_erase(struct api_call *call, struct fault *f)
{
	if (!api_member(call, "name"))
		return api_reject(call, 400, "name", "Give the name to erase.");
	json_t *erased = remove_name(call, &verb_privacy_erase, "name", f);
	if (!erased && (f->code == FAULT_REFUSED || f->code == FAULT_ABSENT))
		return api_reject(call, 409, NULL, "%s", f->text);
	if (!erased)
		return -1;
	json_t *removed = remove_name(call, &verb_people, "remove", f);
	int rc = -1;
	if (json_is_null(erased) && json_is_null(removed))
		api_reject(call, 404, "name", "This node does not have the name.");
	else if (removed)
		rc = api_respond_json(call, 200,
				      json_pack("{s:O, s:b}", "erased", erased, "address_book",
						!json_is_null(removed)),
				      f);
	json_decref(removed);
	json_decref(erased);
	return rc;
}

static const struct api_parameter erase_member[] = {
	{ "name", API_TEXT, .description = "The person's whole name. It is required." },
	{ 0 },
};

const struct api_route api_route_erase = {
	.method = "POST",
	.path = "/names/erase",
	.scope = TOKEN_NAMES,
	.body_max = BODY_MAX,
	.member = erase_member,
	.handle = handle_erase,
};
