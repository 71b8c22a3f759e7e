/* What each workshop of a region recorded, when last, and what its figures lack. */
#include "cli/render/workshops.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/client/client.h"
#include "cli/core/home/home.h"
#include "cli/core/indicators/indicators.h"
#include "cli/terminal/rows.h"
#include "proto/calendar/commune.h"
#include "proto/event/reflect.h"
#include "proto/indicators/indicators.h"
#include "proto/wire/unpack.h"

/* The figures that are asked for, and what is made of them. */
enum number {
	COLLECTED, MADE, ERASED, TESTED, GIVEN, LEFT, OUT_DATA, OUT_FAILED, UNDECLARED, NUMBERS
};
static const char *const asked_id[NUMBERS] = {
	"I01", "I02", "I02e", "I02f", "I03t", "I03d", "I02xd", "I02xf", "I03xr",
};

struct workshop {
	const Trac__MemberRow *row;    /* borrowed */
	char department[4];
	uint64_t number[NUMBERS];
	const struct workshop_gaps *gaps;  /* borrowed */
	uint64_t ready;                /* in stock now, and without data */
	json_t *stock;                 /* owned; the same by type of device; NULL: none */
};

struct workshops {
	unsigned count;
	struct workshop *at;           /* owned */
	char from[MONTH_SIZE], to[MONTH_SIZE];   /* "": no limit */
};

/* --- which workshops --- */

/* The region in which this hub may request admissions; "": none. */
static const char *region_here(const char *home, const Trac__MembersReply *r)
{
	char name[MEMBER_NAME_MAX + 1];
	const char *region = "";
	struct fault ignored;
	home_member(home, name);
	for (size_t i = 0; i < r->n_member; i++) {
		const Trac__MemberRow *row = r->member[i];
		if (row->region && row->member && !strcmp(row->member->name, name))
			region_find(row->region, &region, &ignored);
	}
	return region;
}

static void workshops_take(struct workshops *w, const struct gap_list *gaps, const char *region)
{
	const Trac__MembersReply *r = gaps->members->members;
	w->at = calloc(r->n_member + 1, sizeof *w->at);
	for (size_t i = 0; i < r->n_member; i++) {
		const Trac__MemberRow *row = r->member[i];
		const Trac__Member *m = row->member;
		struct workshop *at = &w->at[w->count];
		if (!m || m->role != TRAC__ROLE__WORKSHOP)
			continue;
		commune_department(m->commune ? m->commune : "", at->department);
		at->row = row;
		at->gaps = &gaps->at[i];
		w->count += !*region || !strcmp(department_region(at->department), region);
	}
}

/* --- what they recorded --- */

/* NULL: it is of another region. */
static struct workshop *workshop_find(const struct workshops *w, const char *name)
{
	for (unsigned i = 0; i < w->count; i++) {
		if (!strcmp(w->at[i].row->member->name, name))
			return &w->at[i];
	}
	return NULL;
}

static void figure_take(const struct workshops *w, const struct shown *one)
{
	struct workshop *at = workshop_find(w, one->group);
	for (unsigned i = 0; at && i < NUMBERS; i++) {
		if (!strcmp(one->id, asked_id[i]))
			at->number[i] = one->numerator - one->withdrawn;
	}
}

static int numbers_ask(const char *home, const struct workshops *w, Trac__IndicatorRequest q,
		       struct fault *f)
{
	Trac__Request request = TRAC__REQUEST__INIT;
	char *id[NUMBERS];
	for (unsigned i = 0; i < NUMBERS; i++)
		id[i] = (char *)asked_id[i];
	q.has_by = true;
	q.by = TRAC__GROUP_BY__BY_STRUCTURE;
	q.n_figure = NUMBERS;
	q.figure = id;
	request.body_case = TRAC__REQUEST__BODY_INDICATORS;
	request.indicators = &q;
	Trac__Reply *r = client_ask_once(home, &request, TRAC__REPLY__BODY_INDICATORS, f);
	for (size_t i = 0; r && i < r->indicators->n_figure; i++) {
		const struct shown one = shown_row(r->indicators, i);
		figure_take(w, &one);
	}
	unpack_free(r);
	return r ? 0 : -1;
}

