/*
 * Imports one list: CSV or a workbook, with the titles that people give; or events as JSON lines.
 * The ids of events are made from what the rows say: importing the same row again, from any file
 * and in any order of columns, records nothing new.
 */
#include "cli/workshop/import/listing.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/core/inventory/inventory.h"
#include "cli/core/logs/logs.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/lines.h"
#include "cli/core/output/progress.h"
#include "cli/core/output/text.h"
#include "cli/core/recording/recording.h"
#include "cli/workshop/files/cell.h"
#include "cli/workshop/files/letters.h"
#include "cli/workshop/files/map.h"
#include "cli/workshop/import/exported.h"
#include "cli/workshop/import/listing_dates.h"
#include "proto/base/array.h"
#include "proto/event/leaves.h"
#include "proto/event/value.h"

/* --- the id of a row --- */

/* The hash is the SHA-256 of the member's name and of "field=value" for each field, sorted by name,
 * each followed by a NUL. */
static int row_hash(const char *member, const struct list *list, const struct fields *l,
		    struct hash *out, struct fault *f)
{
	struct field *by = malloc((l->count + 1) * sizeof *by);   /* its texts are borrowed */
	struct buffer b;
	for (unsigned n = 0; by && n < l->count; n++) {
		const char *name = list ? list_name(list, l->at[n].name) : l->at[n].name;
		unsigned at = n;
		for (; at > 0 && strcmp(by[at - 1].name, name) > 0; at--)
			by[at] = by[at - 1];
		by[at] = (struct field){ (char *)name, l->at[n].value };
	}
	buffer_init(&b, 8 * LINE_MAX_BYTES);
	write_format(&b, "%s", member);
	write_u8(&b, 0);
	for (unsigned n = 0; by && n < l->count; n++) {
		write_bytes(&b, by[n].name, strlen(by[n].name));
		write_u8(&b, '=');
		write_bytes(&b, by[n].value, strlen(by[n].value) + 1);
	}
	const bool failed = !by || b.failed;
	if (!failed)
		hash_bytes(b.data, b.used, out);
	free(by);
	buffer_clear(&b);
	return failed ? fault_set(f, FAULT_IO, "no memory") : 0;
}

int row_id_add(const char *member, const struct list *list, const struct fields *l,
	       struct made_id *id, struct fault *f)
{
	struct hash h;
	struct civil c;
	const char *date = fields_value(l, "date");
	if (row_hash(member, list, l, &h, f) < 0)
		return -1;
	if (date && civil_parse(date, 0, &c) == 0)
		made_id_add(id, &h, civil_to_ms(&c));
	else
		made_id_add_timeless(id, &h);
	return 0;
}

int list_row_id_add(const char *member, const struct list *list, const struct fields *l,
		    struct made_id *id, struct fault *f)
{
	const char *date = fields_value(l, "date");
	struct fields old = { 0 };
	struct civil c;
	char text[30];
	if (!date || !strchr(date, 'T') || civil_parse(date, 0, &c) < 0)
		return row_id_add(member, list, l, id, f);
	const int64_t local_ms = civil_to_ms(&c) + c.zone_minutes * INT64_C(60000);
	const int zone = clock_machine_zone(local_ms);
	if (zone == c.zone_minutes || c.zone_minutes != clock_zone_of_local(local_ms))
		return row_id_add(member, list, l, id, f);
	civil_format(local_ms - zone * INT64_C(60000), zone, text);
	const bool failed = fields_copy(&old, l, f) < 0 || fields_set(&old, "date", text, f) < 0
			    || row_id_add(member, list, &old, id, f) < 0;
	fields_clear(&old);
	return failed ? -1 : row_id_add(member, list, l, id, f);
}

/* --- however a list is written --- */

/* What comes with a text that is copied from a page. */
#define NO_BREAK "\xc2\xa0"

