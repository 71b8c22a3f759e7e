/* Builds the result of a correction, with its effects on devices. */
#include <string.h>

#include "cli/core/corrections/internal.h"
#include "cli/core/output/json.h"

enum fact {
	FACT_KNOWN,
	FACT_IN_STOCK,
	FACT_ERASED,
	FACT_BELOW_LEVEL,
	FACT_READY,
	FACT_ALARM,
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

void result_begin(struct correction_result *r)
{
	*r = (struct correction_result){ .changes = json_array(),
					 .effects = json_array(),
					 .events = json_array(),
					 .warnings = json_array() };
}

void correction_clear(struct correction_result *r)
{
	json_decref(r->changes);
	json_decref(r->effects);
	json_decref(r->events);
	json_decref(r->warnings);
	r->warnings = r->changes = r->effects = r->events = NULL;
}

json_t *correction_json(const struct correction_result *r)
{
	json_t *changed = json_array();
	for (size_t i = 0; i < json_array_size(r->changes); i++)
		json_array_append(changed, json_object_get(json_array_get(r->changes, i), "field"));
	return json_pack("{s:i, s:O, s:o, s:o, s:O, s:O}", "recorded", (int)r->recorded, "events",
			 r->events, "changed", changed, "current",
			 *r->current ? json_path(r->current) : json_null(), "effects", r->effects,
			 "warnings", r->warnings);
}

void result_add_change(struct correction_result *r, const char *field, const char *label,
		       const char *from, const char *to)
{
	json_array_append_new(r->changes,
			      json_pack("{s:s, s:s, s:o, s:o}", "field", field, "label", label,
					"from", json_path(from), "to", json_path(to)));
}

void result_add_effect(struct correction_result *r, const char *device, const char *code,
		       const char *detail)
{
	json_array_append_new(r->effects, json_pack("{s:o, s:s, s:s}", "device", json_path(device),
						    "code", code, "detail", detail));
}

int result_list_events(struct correction_result *r, const char *home, enum action_filter filter,
		       const char *value, struct fault *f)
{
	struct activity found = { .home = home };
	struct buffer indexes = { .max = BATCH_EVENTS * sizeof(uint64_t) };
	char reference[REFERENCE_MAX];
	struct batch b;
	int rc = batch_try(&b, home, f) < 0 ? -1 : activity_find(&found, filter, value, 1, f);
	struct span ids = rc == 0 && found.count ? found.at->event_ids : (struct span){ 0 };
	r->recorded = (unsigned)(ids.size / EVENT_ID_SIZE);
	ids.size = (size_t)(r->recorded < BATCH_EVENTS ? r->recorded : BATCH_EVENTS)
		   * EVENT_ID_SIZE;
	if (ids.size)
		rc = recording_find_indexes(&b.client, ids, &indexes, f);
	for (size_t i = 0; i < indexes.used / sizeof(uint64_t); i++) {
		const struct span id = { ids.data + i * EVENT_ID_SIZE, EVENT_ID_SIZE };
		member_reference(b.member, b.epoch, ((const uint64_t *)indexes.data)[i], reference);
		json_array_append_new(r->events,
				      json_pack("{s:s, s:o, s:b}", "reference", reference, "id",
						json_hex(id), "new", 1));
	}
	buffer_clear(&indexes);
	activity_clear(&found);
	batch_close(&b);
	return rc;
}

static bool is_erased(enum data_state data)
{
	return data == DATA_ERASED || data == DATA_DESTROYED;
}

static unsigned read_device(const struct view *v, const struct life *l, const char *member)
{
	unsigned facts = 1u << FACT_KNOWN;
	facts |= (life_is_here(l) && !strcmp(l->holder, member)) << FACT_IN_STOCK;
	facts |= is_erased(l->data) << FACT_ERASED;
	facts |= device_erasure(&v->lives, &v->parts, l).is_below_level << FACT_BELOW_LEVEL;
	facts |= life_is_ready(&v->lives, &v->parts, l) << FACT_READY;
	for (unsigned i = 0; i < v->parts.alarm_count; i++) {
		const struct alarm *a = &v->parts.alarm[i];
		facts |= (!a->healed && a->device == l - v->lives.life) << FACT_ALARM;
	}
	return facts;
}

static unsigned read_facts(const struct view *v, const char *name, const char *member)
{
	const struct part_life *disk = parts_find(&v->parts, name);
	char value[TEXT_MAX + 1];
	unsigned facts = 0;
	ident_query(name, value);
	for (const struct life *l = v->lives.life; l < v->lives.life + v->lives.count; l++) {
		if (!l->is_shadowed && life_bears(l, value) && !life_is_void(l))
			facts |= read_device(v, l, member);
	}
	if (facts || !disk || !disk->stay_count)
		return facts;
	return 1u << FACT_KNOWN | is_erased(disk->stay[disk->stay_count - 1].data) << FACT_ERASED;
}

int snapshot_take(struct snapshot *s, const char *home, const char *member, struct fault *f)
{
	const struct query_request request = { .home = home, .list = s->device, .count = s->count };
	struct query q = { 0 };
	const int rc = s->count ? query_run(&q, &request, f) : 0;
	for (unsigned i = 0; rc == 0 && i < s->count; i++)
		s->facts[i] = (uint8_t)read_facts(&q.view, s->device[i], member);
	query_clear(&q);
	return rc;
}

int result_add_effects(struct correction_result *r, const struct snapshot *before,
		       const struct action_context *by, struct fault *f)
{
	struct snapshot after = *before;
	if (snapshot_take(&after, by->home, by->member, f) < 0)
		return fault_prefix(f, "the correction is recorded, but its effects are unknown");
	for (unsigned i = 0; i < after.count; i++) {
		const unsigned changed = before->facts[i] ^ after.facts[i];
		for (enum fact fact = 0; fact < (after.facts[i] ? FACTS : FACT_KNOWN + 1); fact++) {
			const bool holds = after.facts[i] >> fact & 1;
			if (changed >> fact & 1 && effect[fact][holds].code)
				result_add_effect(r, after.device[i], effect[fact][holds].code,
						  effect[fact][holds].detail);
		}
	}
	return 0;
}
