/*
 * Compares the rows of a register with the log. The id of a new step is derived from its content,
 * so a repeated import finds it even without the hashes of its cells.
 */
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/json.h"
#include "cli/core/parties/parties.h"
#include "cli/workshop/lists/register.h"
#include "proto/event/id.h"
#include "proto/event/keys.h"
#include "proto/wire/unpack.h"

/* The bytes of an id between its time and its mark. */
#define FREE_BYTES 6

int row_plans_identify(struct register_import *r, struct row_plan *p, unsigned count,
		       struct fault *f)
{
	struct made_id made[BATCH_EVENTS] = { 0 };
	uint8_t id[BATCH_EVENTS][EVENT_ID_SIZE] = { 0 };
	for (unsigned k = 0; k < count * ROW_STEPS; k++) {
		const struct fields *event = &p[k / ROW_STEPS].step[k % ROW_STEPS].event;
		if (event->count && made_id_add_fields(r->batch->id_name, event, &made[k], f) < 0)
			return -1;
	}
	if (made_ids_ask(&r->batch->client, made, count * ROW_STEPS, id, f) < 0)
		return -1;
	for (unsigned k = 0; k < count * ROW_STEPS; k++) {
		step_mark(id[k], k % ROW_STEPS);
		memcpy(p[k / ROW_STEPS].step[k % ROW_STEPS].id, id[k], EVENT_ID_SIZE);
	}
	return 0;
}

/* --- steps --- */

enum step_state { STEP_UNKNOWN, STEP_RECORDED, STEP_EDITED, STEP_UNDONE };

static const struct life_line *find_correction(const struct view *v, const struct life_line *target)
{
	const struct life_line *found = NULL;
	for (unsigned k = 0; !found && k < v->lives.count; k++)
		found = lines_find_correction(v->lives.life[k].line, v->lives.life[k].line_count,
					      target);
	return found;
}

/* Returns true if an edit has moved the event with this id to another serial number. */
static bool is_moved(const struct view *v, const uint8_t id[EVENT_ID_SIZE])
{
	const struct life_line *first = known_event(&v->lives, id), *line = first;
	for (unsigned k = 0; k < v->count && line && !line_stands(line); k++) {
		const struct life_line *correction = find_correction(v, line);
		const Trac__Corrected *c = correction ? correction->input->event->corrected : NULL;
		if (!c || c->replacement.len != EVENT_ID_SIZE
		    || line_has_mark(correction, ROW_CORRECTION))
			return false;
		line = known_event(&v->lives, c->replacement.data);
	}
	const char *from = first ? event_device(first->input->event) : NULL;
	const char *to = line ? event_device(line->input->event) : NULL;
	return from && (!to || strcmp(from, to) != 0);
}

/* Finds what became of an event with this content, and advances the step's id to an unused one. */
static enum step_state find_state(const struct view *v, struct row_step *s, unsigned kind,
				  const struct life_line *own)
{
	enum step_state state = STEP_UNKNOWN;
	const struct life_line *line;
	while ((line = known_event(&v->lives, s->id))) {
		const struct life_line *correction = line_stands(line) ? NULL
								       : find_correction(v, line);
		struct hash next;
		if (state == STEP_RECORDED || line_stands(line)
		    || (own && event_id_is_copy(line_id(own), s->id)))
			state = STEP_RECORDED;
		else if (own || (correction && line_has_mark(correction, ROW_CORRECTION))
			 || is_moved(v, s->id))
			state = STEP_UNKNOWN;
		else
			state = view_is_replaced(v, line->input) ? STEP_EDITED : STEP_UNDONE;
		hash_bytes(s->id, EVENT_ID_SIZE, &next);
		memcpy(s->id + COPY_ID_HEAD, next.b, FREE_BYTES);
		step_mark(s->id, kind);
	}
	return state;
}

