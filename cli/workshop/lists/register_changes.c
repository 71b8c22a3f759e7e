/*
 * Finds the cells of a row that have changed since the last import. The private database keeps a
 * short keyed hash of each, because a cell may be a name. A field without a column keeps its hash,
 * and so never counts as changed.
 */
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/json.h"
#include "cli/core/output/text.h"
#include "cli/core/parties/parties.h"
#include "cli/workshop/lists/register.h"
#include "proto/event/id.h"
#include "proto/event/keys.h"
#include "proto/tree/digest.h"
#include "proto/wire/unpack.h"
#include "store/private/imported_lists.h"

#define WIPES (((1u << LIST_DISKS_MAX) - 1) << ROW_WIPE)
#define EXITS (1u << ROW_EXIT | 1u << ROW_SECOND_EXIT)
#define ARRIVAL (1u << ROW_ARRIVAL)
#define DESCRIPTION (1u << ROW_DESCRIPTION)
#define ALL_STEPS ((1u << ROW_STEPS) - 1)

/* The positions in this table are stored, so only add to its end. */
static const struct tracked {
	const char *field;
	unsigned steps;
	const char *column; /* another column that gives the field, or NULL */
	bool is_of_row;     /* It is no field that an edit of the event can change. */
} tracked[] = {
	{ "date", .steps = ALL_STEPS },
	{ "kind", EXITS | WIPES, .is_of_row = true },
	{ "mode", .steps = EXITS },
	{ "nature", .steps = EXITS },
	{ "result", .steps = WIPES },
	{ "medium", .steps = WIPES | DESCRIPTION },
	{ "no_medium", .steps = DESCRIPTION },
	{ "donor", ARRIVAL, .column = "donor_name" },
	{ "donor_type", ARRIVAL, .column = "donor_name" },
	{ "device_type", ARRIVAL | DESCRIPTION, .column = "model" },
	{ "model", .steps = ARRIVAL },
	{ "lot", .steps = ARRIVAL },
	{ "agreement", .steps = ARRIVAL },
	{ "origin_commune", .steps = ARRIVAL },
	{ "in_service_on", .steps = ARRIVAL },
	{ "retired_on", .steps = ARRIVAL },
	{ "sensitivity", .steps = ARRIVAL },
	{ "acquired", .steps = ARRIVAL },
	{ "cpu", .steps = DESCRIPTION },
	{ "memory_bytes", .steps = DESCRIPTION },
	{ "year", .steps = DESCRIPTION },
	{ "weight_grams", .steps = DESCRIPTION },
	{ "technique", .steps = WIPES },
	{ "tool", .steps = WIPES },
	{ "verification", .steps = WIPES },
	{ "verification_result", .steps = WIPES },
	{ "price_cents", EXITS, .column = "price" },
	{ "person", EXITS, .column = "recipient" },
	{ "recipient", EXITS, .column = "person" },
	{ "public", .steps = EXITS },
	{ "recipient_type", .steps = EXITS },
	{ "department", .steps = EXITS },
	{ "priority_district", .steps = EXITS },
	{ "prescriber", .steps = EXITS },
	{ "warranty_months", .steps = EXITS },
	{ "waste_code", .steps = EXITS },
	{ "maker", ARRIVAL, .is_of_row = true },
	{ "serial", ARRIVAL, "imei", .is_of_row = true },
	{ "asset_tag", ARRIVAL, "label", .is_of_row = true },
	{ "shelf", ARRIVAL, .is_of_row = true },
	{ "note", ARRIVAL, .is_of_row = true },
	{ "grade", ARRIVAL, .is_of_row = true },
	{ "system", ARRIVAL, .is_of_row = true },
};
#define TRACKED (sizeof tracked / sizeof *tracked)
static_assert(TRACKED <= OWN_FAMILY, "a bit for each field");
enum { DATE, KIND, MODE, NATURE, RESULT, DISKS, DISKLESS, DONOR, DONOR_TYPE, DEVICE_TYPE };

/* --- the columns of the list --- */

