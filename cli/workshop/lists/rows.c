/* Records the rows of a list in which each row is one event. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/output/messages.h"
#include "cli/core/output/progress.h"
#include "cli/core/output/text.h"
#include "cli/workshop/files/cell.h"
#include "cli/workshop/lists/internal.h"
#include "proto/base/character.h"
#include "proto/input/value.h"

/* --- remarks: "Observations" may say anything, so no event has it --- */

/* Adds what the row remarks on its device, shortened to what a note takes. */
int row_take_remarks(const struct list *l, const struct fields *row, struct fields *out,
		     struct fault *f)
{
	char device[TEXT_MAX + 1], text[REMARK_MAX + 8];
	for (unsigned k = 0; k < l->columns; k++) {
		const struct column *c = &l->column[k];
		const char *cell = c->passed == PASSED_NOTE ? list_text(l, k) : "";
		if (!*cell || (*c->is.field && (!*c->last || cell_is_unknown(c->last))))
			continue;
		/* The value of a field needs its title to be understood: "RAM: 8". */
		if (*c->is.field)
			snprintf(text, 2 * TEXT_MAX + 3, "%s: %s", quote_text(c->title).text,
				 c->last);
		else
			snprintf(text, sizeof text, "%s", cell_is_ditto(cell) ? c->last : cell);
		const size_t size = character_boundary(text, strnlen(text, REMARK_MAX));
		text[size] = '\0';
		if (size && text_is_clean(text, size) && recording_find_device(row, device)
		    && fields_add(out, FIELD_REMARK, text, f) < 0)
			return -1;
	}
	return 0;
}

/* --- the rows are recorded; those that trac or tracd refuses are noted --- */

/* No telephone has as much memory: "128 Go" is its storage. */
#define PHONE_MEMORY_MAX (UINT64_C(32) << 30)

static int keep_storage(struct fields *l, struct fault *f)
{
	uint64_t bytes = 0;
	struct fault ignored;
	const char *size = fields_value(l, "memory_bytes"), *type = fields_value(l, "device_type");
	if (!size || !type || (strcmp(type, "smartphone") && strcmp(type, "tablet"))
	    || fields_value(l, "medium.type") || value_number("memory_bytes", size, &bytes,
							      &ignored) < 0
	    || bytes < PHONE_MEMORY_MAX)
		return 0;
	if (fields_add(l, "medium.type", "emmc", f) < 0
	    || fields_add(l, "medium.capacity_bytes", size, f) < 0)
		return -1;
	fields_drop(l, "memory_bytes");
	return 0;
}

/* A row whose type is a disk has come without a computer. What is said of its giving that only a
 * device can have, such as the year in which it was put in service, is left out. */
static int keep_disk(struct fields *l, struct fault *f)
{
	const struct kind *came = kind_by_name("received"), *k = kind_by_name("medium_received");
	const char *kind = fields_value(l, "kind"), *type = fields_value(l, "device_type");
	const char *serial = fields_value(l, "serial"), *model = fields_value(l, "model");
	const int is = type ? word_value(&trac__medium_type__descriptor, type) : 0;
	/* "other" is also a type of device. */
	if (!kind || kind_by_name(kind) != came || !serial || !type
	    || word_value(&trac__device_type__descriptor, type) > 0
	    || (is <= 0 && word_value(&trac__component__descriptor, type) != TRAC__COMPONENT__DISK))
		return 0;
	type = is > 0 ? word_of(&trac__medium_type__descriptor, is, false) : "other";
	if (fields_set(l, "medium.serial", serial, f) < 0
	    || fields_set(l, "medium.type", type, f) < 0
	    || (model && fields_set(l, "medium.model", model, f) < 0)
	    || fields_set(l, "kind", k->name, f) < 0)
		return -1;
	fields_drop(l, "serial");
	fields_drop(l, "maker");
	for (unsigned n = l->count; n-- > 0;) {
		const char *name = l->at[n].name;
		if (protobuf_c_message_descriptor_get_field_by_name(kind_body_type(came), name)
		    && !protobuf_c_message_descriptor_get_field_by_name(kind_body_type(k), name))
			fields_drop_at(l, n);
	}
	return 0;
}