/* The log decides the order within a day, so a declaration is recorded again after a new wipe. */
static bool follows_new_step(const struct row_plan *p, unsigned kind)
{
	for (unsigned k = 0; kind == ROW_DECLARATION && k < kind; k++) {
		if (p->step[k].is_new && p->step[k].day == p->step[kind].day)
			return true;
	}
	return false;
}

/* Returns a device with that identifier, even if all its events are undone, or NULL. */
static const struct life *find_any(const struct lives *all, const char *key)
{
	for (const struct life *l = all->life; l < all->life + all->count; l++) {
		if (life_is_meant(l, key))
			return l;
	}
	return NULL;
}

/* Returns true if a person has undone this step of that day, whatever its other cells are now. */
static bool was_undone(const struct row_plan *p, unsigned kind, const struct life *l,
		       const struct view *v)
{
	const struct row_step *s = &p->step[kind];
	const char *result = fields_value(&s->event, "result");
	if (!l || (result && strcmp(result, "success") != 0))
		return false;
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		if (line_stands(line) || view_is_replaced(v, line->input)
		    || line_day(line) != s->day
		    || kind_by_tag(line->input->event->body_case)
			       != kind_by_name(fields_value(&s->event, "kind"))
		    || !line_find_marked(p->lives, line, kind))
			continue;
		const struct life_line *correction = find_correction(v, line);
		const bool had_failed = line->input->event->body_case
						== TRAC__EVENT__BODY_DATA_ERASED
					&& !erasure_succeeded(line->input->event->data_erased);
		if (correction && !line_has_mark(correction, ROW_CORRECTION) && !had_failed)
			return true;
	}
	return false;
}

/* A new exit must not bring back the name of a recipient that was erased from the earlier one. */
static int drop_erased_name(const struct register_import *r, struct row_plan *p, unsigned kind,
			    const struct life_line *earlier, struct fault *f)
{
	Trac__Event *typed = NULL;
	if (!earlier || kind < ROW_EXIT || !p->has_earlier || changes_has(p, ROW_EXIT, "person"))
		return 0;
	if (parties_read_hand_over(r->home, earlier->input->event, &typed, f) < 0)
		return -1;
	if (!parties_recipient_name(typed))
		fields_drop(&p->step[kind].event, "person");
	unpack_free(typed);
	return 0;
}

/* Returns true if an edit of this event was undone, which --again repeats. */
static bool has_undone_edit(const struct life *l, const struct life_line *own, const struct view *v)
{
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		if (line->input->index > own->input->index
		    && event_id_is_copy(line_id(line), line_id(own))
		    && !view_is_replaced(v, line->input))
			return true;
	}
	return false;
}

/* The event stays, is edited, or is replaced by one of another kind. */
static int match_recorded(struct register_import *r, struct row_plan *p, unsigned kind,
			  const struct life_line *own, const struct view *v, struct fault *f)
{
	struct row_step *s = &p->step[kind];
	const bool is_known = find_state(v, s, kind, own) == STEP_RECORDED;
	const bool is_redone = r->plan->option.again && has_undone_edit(p->life, own, v);
	const bool is_other_kind = kind_by_name(fields_value(&s->event, "kind"))
				   != kind_by_tag(own->input->event->body_case);
	if (is_other_kind || follows_new_step(p, kind)
	    || (fields_value(&s->event, FIELD_ENCRYPTED) && p->has_earlier
		&& changes_has(p, kind, "kind"))) {
		s->is_new = true;
		s->old = own;
		return drop_erased_name(r, p, kind, own, f);
	}
	const struct life_line *first = is_redone        ? own
					: p->has_earlier ? NULL
							 : line_find_marked(p->lives, own, kind);
	if ((p->has_earlier || !is_known) && changes_find_edit(r, p, kind, own, first, f) < 0)
		return -1;
	r->count[COUNT_UNCHANGED] += !s->old;
	return 0;
}

