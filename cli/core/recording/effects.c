/* Finds the effects of waiting corrections, by folding each device without them and with them. */
#include <stdio.h>
#include <string.h>

#include "cli/core/output/day.h"
#include "cli/core/output/json.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/text.h"
#include "cli/core/recording/internal.h"
#include "cli/core/wording/sentences.h"

/* The most effects on devices that a result lists. Documents are always listed. */
#define EFFECTS_MAX 5000

enum fact {
	FACT_KNOWN,
	FACT_IN_STOCK,
	FACT_ERASED,
	FACT_BELOW_LEVEL,
	FACT_READY,
	FACT_ALARM,
	FACT_OPEN_DISK, /* A disk that was removed still has data. This is no effect by itself. */
	FACTS
};

/* The effect if a fact becomes false, and if it becomes true. */
static const struct {
	const char *code, *detail;
} effect[FACTS][2] = {
	[FACT_KNOWN] = { { "void", N_("no event counts any more") }, { 0 } },
	[FACT_IN_STOCK] = { { "not_in_stock", N_("no longer in stock") },
			    { "in_stock", N_("now in stock") } },
	[FACT_ERASED] = { { "not_erased", N_("no longer erased") },
			  { "erased", N_("now erased") } },
	[FACT_BELOW_LEVEL] = { { 0 },
			       { "below_level", N_("its wipe is not enough for its donor") } },
	[FACT_READY] = { { "not_ready", N_("no longer ready") }, { "ready", N_("now ready") } },
	[FACT_ALARM] = { { "no_alarm", N_("its alarm has ended") },
			 { "alarm", N_("ALARM: it has left without a valid wipe") } },
};

static bool is_erased(enum data_state data)
{
	return data_is_gone(data) && data != DATA_NO_MEDIUM;
}

static unsigned read_device(const struct history *h, const struct life *l, const char *member)
{
	unsigned facts = 1u << FACT_KNOWN;
	facts |= (life_is_here(l) && !strcmp(l->holder, member)) << FACT_IN_STOCK;
	facts |= is_erased(l->data) << FACT_ERASED;
	facts |= (l->data == DATA_WEAK) << FACT_BELOW_LEVEL;
	facts |= life_is_ready(l) << FACT_READY;
	for (unsigned i = 0; i < l->disk_count; i++)
		facts |= disk_is_task(l, &l->disk[i]) << FACT_OPEN_DISK;
	for (unsigned i = 0; i < h->parts.alarm_count; i++) {
		const struct alarm *a = &h->parts.alarm[i];
		facts |= (!a->healed && a->device == l - h->lives.life) << FACT_ALARM;
	}
	return facts;
}

static unsigned read_facts(const struct history *h, const char *name, const char *member)
{
	const struct part_life *disk = parts_find(&h->parts, name);
	char value[TEXT_MAX + 1];
	unsigned facts = 0;
	ident_query(name, value);
	for (const struct life *l = h->lives.life; l < h->lives.life + h->lives.count; l++) {
		if (!l->is_shadowed && life_bears(l, value) && !life_is_void(l))
			facts |= read_device(h, l, member);
	}
	if (facts || !disk || !disk->stay_count)
		return facts;
	return 1u << FACT_KNOWN | is_erased(disk->stay[disk->stay_count - 1].data) << FACT_ERASED;
}

static void compare_facts(struct batch *b, const char *name, unsigned before, unsigned after)
{
	for (enum fact fact = 0; fact < (after ? FACTS : FACT_KNOWN + 1); fact++) {
		const bool holds = after >> fact & 1;
		const char *detail = fact == FACT_ERASED && holds && after >> FACT_OPEN_DISK & 1
					     ? N_("now erased, but its old disk still has data")
					     : effect[fact][holds].detail;
		if ((before ^ after) >> fact & 1 && effect[fact][holds].code)
			json_array_append_new(
				b->queue->effects,
				json_pack("{s:o, s:s, s:s}", "device", json_path(name), "code",
					  effect[fact][holds].code, "detail", detail));
	}
}

