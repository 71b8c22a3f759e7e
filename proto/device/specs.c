/* Finds what a device is: its model, its serial number and its equipment. */
#include "proto/device/device.h"

#include <stdio.h>
#include <string.h>

#include "proto/event/event.h"
#include "proto/event/keys.h"
#include "proto/ident/form.h"
#include "proto/redaction/erases.h"

static const struct life_input *find_last(const struct life *l,
					  bool (*is_wanted)(const Trac__Event *e))
{
	for (unsigned i = l->line_count; i-- > 0;) {
		if (line_counts(&l->line[i]) && is_wanted(l->line[i].input->event))
			return l->line[i].input;
	}
	return NULL;
}

/* --- The serial number --- */

static bool is_link_with_evidence(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_IDENTITY_LINKED
	       && e->identity_linked->n_evidence == 1
	       && e->identity_linked->direction == TRAC__LINK_DIRECTION__LINK;
}

static bool is_typing_correction(const Trac__Event *e)
{
	return is_link_with_evidence(e) && !e->identity_linked->mainboard && e->identity_linked->a
	       && e->identity_linked->a->kind == TRAC__IDENTIFIER_KIND__SERIAL;
}

static bool is_evidence(const Trac__Event *e, const Trac__IdentityLinked *link)
{
	return e->body_case == TRAC__EVENT__BODY_IDENTIFIED && e->n_device == 1
	       && e->device[0]->kind == TRAC__IDENTIFIER_KIND__SERIAL && e->device[0]->value
	       && e->id.len == EVENT_ID_SIZE && link->evidence->len == EVENT_ID_SIZE
	       && memcmp(e->id.data, link->evidence->data, EVENT_ID_SIZE) == 0;
}

/* Returns the identification under the corrected serial number, or NULL. */
static const struct life_input *find_serial_correction(const struct life *l)
{
	const struct life_input *link = find_last(l, is_link_with_evidence);
	for (const struct life_line *at = l->line; link && at < l->line + l->line_count; at++) {
		if (line_counts(at) && is_evidence(at->input->event, link->event->identity_linked))
			return at->input;
	}
	return NULL;
}

/* A number may be listed twice, first without its maker and then with it. */
static const struct ident *find_identifier(const struct life *l, const Trac__Identifier *recorded)
{
	struct ident wanted;
	ident_normalise(recorded, &wanted);
	for (unsigned i = l->ident_count; i-- > 0;) {
		if (ident_same(&l->ident[i], &wanted))
			return &l->ident[i];
	}
	return NULL;
}

const struct ident *life_corrected_serial(const struct life *l)
{
	const struct life_input *at = l->ident_count > 1 ? find_serial_correction(l) : NULL;
	/* A disputed claim is about the same device, but does not contain the correction. */
	if (!at && l->ident_count > 1 && l->first_version && l->first_version != l)
		at = find_serial_correction(l->first_version);
	return at ? find_identifier(l, at->event->device[0]) : NULL;
}

const struct ident *life_mistyped_serial(const struct life *l)
{
	const struct life_input *link = find_last(l, is_typing_correction);
	const struct ident *right = link ? life_corrected_serial(l) : NULL;
	const struct ident *wrong = right ? find_identifier(l, link->event->identity_linked->a)
					  : NULL;
	/* The link may have corrected only the maker. */
	return wrong && strcmp(wrong->value, right->value) != 0 ? wrong : NULL;
}

const struct ident *life_serial(const struct life *l, const char *value, const char *maker)
{
	for (unsigned i = l->ident_count; i-- > 0;) {
		const struct ident *id = &l->ident[i];
		if (id->kind == TRAC__IDENTIFIER_KIND__SERIAL && !strcmp(id->value, value)
		    && (!maker || !strcmp(id->scope, maker)))
			return id;
	}
	return NULL;
}

/* --- The model --- */

static bool identifies_model(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_IDENTIFIED
	       && (e->identified->model || e->identified->brand);
}

static bool has_model(const Trac__Event *e)
{
	const char *brand, *model;
	event_model(e, &brand, &model);
	return model != NULL;
}

const struct life_input *life_identified(const struct life *l)
{
	const struct life_input *at = find_last(l, identifies_model);
	if (!at)
		at = find_last(l, has_model);
	return at ? at : find_serial_correction(l);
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

/* The maker of an arrival is stored with the serial number. */
static const char *find_maker(const struct life *l)
{
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		const Trac__Event *e = line->input->event;
		for (size_t i = 0; line_counts(line) && i < e->n_device; i++) {
			if (e->device[i]->kind == TRAC__IDENTIFIER_KIND__SERIAL
			    && e->device[i]->maker)
				return e->device[i]->maker;
		}
	}
	return NULL;
}

/* A text that stays at another workshop is only a code. */
static const char *unless_code(const char *text)
{
	return text && alias_is(text) ? NULL : text;
}

const char *life_maker(const struct life *l)
{
	const struct life_input *named = life_identified(l);
	const char *brand = NULL, *model;
	if (named)
		event_model(named->event, &brand, &model);
	return unless_code(brand ? brand : find_maker(l));
}

void life_model_name(const struct life *l, char out[TEXT_MAX + 1])
{
	const struct life_input *named = life_identified(l);
	const char *brand, *model = NULL;
	if (named)
		event_model(named->event, &brand, &model);
	model_name(life_maker(l), unless_code(model), out);
}

void event_model_name(const Trac__Event *e, char out[TEXT_MAX + 1])
{
	const char *brand, *model;
	event_model(e, &brand, &model);
	model_name(model && !brand && e->n_device ? e->device[0]->maker : brand, model, out);
}

/* --- The equipment --- */

static void apply_inventory(struct specs *s, const Trac__Identified *b)
{
	if (b->cpu && *b->cpu)
		s->processor = b->cpu;
	if (b->memory_bytes)
		s->memory_bytes = b->memory_bytes;
	for (size_t i = 0; i < b->n_part; i++) {
		if (b->part[i]->has_health_percent)
			s->battery_percent = b->part[i]->health_percent;
	}
}

/* Earlier measurements do not apply to a battery that was repaired or replaced. */
static void replace_battery(struct specs *s, const Trac__Part *installed)
{
	s->battery_percent = installed ? installed->health_percent : 0;
}

static void apply_event(struct specs *s, const struct life_input *at)
{
	const Trac__Event *e = at->event;
	switch ((unsigned)e->body_case) {
	case TRAC__EVENT__BODY_IDENTIFIED:
		s->inventory = at;
		apply_inventory(s, e->identified);
		break;
	case TRAC__EVENT__BODY_AUDITED:
		if (e->audited->has_battery_percent)
			s->battery_percent = e->audited->battery_percent;
		break;
	case TRAC__EVENT__BODY_UPGRADED:
		if (e->upgraded->component == TRAC__COMPONENT__RAM)
			s->memory_bytes = e->upgraded->after_bytes;
		if (e->upgraded->component == TRAC__COMPONENT__BATTERY_PACK)
			replace_battery(s, e->upgraded->installed);
		break;
	case TRAC__EVENT__BODY_REPAIRED:
		if (e->repaired->operation == TRAC__FUNCTION__BATTERY
		    && e->repaired->result != TRAC__OUTCOME__FAILURE)
			replace_battery(s, e->repaired->installed);
		break;
	case TRAC__EVENT__BODY_OS_INSTALLED:
		s->system = e->os_installed;
		break;
	case TRAC__EVENT__BODY_GRADED:
		s->grade = e->graded->grade;
		break;
	default:
		break;
	}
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
	struct specs s = { 0 };
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		if (line_counts(line))
			apply_event(&s, line->input);
	}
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