static int match_step(struct register_import *r, struct row_plan *p, unsigned kind,
		      const struct logged_stay *stay, const struct view *v, struct fault *f)
{
	struct row_step *s = &p->step[kind];
	const struct life_line *own = stay->own[kind], *other = stay->other[kind];
	if (!s->event.count) {
		const bool is_kept = kind == ROW_RETURN
				     && fields_value(&p->row->cells, "returned_on");
		s->old = !is_kept && changes_may_withdraw(r, p, kind, own) ? own : NULL;
		return 0;
	}
	const char *result = fields_value(&s->event, "result");
	const bool lends = row_step_is_loan(s);
	/* A later failure always counts, and a borrower may buy or lose the device. */
	if (other && line_day(other) < s->day
	    && (result ? strcmp(result, "success") != 0 : line_is_loan(other) && !lends))
		other = NULL;
	if (line_is_loan(own) && !lends && !p->is_mistake
	    && (other || line_day(own) < s->stated.from))
		own = NULL;
	if (own)
		return match_recorded(r, p, kind, own, v, f);
	const enum step_state found = find_state(v, s, kind, NULL);
	/* Steps without a date may be equal before and after a return. */
	const bool is_next = (s->follows_return && (p->comeback.is_new || !s->stated.from))
			     || (s->joins_failure && found != STEP_RECORDED);
	const enum step_state state = is_next ? STEP_UNKNOWN : found;
	const bool is_fresh = r->plan->option.again || p->step->is_new || is_next;
	if (state == STEP_RECORDED) {
		r->count[COUNT_UNCHANGED]++;
	} else if (other || state == STEP_EDITED) {
		p->is_undone = kind == ROW_ARRIVAL && !other;
		r->count[COUNT_KEPT]++;
	} else if (!is_fresh
		   && (state == STEP_UNDONE
		       || was_undone(p, kind, p->life ? p->life : find_any(&v->lives, p->row->key),
				     v))) {
		p->is_undone = kind == ROW_ARRIVAL;
		r->count[COUNT_UNDONE]++;
	} else {
		s->is_new = true;
		return kind == ROW_EXIT ? drop_erased_name(r, p, kind, stay->own[kind], f) : 0;
	}
	return 0;
}

/* --- the device --- */

/* Returns the only device with that identifier whose events are not all withdrawn, or NULL. */
static const struct life *find_only(const struct lives *all, const char *key)
{
	const struct life *found = NULL;
	for (const struct life *l = all->life; *key && l < all->life + all->count; l++) {
		if (!life_is_meant(l, key) || life_is_void(l))
			continue;
		if (found)
			return NULL;
		found = l;
	}
	return found;
}

static bool has_kind(const struct life *l, Trac__IdentifierKind kind)
{
	for (unsigned k = 0; k < l->ident_count; k++) {
		if (l->ident[k].kind == kind && !l->ident[k].junk)
			return true;
	}
	return false;
}

/* Returns the device that the workshop has recorded with only the row's inventory number. */
static const struct life *find_tagged(const struct register_row *row, const struct view *v)
{
	const char *tag = row_tag(&row->cells);
	const struct life *l = row->may_be_tagged ? find_only(&v->lives, tag) : NULL;
	return l && !has_kind(l, TRAC__IDENTIFIER_KIND__SERIAL)
			       && !has_kind(l, TRAC__IDENTIFIER_KIND__IMEI)
		       ? l
		       : NULL;
}

/* A row may have corrected the maker or the number of its device, or have gained a number. */
static const struct life *find_life(const struct register_row *row, const struct view *v)
{
	const struct life *l = life_of_fields(&v->lives, &row->cells, row->key);
	if (!l || life_is_void(l))
		l = find_only(&v->lives, row->key);
	if (!l && row->former)
		l = find_only(&v->lives, row->former);
	return l ? l : find_tagged(row, v);
}

