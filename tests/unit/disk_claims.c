/* Builds the events of a modelled history, and evaluates them with the product's functions. */
#include "tests/unit/disk_claims.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "cli/core/wording/disk_question.h"
#include "proto/base/hashtable.h"
#include "proto/donation/internal.h"
#include "proto/event/fact.h"
#include "proto/verdict/verdict.h"
#include "tests/unit/events.h"

#define CACHE_SIZE 4096
#define WIPE "level=clear technique=overwrite tool=unknown verification=no_verification result="
#define FITTING "component=disk before_bytes=500GB after_bytes=256GB part="

/* A step has one event or two. The last row is the arrival. */
static const struct {
	const char *kind, *fields;
} events[OPERATIONS + 1][2] = {
	[OP_WIPE] = { { "data_erased", WIPE "success" } },
	[OP_FAIL] = { { "data_erased", WIPE "failure" } },
	[OP_DESTROY] = { { "medium_destroyed", "method=shredding result=success" } },
	[OP_REMOVE] = { { "medium_removed", "destination=to_stock" } },
	[OP_GIVE_BACK] = { { "medium_removed", "destination=back_to_donor" } },
	[OP_SEE] = { { "identified", "device_type=laptop" } },
	[OP_FIT_NEW] = { { "upgraded", FITTING "new" } },
	[OP_FIT_USED] = { { "upgraded", FITTING "used" } },
	[OP_REPORT] = { { "identified", "device_type=laptop" }, { "data_erased", WIPE "success" } },
	[OP_BARE_REPORT] = { { "data_erased", WIPE "success" } },
	[OP_SEE_TWO] = { { "identified", "device_type=laptop" } },
	[OP_SEE_NONE] = { { "identified", "device_type=laptop no_medium=yes" } },
	[OP_LEND] = { { "made_available",
			"mode=loan recipient_type=final_user public=everyone department=31" },
		      { "returned", "reason=loan_ended" } },
	[OP_SHIP] = { { "transfer_sent", "nature=possession" }, { "received", "origin=network" } },
	[OPERATIONS] = { { "received", "origin=external donor_type=company device_type=laptop" } },
};
static const char *const workshops[] = { "lac", "pont" };
static struct history history;

static void write_disk(struct world_step s, struct buffer *out)
{
	static const char *const types[] = { "other", "hdd", "ssd" };
	const bool is_fitting = s.operation == OP_FIT_NEW || s.operation == OP_FIT_USED;
	uint8_t id[EVENT_ID_SIZE];
	char hex[2 * EVENT_ID_SIZE + 1];
	if (s.operation == OP_SEE_TWO && s.number)
		write_format(out, " medium=WD%uX4471:other,WD%uX4471:other", s.number,
			     s.number + 1);
	else if (s.operation == OP_SEE_TWO)
		write_format(out, " medium=:%s,:%s", types[s.type], types[s.type]);
	if (s.operation >= OP_SEE_TWO || (is_fitting && !s.number && !s.type))
		return;
	write_format(out, " medium.type=%s", types[s.type]);
	if (s.number)
		write_format(out, " medium.serial=WD%uX4471", s.number);
	if (s.cites == CITES_ORIGINAL) {
		write_format(out, " medium.original=yes");
	} else if (s.cites) {
		event_sample_id((s.cites - 1) / 2, id);
		hex_write(hex, id, sizeof id);
		write_format(out, " medium.entry=%s medium.entry_position=%u", hex,
			     (s.cites - 1) % 2);
	}
}

/* The id of the event that others may cite is derived from the index of its step. */
static Trac__Event *build(struct world_step s, unsigned index, unsigned half)
{
	struct buffer fields = { .max = 1024 }, bytes = { .max = 1024 };
	const bool is_cited = half == (s.operation == OP_LEND);
	write_format(&fields, "%s", events[s.operation][half].fields);
	if (!s.is_loose)
		write_format(&fields, " serial=PF0S000%u maker=LENOVO", s.device + 1);
	if (s.operation == OP_BARE_REPORT)
		write_format(&fields, " certificate_sha256=%064x", 1 + index);
	if (s.operation == OP_SHIP && !half)
		write_format(&fields, " recipient=%s", workshops[!s.workshop]);
	if (s.operation == OPERATIONS)
		write_format(&fields, " date=2024-01-10");
	else if (!s.hour)
		write_format(&fields, " date=2024-%02u-%02u", 2 + index / 8,
			     1 + index % 8 * 2 + half);
	else if (s.operation == OP_REPORT || s.operation == OP_BARE_REPORT)
		write_format(&fields, " date=2024-01-20T%02u:%02u:00+01:00", s.hour, index);
	else
		write_format(&fields, " date=2024-01-20");
	/* An edit changes only the wipe of a report. */
	if (s.operation == OP_REPORT && !half)
		s.cites = 0;
	write_disk(s, &fields);
	write_bytes(&fields, "", 1);
	event_build(&bytes, events[s.operation][half].kind, (char *)fields.data,
		    is_cited ? index : 100 + index);
	Trac__Event *e = event_open((struct span){ bytes.data, bytes.used }, &(struct fault){ 0 });
	buffer_clear(&fields);
	buffer_clear(&bytes);
	return e;
}

static void add_step(struct history *h, struct world_step s, unsigned index)
{
	static struct cached {
		uint64_t key;
		Trac__Event *event[2];
	} cache[WORLD_STEPS_MAX + WORLD_DEVICES][CACHE_SIZE];
	uint64_t key;
	memcpy(&key, &s, sizeof key);
	uint64_t slot = hash_number(key) % CACHE_SIZE;
	while (cache[index][slot].event[0] && cache[index][slot].key != key)
		slot = (slot + 1) % CACHE_SIZE;
	struct cached *c = &cache[index][slot];
	c->key = key;
	for (unsigned half = 0; half < 2 && events[s.operation][half].kind; half++) {
		if (!c->event[half])
			c->event[half] = build(s, index, half);
		const char *author = workshops[s.workshop ^ (s.operation == OP_SHIP && half)];
		history_add(h, &(struct life_input){ c->event[half], author, 1, h->count,
						     .valid = true });
	}
}

