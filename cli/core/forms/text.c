/* Describes values, events and defects in plain text. */
#include "cli/core/forms/text.h"

#include <stdio.h>
#include <string.h>

#include "cli/core/fields/body.h"
#include "cli/core/forms/forms.h"
#include "cli/core/output/text.h"
#include "cli/core/recording/recording.h"
#include "cli/core/wording/event_sentence.h"
#include "proto/event/reflect.h"
#include "proto/history/history.h"
#include "proto/input/value.h"
#include "proto/wire/unpack.h"

#define NO_BREAK "\xc2\xa0"

void form_append_line(struct buffer *out, const char *sentence)
{
	write_format(out, "%s\n", sentence);
}

void form_append_fault(const struct fault *f, struct buffer *out)
{
	char words[FAULT_TEXT_MAX];
	write_format(out, "%s\n", safe_sentence(lang_fault(f, words)));
}

void form_append_choice(unsigned number, const char *label, struct buffer *out)
{
	const bool is_first = !out->used || out->data[out->used - 1] == ' ';
	write_format(out, "%s%u" NO_BREAK, is_first ? "" : ", ", number);
	for (size_t size; *label; label += size + (label[size] == ' ')) {
		size = strcspn(label, " ");
		write_format(out, "%.*s%s", (int)size, label, label[size] ? NO_BREAK : "");
	}
}

void form_append_words(const ProtobufCEnumDescriptor *e, bool french, struct buffer *out)
{
	for (int v = 1; word_label(e, v, french); v++)
		form_append_choice((unsigned)v, word_label(e, v, french), out);
}

void form_append_value(const ProtobufCFieldDescriptor *d, const char *value, bool french,
		       struct buffer *out)
{
	char list[FORM_LINE_MAX + 1], *at = list, *word, text[NUMBER_TEXT];
	const char *separator = "", *unit = NULL;
	struct fault ignored;
	uint64_t n;
	bool yes;
	if (!strcmp(value, FORM_NOT_STATED)) {
		write_format(out, "%s", _("not stated"));
		return;
	}
	if (d && d->type == PROTOBUF_C_TYPE_ENUM) {
		snprintf(list, sizeof list, "%s", value);
		for (; (word = strsep(&at, ",")) != NULL; separator = ", ") {
			const int v = word_value(d->descriptor, word);
			write_format(out, "%s%s", separator,
				     v > 0 ? word_label(d->descriptor, v, french) : safe(word));
		}
		return;
	}
	if (d && !strcmp(d->name, "weight_grams")
	    && value_number(d->name, value, &n, &ignored) == 0) {
		const unsigned decimals = n % 1000 == 0 ? 0 : n % 100 == 0 ? 1 : 3;
		write_format(out, "%s" NO_BREAK "kg", ratio_text(n, 1000, decimals, french, text));
		return;
	}
	if (d && !value[strspn(value, "0123456789")])
		unit = field_unit(d->name);
	if (d && d->type == PROTOBUF_C_TYPE_BOOL && value_yes(d->name, value, &yes, &ignored) == 0)
		value = yes ? _("yes") : _("no");
	/* Amounts, sizes and numbers get their unit. Other values stay as they were typed. */
	const bool cents = d && strstr(d->name, "_cents"), bytes = d && strstr(d->name, "_bytes");
	if ((cents || bytes) && value_number(d->name, value, &n, &ignored) == 0)
		write_format(out, "%s",
			     cents ? euros_text(n, french, text) : size_text(n, french, text));
	else
		write_format(out, "%s%s%s", safe(value), unit ? NO_BREAK : "", unit ? unit : "");
}

void form_append_disk(const struct form_disk *d, bool french, struct buffer *out)
{
	char size[NUMBER_TEXT];
	write_format(out, "%s%s%s", safe(d->model), *d->model ? ", " : "",
		     d->is_unnamed ? d->name : safe(d->serial));
	if (d->capacity_bytes)
		write_format(out, ", %s", size_text(d->capacity_bytes, french, size));
	if (d->place != DISK_INSIDE)
		write_format(out, ", %s", disk_place_label(d->place));
	if (data_is_gone(d->data) || d->has_wipe)
		write_format(out, ", %s", d->is_new ? _("new") : data_state_label(d->data, french));
}

