/* Adds the warnings of events to the result of a batch, and tells the observer. */
#include <string.h>

#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/text.h"
#include "cli/core/recording/internal.h"

/* The JSON of a command lists at most this many warnings. */
#define BATCH_WARNINGS_MAX 50000

static json_t *split_names(const char *list)
{
	json_t *names = json_array();
	for (size_t size; *list; list += size + strspn(list + size, ", ")) {
		size = strcspn(list, ",");
		json_array_append_new(names, json_stringn(list, size));
	}
	return names;
}

static json_t *list_nearest(const struct finding *found, enum warning w)
{
	if (w == WARNING_UNKNOWN_RECIPIENT)
		return split_names(found->nearest);
	const bool is_about_number = w == WARNING_NOT_ARRIVED || w == WARNING_NEVER_RECEIVED
				     || w == WARNING_REPLACED_NUMBER;
	return is_about_number && *found->similar ? json_pack("[o]", json_path(found->similar))
						  : NULL;
}

static json_t *describe(const struct queued_event *one, enum warning w, const char *device,
			uint64_t index)
{
	const struct finding *found = one->found;
	const bool has_owner = w == WARNING_FOREIGN_DISK && *found->owner;
	return json_pack("{s:I, s:o, s:o, s:s, s:s, s:o*, s:o*, s:o*}", "index", (json_int_t)index,
			 "line", one->context.line ? json_integer(one->context.line) : json_null(),
			 "device", json_path(device ? device : ""), "code", warning_code(w),
			 "detail", found->warnings.text[w], "nearest", list_nearest(found, w),
			 "other_device", has_owner ? json_path(found->owner) : NULL, "advice",
			 rule_advise(one, w));
}

static void tell(const struct queued_event *one, enum warning w, const char *device)
{
	const char *unnamed = w == WARNING_OVER_VALUE_LIMIT ? one->kind->name : _("correction");
	/* An import lists these machines together. */
	if (w == WARNING_NOT_ARRIVED && one->context.is_report)
		return;
	observer_notice(_("warning: %s: %s\n"), device ? safe(device) : unnamed,
			_(one->found->warnings.text[w]));
	if (w == WARNING_NOT_ARRIVED && *one->found->similar)
		observer_notice(_("Did you mean %s?\n"), safe(one->found->similar));
}

void report_warnings(struct batch *b, unsigned position, uint64_t index, bool is_refused)
{
	const struct queued_event *one = &b->queue->event[position];
	const uint64_t confirmed = b->options.confirmed | one->context.confirmed;
	const bool tells = b->options.reports_warnings && !is_refused;
	if (!one->found)
		return;
	if (tells && b->count == 1 && one->found->misses_indicator)
		observer_notice(_(
			"This hand-over does not count in the FNE indicator (I03), because the device is not declared\n"
			"refurbished. If it was ready, record \"tested\" and \"refurbished\" with their "
			"dates.\n"));
	for (enum warning w = warnings_first(&one->found->warnings); w < WARNING_COUNT; w++) {
		if (!one->found->warnings.text[w])
			continue;
		const char *device = event_lookup_key(one->event);
		if (tells && !(confirmed & WARNING_BIT(w)))
			tell(one, w, device);
		if (json_array_size(b->result.warnings) >= BATCH_WARNINGS_MAX)
			continue;
		json_t *entry = describe(one, w, device, index);
		if (rule_needs_confirmation(one, w))
			json_object_set_new(entry, "contradicts", json_true());
		json_array_append_new(b->result.warnings, entry);
	}
}