/* Makes one blank of each no-break space, and takes off those around the value. */
static void take_blanks(char *value)
{
	char *at = value;
	while ((at = strstr(at, NO_BREAK))) {
		*at = ' ';
		memmove(at + 1, at + 2, strlen(at + 2) + 1);
	}
	const size_t blanks = strspn(value, " ");
	size_t size = strlen(value);
	while (size > blanks && value[size - 1] == ' ')
		size--;
	memmove(value, value + blanks, size - blanks);
	value[size - blanks] = '\0';
}

/* The name of the kind that a field gives in other words, such as "Received"; NULL: none. */
static const char *other_kind(const struct field *field)
{
	const struct kind *k = strcmp(field->name, "kind") ? NULL : kind_by_name(field->value);
	return k && strcmp(k->name, field->value) ? k->name : NULL;
}

/* Whether take_off() changes nothing. */
static bool is_plain(const struct fields *l)
{
	for (unsigned k = 0; k < l->count; k++) {
		const char *value = l->at[k].value;
		if (*value == ' ' || (*value && value[strlen(value) - 1] == ' ')
		    || strstr(value, NO_BREAK) || other_kind(&l->at[k]))
			return false;
	}
	return true;
}

/* Takes off blanks around values, and writes kinds as the program does. */
static void take_off(struct fields *l)
{
	for (unsigned k = 0; k < l->count; k++) {
		take_blanks(l->at[k].value);
		const char *kind = other_kind(&l->at[k]);
		char *name = kind ? strdup(kind) : NULL;
		if (name) {
			free(l->at[k].value);
			l->at[k].value = name;
		}
	}
}

/* True for "n.c." as a maker, model or identifier. A placeholder that events know as a serial
 * number stays, because their refusal explains it. */
static bool is_unknown(const struct field *field)
{
	const char *name = field->name;
	if (!cell_is_unknown(field->value))
		return false;
	if (!strcmp(name, "serial"))
		return !ident_of(TRAC__IDENTIFIER_KIND__SERIAL, field->value, "").junk;
	return !strcmp(name, "maker") || !strcmp(name, "model") || !strcmp(name, "cpu")
	       || word_value(&trac__identifier_kind__descriptor, name) > 0;
}

/* Returns how many cells held the error of a formula, or stated that their value is not known. */
static unsigned drop_errors(struct fields *l)
{
	unsigned errors = 0;
	for (unsigned k = l->count; k-- > 0;) {
		if (!cell_is_error(l->at[k].value) && !is_unknown(&l->at[k]))
			continue;
		fields_drop_at(l, k);
		errors++;
	}
	return errors;
}

void row_make_plain(struct fields *l)
{
	take_off(l);
	drop_errors(l);
}

/* Adds the id of the row as older versions read it: the first of two columns was the model. */
static int add_loose(const struct listing *i, const struct fields *l, struct made_id *id,
		     struct fault *f)
{
	const struct list *list = &i->list;
	const size_t at = (size_t)(list->loose - list->column);
	const char *text = list_text(list, (unsigned)at);
	const bool has_type = !list->loose->passed && !strcmp(list->loose->is.field, "device_type");
	struct fields old = { 0 };
	bool is_first = true;
	for (size_t k = 0; k < at; k++)
		is_first &= strcmp(list->column[k].is.field, "model") != 0;
	int rc = is_first && *text ? fields_add(&old, "model", text, f) : 0;
	for (unsigned k = 0; rc == 0 && k < l->count; k++) {
		const char *name = l->at[k].name;
		const bool is_new = !strcmp(name, is_first ? "model" : "");
		if (!is_new && !(has_type && !strcmp(name, "device_type")))
			rc = fields_add(&old, name, l->at[k].value, f);
	}
	take_off(&old);
	if (rc == 0)
		rc = list_row_id_add(i->import->batch.id_name, NULL, &old, id, f);
	fields_clear(&old);
	return rc;
}

