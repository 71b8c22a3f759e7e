/* Verifies who signed an activity report or a receipt, and that the PDF is unchanged. */
#include "cli/workshop/commands/verify_document.h"

#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/said.h"
#include "cli/core/output/text.h"
#include "cli/terminal/wrap.h"
#include "cli/verify/verify.h"
#include "proto/bundle/bundle.h"
#include "proto/note/receipt.h"
#include "proto/publication/publication.h"

struct checked {
	struct publication said; /* only of a report */
	struct opened_bundle members;
	const struct member *author; /* points into members */
};

static int check_report(struct checked *k, const struct pdf_signature *s,
			const struct verifier *authority, struct fault *f)
{
	if (publication_claim(s->note, &k->said, f) < 0
	    || bundle_open(&k->members, s->members, authority->key, f) < 0)
		return -1;
	k->author = verify_publisher(k->members.registry, k->said.origin, s->note, f);
	if (!k->author)
		return -1;
	if (k->said.count == 2 && publication_names_report(k->said.file[0].name)
	    && hash_equal(&k->said.file[0].hash, &s->pages))
		return 0;
	return fault_set(f, FAULT_UNPROVED,
			 "this report was changed after it was signed. Do not "
			 "use its numbers; ask its author for the original file");
}

static int report_print(struct context *c, const struct checked *k, struct fault *f)
{
	const struct publication *p = &k->said;
	const char *network = registry_network(k->members.registry);
	char numbers[2 * HASH_SIZE + 1];
	hex_write(numbers, p->file[1].hash.b, HASH_SIZE);
	if (c->json)
		return json_print(c->out,
				  json_pack("{s:b, s:s, s:s, s:s, s:s, s:s, s:s}", "report", 1,
					    "signed_by", p->origin, "made", p->made, "from",
					    p->from, "to", p->to, "hash", numbers, "network",
					    network),
				  f);
	if (c->quiet)
		return 0;
	wrap_format(c->out, _("signed: %s (%s) made this activity report for %s to %s, on %.10s\n"),
		    safe(*k->author->title ? k->author->title : k->author->name), safe(p->origin),
		    p->from, p->to, p->made);
	wrap_format(c->out, _("unchanged: the file has not been modified since it was signed\n"));
	wrap_format(c->out,
		    _("proved: the publisher is a member of the network %s, according to "
		      "the list of members signed by its authority\n"),
		    network);
	wrap_format(c->out, _("not proved: that the recorded activity and costs are true\n"));
	wrap_format(c->out, _("hash of the report, as in its QR code: %s\n"), numbers);
	return 0;
}

int verify_report(struct context *c, const char *path, const struct pdf_signature *s,
		  const struct verifier *authority, struct fault *f)
{
	struct checked k = { .author = NULL };
	const int rc = check_report(&k, s, authority, f) < 0 ? fault_prefix(f, "%s", path)
							     : report_print(c, &k, f);
	bundle_clear(&k.members);
	return rc;
}

static int check_receipt(struct checked *k, struct receipt_note *note,
			 const struct pdf_signature *s, const struct verifier *authority,
			 struct fault *f)
{
	if (receipt_note_parse(s->note, note, f) < 0
	    || bundle_open(&k->members, s->members, authority->key, f) < 0)
		return -1;
	k->author = verify_author(k->members.registry, note->origin, s->note, receipt_note_check,
				  f);
	if (!k->author)
		return -1;
	if (k->author->revoked_from != REVOKED_NEVER)
		return fault_set(f, FAULT_UNPROVED,
				 "this receipt cannot be trusted: the authority has "
				 "revoked its signer \"%s\"",
				 k->author->name);
	if (!hash_equal(&note->document, &s->pages))
		return fault_set(f, FAULT_UNPROVED,
				 "this receipt was changed after it was signed. Ask "
				 "the workshop for the original file");
	return 0;
}

int verify_receipt(struct context *c, const char *path, const struct pdf_signature *s,
		   const struct verifier *authority, struct fault *f)
{
	struct checked k = { .author = NULL };
	struct receipt_note note;
	int rc = check_receipt(&k, &note, s, authority, f);
	if (rc < 0) {
		fault_prefix(f, "%s", path);
	} else if (c->json) {
		rc = json_print(c->out,
				json_pack("{s:b, s:s, s:s, s:s}", "receipt", 1, "signed_by",
					  note.origin, "made", note.made, "network",
					  registry_network(k.members.registry)),
				f);
	} else if (!c->quiet) {
		wrap_format(c->out, _("signed: %s (%s) signed this receipt on %.10s\n"),
			    safe(*k.author->title ? k.author->title : k.author->name),
			    safe(note.origin), safe(note.made));
		wrap_format(c->out,
			    _("unchanged: the file has not been modified since it was signed\n"));
		wrap_format(c->out,
			    _("not proved: that any data was erased, or that the workshop has not "
			      "cancelled the receipt since\n"));
	}
	bundle_clear(&k.members);
	return rc;
}
