/* trac note: notes on a device, which stay at the workshop; found by any of its identifiers. */
#include "cli/commands/note.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/core/output/typed_text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"

const char *remark_day(const struct remark *one, bool french, char out[TIME_TEXT])
{
	struct civil day;
	if (civil_parse(one->day, 0, &day) < 0)
		return "";
	return date_text(civil_to_ms(&day), day.zone_minutes, french, out);
}

void device_remarks_print(const struct remarks *n, bool french, FILE *out)
{
	char day[TIME_TEXT];
	if (n->count)
		fprintf(out, "%s\n", _("Notes, visible to this workshop only:"));
	for (unsigned i = 0; i < n->count; i++)
		wrap_format(out, "  %u  %s  %s\n", i + 1, remark_day(&n->at[i], french, day),
			    safe(n->at[i].text));
	if (n->count)
		fputc('\n', out);
}

json_t *device_remarks_json(const struct remarks *n)
{
	json_t *list = json_array();
	for (unsigned i = 0; i < n->count; i++)
		json_array_append_new(list, json_pack("{s:o, s:o}", "day", json_text(n->at[i].day),
						      "text", json_text(n->at[i].text)));
	return list;
}

/* --- the verb --- */

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	const char *gone = given(a, "remove");
	char text[REMARK_MAX + 2];
	struct query k;
	if (gone && a->count > 1)
		return fault_set(f, FAULT_USAGE, "--remove cannot be combined with the text of a "
						 "note");
	/* joins the words of a note that was typed without quotes */
	size_t used = 0;
	text[0] = '\0';
	for (int i = 1; i < a->count && used <= REMARK_MAX; i++)
		used += (size_t)snprintf(text + used, REMARK_MAX + 2 - used, "%s%s",
					 i > 1 ? " " : "", a->operand[i]);
	if (typed_text_clean("note", text, f) < 0)
		return -1;
	int rc = query_ask(&k, c->home, a->operand[0], TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE, f);
	if (rc == 0 && !k.view.lives.count)
		rc = query_refuse_unknown(&k, a->operand[0], f);
	if (rc == 0 && gone)
		rc = device_remark_remove(c->home, &k.view, gone, f);
	else if (rc == 0 && *text)
		rc = device_remark_add(c->home, &k.view, text, f);
	struct remarks own = { .count = 0 };
	if (rc == 0)
		rc = device_remarks_read(&own, c->home, &k.view, f);
	if (rc == 0) {
		if (c->json)
			rc = json_print(c->out,
					json_pack("{s:o}", "notes", device_remarks_json(&own)), f);
		else if (own.count)
			device_remarks_print(&own, c->french, c->out);
		else if (!c->quiet)
			fprintf(c->out, "%s\n", _("This device has no notes."));
	}
	remarks_clear(&own);
	query_clear(&k);
	return rc;
}

static const struct option_row option[] = {
	{ "remove", 0, "N", false, N_("permanently delete note number N") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_note = {
	.name = "note", .operands = "IDENT [TEXT...]",
	.summary = N_("add or list private notes about a device"),
	.manual = N_("Adds TEXT as a note, then lists the notes of the device. Notes are stored "
		     "only in this\n"
		     "node's data directory and its backups. They are not part of any event, and "
		     "other\n"
		     "workshops cannot read them. They appear in trac show and on the page of the "
		     "device.\n"
		     "trac import creates notes from the Observations column of a list.\n\n"
		     "Example:\n"
		     "  trac note 5CD1234XYZ \"charger missing\""),
	.json = "{\"notes\": [{\"day\", \"text\"}]}",
	.option = option, .least = 1, .most = OPERANDS_ANY, .run = run,
};