/* Adds the id of the row without the columns that version 1.2.0 did not read, if it has any. */
static int add_released(const struct listing *i, const struct fields *l, struct made_id *id,
			struct fault *f)
{
	struct fields old = { 0 };
	int rc = 0;
	for (const struct column *c = i->list.column; c < i->list.column + i->list.columns; c++) {
		if (c->is.how != HOW_ADDED || c->passed || rc < 0)
			continue;
		rc = old.count ? 0 : fields_copy(&old, l, f);
		fields_drop(&old, c->is.field);
		if (!fields_value(&old, "asset_tag") && i->list.donor_owns)
			fields_drop(&old, "scope");
	}
	drop_errors(&old);
	if (rc == 0 && old.count)
		rc = list_row_id_add(i->import->batch.id_name, NULL, &old, id, f);
	fields_clear(&old);
	return rc;
}

/*
 * Makes the id of a row, which is the same whether its title is "serial" or "SERIAL", and takes off
 * what makes no difference. The first release made ids of titles and cells as they stood, and later
 * ones took "Désignation" for the model: rows that they recorded keep those ids.
 */
int listing_row_id(const struct listing *i, struct fields *l, struct made_id *id, struct fault *f)
{
	const char *member = i->import->batch.id_name;
	id->count = 0;
	if ((i->list.is_renamed || !is_plain(l))
	    && list_row_id_add(member, &i->list, l, id, f) < 0)
		return -1;
	take_off(l);
	if ((i->list.loose ? add_loose : add_released)(i, l, id, f) < 0)
		return -1;
	if (list_row_id_add(member, NULL, l, id, f) < 0)
		return -1;
	/* earlier versions recorded the errors of formulas and "n.c.", too */
	const unsigned released = id->released;
	if (drop_errors(l) && list_row_id_add(member, NULL, l, id, f) < 0)
		return -1;
	id->released = released;
	const struct kind *k = listing_kind(&i->list);
	if (k && cell_rule(k, "device_type") && row_take_type(l, f) < 0)
		return -1;
	return row_take_imeis(&i->list, l, f);
}

/* --- rows that cannot be recorded wait, each with its reason and what it says --- */

/* Notes a row that is refused. l: those of its fields that are good. */
static int bad_row_take(struct listing *i, const struct fields *l, const struct fault *why,
			struct fault *f)
{
	const char *maker = fields_value(l, "maker"), *serial = fields_value(l, "serial");
	if (!i->bad++) {
		i->first = *why;
		listing_place(i, &i->first);
	}
	if (i->bad > ROWS_WAIT_MAX || (i->import->dry && !i->c->wants_result))
		return 0;
	struct bad_row *row = &i->wait[i->bad - 1];
	*row = (struct bad_row){ .line = i->list.line, .why = strdup(why->text),
				 .why_parts = strdup(why->parts), .row = fields_row(l) };
	/* "HP 5CG8123ABC", or the first value that is there */
	if (fields_value(l, "imei"))
		serial = fields_value(l, "imei");
	if (!serial && !maker && l->count)
		serial = l->at[0].value;
	snprintf(row->what, sizeof row->what, "%.40s%s%.50s", maker ? maker : "",
		 maker && serial ? " " : "", serial ? serial : "");
	hash_bytes(i->list.csv.text, i->list.csv.used, &row->hash);
	return row->why && row->why_parts && row->row ? 0 : fault_set(f, FAULT_IO, "no memory");
}

int listing_refuse_row(struct listing *i, const struct fields *l, const struct fault *why,
		       struct fault *f)
{
	listing_tell_bad(i, i->bad + 1, why);
	return bad_row_take(i, l, why, f);
}

static unsigned noted(const struct listing *i)
{
	return i->bad < ROWS_WAIT_MAX ? i->bad : ROWS_WAIT_MAX;
}

void bad_row_old_hash(const struct listing *i, const struct bad_row *row, struct hash *out)
{
	char path[PATH_MAX];
	const char *text = row->row && strcmp(row->row, "{}") ? row->row
		: realpath(i->path, path) ? path : i->path;
	hash_bytes(text, strlen(text), out);
}

