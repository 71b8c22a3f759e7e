/*
 * The stored texts of an action. Earlier releases stored them too, so their format is fixed.
 *
 *	subject  "laptop=5CG8123ABC" for one device, or "laptop:5 screen:2" for several
 *	answers  NAME=VALUE, separated by tabs; for a pending import, the index of its next event
 *	entries  "lac/12-14,lac/20"
 */
#include <stdlib.h>
#include <string.h>

#include "cli/core/activity/internal.h"
#include "cli/core/forms/forms.h"
#include "cli/core/output/text.h"
#include "proto/event/reflect.h"

static const char *const names[ACTION_UNKNOWN + 1] = {
	[ACTION_RECEIVED] = "received",
	[ACTION_WIPED] = "wiped",
	[ACTION_RESET] = "reset",
	[ACTION_TESTED] = "tested",
	[ACTION_REPAIRED] = "repaired",
	[ACTION_READY] = "ready",
	[ACTION_STORED] = "stored",
	[ACTION_SOLD] = "sold",
	[ACTION_GIVEN] = "given",
	[ACTION_LENT] = "lent",
	[ACTION_SENT] = "sent",
	[ACTION_RECYCLED] = "recycled",
	[ACTION_DISMANTLED] = "dismantled",
	[ACTION_DISK_REMOVED] = "disk_removed",
	[ACTION_DISK_DESTROYED] = "disk_destroyed",
	[ACTION_RETURNED] = "returned",
	[ACTION_HANDED_BACK] = "handed_back",
	[ACTION_LOST] = "lost",
	[ACTION_ARRIVED] = "arrived",
	[ACTION_SORTED] = "sorted",
	[ACTION_DESCRIBED] = "described",
	[ACTION_EDITED] = "edited",
	[ACTION_UPGRADED] = "upgraded",
	[ACTION_INSTALLED] = "installed",
	[ACTION_GRADED] = "graded",
	[ACTION_RESERVED] = "reserved",
	[ACTION_SOLD_DEAR] = "sold_dear",
	[ACTION_RENTED] = "rented",
	[ACTION_REFUSED] = "refused",
	[ACTION_NOT_COMING] = "not_coming",
	[ACTION_TAUGHT] = "taught",
	[ACTION_DISK_RECEIVED] = "disk_received",
	[ACTION_COST] = "cost",
	[ACTION_LOCKED] = "locked",
	[ACTION_UNLOCKED] = "unlocked",
	[ACTION_UNRESERVED] = "unreserved",
	[ACTION_PASSED_ON] = "passed_on",
	[ACTION_REPLACEMENT] = "replacement",
	[ACTION_DISK_CHANGED] = "disk_changed",
	[ACTION_DISK_FOUND] = "disk_found",
	[ACTION_REPLACED] = "replaced",
	[ACTION_IMPORTED] = "imported",
	[ACTION_ANSWERED] = "answered",
	[ACTION_REPORTED] = "reported",
	[ACTION_RECORDED] = "recorded",
	[ACTION_UNDO] = "undo",
	[ACTION_UNKNOWN] = "",
};

const char *activity_name(enum action_id action)
{
	return names[action];
}

enum action_id activity_parse_name(const char *name)
{
	enum action_id action = 0;
	while (action < ACTION_UNKNOWN && strcmp(names[action], name) != 0)
		action++;
	return action;
}

bool activity_is_batch(enum action_id action)
{
	return action >= ACTIONS_WITH_FORM && action < ACTION_UNDO;
}

/* --- references --- */

bool range_next(const char **references, struct range *out)
{
	const char *text = *references;
	const size_t size = strcspn(text, ",");
	const char *slash = memrchr(text, '/', size);
	char *end;
	if (!slash)
		return false;
	snprintf(out->log, sizeof out->log, "%.*s", (int)(slash + 1 - text), text);
	out->first = strtoull(slash + 1, &end, 10);
	out->last = *end == '-' ? strtoull(end + 1, NULL, 10) : out->first;
	*references += size + (text[size] == ',');
	return true;
}

bool activity_has_reference(const struct activity_entry *e, const char *reference)
{
	struct range wanted, r;
	if (!range_next(&reference, &wanted))
		return false;
	for (const char *rest = e->references; range_next(&rest, &r);) {
		if (r.first <= wanted.first && wanted.first <= r.last && !strcmp(r.log, wanted.log))
			return true;
	}
	return false;
}

uint64_t activity_count_events(const struct activity_entry *e)
{
	uint64_t count = 0;
	struct range r;
	for (const char *rest = e->references; range_next(&rest, &r);)
		count += r.last - r.first + 1;
	return count;
}

bool activity_first_reference(const struct activity_entry *e, char out[REFERENCE_MAX])
{
	const char *rest = e->references;
	struct range r;
	return range_next(&rest, &r)
	       && snprintf(out, REFERENCE_MAX, "%s%llu", r.log, (unsigned long long)r.first) > 0;
}

bool ids_contain(struct span ids, const uint8_t id[EVENT_ID_SIZE])
{
	for (size_t at = 0; at + EVENT_ID_SIZE <= ids.size; at += EVENT_ID_SIZE) {
		if (memcmp(ids.data + at, id, EVENT_ID_SIZE) == 0)
			return true;
	}
	return false;
}

