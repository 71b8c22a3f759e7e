/* Encodes the rows of the journal, and adds them to a backup. */
#include "store/private/journal_rows.h"

#include <string.h>

#include "store/private/connection.h"
#include "store/private/contents.h"
#include "store/private/facts.h"
#include "store/private/sql.h"

void journal_row_write(struct buffer *rows, const struct journal_row *row)
{
	write_bytes(rows, row->event, EVENT_ID_SIZE);
	write_u16(rows, row->tag);
	write_span(rows, row->bytes);
}

bool journal_row_read(struct reader *rows, struct journal_row *out)
{
	if (rows->left == 0)
		return false;
	out->event = read_bytes(rows, EVENT_ID_SIZE);
	out->tag = read_u16(rows);
	out->bytes = read_span(rows, rows->left);
	return !rows->failed;
}

bool journal_row_is_recipient(const struct journal_row *row, struct recipient *out)
{
	*out = (struct recipient){ .month = row->tag };
	memcpy(out->id, row->event, EVENT_ID_SIZE);
	return row->tag < TAG_TEXT;
}

static int insert_recipients(struct private_db *db, struct span rows, struct fault *f)
{
	struct journal_row row;
	struct recipient recipient;
	struct reader r;
	reader_init(&r, rows.data, rows.size);
	while (journal_row_read(&r, &row)) {
		if (!journal_row_is_recipient(&row, &recipient))
			continue;
		const int exists = contents_have_recipient(db, row.event, f);
		if (exists < 0 || (!exists && recipient_put(db, &recipient, row.bytes, f) < 0))
			return -1;
	}
	return fact_set_number(db, FACT_RECIPIENTS_UNINDEXED, 1, f);
}

int journal_rows_keep(struct private_db *db, struct span rows, struct fault *f)
{
	/* A node that was restored, and has not started yet, may have such rows already. */
	struct buffer all = { .max = SIZE_MAX / 2 };
	if (private_begin(db, f) < 0)
		return -1;
	int rc = fact_get_text(db, FACT_JOURNAL_ROWS, &all, f);
	write_bytes(&all, rows.data, rows.size);
	if (rc >= 0)
		rc = insert_recipients(db, rows, f);
	if (rc >= 0)
		rc = sql_run(db, "INSERT OR REPLACE INTO facts VALUES (?, ?)",
			     SQL_ARGS(sql_text(FACT_JOURNAL_ROWS), sql_blob(all.data, all.used)),
			     f);
	buffer_clear(&all);
	db->changes = sqlite3_total_changes64(db->sqlite);
	return private_end(db, rc, f) < 0 ? -1 : 0;
}