static int keep(struct listing *i, struct waiting *r, const struct bad_row *row, struct fault *f)
{
	char path[PATH_MAX];
	struct waiting_item like = {
		.line = row->line, .file = realpath(i->path, path) ? path : (char *)i->path,
		.format = (char *)"list", .what = (char *)row->what, .why = row->why,
		.why_parts = row->why_parts, .row = row->row, .at_ms = clock_now_ms(),
	};
	/* a row is known by its cells and its line, so that it is listed once, however the file is
	 * called and however long it has grown. What an older version listed for the same reason
	 * keeps its key */
	bad_row_old_hash(i, row, &like.hash);
	const struct waiting_item *item = waiting_find(r, &like.hash, row->line);
	if (row->line && !(item && strstr(item->why, row->why)))
		like.hash = row->hash;
	item = waiting_add(r, &like, f);
	i->waiting += item && item->state == ITEM_WAITS;
	return item ? 0 : -1;
}

/* Puts the noted rows into the review list. */
int bad_rows_keep(struct listing *i, struct fault *f)
{
	struct waiting *r = &i->import->review;
	/* the import of a folder has opened it */
	int rc = !i->among && r->lock < 0 ? waiting_open(r, i->c->home, true, f) : 0;
	for (unsigned k = 0; rc == 0 && k < noted(i); k++)
		rc = keep(i, r, &i->wait[k], f);
	if (rc == 0 && i->bad > ROWS_WAIT_MAX) {
		struct fault all = i->first;
		fault_prefix(&all, "%u more rows were rejected. Correct the list and import it "
				   "again. The first error is",
			     i->bad - ROWS_WAIT_MAX);
		rc = keep(i, r, &(struct bad_row){ .why = all.text, .why_parts = all.parts }, f);
		i->waiting += i->bad - ROWS_WAIT_MAX - 1;
	}
	return rc == 0 ? waiting_save(r, f) : rc;
}

/* --- remarks: "Observations" may say anything, so no event has it --- */

