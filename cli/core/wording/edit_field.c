/* The table of these fields. */
#include "cli/core/wording/edit_field.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/day.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/device_type.h"
#include "proto/event/reflect.h"
#include "proto/facts/facts.h"

#define GIBIBYTE (UINT64_C(1) << 30)

/* A field that edits a fact has the label and the words of that fact. */
static const struct {
	const char *name, *label, *fact;
} field_row[EDIT_FIELDS] = {
	[EDIT_IMEI] = { "imei", .label = "IMEI" },
	[EDIT_SERIAL] = { "serial", .label = N_("Serial no.") },
	[EDIT_BRAND] = { "brand", .label = N_("Maker") },
	[EDIT_MODEL] = { "model", .fact = "model" },
	[EDIT_TYPE] = { "device_type", .fact = "type" },
	[EDIT_CPU] = { "cpu", .fact = "cpu" },
	[EDIT_MEMORY] = { "memory_bytes", .fact = "memory_bytes" },
	[EDIT_YEAR] = { "year", .label = N_("In service since") },
	[EDIT_AGREEMENT] = { "agreement", .label = N_("Agreement") },
	[EDIT_SENSITIVITY] = { "sensitivity", .label = N_("Sensitivity") },
	[EDIT_DONOR] = { "donor", .label = N_("Donor") },
	[EDIT_DONOR_TYPE] = { "donor_type", .fact = "donor_type" },
	[EDIT_LOT] = { "lot", .fact = "lot" },
	[EDIT_DUE] = { "due", .label = N_("Due back") },
	[EDIT_DISKS] = { "disks", .label = N_("Disks on arrival") },
};

const char *edit_name(enum edit_field field)
{
	return field_row[field].name;
}

const char *edit_label(enum edit_field field)
{
	const char *fact = field_row[field].fact;
	return _(fact ? device_fact_named(fact)->label : field_row[field].label);
}

const ProtobufCEnumDescriptor *edit_words(enum edit_field field)
{
	if (field_row[field].fact)
		return device_fact_named(field_row[field].fact)->words;
	return field == EDIT_SENSITIVITY ? &trac__sensitivity__descriptor : NULL;
}

const char *edit_disks_label(const char *value)
{
	static const char *const label[] = { N_("without a disk"), N_("one disk"),
					     N_("two disks") };
	if (*value < '0' || *value > '9')
		return _("not known");
	return *value <= '2' && !value[1] ? _(label[*value - '0']) : value;
}

void edit_write_value(enum edit_field field, const char *value, bool french, struct buffer *out)
{
	char size[NUMBER_TEXT], day[TIME_TEXT];
	if (field == EDIT_TYPE)
		value = device_type_name(value);
	else if (field == EDIT_MEMORY)
		value = size_text(strtoull(value, NULL, 10), french, size);
	else if (field == EDIT_DISKS)
		value = edit_disks_label(value);
	else if (field == EDIT_DUE)
		value = day_format(value, day);
	else if (edit_words(field) && word_value(edit_words(field), value) > 0)
		value = word_label(edit_words(field), word_value(edit_words(field), value), french);
	write_format(out, "%s", value);
}

void edit_write_typed(enum edit_field field, const char *value, bool french, struct buffer *out)
{
	const uint64_t bytes = field == EDIT_MEMORY ? strtoull(value, NULL, 10) : 0;
	if (!bytes)
		write_format(out, "%s", value);
	else if (bytes % GIBIBYTE == 0)
		write_format(out, "%" PRIu64, bytes / GIBIBYTE);
	else
		edit_write_value(field, value, french, out);
}

/* Writes "medium.serial" as "disk: serial number". */
static void write_event_field(const char *name, bool french, struct buffer *out)
{
	char outer[TEXT_MAX + 1];
	const char *dot = strchr(name, '.');
	snprintf(outer, sizeof outer, "%.*s", (int)strcspn(name, "."), name);
	write_format(out, " · %s", field_label(outer, french));
	/* The members of the disk that state which entry it is have no label. */
	if (dot && field_label(dot + 1, true) != dot + 1)
		write_format(out, "%s%s", _(": "), field_label(dot + 1, french));
}

void edit_write_answer(const char *name, const char *value, bool french, struct buffer *out)
{
	const char *arrow = strstr(value, EDIT_BECOMES);
	char before[TEXT_MAX + 1];
	enum edit_field field = 0;
	while (field < EDIT_FIELDS && strcmp(edit_name(field), name) != 0)
		field++;
	if (!strcmp(name, EDIT_EVENT_FIELD))
		write_event_field(value, french, out);
	if (!strcmp(name, EDIT_MOVED))
		write_format(out, _(" · event moved: %s"), value);
	if (field == EDIT_FIELDS)
		return;
	write_format(out, " · %s%s", edit_label(field), _(": "));
	if (arrow) {
		snprintf(before, sizeof before, "%.*s", (int)(arrow - value), value);
		edit_write_value(field, before, french, out);
		write_format(out, EDIT_BECOMES);
	}
	edit_write_value(field, arrow ? arrow + strlen(EDIT_BECOMES) : value, french, out);
}
