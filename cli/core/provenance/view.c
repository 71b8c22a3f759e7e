/* Opening and folding a bundle, and what its query asks for. */
#include "cli/core/provenance/provenance.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/client/client.h"
#include "cli/core/home/home.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/internal.h"
#include "proto/bundle/bundle_said.h"
#include "proto/event/event.h"
#include "proto/event/keys.h"
#include "proto/members/policy.h"
#include "proto/redaction/erases.h"
#include "proto/redaction/recipient.h"
#include "proto/wire/unpack.h"
#include "store/private/texts.h"

static void clear_events(struct view *v)
{
	history_clear(&v->history);
	/* Without entries, the history has owned the events. */
	for (unsigned i = 0; v->entry && i < (v->is_decoded ? v->bundle.count : v->count); i++)
		unpack_free(v->event[i]);
	free(v->event);
	free(v->entry);
	free(v->asked);
	*v = (struct view){ .bytes = v->bytes,
			    .bundle = v->bundle,
			    .reach = v->reach,
			    .home = v->home,
			    .asks_all = v->asks_all,
			    .listed = v->listed,
			    .listed_count = v->listed_count };
}

void view_clear(struct view *v)
{
	clear_events(v);
	bundle_clear(&v->bundle);
	buffer_clear(&v->bytes);
	*v = (struct view){ 0 };
}

/* --- what is asked for --- */

/* Whether the device has one of the values that the typed text may mean. */
static bool life_has(const struct life *l, char (*value)[TEXT_MAX + 1], unsigned count)
{
	for (unsigned i = 0; i < l->ident_count; i++) {
		for (unsigned k = 0; k < count; k++) {
			if (!strcmp(l->ident[i].value, value[k]))
				return true;
		}
	}
	return false;
}

/* The values that the typed text may mean, sought in an event. */
struct sought {
	char value[IDENT_READINGS_MAX][TEXT_MAX + 1];
	unsigned count;
	bool found;
};

static void seek_key(void *ctx, enum event_key type, const void *key, size_t size)
{
	struct sought *s = ctx;
	for (unsigned k = 0; k < s->count && type == KEY_VALUE; k++)
		s->found |= strlen(s->value[k]) == size && !memcmp(s->value[k], key, size);
}

/* Whether an event of the device names one of the values, be it that of a disk, or taken back. */
static bool life_tells(const struct life *l, struct sought *s)
{
	s->found = false;
	for (unsigned i = 0; i < l->line_count && !s->found; i++)
		event_keys(l->line[i].input->event, seek_key, s);
	return s->found;
}

/* Marks the devices that the query asks for: those with the identifier; else those whose events
 * name it, as that of a disk; else (the query is the reference of an event) all. */
static void view_ask(struct view *v)
{
	struct sought s;
	free(v->asked);
	v->asked_count = 0;
	v->asked = calloc(v->lives.count + 1, sizeof *v->asked);
	const char *query = v->bundle.message->query;
	s.count = ident_readings(query && !v->asks_all ? query : "", s.value);
	for (unsigned i = 0; i < v->lives.count; i++) {
		v->asked[i] = !v->lives.life[i].is_shadowed
			      && life_has(&v->lives.life[i], s.value, s.count);
		v->asked_count += v->asked[i];
	}
	for (unsigned i = 0, none = !v->asked_count && s.count; none && i < v->lives.count; i++) {
		v->asked[i] = life_tells(&v->lives.life[i], &s);
		v->asked_count += v->asked[i];
	}
	if (!v->asked_count) {
		memset(v->asked, true, v->lives.count * sizeof *v->asked);
		v->asked_count = v->lives.count;
	}
}

const struct part_life *view_select(struct view *v, const char *text)
{
	struct sought s;
	const struct life_line *entry = strchr(text, '/') ? known_entry(v, text) : NULL;
	s.count = ident_readings(text, s.value);
	v->asked_count = 0;
	for (unsigned i = 0; i < v->lives.count; i++) {
		const struct life *l = &v->lives.life[i];
		v->asked[i] = entry && life_line_of(l, entry->input);
		for (unsigned k = 0; !entry && !l->is_shadowed && k < s.count; k++)
			v->asked[i] |= life_bears(l, s.value[k]);
		v->asked_count += v->asked[i];
	}
	for (unsigned i = 0; !v->asked_count && i < v->parts.count; i++) {
		for (unsigned k = 0; k < s.count; k++) {
			if (!strcmp(v->parts.part[i].ident.value, s.value[k]))
				return &v->parts.part[i];
		}
	}
	return NULL;
}

/* The settings are read only if a device has several versions. */
static void prefer_own(struct view *v)
{
	char member[MEMBER_NAME_MAX + 1];
	if (!v->home || !lives_prefer(&v->lives, ""))
		return;
	home_member(v->home, member);
	lives_prefer(&v->lives, member);
}

