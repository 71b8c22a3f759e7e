/* Reads the number of disks that a computer came with, and makes the event that states it. */
#include "cli/core/forms/disk_count.h"

#include <string.h>

#include "cli/core/forms/forms.h"
#include "cli/core/output/text.h"
#include "proto/event/check.h"
#include "proto/event/fact.h"
#include "proto/event/keys.h"
#include "proto/event/reflect.h"

/* The first word of each row is the value, and the first row is DISK_COUNT_UNKNOWN. */
static const char *const words[][3] = {
	{ DISK_UNKNOWN, DISK_UNKNOWN, "inconnu" },
	{ "0", "none", "aucun" },
	{ "1", "one", "un" },
	{ "2", "two", "deux" },
};

bool disk_count_applies(Trac__DeviceType type)
{
	return type == TRAC__DEVICE_TYPE__DESKTOP || type == TRAC__DEVICE_TYPE__LAPTOP
	       || type == TRAC__DEVICE_TYPE__SERVER;
}

const char *disk_count_value(int count)
{
	return words[count + 1][0];
}

int disk_count_read(const char *answer, int *out, struct fault *f)
{
	for (int count = DISK_COUNT_UNKNOWN; count <= DISK_COUNT_MAX; count++) {
		const char *const *row = words[count + 1];
		if (!strcmp(answer, row[0]) || word_is(answer, row[1]) || word_is(answer, row[2])) {
			*out = count;
			return 0;
		}
	}
	return fault_set(f, FAULT_INPUT,
			 "\"%s\" is not a number of disks. Enter 0, 1, 2 or unknown",
			 quote_text(answer).text);
}

/* --- what is recorded --- */

static int count_listed(const Trac__Event *e)
{
	if (e->body_case != TRAC__EVENT__BODY_IDENTIFIED
	    || (!e->identified->n_medium && !e->identified->no_medium))
		return DISK_COUNT_UNKNOWN;
	return (int)e->identified->n_medium;
}

/* An edit may replace such an inventory, because that loses nothing but the number. */
static bool states_only_count(const Trac__Event *e)
{
	for (size_t i = 0; i < e->identified->n_medium; i++) {
		const Trac__Medium *m = e->identified->medium[i];
		if (m->serial || m->wwn || m->model || m->capacity_bytes
		    || (m->type && m->type != TRAC__MEDIUM_TYPE__MEDIUM_OTHER))
			return false;
	}
	return e->id.len == EVENT_ID_SIZE;
}

static bool moves_disk(const Trac__Event *e)
{
	struct fact fact[FACTS_MAX];
	const unsigned count = event_facts(e, fact);
	for (unsigned i = 0; i < count; i++) {
		if (fact_is_about_disk(&fact[i])
		    && (fact_is_fitting(&fact[i]) || fact[i].kind == FACT_TAKEN
			|| fact[i].kind == FACT_DESTROYED))
			return true;
	}
	return false;
}

struct disk_count disk_count_find(const struct form *form)
{
	const struct life *l = form_life(form);
	struct disk_count found = { .arrival = l ? life_arrival(l, form->member) : NULL,
				    .listed = DISK_COUNT_UNKNOWN };
	const struct life_line *line = found.arrival ? life_line_of(l, found.arrival) : NULL;
	for (; line && line < l->line + l->line_count; line++) {
		const Trac__Event *e = line->input->event;
		if (line_counts(line) && moves_disk(e))
			break;
		if (!line_counts(line) || count_listed(e) == DISK_COUNT_UNKNOWN)
			continue;
		if (!found.own && states_only_count(e)
		    && !strcmp(line->input->author, form->member))
			found.own = line->input;
		else if (count_listed(e) > found.listed)
			found.listed = count_listed(e);
	}
	found.count = found.own ? count_listed(found.own->event) : found.listed;
	return found;
}

int disk_count_check(const struct form *form, int count, struct fault *f)
{
	const struct disk_count found = disk_count_find(form);
	if (!found.arrival)
		return fault_set(
			f, FAULT_INPUT,
			"the arrival of %s is not recorded here. Record it first, and then "
			"the number of disks",
			quote_text(form->typed).text);
	if (count >= found.listed || (found.own && count == DISK_COUNT_UNKNOWN))
		return 0;
	return fault_set(f, FAULT_INPUT,
			 "an inventory in the history of %s lists its disks. If that inventory is "
			 "wrong, undo it",
			 quote_text(form->typed).text);
}

/* --- the event --- */

int disk_count_make_event(const struct fields *beside, const char *type, int count,
			  struct fields *out, struct fault *f)
{
	char text[2 * EVENT_ID_SIZE + 1];
	uint8_t id[EVENT_ID_SIZE] = { 0 };
	if (fields_value(beside, "id"))
		hex_read(id, sizeof id, fields_value(beside, "id"));
	id[8] ^= FORM_ID_DISK_COUNT;
	hex_write(text, id, sizeof id);
	if (fields_say(out, f, "kind", "identified", "id", text, "device_type", type, "no_medium",
		       count ? NULL : "yes", NULL)
	    < 0)
		return -1;
	for (int i = 0; i < count; i++) {
		if (fields_add(out, "medium.type", "other", f) < 0)
			return -1;
	}
	return form_copy_envelope(beside, out, f);
}

int disk_count_at_arrival(const struct form *form, const char *answer, struct fields *out,
			  struct fault *f)
{
	const ProtobufCEnumDescriptor *types = &trac__device_type__descriptor;
	const char *stated = fields_value(&form->event, "device_type");
	const int type = stated ? word_value(types, stated) : (int)form->known.status.type;
	int count = DISK_COUNT_UNKNOWN;
	if (answer && *answer && disk_count_read(answer, &count, f) < 0)
		return -1;
	if (count == DISK_COUNT_UNKNOWN || !disk_count_applies((Trac__DeviceType)type))
		return 0;
	return disk_count_make_event(&form->event, word_of(types, type, false), count, out, f);
}
