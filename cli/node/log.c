/* trac log: lists the logs that this node holds, and their latest events. */
#include "cli/core/fields/period.h"
#include "cli/core/home/home.h"
#include "cli/core/logs/logs.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/core/output/zone.h"
#include "cli/core/wording/event_sentence.h"
#include "cli/terminal/rows.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "proto/calendar/civil.h"
#include "proto/calendar/commune.h"
#include "proto/event/check.h"
#include "proto/event/keys.h"
#include "proto/event/kind.h"

#define EVENTS_DEFAULT 20
#define EVENTS_MAX 1000
/* These two limit the table for people. */
#define LOGS_SHOWN 10
#define COSIGNERS_SHOWN 3

static void add_cosigners(struct rows *r, const struct vouches *v)
{
	struct buffer text;
	json_t *names = json_array();
	buffer_init(&text, TABLE_CELL_MAX);
	for (unsigned i = 0; i < v->count; i++) {
		json_array_append_new(names, json_text(v->vouch[i].hub->name));
		if (v->count <= COSIGNERS_SHOWN)
			write_format(&text, "%s%s", i ? ", " : "", v->vouch[i].hub->name);
	}
	if (v->count > COSIGNERS_SHOWN)
		write_format(&text, _("%u hubs"), v->count);
	write_u8(&text, 0);
	row_json(r, "cosigned_by", names);
	row_text(r, NULL, _("COSIGNED BY"), v->count ? (const char *)text.data : "-");
	buffer_clear(&text);
}

static void add_log(struct rows *r, const struct latest_log *log)
{
	char number[NUMBER_TEXT];
	const char *signed_text = log->signed_size == log->size
					  ? _("all")
					  : number_text(log->signed_size, r->french, number);
	row_next(r);
	row_name(r, "log", _("LOG"), latest_log_name(log));
	row_count(r, "entries", _("ENTRIES"), log->size);
	row_time(r, "last_recorded", _("LAST EVENT"), log->recorded_ms, ZONE_HERE);
	row_count(r, "signed", NULL, log->signed_size);
	row_json(r, "forked", json_boolean(log->is_forked));
	row_text(r, NULL, _("SIGNED"), log->is_forked ? _("in two versions") : signed_text);
	add_cosigners(r, &log->cosigners);
}

static void add_event(struct rows *r, const struct latest_event *item)
{
	const Trac__Event *e = item->event;
	const struct kind *kind = kind_by_tag(e->body_case);
	const char *device = event_device(e);
	struct buffer text;
	buffer_init(&text, TABLE_CELL_MAX);
	event_sentence(e, "", r->french, &text);
	if (item->is_void)
		write_format(&text, " %s", _("(does not count)"));
	else if (item->is_corrected)
		write_format(&text, " %s", _("(later corrected or undone)"));
	write_u8(&text, 0);
	row_next(r);
	row_name(r, "reference", _("REFERENCE"), item->reference);
	row_day(r, "time", _("DATE"), e->time_ms, event_zone(e));
	row_name(r, "device", NULL, device);
	row_name(r, NULL, _("DEVICE"), device ? device : "-");
	row_word(r, "kind", NULL, kind ? kind->name : NULL, NULL);
	row_json(r, "void", json_boolean(item->is_void));
	row_json(r, "corrected", json_boolean(item->is_corrected));
	row_text(r, NULL, _("EVENT"), text.failed ? "?" : (const char *)text.data);
	buffer_clear(&text);
}

static int print_tables(struct context *c, const struct latest *l, struct rows *logs,
			struct rows *events, struct fault *f)
{
	const unsigned hidden = l->log_count - logs->count;
	struct fault ignored;
	const int rc = rows_print(logs, c->out, f);
	if (hidden)
		wrap_format(c->out, _("Other logs: %u. To see one, run: trac log MEMBER\n"),
			    hidden);
	fputc('\n', c->out);
	if (rows_print(events, c->out, rc < 0 ? &ignored : f) < 0 || rc < 0)
		return -1;
	if (l->event_count == 0)
		fputs(_("No event is dated in this period.\n"), c->out);
	if (l->has_more && !c->quiet)
		said_more(c->out, _("For earlier events, add --limit N or --to DATE."));
	return 0;
}