/* Restores the typed texts under one lock for many events. Writers wait a few milliseconds. */
static void restore_texts(struct texts *typed, Trac__Event **event, unsigned count)
{
	enum { EVENTS_PER_LOCK = 512 };
	struct fault ignored;                  /* typed->fault has any error that matters */
	texts_load(typed, count);
	for (unsigned first = 0; first < count; first += EVENTS_PER_LOCK) {
		const bool is_held = typed->db && private_begin_read(typed->db, &ignored) == 0;
		for (unsigned i = first; i < count && i < first + EVENTS_PER_LOCK; i++)
			event[i] = event[i] ? typed_event(typed, event[i]) : NULL;
		if (is_held)
			private_end(typed->db, 0, &ignored);
	}
	texts_unload(typed);
}

/* The user knows the serial numbers that they asked for, even if this node does not. */
static void restore_asked(struct view *v)
{
	char *const *query = &v->bundle.message->query;
	struct texts *asked = NULL;
	typed_pick_serials(v->listed ? v->listed : query,
			   v->listed ? v->listed_count : *query != NULL, v->event, v->bundle.count,
			   &asked);
	if (asked)
		restore_texts(asked, v->event, v->bundle.count);
	typed_close(asked);
}

int view_open(struct view *v, struct span bundle, const uint8_t authority_key[KEY_SIZE],
	      struct texts *typed, struct fault *f)
{
	*v = (struct view){ .reach = { .need = POLICY_DEFAULT } };
	if (bundle_open(&v->bundle, bundle, authority_key, f) < 0)
		return -1;
	view_fold(v, typed);
	return 0;
}

void view_decode(struct view *v)
{
	const size_t room = v->bundle.count + 1;
	struct fault ignored;
	clear_events(v);
	v->event = calloc(room, sizeof *v->event);
	v->entry = calloc(room, sizeof *v->entry);
	for (unsigned i = 0; i < v->bundle.count; i++)
		v->event[i] = event_open(v->bundle.entry[i].bytes, &ignored);
	v->is_decoded = true;
}

static void show_history(struct view *v)
{
	v->input = v->history.input;
	v->lives = v->history.lives;
	v->parts = v->history.parts;
}

static void compute(struct view *v)
{
	history_compute(&v->history);
	show_history(v);
	for (unsigned i = 0; v->entry && i < v->count; i++) {
		const char *lot = v->event[i]->lot;
		const struct span logged = v->entry[i]->bytes;
		v->input[i].has_lot_code = lot && (alias_is(lot)
			|| !memmem(logged.data, logged.size, lot, strlen(lot)));
	}
	prefer_own(v);
}

void view_fold(struct view *v, struct texts *typed)
{
	if (!v->is_decoded)
		view_decode(v);
	if (typed)
		restore_texts(typed, v->event, v->bundle.count);
	if (!v->asks_all)
		restore_asked(v);
	history_add_bundle(&v->history, &v->bundle, v->event);
	v->is_decoded = false;
	for (unsigned i = 0; i < v->bundle.count; i++) {
		const struct proved_entry *e = &v->bundle.entry[i];
		Trac__Event *event = v->event[i];
		v->proved += e->proof == LINE_PROVED;
		v->pending += e->proof == LINE_PENDING;
		v->revoked += e->proof == LINE_REVOKED;
		v->orphans += e->proof == LINE_ORPHAN;
		v->contested += e->contested;
		if (!event) {
			v->unreadable++;
			continue;
		}
		v->entry[v->count] = e;
		v->event[v->count++] = event;
	}
	compute(v);
	view_ask(v);
}

int view_adopt_history(struct view *v, const char *identifier, struct member_log *members,
		       struct fault *f)
{
	Trac__Bundle message = TRAC__BUNDLE__INIT;
	struct buffer packed = { .max = (size_t)2 * TEXT_MAX };
	message.query = (char *)identifier;
	pack(&message, &packed);
	v->bundle.message = unpack(&trac__bundle__descriptor,
				   (struct span){ packed.data, packed.used }, UNPACK_STRICT, f);
	buffer_clear(&packed);
	v->bundle.shared = member_log_share(members);
	v->bundle.registry = members ? members->registry : NULL;
	v->event = calloc(v->history.count + 1, sizeof *v->event);
	for (; v->count < v->history.count; v->count++)
		v->event[v->count] = (Trac__Event *)v->history.input[v->count].event;
	if (!v->bundle.message)
		return -1;
	show_history(v);
	view_ask(v);
	return 0;
}

