/* /receipt proposes and records a receipt, and /receipt/REFERENCE shows it with its QR code. */
#include "cli/workshop/app/page_receipt.h"

#include <string.h>

#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/workshop/app/devices.h"
#include "cli/workshop/app/form.h"
#include "cli/workshop/documents/pdf.h"
#include "cli/workshop/receipt/receipt.h"
#include "cli/workshop/web/tablets.h"
#include "cli/workshop/web/ui.h"
#include "daemon/pages/gift.h"

static const char *optional(const struct visit *v, const char *name)
{
	return *visit_arg(v, name) ? visit_arg(v, name) : NULL;
}

static void write_item(struct visit *v, const struct receipt_item *item)
{
	const char *name = foreign(item->name);
	if (item->is_missing)
		html(v, "<p><code>%s</code> %s</p>\n", name, ui_badge(UI_WARN, "", _("Missing")));
	else
		html(v,
		     "<label class=\"check\"><input type=\"checkbox\" "
		     "name=\"" RECEIPT_TICK
		     "\" value=\"%s\" checked> <span><code>%s</code> · %s</span></label>\n",
		     name, name, gift_name_type(&v->page, item->type, 1));
}

static void write_form(struct visit *v, const struct receipt_proposal *p)
{
	static const char *const kept[] = { "act", "donor", "day", "lot" };
	form_begin(v, "/receipt", " class=\"card\"");
	for (size_t i = 0; i < sizeof kept / sizeof *kept; i++)
		form_hidden(v, kept[i], visit_arg(v, kept[i]));
	form_hidden(v, "listed", "1");
	if (p->count - p->missing > 1)
		html(v, "<p>%s</p>\n", _("Untick the devices that are not part of this gift."));
	html(v, "<fieldset data-ticks><legend>%s</legend>\n", _("List of the devices"));
	for (const struct receipt_item *item = p->item; item < p->item + p->count; item++)
		write_item(v, item);
	html(v, "</fieldset>\n");
	form_write_extras(v, ANSWER_EXTRAS, NULL);
	if (p->left)
		ui_note(v, UI_WARN, "",
			ui_text(_("The receipt is full. Make another one for the other devices (%u)."),
				p->left));
	ui_record_begin(v, ui_text(_("Received: %s. Missing: %u."),
				   ui_text("<span data-ticked>%u</span>", p->count - p->missing),
				   p->missing + p->shortfall));
	html(v, "<button class=\"primary\">%s</button>", _("Record"));
	ui_record_end(v);
	html(v, "</form>\n");
}

static void write_proposal(struct visit *v, const struct receipt_proposal *p)
{
	const char *reference;
	json_t *has_arrival;
	frame_begin(v, _("Donation receipt"));
	ui_head(v, _("Donation receipt"), foreign(p->donor), "");
	json_object_foreach(p->earlier, reference, has_arrival)
	{
		if (json_is_true(has_arrival))
			html(v, "<div class=\"note\"><p>%s</p>%s</div>\n",
			     _("Devices of this gift are already on a receipt."),
			     ui_link("", "", ui_text("/receipt/%s", coded(reference)),
				     ui_text("%s %s", _("Receipt"), foreign(reference))));
	}
	if (p->count)
		write_form(v, p);
	frame_end(v);
}

static int propose(struct visit *v, struct fault *f)
{
	const struct receipt_request q = { .home = v->web->c->home,
					   .donor = optional(v, "donor"),
					   .action = optional(v, "act"),
					   .day = optional(v, "day"),
					   .lot = optional(v, "lot"),
					   .extras = v->is_post ? optional(v, ANSWER_EXTRAS) : NULL,
					   .ticked = optional(v, "listed") ? &v->args : NULL };
	struct receipt_proposal p;
	char reference[REFERENCE_MAX];
	int rc = receipt_propose(&q, &p, f);
	if (rc == 0 && (v->is_post || (!p.count && json_object_size(p.earlier) == 1)))
		rc = receipt_issue(q.home, &p, reference, f) < 0
			     ? -1
			     : visit_go(v, "/receipt/%s", coded(reference));
	else if (rc == 0)
		write_proposal(v, &p);
	receipt_proposal_clear(&p);
	return rc;
}