static bool has_date_column(const struct list *l, unsigned step)
{
	char name[FIELD_NAME_SIZE];
	snprintf(name, sizeof name, "wiped%.0u_on", step > ROW_WIPE ? step - ROW_WIPE + 1 : 0);
	if (step < ROW_WIPE)
		return list_has(l, "arrived_on") || list_has(l, "date");
	if (step < ROW_EXIT)
		return list_has(l, step == ROW_DECLARATION ? "refurbished_on" : name);
	if (step == ROW_RETURN)
		return list_has(l, "returned_on");
	return list_has(l, "left_on") || list_has(l, "sold_on") || list_has(l, "given_on")
	       || list_has(l, "lent_on") || list_has(l, "recycled_on");
}

static bool has_passed(const struct list *l, enum passed why)
{
	for (unsigned i = 0; i < l->columns; i++) {
		if (l->column[i].passed == why)
			return true;
	}
	return false;
}

static bool has_column(const struct list *l, unsigned step, unsigned field)
{
	const struct tracked *t = &tracked[field];
	if (field == DATE)
		return has_date_column(l, step);
	if (field <= RESULT)
		return true; /* The row decides whether it states a result. */
	if (field == DISKS)
		return list_has(l, "medium") || has_passed(l, PASSED_DISK);
	if (field == DISKLESS)
		return list_has(l, "wipe_result");
	if (field == DONOR_TYPE && !list_column(l, t->field))
		return has_column(l, step, DONOR);
	if (field == DONOR && list_has(l, "donor_number"))
		return true;
	return list_has(l, t->field) || (t->column && list_has(l, t->column))
	       || (!strcmp(t->field, "note") && has_passed(l, PASSED_NOTE));
}

static bool may_withdraw_exit(const struct register_import *r, const struct row_plan *p,
			      const struct life_line *recorded)
{
	const struct list *l = &r->plan->list;
	const Trac__Event *e = recorded ? recorded->input->event : NULL;
	const bool is_hand_over = e && e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE;
	/* The name of a sheet is a status too. */
	if (list_has(l, "status") || fields_value(&p->row->cells, "status")
	    || list_has(l, "left_on") || list_has(l, "sold_on"))
		return true;
	if (list_has(l, "recycled_on")
	    && (!e || e->body_case == TRAC__EVENT__BODY_WEEE_HANDED_OVER))
		return true;
	if (e && !is_hand_over)
		return false;
	return list_has(l, "recipient") || list_has(l, "person")
	       || (list_has(l, "lent_on") && (!e || line_is_loan(recorded)))
	       || (list_has(l, "given_on")
		   && (!e || parties_read_mode(r->home, e) == TRAC__MODE__DONATION));
}

/* A success that lacks only the column of its date is not taken back. */
static bool may_withdraw_wipe(const struct register_import *r, const struct row_plan *p,
			      unsigned disk)
{
	char name[FIELD_NAME_SIZE];
	snprintf(name, sizeof name, "wipe%.0u_result", disk ? disk + 1 : 0);
	const char *result = row_wipe(r, &p->row->cells, disk).result;
	return has_date_column(&r->plan->list, ROW_WIPE + disk)
	       || (list_has(&r->plan->list, name)
		   && strcmp(register_meaning(r, "wipe_result", result), "success") != 0);
}

bool changes_may_withdraw(const struct register_import *r, const struct row_plan *p, unsigned step,
			  const struct life_line *recorded)
{
	const struct list *l = &r->plan->list;
	if (p->row->continues && step < ROW_EXIT)
		return false;
	if (step == ROW_DESCRIPTION)
		return (r->cells.stated[step] & ~(UINT64_C(1) << DEVICE_TYPE)) >> DISKS;
	if (1u << step & WIPES)
		return may_withdraw_wipe(r, p, step - ROW_WIPE);
	/* Without a column of returns, the status states that a loan has ended. */
	if (step == ROW_RETURN && recorded && line_is_estimated(recorded) && list_has(l, "status"))
		return true;
	if (step == ROW_SECOND_EXIT && !has_date_column(l, ROW_RETURN))
		return false;
	return 1u << step & EXITS ? may_withdraw_exit(r, p, recorded) : has_date_column(l, step);
}