void form_append_functions(uint32_t functions, bool french, struct buffer *out)
{
	bool first = true;
	for (int v = 1; v < 32; v++) {
		const char *word = functions >> v & 1
					   ? word_label(&trac__function__descriptor, v, french)
					   : NULL;
		if (word)
			write_format(out, "%s%s", first ? "" : ", ", word);
		first = first && !word;
	}
}

void form_append_results(const char *results, bool french, struct buffer *out)
{
	char list[FORM_LINE_MAX + 1], *at = list, *one;
	uint32_t failed = 0;
	snprintf(list, sizeof list, "%s", results);
	while ((one = strsep(&at, ",")) != NULL) {
		char *colon = strchr(one, ':');
		if (!colon || !strcmp(colon, ":success"))
			continue;
		*colon = '\0';
		failed |= UINT32_C(1) << (word_value(&trac__function__descriptor, one) & 31);
	}
	write_format(out, ", %s", failed ? _("does not work: ") : _("everything works"));
	form_append_functions(failed, french, out);
}

/* Returns the first identifier of the event. It is empty for a loose disk. */
static const char *device_of(const struct fields *l)
{
	for (unsigned i = 0; i < l->count; i++) {
		if (word_value(&trac__identifier_kind__descriptor, l->at[i].name) > 0)
			return l->at[i].value;
	}
	return "";
}

static bool has_failed(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_DATA_ERASED ? !erasure_succeeded(e->data_erased)
	       : e->body_case == TRAC__EVENT__BODY_MEDIUM_DESTROYED
		       ? e->medium_destroyed->result != TRAC__OUTCOME__SUCCESS
		       : e->body_case == TRAC__EVENT__BODY_REPAIRED
				 && e->repaired->result != TRAC__OUTCOME__SUCCESS;
}

void form_append_event(const struct fields *l, bool french, struct buffer *out)
{
	const char *results = fields_value(l, "results"), *device = device_of(l);
	const char *date = fields_value(l, "date"), *lot = fields_value(l, "lot");
	const char *tag = fields_value(l, "asset_tag");
	const struct kind *k = kind_by_name(fields_value(l, "kind"));
	struct form_step step;
	struct fault ignored;
	const char *last = ""; /* each mode of sale has its own question about the price */
	unsigned told = 0;
	Trac__Event *e = form_event_open(l, NULL, NULL, &ignored);
	write_format(out, "%s%s", safe(device), *device ? ", " : "");
	/* The name of the kind would imply success, so a failure is worded as in trac show. */
	if (e && (has_failed(e) || is_hand_back(l)))
		event_sentence(e, "", french, out);
	else
		write_format(out, "%s", french ? k->label_fr : k->label);
	unpack_free(e);
	for (unsigned i = 0; !is_hand_back(l) && form_step_of(k->name, i, &step); i++) {
		const char *value = fields_value(l, step.field);
		if (!value || !strcmp(step.field, last) || !form_field(k, step.field))
			continue;
		last = step.field;
		write_format(out, "%s", told++ ? ", " : " (");
		form_append_value(form_field(k, step.field), value, french, out);
	}
	write_format(out, "%s", told ? ")" : "");
	if (results)
		form_append_results(results, french, out);
	if (tag && strcmp(tag, device) != 0)
		write_format(out, _(", sticker %s"), safe(tag));
	/* A date with a time of day was added by form_complete(), and is not shown. */
	if (date && !(strlen(date) > 10 && date[10] == 'T'))
		write_format(out, ", %s", safe(date));
	if (lot)
		write_format(out, _(", lot %s"), safe(lot));
}

void form_append_broken(const struct form *form, struct buffer *out)
{
	if (!form->known.status.broken)
		return;
	write_format(out, "%s ", _("CAREFUL: this device was found broken and not repaired:"));
	form_append_functions(form->known.status.broken, form->french, out);
	write_format(out, "\n");
}

void form_append_doubt(const struct form *form, struct buffer *out)
{
	const unsigned doubts = form->known.status.doubts;
	if (doubts) /* the lowest bit is the most serious */
		write_format(out, _("CAREFUL: the wipe of the device's disk is in doubt: %s.\n"),
			     doubt_label((enum doubt)(doubts & -doubts), form->french));
}
