/* The sensitivity of a donor's data, and the level of erasure that it requires. */
#include <string.h>

#include "proto/device/device.h"
#include "proto/event/fact.h"
#include "proto/event/keys.h"
#include "proto/event/law.h"

/* --- the donor's statements --- */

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

static void read_requirement(Trac__Sensitivity sensitivity, Trac__MediumType type, int day,
			     struct disk_erasure *out)
{
	const char *level = "erasure_standard", *verified = NULL;
	if (sensitivity > TRAC__SENSITIVITY__RESTRICTED) {
		level = "erasure_classified";
	} else if (sensitivity == TRAC__SENSITIVITY__RESTRICTED) {
		level = "erasure_restricted";
	} else if (sensitivity != TRAC__SENSITIVITY__PERSONAL_DATA) {
		verified = "verified_standard";
	} else if (medium_is_flash(type)) {
		level = "erasure_personal_data_flash";
		verified = "verified_personal_data_flash";
	} else {
		level = "erasure_personal_data_disk";
		verified = "verified_personal_data_disk";
	}
	const int64_t required = law_value(level, day, &out->source);
	out->required = required > 0 ? (enum wipe)required : WIPE_CLEAR;
	out->needs_verification = verified && law_value(verified, day, NULL) > 0;
}

static bool is_purge(const Trac__DataErased *wipe)
{
	return wipe->level == TRAC__ERASURE_LEVEL__PURGE
	       && technique_level(wipe->technique) == TRAC__ERASURE_LEVEL__PURGE;
}

static bool has_same_disk(const Trac__DataErased *a, const Trac__DataErased *b)
{
	return a->medium && b->medium && a->medium->serial && b->medium->serial
	       && !strcmp(a->medium->serial, b->medium->serial);
}

/* Returns true if the disk was purged before this wipe, with no failure or movement in between. */
static bool follows_purge(const struct life *l, const struct life_line *last)
{
	unsigned i = 0;
	while (i < l->line_count && l->line[i].input != last->input)
		i++;
	for (i = i < l->line_count ? i : 0; i-- > 0;) {
		const Trac__Event *e = l->line[i].input->event;
		const enum movement movement = kind_movement(kind_by_tag(e->body_case));
		if (!line_counts(&l->line[i]))
			continue;
		if (movement == MOVEMENT_ARRIVAL || movement == MOVEMENT_DEPARTURE)
			return false;
		if (e->body_case != TRAC__EVENT__BODY_DATA_ERASED
		    || !has_same_disk(e->data_erased, last->input->event->data_erased))
			continue;
		if (!erasure_succeeded(e->data_erased) || is_purge(e->data_erased))
			return erasure_succeeded(e->data_erased);
	}
	return false;
}

/* A purge must be verified, by itself or by the next wipe, except on a phone, whose storage cannot
 * be read back. An event that states the level "clear" is taken at its word. */
enum wipe disk_wipe_level(const struct life *l, const struct passage_disk *disk)
{
	if (!disk->by || disk->data == DATA_FAILED)
		return WIPE_NONE;
	if (disk->data == DATA_DESTROYED)
		return WIPE_DESTROYED;
	const Trac__DataErased *wipe = disk->by->input->event->data_erased;
	if (phone_is_purged(l, wipe))
		return WIPE_PURGE;
	return erasure_is_verified(wipe) && (is_purge(wipe) || follows_purge(l, disk->by))
		       ? WIPE_PURGE
		       : WIPE_CLEAR;
}

static bool is_returned_to_donor(const struct passage_disk *disk)
{
	const Trac__Event *e = disk->gone ? disk->gone->event : NULL;
	return e && e->body_case == TRAC__EVENT__BODY_MEDIUM_REMOVED
	       && e->medium_removed->destination == TRAC__MEDIUM_DESTINATION__BACK_TO_DONOR;
}

