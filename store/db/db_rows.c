/* The layer over LMDB: rows and cursors. */
#include "store/db/db.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "store/db/db_internal.h"

static MDB_val val_of(struct span s)
{
	return (MDB_val){ .mv_size = s.size, .mv_data = (void *)s.data };
}

static struct span span_of(const MDB_val *v)
{
	return (struct span){ v->mv_data, v->mv_size };
}

unsigned txn_map(const struct txn *t)
{
	return t->store->maps;
}

/* In these tables, the next row that is read is often near the last one: a cursor that is there
 * need not descend again. */
static int row_get(struct txn *t, enum table table, MDB_val *k, MDB_val *v)
{
	const bool near = table == TABLE_ENTRIES || table == TABLE_TREE ||
			  table == TABLE_DEVICES || table == TABLE_SORTED || table == TABLE_HEADS;
	const MDB_dbi dbi = t->store->table[table];
	if (t->write || !near)
		return mdb_get(t->mdb, dbi, k, v);
	const int rc = t->near[table] ? 0 : mdb_cursor_open(t->mdb, dbi, &t->near[table]);
	return rc ? rc : mdb_cursor_get(t->near[table], k, v, MDB_SET);
}

bool txn_get(struct txn *t, enum table table, struct span key, struct span *value)
{
	MDB_val k = val_of(key), v;
	if (t->failed)
		return false;
	if (t->changes && changes_get(t->changes, table, key, value))
		return value->data != NULL;
	int rc = row_get(t, table, &k, &v);
	if (rc)
		return rc != MDB_NOTFOUND && txn_break(t, rc, table_name[table]);
	*value = span_of(&v);
	return true;
}

static int row_put(struct txn *t, enum table table, MDB_cursor *c, MDB_val *k, MDB_val *v,
		   unsigned flags)
{
	return c ? mdb_cursor_put(c, k, v, flags) :
		mdb_put(t->mdb, t->store->table[table], k, v, flags);
}

static void changes_add(struct txn *t, enum table table, struct span key,
			const struct span *value)
{
	if (!t->failed && changes_put(t->changes, table, key, value) < 0)
		txn_break(t, ENOMEM, table_name[table]);
}

/* c is NULL, or a cursor of the table near the key, which makes the put faster. */
static bool txn_write(struct txn *t, enum table table, MDB_cursor *c, struct span key,
		      MDB_val *value, unsigned flags)
{
	MDB_val k = val_of(key);
	assert(t->write);
	if (t->failed)
		return false;
	int rc = row_put(t, table, c, &k, value, flags);
	/* MDB_APPEND only works at the very end of a table. Rows of a log in the middle are put,
	 * and must not exist yet. */
	if (rc == MDB_KEYEXIST && flags & MDB_APPEND)
		rc = row_put(t, table, c, &k, value, MDB_NOOVERWRITE);
	if (rc == MDB_KEYEXIST) {
		struct fault f;
		fault_set(&f, FAULT_BUG, "database %s: a row to be appended to table '%s' already "
			  "exists", t->store->place.path, table_name[table]);
		txn_fail(t, &f);
		return false;
	}
	return rc ? txn_break(t, rc, table_name[table]) : true;
}

void txn_put(struct txn *t, enum table table, struct span key, struct span value)
{
	MDB_val v = val_of(value);
	if (t->changes)
		changes_add(t, table, key, &value);
	else
		txn_write(t, table, NULL, key, &v, 0);
}

void txn_append(struct txn *t, enum table table, struct span key, struct span value)
{
	MDB_val v = val_of(value);
	txn_write(t, table, NULL, key, &v, MDB_APPEND);
}

bool txn_delete(struct txn *t, enum table table, struct span key)
{
	MDB_val k = val_of(key);
	struct span was;
	if (t->changes) {
		const bool is = txn_get(t, table, key, &was);

		changes_add(t, table, key, NULL);
		return is;
	}
	assert(t->write);
	if (t->failed)
		return false;
	int rc = mdb_del(t->mdb, t->store->table[table], &k, NULL);
	if (rc && rc != MDB_NOTFOUND)
		txn_break(t, rc, table_name[table]);
	return rc == 0;
}

void txn_empty(struct txn *t, enum table table)
{
	assert(t->write && table != TABLE_META);
	if (t->failed)
		return;
	int rc = mdb_drop(t->mdb, t->store->table[table], 0);
	if (rc)
		txn_break(t, rc, table_name[table]);
}

uint64_t txn_rows(struct txn *t, enum table table)
{
	MDB_stat stat;
	if (t->failed)
		return 0;
	int rc = mdb_stat(t->mdb, t->store->table[table], &stat);
	if (rc)
		txn_break(t, rc, table_name[table]);
	return rc ? 0 : stat.ms_entries;
}

