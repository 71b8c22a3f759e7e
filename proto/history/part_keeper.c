/*
 * Applies the rule of keeper.h to disks. The keeper of a disk is that of its device, or else the
 * member that recorded the disk last. A member that names the disk of another keeper works on a
 * copy of it, so that only its own record improves. A failure applies to all copies.
 */
#include <string.h>

#include "proto/history/part_work.h"

/* Returns NULL if no member has the disk. */
static const char *find_keeper(const struct part_work *w, uint32_t item)
{
	const uint32_t home = w->shelf.item[item].home;
	const char *keeper = home == IN_STOCK ? NULL : w->device[home].keeper;
	keeper = keeper ? keeper : w->track[item].keeper;
	return keeper && *keeper ? keeper : NULL;
}

bool parts_is_in_workshop(const struct part_work *w, uint32_t item)
{
	const struct item *i = &w->shelf.item[item];
	return i->home != IN_STOCK && !w->shelf.rack[i->home].away;
}

/* A disk with data stays its keeper's until that keeper sends it to another member. An erased disk
 * goes to the member that receives or installs it, but one that is only found is not trusted. */
static bool is_foreign(const struct part_work *w, uint32_t item, const struct fact *f,
		       const char *author)
{
	const struct item *i = &w->shelf.item[item];
	const char *keeper = find_keeper(w, item);
	const char *recipient = w->track[item].recipient;
	if (!keeper || strcmp(keeper, author) == 0 || (recipient && !strcmp(recipient, author)))
		return false;
	if (parts_is_in_workshop(w, item))
		return true;
	return !item_is_clean(i) || (i->home == IN_STOCK && f->kind == FACT_SEEN);
}

static uint32_t find_own_copy(const struct part_work *w, uint32_t item, uint32_t life,
			      const struct fact *f, const char *author)
{
	uint32_t own = NO_ITEM, available = NO_ITEM;
	for (uint32_t at = item; at != NO_ITEM; at = w->shelf.item[at].copy) {
		const char *keeper = find_keeper(w, at);
		if (life != IN_STOCK && w->shelf.item[at].home == life)
			return at;
		if (keeper && strcmp(keeper, author) == 0)
			own = at;
		else if (available == NO_ITEM && !is_foreign(w, at, f, author))
			available = at;
	}
	return own != NO_ITEM ? own : available;
}

static void note_keeper(const struct part_work *w, uint32_t item, struct life_line *line)
{
	const struct item *i = &w->shelf.item[item];
	line->keeper = find_keeper(w, item);
	line->loose_disk = i->home == IN_STOCK ? i->said : NULL;
}

/* Both members say that they have the disk, unless it has left with its device or holds no data. */
static void note_dispute(struct part_work *w, uint32_t item, uint32_t life, struct life_line *line)
{
	const struct item *i = &w->shelf.item[item];
	if (!parts_is_in_workshop(w, item) && (i->home != IN_STOCK || item_is_clean(i)))
		return;
	note_keeper(w, item, line);
	parts_dispute(w, line, life, i->home);
}

uint32_t parts_choose_copy(struct part_work *w, uint32_t item, uint32_t life, const struct fact *f,
			   struct life_line *line)
{
	if (item == NO_ITEM || !w->shelf.item[item].medium)
		return item;
	/* A failure counts for the keeper of its device, whoever has recorded it. */
	const char *keeper = life == IN_STOCK ? NULL : w->device[life].keeper;
	const uint32_t own = find_own_copy(w, item, life, f, keeper ? keeper : line->input->author);
	if (own != NO_ITEM)
		return own;
	w->track[item].part.has_strangers_wipe |= f->kind == FACT_ERASED
						  || f->kind == FACT_DESTROYED;
	if (life == IN_STOCK && f->kind != FACT_CAME) {
		if (f->kind != FACT_FAILED) {
			line->notes |= NOTE_CUSTODY | NOTE_NOT_KEEPER;
			note_keeper(w, item, line);
		}
		return NO_ITEM;
	}
	note_dispute(w, item, life, line);
	return shelf_copy(&w->shelf, item, IN_STOCK);
}

static void mark_life(struct part_work *w, uint32_t life, const struct life_line *line)
{
	if (life == IN_STOCK)
		return;
	struct life *l = &w->lives->life[life];
	l->dispute = line;
	if (l->cycle_count)
		l->cycle[l->cycle_count - 1].is_disputed = true;
}

void parts_dispute(struct part_work *w, struct life_line *line, uint32_t life, uint32_t rival)
{
	line->notes |= NOTE_DISPUTED;
	line->rival = rival == IN_STOCK ? NULL : &w->lives->life[rival];
	mark_life(w, life, line);
	mark_life(w, rival, line);
}