int changes_open(struct register_import *r, struct fault *f)
{
	static const char purpose[] = "tracd cells of a list";
	struct made_id made = { 0 };
	struct hash h;
	for (unsigned step = 0; step < ROW_STEPS; step++) {
		for (unsigned i = 0; i < TRACKED; i++) {
			if (tracked[i].steps & 1u << step && has_column(&r->plan->list, step, i))
				r->cells.stated[step] |= UINT64_C(1) << i;
		}
	}
	/* Only this node can compute such an id, and no event gets this one. */
	hash_bytes(purpose, sizeof purpose, &h);
	made_id_add_timeless(&made, &h);
	return made_id_ask(&r->batch->client, &made, r->cells.secret, f);
}

/* --- the hashes of a row --- */

static bool is_placeholder(const struct row_step *s, unsigned field)
{
	return s->unstated && !strcmp(s->unstated, tracked[field].field);
}

/* Appends the fields of a step's event that make up a tracked one. A default is included. */
static int select_fields(const struct row_plan *p, unsigned step, unsigned field,
			 struct fields *out, struct fault *f)
{
	static const char *const parts[] = { "medium.type", "medium.serial",
					     "medium.capacity_bytes" };
	const struct fields *event = &p->step[step].event;
	const char *name = tracked[field].field, *value = fields_value(event, name);
	int rc = 0;
	if (field == DISKS) {
		for (size_t i = 0; rc == 0 && i < sizeof parts / sizeof *parts; i++)
			rc = fields_add(out, parts[i], "", f);
		for (const struct field *one = event->at; rc == 0 && one < event->at + event->count;
		     one++)
			rc = strncmp(one->name, "medium.", strlen("medium.")) != 0
				     ? 0
				     : fields_add(out, one->name, one->value, f);
		return rc;
	}
	if (!value && !strcmp(name, "price_cents") && fields_value(event, "price"))
		return fields_add(out, "price", fields_value(event, "price"), f);
	if (field == DATE
	    && fields_say(out, f, FIELD_ESTIMATED, fields_value(event, FIELD_ESTIMATED), NULL) < 0)
		return -1;
	return fields_add(out, name, value && !is_placeholder(&p->step[step], field) ? value : "",
			  f);
}

static void write_value(struct buffer *text, const char *value)
{
	if (value && *value)
		write_bytes(text, value, strlen(value) + 1);
}

/* Writes what the cells state about a field. The default for an empty cell is no statement. */
static void write_stated(const struct register_import *r, const struct row_plan *p, unsigned step,
			 unsigned field, struct buffer *text)
{
	const struct tracked *t = &tracked[field];
	const struct fields *cells = &p->row->cells, *event = &p->step[step].event;
	const char *second = t->column ? fields_value(cells, t->column) : NULL;
	if (field == DONOR) {
		/* The number that the workshop has learnt since is no change of a cell. */
		write_value(text, row_donor(cells));
		write_value(text, fields_value(cells, "donor_number"));
		write_value(text, register_mapped_number(r, row_donor(cells)));
	} else if (field == DISKS) {
		for (const struct field *one = event->at; one < event->at + event->count; one++)
			write_value(text, strncmp(one->name, "medium.", strlen("medium.")) != 0
							  || !strcmp(one->value, "other")
						  ? NULL
						  : one->value);
	} else if (!strcmp(t->field, "note")) {
		for (unsigned i = 0; i < p->row->notes.count; i++)
			write_value(text, p->row->notes.at[i].value);
	} else if (t->is_of_row && field != KIND) {
		write_value(text, fields_value(cells, t->field));
		write_value(text, second);
	} else if (field <= DONOR_TYPE || second || fields_value(cells, t->field)) {
		write_value(text, fields_value(event, t->field));
		write_value(text,
			    !strcmp(t->field, "price_cents") ? fields_value(event, "price") : NULL);
		write_value(text, field > KIND
					  ? NULL
					  : fields_value(event, field == DATE ? FIELD_ESTIMATED
									      : FIELD_ENCRYPTED));
	}
}

