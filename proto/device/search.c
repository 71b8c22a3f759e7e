/* Searches the events of a history. */
#include "proto/device/device.h"

#include <stdlib.h>
#include <string.h>

#include "proto/event/keys.h"
#include "proto/members/registry.h"

static_assert(KIND_COUNT + 2 <= 64, "a set of kinds needs more than 64 bits");

static uint64_t kind_bit(const Trac__Event *e)
{
	const bool is_refusal = e->body_case == TRAC__EVENT__BODY_TRANSFER_RECEIVED
				&& e->transfer_received->refused;
	if (is_refusal || event_reports_missing(e))
		return EVENT_NO_ARRIVAL;
	return UINT64_C(1) << (e->body_case ? e->body_case - EVENT_KIND_BASE : 0);
}

static bool is_match(const struct life_line *line, unsigned cycle, uint64_t kinds)
{
	return (cycle == ANY_CYCLE || line->cycle == cycle) && line_counts(line)
	       && (kind_bit(line->input->event) & kinds) != 0;
}

const struct life_line *life_find_first(const struct life *l, unsigned cycle, uint64_t kinds)
{
	for (unsigned i = 0; i < l->line_count; i++) {
		if (is_match(&l->line[i], cycle, kinds))
			return &l->line[i];
	}
	return NULL;
}

const struct life_line *life_find_last_by(const struct life *l, unsigned cycle, uint64_t kinds,
					  const char *author)
{
	for (unsigned i = l->line_count; i-- > 0;) {
		const struct life_line *line = &l->line[i];
		if (is_match(line, cycle, kinds)
		    && (!author || strcmp(line->input->author, author) == 0))
			return line;
	}
	return NULL;
}

const struct life_line *life_find_last(const struct life *l, unsigned cycle, uint64_t kinds)
{
	return life_find_last_by(l, cycle, kinds, NULL);
}

const struct life_line *life_line_of(const struct life *l, const struct life_input *input)
{
	for (unsigned i = 0; i < l->line_count; i++) {
		if (l->line[i].input == input)
			return &l->line[i];
	}
	return NULL;
}

const struct life_line *life_find_entry(const struct life *l, const char *reference)
{
	const char *slash = strrchr(reference, '/');
	const uint64_t index = slash ? strtoull(slash + 1, NULL, 10) : 0;
	char own[REFERENCE_MAX];
	for (unsigned i = 0; i < l->line_count; i++) {
		const struct life_input *at = l->line[i].input;
		if (at->index == index
		    && strcmp(member_reference(at->author, at->epoch, index, own), reference) == 0)
			return &l->line[i];
	}
	return NULL;
}

bool life_bears(const struct life *l, const char *value)
{
	for (unsigned i = 0; i < l->ident_count; i++) {
		if (!ident_is_of_part(l->ident[i].kind) && !strcmp(l->ident[i].value, value))
			return true;
	}
	return false;
}

/* Only its author can retract an event. */
static bool is_correction_of(const struct life_line *line, const struct life_input *target)
{
	const Trac__Event *e = line->input->event;
	const ProtobufCBinaryData *id = &target->event->id;
	return e->body_case == TRAC__EVENT__BODY_CORRECTED && line_counts(line)
	       && e->corrected->target.len == id->len
	       && memcmp(e->corrected->target.data, id->data, id->len) == 0
	       && strcmp(line->input->author, target->author) == 0;
}

const struct life_line *lines_find_correction(const struct life_line *line, unsigned count,
					      const struct life_line *target)
{
	for (unsigned i = 0; (target->notes & NOTE_CORRECTED) && i < count; i++) {
		if (is_correction_of(&line[i], target->input))
			return &line[i];
	}
	return NULL;
}
