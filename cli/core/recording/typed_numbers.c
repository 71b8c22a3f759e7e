/* Warns of typed numbers that never arrived here, or that belong to another device. */
#include <stdio.h>
#include <string.h>

#include "cli/core/output/text.h"
#include "cli/core/recording/internal.h"
#include "cli/core/wording/sentences.h"

/* A suggestion takes several requests, so a batch looks for only a few. */
#define SUGGESTIONS_MAX 10

/* --- numbers of another device --- */

static bool is_named_by(const struct life *l, const Trac__Event *e)
{
	for (size_t i = 0; i < e->n_device; i++) {
		if (life_is_meant(l, e->device[i]->value))
			return true;
	}
	return false;
}

/* Returns the other device in which the disk is recorded, or NULL. An event may be entered late,
 * after the disk has moved on. */
static const struct life *find_host(const struct history *h, const Trac__Event *e, const char *disk)
{
	const struct part_life *p = parts_find(&h->parts, disk);
	const struct stay *last = p && p->stay_count ? &p->stay[p->stay_count - 1] : NULL;
	if (!last || last->to || last->device < 0 || !e->n_device)
		return NULL;
	for (const struct stay *s = p->stay; s <= last; s++) {
		if (s->device >= 0 && is_named_by(&h->lives.life[s->device], e)
		    && (s == last || e->time_ms < last->from->event->time_ms))
			return NULL;
	}
	return &h->lives.life[last->device];
}

static void name_owner(struct queued_event *one, const struct life *l)
{
	const int at = life_ident(l);
	snprintf(one->owner, sizeof one->owner, "%s", at < 0 ? "" : l->ident[at].value);
}

static void check_disk(struct queued_event *one, const struct history *before, const char *disk)
{
	const struct life *device = life_meant(&before->lives, disk);
	const struct life *host = find_host(before, one->opened, disk);
	if (device && !life_is_void(device)) {
		one->warnings.text[WARNING_DEVICE_AS_DISK] =
			N_("the disk's serial number is that of a device: check the disk's label");
		one->is_tolerated[WARNING_DEVICE_AS_DISK] = is_named_by(device, one->opened);
	} else if (host) {
		one->warnings.text[WARNING_FOREIGN_DISK] =
			N_("the disk is recorded in another device: check its serial number");
		name_owner(one, host);
	}
}

/* A device that is known only by its inventory number may be the one that the event describes. */
static bool is_other_device(const struct life *l, const Trac__Event *e)
{
	bool has_number = false;
	for (size_t i = 0; i < e->n_device; i++) {
		if (e->device[i]->kind == TRAC__IDENTIFIER_KIND__ASSET_TAG)
			continue;
		if (life_is_meant(l, e->device[i]->value))
			return false;
		has_number |= life_has_other(l, e->device[i]->kind, e->device[i]->value);
	}
	return has_number && l->state != STATE_ANNOUNCED && !life_is_void(l);
}

static void check_asset_tag(struct queued_event *one, const struct lives *before,
			    const Trac__Identifier *tag)
{
	struct ident wanted;
	ident_normalise(tag, &wanted);
	for (const struct life *l = before->life; l < before->life + before->count; l++) {
		bool has_tag = false;
		for (unsigned i = 0; i < l->ident_count; i++)
			has_tag |= ident_same(&l->ident[i], &wanted);
		if (has_tag && is_other_device(l, one->opened))
			one->warnings.text[WARNING_FOREIGN_ASSET_TAG] = N_(
				"the inventory number belongs to another device: check the sticker");
	}
}

static const Trac__Identifier *find_asset_tag(const Trac__Event *e)
{
	for (size_t i = 0; i < e->n_device; i++) {
		if (e->device[i]->kind == TRAC__IDENTIFIER_KIND__ASSET_TAG)
			return e->device[i];
	}
	return NULL;
}

