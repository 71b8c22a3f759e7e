/* Reads the memory, the disks and the loan of a device from its history. */
#include "proto/device/specs.h"

#include <stdio.h>
#include <string.h>

#include "proto/device/here.h"
#include "proto/event/keys.h"
#include "proto/ident/form.h"

static uint64_t find_memory(const struct life *l)
{
	for (unsigned i = l->line_count; i-- > 0;) {
		const Trac__Event *e = l->line[i].input->event;
		if (!line_counts(&l->line[i]))
			continue;
		if (e->body_case == TRAC__EVENT__BODY_IDENTIFIED && e->identified->memory_bytes)
			return e->identified->memory_bytes;
		if (e->body_case == TRAC__EVENT__BODY_UPGRADED && e->upgraded->after_bytes
		    && e->upgraded->component == TRAC__COMPONENT__RAM)
			return e->upgraded->after_bytes;
	}
	return 0;
}

const char *life_processor(const struct life *l)
{
	for (unsigned i = l->line_count; i-- > 0;) {
		const Trac__Event *e = l->line[i].input->event;
		if (line_counts(&l->line[i]) && e->body_case == TRAC__EVENT__BODY_IDENTIFIED
		    && e->identified->cpu)
			return e->identified->cpu;
	}
	return NULL;
}

static void add_disk(struct specs *s, Trac__MediumType type, uint64_t bytes)
{
	if (s->disks++ == 0 || bytes > s->disk_bytes) {
		s->disk_type = type;
		s->disk_bytes = bytes;
	}
}

struct specs life_specs(const struct lives *all, const struct parts *parts, unsigned life)
{
	const struct life *l = &all->life[life];
	struct specs s = { .memory_bytes = find_memory(l) };
	for (unsigned i = 0; i < parts->count; i++) {
		const struct part_life *p = &parts->part[i];
		const struct stay *last = p->stay_count ? &p->stay[p->stay_count - 1] : NULL;
		if (p->component == TRAC__COMPONENT__DISK && last && last->device == (int)life
		    && !last->to)
			add_disk(&s, p->medium_type, p->capacity_bytes);
	}
	for (unsigned i = 0; i < parts->unnamed_count; i++) {
		if (parts->unnamed[i].device == life)
			add_disk(&s, parts->unnamed[i].type, parts->unnamed[i].capacity_bytes);
	}
	s.has_no_disk = !s.disks && (l->data == DATA_NO_MEDIUM || l->data == DATA_DESTROYED);
	return s;
}

/* Ignores the case of ASCII letters. */
static bool begins_with(const char *text, const char *start)
{
	for (; *start && *text && (*start | 0x20) == (*text | 0x20); start++)
		text++;
	return !*start;
}

void model_name(const char *brand, const char *model, char out[TEXT_MAX + 1])
{
	const char *known = brand ? form_maker_known(brand) : NULL;
	char spelled[TEXT_MAX + 1];
	snprintf(spelled, sizeof spelled, "%s", known ? known : brand ? brand : "");
	/* Firmware and identifiers have makers in capitals. Only initials keep them. */
	for (char *at = spelled + 1; known && strlen(known) > 3 && *at; at++)
		*at = (char)(*at - 'A' + 'a');
	if (model && brand && (begins_with(model, brand) || begins_with(model, spelled)))
		*spelled = '\0';
	snprintf(out, TEXT_MAX + 1, "%.60s%s%s", spelled, *spelled && model && *model ? " " : "",
		 model ? model : "");
}

void event_model_name(const Trac__Event *e, char out[TEXT_MAX + 1])
{
	const char *brand, *model;
	event_model(e, &brand, &model);
	model_name(model && !brand && e->n_device ? e->device[0]->maker : brand, model, out);
}

bool life_is_given_up(const struct life *l)
{
	for (unsigned i = l->line_count; l->state == STATE_ANNOUNCED && i-- > 0;) {
		const Trac__Event *e = l->line[i].input->event;
		if (!line_counts(&l->line[i]))
			continue;
		if (e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED)
			break;
		if (e->body_case == TRAC__EVENT__BODY_RECEIVED)
			return e->received->discrepancy == TRAC__DISCREPANCY__MISSING;
	}
	return false;
}

const struct life_input *life_loan(const struct life *l)
{
	for (unsigned i = l->line_count; l->state == STATE_DISTRIBUTED && i-- > 0;) {
		const Trac__Event *e = l->line[i].input->event;
		if (!line_counts(&l->line[i]) || e->body_case != TRAC__EVENT__BODY_MADE_AVAILABLE)
			continue;
		const Trac__Mode mode = e->made_available->mode;
		return mode == TRAC__MODE__LOAN || mode == TRAC__MODE__RENTAL ? l->line[i].input
									      : NULL;
	}
	return NULL;
}

/* Whether the event is a departure that has taken effect. */
static bool is_departure(const struct life_line *line)
{
	static const Trac__Event__BodyCase cause[STATE_LOST + 1] = {
		[STATE_IN_TRANSFER] = TRAC__EVENT__BODY_TRANSFER_SENT,
		[STATE_DISTRIBUTED] = TRAC__EVENT__BODY_MADE_AVAILABLE,
		[STATE_REFUSED] = TRAC__EVENT__BODY_INTAKE_REFUSED,
		[STATE_DISMANTLED] = TRAC__EVENT__BODY_DISMANTLED,
		[STATE_WEEE] = TRAC__EVENT__BODY_WEEE_HANDED_OVER,
		[STATE_LOST] = TRAC__EVENT__BODY_LOST,
	};
	return cause[line->state] && cause[line->state] == line->input->event->body_case;
}

static bool is_final_hand_over(const struct life_line *line)
{
	if (!line || line->state != STATE_DISTRIBUTED)
		return false;
	const Trac__Mode mode = line->input->event->made_available->mode;
	return mode != TRAC__MODE__LOAN && mode != TRAC__MODE__RENTAL;
}

const struct life_line *life_departure(const struct life *l, unsigned cycle, const char *member)
{
	const struct life_line *found = NULL;
	bool is_away = false;
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		if (line->cycle != cycle || !line_counts(line))
			continue;
		if (strcmp(line->holder, member) == 0 && line->state != STATE_IN_TRANSFER) {
			is_away = false;
		} else if (is_departure(line) && strcmp(line->input->author, member) == 0) {
			/* A hand-back, a second sale or a later loss leaves a sale as it is. */
			if (!is_final_hand_over(found) || !(is_away || line->handed_back))
				found = line;
			is_away = true;
		}
	}
	const bool is_in_repair = l->in_repair && cycle + 1 == l->cycle_count;
	return is_away || (is_in_repair && is_final_hand_over(found)) ? found : NULL;
}

const struct life_input *life_donation(const struct life *l, unsigned cycle)
{
	for (unsigned i = l->line_count; i-- > 0;) {
		const struct life_line *line = &l->line[i];
		if (line->cycle == cycle && line_counts(line) && event_donor(line->input->event))
			return line->input;
	}
	return NULL;
}