static int print(struct context *c, const struct latest *l, struct fault *f)
{
	struct rows logs, events;
	if (l->log_count == 0 && !c->json) {
		fputs(_("This node holds no events yet.\n"), c->out);
		return 0;
	}
	rows_start(&logs, c, NULL);
	rows_start(&events, c, NULL);
	for (unsigned i = 0; i < l->log_count && (c->json || i < LOGS_SHOWN); i++)
		add_log(&logs, &l->log[i]);
	for (unsigned i = 0; i < l->event_count; i++)
		add_event(&events, &l->event[i]);
	if (!c->json)
		return print_tables(c, l, &logs, &events, f);
	return json_print(c->out,
			  json_pack("{s:o, s:o, s:b}", "logs", rows_json(&logs), "events",
				    rows_json(&events), "more", (int)l->has_more),
			  f);
}

/* Reads --from or --to, and sets *out to the start of that day if the option is given. */
static int read_day(const struct arguments *a, const char *option, int64_t *out, struct fault *f)
{
	struct civil day;
	if (!given(a, option))
		return 0;
	if (period_parse_limit(option, given(a, option), &day, f) < 0)
		return -1;
	*out = civil_to_ms(&day);
	return 0;
}

static int read_query(const struct arguments *a, struct latest_query *q, struct fault *f)
{
	int64_t last_day_ms = INT64_MAX - DAY_MS;
	*q = (struct latest_query){ .name = a->count ? a->operand[0] : NULL,
				    .limit = EVENTS_DEFAULT };
	if (given_number(a, "limit", 1, EVENTS_MAX, &q->limit, f) < 0
	    || read_day(a, "from", &q->from_ms, f) < 0 || read_day(a, "to", &last_day_ms, f) < 0)
		return -1;
	q->to_ms = last_day_ms + DAY_MS;
	if (q->to_ms <= q->from_ms)
		return fault_set(f, FAULT_USAGE,
				 "the last day is before the first day. Swap the two dates");
	return 0;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	struct latest_query q;
	struct latest l = { 0 };
	struct held h;
	char commune[COMMUNE_SIZE + 1];
	home_commune(c->home, commune);
	zone_select(commune);
	if (read_query(a, &q, f) < 0)
		return -1;
	int rc = held_open(&h, c->home, f) < 0 ? -1 : latest_read(&h, &q, &l, f);
	if (rc == 0 && q.name && l.log_count == 0)
		rc = fault_set(
			f, FAULT_ABSENT,
			"this node holds no events in a log named \"%s\". Run trac log to list "
			"the logs, or trac show for the history of a device",
			quote_text(q.name).text);
	if (rc == 0)
		rc = print(c, &l, f);
	latest_clear(&l);
	held_close(&h);
	return rc;
}

static const struct option_row option[] = {
	{ "from", 0, "DATE", false, N_("only events on or after this day") },
	{ "to", 0, "DATE", false, N_("only events on or before this day") },
	{ "limit", 'n', "N", false, N_("list at most N events (default: 20)") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_log = {
	.name = "log",
	.operands = "[MEMBER]",
	.summary = N_("list the signed logs that this node holds, and their latest events"),
	.manual = N_(
		"Each member writes its events to a log of its own, and signs it. Hubs cosign the "
		"latest signature\n"
		"a few seconds later. MEMBER selects one member's log.\n\n"
		"The events appear as all members can read them, without private details. They "
		"include those\n"
		"that were later corrected or undone.\n\n"
		"To copy the logs, or to prove one entry, see trac log export and trac log "
		"proof.\n\n"
		"Example:\n"
		"  trac log --from 2027-01-04"),
	.json = "{\"logs\": [{\"log\", \"entries\": N, \"last_recorded\": time, \"signed\": N,\n"
		"   \"forked\": bool, \"cosigned_by\": [name]}],\n"
		" \"events\": [{\"reference\", \"time\", \"device\", \"kind\",\n"
		"   \"void\", \"corrected\": bool}],\n"
		" \"more\": bool, if earlier events match too}",
	.option = option,
	.most = 1,
	.paged = true,
	.run = run,
};