struct disk_erasure disk_erasure(const struct life *l, const struct passage_disk *disk,
				 Trac__Sensitivity sensitivity)
{
	struct disk_erasure e = { .achieved = disk_wipe_level(l, disk) };
	const Trac__Event *by = (disk->by && e.achieved ? disk->by->input : disk->seen)->event;
	read_requirement(sensitivity, disk->type, event_day(by), &e);
	if (!e.achieved)
		return e;
	const bool lacks_verification = e.needs_verification && event_is_unverified(by);
	e.is_below_level = (e.achieved < e.required || lacks_verification)
			   && !is_returned_to_donor(disk);
	return e;
}

/* --- the device --- */

/* True if the disk had met the requirement before the device last came back. It can then hold only
 * the files of a later user, for which any erasure is enough. */
static bool was_erased_earlier(const struct parts *parts, const struct life *l, uint32_t item,
			       Trac__Sensitivity sensitivity)
{
	const struct passage *p = &parts->passage[l->passage];
	while (p->previous != NO_PASSAGE && parts->passage[p->previous].cycle == p->cycle) {
		p = &parts->passage[p->previous];
		uint32_t at = p->first_disk;
		while (at != NO_DISK && parts->disk[at].item != item)
			at = parts->disk[at].next;
		const struct passage_disk *disk = at == NO_DISK ? NULL : &parts->disk[at];
		if (disk && !data_is_left(disk->data)
		    && !disk_erasure(l, disk, sensitivity).is_below_level)
			return true;
	}
	return false;
}

/* A disk that is not erased yet may turn out to be flash memory, unless its type is known. */
static enum erasure_method find_method(const struct life *l, struct passage_disk disk,
				       Trac__Sensitivity sensitivity)
{
	if (life_is_phone(l) || (data_is_left(disk.data) && disk.type != TRAC__MEDIUM_TYPE__HDD))
		disk.type = TRAC__MEDIUM_TYPE__FLASH;
	const struct disk_erasure e = disk_erasure(l, &disk, sensitivity);
	const Trac__DataErased reset = { .technique = TRAC__ERASURE_TECHNIQUE__FACTORY_RESET };
	if (e.required == WIPE_DESTROYED)
		return METHOD_DESTRUCTION;
	if (e.required != WIPE_PURGE)
		return e.needs_verification ? METHOD_VERIFIED_WIPE : METHOD_ANY;
	if (!life_is_phone(l))
		return METHOD_PURGE;
	return phone_is_purged(l, &reset) ? METHOD_ANY : METHOD_ENCRYPTED_RESET;
}

struct device_erasure device_erasure(const struct lives *all, const struct parts *parts,
				     const struct life *l)
{
	struct device_erasure out = { 0 };
	if (l->cycle_count)
		out.sensitivity = device_sensitivity(all, l, l->cycle_count - 1).value;
	/* Every successful erasure is enough for standard data. */
	if (out.sensitivity <= TRAC__SENSITIVITY__STANDARD || l->passage == NO_PASSAGE)
		return out;
	const struct passage *now = &parts->passage[l->passage];
	if (l->data == DATA_UNKNOWN && device_has_medium(l->type)) {
		const struct passage_disk unknown = { .data = DATA_TO_ERASE,
						      .seen = l->line[l->line_count - 1].input };
		out.method = find_method(l, unknown, out.sensitivity);
	}
	enum erasure_method met = METHOD_ANY;
	for (uint32_t at = now->first_disk; at != NO_DISK; at = parts->disk[at].next) {
		const struct passage_disk *disk = &parts->disk[at];
		if (disk->gone || was_erased_earlier(parts, l, disk->item, out.sensitivity))
			continue;
		const bool is_below = disk_erasure(l, disk, out.sensitivity).is_below_level;
		const enum erasure_method method = find_method(l, *disk, out.sensitivity);
		enum erasure_method *to = is_below || data_is_left(disk->data) ? &out.method : &met;
		*to = method > *to ? method : *to;
		out.is_below_level |= is_below;
	}
	if (!out.method && !out.is_below_level)
		out.method = met;
	return out;
}