/* Returns the number of an arrival for which the row has another number or maker, or NULL. */
static const Trac__Identifier *find_other_number(const struct row_plan *p,
						 const struct life_line *arrival)
{
	const Trac__Event *e = arrival->input->event;
	for (size_t k = 0; k < e->n_device; k++) {
		const Trac__Identifier *x = e->device[k];
		const bool is_serial = x->kind == TRAC__IDENTIFIER_KIND__SERIAL;
		/* A missing column states nothing. */
		if ((!is_serial && x->kind != TRAC__IDENTIFIER_KIND__IMEI)
		    || !fields_value(&p->row->cells, is_serial ? "serial" : "imei")
		    || (!p->row->former && !fields_value(&p->row->cells, "maker")))
			continue;
		if (!row_has_identifier(&p->row->cells, x->kind, x->value,
					x->maker ? x->maker : ""))
			return x;
	}
	return NULL;
}

/* A row corrects its device only if the cell has changed. Any other difference is a mistake. */
static int match_number(struct row_plan *p, const struct life_line *arrival,
			const struct logged_stay *stay, struct fault *f)
{
	const Trac__Identifier *x = arrival ? find_other_number(p, arrival) : NULL;
	const char *maker = fields_value(&p->row->cells, "maker");
	if (!x)
		return 0;
	if (!p->row->former
	    && !(p->has_earlier ? changes_has(p, ROW_ARRIVAL, "maker") : !stay->has_other))
		return fault_set(
			f, FAULT_INPUT,
			"the device %s is recorded with another number or maker. Correct the "
			"row, or edit the device first",
			event_device(arrival->input->event));
	p->row->is_renumbered = true;
	p->renumbering = json_pack("[{s:s, s:s, s:o, s:o}]", "field",
				   p->row->former ? "serial" : "maker", "label",
				   p->row->former ? _("serial number") : _("maker"), "from",
				   json_text(p->row->former ? x->value : x->maker), "to",
				   json_text(p->row->former ? p->row->key : maker));
	return 0;
}

static int add_link(const struct row_plan *p, const char *field, struct fields *out,
		    struct fault *f)
{
	const struct fields *cells = &p->row->cells;
	const char *value = fields_value(cells, field), *scope = fields_value(cells, "scope");
	const int known = life_ident(p->life);
	if (!value || out->count || known < 0 || life_is_meant(p->life, value))
		return 0;
	const int kind = word_value(&trac__identifier_kind__descriptor, field);
	struct ident added = ident_of((Trac__IdentifierKind)kind, value,
				      fields_value(cells, "maker"));
	if (value == row_tag(cells))
		snprintf(added.scope, sizeof added.scope, "%s", scope ? scope : "");
	return added.junk ? 0 : identity_add_link(out, &p->life->ident[known], &added, true, f);
}

/* A row that has gained a serial number or an inventory number gives it to its device. */
static int match_links(struct row_plan *p, const struct logged_stay *stay, struct fault *f)
{
	if (!p->life || p->row->is_renumbered || p->step->is_new || p->is_undone
	    || (!p->has_earlier && !stay->own[ROW_ARRIVAL]))
		return 0;
	if (changes_has(p, ROW_ARRIVAL, "serial")
	    && (add_link(p, "serial", &p->links[0], f) < 0
		|| add_link(p, "imei", &p->links[0], f) < 0))
		return -1;
	if (!changes_has(p, ROW_ARRIVAL, "asset_tag"))
		return 0;
	return add_link(p, "asset_tag", &p->links[1], f) < 0
		       ? -1
		       : add_link(p, "label", &p->links[1], f);
}