/* --- the devices that a batch affects; they are the keys of a JSON object --- */

static void add_name(json_t *names, const char *typed)
{
	char name[TEXT_MAX + 1];
	if (!typed)
		return;
	ident_query(typed, name);
	if (*name && !json_object_get(names, name))
		json_object_set_new_nocheck(names, name, json_string_nocheck(typed));
}

static void add_event(json_t *names, const Trac__Event *e)
{
	add_name(names, event_lookup_key(e));
	if (e->body_case == TRAC__EVENT__BODY_IDENTITY_LINKED && e->identity_linked->b)
		add_name(names, e->identity_linked->b->value);
}

/* Follows corrections of corrections down to an event about a device. */
static int add_cited(struct batch *b, json_t *names, const uint8_t *id, struct fault *f)
{
	struct version v = { 0 };
	int rc = 0;
	for (unsigned n = 0; rc == 0 && id && n < CHAIN_MAX; n++) {
		rc = version_read(b, id, EVENT_SET_ALL, &v, f);
		const Trac__Event *e = v.line ? v.line->input->event : NULL;
		const bool is_correction = e && e->body_case == TRAC__EVENT__BODY_CORRECTED;
		if (e && !is_correction)
			add_event(names, e);
		id = is_correction && e->corrected->target.len == EVENT_ID_SIZE
			     ? e->corrected->target.data
			     : NULL;
	}
	history_clear(&v.history);
	return rc;
}

static int find_names(struct batch *b, json_t *names, struct fault *f)
{
	for (unsigned i = 0; i < b->count; i++) {
		const Trac__Corrected *c = batch_correction(b, i);
		if (c
		    && (add_cited(b, names, c->target.data, f) < 0
			|| (c->has_replacement && add_cited(b, names, c->replacement.data, f) < 0)))
			return -1;
		if (!c && b->options.is_correction)
			add_event(names, batch_event(b, i));
	}
	return 0;
}

static int look_up_names(struct batch *b, json_t *names, struct fault *f)
{
	char *list[LOOKUP_LIST_MAX];
	unsigned count = 0;
	for (void *at = json_object_iter(names); at;) {
		list[count++] = (char *)json_string_value(json_object_iter_value(at));
		at = json_object_iter_next(names, at);
		if (at && count < LOOKUP_LIST_MAX)
			continue;
		if (event_set_look_up(&b->queue->events, &b->client, list, count, false, f) < 0)
			return -1;
		count = 0;
	}
	return 0;
}

/* A correction about a disk also affects the other devices that have had it. */
static void add_neighbours(json_t *names, const struct history *h, const char *name)
{
	for (const struct life *l = h->lives.life; l < h->lives.life + h->lives.count; l++) {
		const int best = life_ident(l);
		if (best >= 0 && !l->is_shadowed && !life_is_meant(l, name))
			add_name(names, life_imei(l) ? life_imei(l)->value : l->ident[best].value);
	}
}

static void compare_device(struct batch *b, const char *name, json_t *names,
			   struct lost_claims *lost)
{
	struct batch_queue *q = b->queue;
	struct history before = { 0 }, after = { 0 };
	event_set_fold(&q->events, name, q->first_unsent, &before);
	event_set_fold(&q->events, name, EVENT_SET_ALL, &after);
	add_neighbours(names, &before, name);
	add_neighbours(names, &after, name);
	claims_compare(lost, b->member, name, &before, &after);
	if (b->options.is_correction && json_array_size(b->result.effects) < EFFECTS_MAX)
		compare_facts(b, name, read_facts(&before, name, b->member),
			      read_facts(&after, name, b->member));
	history_clear(&before);
	history_clear(&after);
}