/* A workshop that has left stays in the list for the periods in which it worked. */
static void drop_idle_closed(struct workshops *w)
{
	unsigned count = 0;
	for (unsigned i = 0; i < w->count; i++) {
		const uint64_t *n = w->at[i].number;
		if (!w->at[i].row->revoked || n[COLLECTED] || n[MADE] || n[GIVEN] || n[LEFT])
			w->at[count++] = w->at[i];
	}
	w->count = count;
}

/* What is ready to be given, by type of device. */
static int stock_ask(const char *home, const struct workshops *w, struct fault *f)
{
	Trac__IndicatorRequest q = TRAC__INDICATOR_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	Trac__GroupBy type = TRAC__GROUP_BY__BY_TYPE;
	char *id = (char *)"I28";
	q.has_by = true;
	q.by = TRAC__GROUP_BY__BY_STRUCTURE;
	q.n_then_by = q.n_figure = 1;
	q.then_by = &type;
	q.figure = &id;
	request.body_case = TRAC__REQUEST__BODY_INDICATORS;
	request.indicators = &q;
	Trac__Reply *r = client_ask_once(home, &request, TRAC__REPLY__BODY_INDICATORS, f);
	for (size_t i = 0; r && i < r->indicators->n_figure; i++) {
		const Trac__Figure *one = r->indicators->figure[i];
		const char *word = one->group ? strchr(one->group, GROUP_SEPARATOR) : NULL;
		char name[MEMBER_NAME_MAX + 1];
		snprintf(name, sizeof name, "%.*s", word ? (int)(word - one->group) : 0,
			 word ? one->group : "");
		struct workshop *at = workshop_find(w, name);
		if (!at || !one->numerator)
			continue;
		at->ready += one->numerator;
		if (!at->stock)
			at->stock = json_object();
		json_object_set_new(at->stock, word[1] ? word + 1 : "unknown",
				    json_integer((json_int_t)one->numerator));
	}
	unpack_free(r);
	return r ? 0 : -1;
}

/* --- what is missing --- */

/* Writes what the figures of a workshop lack; nothing: nothing is known to be missing. */
static void lacks_write(const struct workshop *w, bool french, struct buffer *out)
{
	const uint64_t *n = w->number;
	const uint64_t unerased = n[MADE] - n[ERASED], untested = n[MADE] - n[TESTED];
	const uint64_t excluded = n[OUT_DATA] + n[OUT_FAILED];
	if (!w->gaps->held && !w->gaps->known) {
		write_format(out, "%s", _("it has recorded nothing"));
		return;
	}
	if (w->row->revoked)
		write_format(out, "%s", _("it has left the network"));
	gaps_write(w->gaps, french, out);
	gaps_append(out, n[UNDECLARED], dngettext("trac",
		"%s device given to a low-income household is not counted in I03 "
		"(not declared refurbished, or sold at the market price)",
		"%s devices given to low-income households are not counted in I03 "
		"(not declared refurbished, or sold at the market price)", n[UNDECLARED]), french);
	gaps_append(out, unerased, dngettext("trac", "%s device refurbished without a proved erasure",
		"%s devices refurbished without a proved erasure", unerased), french);
	gaps_append(out, untested, dngettext("trac", "%s device refurbished without complete tests",
		"%s devices refurbished without complete tests", untested), french);
	gaps_append(out, excluded, dngettext("trac", "%s device declared refurbished but not counted "
		"(a disk still held data, or it later failed a test or audit)",
		"%s devices declared refurbished but not counted "
		"(a disk still held data, or they later failed a test or audit)", excluded), french);
	gaps_append(out, n[LEFT], dngettext("trac", "%s device handed over to a user without a proved erasure",
		"%s devices handed over to users without a proved erasure", n[LEFT]), french);
}

/* The same as a text, which stays until the next call. */
static const char *lacks_text(const struct workshop *w, bool french, struct buffer *room)
{
	buffer_reset(room);
	lacks_write(w, french, room);
	write_u8(room, 0);
	return room->failed ? "" : (const char *)room->data;
}

/* --- output --- */

static const char *title_of(const struct workshop *w)
{
	const Trac__Member *m = w->row->member;
	return m->title && *m->title ? m->title : m->name;
}

static void write_version(struct rows *r, const Trac__MemberRow *m)
{
	const char *version = m->version && *m->version ? m->version : NULL;
	row_text(r, "version", _("VERSION"), version || r->as != ROWS_TEXT ? version : "-");
}