static bool is_stated(const struct register_import *r, const struct row_plan *p, unsigned step,
		      unsigned field)
{
	if (!(r->cells.stated[step] >> field & 1) || (field == DEVICE_TYPE && p->row->lacks_type))
		return false;
	if (!p->step[step].event.count || (p->row->continues && step == ROW_ARRIVAL))
		return changes_may_withdraw(r, p, step, NULL);
	if (field != RESULT || !row_wipe(r, &p->row->cells, step - ROW_WIPE).is_implied)
		return true;
	/* A date alone replaces a stated result only if that date is new. */
	return p->earlier.of[step][RESULT] && p->hashes.of[step][DATE] != p->earlier.of[step][DATE];
}

static void hash_row(const struct register_import *r, struct row_plan *p)
{
	struct buffer text = { .max = CSV_ROW_MAX * 2 };
	struct hash h;
	p->hashes = p->earlier;
	for (unsigned step = 0; step < ROW_STEPS; step++) {
		for (unsigned i = 0; (p->has_earlier || p->step[step].event.count) && i < TRACKED;
		     i++) {
			if (!is_stated(r, p, step, i))
				continue;
			buffer_reset(&text);
			write_bytes(&text, r->cells.secret, sizeof r->cells.secret);
			if (p->step[step].event.count)
				write_stated(r, p, step, i, &text);
			p->hashes.of[step][i] = 0;
			if (text.used == sizeof r->cells.secret)
				continue;
			hash_bytes(text.data, text.used, &h);
			p->hashes.of[step][i] = get_u32(h.b) | 1;
		}
	}
	buffer_clear(&text);
}

/* --- stored hashes: for each, a letter for the step, one for the field, and eight digits --- */

#define ENTRY_SIZE 10
#define NAME_SIZE (1 + 2 * (size_t)(COPY_ID_HEAD + COPY_ID_TAIL))

/* All versions of an arrival share these bytes. */
static const char *row_key(const uint8_t *arrival, char out[NAME_SIZE])
{
	hex_write(out, arrival, COPY_ID_HEAD);
	hex_write(out + 2 * (size_t)COPY_ID_HEAD, arrival + EVENT_ID_SIZE - COPY_ID_TAIL,
		  COPY_ID_TAIL);
	return out;
}

int changes_read(struct register_import *r, struct row_plan *p, const uint8_t *arrival,
		 struct fault *f)
{
	char name[NAME_SIZE], digits[9] = "";
	struct buffer text = { .max = (size_t)ROW_STEPS * TRACKED_MAX * ENTRY_SIZE };
	p->earlier = (struct row_hashes){ 0 };
	const int rc = arrival ? imported_row_get(r->db, row_key(arrival, name), &text, f) : 0;
	for (size_t at = 0; rc > 0 && at + ENTRY_SIZE <= text.used; at += ENTRY_SIZE) {
		const unsigned step = text.data[at] - (unsigned)'a',
			       field = text.data[at + 1] - (unsigned)'0';
		memcpy(digits, text.data + at + 2, 8);
		if (step < ROW_STEPS && field < TRACKED_MAX)
			p->earlier.of[step][field] = (uint32_t)strtoul(digits, NULL, 16);
	}
	buffer_clear(&text);
	p->has_earlier = rc > 0;
	hash_row(r, p);
	return rc < 0 ? -1 : 0;
}

bool changes_exist(struct register_import *r, const uint8_t *id)
{
	char name[NAME_SIZE];
	struct buffer text = { .max = (size_t)ROW_STEPS * TRACKED_MAX * ENTRY_SIZE };
	/* changes_read() reports a failure of the database. */
	const int rc = imported_row_get(r->db, row_key(id, name), &text, &(struct fault){ 0 });
	buffer_clear(&text);
	return rc > 0;
}

