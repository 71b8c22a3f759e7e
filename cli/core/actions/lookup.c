/* Looks up one typed number: what is known of its device. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/inventory/inventory.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/name.h"
#include "cli/core/wording/sentences.h"
#include "proto/calendar/commune.h"

/* --- what is known of a device --- */

static void write_reach(const struct view *v, struct buffer *out)
{
	const size_t before = out->used;
	write_format(out, "  ");
	reach_write(&v->reach, out);
	if (out->used > before + 2)
		write_format(out, "\n");
	else
		out->used = before;
}

/* Appends the name, the place and the data of a device, in the words of trac show. */
static void write_device(const struct brief *b, unsigned at, struct buffer *out)
{
	const struct life *l = &b->view->lives.life[at];
	const struct life_line *line = life_find_last(l, ANY_CYCLE, ANY_KIND);
	char when[TIME_TEXT];
	for (unsigned i = 0; i < b->view->parts.alarm_count; i++) {
		const struct alarm *a = &b->view->parts.alarm[i];
		if (a->device == (int)at && !a->healed)
			write_format(out, _("  ALARM: %s %s\n"), alarm_label(a->kind, b->french),
				     safe(a->medium.value));
	}
	write_format(out, "  ");
	brief_title(b, l, out);
	write_format(out, "\n");
	write_reach(b->view, out);
	write_format(out, "  ");
	brief_place(b, l, out);
	write_format(out, _("; data: %s\n"), life_data_label(l, b->french));
	if (!line)
		return;
	const struct life_input *last = line->input;
	write_format(out, _("  last: %s, %s, "), brief_day(b, last, when),
		     member_title(b->view, last->author));
	brief_event(b, last, out);
	write_format(out, "\n");
}

/* Finds work of an earlier day that precedes the arrival, such as an imported wipe log. */
static void find_early(const struct brief *b, const struct life *l, struct form_known *known)
{
	char today[TIME_TEXT], day[TIME_TEXT];
	const struct life_input *at = life_work_before_arrival(l);
	if (!at)
		return;
	date_text(clock_now_ms(), event_zone(at->event), b->french, today);
	if (!strcmp(brief_day(b, at, day), today))
		return;
	snprintf(known->place.early_by, sizeof known->place.early_by, "%s", at->author);
	snprintf(known->place.early_day, sizeof known->place.early_day, "%s", day);
	known->place.early_tag = at->event->body_case;
}

static int take_life(const struct brief *b, unsigned at, struct form_known *known, struct fault *f)
{
	const struct life *l = &b->view->lives.life[at];
	form_known_read(known, &b->view->lives, l);
	find_early(b, l, known);
	return life_fields(l, &known->ident, f);
}

/* Returns a hash (FNV-1a) that changes when an event is recorded or undone. */
static uint32_t mark_of(const struct life_line *line, unsigned count, uint32_t mark)
{
	for (unsigned i = 0; i < count; i++) {
		mark = (mark ^ (uint32_t)line[i].input->index) * UINT32_C(16777619);
		mark = (mark ^ line_counts(&line[i])) * UINT32_C(16777619);
	}
	return mark;
}

/* Appends "DISK WX12A3456789, hard disk: erased on 2026-03-13", and the device that has the
 * part. */
static void write_part(const struct brief *b, const struct part_life *p, struct buffer *out)
{
	const struct stay *last = p->stay_count ? &p->stay[p->stay_count - 1] : NULL;
	const char *type = word_label(&trac__medium_type__descriptor, p->medium_type, b->french);
	if (last && p->component == TRAC__COMPONENT__DISK) {
		write_format(out, "  ");
		write_format(out, _("DISK %s"), safe(p->said));
		write_format(out, "%s%s%s", type ? ", " : "", type ? type : "", _(": "));
		brief_data(b, p, last, out);
		write_format(out, "\n");
	}
	if (last && !last->to && last->device >= 0)
		write_device(b, (unsigned)last->device, out);
}

/* Fills in the facts about a part, if it is a disk outside any device. */
static int take_loose(const struct part_life *p, struct form_known *known, struct fault *f)
{
	const bool by_name = p->ident.kind == TRAC__IDENTIFIER_KIND__WWN;
	const char *type = word_of(&trac__medium_type__descriptor, p->medium_type, false);
	if (p->component != TRAC__COMPONENT__DISK || !p->stay_count
	    || p->stay[p->stay_count - 1].device >= 0)
		return 0;
	known->is_loose = true;
	known->status.data = p->stay[p->stay_count - 1].data;
	snprintf(known->place.disk_holder, sizeof known->place.disk_holder, "%s",
		 p->stay[p->stay_count - 1].holder);
	/* "other" stands for an unknown type, which the form of a wipe must ask for. */
	if (type && p->medium_type != TRAC__MEDIUM_TYPE__MEDIUM_OTHER
	    && fields_add(&known->ident, "medium.type", type, f) < 0)
		return -1;
	return fields_add(&known->ident, by_name ? "medium.wwn" : "medium.serial", p->said, f);
}

