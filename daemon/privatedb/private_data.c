/* Stores the placement, the notes and the household's commune that come with a new event, and keeps
 * placements in step with later events. */
#include <stdio.h>
#include <string.h>

#include "daemon/privatedb/internal.h"
#include "proto/event/keys.h"
#include "proto/redaction/name.h"
#include "proto/redaction/recipient.h"
#include "proto/wire/unpack.h"
#include "store/private/notes.h"
#include "store/private/placements.h"
#include "store/private/requests.h"

static bool is_text(const char *text, size_t longest)
{
	return text && strlen(text) <= longest && text_is_clean(text, strlen(text));
}

static bool copy_text(char *out, size_t size, const char *text)
{
	return is_text(text, size - 1) && snprintf(out, size, "%s", text) >= 0;
}

static int refuse(struct fault *f)
{
	return fault_set(f, FAULT_INPUT, "the private data of the event are not valid");
}

static int store_placement(struct private_db *db, const uint8_t event[EVENT_ID_SIZE],
			   const Trac__Placement *sent, struct fault *f)
{
	struct placement p;
	if (!copy_text(p.device, sizeof p.device, sent->device)
	    || !copy_text(p.shelf, sizeof p.shelf, sent->shelf)
	    || !copy_text(p.due, sizeof p.due, sent->due)
	    || !copy_text(p.reserved_for, sizeof p.reserved_for, sent->reserved_for))
		return refuse(f);
	return placements_add(db, event, &p, f);
}

static int store_note(struct private_db *db, const Trac__DeviceNote *sent, struct fault *f)
{
	if (!is_text(sent->day, sizeof "2027-01-15" - 1) || !is_text(sent->device, TEXT_MAX)
	    || !is_text(sent->text, NOTE_TEXT_MAX))
		return refuse(f);
	const struct note_row row = { 0, sent->day, sent->device, sent->text };
	return sent->is_imported ? notes_import(db, row, f) : notes_add(db, &row, f);
}

int private_data_store(struct private_db *db, const uint8_t event[EVENT_ID_SIZE],
		       const Trac__PrivateData *data, struct fault *f)
{
	const char *commune = data->household_commune;
	if (data->placement && store_placement(db, event, data->placement, f) < 0)
		return -1;
	for (size_t i = 0; i < data->n_note; i++) {
		if (store_note(db, data->note[i], f) < 0)
			return -1;
	}
	if (!commune)
		return 0;
	return is_text(commune, TEXT_MAX) ? requests_set_commune(db, event, commune, f) : refuse(f);
}

int privatedb_add_data(struct privatedb *self, const Trac__PrivateData *data, struct fault *f)
{
	struct buffer packed = { .max = ENTRY_SIZE_MAX };
	if (!data->placement && !data->n_note && !data->household_commune)
		return 0;
	struct private_db *db = privatedb_write(self, f);
	if (!db || private_data_store(db, self->event.id, data, f) < 0)
		return -1;
	pack(data, &packed);
	const int rc = unsaved_stage_secret(self, TAG_PRIVATE_DATA, &packed, f);
	buffer_clear(&packed);
	return rc;
}

int privatedb_import_notes(struct privatedb *self, const Trac__PrivateData *data, struct fault *f)
{
	for (size_t i = 0; i < data->n_note; i++) {
		if (!data->note[i]->is_imported)
			continue;
		struct private_db *db = privatedb_write(self, f);
		if (!db || store_note(db, data->note[i], f) < 0)
			return -1;
	}
	return 0;
}

/* A correction needs the database only if it changes a placement. A replacement without a placement
 * of its own leaves that of its target in force. */
int placements_follow_correction(struct privatedb *self, const Trac__Event *correction,
				 struct fault *f)
{
	const Trac__Corrected *c = correction->corrected;
	struct placement copy;
	struct fault ignored;
	struct private_db *db = privatedb_read(self, &ignored);
	if (!db || c->target.len != EVENT_ID_SIZE
	    || placements_depend_on(db, c->target.data, &ignored) <= 0)
		return 0;
	if (c->replacement.len == EVENT_ID_SIZE
	    && placements_of_event(db, c->replacement.data, &copy, &ignored) <= 0)
		return 0;
	if (!privatedb_write(self, f)
	    || placements_correct(db, c->target.data, correction->id.data, f) < 0)
		return -1;
	unsaved_stage(self, TAG_UNPLACE, (struct span){ c->target.data, c->target.len });
	return 0;
}

/*
 * The name on a reservation is not encrypted, but that of a recipient is. A reservation therefore
 * loses its name when the device is handed over to that person. All functions write in the
 * transaction of privatedb_write().
 */

struct change {
	struct private_db *db;
	const char *recipient; /* may be NULL */
	int rc;
	struct fault *fault;
};

/* A reservation for "Mme Benali" is that of Nadia Benali. */
static bool is_recipient(const void *recipient, const char *reserved_for)
{
	char word[NAME_FOLDED_SIZE];
	name_longest_word(reserved_for, word);
	return !recipient || name_occurs(recipient, word) || name_occurs(reserved_for, recipient);
}

static void drop_names(void *change, const struct ident *id)
{
	struct change *c = change;
	if (c->rc == 0)
		c->rc = placements_drop_names(c->db, id->value, is_recipient, c->recipient,
					      c->fault);
}

int reservations_forget(struct private_db *db, const Trac__Event *typed, struct fault *f)
{
	struct change c = { db, recipient_name(typed), 0, f };
	if (typed->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE)
		event_idents(typed, drop_names, &c);
	return c.rc;
}

static void return_name(void *change, const struct ident *id)
{
	struct change *c = change;
	if (c->rc == 0)
		c->rc = placements_return_name(c->db, id->value, c->recipient, c->fault);
}

int reservations_undo(struct privatedb *self, const uint8_t target[EVENT_ID_SIZE], struct fault *f)
{
	Trac__Event *typed = NULL;
	struct fault ignored;
	recipients_read(self, target, &typed, NULL, &ignored);
	struct change c = { NULL, typed ? recipient_name(typed) : NULL, 0, f };
	if (c.recipient && !(c.db = privatedb_write(self, f)))
		c.rc = -1;
	if (c.db)
		event_idents(typed, return_name, &c);
	unpack_free(typed);
	return c.rc;
}
