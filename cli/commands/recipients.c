/* trac household: what this workshop keeps of who got a device. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/contacts/contacts.h"
#include "cli/core/corrections/corrections.h"
#include "cli/core/fields/body.h"
#include "cli/core/home/home.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/core/parties/parties.h"
#include "cli/core/provenance/provenance.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "proto/base/shell.h"
#include "proto/calendar/commune.h"
#include "proto/device/device.h"
#include "proto/event/keys.h"
#include "proto/redaction/recipient.h"
#include "proto/tree/tree.h"
#include "proto/wire/unpack.h"
#include "store/private/mentions.h"

/* The first line of a file for an auditor. The others are recipient_audited(), in hex. */
#define AUDIT_HEAD "tracd households v1\n"
/* Some thousand lines: an auditor asks for a sample. */
#define AUDIT_BYTES_MAX (1024 * 1024)

static Trac__Event *event_of(const ProtobufCBinaryData *bytes)
{
	struct fault ignored;
	return bytes->len ? event_open((struct span){ bytes->data, bytes->len }, &ignored) : NULL;
}

static json_t *event_json(const Trac__Event *e)
{
	const struct kind *k = NULL;
	event_body(e, &k);
	return json_pack("{s:o, s:o, s:o, s:o?}", "id",
			 json_hex((struct span){ e->id.data, e->id.len }), "time",
			 json_time(e->time_ms, event_zone(e)), "kind",
			 json_text(k ? k->name : NULL), "body", body_json(e));
}

/* Prints what an event says, behind its day, or behind those words. */
static void event_print(struct context *c, const char *words, const Trac__Event *e)
{
	char day[TIME_TEXT];
	struct buffer said;
	buffer_init(&said, 64 * 1024);
	body_words(e, c->french, &said);
	wrap_format(c->out, "%s  %s\n", words ? words : event_day_text(e, c->french, day),
		    text_end(&said));
	buffer_clear(&said);
}

/* is_logged: the log contains details of the household. */
static const char *closing_text(bool forget, bool is_logged)
{
	if (!forget)
		return _("This workshop keeps the recipient's private details for the rest of the "
			 "year of the hand-over, and for three more years. Other members cannot "
			 "read these details.");
	if (is_logged)
		return _("The recipient's name is deleted. Other members can still read the "
			 "household details listed above, because the shared log contains those "
			 "details. trac doctor explains how to redact them.");
	return _("The recipient's name is deleted. The household details are no longer shown, but "
		 "this workshop still needs them for its totals. They will be deleted on the 3rd "
		 "of the month after the hand-over. "
		 "Other members can still read the rest of the event, as listed above.");
}

/* Other texts may be about a namesake, so forgetting a recipient only reports them. */
static int report_mentions(struct context *c, const struct recipient_records *r, struct fault *f)
{
	char trac[COMMAND_MAX];
	struct private_db *db = private_open(c->home, PRIVATE_READ, f);
	int rows = db ? 0 : -1;
	for (unsigned i = 0; rows == 0 && i < r->total; i++) {
		const char *name = parties_recipient_name(r->at[i].typed);
		if (name)
			rows = mentions_each(db, name, NULL, NULL, f);
	}
	private_close(db);
	if (rows > 0)
		wrap_format(c->out, _("The name is still in notes or other texts of this workshop. To "
				      "see and erase them, run: %serase\n"),
			    home_trac_command(c->home, trac));
	return rows < 0 ? -1 : 0;
}

static int print(struct context *c, const struct recipient_records *r, bool forget, struct fault *f)
{
	json_t *all = json_array();
	bool is_logged = false;
	for (unsigned i = 0; i < r->total; i++) {
		const Trac__Event *e = r->at[i].typed, *logged = r->at[i].logged;
		is_logged |= logged && recipient_has_details(logged);
		if (i < r->count && c->json) {
			json_t *one = event_json(e);
			json_object_set_new(one, "others_read",
					    logged ? body_json(logged) : json_null());
			json_array_append_new(all, one);
		} else if (i < r->count) {
			event_print(c, NULL, e);
			if (logged)
				event_print(c, _("Other members can read:"), logged);
		}
	}
	if (c->json)
		return json_print(c->out,
				  json_pack("{s:o, s:b, s:b, s:i}", "events", all, "forgotten",
					    (int)forget, "details_in_log", (int)is_logged,
					    "withdrawn", (int)(r->total - r->count)),
				  f);
	json_decref(all);
	if (r->total > r->count && !forget)
		wrap_format(c->out, _("Records that were undone or replaced, and are not shown: %u\n"),
			    r->total - r->count);
	if (!c->quiet || (forget && is_logged))
		wrap_format(c->out, "\n%s\n", closing_text(forget, is_logged));
	return forget && !c->quiet ? report_mentions(c, r, f) : 0;
}

