/* Turns each row of a list into a request, or into the action "passed_on". */
#include "cli/requests/request_import.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/output/clock.h"
#include "cli/output/json.h"
#include "cli/output/text.h"
#include "proto/event/check.h"
#include "proto/event/name.h"

#define KEY_SIZE_MAX (2 * NAME_FOLDED_SIZE + 100)

/* What became of a row. A refusal is -1 with a fault. */
enum { ROW_REPEATED, ROW_RECORDED, ROW_UNDATED };

static const char *value_of(const struct fields *row, const char *name)
{
	const char *value = fields_value(row, name);
	return value ? value : "";
}

/* Returns how often the key has occurred in the list so far. */
static json_int_t count_key(json_t *seen, const char *key)
{
	const json_int_t count = json_integer_value(json_object_get(seen, key)) + 1;
	json_object_set_new_nocheck(seen, key, json_integer(count));
	return count;
}

/* --- requests --- */

/* A list that is sent again, with more rows or in another format, must give the same keys. Equal
 * rows are separate requests, and are numbered. */
static int add_request(struct recording *r, const struct fields *row, json_t *seen, struct fault *f)
{
	char person[NAME_FOLDED_SIZE], prescriber[NAME_FOLDED_SIZE], day[TIME_TEXT] = "";
	char key[KEY_SIZE_MAX], code[REQUEST_CODE_SIZE];
	struct request request;
	if (request_read(r, row, &request, f) < 0
	    || (*value_of(row, "date") && act_day_read(value_of(row, "date"), day, f) < 0))
		return -1;
	if (!*request.text[REQUEST_PERSON] && !*request.text[REQUEST_REFERENCE])
		return fault_set(f, FAULT_INPUT,
				 "the row has neither a name nor a reference. Add one");
	name_sort_key(request.text[REQUEST_PERSON], person);
	name_fold(request.text[REQUEST_PRESCRIBER], prescriber);
	const int size = snprintf(key, sizeof key, "%s\t%s\t%d\t%s\t", person, prescriber,
				  request.first.device_type, day);
	snprintf(key + size, sizeof key - (size_t)size, "%lld", count_key(seen, key));
	const int is_new = request_add(r, row, key, code, f);
	return is_new < 0 ? -1 : is_new && count_key(seen, code) == 1 ? ROW_RECORDED : ROW_REPEATED;
}

/* --- hand-overs --- */

static int make_answers(const struct act *a, const struct act_kind *k, const struct fields *row,
			struct fields *out, struct fault *f)
{
	static const char *const name[][2] = {
		{ "person", ACT_PERSON },
		{ "public", "public" },
		{ "date", ACT_DAY },
		{ "commune", ACT_HOUSEHOLD_COMMUNE },
		{ ACT_DISTRICT, ACT_DISTRICT },
		{ ACT_CHARTER, ACT_CHARTER },
		{ ACT_PRESCRIBER, ACT_PRESCRIBER },
	};
	for (size_t i = 0; i < sizeof name / sizeof *name; i++) {
		const char *value = fields_value(row, name[i][0]);
		if (value && fields_add(out, name[i][1], value, f) < 0)
			return -1;
	}
	if (act_request_propose(a, k, out, f) < 0)
		return -1;
	if (fields_value(out, "public"))
		return 0;
	/* "Not known" would keep the device out of the indicators for good. */
	return fault_set(f, FAULT_INPUT,
			 "this device has no request, so its target group is unknown. Add a column "
			 "named Public");
}

static int record_hand_over(const struct request_import *im, struct act *a,
			    const struct fields *row, struct fault *f)
{
	struct fields answers = { 0 };
	struct act_said said = { .kind = act_kind_named("passed_on"),
				 .answers = &answers,
				 .who = im->who };
	struct buffer sentence;
	buffer_init(&sentence, FORM_TEXT_MAX);
	random_event_id(clock_now_ms(), said.id);
	int rc = make_answers(a, said.kind, row, &answers, f);
	if (rc == 0)
		rc = im->is_dry_run ? act_preview(a, &said, &sentence, f) : act_record(a, &said, f);
	if (rc < 0 && a->errors.count)
		fault_set(f, FAULT_INPUT, "%s", a->errors.at->value);
	buffer_clear(&sentence);
	fields_clear(&answers);
	return rc < 0 ? -1 : ROW_RECORDED;
}

