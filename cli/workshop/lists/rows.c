/* Records the rows of a list in which each row is one event. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/messages.h"
#include "cli/core/output/progress.h"
#include "cli/core/output/text.h"
#include "cli/workshop/files/cell.h"
#include "cli/workshop/lists/internal.h"
#include "proto/base/array.h"
#include "proto/base/character.h"
#include "proto/input/value.h"

/* --- remarks: "Observations" may say anything, so no event has it --- */

/* Takes what the row remarks on its device, shortened to what a note takes. */
void notes_collect(struct list_plan *i, const struct fields *l)
{
	static const char *const names[] = { "serial", "imei", "label", "asset_tag" };
	struct ident is = { .junk = true };
	char day[30], titled[2 * TEXT_MAX + 3];
	for (unsigned k = 0; k < i->list.columns; k++) {
		const struct column *c = &i->list.column[k];
		const char *cell = list_text(&i->list, k);
		if (c->passed != PASSED_NOTE || !*cell)
			continue;
		/* The value of a field needs its title to be understood: "RAM: 8". */
		if (*c->is.field && (!*c->last || cell_is_unknown(c->last)))
			continue;
		snprintf(titled, sizeof titled, "%s: %s", quote_text(c->title).text, c->last);
		cell = *c->is.field ? titled : cell_is_ditto(cell) ? c->last : cell;
		size_t size = strlen(cell), n = 0;
		/* the identifier by which the device is found again */
		for (; is.junk && n < sizeof names / sizeof *names; n++) {
			const char *value = fields_value(l, names[n]);
			if (value && !cell_is_unknown(value))
				is = ident_of((Trac__IdentifierKind)word_value(
					&trac__identifier_kind__descriptor, names[n]), value, "");
		}
		size = character_boundary(cell, size > REMARK_MAX ? REMARK_MAX : size);
		if (is.junk || !size || !text_is_clean(cell, size))
			continue;
		ARRAY_MORE(i->notes.at, i->notes.count, i->notes.room);
		const int64_t now_ms = clock_now_ms();
		struct remark *one = &i->notes.at[i->notes.count++];
		civil_format(now_ms, clock_zone(now_ms), day);
		*one = (struct remark){ .ident = strdup(is.value), .text = strndup(cell, size),
					.is_imported = true };
		memcpy(one->day, day, sizeof one->day - 1);
	}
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

/* Records a row, or notes that it is bad. -1: nothing more can be recorded. */
static int take_row(struct list_plan *i, struct fields *l, struct fault *f)
{
	struct defaults d = { .commune = i->commune,
			      .now_ms = clock_now_ms(),
			      .date_needed = true,
			      .needs_details = !list_fixed(&i->list, "kind") };
	struct fault why = { .code = FAULT_NONE };
	struct batch *b = i->batch;
	struct made_id id;
	struct buffer tried;
	if (b->queue && batch_reserve(b, 2 * PLANNED_COUNT, f) < 0)
		return -1;
	const unsigned waiting = b->count;
	if (row_make_id(i, l, &id, f) < 0 || row_take_sensitivity(i, l, f) < 0)
		return -1;
	if (!i->request->is_dry_run)
		notes_collect(i, l);
	if (recording_ignores_serial(l))
		fields_drop(l, "serial");
	int rc = (i->request->is_dry_run ? given_id_validate(l, &why)
					 : given_id_resolve(b, l, &d, &why))
					 < 0
				 || known_compare_row(i, l, &why) < 0 || keep_disk(l, &why) < 0
				 || known_check_device(i, l, &why) < 0
				 || announce_check(i, l, &why) < 0
				 || recording_keep_maker(l, &why) < 0 || keep_storage(l, &why) < 0
				 || (row_states_wipe(l) && event_take_noon(l, &why) < 0)
			 ? -1
			 : 0;
	/* A date that is not in the file may be another one at the next import. */
	if (d.given && !list_column(&i->list, "date"))
		d.given &= ~(unsigned)(TRAC__GIVEN__GIVEN_DAY | TRAC__GIVEN__GIVEN_TIME);
	const bool may_be_action = rc == 0 && d.needs_details && fields_value(l, "date");
	if (rc == 0 && i->request->is_dry_run) {
		buffer_init(&tried, 2 * ENTRY_SIZE_MAX);
		rc = fields_event(l, &d, &tried, d.id, &why);
		buffer_clear(&tried);
	} else if (rc == 0) {
		rc = known_add_row(i, l, &d, &id, &why);
	}
	if (rc < 0 && may_be_action && why.code == FAULT_INPUT
	    && !recording_is_complete(i->commune, l)
	    && (i->request->is_dry_run ? i->request->connect(i->request->context, f) == 0
				       : b->client.fd >= 0)) {
		actions_mark_result(&i->list, l);
		rc = actions_add_row(i, l, &d, &id, &why);
	}
	if (rc == 0) {
		i->count.good++;
		i->count.nameless += i->request->is_dry_run && row_lacks_donor(l);
		old_rows_see(i, l);
		return donors_store_row(i, l, f);
	}
	/* tracd or the connection failed, and not this row */
	if (!i->request->is_dry_run && (b->client.fd < 0 || b->count != waiting || i->lacks_notes))
		return fault_take(f, why.code, why.text, why.parts);
	fault_unprefix(&why, "line %u");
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
static bool note_refused(void *ctx, unsigned line, const struct fault *why)
{
	struct list_plan *i = ctx;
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
			rc = lists_take_imeis(&i->list, &l, f) < 0 ? -1 : 0;
			if (rc == 0)
				reject_row(i, &l, &i->reject.late[n++].why);
		}
		fields_clear(&l);
	}
	i->count.good -= i->reject.refused;
	i->count.bad += i->reject.refused - noted;
	return rc;
}

/* Stores the notes of the rows that were read so far. */
int notes_store(struct list_plan *i, struct fault *f)
{
	if (i->notes.count && remarks_add(i->request->home, i->notes.at, i->notes.count, f) < 0)
		return -1;
	remarks_clear(&i->notes);
	i->notes = (struct remarks){ 0 };
	return 0;
}

/* Notes are stored before their events: a row whose note cannot be kept is not recorded. */
static int prepare_send(void *ctx, struct fault *f)
{
	struct list_plan *i = ctx;
	if (!i->reading.announces && !i->reading.corrects && known_check_alike(i, f) < 0)
		return -1;
	i->lacks_notes = notes_store(i, f) < 0;
	return i->lacks_notes ? -1 : 0;
}

int rows_record(struct list_plan *i, struct fault *f)
{
	struct batch *b = i->batch;
	b->listener.refused = note_refused;
	b->listener.check = prepare_send;
	b->listener.ctx = i;
	if (i->option.again)
		b->options.confirmed |= WARNING_BIT(WARNING_ALREADY_HERE);
	i->known.next = b->result.next;
	if (!i->request->is_dry_run)
		old_rows_read(i);
	int rc = known_announce(i, f) < 0 ? -1 : read_rows(i, f);
	if (rc == 0)
		rc = notes_store(i, f);
	b->listener.refused = NULL;
	b->listener.check = NULL;
	return rc < 0 || take_refused(i, f) < 0 ? -1 : record_details(i, f);
}
