/* trac show: prints the history of a device across all workshops. */
#include <stdlib.h>
#include <string.h>

#include "cli/commands/note.h"
#include "cli/commands/search.h"
#include "cli/commands/show_many.h"
#include "cli/core/home/home.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/core/output/zone.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/wording/defect_text.h"
#include "cli/core/wording/view_json.h"
#include "cli/render/brief.h"
#include "cli/render/completeness.h"
#include "cli/terminal/rows.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "proto/base/shell.h"
#include "proto/redaction/recipient.h"

static int show_print(struct context *c, const struct query *k, bool detail, const char *query,
		      struct fault *f)
{
	const struct view *v = &k->view;
	bool found = v->lives.count || v->lives.other_count;
	json_t *json = c->json ? view_json(v) : NULL;
	char words[FAULT_TEXT_MAX];
	struct remarks notes;
	struct fault why;
	/* the history is proved without the notes, so it is still shown */
	if (device_remarks_read(&notes, c->home, v, &why) < 0)
		wrap_format(c->err, _("Notes are not shown: %s\n"),
			    safe_sentence(lang_fault(&why, words)));
	if (c->json)
		json_object_set_new(json, "notes", device_remarks_json(&notes));
	else
		device_remarks_print(&notes, c->french, c->out);
	remarks_clear(&notes);
	if (c->json && !found)
		suggest_json(c, query, json);
	int rc = c->json ? json_print(c->out, json, f) :
		view_print(v, detail, c->french, c->out, f);
	const bool some = rc == 0 && !found && !c->json && suggest_print(c, query);
	if (rc == 0 && found && !c->json && !detail && !c->quiet)
		fprintf(c->out, _("Proofs and rules: %s\n"),
			shell_command("trac show --detail %s", v->bundle.message->query).text);
	if (rc < 0 || found)
		return rc;
	/* A similar number is no evidence against the typed one if other nodes may know that. */
	if (some && (view_is_complete(v) || v->reach.kept))
		return fault_set(f, FAULT_ABSENT, "\"%s\" is not a complete identifier of a known "
						  "device. Choose one of the identifiers above",
						  query);
	return query_refuse_unknown(k, query, f);
}

static int look_up(const struct context *c, const char *query, bool detail, struct query *k,
		   struct fault *f)
{
	if (query_ask(k, c->home, query, TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE, f) < 0)
		return -1;
	return detail || c->json ? 0 : query_whole(k, c->home, f);
}

/* Adds the attestations of hubs to the bundle, unless it is about a single event. */
static int attest(const struct context *c, const char *query, bool detail, struct query *k,
		  struct completeness *out, struct fault *f)
{
	for (unsigned attempt = 1; !view_is_of_event(&k->view); attempt++) {
		struct claim claim;
		claim_of_lookup(&claim, &k->view);
		int rc = attested_fetch(out, k, &claim, attempt, false, f);
		free(claim.device);
		if (rc <= 0)
			return rc;
		query_clear(k);
		if (look_up(c, query, detail, k, f) < 0)
			return -1;
	}
	return 0;
}

static int write_proof(const struct context *c, const struct query *k,
		       const struct completeness *attested, const char *file, struct fault *f)
{
	const char *warning = defect_warning(bundle_find_defect(&k->view.bundle, attested, NULL));
	struct buffer bundle = { .max = BUNDLE_WIDE_BYTES_MAX };
	char vkey[VKEY_TEXT_MAX];
	int rc = query_write_bundle(k, &bundle, f);
	if (rc == 0)
		rc = file_write(file, (struct span){ bundle.data, bundle.used }, 0644, FILE_KEEP,
				f);
	buffer_clear(&bundle);
	if (rc < 0)
		return -1;
	if (warning) {
		fflush(c->out);
		wrap_format(c->err, _("Wrote %s. %s\n"), safe(file), warning);
	} else if (!c->json && !c->quiet) {
		fprintf(c->out,
			_("\n"
			  "Wrote %s. Anyone can verify it with: %s\n"),
			file,
			shell_command("trac verify %s --authority %s", file,
				      home_vkey(c->home, vkey))
				.text);
		attested_print(attested, c->french, c->out);
	}
	return 0;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	const char *query = a->operand[0], *file = given(a, "proof");
	bool detail = given(a, "detail");
	struct query k;
	struct completeness attested = { .missing = NULL };
	if (a->count > 1 || !strcmp(query, "-") || given(a, "csv"))
		return show_many(c, a, f);
	if (file && detail)
		zone_select(""); /* Attestations state their times in UTC. */
	client_await_hubs();
	int rc = look_up(c, query, detail, &k, f);
	for (unsigned pauses = 0; rc == 0 && file && view_await_signatures(&k.view, &pauses);) {
		query_clear(&k);
		rc = look_up(c, query, detail, &k, f);
	}
	if (rc == 0 && file)
		rc = attest(c, query, detail, &k, &attested, f);
	if (rc == 0)
		rc = query_complete(&k, true, f);
	if (rc == 0)
		rc = view_find_missing_reports(&k.view, f);
	/* others may see this screen; trac household prints the recipient's name */
	for (unsigned i = 0; rc == 0 && !c->json && i < k.view.count; i++)
		recipient_hide(k.view.event[i], STAYS_NAME);
	if (rc == 0)
		rc = show_print(c, &k, detail, query, f);
	if (rc == 0 && file)
		rc = write_proof(c, &k, &attested, file, f);
	completeness_clear(&attested);
	query_clear(&k);
	return rc;
}

static const struct option_row option[] = {
	{ "detail", 'd', NULL, false, N_("also print the proofs, rule checks, event references and "
					 "hubs' cosignatures") },
	{ "proof", 'p', "FILE", false, N_("write a proof file (bundle) with which anyone can "
					  "verify the history") },
	ROWS_CSV_OPTION,
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_show = {
	.name = "show", .operands = "IDENT...",
	.summary = N_("show the verified history of a device"),
	.manual = N_("IDENT is an identifier of a device (serial number, IMEI, label), the serial "
		     "number of a\n"
		     "disk, or the reference of an event (member/index).\n"
		     "Alarms are printed first, then the device's description and location, the "
		     "state of its\n"
		     "data, and its events, newest first. This node verifies every event against "
		     "its author's\n"
		     "signed log and the authority's key. The last lines report anything that is "
		     "not verified.\n\n"
		     "With several numbers, or with - and one number on each line of standard "
		     "input, each\n"
		     "gets one row with its verdict. The exit status is 1 if any of them is "
		     "unknown.\n\n"
		     "Examples:\n"
		     "  trac show 5CD1234XYZ\n"
		     "  trac show - < numbers.txt"),
	.json = VIEW_JSON "\n\"notes\": [{\"day\", \"text\"}] of this workshop\n"
		"When nothing is found: \"look_alikes\", \"begin_so\", \"mistyped\": [string]\n"
		SHOW_MANY_JSON,
	.option = option, .least = 1, .most = OPERANDS_ANY, .paged = true, .run = run,
};
