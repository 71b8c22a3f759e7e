/* Warns of typed numbers that never arrived here, or that belong to another device. */
#include <stdio.h>
#include <string.h>

#include "cli/core/inventory/inventory.h"
#include "cli/core/output/text.h"
#include "cli/core/recording/internal.h"
#include "cli/core/wording/sentences.h"
#include "proto/base/near.h"
#include "proto/event/keys.h"
#include "proto/event/wipe.h"

/* A suggestion takes several requests, so a batch looks for only a few. */
#define SUGGESTIONS_MAX 10

/* --- numbers of another device --- */

/* Every version of a disputed device is that device. */
static bool is_named_by(const struct life *l, const Trac__Event *e)
{
	for (size_t i = 0; i < e->n_device; i++) {
		char value[TEXT_MAX + 1];
		ident_query(e->device[i]->value, value);
		if (life_bears(l, value) || life_is_meant(l, e->device[i]->value))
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
	/* In an exchange of disks, one removal follows the fitting of its disk. */
	const bool is_late_removal = e->body_case == TRAC__EVENT__BODY_MEDIUM_REMOVED
				     && last->from->event->body_case == TRAC__EVENT__BODY_UPGRADED;
	for (const struct stay *s = p->stay; s <= last; s++) {
		if (s->device >= 0 && is_named_by(&h->lives.life[s->device], e)
		    && (s == last || (is_late_removal && s == last - 1)
			|| e->time_ms < last->from->event->time_ms))
			return NULL;
	}
	return &h->lives.life[last->device];
}

static void name_owner(struct finding *found, const struct life *l)
{
	const int at = life_ident(l);
	snprintf(found->owner, sizeof found->owner, "%s", at < 0 ? "" : l->ident[at].value);
}

/* The storage of a phone has the number of the phone. */
static void check_disk(const Trac__Event *e, const struct history *before, const char *disk,
		       struct finding *out)
{
	const struct life *device = life_meant(&before->lives, disk);
	const struct life *host = find_host(before, e, disk);
	if (device && !life_is_void(device)) {
		if (!is_named_by(device, e) || !(event_cited_report(e) || life_is_phone(device)))
			out->warnings.text[WARNING_DEVICE_AS_DISK] = N_(
				"the disk's serial number is that of a device: check the disk's label");
	} else if (host) {
		out->warnings.text[WARNING_FOREIGN_DISK] =
			N_("the disk is recorded in another device: check its serial number");
		name_owner(out, host);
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

static void check_asset_tag(const Trac__Event *e, const struct lives *before,
			    const Trac__Identifier *tag, struct finding *out)
{
	struct ident wanted;
	ident_normalise(tag, &wanted);
	for (const struct life *l = before->life; l < before->life + before->count; l++) {
		bool has_tag = false;
		for (unsigned i = 0; i < l->ident_count; i++)
			has_tag |= ident_same(&l->ident[i], &wanted);
		if (has_tag && is_other_device(l, e))
			out->warnings.text[WARNING_FOREIGN_ASSET_TAG] = N_(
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

void numbers_check_owners(const struct queued_event *one, const struct history *h,
			  const struct life_input *input, struct finding *out)
{
	const Trac__Medium *medium = brief_medium(one->event);
	const char *disk = NULL;
	if (medium)
		disk = medium->serial ? medium->serial : medium->wwn;
	const Trac__Identifier *tag = find_asset_tag(one->event);
	struct history before = { 0 };
	/* A disk can be foreign only if its number leads to a device, or to a second history. */
	if (disk && h->lives.count < 2 && !life_meant(&h->lives, disk))
		disk = NULL;
	if (!disk && !tag)
		return;
	/* A retry is judged without itself and its successors, like the first attempt. */
	for (const struct life_input *other = h->input; other < h->input + h->count; other++) {
		if (other->index < input->index || strcmp(other->author, input->author) != 0
		    || (other->index < INDEX_PENDING && other->epoch < input->epoch))
			history_add(&before, other);
	}
	history_compute(&before);
	if (disk)
		check_disk(one->event, &before, disk, out);
	if (tag)
		check_asset_tag(one->event, &before.lives, tag, out);
	history_clear(&before);
}

/* --- numbers that never arrived --- */

/* A number that a tool has read is not mistyped. */
static bool awaits_first_report(const struct life *l)
{
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		if (line_stands(line) && event_cited_report(line->input->event))
			return false;
	}
	return life_step(l) == STEP_WIPE;
}

/* Only a device in stock can be the one that a tool has read. The machines of a series differ in
 * one character, so it must also look alike, or await its wipe. */
static bool suggest(struct batch *b, unsigned position, char *number, bool needs_wipe)
{
	const bool is_report = b->queue->event[position].context.is_report;
	struct finding *found = batch_finding(b, position);
	struct history h = { 0 };
	struct fault ignored; /* The warning then has no suggestion. */
	if (event_set_look_up(&b->queue->events, &b->client, &number, 1, false, &ignored) == 0)
		event_set_fold(&b->queue->events, number, b->queue->first_unsent + position, &h);
	for (const struct life *l = h.lives.life; l && l < h.lives.life + h.lives.count; l++) {
		if (life_is_meant(l, number) && life_arrival(l, b->member)
		    && (!is_report || life_is_here(l)) && (!needs_wipe || awaits_first_report(l)))
			snprintf(found->similar, sizeof found->similar, "%s", number);
	}
	history_clear(&h);
	return *found->similar;
}

static json_t *list_unwiped(const char *home)
{
	const struct stock_query all = { .most = LISTED_ROWS_MAX, .codes = true };
	json_t *numbers = json_array();
	struct stock s = {};
	stock_ask(&s, home, &all, &(struct fault){}); /* A lost connection fails the batch. */
	for (const struct stock_row *r = s.row; r < s.row + s.count; r++) {
		if (device_step(r) == STEP_WIPE && !r->unreceived)
			json_array_append_new(numbers, json_string(r->device));
	}
	stock_clear(&s);
	return numbers;
}

static void suggest_unwiped(struct batch *b, unsigned position, const char *number)
{
	struct batch_queue *q = b->queue;
	if (!q->unwiped)
		q->unwiped = list_unwiped(b->client.home);
	for (size_t i = 0; i < json_array_size(q->unwiped); i++) {
		const char *other = json_string_value(json_array_get(q->unwiped, i));
		if (near_distance(number, other) == 1 && suggest(b, position, (char *)other, true))
			return;
	}
}

void numbers_find_similar(struct batch *b, unsigned position)
{
	const struct queued_event *one = &b->queue->event[position];
	const char *number = event_lookup_key(one->event);
	struct mistakes mistakes = { 0 };
	if (one->context.is_report)
		identifier_find_look_alikes(&b->client, number, &mistakes);
	else if (b->queue->suggestions++ < SUGGESTIONS_MAX)
		identifier_find_mistakes(&b->client, number, true, &mistakes);
	for (unsigned i = 0; i < mistakes.count && !suggest(b, position, mistakes.value[i], false);
	     i++)
		continue;
	if (one->context.is_report && !*one->found->similar)
		suggest_unwiped(b, position, mistakes.typed);
	if (one->context.is_report && *one->found->similar)
		one->found->warnings.text[WARNING_SIMILAR_NUMBER] =
			N_("its number looks like that of a device in stock");
}
