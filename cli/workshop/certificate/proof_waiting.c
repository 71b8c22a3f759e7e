/* What the node holds, but has not recorded. A certificate that ignored it could count fewer
 * devices than the donor announced, or count one as erased that is not. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/fields/fields.h"
#include "cli/core/output/lang.h"
#include "cli/core/recording/recording.h"
#include "cli/core/review/review.h"
#include "cli/workshop/certificate/proof_work.h"
#include "cli/workshop/import/import.h"

/* Whether the date, if the row has one that is well formed, is in another year. */
static bool is_other_year(const char *date, unsigned year)
{
	return date && strspn(date, "0123456789") == 4 && strtoul(date, NULL, 10) != year;
}

static bool is_of_certificate(const struct proof_work *w, const struct fields *row)
{
	const struct donor_choice *choice = &w->choice.choice;
	const char *serial = fields_value(row, "serial"), *donor = fields_value(row, "donor");
	const char *retired = fields_value(row, "retired_on");
	const char *owner = w->proof.choice.donor ? w->proof.choice.donor : w->proof.only_donor;
	if (!donor && !fields_value(row, "donor_type"))
		return false;
	if (choice->lot)
		return lot_is(fields_value(row, "lot"), choice->lot)
		       && (!donor || !owner || is_same_donor(donor, owner));
	if (choice->device_count || choice->receipt)
		return serial && is_same_donor(donor, w->proof.only_donor)
		       && donor_list(w->proof.lives, serial, NULL) > 0;
	return is_same_donor(donor, choice->donor)
	       && !is_other_year(retired ? retired : fields_value(row, "date"), choice->year);
}

/* The value, if a line of the certificate can have it; else "". */
static const char *printable(const struct fields *row, const char *name)
{
	const char *value = fields_value(row, name);
	return value && strlen(value) <= TEXT_MAX && text_is_clean(value, strlen(value)) ? value
											 : "";
}

/* Appends "5CG8123ABC (INV-21)", or the line number of a row that has neither. */
static void add_name(struct proof_work *w, const struct fields *row, unsigned line)
{
	const char *serial = printable(row, "serial"), *number = printable(row, "asset_tag");
	const size_t used = strlen(w->waiting_names), room = sizeof w->waiting_names - used;
	const char *comma = used ? ", " : "";
	char *end = w->waiting_names + used;
	if (w->frame.waiting == PROOF_NAMES_MAX)
		snprintf(end, room, ", ...");
	else if (*serial && *number)
		snprintf(end, room, "%s%s (%s)", comma, serial, number);
	else if (*serial || *number)
		snprintf(end, room, "%s%s%s", comma, serial, number);
	else
		snprintf(end, room, _("%sline %u"), comma, line);
}

/* The row may be the return or the failed wipe that makes the device's erasure void. */
static int check_erased(const struct proof_work *w, const json_t *waiting, struct fault *f)
{
	for (unsigned i = 0; json_object_size(waiting) && i < w->proof.count; i++) {
		const struct donor_device *d = &w->proof.device[i];
		const struct life *l = &w->proof.lives->life[d->life];
		for (unsigned k = 0; d->clean && d->has_disk && k < l->ident_count; k++) {
			if (json_object_get(waiting, l->ident[k].value))
				return fault_set(
					f, FAULT_INPUT,
					"%s cannot be certified as erased while a row about "
					"it waits. Accept or dismiss that row first: run "
					"trac review",
					l->ident[k].value);
		}
	}
	return 0;
}

int proof_record_inbox(const struct proof_work *w, struct fault *f)
{
	struct inbox in;
	unsigned urgent = 0;
	const int rc = inbox_load(&in, w->home, f);
	for (unsigned i = 0; i < in.bench_count; i++)
		urgent += in.bench[i].urgent;
	inbox_clear(&in);
	if (rc < 0 || !urgent)
		return rc;
	const struct import_caller caller = { w->home, .wants_result = true };
	if (inbox_record_failures(&caller, f) == 0)
		return 0;
	return fault_prefix(f,
			    "no certificate is made while the inbox has a failed wipe that is not "
			    "recorded");
}

int proof_find_waiting(struct proof_work *w, struct fault *f)
{
	struct waiting list;
	json_t *devices = json_object();
	int rc = waiting_open_pending(&list, w->home, f);
	w->frame.waiting_names = w->waiting_names;
	for (unsigned i = 0; rc == 0 && i < list.count; i++) {
		const struct waiting_item *item = &list.item[i];
		struct fields row = { 0 };
		struct fault ignored;
		if (!strcmp(item->format, "list"))
			backlog_add_item_keys(item->row, NULL, devices);
		if (item->row && fields_from_json(&row, item->row, strlen(item->row), &ignored) == 0
		    && is_of_certificate(w, &row)) {
			if (w->frame.waiting <= PROOF_NAMES_MAX)
				add_name(w, &row, item->line);
			w->frame.waiting++;
		}
		fields_clear(&row);
	}
	waiting_close(&list);
	if (rc == 0)
		rc = check_erased(w, devices, f);
	json_decref(devices);
	return rc;
}
