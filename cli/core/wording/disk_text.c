/* Names disks by how they came into their device. */
#include "cli/core/wording/disk_text.h"

#include <stdio.h>
#include <string.h>

#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "proto/event/kind.h"

static const struct {
	const char *name, *label;
} places[] = {
	[DISK_INSIDE] = { "inside", N_("in the device") },
	[DISK_DISPLACED] = { "unknown", N_("location not stated") },
	[DISK_REMOVED] = { "removed", N_("taken out") },
	[DISK_RETURNED] = { "returned", N_("given back to the donor") },
};

const char *disk_place_name(enum disk_place place)
{
	return places[place].name;
}

const char *disk_place_label(enum disk_place place)
{
	return _(places[place].label);
}

static const char *origin_of(const struct disk_entry *d)
{
	if (d->is_original)
		return "original";
	return d->is_fitted ? "fitted" : "other";
}

/* Returns 0 for the only disk of its origin, and otherwise its rank by age, from 1. */
static unsigned find_rank(const struct life *l, const struct disk_entry *d)
{
	unsigned alike = 0, rank = 1;
	for (const struct disk_entry *other = l->disk; other < l->disk + l->disk_count; other++) {
		if (other == d || strcmp(origin_of(other), origin_of(d)) != 0)
			continue;
		const int order = other->opened && d->opened
					  ? order_compare(other->opened, d->opened)
					  : (int)(other - d);
		alike++;
		rank += order < 0 || (order == 0 && other->position < d->position);
	}
	return alike ? rank : 0;
}

const char *disk_word(const struct life *l, const struct disk_entry *d, char out[DISK_WORD_SIZE])
{
	const unsigned rank = find_rank(l, d);
	snprintf(out, DISK_WORD_SIZE, rank ? "%s-%u" : "%s", origin_of(d), rank);
	return out;
}

void disk_write_name(const struct life *l, const struct disk_entry *d, bool french,
		     struct buffer *out)
{
	const unsigned rank = find_rank(l, d);
	char day[TIME_TEXT];
	if (d->is_original || !d->opened) {
		write_format(out, "%s", _("the disk that it came with"));
	} else {
		const char *format = d->opened == d->moved_by ? _("the disk taken out on %s")
							      : _("the disk found on %s");
		event_day_text(d->opened->event, french, day);
		write_format(out, d->is_fitted ? _("the disk fitted on %s") : format, day);
	}
	const char *type = word_label(&trac__medium_type__descriptor, d->type, french);
	if (rank && type && d->type != TRAC__MEDIUM_TYPE__MEDIUM_OTHER)
		write_format(out, " (%u, %s)", rank, type);
	else if (rank)
		write_format(out, " (%u)", rank);
}
