/* trac receipt: records a donor's receipt, or finds an earlier one, and writes its PDF. */
#include "cli/workshop/receipt/receipt.h"

#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "cli/workshop/documents/pdf.h"

static int print(struct context *c, const struct receipt *r, const struct receipt_proposal *p,
		 const char *path, struct fault *f)
{
	const struct donor_summary *s = &r->gift.total;
	const unsigned missing = s->fate[DONOR_NOT_ARRIVED] + r->gift.shortfall;
	if (c->json)
		return json_print(c->out,
				  json_pack("{s:s, s:b, s:o, s:o, s:i, s:i, s:i, s:i, s:i}",
					    "receipt", r->reference, "new", p->count > 0,
					    "document", json_text(path), "link", json_text(r->link),
					    "arrived", (int)s->arrived, "disks", (int)s->loose,
					    "missing", (int)missing, "withdrawn",
					    (int)r->gift.withdrawn, "left", (int)p->left),
				  f);
	if (p->left)
		wrap_format(c->err,
			    _("The receipt is full. For the other devices (%u), "
			      "run the command again with another file.\n"),
			    p->left);
	if (c->quiet)
		return 0;
	wrap_format(c->out,
		    p->count ? _("%s: new receipt %s (received: %u, missing: %u)\n")
			     : _("%s: copy of receipt %s (received: %u, missing: %u)\n"),
		    safe(path), r->reference, s->arrived + s->loose, missing);
	if (*r->link)
		fprintf(c->out, "%s\n", safe(r->link));
	else
		wrap_format(c->out, "%s\n",
			    _("This receipt has no link, because no hub publishes a page for it."));
	return 0;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	const struct receipt_request q = { .home = c->home,
					   .donor = given(a, "donor"),
					   .day = given(a, "date"),
					   .lot = given(a, "lot"),
					   .extras = given(a, "extras") };
	const char *path = given(a, "output");
	struct buffer pdf = { .max = PDF_BYTES_MAX };
	struct receipt_proposal p = { 0 };
	struct receipt r = { 0 };
	char reference[REFERENCE_MAX];
	int rc = -1;
	if (!path || (a->count ? q.donor || q.day || q.lot || q.extras : !q.donor))
		return fault_set(
			f, FAULT_USAGE,
			"specify a file, and either a donor or an earlier receipt: "
			"trac receipt --donor DONOR -o FILE, or trac receipt REFERENCE -o FILE");
	if (q.donor
	    && (receipt_propose(&q, &p, f) < 0 || receipt_issue(c->home, &p, reference, f) < 0))
		goto out;
	if (receipt_open(&r, c->home, q.donor ? reference : a->operand[0], f) == 0
	    && receipt_write_pdf(&r, c->french, &pdf, f) == 0
	    && file_write(path, (struct span){ pdf.data, pdf.used }, 0600, FILE_REPLACE, f) == 0)
		rc = print(c, &r, &p, path, f);
	else if (p.count)
		fault_prefix(f, "receipt %s is recorded, but its PDF was not written", reference);
out:
	buffer_clear(&pdf);
	receipt_close(&r);
	receipt_proposal_clear(&p);
	return rc;
}

static const struct option_row option[] = {
	{ "donor", 'd', "DONOR", false, N_("the donor's SIRET, SIREN, RNA or name") },
	{ "date", 0, "DAY", false, N_("the day of the arrivals (default: the donor's last one)") },
	{ "lot", 'l', "LOT", false, N_("select the arrivals of this lot, on any day") },
	{ "extras", 0, "TEXT", false,
	  N_("one line about things without a serial number, such as chargers") },
	{ "output", 'o', "FILE", false, N_("the PDF to write") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_receipt = {
	.name = "receipt",
	.operands = "[REFERENCE]",
	.most = 1,
	.summary = N_("write a donor's signed receipt, with a link to follow the gift"),
	.manual = N_(
		"Records a receipt for the donor's arrivals of one day, and for the announced\n"
		"devices that are missing. Devices that are already on a receipt are left out.\n"
		"If none remains, or if you give a REFERENCE, that receipt is printed again.\n"
		"To cancel a receipt and close its page, run trac undo REFERENCE.\n\n"
		"Example:\n"
		"  trac receipt --donor \"Mairie de Muret\" -o receipt.pdf"),
	.json = "{\"receipt\": reference, \"new\": bool, \"document\", \"link\": string or null,\n"
		" \"arrived\": N, \"disks\": N, \"missing\": N, \"withdrawn\": N,\n"
		" \"left\": N (for a further receipt)}",
	.option = option,
	.run = run,
};