/* The old version of a corrected event still holds its numbers. */
static bool is_replacement(const struct batch *b, const Trac__Event *e)
{
	for (unsigned i = 0; i < b->count; i++) {
		const Trac__Corrected *c = batch_correction(b, i);
		if (c && c->has_replacement
		    && !memcmp(c->replacement.data, e->id.data, EVENT_ID_SIZE))
			return true;
	}
	return false;
}

void numbers_check_owners(const struct batch *b, struct queued_event *one, const struct history *h,
			  const struct life_input *input)
{
	const Trac__Medium *medium = brief_medium(one->opened);
	const char *disk = NULL;
	if (medium)
		disk = medium->serial ? medium->serial : medium->wwn;
	const Trac__Identifier *tag = find_asset_tag(one->opened);
	struct history before = { 0 };
	/* A disk can be foreign only if its number leads to a device, or to a second history. */
	if (disk && h->lives.count < 2 && !life_meant(&h->lives, disk))
		disk = NULL;
	if ((!disk && !tag) || !b->options.checks_numbers || is_replacement(b, one->opened))
		return;
	/* A retry is judged without itself and its successors, like the first attempt. */
	for (const struct life_input *other = h->input; other < h->input + h->count; other++) {
		if (other->index < input->index || strcmp(other->author, input->author) != 0
		    || (other->index < INDEX_PENDING && other->epoch < input->epoch))
			history_add(&before, other);
	}
	history_compute(&before);
	if (disk)
		check_disk(one, &before, disk);
	if (tag)
		check_asset_tag(one, &before.lives, tag);
	history_clear(&before);
}

/* --- numbers that never arrived --- */

/* An arrival with a later date also confirms the number, if it was entered before. */
static bool has_arrived(struct batch *b, const struct queued_event *one, const char *number)
{
	struct history h;
	struct fault ignored;
	bool found = false;
	event_set_fold(&b->queue->events, number,
		       b->queue->first_unsent + (uint32_t)(one - b->queue->event), &h, &ignored);
	for (const struct life *l = h.lives.life; l && l < h.lives.life + h.lives.count; l++)
		found |= life_is_meant(l, number) && life_arrival(l, b->member);
	history_clear(&h);
	return found;
}

static bool suggest(struct batch *b, struct queued_event *one, char *number)
{
	struct fault ignored; /* The warning then has no suggestion. */
	if (event_set_look_up(&b->queue->events, &b->client, &number, 1, false, &ignored) < 0
	    || !has_arrived(b, one, number))
		return false;
	snprintf(one->similar, sizeof one->similar, "%s", number);
	return true;
}

static void find_similar(struct batch *b, struct queued_event *one, const char *number)
{
	struct mistakes mistakes;
	if (b->queue->suggestions++ >= SUGGESTIONS_MAX)
		return;
	identifier_find_mistakes(&b->client, number, true, &mistakes);
	for (unsigned i = 0; i < mistakes.count; i++) {
		if (suggest(b, one, mistakes.value[i]))
			return;
	}
}

void numbers_check_arrival(struct batch *b, struct queued_event *one)
{
	const char *number = event_lookup_key(one->opened);
	const char **text = one->warnings.text;
	const bool is_work = kind_movement(one->kind) == MOVEMENT_WORK
			     && !warnings_concern(one->kind) && one->opened->n_device;
	const bool is_explained = text[WARNING_NOT_COUNTED] || text[WARNING_DISPUTED];
	const bool is_unknown = one->misfit == MISFIT_UNKNOWN;
	const bool is_checked = b->options.checks_numbers || (is_unknown && b->options.confirmed);
	if (!is_checked || !(is_work || is_unknown || text[WARNING_NEVER_RECEIVED]) || is_explained
	    || has_arrived(b, one, number))
		return;
	warnings_add_misfit(&one->warnings, MISFIT_UNKNOWN);
	one->is_tolerated[WARNING_NOT_ARRIVED] = !is_unknown;
	find_similar(b, one, number);
}
