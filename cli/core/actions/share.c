/* Divides a weight among devices, and a repair among its functions. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/output/text.h"
#include "proto/input/value.h"

/* A number that may be a label is a serial number if it has a maker (form_name_new()). */
static void settle_label(struct form *form, const struct fields *answers)
{
	const char *maker = fields_value(answers, "maker");
	struct fault ignored; /* an event without an identifier is refused later */
	if (!form->owner || !maker || !maker[strspn(maker, " -")]
	    || !fields_value(&form->known.ident, "label"))
		return;
	fields_clear(&form->known.ident);
	fields_add(&form->known.ident, "serial", form->typed, &ignored);
}

/* A repair of the storage has further questions. */
static void put_storage_first(struct fields *answers)
{
	struct field *first = NULL;
	for (struct field *one = answers->at; one < answers->at + answers->count; one++) {
		const int function = word_value(&trac__function__descriptor, one->value);
		if (strcmp(one->name, "operation") != 0 || function <= 0)
			continue;
		first = first ? first : one;
		if (function != TRAC__FUNCTION__STORAGE)
			continue;
		const struct field storage = *one;
		*one = *first;
		*first = storage;
	}
}

int share_fill(struct form *form, struct fields *answers, const struct form_now *now,
	       struct fields *errors)
{
	const ProtobufCEnumDescriptor *functions = &trac__function__descriptor;
	uint32_t repaired = 0;
	struct buffer list;
	struct fault ignored;
	settle_label(form, answers);
	if (form->kind->tag != TRAC__EVENT__BODY_REPAIRED)
		return form_fill(form, answers, now, errors);
	buffer_init(&list, FORM_LINE_MAX);
	put_storage_first(answers);
	/* The form checks the first function, and any answer that is not a function. */
	for (unsigned i = 0; i < answers->count;) {
		const struct field *one = &answers->at[i];
		const int is = strcmp(one->name, "operation") ? 0
							      : word_value(functions, one->value);
		const bool is_further = is > 0 && repaired;
		if (is > 0 && !(repaired >> is & 1))
			write_format(&list, "%s%s", repaired ? "," : "",
				     word_of(functions, is, false));
		repaired |= is > 0 ? UINT32_C(1) << is : 0;
		if (is_further)
			fields_drop_at(answers, i);
		else
			i++;
	}
	int rc = form_fill(form, answers, now, errors);
	if (rc == 0 && repaired)
		rc = fields_set(&form->event, "operation", text_end(&list), &ignored);
	buffer_clear(&list);
	return rc;
}

/* Sets the field to its share of the total in `whole`. The shares add up to that total. */
static int set_share(struct fields *event, const struct fields *whole, const char *field,
		     unsigned number, unsigned count, struct fault *f)
{
	const char *text = fields_value(whole, field);
	char share[NUMBER_TEXT];
	uint64_t total;
	if (!text)
		return 0;
	if (value_number(field, text, &total, f) < 0)
		return -1;
	snprintf(share, sizeof share, "%" PRIu64, total / count + (number < total % count));
	return fields_set(event, field, share, f);
}

static int plan_repairs(struct selection *a, unsigned device, const uint8_t request[EVENT_ID_SIZE],
			struct fields *event, struct fault *f)
{
	const struct form *s = &a->device[device];
	char list[FORM_LINE_MAX + 1], *rest = list;
	uint8_t id[EVENT_ID_SIZE];
	unsigned count = 1;
	snprintf(list, sizeof list, "%s", fields_value(&s->event, "operation"));
	for (const char *at = list; *at; at++)
		count += *at == ',';
	for (unsigned i = 0; i < count; i++) {
		action_event_id(s, request, i, id);
		if (fields_set(event, "operation", strsep(&rest, ","), f) < 0
		    || set_share(event, &s->event, "minutes", i, count, f) < 0
		    || plan_append(a, device, event, id, f) < 0)
			return -1;
		/* The fitted disk belongs to the first repair, which is that of the storage. */
		fields_drop(event, "installed.component");
		fields_drop(event, "installed.serial");
		if (s->removal.count)
			fields_drop(event, "part");
	}
	return 0;
}

int share_plan(struct selection *a, unsigned device, const uint8_t request[EVENT_ID_SIZE],
	       struct fault *f)
{
	const struct form *s = &a->device[device];
	struct fields event = { 0 };
	int rc = fields_copy(&event, &s->event, f);
	if (rc == 0)
		rc = set_share(&event, &s->event, "weight_grams", device, a->count, f);
	if (rc == 0)
		rc = s->kind->tag == TRAC__EVENT__BODY_REPAIRED
			     ? plan_repairs(a, device, request, &event, f)
			     : plan_append(a, device, &event, nullptr, f);
	fields_clear(&event);
	return rc;
}
