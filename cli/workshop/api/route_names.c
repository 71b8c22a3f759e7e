/* The routes that read and erase the names of donors and recipients. */
#include "cli/core/contacts/contacts.h"
#include "cli/core/output/json.h"
#include "cli/core/parties/parties.h"
#include "cli/core/privacy/privacy.h"
#include "cli/core/provenance/provenance.h"
#include "cli/workshop/api/route_event.h"
#include "proto/wire/unpack.h"

#define BODY_MAX 65536

/* --- reading --- */

static int handle_names(struct api_call *call, struct fault *f)
{
	const char *home = call->context->home;
	struct donor donor;
	Trac__Event *typed = NULL;
	struct query q;
	const struct life_line *line = api_find_event(call, &q, f);
	int rc = line ? parties_find_donor(home, line, &donor, f) : -1;
	if (rc == 0)
		rc = parties_read_hand_over(home, line->input->event, &typed, f);
	if (rc == 0)
		rc = api_respond_json(call, 200,
				      json_pack("{s:o, s:o}", "donor", json_text(donor.name),
						"recipient",
						json_text(parties_recipient_name(typed))),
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

/* --- erasing one recipient --- */

static int handle_forget(struct api_call *call, struct fault *f)
{
	Trac__RecipientsRequest request = TRAC__RECIPIENTS_REQUEST__INIT;
	struct query q;
	const struct life_line *line = api_find_event(call, &q, f);
	ProtobufCBinaryData id = line ? line->input->event->id : (ProtobufCBinaryData){ 0 };
	request.n_event = 1;
	request.event = &id;
	request.has_forget = request.forget = true;
	struct recipient_records found = { 0 };
	int rc = line ? parties_ask_recipients(&found, call->context->home, &request, f) : -1;
	if (rc == 0)
		rc = found.total
			     ? api_respond_json(call, 200, json_pack("{s:b}", "forgotten", true), f)
			     : api_reject(call, 404, NULL,
					  "This node has no recipient for the event.");
	parties_clear_recipients(&found);
	query_clear(&q);
	return rc;
}

const struct api_route api_route_forget = {
	.method = "DELETE",
	.path = "/events/{id}/recipient",
	.scope = TOKEN_NAMES,
	.handle = handle_forget,
};

/* --- erasing a name everywhere --- */

/* The names of private donors are in the address book. */
static int erase_everywhere(struct api_call *call, struct fault *f)
{
	const struct erase_request q = { .home = call->context->home,
					 .name = api_member(call, "name") };
	json_t *erased = erase_name(&q, f);
	if (!erased && !erase_found_nothing(f))
		return f->code == FAULT_REFUSED || f->code == FAULT_ABSENT
			       ? api_reject(call, 409, NULL, "%s", f->text)
			       : -1;
	const bool is_removed = erase_from_address_book(q.home, q.name, f) == 0;
	if (!is_removed && f->code != FAULT_ABSENT) {
		json_decref(erased);
		return -1;
	}
	if (!erased && !is_removed)
		return api_reject(call, 404, "name", "This node does not have the name.");
	return api_respond_json(
		call, 200, json_pack("{s:o?, s:b}", "erased", erased, "address_book", is_removed),
		f);
}

static bool is_confirmed(const struct api_call *call, const json_t *text)
{
	const json_t *confirmed = json_object_get(call->members, "confirm");
	for (size_t i = 0; i < json_array_size(confirmed); i++) {
		if (json_equal(json_array_get(confirmed, i), text))
			return true;
	}
	return false;
}

/* Rejects the call if it would erase a longer name that the caller has not confirmed. */
static int check_longer_names(struct api_call *call, const json_t *matches)
{
	json_t *unconfirmed = json_array();
	for (size_t i = 0; i < json_array_size(matches); i++) {
		json_t *match = json_array_get(matches, i), *text = json_object_get(match, "text");
		if (json_is_true(json_object_get(match, "longer")) && !is_confirmed(call, text))
			json_array_append(unconfirmed, text);
	}
	const bool is_refused = json_array_size(unconfirmed) > 0;
	if (is_refused) {
		api_reject(call, 409, "confirm",
			   "Longer names contain this name, so nothing was erased. To erase them "
			   "too, list them in confirm. To erase one buyer, use DELETE "
			   "/events/{id}/recipient.");
		json_object_set(call->problem, "longer_names", unconfirmed);
	}
	json_decref(unconfirmed);
	return is_refused ? -1 : 0;
}

static int respond_preview(struct api_call *call, json_t *preview, struct fault *f)
{
	const struct people_row *entry = NULL;
	struct people book;
	people_open(&book, call->context->home);
	const int rc = people_get(&book, api_member(call, "name"), &entry, f);
	people_close(&book);
	if (rc < 0)
		return -1;
	return api_respond_json(call, 200,
				json_pack("{s:n, s:b, s:O}", "erased", "address_book",
					  entry != NULL, "would_erase", preview),
				f);
}

static int handle_erase(struct api_call *call, struct fault *f)
{
	if (!api_member(call, "name"))
		return api_reject(call, 400, "name", "Give the name to erase.");
	json_t *preview = erase_preview(call->context->home, api_member(call, "name"), f);
	int rc = -1;
	if (!preview && f->code == FAULT_REFUSED)
		api_reject(call, 409, NULL, "%s", f->text);
	else if (preview && (api_member(call, "dry_run") || api_boolean(call, "dry_run")))
		rc = respond_preview(call, preview, f);
	else if (preview && check_longer_names(call, json_object_get(preview, "matches")) == 0)
		rc = erase_everywhere(call, f);
	json_decref(preview);
	return rc;
}

static const struct api_parameter erase_parameter[] = {
	{ "dry_run", API_BOOLEAN, .description = "Change nothing, and answer with would_erase." },
	{ 0 },
};

static const struct api_parameter erase_member[] = {
	{ "name", API_TEXT, .description = "The person's whole name. It is required." },
	{ "dry_run", API_BOOLEAN, .description = "The same as the parameter dry_run." },
	{ "confirm", API_LIST,
	  .description = "The longer names to erase too, exactly as longer_names lists them." },
	{ 0 },
};

const struct api_route api_route_erase = {
	.method = "POST",
	.path = "/names/erase",
	.scope = TOKEN_NAMES,
	.body_max = BODY_MAX,
	.parameter = erase_parameter,
	.member = erase_member,
	.handle = handle_erase,
};
