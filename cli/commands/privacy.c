/* trac privacy, trac privacy person and trac privacy erase. */
#include <unistd.h>

#include "cli/core/inventory/inventory.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/said.h"
#include "cli/core/output/text.h"
#include "cli/core/privacy/privacy.h"
#include "cli/terminal/person.h"
#include "cli/terminal/screen.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"

/* A name that is typed here appears in no shell history and in no list of processes. */
static int ask_name(struct context *c, char name[ANSWER_MAX], struct fault *f)
{
	if (isatty(STDIN_FILENO))
		fputs(_("Which name? "), c->err);
	fflush(c->err);
	if (person_answer(name, f) == 0 && *name)
		return 0;
	return fault_set(f, FAULT_USAGE,
			 "no name was given. Type it at the prompt, or pass it on "
			 "standard input");
}

/* --- documents --- */

static int print_list(struct context *c)
{
	const struct paper *p;
	char text[SAID_ROOM];
	struct exposure e;
	struct fault ignored; /* the list needs no tracd */
	for (unsigned i = 0; (p = paper_at(i)); i++)
		fprintf(c->out, "%-10s %s\n", p->name, p->title);
	if (exposure_ask(c->home, &e, &ignored) == 0 && !exposure_is_none(&e))
		wrap_format(c->out, "\n%s %s\n", exposure_text(&e, text), exposure_advice(&e));
	return 0;
}

static int run_document(struct context *c, const struct arguments *a, struct fault *f)
{
	const struct paper *p = a->count ? paper_named(a->operand[0]) : NULL;
	const char *path = given(a, "output");
	struct buffer page;
	if (!a->count)
		return print_list(c);
	if (!p)
		return fault_set(f, FAULT_USAGE,
				 "there is no document \"%s\". Choose incident, "
				 "register or agreement",
				 a->operand[0]);
	buffer_init(&page, PAPER_BYTES_MAX);
	int rc = paper_write(p, c->home, &page, f);
	if (rc == 0 && path)
		rc = file_write(path, (struct span){ page.data, page.used }, 0644, FILE_REPLACE, f);
	else if (rc == 0)
		fwrite(page.data, 1, page.used, c->out);
	buffer_clear(&page);
	return rc;
}