/* Reads the records of a device. It fails with FAULT_ABSENT if there is none. */
static int ask_device(struct context *c, char *device, bool forget, struct recipient_records *out,
		      struct fault *f)
{
	Trac__RecipientsRequest q = TRAC__RECIPIENTS_REQUEST__INIT;
	q.device = device;
	q.has_forget = q.forget = forget;
	if (parties_ask_recipients(out, c->home, &q, f) < 0)
		return -1;
	if (out->total > 0)
		return 0;
	return fault_set(f, FAULT_ABSENT, "this workshop has no private record of who received \"%s\". If "
					  "an older version of tracd recorded the hand-over, the details "
					  "are in the shared log: see trac show. If a restore has lost "
					  "them, enter them again with trac edit", device);
}

/* --- for an auditor --- */

/* Appends the hand-overs of a device that its log vouches for. */
static int audit_add(struct context *c, char *device, struct buffer *out, struct fault *f)
{
	struct recipient_records r;
	const int rc = ask_device(c, device, false, &r, f);
	const size_t before = out->used;
	struct buffer line;
	buffer_init(&line, ENTRY_SIZE_MAX);
	const bool is_withdrawn = rc == 0 && !r.count;
	for (unsigned i = 0; i < r.count; i++) {
		const Trac__Event *e = r.at[i].typed, *logged = r.at[i].logged;
		buffer_reset(&line);
		if (logged && logged->has_kept &&
		    e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE)
			recipient_audited(e, &line);
		for (size_t k = 0; k < line.used; k++)
			write_format(out, "%02x%s", line.data[k], k + 1 < line.used ? "" : "\n");
	}
	buffer_clear(&line);
	parties_clear_recipients(&r);
	if (is_withdrawn)
		fault_set(f, FAULT_ABSENT, "the hand-over of \"%s\" was undone, so there is nothing "
					   "to audit. Leave out this device", device);
	else if (rc == 0 && out->used == before)
		fault_set(f, FAULT_ABSENT, "the auditor needs no file for the device \"%s\". An "
					   "audit file holds household details that only this "
					   "workshop has. For this device, the details are in the "
					   "shared log, where the auditor can read them with trac "
					   "show", device);
	return out->used > before ? 0 : -1;
}

static int audit_write(struct context *c, const struct arguments *a, struct fault *f)
{
	const char *path = given(a, "audit");
	struct buffer b;
	int rc = 0;
	buffer_init(&b, AUDIT_BYTES_MAX);
	write_format(&b, AUDIT_HEAD);
	for (int i = 0; rc == 0 && i < a->count; i++)
		rc = audit_add(c, a->operand[i], &b, f);
	if (rc == 0 && b.failed)
		rc = fault_set(f, FAULT_LIMIT, "too many devices for one audit file: specify "
					       "fewer");
	if (rc == 0)
		rc = file_write(path, (struct span){ b.data, b.used }, 0600, FILE_REPLACE, f);
	buffer_clear(&b);
	if (rc == 0 && c->json)
		return json_print(c->out, json_pack("{s:o}", "file", json_path(path)), f);
	if (rc == 0 && !c->quiet)
		wrap_format(
			c->out,
			_("Wrote %s with the household details of these devices, without names. "
			  "The auditor can verify it on any node: %s\n"),
			safe(path), shell_command("trac household --check %s", path).text);
	return rc;
}

/* Whether an event of its device has the hash of the line, and counts. -1: nobody can tell. */
static int audit_holds(struct context *c, struct span line, const Trac__Event *e,
		       bool *is_corrected, struct fault *f)
{
	const struct life_line *at;
	struct query k;
	struct hash h;
	int rc = query_ask(&k, c->home, event_device(e), TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE, f);
	hash_bytes(line.data, line.size, &h);
	for (unsigned of = 0, n = 0; rc == 0 && (at = lives_next(&k.view.lives, &of, &n));) {
		const Trac__Event *in = at->input->event;
		rc = line_stands(at) && in->kept.len == HASH_SIZE && in->id.len == e->id.len &&
		     !memcmp(in->kept.data, h.b, HASH_SIZE) &&
		     !memcmp(in->id.data, e->id.data, e->id.len);
		if (rc && of < k.view.lives.count)
			*is_corrected = known_hand_over_is_corrected(&k.view.lives.life[of], at);
	}
	query_clear(&k);
	return rc;
}

