/* One event of a device as an ObjectEvent. Names of steps and dispositions are those of CBV 2.0. */
#include "cli/workshop/export/epcis.h"

#include <string.h>

#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/json_line.h"
#include "cli/core/output/text.h"
#include "proto/calendar/commune.h"
#include "proto/device/device.h"
#include "proto/event/event.h"
#include "proto/history/history.h"
#include "proto/ident/code.h"

#define CONTEXT "https://ref.gs1.org/standards/epcis/2.0.0/epcis-context.jsonld"
#define UUID_SIZE 46

/* Kinds without a step get one of ours; those that are not here are no events of a device. */
static const struct { unsigned kind; const char *step, *disposition; } said[] = {
	{ TRAC__EVENT__BODY_COLLECTED, "collecting", NULL },
	{ TRAC__EVENT__BODY_RECEIVED, "receiving", NULL },
	{ TRAC__EVENT__BODY_IDENTIFIED, "commissioning", "active" },
	{ TRAC__EVENT__BODY_INTAKE_REFUSED, NULL, "unavailable" },
	{ TRAC__EVENT__BODY_AUDITED, "inspecting", NULL },
	{ TRAC__EVENT__BODY_DATA_ERASED, NULL, NULL },
	{ TRAC__EVENT__BODY_MEDIUM_REMOVED, "removing", NULL },
	{ TRAC__EVENT__BODY_MEDIUM_DESTROYED, "destroying", NULL },
	{ TRAC__EVENT__BODY_REPAIRED, "repairing", NULL },
	{ TRAC__EVENT__BODY_UPGRADED, "installing", NULL },
	{ TRAC__EVENT__BODY_OS_INSTALLED, NULL, NULL },
	{ TRAC__EVENT__BODY_TESTED, "inspecting", NULL },
	{ TRAC__EVENT__BODY_GRADED, "inspecting", NULL },
	{ TRAC__EVENT__BODY_REFURBISHED_DECLARED, NULL, "sellable_accessible" },
	{ TRAC__EVENT__BODY_STOCKED, "storing", "sellable_not_accessible" },
	{ TRAC__EVENT__BODY_TRANSFER_SENT, "shipping", "in_transit" },
	{ TRAC__EVENT__BODY_TRANSFER_RECEIVED, "receiving", "in_progress" },
	{ TRAC__EVENT__BODY_RESERVED, "reserving", "reserved" },
	{ TRAC__EVENT__BODY_MADE_AVAILABLE, NULL, NULL },
	{ TRAC__EVENT__BODY_RETURNED, "receiving", "returned" },
	{ TRAC__EVENT__BODY_DISMANTLED, "disassembling", "disposed" },
	{ TRAC__EVENT__BODY_WEEE_HANDED_OVER, "shipping", "disposed" },
	{ TRAC__EVENT__BODY_LOST, NULL, "unknown" },
};
#define SAID (sizeof said / sizeof *said)

static const char *uuid(const ProtobufCBinaryData *id, char out[UUID_SIZE])
{
	char hex[2 * EVENT_ID_SIZE + 1] = "";
	if (id->len == EVENT_ID_SIZE)
		hex_write(hex, id->data, id->len);
	snprintf(out, UUID_SIZE, "urn:uuid:%.8s-%.4s-%.4s-%.4s-%.12s", hex, hex + 8, hex + 12,
		 hex + 16, hex + 20);
	return out;
}

/* An address of this network: BASE/epcis/WHAT/NAME. */
static json_t *ours(const struct epcis *e, const char *what, const char *name)
{
	return json_sprintf("%s/epcis/%s/%s", e->base, what, name);
}

/* Where its label leads to; else the event with which its life begins. Never its serial. */
static json_t *device_id(const struct epcis *e, const struct life *l)
{
	char address[CODE_MAX + 1], first[UUID_SIZE];
	for (unsigned i = 0; i < l->ident_count; i++) {
		if (l->ident[i].kind != TRAC__IDENTIFIER_KIND__LABEL)
			continue;
		code_make(e->base, l->ident[i].value, address);
		return json_string(address);
	}
	return ours(e, "device", uuid(&l->line[0].input->event->id, first) + strlen("urn:uuid:"));
}