int effects_find(struct batch *b, struct fault *f)
{
	json_t *names = json_object();
	struct lost_claims lost = { 0 };
	json_array_clear(b->queue->effects);
	int rc = find_names(b, names, f) < 0 ? -1 : look_up_names(b, names, f);
	/* An object keeps its order, so the neighbours that are added are visited too. */
	for (void *at = json_object_iter(names); rc == 0 && at;
	     at = json_object_iter_next(names, at))
		compare_device(b, json_string_value(json_object_iter_value(at)), names, &lost);
	if (rc == 0)
		rc = claims_find_documents(b, &lost, f);
	claims_clear(&lost);
	json_decref(names);
	if (rc == 0 || !lookup_is_unavailable(b, f))
		return rc;
	json_array_append_new(b->queue->effects,
			      json_pack("{s:s, s:s, s:s}", "device", "", "code", "not_checked",
					"detail", warning_not_checked));
	return 0;
}

/* --- reporting --- */

bool effect_needs_consent(const json_t *one)
{
	const char *code = text_in(one, "code");
	return json_object_get(one, "document") || json_object_get(one, "contradicts")
	       || !strcmp(code, effect[FACT_ERASED][0].code)
	       || !strcmp(code, effect[FACT_ERASED][1].code);
}

static void write_document(const json_t *document, struct buffer *out)
{
	const int year = (int)json_integer_value(json_object_get(document, "year"));
	const int devices = (int)json_integer_value(json_object_get(document, "devices"));
	if (*text_in(document, "reference")) {
		write_format(out, "%s", text_in(document, "reference"));
		return;
	}
	char day[TIME_TEXT], shown[TIME_TEXT];
	snprintf(day, sizeof day, "%.10s", text_in(document, "created"));
	write_format(out, _("created on %s"), day_format(day, shown));
	if (*text_in(document, "donor"))
		write_format(out, _(", donor %s"), text_in(document, "donor"));
	if (*text_in(document, "lot"))
		write_format(out, _(", lot %s"), safe(text_in(document, "lot")));
	if (year)
		write_format(out, _(", year %d"), year);
	write_format(out, ", ");
	write_format(out, dngettext("trac", "%u device", "%u devices", (unsigned)devices), devices);
}

void effect_write(const json_t *one, struct buffer *out)
{
	const json_t *document = json_object_get(one, "document");
	if (*text_in(one, "device"))
		write_format(out, "%s%s", safe(text_in(one, "device")), _(": "));
	write_format(out, "%s", _(text_in(one, "detail")));
	if (*text_in(one, "reference"))
		write_format(out, " (%s)", text_in(one, "reference"));
	if (!document)
		return;
	write_format(out, " (");
	write_document(document, out);
	write_format(out, ")");
}

static void warn(struct batch *b, json_t *one)
{
	struct buffer text = { .max = BRIEF_TEXT_MAX };
	json_t *warning = json_pack("{s:I, s:n}", "index", (json_int_t)b->result.acknowledged - 1,
				    "line");
	effect_write(one, &text);
	if (b->options.reports_warnings)
		observer_notice(_("warning: %s\n"), text_end(&text));
	json_object_update(warning, one);
	json_array_append_new(b->result.warnings, warning);
	buffer_clear(&text);
}

/* An earlier send of the same batch may have reported the document. */
static bool is_reported(const struct batch *b, const json_t *document)
{
	for (size_t i = 0; i < json_array_size(b->result.effects); i++) {
		if (json_equal(json_object_get(json_array_get(b->result.effects, i), "document"),
			       document))
			return true;
	}
	return false;
}

void effects_report(struct batch *b)
{
	for (size_t i = 0; i < json_array_size(b->queue->effects); i++) {
		json_t *one = json_array_get(b->queue->effects, i);
		const json_t *document = json_object_get(one, "document");
		if (document && is_reported(b, document))
			continue;
		json_array_append(b->result.effects, one);
		if (document && !b->options.is_correction)
			warn(b, one);
	}
	json_array_clear(b->queue->effects);
}