/* Replaces an event of the view by its typed form. */
static int replace_event(struct view *v, unsigned k, Trac__Event *typed, struct fault *f)
{
	struct buffer b;
	buffer_init(&b, SIZE_MAX);
	recipient_complete(typed, v->event[k]);
	pack(typed, &b);                       /* it borrows from the event that is freed below */
	Trac__Event *own = unpack(&trac__event__descriptor, (struct span){ b.data, b.used },
				  UNPACK_KEEP_UNKNOWN, f);
	buffer_clear(&b);
	if (!own)
		return -1;
	unpack_free(v->event[k]);
	v->input[k].event = v->event[k] = own;
	return 0;
}

int view_complete(struct view *v, const ProtobufCBinaryData *whole, size_t count, struct fault *f)
{
	for (size_t i = 0; i < count; i++) {
		struct fault ignored;
		Trac__Event *e = event_open((struct span){ whole[i].data, whole[i].len }, &ignored);
		unsigned k = 0;
		while (e && k < v->count && (v->event[k]->id.len != e->id.len ||
					     memcmp(v->event[k]->id.data, e->id.data, e->id.len)))
			k++;
		const int rc = e && k < v->count ? replace_event(v, k, e, f) : 0;
		unpack_free(e);
		if (rc < 0)
			return -1;
	}
	/* they name the same devices, in the same order */
	compute(v);
	return 0;
}

bool view_is_other_version(const struct view *v, unsigned life)
{
	const struct life *l = &v->lives.life[life];
	if (v->asked[life] || (!l->is_shadowed && !l->dispute))
		return false;
	for (unsigned i = 0; i < v->lives.count; i++) {
		if (v->asked[i] && v->lives.life[i].first_version == l->first_version)
			return true;
	}
	return false;
}

bool view_is_of_event(const struct view *v)
{
	const char *query = v->bundle.message->query;
	char reference[REFERENCE_MAX];
	for (unsigned i = 0; query && i < v->bundle.count; i++) {
		if (!strcmp(bundle_reference(&v->bundle.entry[i], reference), query))
			return true;
	}
	return false;
}

bool view_asks_for(const struct view *v, const struct part_life *p)
{
	Trac__Identifier i = TRAC__IDENTIFIER__INIT;
	struct ident id;
	i.kind = p->ident.kind;
	i.value = v->bundle.message->query ? v->bundle.message->query : "";
	ident_normalise(&i, &id);
	return !strcmp(id.value, p->ident.value);
}

bool view_asks_part(const struct view *v)
{
	for (unsigned i = 0; i < v->parts.count; i++) {
		if (view_asks_for(v, &v->parts.part[i]))
			return true;
	}
	return false;
}

/* --- its entries --- */

const struct proved_entry *view_entry_at(const struct view *v, const struct life_input *at)
{
	return v->entry[at - v->input];
}

const struct proved_entry *view_entry(const struct view *v, const struct life_line *line)
{
	return view_entry_at(v, line->input);
}

uint64_t view_missing(const struct view *v)
{
	uint64_t missing = 0;
	for (size_t i = 0; i < v->bundle.message->n_known; i++) {
		const Trac__KnownHead *k = v->bundle.message->known[i];
		if (k->size > k->held)
			missing += k->size - k->held;
	}
	return missing;
}

static bool lacks_events(const struct view *v)
{
	return v->bundle.message->cut || view_missing(v) > 0;
}

bool view_is_complete(const struct view *v)
{
	return reach_is_complete(&v->reach) && !lacks_events(v);
}

void view_write_gaps(const struct view *v, bool french, struct buffer *out)
{
	const uint64_t missing = view_missing(v);
	const size_t start = out->used;
	char number[NUMBER_TEXT];
	reach_write(&v->reach, out);
	if (!missing)
		return;
	write_format(out, "%s", out->used > start ? " " : "");
	write_format(out, dngettext("trac", "The history may be incomplete: this node has not yet "
					    "received %s event from other workshops.",
				    "The history may be incomplete: this node has not yet received "
				    "%s events from other workshops.", missing),
		     number_text(missing, french, number));
}

json_t *view_complete_json(const struct view *v, json_t *to)
{
	reach_complete_json(&v->reach, lacks_events(v), to);
	return to;
}

bool view_is_replaced(const struct view *v, const struct life_input *wrong)
{
	const ProtobufCBinaryData *id = &wrong->event->id;
	for (unsigned i = 0; i < v->count; i++) {
		const Trac__Event *e = v->event[i];
		if (e->body_case == TRAC__EVENT__BODY_CORRECTED && e->corrected->has_replacement
		    && e->corrected->target.len == id->len
		    && !memcmp(e->corrected->target.data, id->data, id->len)
		    && !strcmp(v->input[i].author, wrong->author))
			return true;
	}
	return false;
}
