/* Finds why each workshop makes indicators inexact, so that a coordinator knows whom to ask. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/indicators/indicators.h"
#include "cli/core/output/clock.h"
#include "proto/calendar/civil.h"
#include "proto/wire/unpack.h"

static struct workshop_gaps *find_workshop(const struct gap_list *list, const char *name)
{
	for (struct workshop_gaps *w = list->at; w < list->at + list->count; w++) {
		if (w->row->member && !strcmp(w->row->member->name, name))
			return w;
	}
	return NULL;
}

/* Reads the sizes of a log from the hub that counted, because this node may not store the log. */
static void read_log_size(const struct gap_list *list, const Trac__KnownHead *head)
{
	const char *path = head->origin ? strchr(head->origin, '/') : NULL;
	char name[MEMBER_NAME_MAX + 1];
	if (!path)
		return;
	snprintf(name, sizeof name, "%.*s", (int)strcspn(path + 1, "/"), path + 1);
	struct workshop_gaps *w = find_workshop(list, name);
	if (w && head->size > w->known)
		w->known = head->size;
	if (w && head->held > w->held)
		w->held = head->held;
}

static void read_row(struct workshop_gaps *w, const struct shown *s, bool omits_devices)
{
	w->is_incomplete |= s->status != FIGURE_EXACT && !s->width && !omits_devices;
	if (!strcmp(s->id, "I03")) {
		w->width += s->width;
		w->awaited += s->unattributed;
		w->withdrawn += s->withdrawn;
	} else if (!strcmp(s->id, "I03xp")) {
		w->unspecified += s->numerator > s->unattributed ? s->numerator - s->unattributed
								 : 0;
	}
}

static void read_silence(struct workshop_gaps *w, const char *to, int64_t now_ms)
{
	const Trac__MemberRow *row = w->row;
	const int64_t quiet_ms = now_ms - row->recorded_ms;
	if (row->member && row->member->role == TRAC__ROLE__WORKSHOP && !row->revoked
	    && workshop_is_silent(row->recorded_ms, now_ms)
	    && (!to || month_at(row->recorded_ms, 0) <= month_read(to)))
		w->silent_days = (unsigned)(quiet_ms / DAY_MS);
}

static int ask_workshops(const char *home, Trac__IndicatorRequest *q, struct gap_list *list,
			 struct fault *f)
{
	Trac__Reply *reply = indicators_ask(home, q, f);
	if (!reply)
		return -1;
	const Trac__IndicatorReply *r = reply->indicators;
	const bool is_relayed = reply->asked && !reply->asked->has_all_logs;
	list->has_reports = !r->is_workshop && !is_relayed;
	for (struct workshop_gaps *w = list->at; w < list->at + list->count; w++)
		w->width = w->awaited = w->withdrawn = w->unspecified = 0;
	for (size_t i = 0; i < r->n_figure; i++) {
		const struct shown row = shown_row(r, i);
		char name[MEMBER_NAME_MAX + 1];
		struct workshop_gaps *w = find_workshop(list, group_part(row.group, 0, name));
		/* A hub does not return the reports of others, so I03xp would be misread. */
		if (w && !(is_relayed && !strcmp(row.id, "I03xp")))
			read_row(w, &row, r->large > 0);
	}
	for (size_t i = 0; is_relayed && i < r->n_horizon; i++)
		read_log_size(list, r->horizon[i]);
	for (unsigned i = 0; r->any_silent && i < list->count; i++)
		read_silence(&list->at[i], q->to, r->computed_ms);
	unpack_free(reply);
	return 0;
}

static int ask_members(const char *home, struct gap_list *list, struct fault *f)
{
	list->members = client_ask_plain(home, TRAC__REQUEST__BODY_MEMBERS,
					 TRAC__REPLY__BODY_MEMBERS, f);
	if (!list->members)
		return -1;
	const Trac__MembersReply *r = list->members->members;
	list->at = calloc(r->n_member + 1, sizeof *list->at);
	for (size_t i = 0; i < r->n_member; i++)
		list->at[list->count++] =
			(struct workshop_gaps){ .row = r->member[i],
						.held = r->member[i]->held,
						.known = r->member[i]->head_size };
	return 0;
}

