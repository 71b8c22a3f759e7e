/*
 * The private changes of new events, from the recorder's batch to the late commit.
 *
 * An event makes its changes in the open transaction, and stages a row for each of them
 * (store/private/journal_rows.h). The recorder commits that transaction only when the journal has
 * the event and the rows, so a refused event changes nothing. If the commit fails or tracd ends
 * before it, the rows redo the changes. A recipient is only staged, and the late commit inserts it.
 */
#include <string.h>

#include "daemon/privatedb/internal.h"
#include "proto/base/array.h"
#include "proto/redaction/recipient.h"
#include "proto/wire/unpack.h"
#include "store/private/contents.h"
#include "store/private/facts.h"
#include "store/private/placements.h"
#include "store/private/requests.h"

#define KEY_OF_TEXTS 't'

/* --- staging --- */

void privatedb_begin_event(struct privatedb *self, const uint8_t id[EVENT_ID_SIZE])
{
	if (!self->event.id)
		self->event = (struct staging){ .start = self->staged.used };
	self->event.id = id;
}

int privatedb_end_action(struct privatedb *self, int rc, struct fault *f)
{
	if (rc >= 0 && buffer_check(&self->staged, FAULT_WORDS("the list"), f) < 0)
		rc = -1;
	rc = connection_end_event(self, rc, f);
	if (rc < 0) {
		self->staged.used = self->event.start;
		self->staged.failed = false;
	}
	self->event.id = NULL;
	return rc;
}

void unsaved_stage(struct privatedb *self, uint16_t tag, struct span bytes)
{
	if (self->event.id)
		journal_row_write(&self->staged,
				  &(struct journal_row){ self->event.id, tag, bytes });
}

int unsaved_stage_secret(struct privatedb *self, uint16_t tag, const struct buffer *plain,
			 struct fault *f)
{
	struct buffer sealed = { .max = SEALED_MAX };
	if (!self->event.id)
		return 0;
	const struct span bytes = { plain->data, plain->used };
	const int rc = buffer_check(plain, FAULT_WORDS("the text"), f) < 0
			       ? -1
			       : keys_encrypt(self->keys, KEY_OF_TEXTS, bytes, &sealed, f);
	if (rc == 0)
		unsaved_stage(self, tag, (struct span){ sealed.data, sealed.used });
	buffer_clear(&sealed);
	return rc;
}

int unsaved_stage_text(struct privatedb *self, const char *key, const char *text, struct fault *f)
{
	struct buffer plain = { .max = ENTRY_SIZE_MAX };
	write_bytes(&plain, key, strlen(key) + 1);
	write_bytes(&plain, text, strlen(text));
	const int rc = unsaved_stage_secret(self, TAG_TEXT, &plain, f);
	buffer_clear(&plain);
	return rc;
}

struct span privatedb_staged_rows(const struct privatedb *self)
{
	return (struct span){ self->staged.data, self->staged.used };
}

void privatedb_end_batch(struct privatedb *self, bool is_recorded)
{
	struct fault ignored; /* The late commit meets the same error, and reports it. */
	if (privatedb_commit(self, is_recorded ? 0 : -1, &ignored) < 0 && is_recorded)
		self->must_redo = true;
	buffer_clear(&self->staged);
}

/* --- reading --- */

static struct span find_recipient(struct span rows, const uint8_t id[EVENT_ID_SIZE])
{
	struct span found = { NULL, 0 };
	struct journal_row row;
	struct reader r;
	reader_init(&r, rows.data, rows.size);
	while (journal_row_read(&r, &row)) {
		if (row.tag < TAG_TEXT && memcmp(row.event, id, EVENT_ID_SIZE) == 0)
			found = row.bytes;
	}
	return found;
}

struct span unsaved_find_recipient(const struct privatedb *self, const uint8_t id[EVENT_ID_SIZE])
{
	const struct span staged = find_recipient(privatedb_staged_rows(self), id);
	return staged.size ? staged : find_recipient(ledger_unsaved_rows(self->ledger), id);
}

void unsaved_list_recipients(const struct privatedb *self, const uint8_t *id,
			     struct recipient_list *out)
{
	const struct span rows = ledger_unsaved_rows(self->ledger);
	const unsigned saved = out->count;
	struct recipient recipient;
	struct journal_row row;
	struct reader r;
	reader_init(&r, rows.data, rows.size);
	while (journal_row_read(&r, &row)) {
		bool is_wanted = journal_row_is_recipient(&row, &recipient)
				 && (!id || memcmp(row.event, id, EVENT_ID_SIZE) == 0);
		/* A saved row stays in the journal until the store is committed too. */
		for (unsigned i = 0; is_wanted && i < saved; i++)
			is_wanted = memcmp(row.event, out->one[i].id, EVENT_ID_SIZE) != 0;
		if (!is_wanted)
			continue;
		ARRAY_MORE(out->one, out->count, out->room);
		out->one[out->count++] = recipient;
	}
}

/* --- saving --- */