int lookup_read_known(const struct query *k, const char *typed, bool french,
		      struct form_known *known, struct fault *f)
{
	const struct brief b = { .view = &k->view, .french = french };
	const struct lives *lives = &k->view.lives;
	struct buffer text;
	int rc = 0;
	*known = (struct form_known){ .is_unchecked = reach_is_here(&k->view.reach) };
	buffer_init(&text, sizeof known->summary - 1);
	for (unsigned i = 0; i < lives->count && rc == 0; i++) {
		if (!life_is_meant(&lives->life[i], typed))
			continue;
		write_device(&b, i, &text);
		known->mark = mark_of(lives->life[i].line, lives->life[i].line_count, known->mark);
		/* A device whose events were all retracted has freed its identifiers. */
		if (!life_is_void(&lives->life[i]) && known->candidates++ == 0)
			rc = take_life(&b, i, known, f);
	}
	const struct part_life *part = known->candidates ? NULL : parts_find(&k->view.parts, typed);
	known->is_part = part != NULL;
	if (part)
		write_part(&b, part, &text);
	else if (!known->candidates)
		write_reach(&k->view, &text); /* Another node may know the number. */
	if (part && rc == 0) {
		rc = take_loose(part, known, f);
		known->mark = part->stay_count + 1024 * part->wipe_count
			      + mark_of(part->failure.at, part->failure.at != NULL, 0);
	}
	if (text.used)
		memcpy(known->summary, text.data, text.used);
	/* A last line that was cut is dropped. */
	char *end = strrchr(known->summary, '\n');
	if (end)
		end[1] = '\0';
	buffer_clear(&text);
	if (rc < 0)
		form_known_clear(known);
	return rc;
}

/* Hides the devices that have the serial number under another maker. */
static void select_maker(struct lives *all, const char *typed, const char *maker)
{
	char value[TEXT_MAX + 1];
	ident_query(typed, value);
	for (struct life *l = all->life; l < all->life + all->count; l++) {
		const struct ident *serial = life_serial(l, value, NULL);
		l->is_shadowed |= serial
				  && (*maker ? !life_serial(l, value, maker) : *serial->scope);
	}
}

int lookup_device(const struct action_context *context, const char *typed, struct form_known *known,
		  struct fault *f)
{
	const char *home = context->home;
	struct query k = { 0 };
	struct client c;
	struct fault ignored;
	*known = (struct form_known){ 0 };
	int rc = context->batch ? batch_look(context->batch, typed, &k.view, f)
				: query_ask(&k, home, typed, TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE, f);
	if (rc < 0 ? !context->batch && query_awaits_admission(&k, f) : !k.view.bundle.message) {
		query_clear(&k);
		*f = (struct fault){ 0 };
		return 0;
	}
	if (rc == 0 && context->maker)
		select_maker(&k.view.lives, typed, context->maker);
	if (rc == 0)
		rc = lookup_read_known(&k, typed, context->french, known, f);
	if (rc == 0) {
		known->life = malloc(sizeof k);
		*known->life = k;
		k = (struct query){ 0 };
	}
	query_clear(&k);
	const bool is_new = rc == 0 && !known->candidates && !known->is_part;
	/* Only a dialogue shows this hint. */
	if (is_new && !context->batch && client_open(&c, home, &ignored) == 0) {
		device_alike(&c, typed, known->alike);
		client_close(&c);
	}
	return rc;
}

int action_look_up(const char *home, const char *typed, bool french, struct form_known *out,
		   struct fault *f)
{
	return lookup_device(&(struct action_context){ home, .french = french }, typed, out, f);
}

/* The most identifiers that are listed. */
#define NAMED_MAX 5
/* Whole serial numbers are longer. They are not searched for, because a search among millions of
 * devices may take seconds. */
#define PART_MAX 6

void action_find_containing(const char *home, const char *typed, struct form_known *known)
{
	char query[TEXT_MAX + 1];
	struct search_inside s;
	struct buffer text;
	if (known->candidates || known->is_part || *known->alike)
		return;
	ident_query(typed, query);
	if (strlen(query) > PART_MAX)
		return;
	search_inside(home, query, &s);
	const size_t count = s.found.n_value;
	if (count == 1 && !s.found.more)
		snprintf(known->alike, sizeof known->alike, "%s", s.found.value[0]);
	buffer_init(&text, sizeof known->inside - 1);
	for (size_t i = 0; i < count && i < NAMED_MAX; i++)
		write_format(&text, "%s%s", i ? ", " : "", safe(s.found.value[i]));
	if (count > NAMED_MAX)
		write_format(&text, ", ...");
	snprintf(known->inside, sizeof known->inside, "%s", text_end(&text));
	buffer_clear(&text);
}

bool action_names_device(const char *home, const char *value)
{
	struct client c;
	struct fault ignored;
	if (client_open(&c, home, &ignored) < 0)
		return false;
	const bool named = value_names_device(&c, value);
	client_close(&c);
	return named;
}