static int announce_check(const struct list_plan *i, const struct fields *l, struct fault *f)
{
	bool is_named = !i->reading.announces;
	for (unsigned k = 0; !is_named && k < l->count; k++) {
		const int kind = word_value(&trac__identifier_kind__descriptor, l->at[k].name);
		is_named = kind > 0 && !ident_is_of_part((Trac__IdentifierKind)kind);
	}
	if (is_named)
		return 0;
	for (unsigned k = 0; k < i->list.columns; k++) {
		if (i->list.column[k].passed == PASSED_SCOPE)
			return fault_set(f, FAULT_INPUT, MESSAGE_TAG_WITHOUT_DONOR);
	}
	return fault_set(f, FAULT_INPUT, "the row does not identify a device. Add its serial "
					 "number");
}

static int clean_row(struct list_plan *i, struct fields *l, struct fault *f)
{
	if (recording_ignores_serial(l))
		fields_drop(l, "serial");
	return known_compare_row(i, l, f) < 0 || keep_disk(l, f) < 0
	       || known_check_device(i, l, f) < 0 || announce_check(i, l, f) < 0
	       || recording_keep_maker(l, f) < 0 || keep_storage(l, f) < 0 ? -1 : 0;
}

/* If all rows have one kind, their cells are the fields of its events. */
static int add_row(struct list_plan *i, struct fields *l, const struct made_id *id, struct fault *f)
{
	struct action a = { FROM_EVENT, .line = i->list.line, .made = *id, .needs_date = true,
			    .has_assumed_date = !list_column(&i->list, "date") };
	int rc = list_fixed(&i->list, "kind") ? fields_copy(&a.fields, l, f)
					      : actions_read_row(i, l, &a, f);
	const bool implies_success = a.type && form_is_wipe(a.kind)
				     && !fields_value(&a.fields, "result");
	if (rc == 0 && (implies_success || row_states_wipe(&a.fields)))
		rc = event_take_noon(&a.fields, f);
	if (rc == 0)
		rc = known_add_row(i, &a, f);
	action_clear(&a);
	return rc;
}

/* Records a row, or notes that it is bad. -1: nothing more can be recorded. */
static int take_row(struct list_plan *i, struct fields *l, struct fault *f)
{
	struct batch *b = i->batch;
	struct made_id id;
	struct fault why;
	if (batch_reserve(b, 2 * ACTION_EVENTS_MAX, f) < 0 || row_make_id(i, l, &id, f) < 0
	    || row_take_sensitivity(i, l, f) < 0 || row_take_remarks(&i->list, l, l, f) < 0)
		return -1;
	if (clean_row(i, l, &why) == 0 && add_row(i, l, &id, &why) == 0) {
		i->count.good++;
		old_rows_see(i, l);
		return donors_note_row(i, l, f);
	}
	/* tracd or the connection failed, and not this row */
	if (!b->is_offline && (b->client.fd < 0 || b->result.stopped_at)) {
		*f = why;
		return -1;
	}
	reject_show(i, i->count.bad + 1, i->list.line, &why);
	reject_row(i, l, &why);
	return 0;
}

