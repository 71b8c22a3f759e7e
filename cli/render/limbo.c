/* The devices that were sent and never received, as rows and as sentences. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/home/home.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/name.h"
#include "cli/render/brief.h"
#include "cli/terminal/rows.h"
#include "cli/terminal/verb.h"
#include "proto/calendar/commune.h"
#include "proto/device/device.h"

static const char *recipient_of(const struct life_line *line)
{
	return line->input->event->transfer_sent->recipient;
}

/* A device that was sent and has not arrived. */
struct late {
	const struct life *life;
	const struct life_line *line;    /* its shipment */
	bool refused;
};

static int newest_first(const void *left, const void *right)
{
	int64_t a = ((const struct late *)left)->line->input->event->time_ms;
	int64_t b = ((const struct late *)right)->line->input->event->time_ms;
	return (a < b) - (a > b);
}

/* A node that lacks some logs may have a shipment without its arrival. */
int limbo_ask(struct query *k, const char *home, struct fault *f)
{
	if (query_ask(k, home, watch_name(WATCH_LIMBO), TRAC__LOOKUP_SCOPE__LOOKUP_WATCH, f) < 0)
		return -1;
	const struct lives *all = &k->view.lives;
	char *device[LOOKUP_LIST_MAX];
	struct query_request q = { .home = home, .list = device };
	bool is_refused, is_cut = k->view.bundle.message->cut;
	for (const struct life *l = all->life; l < all->life + all->count; l++) {
		if (!life_limbo(l, &is_refused) || life_ident(l) < 0)
			continue;
		is_cut |= q.count == LOOKUP_LIST_MAX;
		if (q.count < LOOKUP_LIST_MAX)
			device[q.count++] = l->ident[life_ident(l)].value;
	}
	if (!k->view.reach.limited || !q.count)
		return 0;
	struct query whole;
	const int rc = query_run(&whole, &q, f);
	query_clear(k);
	*k = whole;
	k->view.listed_count = 0;
	if (rc == 0)
		k->view.bundle.message->cut |= is_cut;
	return rc;
}

/* Without a hub, a workshop knows only about its own shipments, whose partners' logs it keeps. */
static bool is_known(const struct view *v, const struct life_line *sent, const char *member)
{
	return !reach_is_here(&v->reach) || !strcmp(sent->input->author, member)
	       || shipment_names(sent->input, member);
}

static const char *name_state(const struct late *one)
{
	if (life_is_reported_missing(one->life))
		return _("reported missing");
	return one->refused ? _("refused, not back yet") : _("not arrived");
}

/* Lists them in late, which has room for all devices. Returns their number. */
static unsigned find_late(const struct view *v, struct late *late, bool sorted)
{
	char member[MEMBER_NAME_MAX + 1];
	unsigned count = 0;
	home_member(v->home, member);
	for (unsigned i = 0; i < v->lives.count; i++) {
		struct late *l = &late[count];
		l->life = &v->lives.life[i];
		l->line = life_limbo(l->life, &l->refused);
		count += l->line && is_known(v, l->line, member);
	}
	if (count && sorted)
		qsort(late, count, sizeof *late, newest_first);
	return count;
}

int late_say(struct rows *r, const struct view *v)
{
	r->keys = "device,time,from,to,refused,reference,missing";
	struct late *late = calloc((size_t)v->lives.count + 1, sizeof *late);
	const unsigned count = find_late(v, late, r->as != ROWS_JSON);
	char name[NAME_TEXT], reference[REFERENCE_MAX];
	for (unsigned i = 0; i < count; i++) {
		const struct life_line *line = late[i].line;
		const Trac__Event *e = line->input->event;
		row_next(r);
		row_json(r, "device", life_json_name(late[i].life));
		row_name(r, NULL, _("DEVICE"), life_text(late[i].life, r->french, name));
		row_time(r, "time", _("SENT"), e->time_ms, event_zone(e));
		row_text(r, "from", _("BY"), r->list ? line->input->author
			 : member_title(v, line->input->author));
		row_text(r, "to", _("TO"), r->list ? recipient_of(line)
			 : member_title(v, recipient_of(line)));
		row_json(r, "refused", json_boolean(late[i].refused));
		row_name(r, NULL, _("STATE"), name_state(&late[i]));
		row_name(r, "reference", _("ENTRY"),
			 bundle_reference(view_entry(v, line), reference));
		row_json(r, "missing", json_boolean(life_is_reported_missing(late[i].life)));
	}
	free(late);
	return (int)count;
}

int limbo_say(const struct brief *b)
{
	struct late *late = calloc((size_t)b->view->lives.count + 1, sizeof *late);
	struct buffer text;
	const unsigned count = find_late(b->view, late, true);
	brief_tell_reach(b);
	buffer_init(&text, BRIEF_TEXT_MAX);
	if (count) {
		write_format(&text, dngettext("trac", "%u device was sent and has not arrived:",
					      "%u devices were sent and have not arrived:", count),
			     count);
		brief_say(b, INK_STRONG, &text);
		brief_heading(b, "");
	} else {
		brief_tell(b, INK_PLAIN, _("Every device that was sent has arrived, as far as this "
					   "node knows."));
	}
	for (unsigned i = 0; i < count; i++) {
		const struct late *one = &late[i];
		char day[TIME_TEXT];
		buffer_reset(&text);
		brief_title(b, one->life, &text);
		write_format(&text, "%s%s -> %s", b->french ? "\u00a0: " : ": ",
			     member_title(b->view, one->line->input->author),
			     member_title(b->view, recipient_of(one->line)));
		if (one->refused || life_is_reported_missing(one->life))
			write_format(&text, " (%s)", name_state(one));
		brief_row(b, brief_day(b, one->line->input, day), "", 0, text_end(&text));
		brief_lead(b, one->life);
	}
	buffer_clear(&text);
	free(late);
	return (int)count;
}
