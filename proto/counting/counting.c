/* Goes through lives and makes what they contribute to the figures. */
#include "proto/counting/counting.h"

#include <assert.h>
#include <string.h>

#include "proto/base/character.h"
#include "proto/base/hashtable.h"
#include "proto/calendar/commune.h"
#include "proto/calendar/month.h"
#include "proto/counting/internal.h"
#include "proto/ident/fold.h"

/* --- places and parties --- */

/* FNV-1a, so that long names that begin alike stay apart. */
static uint32_t text_hash(const char *text)
{
	uint32_t h = 2166136261u;
	for (; *text; text++)
		h = (h ^ (uint8_t)*text) * 16777619u;
	return h;
}

void counting_party(char out[PARTY_MAX + 1], const char *what, const char *who)
{
	static const char digit[] = "0123456789abcdef";
	char text[2 * (TEXT_MAX + 1) + 1];
	what = what ? what : "";
	who = who ? who : "";
	size_t size = strlen(what), more = strlen(who);
	memset(out, 0, PARTY_MAX + 1);
	/* only foreign logs can have longer texts; they are not names */
	if (size > TEXT_MAX || more > TEXT_MAX)
		return;
	memcpy(text, what, size);
	if (size && more)
		text[size++] = '/';
	memcpy(text + size, who, more + 1);
	size += more;
	if (size <= PARTY_MAX) {
		memcpy(out, text, size);
		return;
	}
	uint32_t h = text_hash(text);
	size = character_boundary(text, PARTY_MAX - 9);
	memcpy(out, text, size);
	out[size++] = '~';
	for (int i = 28; i >= 0; i -= 4)
		out[size++] = digit[h >> i & 15];
}

uint8_t counting_word(const ProtobufCEnumDescriptor *e, int value)
{
	return protobuf_c_enum_descriptor_get_value(e, value) ? (uint8_t)value : 0;
}

/* --- agreements --- */

void agreement_key(const char *name, char out[AGREEMENT_KEY_MAX + 1])
{
	char folded[TEXT_MAX + 1];
	uint8_t hash[8];
	memset(out, 0, AGREEMENT_KEY_MAX + 1);
	if (!name || !*name || strlen(name) > TEXT_MAX)
		return;
	fold_capitals(name, folded);
	put_u64(hash, hash_text(folded));
	hex_write(out, hash, AGREEMENT_KEY_MAX / 2);
}

static const char *agreement_of(const struct counting *w, const struct life_input *input)
{
	if (input->event->agreement || !w->has_agreement)
		return input->event->agreement;
	const struct life_line *const end = w->life->line + w->life->line_count;
	const struct life_line *own = w->life->line;
	while (own < end && own->input != input)
		own++;
	return own < end ? cycle_agreement(w->life, own->cycle, input->author) : NULL;
}

/* --- one contribution --- */

void counting_civil(const Trac__Event *e, struct civil *out)
{
	civil_from_ms(e->time_ms, event_zone(e), out);
}

uint16_t counting_month(const Trac__Event *e)
{
	struct civil civil;
	counting_civil(e, &civil);
	/* the field has room for 5,461 years; events with a later date are invalid and marked as
	 * suspect */
	int year = civil.year < 5460 ? civil.year : 5460;
	return (uint16_t)MONTH_NUMBER(year, civil.month);
}

struct contribution counting_make(const struct counting *w, enum counter counter,
				const struct life_input *input)
{
	struct contribution c;
	memset(&c, 0, sizeof c);
	c.counter = (uint8_t)counter;
	c.device_type = w->device_type;
	c.month = counting_month(input->event);
	commune_department(input->event->commune, c.department);
	strncpy(c.structure, input->author, MEMBER_NAME_MAX);
	agreement_key(agreement_of(w, input), c.agreement);
	c.number = 1;
	c.at = input;
	return c;
}

void counting_tell(const struct counting *w, const struct contribution *c)
{
	if (c->number || c->amount)
		w->sink->add(w->sink->ctx, c);
}

const struct life_input *counting_at(const struct counting *w, int line)
{
	assert(line >= 0 && (unsigned)line < w->life->line_count);
	return w->life->line[line].input;
}

bool counting_is_here(const struct counting *w, const struct life_input *input)
{
	return !w->sink->is_here || w->sink->is_here(w->sink->ctx, input);
}

/* --- lives --- */

/* A void or corrected event, or a correction, does not make a life belong to its device if other
 * events stand in that life. They may be those of another phone with the same serial number. */
static bool is_whole(const struct counting *w)
{
	bool has_own = false, has_standing = false;
	for (unsigned i = 0; i < w->life->line_count; i++) {
		const struct life_line *line = &w->life->line[i];
		const bool is_own = counting_is_here(w, line->input);
		const bool stands = line_stands(line) &&
			line->input->event->body_case != TRAC__EVENT__BODY_CORRECTED;
		if (is_own && stands)
			return true;
		has_own |= is_own;
		has_standing |= stands;
	}
	return has_own && !has_standing;
}

static void count_life(struct counting *w, const struct life *l)
{
	w->life = l;
	if (!is_whole(w))
		return;
	w->device_type = counting_word(&trac__device_type__descriptor, (int)l->type);
	w->has_agreement = false;
	for (unsigned i = 0; i < l->line_count; i++)
		w->has_agreement |= l->line[i].input->event->agreement != NULL;
	w->next = 0;
	w->weee_cycle = -1;
	for (unsigned i = 0; i < l->cycle_count; i++)
		count_cycle(w, i);
	count_handovers(w);
	count_changes(w);
	count_movements(w);
	count_lines(w, l->line, l->line_count);
}

void lives_contribute(const struct lives *l, const struct parts *p,
		      const struct contribution_sink *to)
{
	struct counting w = { .lives = l, .parts = p, .sink = to };
	for (unsigned i = 0; i < l->count; i++)
		count_life(&w, &l->life[i]);
	w.life = NULL;
	w.device_type = 0;
	w.has_agreement = false;
	count_lines(&w, l->other, l->other_count);
}