static const struct option_row document_options[] = {
	{ "output", 'o', "FILE", false, N_("write the document to this file") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_privacy = {
	.name = "privacy",
	.operands = "[incident|register|agreement]",
	.summary = N_("write the documents that a data protection officer needs"),
	.manual = N_("Writes one of these data protection documents:\n"
		     "  incident   what to do when a person's name was recorded in an event\n"
		     "  register   the entry for the record of processing activities (GDPR, "
		     "article 30)\n"
		     "  agreement  the agreement between the authority, hubs and workshops, with "
		     "notices\n"
		     "             for donors and beneficiaries\n"
		     "The documents are in French, as HTML for a browser or a word processor. "
		     "Passages that\n"
		     "you must decide on are highlighted. To answer a person who asks what data "
		     "you hold\n"
		     "about them, run trac privacy person.\n\n"
		     "The register, the agreement and the notice for beneficiaries state what the\n"
		     "operator of a hub can deduce from the totals of households.\n\n"
		     "Example:\n"
		     "  trac privacy register -o register.html"),
	.option = document_options,
	.most = 1,
	.run = run_document,
};

/* --- person --- */

static void advise_before_page(struct context *c, const struct personal_data *d)
{
	if (!c->quiet)
		wrap_format(
			c->err, "%s\n",
			_("Before you hand this page over, check the person's identity and read "
			  "the page. People with the same name cannot be told apart, and a note "
			  "can mention other people."));
	if (!c->quiet && d->omitted > 0)
		wrap_format(
			c->err,
			_("Records with a similar name that were left out of the page: %zu. Add "
			  "--others to list them.\n"),
			d->omitted);
}

static int run_person(struct context *c, const struct arguments *a, struct fault *f)
{
	static const char *const prefix[] = { [PERSONAL_TITLE] = "",
					      [PERSONAL_PARAGRAPH] = "\n",
					      [PERSONAL_CONTINUATION] = "",
					      [PERSONAL_ITEM] = "  " };
	char typed[ANSWER_MAX];
	const struct personal_request q = {
		.home = c->home,
		.name = a->count ? a->operand[0] : typed,
		.form = c->json              ? PERSONAL_RECORDS
			: given(a, "others") ? PERSONAL_OTHERS
					     : PERSONAL_PAGE,
		.french = c->french,
		.shows_progress = !c->quiet && !c->json,
	};
	struct personal_data d;
	if (a->count == 0 && ask_name(c, typed, f) < 0)
		return -1;
	/* The pager takes the keyboard, so it starts after the question. */
	if (!c->json)
		pager_start();
	int rc = personal_data_find(&q, &d, f);
	if (rc == 0 && c->json)
		rc = json_print(c->out, json_incref(d.records), f);
	if (rc == 0 && q.form == PERSONAL_PAGE)
		advise_before_page(c, &d);
	for (unsigned i = 0; rc == 0 && i < d.count; i++)
		wrap_format(c->out, "%s%s\n", prefix[d.line[i].style], d.line[i].text);
	personal_data_clear(&d);
	return rc;
}

static const struct option_row person_options[] = {
	{ "others", 0, NULL, false,
	  N_("list the records with a similar name, which the answer leaves out") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_privacy_person = {
	.name = "privacy person",
	.operands = "[NAME]",
	.summary = N_("print the data that this node holds about a person, at their request"),
	.manual = N_(
		"Prints a page of the personal data held about a worker, volunteer, donor or "
		"recipient, to\n"
		"hand to that person. NAME is a name, a part of one, or a code such as p-482193. "
		"If you omit\n"
		"NAME, the command asks for it, which keeps it out of the shell history. If "
		"several people\n"
		"match, give the whole name. Records that may concern somebody else are left out "
		"of the page.\n"
		"The output of --others and --json includes those records, so do not hand that "
		"output over.\n"
		"To remove a name, run trac privacy erase.\n\n"
		"Example:\n"
		"  trac privacy person p-482193"),
	.json = "{\"name\", \"code\": string or null, \"matches\": N,\n"
		" \"gave\": [{\"date\", \"device\"}],\n"
		" \"events\": [{\"date\", \"kind\", \"device\", \"texts\"}],\n"
		" \"typed\": [{\"code\", \"text\"}],\n"
		" \"recipients\": [{\"date\", \"kind\", \"device\", \"texts\"}],\n"
		" \"notes\": [{\"date\", \"device\", \"text\"}],\n"
		" \"rows\": [{\"number\", \"file\", \"text\"}],\n"
		" \"other\": [{\"date\": string or null, \"text\"}],\n"
		" \"files\": [{\"sha256\", \"now\"}], \"also\": [reference]}",
	.option = person_options,
	.most = 1,
	.run = run_person,
};

/* --- erase --- */

static json_t *holders_json(const Trac__EraseReply *r, json_t *also)
{
	json_t *list = json_array();
	for (size_t i = 0; i < r->n_holder; i++) {
		const Trac__Holder *h = r->holder[i];

		json_array_append_new(
			list, json_pack("{s:o, s:o}", "member", json_text(h->member), "last",
					h->has_last_ms ? json_time(h->last_ms, 0) : json_null()));
	}
	return json_pack("{s:I, s:I, s:o, s:o}", "erased", (json_int_t)r->erased, "waiting",
			 (json_int_t)r->waits_for_hub, "holders", list, "also", also);
}

static void print_holders(struct context *c, const Trac__EraseReply *r)
{
	char day[TIME_TEXT];
	if (r->waits_for_hub > 0)
		fprintf(c->out,
			_("Events waiting for a hub to confirm the erasure of personal "
			  "data: %u\n"),
			r->waits_for_hub);
	if (r->erased == 0) {
		fputs(_("No name has been erased from this node's events.\n"), c->out);
		return;
	}
	fprintf(c->out, _("Redacted events: %u\n"), r->erased);
	if (r->n_holder == 0)
		fputs(_("All members have confirmed that the erased data are gone from their "
			"files.\n"),
		      c->out);
	else
		fputs(_("These members have not yet confirmed that the erased data are gone from "
			"their files:\n"),
		      c->out);
	for (size_t i = 0; i < r->n_holder; i++) {
		const Trac__Holder *h = r->holder[i];

		if (h->has_last_ms)
			fprintf(c->out, _("  %s (this member was last seen on %s)\n"),
				safe(h->member), date_text(h->last_ms, 0, c->french, day));
		else
			fprintf(c->out, _("  %s (this member has recorded nothing yet)\n"),
				safe(h->member));
	}
}

static int print_status(struct context *c, const struct erase_status *s, struct fault *f)
{
	if (c->json)
		return json_print(c->out, holders_json(s->reply->erase, json_incref(s->also)), f);
	print_holders(c, s->reply->erase);
	for (size_t i = 0; i < json_array_size(s->also); i++)
		fprintf(c->out,
			_("The event %s still contains a name that was erased here. Ask "
			  "its author to run trac privacy erase.\n"),
			safe(json_string_value(json_array_get(s->also, i))));
	return 0;
}

static int confirm_erasure(struct fault *f)
{
	if (!isatty(STDIN_FILENO))
		return fault_set(f, FAULT_USAGE,
				 "nothing was changed. To erase the name without "
				 "confirmation, add --yes");
	return person_confirm(stdout,
			      _("Erase the name everywhere? This cannot be undone. yes or "
				"no: "),
			      f);
}

static bool ask_about_note(void *context, const struct offered_note *note)
{
	struct fault ignored;
	(void)context;
	printf(_("Note on %s: %s\n"), safe(note->device), safe_sentence(note->text));
	return person_confirm(stdout, _("Delete this note too? yes or no: "), &ignored) == 0;
}

static int run_erase(struct context *c, const struct arguments *a, struct fault *f)
{
	char typed[ANSWER_MAX];
	const struct erase_request q = {
		.home = c->home,
		.name = given(a, "name") ? given(a, "name") : typed,
		.reference = a->operand,
		.reference_count = (unsigned)a->count,
		.shows_progress = !c->quiet && !c->json,
		.choose_note = given(a, "yes") || !isatty(STDIN_FILENO) ? NULL : ask_about_note,
		.confirm = given(a, "yes") ? NULL : confirm_erasure,
	};
	if (given(a, "status")) {
		struct erase_status s;
		const int rc = erase_status_read(c->home, &s, f) < 0 ? -1 : print_status(c, &s, f);
		erase_status_clear(&s);
		return rc;
	}
	if (q.name == typed && ask_name(c, typed, f) < 0)
		return -1;
	json_t *result = erase_name(&q, f);
	if (!result)
		return -1;
	if (c->json)
		return json_print(c->out, result, f);
	json_decref(result);
	return 0;
}

static const struct option_row erase_options[] = {
	{ "name", 'n', "NAME", false,
	  N_("the name to erase, as whole words (default: ask for it)") },
	{ "status", 's', NULL, false,
	  N_("show how many events were changed, and which members may "
	     "still have the name") },
	{ "yes", 'y', NULL, false, N_("do not ask for confirmation") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_privacy_erase = {
	.name = "privacy erase",
	.alias = "erase",
	.operands = "[REFERENCE...]",
	.summary = N_("erase a person's name from the events that this node recorded"),
	.manual = N_(
		"Erases a person's name from the events that this node recorded. Each event "
		"is\n"
		"replaced by a copy that has an alias instead of the name. A hub checks that\n"
		"the name is the only change, and every node then deletes the original "
		"event.\n"
		"Existing proofs remain valid.\n\n"
		"By default, all of this node's events that contain the name are changed. To\n"
		"change only one event, give its REFERENCE.\n\n"
		"The name is also erased from attached text files, notes and items waiting "
		"for\n"
		"review. It remains in attached PDFs and pictures, in backups, and in proofs\n"
		"already handed out.\n\n"
		"The command also offers each note on the person's devices for deletion. With\n"
		"--yes, it deletes those with a part of the name, a telephone number or an\n"
		"e-mail address, and lists the others.\n\n"
		"If someone typed a person's name in the serial number field, you can erase "
		"it\n"
		"there too. The device or disk keeps its status (such as \"wiped\"), even if "
		"it\n"
		"returns to the workshop.\n\n"
		"To keep the name out of the shell history, type it at the prompt, or pass "
		"it\n"
		"on standard input with --yes.\n\n"
		"Examples:\n"
		"  trac privacy erase\n"
		"  trac privacy erase --status"),
	.json = "{\"recorded\": bool, \"texts\": [{\"reference\", \"text\", \"alias\"}], \"old\": [MEMBER],\n"
		" \"also\": [reference], \"gone\": [reference], \"guessable\": N,\n"
		" \"files\": [{\"sha256\", \"now\": string or null}], \"closed\": N, \"places\": N,\n"
		" \"notes\": [{\"device\", \"text\", \"deleted\": bool}]}\n"
		"with --status: {\"erased\": N, \"waiting\": N,\n"
		" \"holders\": [{\"member\", \"last\": time or null}], \"also\": [reference]}",
	.option = erase_options,
	.least = 0,
	.most = OPERANDS_ANY,
	.run = run_erase,
};
