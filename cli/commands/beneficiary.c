/* trac beneficiary and trac privacy forget. */
#include <string.h>

#include "cli/core/fields/body.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/core/parties/parties.h"
#include "cli/core/recording/recording.h"
#include "cli/terminal/verb.h"
#include "proto/wire/unpack.h"

static int run_forget(struct context *c, const struct arguments *a, struct fault *f)
{
	const int destroyed = beneficiary_forget(c->home, a->operand[0], f);
	if (destroyed < 0)
		return -1;
	if (c->json)
		return json_print(c->out, json_pack("{s:i}", "destroyed", destroyed), f);
	if (!c->quiet)
		fprintf(c->out,
			_("Keys destroyed: %u. No event can be linked to this person any "
			  "more. All proofs remain valid.\n"),
			(unsigned)destroyed);
	return 0;
}

static int print_tied(struct context *c, const Trac__CommitReply *a, bool detail, struct fault *f)
{
	struct buffer said;
	int rc = 0;
	json_t *list = json_array();
	buffer_init(&said, ENTRY_SIZE_MAX);
	for (size_t i = 0; i < a->n_event && i < a->n_tied && i < a->n_reference; i++) {
		Trac__Event *e;
		rc = parties_read_record(c->home, a->event[i], &e, f);
		if (rc < 0)
			break;
		json_t *body = e ? body_json(e) : NULL;
		json_object_del(body, "commitment");
		json_array_append_new(
			list,
			json_pack("{s:o, s:o, s:o?, s:o}", "reference", json_text(a->reference[i]),
				  "id",
				  json_hex((struct span){ a->event[i].data, a->event[i].len }),
				  "kept", body, "commitment",
				  json_hex((struct span){ a->tied[i].data, a->tied[i].len })));
		write_format(&said, "%s%s",
			     *a->reference[i] ? a->reference[i] : _("(not recorded)"),
			     e && detail ? "  " : "");
		if (e && detail)
			body_words(e, c->french, &said);
		write_format(&said, "\n");
		unpack_free(e);
	}
	if (rc == 0 && !c->json)
		fputs(said.used ? text_end(&said)
				: _("no event is linked to this token (the "
				    "random code that stands for a "
				    "beneficiary)\n"),
		      c->out);
	if (rc == 0 && c->json)
		rc = json_print(c->out, json_pack("{s:O}", "events", list), f);
	json_decref(list);
	buffer_clear(&said);
	return rc;
}

static int run_beneficiary(struct context *c, const struct arguments *a, struct fault *f)
{
	Trac__Reply *r = beneficiary_events(c->home, a->operand[0], f);
	if (!r)
		return -1;
	const int rc = print_tied(c, r->commit, given(a, "detail"), f);
	unpack_free(r);
	return rc;
}

const struct verb verb_privacy_forget = {
	.name = "privacy forget",
	.alias = "forget",
	.operands = "TOKEN",
	.summary = N_("destroy the keys that link events to a beneficiary"),
	.manual = N_("Destroys the keys that link events to the beneficiary whom TOKEN identifies. "
		     "The events\n"
		     "and their proofs remain valid, but nobody can tell any more that the events "
		     "concern\n"
		     "the same person. This cannot be undone. The keys are overwritten in place; "
		     "old copies may\n"
		     "remain on flash storage and in file system snapshots until that space is "
		     "reused. Backups\n"
		     "made by older versions of tracd may also contain the keys.\n\n"
		     "Example:\n"
		     "  trac privacy forget 3f9a1c0e5b7d42869e0a7c1d5f3b8a24"),
	.json = "{\"destroyed\": N}",
	.least = 1,
	.most = 1,
	.run = run_forget,
};

static const struct option_row option[] = {
	{ "detail", 'd', NULL, false,
	  N_("also print what each event records about the "
	     "beneficiary's household") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_beneficiary = {
	.name = "beneficiary",
	.operands = "TOKEN",
	.summary = N_("list the events that concern a beneficiary"),
	.manual = N_("TOKEN identifies a person in your own records. The token is printed once, "
		     "when you run\n"
		     "trac record made_available ... beneficiary=new. Only this node knows which "
		     "events belong\n"
		     "to a token. The details of that person's household (see trac household) also "
		     "stay here,\n"
		     "but a network founded with an older version of tracd may have them in its "
		     "shared logs.\n\n"
		     "Example:\n"
		     "  trac beneficiary 3f9a1c0e5b7d42869e0a7c1d5f3b8a24"),
	.json = "{\"events\": [{\"reference\", \"id\": hex, \"commitment\": hex, \"kept\": {fields} or null}]}",
	.option = option,
	.least = 1,
	.most = 1,
	.run = run_beneficiary,
};