static int pass_on(const struct request_import *im, const struct fields *row, json_t *seen,
		   struct fault *f)
{
	char *serial = (char *)value_of(row, "serial");
	struct act a;
	if (!*serial)
		return fault_set(f, FAULT_INPUT, "the row has no serial number. Add it");
	if (!*value_of(row, "date"))
		return ROW_UNDATED;
	int rc = act_open(&a, &im->by, &serial, 1, f);
	const struct form_known *known = rc == 0 ? &a.device->known : NULL;
	if (known && act_is_with_partner(known) && count_key(seen, a.device->query) == 1)
		rc = record_hand_over(im, &a, row, f);
	else if (known && known->state == STATE_DISTRIBUTED)
		rc = ROW_REPEATED;
	else if (known)
		rc = fault_set(f, FAULT_INPUT,
			       "no partner has a device \"%s\". Check its serial number",
			       quote_text(serial).text);
	act_close(&a);
	return rc;
}

/* --- the list --- */

static int add_defaults(const struct fields *defaults, struct fields *row, struct fault *f)
{
	for (unsigned i = 0; i < defaults->count; i++) {
		const struct field *one = &defaults->at[i];
		if (*one->value && !fields_value(row, one->name)
		    && fields_add(row, one->name, one->value, f) < 0)
			return -1;
	}
	return 0;
}

static int import_row(struct request_import *im, struct recording *r, struct request_row *row,
		      json_t *seen, struct fault *f)
{
	char reason[FAULT_TEXT_MAX];
	int result = -1;
	if (!row->problem && add_defaults(im->defaults, &row->fields, f) == 0)
		result = im->sheet.has_devices ? pass_on(im, &row->fields, seen, f)
					       : add_request(r, &row->fields, seen, f);
	im->recorded += result == ROW_RECORDED;
	im->repeated += result == ROW_REPEATED;
	im->undated += result == ROW_UNDATED;
	if (result >= 0)
		return 0;
	if (!row->problem && f->code != FAULT_INPUT && f->code != FAULT_USAGE)
		return fault_prefix(f, "line %u", row->line);
	json_array_append_new(im->refused,
			      json_pack("{s:i, s:o}", "line", (int)row->line, "reason",
					json_path(row->problem ? _(row->problem)
							       : lang_fault(f, reason))));
	return 0;
}

int request_import_run(struct request_import *im, const char *path, struct fault *f)
{
	const struct recording_options options = { .is_dry_run = im->is_dry_run };
	im->refused = json_array();
	if (request_sheet_read(path, &im->sheet, f) < 0)
		return -1;
	if (im->sheet.has_devices && !im->sheet.has_dates)
		return fault_set(
			f, FAULT_INPUT,
			"the list has serial numbers but no dates. Add a column named Date, "
			"with the day on which each household received its device");
	struct recording *r = calloc(1, sizeof *r);
	if (!r)
		return fault_set(f, FAULT_IO, "no memory");
	json_t *seen = json_object();
	int rc = recording_open(r, im->by.home, &options, f);
	for (unsigned i = 0; rc == 0 && i < im->sheet.count; i++)
		rc = import_row(im, r, &im->sheet.row[i], seen, f);
	recording_close(r);
	json_decref(seen);
	free(r);
	return rc;
}

void request_import_describe(const struct request_import *im, struct buffer *out)
{
	const struct fields *ignored = &im->sheet.ignored;
	if (im->sheet.has_devices)
		write_format(out,
			     im->is_dry_run ? _("Hand-overs to households to record: %u.\n")
					    : _("Hand-overs to households recorded: %u.\n"),
			     im->recorded);
	else
		write_format(out,
			     im->is_dry_run ? _("Requests to record: %u.\n")
					    : _("Requests recorded: %u.\n"),
			     im->recorded);
	if (im->repeated)
		write_format(out, _("Rows that were recorded earlier: %u.\n"), im->repeated);
	if (im->undated)
		write_format(out,
			     _("Rows without a date, whose device stays with the partner: %u.\n"),
			     im->undated);
	for (unsigned i = 0; i < ignored->count; i++)
		write_format(out, "%s%s%s", i ? ", " : _("Columns that are not read: "),
			     safe(ignored->at[i].name), i + 1 < ignored->count ? "" : ".\n");
}

void request_import_clear(struct request_import *im)
{
	request_sheet_clear(&im->sheet);
	json_decref(im->refused);
}