/* Moves a cursor and returns its row, which is empty when there is none. */
static bool cursor_row(struct txn *t, MDB_cursor *c, MDB_cursor_op op, struct row *out)
{
	MDB_val k, v;
	int rc = mdb_cursor_get(c, &k, &v, op);
	*out = (struct row){ .key = { NULL, 0 } };
	if (rc)
		return rc != MDB_NOTFOUND && txn_break(t, rc, "scan");
	*out = (struct row){ span_of(&k), span_of(&v) };
	return true;
}

static void cursor_around(struct txn *t, MDB_cursor *c, struct span key, struct row *below,
			  struct row *above)
{
	MDB_val k = val_of(key), v;
	int rc = mdb_cursor_get(c, &k, &v, MDB_SET_RANGE);
	if (rc == MDB_NOTFOUND) {
		cursor_row(t, c, MDB_LAST, below);
	} else if (rc) {
		txn_break(t, rc, "scan");
	} else if (k.mv_size == key.size && memcmp(k.mv_data, key.data, key.size) == 0) {
		*below = (struct row){ span_of(&k), span_of(&v) };
		cursor_row(t, c, MDB_NEXT, above);
	} else {
		*above = (struct row){ span_of(&k), span_of(&v) };
		cursor_row(t, c, MDB_PREV, below);
	}
}

void txn_around(struct txn *t, enum table table, struct span key, struct row *below,
		struct row *above)
{
	MDB_cursor *c = NULL;
	*below = *above = (struct row){ .key = { NULL, 0 } };
	if (t->failed)
		return;
	int rc = mdb_cursor_open(t->mdb, t->store->table[table], &c);
	if (rc) {
		txn_break(t, rc, "open a cursor");
		return;
	}
	cursor_around(t, c, key, below, above);
	mdb_cursor_close(c);
}

bool txn_last(struct txn *t, enum table table, struct row *out)
{
	MDB_cursor *c = NULL;
	*out = (struct row){ .key = { NULL, 0 } };
	if (t->failed)
		return false;
	int rc = mdb_cursor_open(t->mdb, t->store->table[table], &c);
	if (rc)
		return txn_break(t, rc, "open a cursor");
	bool found = cursor_row(t, c, MDB_LAST, out);
	mdb_cursor_close(c);
	return found;
}

/* --- filling --- */

void fill_begin(struct fill *l, struct txn *t, enum table table)
{
	MDB_cursor *c = NULL;
	*l = (struct fill){ .txn = t, .table = table };
	if (t->failed)
		return;
	int rc = mdb_cursor_open(t->mdb, t->store->table[table], &c);
	if (rc)
		txn_break(t, rc, "open a cursor");
	else
		t->walks++;
	l->cursor = c;
}

void fill_append(struct fill *l, struct span key, struct span value)
{
	MDB_val v = val_of(value);
	txn_write(l->txn, l->table, l->cursor, key, &v, MDB_APPEND);
}

void fill_end(struct fill *l)
{
	if (!l->cursor)
		return;
	mdb_cursor_close(l->cursor);
	l->cursor = NULL;
	l->txn->walks--;
}

/* --- cursors --- */

void walk_begin(struct walk *w, struct txn *t, enum table table, struct span prefix)
{
	walk_from(w, t, table, prefix, prefix);
}

void walk_from(struct walk *w, struct txn *t, enum table table, struct span prefix,
	       struct span from)
{
	MDB_cursor *c = NULL;
	*w = (struct walk){ .txn = t, .prefix = prefix, .from = from };
	if (t->failed)
		return;
	int rc = mdb_cursor_open(t->mdb, t->store->table[table], &c);
	if (rc)
		txn_break(t, rc, "open a cursor");
	else
		t->walks++;
	w->cursor = c;
}

bool walk_next(struct walk *w, struct span *key, struct span *value)
{
	MDB_val k = val_of(w->from), v;
	/* LMDB does not accept an empty key */
	MDB_cursor_op first = w->from.size > 0 ? MDB_SET_RANGE : MDB_FIRST;
	if (!w->cursor || w->txn->failed)
		return false;
	int rc = mdb_cursor_get(w->cursor, &k, &v, w->started ? MDB_NEXT : first);
	w->started = true;
	if (rc && rc != MDB_NOTFOUND)
		txn_break(w->txn, rc, "walk");
	if (rc || k.mv_size < w->prefix.size)
		return false;
	if (w->prefix.size > 0 && memcmp(k.mv_data, w->prefix.data, w->prefix.size) != 0)
		return false;
	*key = span_of(&k);
	*value = span_of(&v);
	return true;
}

void walk_end(struct walk *w)
{
	if (!w->cursor)
		return;
	mdb_cursor_close(w->cursor);
	w->cursor = NULL;
	w->txn->walks--;
}