static void write_count(struct visit *v, const char *key, const char *label, unsigned count)
{
	html(v, "<li>%s <strong data-count=\"%s\">%u</strong></li>\n", label, key, count);
}

static void write_receipt(struct visit *v, const struct receipt *r)
{
	const struct donor_summary *s = &r->gift.total;
	html(v, "<section class=\"card next receipt-code\">");
	if (*r->link) {
		html(v, "<p>%s</p>", _("The donor can scan this code to follow their gift."));
		tablets_write_code(v, r->link);
		html(v, "<p><a href=\"%s\" rel=\"noreferrer\">%s</a></p>", foreign(r->link),
		     foreign(r->link));
	} else {
		html(v, "<p>%s</p>",
		     _("This receipt has no link, because no hub publishes a page for it."));
	}
	html(v,
	     "<div class=\"actions\">"
	     "<a class=\"button primary\"%s href=\"?pdf=1\" target=\"_blank\">%s</a>",
	     ICON("printer"), _("Open and print"));
	html(v, "<a class=\"button\"%s href=\"?pdf=save\" download>%s</a>", ICON("download"),
	     _("Download"));
	if (v->who->is_here) {
		form_about(v, "/print/proof", FORM_ONE, "receipt", r->reference);
		form_hidden(v, "donor", r->donor.number);
		form_hidden(v, "name", r->donor.name);
		html(v, "<button>%s</button></form>", _("Certificate"));
	}
	undo_button(v, "entries", r->reference, _("Cancel the receipt"));
	html(v, "</div></section>\n<ul class=\"figures\">\n");
	write_count(v, "arrived", _("Devices arrived"), s->arrived);
	write_count(v, "never_arrived", _("Not arrived"), s->fate[DONOR_NOT_ARRIVED]);
	if (r->gift.shortfall)
		write_count(v, "shortfall", _("Missing when the receipt was made"),
			    r->gift.shortfall);
	write_count(v, "erased", _("Data erased"), s->clean);
	write_count(v, "used", _("Devices reused or ready"), s->used);
	html(v, "</ul>\n");
	if (*r->extras)
		html(v, "<p>%s</p>\n",
		     ui_text(_("Also included, without a serial number: %s"), foreign(r->extras)));
	struct buffer *gaps = text_new();
	view_write_gaps(&r->query.view, v->page.french, gaps);
	if (gaps->used)
		ui_note(v, UI_PLAIN, "", foreign(text_end(gaps)));
}

static int show(struct visit *v, struct fault *f)
{
	struct receipt r;
	if (!*v->rest)
		return propose(v, f);
	int rc = receipt_open(&r, v->web->c->home, v->rest, f);
	if (rc == 0 && optional(v, "pdf")) {
		rc = receipt_write_pdf(&r, v->page.french, &v->out, f);
		if (rc == 0)
			snprintf(v->type, sizeof v->type, "application/pdf");
		if (rc == 0 && !strcmp(visit_arg(v, "pdf"), "save"))
			snprintf(v->file, sizeof v->file, _("receipt-%s.pdf"),
				 strrchr(r.reference, '/') + 1);
	} else if (rc == 0) {
		frame_begin(v, _("Donation receipt"));
		ui_head(v, ui_text("%s %s", _("Receipt"), foreign(r.reference)),
			foreign(donor_title(&r.donor)), "");
		if (r.is_cancelled)
			ui_note(v, UI_WARN, "",
				_("This receipt is cancelled, and its page is closed."));
		else
			write_receipt(v, &r);
		frame_end(v);
	}
	receipt_close(&r);
	return rc;
}

const struct web_page pages_receipt[] = {
	{ "/receipt", WEB_APART, show },
	{ 0 },
};