/* Returns whether the line holds, or -1. */
static int audit_line(struct context *c, const char *hex, json_t *all, struct fault *f)
{
	const size_t size = strlen(hex) / 2;
	uint8_t *bytes = malloc(size + 1);
	Trac__Event *e = hex_read(bytes, size, hex) == 0
				 ? event_of(&(ProtobufCBinaryData){ size, bytes })
				 : NULL;
	bool is_corrected = false;
	const int rc = e && event_device(e) ?
		audit_holds(c, (struct span){ bytes, size }, e, &is_corrected, f) :
		fault_set(f, FAULT_INPUT, "this line was not written by trac household --audit. "
					  "Ask the workshop for the file again");
	if (rc >= 0 && c->json) {
		json_t *one = event_json(e);
		json_object_set_new(one, "device", json_text(event_device(e)));
		json_object_set_new(one, "holds", json_boolean(rc));
		json_object_set_new(one, "corrected", json_boolean(is_corrected));
		json_array_append_new(all, one);
	} else if (rc >= 0) {
		fprintf(c->out, rc ? _("%s: confirmed, the audit file matches what the workshop "
				       "recorded\n")
			: _("%s: NOT confirmed: the hand-over in the audit file does not match "
			    "this node's records. It was changed or undone later, or this node "
			    "does not have it\n"),
			safe(event_device(e)));
		event_print(c, NULL, e);
		if (is_corrected)
			wrap_format(c->out, _("The workshop has corrected this hand-over since it "
					      "first recorded it.\n"));
	}
	unpack_free(e);
	free(bytes);
	return rc;
}

static int audit_check(struct context *c, const char *path, struct fault *f)
{
	json_t *all = json_array();
	unsigned count = 0, wrong = 0;
	struct buffer b;
	char *rest = NULL, *line;
	buffer_init(&b, 2 * AUDIT_BYTES_MAX);
	int rc = file_read(path, &b, f);
	/* mail may have changed the ends of lines */
	line = rc < 0 ? NULL : strtok_r((char *)text_end(&b), "\r\n", &rest);
	if (rc == 0 && (!line || strncmp(line, AUDIT_HEAD, strlen(AUDIT_HEAD) - 1)))
		rc = fault_set(f, FAULT_INPUT, "%s was not written by trac household --audit",
					       path);
	while (rc >= 0 && (line = strtok_r(NULL, "\r\n", &rest))) {
		rc = audit_line(c, line, all, f);
		wrong += rc == 0;
		if (rc < 0)
			fault_prefix(f, "line %u", count + 2);
		count++;
	}
	buffer_clear(&b);
	if (rc >= 0 && c->json)
		rc = json_print(c->out, json_pack("{s:O}", "events", all), f);
	json_decref(all);
	if (rc >= 0 && (wrong || !count))
		return fault_set(f, FAULT_UNPROVED, "%u of %u lines of the audit file match what "
						    "the workshop recorded. Ask the workshop about "
						    "the other lines",
				 count - wrong, count);
	return rc < 0 ? -1 : 0;
}

/* --- correcting --- */

/* The newest event that says for whom a device was. */
static Trac__Event *last_given(const struct recipient_records *r, struct fault *f)
{
	Trac__Event *last = NULL;
	for (unsigned i = 0; i < r->count; i++) {
		Trac__Event *e = r->at[i].typed;
		if (e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE && !e->made_available->to_owner
		    && (!last || e->time_ms > last->time_ms))
			last = e;
	}
	if (!last)
		fault_set(f, FAULT_ABSENT, "this workshop has no private record of who received "
					   "that device");
	return last;
}

/* Takes what was typed into the fields that the event has. */
static int change_fields(const Trac__Event *e, const struct arguments *a, struct fields *l,
			 struct fault *f)
{
	const struct kind *k = NULL;
	struct fields typed = { 0 };
	event_body(e, &k);
	int rc = body_fields(e, l, f);
	if (rc == 0)
		rc = fields_add_words(&typed, k, a->operand + 1, a->count - 1, f);
	if (rc == 0)
		rc = fields_check_typed(&typed, k, f);
	for (unsigned i = 0; rc == 0 && i < typed.count; i++) {
		fields_drop(l, typed.at[i].name);
		if (*typed.at[i].value)
			rc = fields_add(l, typed.at[i].name, typed.at[i].value, f);
	}
	fields_clear(&typed);
	/* only the body is taken from the event that they make */
	return rc < 0 || fields_set(l, "kind", k->name, f) < 0 ||
		fields_set(l, "serial", "SAME0DEVICE", f) < 0 ? -1 : 0;
}

/* Writes the event with other words about the household; others see what they saw. */
static int change(struct context *c, Trac__Event *e, const struct arguments *a, struct buffer *out,
		  struct fault *f)
{
	struct people people;
	const struct coder coder = { people_code, &people };
	struct defaults d = { .commune = e->commune, .now_ms = e->time_ms, .coder = &coder };
	struct fields l = { 0 };
	struct buffer b;
	uint8_t id[EVENT_ID_SIZE];
	Trac__Event *made = NULL;
	people_open(&people, c->home);
	buffer_init(&b, ENTRY_SIZE_MAX + 1024);
	if (change_fields(e, a, &l, f) == 0 && fields_event(&l, &d, &b, id, f) == 0)
		made = event_open((struct span){ b.data, b.used }, f);
	if (made) {
		Trac__MadeAvailable *const was = e->made_available;
		e->made_available = made->made_available;
		e->has_salt = false;
		pack(e, out);
		e->made_available = was;
	}
	const int rc = made ? 0 : -1;
	unpack_free(made);
	buffer_clear(&b);
	fields_clear(&l);
	people_close(&people);
	return rc;
}