/* Takes what the row remarks on its device, shortened to what a note takes. */
void listing_remark(struct listing *i, const struct fields *l)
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
		size = size > REMARK_MAX ? REMARK_MAX : size;
		while (cell[size] && size && ((unsigned char)cell[size] & 0xc0) == 0x80)
			size--;
		if (is.junk || !size || !text_is_clean(cell, size)
		    || !ARRAY_MORE(i->note, i->notes, i->note_room))
			continue;
		const int64_t now_ms = clock_now_ms();
		struct remark *one = &i->note[i->notes++];
		civil_format(now_ms, clock_zone(now_ms), day);
		*one = (struct remark){ .ident = strdup(is.value), .text = strndup(cell, size) };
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
	if (!kind || kind_by_name(kind) != came || !serial || !type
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

/* Whether others see a code in the place of its inventory number. */
static bool row_may_name(const struct fields *l)
{
	const char *tag = fields_value(l, "asset_tag"), *label = fields_value(l, "label");
	return (tag && !leaves_as_number(tag)) || (label && !leaves_as_number(label));
}

/* Records a row, or notes that it is bad. -1: nothing more can be recorded. */
static int take_row(struct listing *i, struct fields *l, struct fault *f)
{
	struct defaults d = { .commune = i->import->commune, .now_ms = clock_now_ms(),
			      .date_needed = true };
	struct fault why = { .code = FAULT_NONE };
	struct batch *b = &i->import->batch;
	const unsigned waiting = b->count;
	struct made_id id;
	struct buffer tried;
	if (listing_row_id(i, l, &id, f) < 0 || listing_take_sensitivity(i, l, f) < 0)
		return -1;
	if (!i->import->dry)
		listing_remark(i, l);
	if (recording_ignores_serial(l))
		fields_drop(l, "serial");
	i->named += !i->import->no_names && row_may_name(l);
	int rc = (i->import->dry ? given_id_validate(l, &why) : given_id_resolve(b, l, &d, &why))
					 < 0
				 || listing_compare(i, l, &why) < 0 || keep_disk(l, &why) < 0
				 || listing_check_device(i, l, &why) < 0
				 || announce_check(i, l, &why) < 0
				 || recording_keep_maker(l, &why) < 0 || keep_storage(l, &why) < 0
			 ? -1
			 : 0;
	/* A date that is not in the file may be another one at the next import. */
	if (d.given && !list_column(&i->list, "date"))
		d.given &= ~(unsigned)(TRAC__GIVEN__GIVEN_DAY | TRAC__GIVEN__GIVEN_TIME);
	if (rc == 0 && i->import->dry) {
		buffer_init(&tried, 2 * ENTRY_SIZE_MAX);
		rc = fields_event(l, &d, &tried, d.id, &why);
		buffer_clear(&tried);
	} else if (rc == 0) {
		rc = listing_add(i, l, &d, &id, &why);
	}
	if (rc == 0) {
		i->good++;
		i->nameless += i->import->dry && row_lacks_donor(l);
		old_rows_see(i, l);
		return listing_save_row_donor(i, l, f);
	}
	/* tracd or the connection failed, and not this row */
	if (!i->import->dry && (b->client.fd < 0 || b->count != waiting || i->lacks_notes))
		return fault_take(f, why.code, why.text, why.parts);
	fault_unprefix(&why, "line %u");
	return listing_refuse_row(i, l, &why, f);
}

static int read_rows(struct listing *i, struct fault *f)
{
	struct progress p;
	struct batch *b = &i->import->batch;
	int rc = list_again(&i->list, f);
	progress_start(&p, _("importing"), !i->among && observer_explains());
	while (rc == 0) {
		struct fields l = { 0 };
		const int got = list_next(&i->list, &l, f);
		if (got > 0 && row_is_not_reset(&i->list, &l)) {
			i->not_reset++;
		} else if (got > 0) {
			rc = take_row(i, &l, f);
		} else if (got < 0 && f->code == FAULT_INPUT) {
			const struct fault why = *f;   /* the first reading has told it */
			rc = row_take_imeis(&i->list, &l, f) < 0 ? -1
				: bad_row_take(i, &l, &why, f);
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
static void note_refused(void *ctx, unsigned line, const struct fault *why)
{
	struct listing *i = ctx;
	const unsigned last = ROWS_WAIT_MAX - 1;
	unsigned at = i->refused < last ? i->refused : last;
	if (i->refused++ > last && i->late[last].line < line)
		return;
	for (; at > 0 && i->late[at - 1].line > line; at--)
		i->late[at] = i->late[at - 1];
	i->late[at] = (struct refused_row){ line, *why };
}

/* Reads the list again for what the refused rows say: they were sent long after they were read. */
static int take_refused(struct listing *i, struct fault *f)
{
	const unsigned noted = i->refused < ROWS_WAIT_MAX ? i->refused : ROWS_WAIT_MAX;
	int rc = i->refused ? list_again(&i->list, f) : 0;
	for (unsigned n = 0; rc == 0 && n < noted;) {
		struct fields l = { 0 };
		const int got = list_next(&i->list, &l, f);
		if (got == 0 || (got < 0 && f->code != FAULT_INPUT))
			rc = -1;
		if (rc == 0 && i->list.line == i->late[n].line) {
			row_make_plain(&l);
			listing_tell_bad(i, i->bad + 1, &i->late[n].why);
			rc = row_take_imeis(&i->list, &l, f) < 0 ? -1
				: bad_row_take(i, &l, &i->late[n++].why, f);
		}
		fields_clear(&l);
	}
	i->good -= i->refused;
	i->bad += i->refused - noted;
	return rc;
}

static void clear_notes(struct listing *i)
{
	struct remarks all = { .count = i->notes, .at = i->note };
	remarks_clear(&all);
	i->note = NULL;
	i->notes = i->note_room = 0;
}

/* Stores the notes of the rows that were read so far. */
int listing_store_notes(struct listing *i, struct fault *f)
{
	if (i->notes && remarks_add(i->c->home, i->note, i->notes, f) < 0)
		return -1;
	clear_notes(i);
	return 0;
}

/* Notes are stored before their events: a row whose note cannot be kept is not recorded. */
static int prepare_send(void *ctx, struct fault *f)
{
	struct listing *i = ctx;
	if (!i->announces && !i->corrects && listing_check_alike(i, f) < 0)
		return -1;
	i->lacks_notes = listing_store_notes(i, f) < 0;
	return i->lacks_notes ? -1 : 0;
}

/* Records all rows, or only checks them with --dry-run. What is refused is noted. */
int listing_record(struct listing *i, struct fault *f)
{
	struct batch *b = &i->import->batch;
	b->listener.refused = note_refused;
	b->listener.check = prepare_send;
	b->listener.ctx = i;
	b->options.amounts_checked = true;
	b->options.refuses_second_exit = listing_kind(&i->list) && !i->import->again;
	i->next = b->result.next;
	if (!i->import->dry)
		old_rows_read(i);
	int rc = read_rows(i, f);
	if (rc == 0)
		rc = listing_store_notes(i, f);
	clear_notes(i);
	b->listener.refused = NULL;
	b->listener.check = NULL;
	b->options.amounts_checked = b->options.refuses_second_exit = false;
	return rc < 0 || take_refused(i, f) < 0 ? -1 : listing_record_details(i, f);
}

/* --date says when it was, for lists that do not. */
int listing_take_date(struct listing *i, struct fault *f)
{
	struct stat s;
	char text[30];
	const char *date = i->import->date;
	if (!date || list_column(&i->list, "date") || list_fixed(&i->list, "date"))
		return 0;
	if (strcmp(date, "mtime"))
		return fields_add(&i->list.fixed, "date", date, f);
	if (stat(i->path, &s) < 0)
		return fault_set(f, FAULT_USAGE, "--date mtime cannot be used with standard input. "
						 "Specify a date instead");
	const int64_t ms = s.st_mtime * 1000ll;
	/* The offset does not change the moment, but is part of the ids of the rows. */
	civil_format(ms, clock_machine_zone(ms), text);
	return fields_add(&i->list.fixed, "date", text, f);
}

void listing_free(struct listing *i)
{
	for (unsigned k = 0; k < noted(i); k++) {
		free(i->wait[k].why);
		free(i->wait[k].why_parts);
		free(i->wait[k].row);
	}
	json_decref(i->history);
	fields_clear(&i->donors);
	clear_notes(i);
	old_rows_clear(i);
	listing_compare_end(i);
	list_close(&i->list);
	map_clear(&i->map);
	free(i);
}

/* --- JSON lines: an invalid one is reported, and the file stays in the review list until it is
 * corrected --- */

/* More invalid lines than this are only counted. */
#define LINES_TOLD_MAX 20

struct reading {
	struct import *i;
	struct import_file *file;
	unsigned good, bad;
	json_t *linked;            /* exported_events(); NULL until the first exported event */
	struct held members;
};

static void tell_line(struct reading *r, unsigned line, const struct fault *f)
{
	char words[FAULT_TEXT_MAX];
	const struct import_caller *c = r->i->c;
	struct fault placed = *f;
	fault_prefix(&placed, "line %u", line);
	if (r->bad++ == 0)
		r->file->fault = placed;
	if (r->bad <= LINES_TOLD_MAX && !c->wants_result)
		observer_notice("%s%s%s\n", safe(r->file->path), _(": "),
			safe_sentence(lang_fault(&placed, words)));
}

static void line_refused(void *ctx, unsigned line, const struct fault *why)
{
	struct reading *r = ctx;
	r->good--;
	tell_line(r, line, why);
}

/* -1: the connection to tracd is lost, or amounts of earlier lines are in doubt. */
static int take_event(struct reading *r, const char *text, size_t size, unsigned line,
		      struct fault *f)
{
	struct defaults d = { .commune = r->i->commune, .now_ms = clock_now_ms(),
			      .date_needed = true };
	struct batch *b = &r->i->batch;
	const unsigned waiting = b->count;
	struct fields l = { 0 };
	struct made_id id = { 0 };
	struct fault bad = { 0 };
	int rc = fields_from_json(&l, text, size, &bad);
	if (rc == 0)
		rc = row_id_add(b->id_name, NULL, &l, &id, &bad) < 0
			|| given_id_resolve(b, &l, &d, &bad) < 0 ? -1
			: batch_add_made(b, &l, &d, &id, line, &bad);
	fields_clear(&l);
	r->good += rc == 0;
	if (rc == 0)
		return 0;
	/* unless an event was refused before it was sent, which leaves the batch unchanged */
	if (b->client.fd < 0 || b->count != waiting) {
		*f = bad;
		return -1;
	}
	fault_unprefix(&bad, "line %u");
	tell_line(r, line, &bad);
	return 0;
}

static int take_exported(struct reading *r, const json_t *exported, unsigned line, struct fault *f)
{
	const struct batch *b = &r->i->batch;
	const unsigned good = r->good, bad = r->bad;
	struct fault why;
	int rc = 0;
	if (!r->linked && held_open(&r->members, b->client.home, f) < 0)
		return -1;
	if (!r->linked)
		r->linked = json_object();
	json_t *events = exported_events(exported, r->members.registry, b->member, r->linked,
					 &why);
	if (!events)
		tell_line(r, line, &why);
	for (size_t k = 0; rc == 0 && r->bad == bad && k < json_array_size(events); k++) {
		char *text = json_dumps(json_array_get(events, k), JSON_COMPACT);
		rc = text ? take_event(r, text, strlen(text), line, f)
			: fault_set(f, FAULT_IO, "no memory");
		free(text);
	}
	r->good = good + (r->bad == bad);
	json_decref(events);
	return rc;
}

static int take_line(struct reading *r, const char *text, size_t size, unsigned line,
		     struct fault *f)
{
	/* PowerShell and editors of Windows begin a file with a byte order mark */
	if (line == 1 && size >= 3 && !memcmp(text, "\xef\xbb\xbf", 3)) {
		text += 3;
		size -= 3;
	}
	while (size && (text[size - 1] == '\r' || text[size - 1] == ' '))
		size--;
	if (!size || exported_is_cursor(text, size))
		return 0;
	json_t *exported = exported_parse(text, size);
	const int rc = exported ? take_exported(r, exported, line, f)
		: take_event(r, text, size, line, f);
	json_decref(exported);
	return rc;
}

static int read_lines(struct reading *r, struct fault *f)
{
	const char *set;
	FILE *in = fopen(r->file->path, "re");
	struct lines l;
	char *line;
	size_t size;
	int got;
	if (!in)
		return fault_set(f, FAULT_IO, "cannot be opened");
	/* PowerShell writes UTF-16 with ">" */
	FILE *text = letters_open(in, &set, f);
	if (text)
		rewind(text);
	int rc = text ? lines_open(&l, fileno(text), f) : -1;
	while (rc == 0 && (got = lines_next(&l, &line, &size, f)) != 0)
		rc = got < 0 ? -1 : take_line(r, line, size, l.number, f);
	if (text)
		lines_close(&l);
	if (text && text != in)
		fclose(text);
	fclose(in);
	return rc;
}

int json_lines_record(struct import *i, struct import_file *file, struct fault *f)
{
	struct reading r = { .i = i, .file = file };
	struct batch *b = &i->batch;
	struct fault later = { 0 };
	uint64_t recorded = b->result.recorded, known = b->result.known_before + b->result.repeated;
	b->listener.refused = line_refused;
	b->listener.ctx = &r;
	int rc = read_lines(&r, f);
	held_close(&r.members);
	json_decref(r.linked);
	/* record the valid lines before an invalid one */
	if (batch_send(b, &later) < 0 && rc == 0) {
		*f = later;
		rc = -1;
	}
	b->listener.refused = NULL;
	file->recorded += (unsigned)(b->result.recorded - recorded);
	file->known += (unsigned)(b->result.known_before + b->result.repeated - known);
	i->rows += r.good + r.bad;
	if (b->client.fd < 0)
		return -1;
	if (rc < 0)
		file->fault = *f;
	else if (r.bad > 1)
		fault_prefix(&file->fault, "the file has %u invalid lines. The first error is",
					   r.bad);
	if (rc == 0 && !r.bad) {
		file->state = file->recorded ? FILE_RECORDED : FILE_KNOWN;
		return 0;
	}
	fault_words(&later, FAULT_INPUT, FAULT_WORDS(
		"the file has lines that are not valid events"));
	return import_wait(i, file, 0, &later, f);
}
