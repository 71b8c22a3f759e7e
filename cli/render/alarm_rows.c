/* The alarms of a view, as rows and as JSON. */
#include "cli/render/alarm_rows.h"

#include "cli/core/home/home.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/wording/name.h"
#include "cli/terminal/rows.h"
#include "proto/calendar/commune.h"

void alarms_say(struct rows *r, const struct view *v)
{
	const unsigned count = v->parts.alarm_count;
	r->keys = "time,device,medium,alarm,author,reference";
	for (unsigned i = 0; i < count; i++) {
		const struct alarm *a = &v->parts.alarm[r->as == ROWS_JSON ? i : count - 1 - i];
		if (!a->healed) {
			const struct proved_entry *p = view_entry_at(v, a->at);
			const struct life *l = a->device >= 0 ? &v->lives.life[a->device] : NULL;
			const Trac__Event *e = a->at->event;
			char name[NAME_TEXT], reference[REFERENCE_MAX];
			row_next(r);
			row_time(r, "time", _("WHEN"), e->time_ms, event_zone(e));
			row_json(r, "device", l ? life_json_name(l) : json_null());
			row_name(r, NULL, _("DEVICE"),
				 l ? life_text(l, r->french, name) : _("a loose disk"));
			row_name(r, "medium", _("DISK"),
				 r->list || a->said ? a->said : _("not known"));
			row_text(r, "alarm", _("WHAT"),
				 r->list ? alarm_name(a->kind) : alarm_label(a->kind, r->french));
			row_name(r, "author", NULL, a->at->author);
			row_text(r, NULL, _("WHO"),
				 *p->author->title ? p->author->title : p->author->name);
			row_name(r, "reference", _("ENTRY"), bundle_reference(p, reference));
		}
	}
}

json_t *alarms_json(const struct context *c, const struct view *v)
{
	struct rows r;
	rows_start(&r, c, NULL);
	alarms_say(&r, v);
	return view_complete_json(v, json_pack("{s:o, s:b}", "alarms", rows_json(&r), "cut",
					       v->bundle.message->cut));
}

json_t *alarms_json_from(struct context *c, int64_t from_ms, unsigned most, int64_t *until_ms,
			 struct fault *f)
{
	struct query k;
	json_t *document = NULL;
	if (alarms_ask_from(&k, c->home, from_ms, most, until_ms, f) == 0
	    && !(document = alarms_json(c, &k.view)))
		json_refuse(f);
	query_clear(&k);
	return document;
}