/* No cell dates the system or the grade, so they have the day of the row's last work. */
static int match_facts(const struct register_import *r, struct row_plan *p, struct fault *f)
{
	static const char *const facts[ROW_FACTS][2] = { { "system", "os_installed" },
							 { "grade", "graded" } };
	int64_t day = 0;
	int rc = 0;
	for (unsigned k = 0; k < ROW_EXIT; k++)
		day = p->step[k].day > day ? p->step[k].day : day;
	for (unsigned i = 0; rc == 0 && !p->is_undone && i < ROW_FACTS; i++) {
		const char *field = facts[i][0], *cell = fields_value(&p->row->cells, field);
		struct row_step s = { 0 };
		if (!cell || !changes_has(p, ROW_ARRIVAL, field))
			continue;
		const char *word = register_meaning(r, field, cell);
		rc = row_step_begin(p, &s, facts[i][1], f) < 0 || row_step_set_day(&s, day, f) < 0
			     ? -1
			     : fields_add(&s.event, field, *word ? word : cell, f);
		p->fact[i] = s.event;
	}
	return rc;
}

/* --- the row --- */

static bool overlaps(const struct row_plan *first, const struct row_plan *second)
{
	const int64_t until = row_plan_until(first);
	return !until || until > second->step->day || first->step->day == second->step->day;
}

/* Returns the row because of which this one is refused, or NULL. Of two rows for the same time, the
 * first is recorded, unless the second denies its wipe. */
static const struct row_plan *find_conflict(const struct row_plan *p,
					    const struct row_plan *earlier)
{
	/* The previous row may have been refused. */
	if (p->previous && p->previous != earlier)
		return p->previous;
	if (earlier && !p->previous && overlaps(earlier, p))
		return earlier;
	const char *result = p->later && !p->next
				     ? fields_value(&p->later->step[ROW_WIPE].event, "result")
				     : NULL;
	return result && strcmp(result, "success") != 0 && overlaps(p, p->later) ? p->later : NULL;
}

static int describe_conflict(const struct row_plan *p, const struct row_plan *other, unsigned line,
			     struct fault *f)
{
	if (other == p->previous)
		return fault_set(
			f, FAULT_INPUT,
			"the row continues line %u, which is not recorded. Correct that line",
			line);
	if (other != p->later && row_step_is_loan(&other->step[ROW_EXIT]))
		return fault_set(
			f, FAULT_INPUT,
			"line %u lends the same device. If it came back, write the date of its "
			"return there, and only later steps in this row. Otherwise check both "
			"serial numbers",
			line);
	return fault_set(f, FAULT_INPUT,
			 "line %u has the same device at the same time. Check both serial "
			 "numbers, or delete one row",
			 line);
}

static int refuse_conflict(const struct list *l, const struct row_plan *p,
			   const struct row_plan *other, struct fault *f)
{
	const struct tab *tab = list_tab(l, other->row->line);
	describe_conflict(p, other, list_row_number(l, other->row->line), f);
	return tab == list_tab(l, p->row->line)
		       ? -1
		       : fault_prefix(f, "see the sheet \"%.60s\"", tab->sheet->name);
}

static int check_stay(const struct row_plan *p, const struct logged_stay *stay,
		      const struct view *v, struct fault *f)
{
	const int64_t until =
		p->step[p->step[ROW_RETURN].day ? ROW_SECOND_EXIT : ROW_EXIT].stated.until;
	if (until && until < stay->from)
		return fault_set(
			f, FAULT_INPUT,
			"the last import recorded this device with other dates. If it came back, "
			"keep a row for each stay. Otherwise, first import a row with the earlier arrival "
			"and the later exit");
	if (!stay->from && (is_moved(v, p->step->id) || is_moved(v, p->row->arrival)))
		return fault_set(
			f, FAULT_INPUT,
			"the number %s was corrected after an earlier import. Write the new number "
			"in the row. If the row is another device, record its arrival first",
			p->row->key);
	return 0;
}

static const struct life_line *arrival_of(const struct logged_stay *stay)
{
	return stay->own[ROW_ARRIVAL] ? stay->own[ROW_ARRIVAL] : stay->other[ROW_ARRIVAL];
}