static json_t *party(const struct epcis *e, const char *name)
{
	struct buffer plain;
	buffer_init(&plain, TEXT_MAX * 3 + 1);
	text_url(&plain, name);
	json_t *j = ours(e, "party", text_end(&plain));
	buffer_clear(&plain);
	return j;
}

/* --- what a kind says besides --- */

static void say_audited(json_t *to, const Trac__Audited *b)
{
	const bool good = b->decision == TRAC__AUDIT_DECISION__REUSE;
	json_object_set_new(to, "disposition", json_string(good ? "conformant" : "non_conformant"));
}

static void say_erased(const struct epcis *e, json_t *to, const Trac__DataErased *b)
{
	const bool good = erasure_succeeded(b);
	json_object_set_new(to, "disposition", json_string(good ? "conformant" : "non_conformant"));
	json_object_set_new(to, "persistentDisposition", json_pack(
		"{s:[o]}", "set", ours(e, "disposition", good ? "data_erased" : "data_left")));
}

static void say_available(const struct epcis *e, json_t *to, const Trac__MadeAvailable *b)
{
	const bool sold = !b->to_owner && mode_is_sale(b->mode);
	if (sold)
		json_object_set_new(to, "bizStep", json_string("retail_selling"));
	json_object_set_new(to, "disposition", sold ? json_string("retail_sold")
			    : ours(e, "disposition", "in_use"));
}

static void say_parties(const struct epcis *e, json_t *to, const char *from, const char *by,
			const char *type)
{
	if (from)
		json_object_set_new(to, "sourceList",
				    json_pack("[{s:s, s:o}]", "type", type, "source",
					      party(e, from)));
	if (by)
		json_object_set_new(to, "destinationList", json_pack("[{s:s, s:o}]", "type", type,
								     "destination", party(e, by)));
}

static void say_shipment(json_t *to, const char *type, const ProtobufCBinaryData *id)
{
	char text[UUID_SIZE];
	if (id->len == EVENT_ID_SIZE)
		json_object_set_new(to, "bizTransactionList", json_pack(
			"[{s:s, s:s}]", "type", type, "bizTransaction", uuid(id, text)));
}

static void say_identified(json_t *to, const Trac__Identified *b)
{
	json_t *what = json_object();
	json_object_set_new(to, "action", json_string("ADD"));
	if (b->brand)
		json_object_set_new(what, "trac:brand", json_string(b->brand));
	if (b->model)
		json_object_set_new(what, "trac:model", json_string(b->model));
	if (b->has_memory_bytes)
		json_object_set_new(what, "trac:memoryBytes",
				    json_integer((json_int_t)b->memory_bytes));
	json_object_set_new(to, "ilmd", what);
}

static void say_more(const struct epcis *e, json_t *to, const Trac__Event *ev, const char *author)
{
	if (ev->body_case == TRAC__EVENT__BODY_AUDITED)
		say_audited(to, ev->audited);
	else if (ev->body_case == TRAC__EVENT__BODY_DATA_ERASED)
		say_erased(e, to, ev->data_erased);
	else if (ev->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE)
		say_available(e, to, ev->made_available);
	else if (ev->body_case == TRAC__EVENT__BODY_RECEIVED)
		say_parties(e, to, ev->received->donor, author, "owning_party");
	else if (ev->body_case == TRAC__EVENT__BODY_WEEE_HANDED_OVER)
		say_parties(e, to, author, ev->weee_handed_over->recipient, "owning_party");
	else if (ev->body_case == TRAC__EVENT__BODY_TRANSFER_RECEIVED)
		say_shipment(to, "recadv", &ev->transfer_received->shipment);
	else if (ev->body_case == TRAC__EVENT__BODY_TRANSFER_SENT) {
		say_parties(e, to, author, ev->transfer_sent->recipient,
			    ev->transfer_sent->nature == TRAC__TRANSFER_NATURE__OWNERSHIP
			    ? "owning_party" : "possessing_party");
		say_shipment(to, "desadv", &ev->id);
	}
}

/* --- the event --- */