static void write_contact(struct rows *r, const Trac__MemberRow *m)
{
	const char *commune = m->member->commune ? m->member->commune : "";
	row_name(r, "commune", _("COMMUNE"), r->list || *commune ? commune : "-");
	write_version(r, m);
	row_day(r, "last_contact", _("LAST CONTACT"), m->heard_ms, ZONE_HERE);
}

static void write_rows(struct rows *r, const struct workshops *w)
{
	struct buffer room;
	r->keys = "name,title,department,region,collected,refurbished,given,last_record,missing,"
		 "ready,from,to,commune,version,last_contact";
	buffer_init(&room, 4096);
	for (unsigned i = 0; i < w->count; i++) {
		const struct workshop *at = &w->at[i];
		const char *region = department_region(at->department);
		const int64_t last = at->row->recorded_ms;
		row_next(r);
		row_name(r, "name", NULL, at->row->member->name);
		row_text(r, "title", _("WORKSHOP"), title_of(at));
		if (r->as != ROWS_CSV)
			write_contact(r, at->row);
		row_name(r, "department", NULL, at->department);
		row_name(r, "region", NULL, region + (r->as == ROWS_CSV && *region ? 3 : 0));
		row_count(r, "collected", _("COLLECTED"), at->number[COLLECTED]);
		row_count(r, "refurbished", _("REFURBISHED"), at->number[MADE]);
		row_count(r, "given", _("GIVEN"), at->number[GIVEN]);
		row_day(r, r->as == ROWS_CSV ? "last_record" : "recorded", NULL, last, ZONE_HERE);
		row_text(r, "missing", NULL,
			 lacks_text(at, r->as != ROWS_JSON && r->french, &room));
		row_count(r, "ready", NULL, at->ready);
		if (r->as == ROWS_CSV) {
			row_name(r, "from", NULL, w->from);
			row_name(r, "to", NULL, w->to);
			write_contact(r, at->row); /* The released columns keep their places. */
		}
		if (r->as != ROWS_JSON)
			continue;
		row_json(r, "stock", at->stock ? json_incref(at->stock) : json_object());
		row_json(r, "overdue", json_integer((json_int_t)at->gaps->overdue));
		row_json(r, "closed", json_boolean(at->row->revoked));
		row_json(r, "left_with_data", json_integer((json_int_t)at->number[LEFT]));
	}
	buffer_clear(&room);
}

static void write_missing(struct rows *r, const struct workshops *w)
{
	struct buffer room = { .max = 4096 };
	for (const struct workshop *at = w->at; at < w->at + w->count; at++) {
		const char *text = lacks_text(at, r->french, &room);
		if (!*text)
			continue;
		row_next(r);
		row_text(r, NULL, _("WORKSHOP"), title_of(at));
		row_text(r, NULL, _("MISSING"), text);
	}
	buffer_clear(&room);
}

int workshops_list(const struct workshops_request *q, struct rows *rows, struct fault *f)
{
	struct workshops w = { .count = 0 };
	const char *region = "";
	const bool all = q->region && (word_is(q->region, "all") || word_is(q->region, "toutes"));
	Trac__IndicatorRequest period = TRAC__INDICATOR_REQUEST__INIT;
	struct gap_list gaps = { .count = 0 };
	int rc = -1;
	if ((q->region && !all && region_find(q->region, &region, f) < 0)
	    || (q->from && asked_month("from", q->from, w.from, f) < 0)
	    || (q->to && asked_month("to", q->to, w.to, f) < 0))
		goto out;
	period.from = *w.from ? w.from : NULL;
	period.to = *w.to ? w.to : NULL;
	if (gaps_query(q->home, &period, &gaps, f) < 0)
		goto out;
	if (!q->region)
		region = region_here(q->home, gaps.members->members);
	workshops_take(&w, &gaps, region);
	if (numbers_ask(q->home, &w, period, f) < 0)
		goto out;
	drop_idle_closed(&w);
	if (rows->as != ROWS_TEXT && stock_ask(q->home, &w, f) < 0)
		goto out;
	write_rows(rows, &w);
	if (q->missing)
		write_missing(q->missing, &w);
	rc = 0;
out:
	if (rc < 0)
		json_decref(rows_json(rows));
	for (unsigned i = 0; i < w.count; i++)
		json_decref(w.at[i].stock);
	free(w.at);
	gaps_clear(&gaps);
	return rc;
}
