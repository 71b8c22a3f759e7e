/* trac indicators diff: what changed between two publications, device by device. */
#include <string.h>

#include "cli/core/client/client.h"
#include "cli/core/indicators/indicators.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/progress.h"
#include "cli/core/output/text.h"
#include "cli/terminal/verb.h"
#include "proto/event/event.h"
#include "proto/event/kind.h"
#include "proto/indicators/indicators.h"
#include "proto/wire/unpack.h"

struct totals {
	struct context *c;
	json_t *devices;                   /* with --json; owned */
	uint64_t count;
	struct { const char *id; int64_t by; } figure[128];
	unsigned figures;
};

/* --- one device --- */

/* The first identifier in its entries; "" if there is none. */
static void device_name(const Trac__ChangedDevice *d, char out[TEXT_MAX + 1])
{
	struct fault ignored;
	*out = '\0';
	for (size_t i = 0; i < d->n_entry && !*out; i++) {
		const ProtobufCBinaryData *b = &d->entry[i]->entry;
		Trac__Event *e = event_open((struct span){ b->data, b->len }, &ignored);
		if (e && e->n_device && e->device[0]->value)
			snprintf(out, TEXT_MAX + 1, "%s", e->device[0]->value);
		unpack_free(e);
	}
}

static const char *kind_of(const Trac__ChangedEntry *entry, bool french)
{
	struct fault ignored;
	const struct kind *kind = NULL;
	Trac__Event *e = event_open((struct span){ entry->entry.data, entry->entry.len }, &ignored);
	if (e)
		kind = kind_by_tag(e->body_case);
	unpack_free(e);
	return !kind ? "?" : french ? kind->label_fr : kind->label;
}

static void total_add(struct totals *t, const Trac__ChangedFigure *figure)
{
	unsigned i = 0;
	while (i < t->figures && strcmp(t->figure[i].id, figure->id))
		i++;
	if (i == sizeof t->figure / sizeof *t->figure)
		return;
	if (i == t->figures) {
		t->figure[i].id = "?";
		for (const struct figure *g = figures; g->id; g++) {
			if (!strcmp(g->id, figure->id))
				t->figure[i].id = g->id;
		}
		t->figures++;
	}
	t->figure[i].by += figure->by;
}

static void say_device(const struct totals *t, const Trac__ChangedDevice *d)
{
	char name[TEXT_MAX + 1];
	device_name(d, name);
	fprintf(t->c->out, "%s\n   ", *name ? safe(name) : _("no device"));
	for (size_t i = 0; i < d->n_figure; i++)
		fprintf(t->c->out, "%s%s %+lld (%s)", i ? ", " : "", safe(d->figure[i]->id),
			(long long)d->figure[i]->by, safe(d->figure[i]->month));
	fputc('\n', t->c->out);
	if (d->joined)
		fprintf(t->c->out, "   %s\n",
			_("the indicators changed for this device, although no event was added or "
			  "removed. Either a member was revoked, or another device's event "
			  "affected this one (for example, by merging the two devices)"));
	for (size_t i = 0; i < d->n_entry && !d->joined; i++)
		fprintf(t->c->out, "   %s %s: %s\n", d->entry[i]->gone ? "-" : "+",
			safe(d->entry[i]->reference), kind_of(d->entry[i], t->c->french));
}

static json_t *device_json(const Trac__ChangedDevice *d)
{
	json_t *changed = json_array(), *entries = json_array();
	char name[TEXT_MAX + 1];
	device_name(d, name);
	for (size_t i = 0; i < d->n_figure; i++)
		json_array_append_new(changed, json_pack(
			"{s:o, s:o, s:I}", "id", json_text(d->figure[i]->id), "month",
			json_text(d->figure[i]->month), "by", (json_int_t)d->figure[i]->by));
	for (size_t i = 0; i < d->n_entry; i++)
		json_array_append_new(entries, json_pack(
			"{s:o, s:s, s:b}", "reference", json_text(d->entry[i]->reference), "kind",
			kind_of(d->entry[i], false), "gone", (int)d->entry[i]->gone));
	return json_pack("{s:o, s:o, s:b, s:o}", "device", json_text(name), "figures", changed,
			 "joined", (int)d->joined, "entries", entries);
}

static int diff_take(struct totals *t, const Trac__DifferenceReply *r, struct fault *f)
{
	for (size_t i = 0; i < r->n_device; i++) {
		const Trac__ChangedDevice *d = r->device[i];
		for (size_t k = 0; k < d->n_figure; k++) {
			if (!d->figure[k]->id || !d->figure[k]->month)
				return fault_set(f, FAULT_PROTOCOL,
					"the reply from tracd lacks the name of an indicator");
			total_add(t, d->figure[k]);
		}
		t->count++;
		if (t->devices)
			json_array_append_new(t->devices, device_json(d));
		else if (!t->c->quiet)
			say_device(t, d);
	}
	return 0;
}