static int read_rows(struct list_plan *i, struct fault *f)
{
	struct progress p;
	struct batch *b = i->batch;
	int rc = list_again(&i->list, f);
	progress_start(&p, _("importing"), !i->request->name_in_folder && observer_explains());
	while (rc == 0) {
		struct fields l = { 0 };
		const int got = list_next(&i->list, &l, f);
		if (got > 0 && row_is_not_reset(&i->list, &l)) {
			i->count.not_reset++;
		} else if (got > 0) {
			rc = take_row(i, &l, f);
		} else if (got < 0 && f->code == FAULT_INPUT) {
			const struct fault why = *f;   /* the first reading has told it */
			rc = (types_has_unknown_word(i) && row_take_type(i, &l, f) < 0)
					     || lists_take_imeis(&i->list, &l, f) < 0
					     || row_take_remarks(&i->list, &l, &l, f) < 0
				     ? -1
				     : 0;
			if (rc == 0)
				reject_row(i, &l, &why);
		} else {
			rc = got < 0 ? -1 : 1;
		}
		fields_clear(&l);
		progress_update(&p, i->list.csv.bytes, i->list.source.size, i->list.rows);
	}
	/* the rows before a failure are good */
	struct fault later = { .code = FAULT_NONE };
	if (batch_send(b, &later) < 0 && rc >= 0)
		rc = fault_take(f, later.code, later.text, later.parts);
	progress_end(&p);
	return rc < 0 ? -1 : 0;
}

/* --- rows that are refused when they are sent --- */

/* Keeps the first ones, in the order of their lines. */
static bool note_refused(void *ctx, const struct fault *why)
{
	struct list_plan *i = ctx;
	const unsigned line = why->about.line;
	const unsigned last = ROWS_WAIT_MAX - 1;
	unsigned at = i->reject.refused < last ? i->reject.refused : last;
	if (i->reject.refused++ > last && i->reject.late[last].line < line)
		return true;
	for (; at > 0 && i->reject.late[at - 1].line > line; at--)
		i->reject.late[at] = i->reject.late[at - 1];
	i->reject.late[at] = (struct refused_row){ line, *why };
	return true;
}

/* Reads the list again for what the refused rows say: they were sent long after they were read. */
static int take_refused(struct list_plan *i, struct fault *f)
{
	const unsigned noted = i->reject.refused < ROWS_WAIT_MAX ? i->reject.refused
								 : ROWS_WAIT_MAX;
	int rc = i->reject.refused ? list_again(&i->list, f) : 0;
	for (unsigned n = 0; rc == 0 && n < noted;) {
		struct fields l = { 0 };
		const int got = list_next(&i->list, &l, f);
		if (got == 0 || (got < 0 && f->code != FAULT_INPUT))
			rc = -1;
		if (rc == 0 && i->list.line == i->reject.late[n].line) {
			row_make_plain(&l);
			reject_show(i, i->count.bad + 1, i->list.line, &i->reject.late[n].why);
			rc = lists_take_imeis(&i->list, &l, f) < 0 ? -1
				: row_take_remarks(&i->list, &l, &l, f);
			if (rc == 0)
				reject_row(i, &l, &i->reject.late[n++].why);
		}
		fields_clear(&l);
	}
	i->count.good -= i->reject.refused;
	i->count.bad += i->reject.refused - noted;
	return rc;
}

static int check_waiting(void *ctx, struct fault *f)
{
	struct list_plan *i = ctx;
	return i->reading.announces || i->reading.corrects ? 0 : known_check_alike(i, f);
}

int rows_record(struct list_plan *i, struct fault *f)
{
	struct batch *b = i->batch;
	const struct batch_listener outer = b->listener;
	b->listener.refused = note_refused;
	b->listener.check = check_waiting;
	b->listener.acknowledged = donors_see_event;
	b->listener.ctx = i;
	b->result.stopped_at = 0;
	b->options.keeps_order = true;
	if (i->option.again)
		b->options.confirmed |= WARNING_BIT(WARNING_ALREADY_HERE);
	i->known.next = b->result.next;
	old_rows_read(i);
	const int rc = known_announce(i, f) < 0 ? -1 : read_rows(i, f);
	b->listener = outer;
	b->options.keeps_order = false;
	if (donors_store_seen(i, rc < 0 ? &(struct fault){ 0 } : f) < 0 || rc < 0)
		return -1;
	return take_refused(i, f) < 0 ? -1 : record_details(i, f);
}