void changes_queue(struct register_import *r, const struct row_plan *p)
{
	char name[NAME_SIZE], entry[ENTRY_SIZE + 1];
	uint8_t bytes[4];
	if (p->is_undone || !memcmp(&p->hashes, &p->earlier, sizeof p->hashes))
		return;
	write_value(&r->cells.unsaved, row_key(p->row->arrival, name));
	for (unsigned step = 0; step < ROW_STEPS; step++) {
		for (unsigned i = 0; i < TRACKED_MAX; i++) {
			if (!p->hashes.of[step][i])
				continue;
			entry[0] = (char)('a' + step);
			entry[1] = (char)('0' + i);
			put_u32(bytes, p->hashes.of[step][i]);
			hex_write(entry + 2, bytes, sizeof bytes);
			write_bytes(&r->cells.unsaved, entry, ENTRY_SIZE);
		}
	}
	write_u8(&r->cells.unsaved, 0);
}

void changes_forget(struct register_import *r, const struct register_row *row)
{
	struct buffer *all = &r->cells.unsaved;
	char name[NAME_SIZE];
	row_key(row->arrival, name);
	for (size_t at = 0, size; at < all->used; at += size) {
		char *entry = (char *)all->data + at;
		size = strlen(entry) + 1;
		size += strlen(entry + size) + 1;
		if (strcmp(entry, name) != 0)
			continue;
		all->used -= size;
		memmove(entry, entry + size, all->used - at);
		return;
	}
}

int changes_store(struct register_import *r, struct fault *f)
{
	const char *name = (const char *)r->cells.unsaved.data;
	int rc = buffer_check(&r->cells.unsaved, FAULT_WORDS("the list"), f);
	for (size_t left = r->cells.unsaved.used; rc == 0 && left > 0;) {
		const char *value = name + strlen(name) + 1, *next = value + strlen(value) + 1;
		rc = imported_row_set(r->db, name, value, f);
		left -= (size_t)(next - name);
		name = next;
	}
	buffer_reset(&r->cells.unsaved);
	return rc;
}

/* --- edits --- */

static unsigned find_tracked(const char *field)
{
	unsigned i = 0;
	while (strcmp(tracked[i].field, field) != 0)
		i++;
	return i;
}

bool changes_has(const struct row_plan *p, unsigned step, const char *field)
{
	const unsigned i = find_tracked(field);
	return p->hashes.of[step][i] != p->earlier.of[step][i];
}

bool changes_had(const struct row_plan *p, unsigned step, const char *field)
{
	return p->earlier.of[step][find_tracked(field)];
}

bool changes_has_detail(const struct row_plan *p, unsigned step)
{
	return memcmp(&p->hashes.of[step][KIND], &p->earlier.of[step][KIND],
		      (TRACKED - KIND) * sizeof(uint32_t))
	       != 0;
}

/* An estimate follows the dates from which it was made, although it has no column. */
static bool has_new_estimate(const struct row_plan *p, unsigned step,
			     const struct life_line *current)
{
	bool has_new_date = false;
	for (unsigned k = 0; k < ROW_STEPS; k++)
		has_new_date |= changes_has(p, k, "date");
	return has_new_date && !p->step[step].stated.from && line_is_estimated(current);
}

/* Returns true if the event's kind has the field. */
static bool is_editable(const struct row_plan *p, unsigned step, unsigned field)
{
	const struct kind *k = kind_by_name(fields_value(&p->step[step].event, "kind"));
	return !tracked[field].is_of_row
	       && (is_field_of_all(tracked[field].field)
		   || protobuf_c_message_descriptor_get_field_by_name(kind_body_type(k),
								      tracked[field].field));
}

/* Returns true if the name that an event had in this field was erased. */
static bool is_erased(struct register_import *r, const Trac__Event *e, const char *field)
{
	const char *donor = strcmp(field, "donor") != 0 ? NULL : event_donor(e);
	if (donor)
		return people_code_size(donor) && !people_find(&r->batch->people, donor);
	return !strcmp(field, "person") && parties_recipient_label(e) && !parties_recipient_name(e);
}

