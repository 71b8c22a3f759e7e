/* A row that repeats the arrival of a device in stock adds what that arrival lacks. */
#include <ctype.h>
#include <string.h>

#include "cli/core/contacts/contacts.h"
#include "cli/core/corrections/corrections.h"
#include "cli/core/fields/body.h"
#include "cli/core/output/clock.h"
#include "cli/workshop/lists/internal.h"
#include "proto/event/id.h"
#include "proto/event/keys.h"
#include "proto/event/reflect.h"
#include "proto/wire/unpack.h"

static int read_sensitivity(const struct fields *row)
{
	return word_value(&trac__sensitivity__descriptor, fields_text(row, "sensitivity"));
}

/* The name of a donor cannot be compared with its code. */
static bool has_other_donor(const struct fields *row, const Trac__Event *arrival)
{
	const char *stated = fields_value(row, "donor"), *recorded = event_donor(arrival);
	char number[SIRET_SIZE + 2];
	if (!stated || !recorded)
		return false;
	if (*donor_read_number(stated, number))
		return !is_same_donor(number, recorded);
	return isdigit((unsigned char)*recorded);
}

/* A sensitivity is only ever raised. A row that was recorded itself adds nothing else, because
 * somebody may have removed it since. */
static int find_additions(const struct fields *row, const Trac__Event *arrival, bool is_recorded,
			  struct fields *out, struct fault *f)
{
	struct fields has = {};
	const int sensitivity = read_sensitivity(row);
	int rc = body_fields(arrival, &has, f);
	if (rc == 0 && sensitivity > 0 && sensitivity > (int)event_sensitivity(arrival))
		rc = fields_add(out, "sensitivity", fields_value(row, "sensitivity"), f);
	for (unsigned i = 0; rc == 0 && !is_recorded && i < row->count; i++) {
		const struct field *one = &row->at[i];
		const bool is_lacking = !strcmp(one->name, "lot")
						? !arrival->lot
						: protobuf_c_message_descriptor_get_field_by_name(
							  &trac__received__descriptor, one->name)
							  && !fields_value(&has, one->name);
		if (is_lacking && strcmp(one->name, "sensitivity") != 0)
			rc = fields_add(out, one->name, one->value, f);
	}
	fields_clear(&has);
	return rc;
}

/* Sets *out to the line of the event that the row has recorded, or to NULL. */
static int find_own(struct batch *b, struct action *a, const struct view *v,
		    const struct life_line **out, struct fault *f)
{
	if (made_id_ask(&b->client, &a->made, a->id, f) < 0)
		return -1;
	*out = known_event(&v->lives, a->id);
	return 0;
}

/* The copy takes over the shelf and the notes of the arrival, which must therefore be stored. */
static int edit(struct list_plan *i, const struct life_input *arrival, const struct fields *changes,
		struct fault *f)
{
	struct copies copies = { i->batch, .line = i->list.line };
	const bool is_unsent = arrival->index >= INDEX_PENDING;
	Trac__Event *original = event_copy(arrival->event, f);
	random_event_id(clock_now_ms(), copies.edit);
	const bool is_edited =
		original
		&& (is_unsent ? batch_send(i->batch, f) : batch_cite(i->batch, arrival, f)) == 0
		&& copies_add(&copies, original, &(struct amendment){ .changes = changes }, f) == 0;
	unpack_free(original);
	i->count.completed += is_edited;
	return is_edited ? 1 : -1;
}

/* Returns 1 if it has edited the arrival, 0 if the row has nothing new, or -1. `is_doubtful` is set
 * if the row states something that the arrival cannot take. */
static int complete(struct list_plan *i, struct action *a, const struct life_input *arrival,
		    const struct view *v, bool *is_doubtful, struct fault *f)
{
	const Trac__Event *e = arrival->event;
	const struct life_line *own = nullptr;
	struct fields changes = {};
	if (e->body_case != TRAC__EVENT__BODY_RECEIVED) {
		*is_doubtful = read_sensitivity(&a->fields) > (int)event_sensitivity(e)
			       || (fields_value(&a->fields, "donor") && !event_donor(e));
		return 0;
	}
	*is_doubtful = has_other_donor(&a->fields, e);
	int rc = find_additions(&a->fields, e, false, &changes, f);
	if (rc == 0 && changes.count && !*is_doubtful)
		rc = find_own(i->batch, a, v, &own, f);
	if (rc == 0 && own) {
		fields_clear(&changes);
		if (own->input == arrival || event_id_is_copy(e->id.data, a->id))
			rc = find_additions(&a->fields, e, true, &changes, f);
	}
	if (rc == 0 && changes.count && !*is_doubtful)
		rc = edit(i, arrival, &changes, f);
	fields_clear(&changes);
	return rc;
}

int arrival_repeat(struct list_plan *i, struct action *a, const struct life_input *arrival,
		   bool is_same_day, const struct view *v, struct fault *f)
{
	bool is_doubtful;
	/* A reception completes a collection. */
	if (arrival->event->body_case == TRAC__EVENT__BODY_COLLECTED)
		return 0;
	const int rc = complete(i, a, arrival, v, &is_doubtful, f);
	if (rc || is_doubtful)
		return rc;
	if (!is_same_day) {
		i->count.here++;
		return 1;
	}
	/* With the id of that event, the row counts as recorded before. */
	if (arrival->index < INDEX_PENDING
	    && arrival->event->body_case == TRAC__EVENT__BODY_RECEIVED) {
		memcpy(a->id, arrival->event->id.data, EVENT_ID_SIZE);
		a->made.count = 0;
	}
	return 0;
}