/* A row that this key cannot open is stored too, although no search finds it. */
static int insert_recipient(struct privatedb *self, struct private_db *db,
			    const struct recipient *recipient, struct span sealed, struct fault *f)
{
	const int rc = recipients_import(self, db, sealed, f);
	return rc < 0 || (rc == 0 && recipient_put(db, recipient, sealed, f) < 0) ? -1 : 0;
}

/* A row that exists may have lost its name since, so it is never replaced. */
static int redo_recipient(struct privatedb *self, struct private_db *db,
			  const struct recipient *recipient, struct span sealed, struct fault *f)
{
	const int exists = contents_have_recipient(db, recipient->id, f);
	if (exists < 0 || (!exists && insert_recipient(self, db, recipient, sealed, f) < 0))
		return -1;
	Trac__Event *typed;
	const int has_step = requests_have_event(db, recipient->id, f);
	int rc = has_step < 0 ? -1 : recipients_read(self, recipient->id, &typed, NULL, f);
	if (rc <= 0)
		return rc;
	rc = recipient_name(typed) ? reservations_forget(db, typed, f) : 0;
	if (rc == 0 && !has_step)
		rc = requests_follow(self, db, typed, f);
	unpack_free(typed);
	return rc;
}

static int redo_private_data(struct private_db *db, const uint8_t event[EVENT_ID_SIZE],
			     struct span packed, struct fault *f)
{
	Trac__PrivateData *data = unpack(&trac__private_data__descriptor, packed, UNPACK_STRICT, f);
	const int rc = data ? private_data_store(db, event, data, f) : 0;
	unpack_free(data);
	return rc;
}

static int redo_secret(struct privatedb *self, struct private_db *db, const struct journal_row *row,
		       struct fault *f)
{
	static char plain[SEALED_MAX];
	const struct span sealed = row->bytes;
	if (sealed.size > SEALED_MAX
	    || !hash_key_decrypt(keys_hash_key(self->keys), KEY_OF_TEXTS, sealed, (uint8_t *)plain))
		return 0;
	const size_t size = sealed.size - HASH_KEY_OVERHEAD;
	if (row->tag == TAG_PRIVATE_DATA)
		return redo_private_data(db, row->event, (struct span){ (uint8_t *)plain, size },
					 f);
	plain[size] = '\0';
	const size_t key_size = strlen(plain) + 1;
	return key_size <= size ? texts_add(db, plain, plain + key_size, f) : 0;
}

/* Repeating a change that was already committed has no effect. */
static int redo_row(struct privatedb *self, const struct journal_row *row, struct fault *f)
{
	struct private_db *db = privatedb_write(self, f);
	struct recipient recipient;
	if (!db)
		return -1;
	if (journal_row_is_recipient(row, &recipient))
		return redo_recipient(self, db, &recipient, row->bytes, f);
	if (row->tag == TAG_TEXT || row->tag == TAG_PRIVATE_DATA)
		return redo_secret(self, db, row, f);
	if (row->tag == TAG_HOUSEHOLDS)
		return recipients_note_private(self, f);
	if (row->bytes.size != EVENT_ID_SIZE)
		return 0;
	if (row->tag == TAG_UNPLACE)
		return placements_correct(db, row->bytes.data, row->event, f);
	return requests_apply_link(self, row->tag, row->bytes.data, row->event, f);
}

static int save_row(struct privatedb *self, const struct journal_row *row, struct fault *f)
{
	struct recipient recipient;
	if (!journal_row_is_recipient(row, &recipient))
		return 0;
	struct private_db *db = privatedb_write(self, f);
	return db ? insert_recipient(self, db, &recipient, row->bytes, f) : -1;
}

static int apply_rows(struct privatedb *self, struct span rows, bool redoes, struct fault *f)
{
	struct journal_row row;
	struct reader r;
	int rc = 0;
	reader_init(&r, rows.data, rows.size);
	while (rc >= 0 && journal_row_read(&r, &row))
		rc = redoes ? redo_row(self, &row, f) : save_row(self, &row, f);
	return rc;
}

int privatedb_save_rows(struct privatedb *self, struct span rows, struct fault *f)
{
	const int rc = privatedb_commit(self, apply_rows(self, rows, self->must_redo, f), f);
	self->unsaved = rc < 0 ? *f : (struct fault){ 0 };
	self->must_redo &= rc < 0;
	return rc < 0 ? -1 : 0;
}

int unsaved_apply_restored(struct privatedb *self, struct private_db *db, struct fault *f)
{
	struct buffer rows = { .max = SIZE_MAX / 2 };
	int rc = fact_get_text(db, FACT_JOURNAL_ROWS, &rows, f);
	if (rc > 0) {
		rc = privatedb_write(self, f) ? fact_delete(db, FACT_JOURNAL_ROWS, f) : -1;
		if (rc == 0)
			rc = apply_rows(self, (struct span){ rows.data, rows.used }, true, f);
		rc = privatedb_commit(self, rc, f);
	}
	buffer_clear(&rows);
	return rc < 0 ? -1 : 0;
}