static unsigned step_of(const uint8_t id[EVENT_ID_SIZE])
{
	return get_u32(id + 4) % 100;
}

static uint32_t mention_bit(const struct life_input *at, unsigned position)
{
	const unsigned step = step_of(at->event->id.data);
	return step < WORLD_STEPS_MAX ? UINT32_C(1) << (2 * step + position) : 0;
}

/* A choice shows the first record of a disk, its wipe, and a removal that only this disk has. */
static uint32_t find_shown_records(const struct life *l, const struct disk_entry *d)
{
	uint32_t shown = d->opened ? mention_bit(d->opened, d->position) : 0;
	bool has_own_removal = d->place >= DISK_REMOVED && event_medium(d->moved_by->event);
	for (const struct disk_entry *other = l->disk; other < l->disk + l->disk_count; other++)
		has_own_removal &= other == d || other->moved_by != d->moved_by;
	if (has_own_removal)
		shown |= mention_bit(d->moved_by, 0);
	return d->by && data_is_gone(d->data) ? shown | mention_bit(d->by->input, 0) : shown;
}

static void add_choices(const struct life *l, unsigned device, struct disk_claims *out)
{
	for (const struct disk_entry *d = l->disk; d < l->disk + l->disk_count; d++) {
		struct world_step s = { .device = device, .cites = CITES_ORIGINAL };
		if (!disk_is_cited_as_original(l, d))
			s.cites = 1 + 2 * get_u32(d->opened->event->id.data + 4) + d->position;
		s.shown = find_shown_records(l, d);
		s.number = d->serial ? d->serial[2] - '0' : 0;
		s.workshop = !strcmp(d->place == DISK_REMOVED ? d->moved_by->author : l->holder,
				     workshops[1]);
		assert(out->count < CHOICES_MAX);
		out->is_open[out->count] = disk_is_open(d);
		out->is_number_enough[out->count] = s.number
						    && (d->place != DISK_REMOVED
							|| !strcmp(d->moved_by->author, l->holder));
		out->choice[out->count++] = s;
	}
}

struct disk_claims disk_claims_of(const struct world_step *log, unsigned count, unsigned devices)
{
	struct disk_claims claims = { 0 };
	history.count = 0;
	for (unsigned i = 0; i < devices; i++)
		add_step(&history, (struct world_step){ OPERATIONS, .device = i },
			 WORLD_STEPS_MAX + i);
	for (unsigned i = 0; i < count; i++)
		add_step(&history, log[i], i);
	history_compute(&history);
	assert(history.lives.count == devices);
	for (unsigned i = 0; i < devices; i++) {
		const struct life *l = &history.lives.life[i];
		const unsigned device = l->ident->value[7] - '1';
		struct donor_device d = { .life = i };
		erasure_evaluate(
			&(struct donation){ .lives = &history.lives, .parts = &history.parts }, &d);
		claims.is_certified[device] = d.outcome == OUTCOME_ERASED
					      || d.outcome == OUTCOME_NO_DISK;
		claims.holds_no_data[device] = !device_may_hold_data(l->data, l->type);
		claims.is_donor_data_gone[device] = data_is_gone(donor_data(&history.parts, l, 0));
		claims.is_listed[device] = reassess_cycle(&history, i, 0, false) != LOST_NOTHING;
		claims.needs_inventory |= l->disk_missing;
		if (l->disk_missing)
			claims.unsure_device = device;
		add_choices(l, device, &claims);
	}
	return claims;
}

static unsigned find_life(unsigned device)
{
	unsigned life = 0;
	while (history.lives.life[life].ident->value[7] != (char)('1' + device))
		life++;
	return life;
}

static struct world_step apply_changes(struct world_step s, const struct fields *changes)
{
	const char *serial = fields_value(changes, "medium.serial");
	const char *type = fields_value(changes, "medium.type");
	const char *entry = fields_value(changes, "medium.entry");
	uint8_t id[EVENT_ID_SIZE];
	if (serial)
		s.number = serial[2] - '0';
	if (type)
		s.type = strcmp(type, "hdd") ? 2 : 1;
	if (fields_value(changes, "medium.original"))
		s.cites = CITES_ORIGINAL;
	if (entry && hex_read(id, sizeof id, entry) == 0)
		s.cites = 1 + 2 * step_of(id) + !!fields_value(changes, "medium.entry_position");
	return s;
}

static unsigned add_edits(const struct world_step *log, const struct life *l, struct disk_edit *out,
			  unsigned count)
{
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		for (unsigned i = 0; i < disk_question_choices(l) && disk_question_is_open(l, line);
		     i++) {
			struct fields changes = { 0 };
			const struct life_line *edited = disk_question_answer(l, line, &l->disk[i],
									      &changes);
			if (!edited)
				continue;
			const unsigned index = step_of(edited->input->event->id.data);
			assert(count < EDITS_MAX);
			out[count++] = (struct disk_edit){ index,
							   apply_changes(log[index], &changes) };
			fields_clear(&changes);
		}
	}
	return count;
}

unsigned disk_edits_of(const struct world_step *log, unsigned device, struct disk_edit *out)
{
	unsigned count = 0;
	for (unsigned other = 0; other < history.lives.count; other++) {
		if (disk_question_concerns(&history.parts, other, find_life(device)))
			count = add_edits(log, &history.lives.life[other], out, count);
	}
	return count;
}
