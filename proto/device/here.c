/* Reads the stage of a device from its life. */
#include "proto/device/here.h"

#include <string.h>

#include "proto/device/fold.h"
#include "proto/event/event.h"

bool line_stands(const struct life_line *line)
{
	return !(line->notes & (NOTE_CORRECTED | NOTE_INVALID | NOTE_REPEATED));
}

bool line_counts(const struct life_line *line)
{
	return line_stands(line) && !(line->notes & NOTE_NOT_KEEPER);
}

bool line_is_in_dispute(const struct life_line *line)
{
	return line->notes & (NOTE_NOT_KEEPER | NOTE_DISPUTED);
}

bool life_is_void(const struct life *l)
{
	bool taken_back = false;
	for (unsigned i = 0; i < l->line_count; i++) {
		const struct life_line *line = &l->line[i];
		if (line_stands(line)
		    && line->input->event->body_case != TRAC__EVENT__BODY_CORRECTED)
			return false;
		taken_back |= (line->notes & NOTE_CORRECTED) != 0;
	}
	return taken_back;
}

bool cycle_is_sent_back(const struct life *l, unsigned cycle)
{
	const struct cycle *c = &l->cycle[cycle];
	return c->fate == STATE_REFUSED && c->ended_at >= 0
	       && l->line[c->ended_at].input->event->intake_refused->sent_back;
}

bool life_is_here(const struct life *l)
{
	return l->holder[0] != '\0' && l->state != STATE_UNKNOWN && l->state != STATE_ANNOUNCED
	       && l->state != STATE_IN_TRANSFER;
}

bool life_holds_user_files(const struct life *l)
{
	return l->in_repair && (l->data == DATA_TO_ERASE
				|| (l->data == DATA_UNKNOWN && device_has_medium(l->type)));
}

/* A lock of a later version counts as "other". */
static unsigned lock_bits(const Trac__LockType *lock, size_t count)
{
	const int other = TRAC__LOCK_TYPE__LOCK_OTHER;
	unsigned bits = 0;
	for (size_t i = 0; i < count; i++)
		bits |= 1u << ((int)lock[i] > 0 && (int)lock[i] < other ? (int)lock[i] : other);
	return bits;
}

unsigned life_locks(const struct life *l, unsigned cycle)
{
	unsigned locks = 0;
	for (unsigned i = 0; i < l->line_count && l->line[i].cycle <= cycle; i++) {
		const Trac__Event *e = l->line[i].input->event;
		if (!line_counts(&l->line[i]))
			continue;
		if (e->body_case == TRAC__EVENT__BODY_LOCKED)
			locks |= lock_bits(e->locked->lock, e->locked->n_lock);
		if (e->body_case == TRAC__EVENT__BODY_UNLOCKED)
			locks &= e->unlocked->n_lock
				 ? ~lock_bits(e->unlocked->lock, e->unlocked->n_lock) : 0;
	}
	return locks;
}

const char *life_data_label(const struct life *l, bool fr)
{
	if (life_holds_user_files(l) || (l->handed_back_at >= 0 && l->data == DATA_TO_ERASE))
		return fr ? "fichiers de son utilisateur" : "files of its user";
	return data_state_label(l->data, fr);
}

const struct life_input *life_arrival(const struct life *l, const char *member)
{
	for (unsigned i = l->line_count; i-- > 0;) {
		const struct life_input *at = l->line[i].input;
		const struct kind *k = kind_by_tag(at->event->body_case);
		if (k && line_counts(&l->line[i]) && state_step(k)->custody == CUSTODY_TAKE
		    && !strcmp(at->author, member))
			return at;
	}
	return NULL;
}

const struct life_input *life_since(const struct life *l)
{
	const struct life_input *at = NULL;
	for (unsigned i = l->line_count; i-- > 0 && l->line[i].state == l->state;) {
		if (line_counts(&l->line[i]))
			at = l->line[i].input;
	}
	return at;
}

void event_model(const Trac__Event *e, const char **brand, const char **model)
{
	const bool seen = e->body_case == TRAC__EVENT__BODY_IDENTIFIED;
	*brand = seen ? e->identified->brand : NULL;
	*model = seen ? e->identified->model
		: e->body_case == TRAC__EVENT__BODY_RECEIVED ? e->received->model
		: e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED
		? e->donation_announced->model : NULL;
}

static bool sees_model(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_IDENTIFIED
	       && (e->identified->model || e->identified->brand);
}

static bool tells_model(const Trac__Event *e)
{
	const char *brand, *model;
	event_model(e, &brand, &model);
	return model != NULL;
}

static bool names_lot(const Trac__Event *e)
{
	return e->lot && *e->lot;
}

static const struct life_input *last_that(const struct life *l, bool (*fits)(const Trac__Event *e))
{
	for (unsigned i = l->line_count; i-- > 0;) {
		if (line_counts(&l->line[i]) && fits(l->line[i].input->event))
			return l->line[i].input;
	}
	return NULL;
}

