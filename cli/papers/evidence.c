/* trac evidence: lists forked logs (with two signed histories) and writes the evidence to a
 * file. */
#include <string.h>

#include "cli/home/client.h"
#include "cli/output/files.h"
#include "cli/output/json.h"
#include "cli/output/lang.h"
#include "cli/output/rows.h"
#include "cli/output/said.h"
#include "cli/output/text.h"
#include "cli/verb.h"
#include "proto/wire/unpack.h"

static int print(struct context *c, const struct arguments *a, const Trac__EvidenceReply *reply,
		 struct fault *f)
{
	struct rows r;
	rows_start(&r, c, a);
	for (size_t i = 0; i < reply->n_fork; i++) {
		const Trac__Fork *k = reply->fork[i];
		char held[NUMBER_TEXT], of[NUMBER_TEXT], branch[SAID_ROOM] = "?";
		if (k->branch_size)
			snprintf(branch, sizeof branch, _("%s of %s"),
				 number_text(k->branch_held, r.french, held),
				 number_text(k->branch_size, r.french, of));
		row_next(&r);
		row_name(&r, "log", _("LOG"), k->origin);
		row_count(&r, "small", _("SIGNED AT"), k->small);
		row_count(&r, "large", _("AND AT"), k->large);
		row_count(&r, "common", NULL, k->common);
		row_name(&r, NULL, _("IN BOTH"),
			 k->common ? number_text(k->common, r.french, held) : "?");
		row_count(&r, "held", _("HELD HERE"), k->held);
		row_count(&r, "branch", NULL, k->branch_size);
		row_count(&r, "branch_held", NULL, k->branch_held);
		row_name(&r, NULL, _("OTHER BRANCH"), branch);
		row_name(&r, "shown_by", _("SHOWN BY"),
			 r.list || (k->from && *k->from) ? k->from : "?");
		row_time(&r, "found", _("FOUND"), k->found_ms, ZONE_HERE);
		row_json(&r, "evidence",
			 json_stringn((const char *)k->evidence.data, k->evidence.len));
	}
	if (c->json)
		return json_print(c->out, json_pack("{s:o}", "forks", rows_json(&r)), f);
	if (!r.count)
		fputs(_("no log is known to be forked\n"), c->out);
	return rows_print(&r, c->out, f);
}

/* Finds a fork by the origin of the log, with or without the name of the network. */
static const Trac__Fork *evidence_find(const Trac__EvidenceReply *r, const char *name)
{
	for (size_t i = 0; i < r->n_fork; i++) {
		const char *slash = strchr(r->fork[i]->origin, '/');
		if (!strcmp(r->fork[i]->origin, name) || (slash && !strcmp(slash + 1, name)))
			return r->fork[i];
	}
	return NULL;
}

static int write_one(struct context *c, const Trac__EvidenceReply *r, const char *name,
		     const char *file, struct fault *f)
{
	const Trac__Fork *k = name ? evidence_find(r, name) : r->n_fork == 1 ? r->fork[0] : NULL;
	if (!name && r->n_fork > 1)
		return fault_set(f, FAULT_USAGE, "%zu logs are forked: name the one whose evidence is "
				 "to be written, see trac evidence", r->n_fork);
	if (!k && !name)
		return fault_set(f, FAULT_ABSENT, "no evidence is here that any log is forked");
	if (!k)
		return fault_set(f, FAULT_ABSENT, "no evidence is here that \"%s\" is forked", name);
	if (file_write(file, (struct span){ k->evidence.data, k->evidence.len }, 0644, FILE_KEEP,
		       f) < 0)
		return -1;
	if (!c->quiet && !c->json)
		fprintf(c->out, _("%s: written; anyone verifies it with: trac verify --bundle BUNDLE "
				  "%s, where BUNDLE is any of trac show --proof\n"), safe(file),
			safe(file));
	return 0;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	const char *file = given(a, "output"), *name = a->count ? a->operand[0] : NULL;
	if (name && !file)
		return fault_set(f, FAULT_USAGE, "say where to write: trac evidence %.80s -o FILE", name);
	Trac__Reply *r = client_ask_plain(c->home, TRAC__REQUEST__BODY_EVIDENCE,
					  TRAC__REPLY__BODY_EVIDENCE, f);
	if (!r)
		return -1;
	const int rc = file ? write_one(c, r->evidence, name, file, f) :
		       print(c, a, r->evidence, f);
	unpack_free(r);
	return rc;
}

static const struct option_row option[] = {
	{ "output", 'o', "FILE", false, N_("write the evidence against that log") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_evidence = {
	.name = "evidence", .operands = "[MEMBER]",
	.summary = N_("list the logs that were signed in two histories, and write the proof"),
	.manual = N_("A log is forked when its key signed two histories: after a restored copy "
		     "that\n"
		     "was not noticed, by a cloned machine, or on purpose. Such a log is frozen "
		     "on\n"
		     "every node, and its member goes on in a new epoch (trac recover). Each node "
		     "keeps\n"
		     "the other branch too: trac show tells what only it has, in doubt. The "
		     "evidence\n"
		     "is a small file that anyone checks who knows the key, with trac verify.\n\n"
		     "Example:\n"
		     "  trac evidence envie-strasbourg -o fork.evidence"),
	.json = "{\"forks\": [{\"log\", \"small\": N, \"large\": N, \"common\": N, \"held\": N,\n"
		"   \"branch\": N, \"branch_held\": N, \"shown_by\": string or null,\n"
		"   \"found\": time, \"evidence\": text}]}",
	.option = option, .least = 0, .most = 1, .run = run,
};