/* Says that it was wrong, and when that was said. */
static void say_corrected(json_t *to, const struct life *l, const struct life_line *wrong)
{
	const struct life_line *by = lines_find_correction(l->line, l->line_count, wrong);
	if (!by)
		return;
	const Trac__Event *e = by->input->event;
	const bool never = e->corrected->reason == TRAC__CORRECTION_REASON__DID_NOT_OCCUR;
	json_object_set_new(to, "errorDeclaration", json_pack(
		"{s:o, s:s}", "declarationTime", json_time(e->time_ms, event_zone(e)), "reason",
		never ? "did_not_occur" : "incorrect_data"));
}

/* An object is commissioned once: what is read on it later is an inspection. */
static bool is_first(const struct life *l, const struct life_line *line)
{
	const struct life_line *first = life_find_first(l, ANY_CYCLE, EVENT_KIND(IDENTIFIED));
	return !first || line <= first;
}

static json_t *event_of(const struct epcis *e, const struct export_row *row, unsigned at)
{
	const Trac__Event *ev = row->line->input->event;
	const struct proved_entry *entry = view_entry(row->view, row->line);
	const struct kind *k = kind_by_tag(said[at].kind);
	char id[UUID_SIZE], zone[30], reference[REFERENCE_MAX];
	const bool again = ev->body_case == TRAC__EVENT__BODY_IDENTIFIED
			   && !is_first(row->life, row->line);
	civil_format(ev->time_ms, event_zone(ev), zone);
	json_t *to = json_pack("{s:s, s:s, s:o, s:s, s:o, s:s, s:[o], s:o}", "type", "ObjectEvent",
			       "eventID", uuid(&ev->id, id), "eventTime", json_string(zone),
			       "eventTimeZoneOffset", zone + strlen(zone) - 6, "recordTime",
			       json_time(ev->recorded_ms, 0), "action", "OBSERVE", "epcList",
			       device_id(e, row->life), "bizStep", said[at].step
			       ? json_string(again ? "inspecting" : said[at].step) : ours(e, "step", k->name));
	if (said[at].disposition)
		json_object_set_new(to, "disposition", json_string(said[at].disposition));
	if (ev->commune)
		json_object_set_new(to, "readPoint", json_pack("{s:o}", "id",
							       ours(e, "commune", ev->commune)));
	if (ev->body_case == TRAC__EVENT__BODY_IDENTIFIED && !again)
		say_identified(to, ev->identified);
	say_more(e, to, ev, entry->author->name);
	say_corrected(to, row->life, row->line);
	json_object_set_new(to, "trac:event", ours(e, "event", bundle_reference(entry, reference)));
	return to;
}

int epcis_begin(struct epcis *e, FILE *out, const char *home, struct fault *f)
{
	struct verifier authority;
	char now[30], network[NETWORK_MAX + 1];
	*e = (struct epcis){ .out = out };
	if (home_public_url(home, e->base, f) < 0
	    || home_authority(home, &authority, network, f) < 0)
		return -1;
	if (!*e->base)
		snprintf(e->base, sizeof e->base, "https://%s", network);
	civil_format(clock_now_ms(), 0, now);
	fprintf(out, "{\"@context\": [\"%s\",\n {\"trac\": \"%s/epcis/\"}],\n"
		"\"type\": \"EPCISDocument\", \"schemaVersion\": \"2.0\",\n"
		"\"creationDate\": \"%s\", \"epcisBody\": {\"eventList\": [\n",
		CONTEXT, e->base, now);
	return 0;
}

int epcis_row(void *ctx, const struct export_row *row, struct fault *f)
{
	struct epcis *e = ctx;
	unsigned at = 0;
	const bool is_good = view_entry(row->view, row->line)->counts
			     && !(row->line->notes & (NOTE_REPEATED | NOTE_INVALID));
	while (at < SAID && said[at].kind != row->line->input->event->body_case)
		at++;
	if (!row->life || !is_good || at == SAID)
		return 0;
	json_t *event = event_of(e, row, at);
	fputs(e->count++ ? ",\n" : "", e->out);
	const int rc = json_line_write(event, e->out);
	json_decref(event);
	return rc < 0 ? fault_set(f, FAULT_IO, "cannot write the events") : 0;
}

void epcis_finish(struct epcis *e)
{
	fputs("\n]}}\n", e->out);
}