/* A redaction changes the reference of an event, so its id is preferred. */
bool activity_has_event(const struct activity_entry *e, const struct life_input *event)
{
	const ProtobufCBinaryData *id = &event->event->id;
	char reference[REFERENCE_MAX];
	if (e->event_ids.size && !activity_is_batch(e->action))
		return id->len == EVENT_ID_SIZE && ids_contain(e->event_ids, id->data);
	return activity_has_reference(e, member_reference(event->author, event->epoch, event->index,
							  reference));
}

/* --- devices --- */

static const char *type_word(unsigned type)
{
	if (type == 0 || type == ACTIVITY_LOOSE_DISK)
		return type ? "disk" : "device";
	return word_of(&trac__device_type__descriptor, (int)type, false);
}

static unsigned parse_type(const char *text, size_t size)
{
	for (unsigned type = 1; type < ACTIVITY_DEVICE_TYPES; type++) {
		const char *word = type_word(type);
		if (word && strlen(word) == size && !strncmp(word, text, size))
			return type;
	}
	return 0;
}

/* A typed number may contain any character, so it extends to the end of the text. */
static void parse_devices(const char *text, struct activity_devices *out)
{
	for (size_t size; !out->number && text[size = strcspn(text, ":=")];) {
		char *end = (char *)text;
		out->number = text[size] == '=' ? text + size + 1 : NULL;
		const unsigned count = out->number ? 1
						   : (unsigned)strtoul(text + size + 1, &end, 10);
		out->of_type[parse_type(text, size)] += count;
		out->total += count;
		text = end + (*end == ' ');
	}
}

static void format_devices(const struct activity_devices *d, struct buffer *out)
{
	for (unsigned type = 0; type < ACTIVITY_DEVICE_TYPES; type++) {
		if (!d->of_type[type] || !type_word(type))
			continue;
		write_format(out, "%s%s", out->used ? " " : "", type_word(type));
		if (d->number)
			write_format(out, "=%s", d->number);
		else
			write_format(out, ":%u", d->of_type[type]);
	}
}

/* --- answers --- */

int activity_select_answers(const struct kind *k, const struct fields *event, struct fields *out,
			    struct fault *f)
{
	const char *results = fields_value(event, "results"), *last = "";
	struct form_step step;
	for (unsigned i = 0; !is_hand_back(event) && form_step_of(k->name, i, &step); i++) {
		const char *value = fields_value(event, step.field);
		if (value && !form_is_single(step.field) && strcmp(last, step.field) != 0
		    && fields_add(out, step.field, value, f) < 0)
			return -1;
		last = step.field;
	}
	return results ? fields_add(out, "results", results, f) : 0;
}

static int parse_answers(const char *text, struct fields *out, struct fault *f)
{
	char *copy = strdup(text), *rest = copy, *value;
	int rc = 0;
	while (rc == 0 && (value = strsep(&rest, "\t"))) {
		const char *name = strsep(&value, "=");
		rc = value ? fields_add(out, name, value, f) : 0;
	}
	free(copy);
	return rc;
}

/* --- whole rows --- */

const char *list_keep(struct activity *list, const void *data, size_t size)
{
	json_t *copy = json_stringn_nocheck(size ? data : "", size);
	if (!list->texts)
		list->texts = json_array();
	json_array_append_new(list->texts, copy);
	return json_string_value(copy);
}

static const char *keep_text(struct activity *list, const char *text)
{
	return text ? list_keep(list, text, strlen(text)) : "";
}

int entry_parse(struct activity *list, const struct action_row *row, struct activity_entry *out,
		struct fault *f)
{
	*out = (struct activity_entry){
		.action = activity_parse_name(row->kind),
		.seq = row->seq,
		.ms = row->ms,
		.is_pending = row->is_pending,
		.event_ids = { (const uint8_t *)list_keep(list, row->events.data, row->events.size),
			       row->events.size },
	};
	out->id = keep_text(list, row->id);
	out->worker = keep_text(list, row->worker);
	out->person = keep_text(list, row->person);
	out->hand_over = row->hand_over && *row->hand_over ? keep_text(list, row->hand_over) : NULL;
	out->subject = keep_text(list, row->subject);
	out->references = keep_text(list, row->entries);
	out->summary = out->action < ACTIONS_WITH_FORM ? "" : keep_text(list, row->answers);
	if (out->action >= ACTIONS_WITH_FORM)
		return 0;
	parse_devices(out->subject, &out->devices);
	return parse_answers(row->answers, &out->answers, f);
}

void entry_format(const struct activity_entry *e, struct buffer *subject, struct buffer *answers)
{
	if (e->action >= ACTIONS_WITH_FORM) {
		write_format(subject, "%s", e->subject);
		write_format(answers, "%s", e->summary);
		return;
	}
	format_devices(&e->devices, subject);
	for (unsigned i = 0; i < e->answers.count; i++)
		write_format(answers, "%s%s=%s", i ? "\t" : "", e->answers.at[i].name,
			     e->answers.at[i].value);
}