/* --- all of them --- */

static int diff_ask(struct totals *t, const struct buffer *a, const struct buffer *b,
		    struct fault *f)
{
	Trac__DifferenceRequest q = TRAC__DIFFERENCE_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	struct progress bar;
	uint64_t all = 0, left = 1;
	int rc = 0;
	request.body_case = TRAC__REQUEST__BODY_DIFFERENCE;
	request.difference = &q;
	q.has_begin = q.begin = q.has_before = q.has_after = true;
	q.before = (ProtobufCBinaryData){ a->used, a->data };
	q.after = (ProtobufCBinaryData){ b->used, b->data };
	progress_start(&bar, _("comparing"), !t->c->quiet && !t->c->json);
	while (rc == 0 && left > 0) {
		Trac__Reply *r = client_ask_once(t->c->home, &request,
						 TRAC__REPLY__BODY_DIFFERENCE, f);
		rc = r ? diff_take(t, r->difference, f) : -1;
		left = r ? r->difference->left : 0;
		all = all ? all : left;
		progress_update(&bar, all - left, all, t->count);
		unpack_free(r);
		q.begin = q.has_before = q.has_after = false;
	}
	progress_end(&bar);
	return rc;
}

static int say_totals(struct totals *t, struct fault *f)
{
	json_t *sums = json_array();
	char number[NUMBER_TEXT];
	if (t->c->json) {
		for (unsigned i = 0; i < t->figures; i++)
			json_array_append_new(sums, json_pack("{s:s, s:I}", "id", t->figure[i].id,
							      "by", (json_int_t)t->figure[i].by));
		return json_print(t->c->out, json_pack("{s:O, s:o}", "devices", t->devices,
						       "figures", sums), f);
	}
	json_decref(sums);
	if (t->count == 0) {
		fprintf(t->c->out, _("Since the earlier publication, no device's contribution to "
				     "the indicators has changed.\n"));
		return 0;
	}
	fprintf(t->c->out, dngettext("trac", "\n"
					     "%s device changed. Total effect on the indicators:\n",
				     "\n"
				     "%s devices changed. Total effect on the indicators:\n",
				     t->count),
		number_text(t->count, t->c->french, number));
	for (unsigned i = 0; i < t->figures; i++) {
		const struct figure *g = figures;
		while (g->id && strcmp(g->id, t->figure[i].id))
			g++;
		if (t->figure[i].by && g->id)
			fprintf(t->c->out, "  %-5s %+8lld  %s\n", g->id, (long long)t->figure[i].by,
				t->c->french ? g->label_fr : g->label);
	}
	return 0;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	struct totals t = { .c = c, .devices = c->json ? json_array() : NULL };
	struct buffer before, after;
	int rc;
	buffer_init(&before, HORIZON_BYTES_MAX);
	buffer_init(&after, HORIZON_BYTES_MAX);
	rc = horizon_file_read(a->operand[0], &before, NULL, f);
	if (rc == 0 && a->count > 1) {
		rc = horizon_file_read(a->operand[1], &after, NULL, f);
	} else if (rc == 0) {
		Trac__Reply *r = horizon_compute(c->home, !c->quiet && !c->json, &after, NULL, NULL,
						 f);
		rc = r ? 0 : -1;
		unpack_free(r);
	}
	if (rc == 0)
		rc = diff_ask(&t, &before, &after, f);
	if (rc == 0)
		rc = say_totals(&t, f);
	json_decref(t.devices);
	buffer_clear(&before);
	buffer_clear(&after);
	return rc;
}

const struct verb verb_indicators_diff = {
	.name = "indicators diff", .operands = "BEFORE [AFTER]",
	.summary = N_("show, device by device, why indicators differ from published values"),
	.manual = N_("Explains why the indicators differ between two published reports. BEFORE "
		     "and\n"
		     "AFTER are directories that trac indicators --publish wrote. You can also "
		     "give\n"
		     "the file horizon.txt from each directory. Without AFTER, the command "
		     "compares\n"
		     "BEFORE with the current data.\n\n"
		     "The output lists each device that accounts for a difference. It shows which\n"
		     "indicators changed, and the log entries that caused the change (+ added,\n"
		     "- no longer counted).\n\n"
		     "Example:\n"
		     "  trac indicators diff publication/2026"),
	.json = "{\"devices\": [{\"device\": string or null,\n"
		"   \"figures\": [{\"id\", \"month\", \"by\": N}], \"joined\": bool,\n"
		"   \"entries\": [{\"reference\", \"kind\", \"gone\": bool}]}],\n"
		" \"figures\": [{\"id\", \"by\": N}]}",
	.least = 1, .most = 2, .paged = true, .run = run,
};