/* Appends the stated fields in which the row differs from the event that an import has recorded. */
static int compare_with(struct register_import *r, const struct row_plan *p, unsigned step,
			const Trac__Event *first, struct fields *out, struct fault *f)
{
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < TRACKED; i++) {
		struct fields one = { 0 };
		if (!is_stated(r, p, step, i) || !is_editable(p, step, i)
		    || is_placeholder(&p->step[step], i) || is_erased(r, first, tracked[i].field))
			continue;
		json_t *differences = json_array();
		rc = select_fields(p, step, i, &one, f);
		/* A field may be valid only together with another one, which has then changed
		 * too. */
		Trac__Event *e = rc < 0 ? NULL
					: copies_preview(r->batch, first, &one, false, differences,
							 &(struct fault){ 0 });
		if (rc == 0 && (!e || json_array_size(differences)))
			rc = fields_copy(out, &one, f);
		unpack_free(e);
		json_decref(differences);
		fields_clear(&one);
	}
	return rc;
}

static int collect_changes(struct register_import *r, struct row_plan *p, unsigned step,
			   const struct life_line *current, const struct life_line *first,
			   struct fault *f)
{
	struct fields *out = &p->step[step].changes;
	Trac__Event *whole = NULL;
	int rc = 0;
	if (first) {
		rc = copies_read_whole(r->home, first->input->event, &whole, f) < 0
			     ? -1
			     : compare_with(r, p, step, whole ? whole : first->input->event, out,
					    f);
		unpack_free(whole);
		return rc;
	}
	const bool has_new_mode = p->hashes.of[step][MODE] != p->earlier.of[step][MODE];
	for (unsigned i = 0; rc == 0 && i < TRACKED; i++) {
		/* A sale needs its price, and a donor needs its type. */
		const bool is_needed = (has_new_mode && !strcmp(tracked[i].field, "price_cents"))
				       || (i == DATE && has_new_estimate(p, step, current))
				       || (i == DONOR_TYPE && step == ROW_ARRIVAL
					   && changes_has(p, step, "donor"));
		if ((is_needed || p->hashes.of[step][i] != p->earlier.of[step][i])
		    && is_editable(p, step, i))
			rc = select_fields(p, step, i, out, f);
	}
	return rc;
}

/* Applies the changes of a step to its event, and drops them if nothing differs. */
static int try_changes(struct register_import *r, struct row_step *s,
		       const struct life_line *current, struct fault *f)
{
	Trac__Event *whole = NULL;
	if (!s->changes.count)
		return 0;
	s->differences = json_array();
	if (copies_read_whole(r->home, current->input->event, &whole, f) == 0)
		s->edited = copies_preview(r->batch, whole ? whole : current->input->event,
					   &s->changes, r->plan->request->french, s->differences,
					   f);
	unpack_free(whole);
	if (s->edited && json_array_size(s->differences))
		s->old = current;
	else
		fields_clear(&s->changes);
	return s->edited ? 0 : -1;
}

int changes_find_edit(struct register_import *r, struct row_plan *p, unsigned step,
		      const struct life_line *current, const struct life_line *first,
		      struct fault *f)
{
	return collect_changes(r, p, step, current, first, f) < 0
		       ? -1
		       : try_changes(r, &p->step[step], current, f);
}

int changes_follow_edit(struct register_import *r, struct row_plan *p, const struct life_line *edit,
			struct fault *f)
{
	if (!edit || !p->has_earlier)
		return 0;
	const Trac__Identified *named = edit->input->event->identified;
	const char *type = fields_value(&p->row->cells, "device_type"),
		   *model = fields_value(&p->row->cells, "model");
	const bool has_new_model = (named->brand || named->model)
				   && changes_has(p, ROW_ARRIVAL, "model");
	if (changes_has(p, ROW_ARRIVAL, "device_type")
	    && fields_add(&p->naming.changes, "device_type", type ? type : "", f) < 0)
		return -1;
	if (has_new_model && fields_add(&p->naming.changes, "model", model ? model : "", f) < 0)
		return -1;
	return try_changes(r, &p->naming, edit, f);
}