static bool is_evidence(const Trac__Event *e, const Trac__IdentityLinked *link)
{
	return e->body_case == TRAC__EVENT__BODY_IDENTIFIED && e->n_device == 1
	       && e->device[0]->kind == TRAC__IDENTIFIER_KIND__SERIAL && e->device[0]->value
	       && e->id.len == EVENT_ID_SIZE && link->evidence->len == EVENT_ID_SIZE
	       && !memcmp(e->id.data, link->evidence->data, EVENT_ID_SIZE);
}

static bool cites_one_event(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_IDENTITY_LINKED
	       && e->identity_linked->n_evidence == 1
	       && e->identity_linked->direction == TRAC__LINK_DIRECTION__LINK;
}

static const struct life_input *find_serial_correction(const struct life *l)
{
	const struct life_input *link = last_that(l, cites_one_event);
	for (const struct life_line *at = l->line; link && at < l->line + l->line_count; at++) {
		if (line_counts(at) && is_evidence(at->input->event, link->event->identity_linked))
			return at->input;
	}
	return NULL;
}

const struct ident *life_corrected_serial(const struct life *l)
{
	const struct life_input *at = l->ident_count > 1 ? find_serial_correction(l) : NULL;
	const struct ident *found = NULL;
	struct ident right;
	if (!at)
		return NULL;
	ident_normalise(at->event->device[0], &right);
	/* The same number may also be listed with its maker, which sorts later. */
	for (const struct ident *id = l->ident; id < l->ident + l->ident_count; id++)
		found = ident_same(id, &right) ? id : found;
	return found;
}

static bool is_typing_correction(const Trac__Event *e)
{
	return cites_one_event(e) && !e->identity_linked->mainboard && e->identity_linked->a
	       && e->identity_linked->a->kind == TRAC__IDENTIFIER_KIND__SERIAL;
}

const struct ident *life_mistyped_serial(const struct life *l)
{
	const struct life_input *link = last_that(l, is_typing_correction);
	struct ident old;
	if (!link || !life_corrected_serial(l))
		return NULL;
	ident_normalise(link->event->identity_linked->a, &old);
	for (const struct ident *id = l->ident; id < l->ident + l->ident_count; id++) {
		if (ident_same(id, &old))
			return id;
	}
	return NULL;
}

/* The agreement of a cost applies to that cost only. That of an announcement is copied into the
 * arrival (daemon/record/prepare.c). */
const char *line_agreement(const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	return line_counts(line) && e->body_case != TRAC__EVENT__BODY_COST_RECORDED
			       && e->body_case != TRAC__EVENT__BODY_DONATION_ANNOUNCED
		       ? e->agreement
		       : NULL;
}

const char *cycle_agreement(const struct life *l, unsigned cycle, const char *member)
{
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		if (line->cycle == cycle && line_agreement(line)
		    && !strcmp(line->input->author, member))
			return line_agreement(line);
	}
	return NULL;
}

const struct life_input *life_identified(const struct life *l)
{
	const struct life_input *seen = last_that(l, sees_model);
	if (!seen)
		seen = last_that(l, tells_model);
	return seen ? seen : find_serial_correction(l);
}

const struct life_input *life_lot(const struct life *l)
{
	return last_that(l, names_lot);
}

static bool is_same_day(int64_t a_ms, int64_t b_ms, int zone_minutes)
{
	struct civil a, b;
	civil_from_ms(a_ms, zone_minutes, &a);
	civil_from_ms(b_ms, zone_minutes, &b);
	return a.year == b.year && a.month == b.month && a.day == b.day;
}

int64_t life_worked_ms(const struct life *l, const char *member, int64_t now_ms,
		       int zone_minutes)
{
	int64_t first = 0;
	for (unsigned i = l->line_count; i-- > 0;) {
		const struct life_line *line = &l->line[i];
		const Trac__Event *e = line->input->event;
		const struct step *step = state_step(kind_by_tag(e->body_case));
		if (!line_counts(line)
		    || (step->next == STATE_UNKNOWN && step->custody == CUSTODY_NONE))
			continue;
		if (step->next < STATE_IDENTIFIED || step->next > STATE_STOCKED
		    || !is_same_day(e->time_ms, now_ms, zone_minutes)
		    || strcmp(line->input->author, member) != 0)
			return line->state < STATE_RECEIVED || line->state == STATE_IN_TRANSFER
			       || line->state == STATE_DISTRIBUTED || line->state >= STATE_REFUSED
			       ? first : 0;
		first = e->time_ms;
	}
	return first;
}

int64_t part_worked_ms(const struct part_life *p, const char *member, int64_t now_ms,
		       int zone_minutes)
{
	const struct life_input *at = p->stay_count == 1 ? p->stay->from : NULL;
	return at && at->event->body_case != TRAC__EVENT__BODY_MEDIUM_RECEIVED
	       && !strcmp(at->author, member)
	       && is_same_day(at->event->time_ms, now_ms, zone_minutes)
	       ? at->event->time_ms : 0;
}
