/* Replacing a device in after-sales: its user gets another one on the same terms. */
#include "cli/workshop/app/device_page.h"

#include "cli/core/output/clock.h"
#include "cli/workshop/app/form.h"
#include "proto/calendar/month.h"
#include "proto/device/device.h"

#define WARRANTY_MAX_MONTHS 240

void device_write_replace(struct visit *v, const struct device_page *p)
{
	html(v, "<form class=\"card next stack\" action=\"/device/%s\">\n<h2>%s</h2>\n<p>%s</p>\n",
	     coded(p->form->typed), _("Replace it with another device"),
	     _("The user receives a replacement device on the same terms as this one. This device "
	       "returns to the workshop and must be wiped, so let the user save their files "
	       "first."));
	html(v,
	     "<label>%s <input name=\"with\" data-scan autofocus required autocomplete=\"off\"></label>\n",
	     _("Scan or type the number of the other device"));
	html(v, "<div class=\"actions\"><button class=\"primary\">%s…</button>%s</div></form>\n",
	     _("Continue"),
	     ui_link("", "", ui_text("/device/%s", coded(p->form->typed)), _("Close")));
}

/* The whole months that cover the rest of the warranty. */
static unsigned months_left(const struct device_page *p)
{
	const int64_t now_ms = clock_now_ms(), end_ms = device_warranty_end_ms(p);
	const int64_t half_day_ms = INT64_C(12) * 3600 * 1000;
	unsigned months = 0;
	while (months < WARRANTY_MAX_MONTHS
	       && month_add_ms(now_ms, clock_zone(now_ms), months) + half_day_ms < end_ms)
		months++;
	return months;
}

static int take_terms(const struct device_page *p, struct fields *out, struct fault *f)
{
	const Trac__MadeAvailable *b =
		(p->details ? p->details : p->hand_over->input->event)->made_available;
	const bool is_body = b->recipient_type == TRAC__RECIPIENT_TYPE__PUBLIC_BODY;
	const unsigned months = months_left(p);
	const char *const term[][2] = {
		{ ANSWER_PERSON, p->owner },
		{ "mode", word_of(&trac__mode__descriptor, b->mode, false) },
		{ "recipient_type",
		  word_of(&trac__recipient_type__descriptor, b->recipient_type, false) },
		{ "public",
		  is_body ? "public_body" : word_of(&trac__public__descriptor, b->public_, false) },
		{ "department", b->department },
		{ "price_cents", b->has_price_cents ? ui_text("%u,%02u", b->price_cents / 100,
							      b->price_cents % 100)
						    : NULL },
		{ ANSWER_WARRANTY, months ? ui_text("%u", months) : NULL },
	};
	for (size_t i = 0; i < sizeof term / sizeof *term; i++) {
		if (term[i][1] && fields_add(out, term[i][0], term[i][1], f) < 0)
			return -1;
	}
	return 0;
}

int device_replacement_answers(struct visit *v, const char *replaced, struct fields *out,
			       struct fault *f)
{
	const struct action_context by = act_by(v);
	struct device_page p = { 0 };
	struct selection a;
	int rc = action_select(&a, &by, (char *const[]){ (char *)replaced }, 1, f);
	if (rc == 0)
		rc = device_page_open(&p, &a, f);
	if (rc == 0)
		rc = fields_add(out, ANSWER_REPLACES, replaced, f);
	if (rc == 0 && p.hand_over)
		rc = take_terms(&p, out, f);
	device_page_close(&p);
	selection_clear(&a);
	return rc;
}