static int correct(struct context *c, const struct arguments *a, struct fault *f)
{
	Trac__RecipientsRequest q = TRAC__RECIPIENTS_REQUEST__INIT;
	struct recipient_records was, done = { 0 };
	Trac__Event *e = ask_device(c, a->operand[0], false, &was, f) == 0 ? last_given(&was, f)
									   : NULL;
	struct buffer b;
	buffer_init(&b, ENTRY_SIZE_MAX + 1024);
	int rc = e ? change(c, e, a, &b, f) : -1;
	q.has_changed = true;
	q.changed = (ProtobufCBinaryData){ b.used, b.data };
	if (rc == 0)
		rc = parties_ask_recipients(&done, c->home, &q, f);
	Trac__Event *changed = rc == 0 ? event_of(&q.changed) : NULL;
	if (changed)
		rc = correction_rename_requests(c->home, changed, parties_recipient_name(e),
						true, f);
	unpack_free(changed);
	buffer_clear(&b);
	parties_clear_recipients(&done);
	parties_clear_recipients(&was);
	return rc;
}

static bool changes_only_name(const struct arguments *a)
{
	return a->count == 2 && !strncmp(a->operand[1], "person=", strlen("person="));
}

extern const struct verb verb_edit;

/* Any other detail changes a total, so hubs must see a correction in the log. */
static int edit_quietly(const struct context *c, const struct arguments *a, struct fault *f)
{
	struct context quiet = *c;
	quiet.quiet = true;
	quiet.json = false;
	return verb_edit.run(&quiet, a, f);
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	const bool forget = given(a, "forget"), audit = given(a, "audit"),
		   check = given(a, "check");
	if (forget + audit + check > 1 || check == (a->count > 0))
		return fault_set(f, FAULT_USAGE, "use one of: trac household DEVICE, trac "
						 "household DEVICE --forget, trac household "
						 "DEVICE... --audit FILE, trac household --check "
						 "FILE");
	if (audit || check)
		return audit ? audit_write(c, a, f) : audit_check(c, given(a, "check"), f);
	if (forget && a->count > 1)
		return fault_set(f, FAULT_USAGE, "--forget cannot be combined with FIELD=VALUE");
	if (a->count > 1 && (changes_only_name(a) ? correct(c, a, f) : edit_quietly(c, a, f)) < 0)
		return -1;
	struct recipient_records r;
	const int rc = ask_device(c, a->operand[0], forget, &r, f) < 0 ? -1
								       : print(c, &r, forget, f);
	parties_clear_recipients(&r);
	return rc;
}

static const struct option_row option[] = {
	{ "forget", 0, NULL, false, N_("delete the recipient's name now, and the other details "
				       "on the 3rd of the next month") },
	{ "audit", 0, "FILE", false, N_("write each device's household details to FILE for an "
					"auditor, without names") },
	{ "check", 0, "FILE", false, N_("verify an audit file against the log; works on any "
					"node") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_household = {
	.name = "household", .operands = "[IDENT [FIELD=VALUE...]]",
	.summary = N_("show, correct or delete the private record of who received a device"),
	.manual = N_("Prints what this workshop knows about the person who received a device: "
		     "name,\n"
		     "social situation, département and referring organisation (prescriber). It "
		     "also\n"
		     "shows what other members can read. Use it when a person asks for their "
		     "data.\n\n"
		     "To correct a private field, add FIELD=VALUE. To remove one, add FIELD= with "
		     "no\n"
		     "value. The log gets a correction, as with trac edit, unless only the name\n"
		     "changes.\n\n"
		     "With --audit, the command exports these private records for an auditor. The\n"
		     "auditor picks the devices from trac indicators explain I03 --member NAME. "
		     "At\n"
		     "the workshop, it lists those given to low-income households. The log has a "
		     "hash\n"
		     "of each record, so the auditor can detect a later change.\n\n"
		     "Example:\n"
		     "  trac household 5CD1234XYZ"),
	.json = "{\"events\": [{\"id\": hex, \"time\", \"kind\", \"body\": {fields}, \"others_read\": {fields}}],\n"
		" \"forgotten\", \"details_in_log\": bool, \"withdrawn\": N};\n"
		"--audit: {\"file\"}; --check: events with \"device\", \"holds\", \"corrected\": bool",
	.option = option, .most = OPERANDS_ANY, .run = run,
};