/* The only row of a device keeps its stay, even if all its dates have changed. */
static struct logged_stay find_period(struct register_import *r, struct row_plan *p,
				      const struct row_plan *earlier)
{
	struct logged_stay stay = { 0 };
	p->end = earlier && earlier->life == p->life ? earlier->end : 0;
	if (!p->previous)
		stay = stay_find(r->batch->member, p);
	if (!stay.from && p->is_only)
		stay = stay_find_saved(r->batch->member, p);
	stay_select_part(r, p, &stay);
	return stay;
}

/* Returns the id under which the hashes of a row are stored, or NULL if that event is new. */
static const uint8_t *find_first_id(const struct row_plan *p, const struct logged_stay *stay)
{
	if (row_plan_has_opening(p))
		return p->opening;
	return arrival_of(stay) ? line_id(arrival_of(stay)) : NULL;
}

/* After an edit of the device's number, only the stored hashes show which events are the row's. */
static int find_stay(struct register_import *r, struct row_plan *p, const struct row_plan *earlier,
		     struct logged_stay *stay, struct fault *f)
{
	*stay = find_period(r, p, earlier);
	if (stay_keep_failure_days(p, stay, f) < 0
	    || changes_read(r, p, find_first_id(p, stay), f) < 0)
		return -1;
	if (p->has_earlier && stay->has_other)
		*stay = find_period(r, p, earlier);
	stay_choose_work(r->batch->member, p, stay);
	return 0;
}

static int match_steps(struct register_import *r, struct row_plan *p,
		       const struct logged_stay *stay, const struct view *v, struct fault *f)
{
	/* A return on the row's date of arrival takes the place of that arrival. */
	const bool begins_with_return = p->comeback.stated.from;
	for (unsigned k = p->previous || p->row->continues ? ROW_WIPE : begins_with_return;
	     k < ROW_STEPS && !p->is_undone; k++) {
		if (match_step(r, p, k, stay, v, f) < 0)
			return -1;
		if (p->step[k].is_new || stay->own[k])
			p->hashes.of[k][OWN_FAMILY] = id_family(
				p->step[k].is_new ? p->step[k].id : line_id(stay->own[k]));
	}
	const uint8_t *first = find_first_id(p, stay);
	r->cells.has_new_hashes |= first && memcmp(&p->hashes, &p->earlier, sizeof p->hashes) != 0;
	if (p->step->is_new || begins_with_return)
		first = begins_with_return ? p->comeback.id : p->step->id;
	if (first)
		memcpy(p->row->arrival, first, EVENT_ID_SIZE);
	const struct life_line *back = stay->own[ROW_RETURN] ? stay->own[ROW_RETURN] : stay->back;
	memcpy(p->closing,
	       back && !p->step[ROW_RETURN].is_new ? line_id(back) : p->step[ROW_RETURN].id,
	       EVENT_ID_SIZE);
	return 0;
}

int row_plan_match(struct register_import *r, struct row_plan *p, const struct row_plan *earlier,
		   const struct view *v, struct fault *f)
{
	const struct row_plan *conflict = find_conflict(p, earlier);
	if (conflict)
		return refuse_conflict(&r->plan->list, p, conflict, f);
	p->is_only = !earlier && !p->later && r->is_repeated && p->row->last_arrival;
	p->is_undone = p->previous && p->previous->is_undone;
	p->lives = &v->lives;
	p->life = p->previous ? p->previous->life : find_life(p->row, v);
	struct logged_stay stay;
	if (find_stay(r, p, earlier, &stay, f) < 0
	    || (!p->previous && check_stay(p, &stay, v, f) < 0)
	    || match_number(p, arrival_of(&stay), &stay, f) < 0
	    || row_plan_check_reuse(r, p, &stay, f) < 0
	    || stay_delay_estimates(r->batch->member, p, &stay, f) < 0)
		return -1;
	row_plan_check_failures(r, p, &stay);
	if (match_steps(r, p, &stay, v, f) < 0 || match_facts(r, p, f) < 0
	    || (!p->is_undone && changes_follow_edit(r, p, stay.edit, f) < 0))
		return -1;
	return p->previous ? 0 : match_links(p, &stay, f);
}
