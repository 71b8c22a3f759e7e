/* Builds the result of a correction. */
#include <string.h>

#include "cli/core/corrections/internal.h"
#include "cli/core/output/json.h"

void result_begin(struct correction_result *r)
{
	*r = (struct correction_result){ .changes = json_array(),
					 .effects = json_array(),
					 .events = json_array(),
					 .warnings = json_array(),
					 .disks = json_array() };
}

void correction_clear(struct correction_result *r)
{
	json_decref(r->changes);
	json_decref(r->effects);
	json_decref(r->events);
	json_decref(r->warnings);
	json_decref(r->disks);
	r->disks = r->warnings = r->changes = r->effects = r->events = NULL;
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
	int rc = batch_open(&b, home, f) < 0 ? -1 : activity_find(&found, filter, value, 1, f);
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

bool correction_needs_consent(const json_t *effects)
{
	for (size_t i = 0; i < json_array_size(effects); i++) {
		if (effect_needs_consent(json_array_get(effects, i)))
			return true;
	}
	return false;
}
