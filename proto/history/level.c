/* The sensitivity of a donor's data, and whether the wipes of a disk are enough for it. */
#include <string.h>

#include "proto/event/keys.h"
#include "proto/event/law.h"
#include "proto/history/passes.h"

#define SIREN_DIGITS 9
#define SIRET_DIGITS 14

/* --- the donor's statements --- */

bool is_same_donor(const char *named, const char *wanted)
{
	char a[TEXT_MAX + 1], b[TEXT_MAX + 1];
	if (!named || !wanted)
		return false;
	ident_scope(named, a);
	ident_scope(wanted, b);
	const bool is_siren = strlen(b) == SIREN_DIGITS && strspn(b, "0123456789") == SIREN_DIGITS;
	if (is_siren && strlen(a) == SIRET_DIGITS)
		return strncmp(a, b, SIREN_DIGITS) == 0;
	return *a && strcmp(a, b) == 0;
}

static bool is_away(enum life_state state)
{
	return state == STATE_DISTRIBUTED || state_is_final(state);
}

/* A donor who announces a device that has left for good is about to give it again. */
unsigned life_line_cycle(const struct life *l, unsigned line)
{
	const struct life_line *at = &l->line[line];
	if (at->input->event->body_case != TRAC__EVENT__BODY_DONATION_ANNOUNCED
	    || at->cycle >= l->cycle_count)
		return at->cycle;
	const struct cycle *c = &l->cycle[at->cycle];
	const int end = c->ended_at >= 0 ? c->ended_at : c->distributed_at;
	if (end >= 0)
		return at->cycle + (line > (unsigned)end);
	return at->cycle + (is_away(at->state) && is_away(c->fate));
}

bool line_is_from_donor(const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	if (line->is_reception)
		return false;
	if (e->body_case == TRAC__EVENT__BODY_RECEIVED)
		return e->received->origin == TRAC__ORIGIN__EXTERNAL;
	if (e->body_case == TRAC__EVENT__BODY_RETURNED)
		return e->returned->reason == TRAC__RETURN_REASON__DONATED_BACK;
	return e->body_case == TRAC__EVENT__BODY_COLLECTED;
}

static bool is_same_text(const char *a, const char *b)
{
	return a && b && !strcmp(a, b);
}

/* The name of a lot is not unique, so the author or the donor must match too. */
static bool has_arrived_in(const struct life *l, unsigned cycle, const struct life_input *lot)
{
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		const struct life_input *own = line->input;
		if (line->cycle == cycle && line_counts(line) && line_is_from_donor(line)
		    && is_same_text(own->event->lot, lot->event->lot)
		    && (is_same_text(own->author, lot->author)
			|| is_same_text(event_donor(own->event), event_donor(lot->event))))
			return true;
	}
	return false;
}

const struct life_input *device_next_lot_event(const struct lives *all, const struct life *l,
					       unsigned cycle, unsigned *cursor)
{
	while (*cursor < all->other_count) {
		const struct life_line *line = &all->other[(*cursor)++];
		const Trac__Event__BodyCase kind = line->input->event->body_case;
		if ((kind == TRAC__EVENT__BODY_DONATION_ANNOUNCED
		     || kind == TRAC__EVENT__BODY_COLLECTED)
		    && line_counts(line) && has_arrived_in(l, cycle, line->input))
			return line->input;
	}
	return NULL;
}

struct sensitivity device_sensitivity(const struct lives *all, const struct life *l, unsigned cycle)
{
	struct sensitivity found = { 0 };
	const struct life_input *at;
	for (unsigned cursor = 0; (at = device_next_lot_event(all, l, cycle, &cursor));) {
		if (event_sensitivity(at->event) > found.value)
			found = (struct sensitivity){ event_sensitivity(at->event), at };
	}
	for (unsigned i = 0; i < l->line_count; i++) {
		at = l->line[i].input;
		if (event_sensitivity(at->event) > found.value && line_counts(&l->line[i])
		    && life_line_cycle(l, i) == cycle)
			found = (struct sensitivity){ event_sensitivity(at->event), at };
	}
	return found;
}

/* --- one disk --- */

struct wipe_requirement wipe_required(Trac__Sensitivity sensitivity, Trac__MediumType type, int day)
{
	struct wipe_requirement r = { 0 };
	const char *level = "erasure_standard", *verified = NULL;
	if (sensitivity > TRAC__SENSITIVITY__RESTRICTED) {
		level = "erasure_classified";
	} else if (sensitivity == TRAC__SENSITIVITY__RESTRICTED) {
		level = "erasure_restricted";
	} else if (sensitivity != TRAC__SENSITIVITY__PERSONAL_DATA) {
		verified = "verified_standard";
	} else if (type == TRAC__MEDIUM_TYPE__HDD) {
		level = "erasure_personal_data_disk";
		verified = "verified_personal_data_disk";
	} else {
		level = "erasure_personal_data_flash";
		verified = "verified_personal_data_flash";
	}
	const int64_t required = law_value(level, day, &r.source);
	r.level = required > 0 ? (enum wipe)required : WIPE_CLEAR;
	r.needs_verification = verified && law_value(verified, day, NULL) > 0;
	return r;
}

bool wipes_are_enough(struct wipes done, struct wipe_requirement required)
{
	return done.level >= required.level && (done.is_verified || !required.needs_verification);
}

/* A purge must be verified, by itself or by a later wipe, except on a phone, whose storage cannot
 * be read back. An event that states the level "clear" is taken at its word. */
void wipes_add(struct wipes *done, const Trac__DataErased *wipe, const struct life *phone)
{
	const bool is_verified = erasure_is_verified(wipe);
	done->has_purge |= wipe->level == TRAC__ERASURE_LEVEL__PURGE
			   && technique_level(wipe->technique) == TRAC__ERASURE_LEVEL__PURGE;
	done->is_verified |= is_verified;
	if ((done->has_purge && is_verified) || (phone && phone_is_purged(phone, wipe)))
		done->level = WIPE_PURGE;
	else if (done->level != WIPE_PURGE)
		done->level = WIPE_CLEAR;
}
