/* trac alarms: lists disks that changed hands with data on them. */
#include "cli/device/alarms.h"

#include <string.h>

#include "cli/device/brief.h"
#include "cli/device/name.h"
#include "cli/home/home.h"
#include "cli/home/typed.h"
#include "cli/output/body.h"
#include "cli/output/json.h"
#include "cli/output/lang.h"
#include "cli/output/rows.h"
#include "cli/output/text.h"
#include "proto/device/device.h"
#include "proto/event/commune.h"
#include "proto/wire/unpack.h"

/* Asks for the part of the watch that `lookup` selects. */
static int ask_part(struct query *k, const char *home, Trac__LookupRequest lookup,
		    int64_t *until_ms, struct fault *f)
{
	Trac__Request request = TRAC__REQUEST__INIT;
	struct buffer bundle = { .max = BUNDLE_WIDE_BYTES_MAX };
	struct verifier authority;
	char network[NETWORK_MAX + 1];
	*k = (struct query){ 0 };
	*until_ms = INT64_MAX;
	if (home_authority(home, &authority, network, f) < 0)
		return -1;
	lookup.query = (char *)watch_name(WATCH_ALARM);
	lookup.has_scope = true;
	lookup.scope = TRAC__LOOKUP_SCOPE__LOOKUP_WATCH;
	request.body_case = TRAC__REQUEST__BODY_LOOKUP;
	request.lookup = &lookup;
	Trac__Reply *r = client_ask_once(home, &request, TRAC__REPLY__BODY_BUNDLE, f);
	if (!r && f->code == FAULT_INPUT)      /* an older tracd refuses the selection */
		return query_ask(k, home, lookup.query, lookup.scope, f);
	if (!r)
		return -1;
	if (r->has_until_ms)
		*until_ms = r->until_ms;
	const struct reach reach = reach_of_list(reach_of_reply(r));
	pack(r->bundle, &bundle);
	unpack_free(r);
	struct texts *typed = typed_open(home);
	const struct span bytes = { bundle.data, bundle.used };
	const int rc = query_read(k, bytes, authority.key, typed, f);
	typed_close(typed);
	buffer_clear(&bundle);
	k->view.home = home;
	k->view.reach = reach;
	return rc;
}

int alarms_ask_own(struct query *k, const char *home, unsigned most, struct fault *f)
{
	Trac__LookupRequest lookup = TRAC__LOOKUP_REQUEST__INIT;
	int64_t ignored;
	lookup.has_own_newest = true;
	lookup.own_newest = most;
	return ask_part(k, home, lookup, &ignored, f);
}

/* The newest first; JSON has them last. */
static void alarms_say(struct rows *r, const struct view *v)
{
	const unsigned count = v->parts.alarm_count;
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
			row_name(r, NULL, _("DEVICE"), l ? life_text(l, r->french, name)
				: _("a loose disk"));
			row_name(r, "medium", _("DISK"), r->list || a->said ? a->said : _("not known"));
			row_text(r, "alarm", _("WHAT"), r->list ? alarm_name(a->kind)
				 : alarm_label(a->kind, r->french));
			row_name(r, "author", NULL, a->at->author);
			row_text(r, NULL, _("WHO"),
				 *p->author->title ? p->author->title : p->author->name);
			row_name(r, "reference", _("ENTRY"), bundle_reference(p, reference));
		}
	}
}

static json_t *alarms_json(const struct context *c, const struct view *v)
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
	Trac__LookupRequest lookup = TRAC__LOOKUP_REQUEST__INIT;
	struct query k;
	json_t *document = NULL;
	lookup.has_oldest = lookup.has_from_ms = true;
	lookup.oldest = most;
	lookup.from_ms = from_ms;
	if (ask_part(&k, c->home, lookup, until_ms, f) == 0
	    && !(document = alarms_json(c, &k.view)))
		fault_set(f, FAULT_IO, "out of memory");
	query_clear(&k);
	return document;
}

static void print_whose(const struct brief *b, const char *member, bool own)
{
	const struct parts *p = &b->view->parts;
	bool titled = own;
	for (unsigned i = p->alarm_count; i-- > 0;) {
		const struct alarm *a = &p->alarm[i];
		if (a->healed || !strcmp(a->at->author, member) != own)
			continue;
		if (!titled)
			brief_heading(b, _("Alarms that other workshops are responsible for"));
		titled = true;
		brief_alarm(b, a, true);
	}
}

static void print_brief(struct context *c, const struct view *v, unsigned count)
{
	const struct brief b = { .view = v, .french = c->french, .out = c->out };
	char member[MEMBER_NAME_MAX + 1];
	fprintf(c->out, dngettext("trac", "%u alarm: data may be in the wrong hands.\n\n",
				  "%u alarms: data may be in the wrong hands.\n\n",
				  count), count);
	home_member(c->home, member);
	print_whose(&b, member, true);
	print_whose(&b, member, false);
	if (!c->quiet)
		fputs(_("To correct an event, you need its reference. To see the references: trac "
			"alarms --detail\n"),
		      c->out);
}

static int print(struct context *c, const struct arguments *a, const struct view *v,
		 struct fault *f)
{
	const bool cut = v->bundle.message->cut, csv = given(a, "csv");
	unsigned count = 0;
	if (c->json)
		return json_print(c->out, alarms_json(c, v), f);
	for (unsigned i = 0; i < v->parts.alarm_count; i++)
		count += !v->parts.alarm[i].healed;
	struct rows r;
	brief_tell_reach(&(struct brief){ .view = v, .french = c->french,
					  .out = csv ? c->err : c->out });
	rows_start(&r, c, a);
	if (r.list || r.detail)
		alarms_say(&r, v);
	if (!count && !csv)
		fprintf(c->out, "%s\n", _("No disk has left a workshop unwiped, as far as this "
					  "node knows."));
	else if (!r.detail && !csv)
		print_brief(c, v, count);
	if (rows_print(&r, c->out, f) < 0)
		return -1;
	if (count && cut)
		fprintf(csv ? c->err : c->out, "%s\n",
			_("The list is incomplete: only the newest alarms are shown."));
	return 0;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	struct query k;
	int rc = query_ask(&k, c->home, watch_name(WATCH_ALARM),
			    TRAC__LOOKUP_SCOPE__LOOKUP_WATCH, f);
	if (rc == 0)
		rc = print(c, a, &k.view, f);
	query_clear(&k);
	return rc;
}

static const struct option_row option[] = {
	{ "detail", 'd', NULL, false, N_("print a table with the reference of each event") },
	ROWS_CSV_OPTION,
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_alarms = {
	.name = "alarms", .operands = "",
	.summary = N_("list disks that changed hands without a valid wipe"),
	.manual = N_("Lists each disk that left a workshop, or was moved to a device at another "
		     "workshop,\n"
		     "without a valid wipe after its last use, and tells you what to do about it. "
		     "The alarm\n"
		     "ends when you record a wipe or the destruction of the disk, or correct the "
		     "event that\n"
		     "caused it. Nodes that have the same events show the same alarms. This node "
		     "verifies\n"
		     "every event.\n\n"
		     "Example:\n"
		     "  trac alarms --detail"),
	.json = "{\"alarms\": [{\"alarm\": \"left\", \"moved\" or \"reused\",\n"
		" \"device\": {\"kind\", \"value\", \"scope\"} or null, \"medium\", \"reference\", \"time\",\n"
		" \"author\"}], \"cut\": bool,\n " COMPLETE_JSON "}",
	.option = option, .paged = true, .run = run,
};