/* A total of several months widens each of them, but not their sum. */
static const Trac__GroupBy *find_period(const Trac__IndicatorRequest *q)
{
	for (size_t i = 0; q->has_by && i <= q->n_then_by; i++) {
		const Trac__GroupBy *by = i ? &q->then_by[i - 1] : &q->by;
		if (*by == TRAC__GROUP_BY__BY_MONTH || *by == TRAC__GROUP_BY__BY_QUARTER
		    || *by == TRAC__GROUP_BY__BY_YEAR)
			return by;
	}
	return NULL;
}

int gaps_query(const char *home, const Trac__IndicatorRequest *selection, struct gap_list *out,
	       struct fault *f)
{
	static const char *const asked[] = { "I03", "I03xp", "I03t", "I01" };
	Trac__IndicatorRequest q = *selection;
	char due[MONTH_SIZE];
	*out = (struct gap_list){ .count = 0 };
	q.origin = NULL;
	q.has_by = true;
	q.by = TRAC__GROUP_BY__BY_STRUCTURE;
	q.then_by = (Trac__GroupBy *)find_period(selection);
	q.n_then_by = q.then_by != NULL;
	q.figure = (char **)asked;
	q.n_figure = sizeof asked / sizeof *asked - (q.destination != NULL); /* I01 has none. */
	/* The first request is about the months whose reports are due. */
	month_name(report_last_due_month(clock_now_ms()), due);
	if (!q.to || strcmp(q.to, due) > 0)
		q.to = due;
	if (ask_members(home, out, f) < 0)
		return -1;
	if ((!q.from || strcmp(q.from, q.to) <= 0) && ask_workshops(home, &q, out, f) < 0)
		return -1;
	for (unsigned i = 0; i < out->count; i++)
		out->at[i].overdue = out->at[i].awaited;
	const bool has_later_months = q.to == due;
	q.to = selection->to;
	if (has_later_months && ask_workshops(home, &q, out, f) < 0)
		return -1;
	for (struct workshop_gaps *w = out->at; w < out->at + out->count; w++) {
		w->awaited = w->awaited > w->overdue ? w->awaited - w->overdue : 0;
		if (!out->has_reports)
			w->width = w->awaited = w->overdue = 0;
	}
	return 0;
}

void gaps_clear(struct gap_list *list)
{
	free(list->at);
	unpack_free(list->members);
}

void gaps_append(struct buffer *out, uint64_t count, const char *format, bool french)
{
	char number[NUMBER_TEXT];
	if (!count)
		return;
	write_format(out, "%s", out->used ? "; " : "");
	write_format(out, format, number_text(count, french, number));
}

void gaps_write(const struct workshop_gaps *w, bool french, struct buffer *out)
{
	gaps_append(out, w->overdue,
		    dngettext("trac", "%s hand-over of a past month is in no total as it is now",
			      "%s hand-overs of past months are in no total as they are now",
			      w->overdue),
		    french);
	gaps_append(out, w->unspecified,
		    dngettext("trac", "%s hand-over lacks a detail that I03 needs",
			      "%s hand-overs lack a detail that I03 needs", w->unspecified),
		    french);
	gaps_append(out, w->withdrawn,
		    dngettext("trac", "%s reported hand-over has since been undone or corrected",
			      "%s reported hand-overs have since been undone or corrected",
			      w->withdrawn),
		    french);
	gaps_append(out, w->silent_days, _("nothing recorded for %s days"), french);
	gaps_append(out, w->known > w->held ? w->known - w->held : 0,
		    _("%s of the workshop's entries have not reached this node"), french);
	if (w->is_incomplete && !w->silent_days)
		write_format(
			out, "%s%s", out->used ? "; " : "",
			_("it has stopped recording, or its records are in doubt (see trac evidence)"));
}
