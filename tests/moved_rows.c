/*
 * Linked into what runs under the sanitizers. A write to a table may move its rows, but seldom
 * does. Here a writer reads copies, which its next write to that table frees: so ASan reports
 * each row that is borrowed for too long.
 */
#include <lmdb.h>
#include <stdlib.h>
#include <string.h>

/* A larger value has pages of its own, which stay where they are. */
#define MOVED_MAX 2040
#define TABLES_MAX 64

struct copy {
	struct copy *next;
	unsigned char byte[];
};

static thread_local MDB_txn *writer;
static thread_local struct copy *lent[TABLES_MAX];

static void lend(MDB_txn *t, MDB_dbi table, MDB_val *v)
{
	const bool may_move = t == writer && v->mv_size <= MOVED_MAX;
	struct copy *c = may_move ? malloc(sizeof *c + v->mv_size) : NULL;
	if (!c)
		return;
	v->mv_data = memcpy(c->byte, v->mv_data, v->mv_size);
	c->next = lent[table];
	lent[table] = c;
}

static void take_back(MDB_txn *t, MDB_dbi table)
{
	while (t == writer && lent[table]) {
		struct copy *c = lent[table];
		lent[table] = c->next;
		free(c);
	}
}

static void end(MDB_txn *t)
{
	for (MDB_dbi table = 0; table < TABLES_MAX; table++)
		take_back(t, table);
	if (t == writer)
		writer = NULL;
}

/* NOLINTBEGIN(*-reserved-identifier,cert-dcl*): the linker gives these names */
#define WRAP(name, ...) \
	typeof(name) __real_##name, __wrap_##name; int __wrap_##name(__VA_ARGS__)

WRAP(mdb_txn_begin, MDB_env *env, MDB_txn *parent, unsigned flags, MDB_txn **t)
{
	const int rc = __real_mdb_txn_begin(env, parent, flags, t);
	if (rc == 0 && !(flags & MDB_RDONLY) && !writer)
		writer = *t;
	return rc;
}

WRAP(mdb_txn_commit, MDB_txn *t)
{
	end(t);
	return __real_mdb_txn_commit(t);
}

typeof(mdb_txn_abort) __real_mdb_txn_abort, __wrap_mdb_txn_abort;
void __wrap_mdb_txn_abort(MDB_txn *t)
{
	end(t);
	__real_mdb_txn_abort(t);
}

WRAP(mdb_get, MDB_txn *t, MDB_dbi table, MDB_val *key, MDB_val *value)
{
	const int rc = __real_mdb_get(t, table, key, value);
	if (rc == 0)
		lend(t, table, value);
	return rc;
}

WRAP(mdb_cursor_get, MDB_cursor *c, MDB_val *key, MDB_val *value, MDB_cursor_op op)
{
	const int rc = __real_mdb_cursor_get(c, key, value, op);
	if (rc == 0) {
		lend(mdb_cursor_txn(c), mdb_cursor_dbi(c), key);
		lend(mdb_cursor_txn(c), mdb_cursor_dbi(c), value);
	}
	return rc;
}

WRAP(mdb_put, MDB_txn *t, MDB_dbi table, MDB_val *key, MDB_val *value, unsigned flags)
{
	take_back(t, table);
	return __real_mdb_put(t, table, key, value, flags);
}

WRAP(mdb_cursor_put, MDB_cursor *c, MDB_val *key, MDB_val *value, unsigned flags)
{
	take_back(mdb_cursor_txn(c), mdb_cursor_dbi(c));
	return __real_mdb_cursor_put(c, key, value, flags);
}

WRAP(mdb_del, MDB_txn *t, MDB_dbi table, MDB_val *key, MDB_val *value)
{
	take_back(t, table);
	return __real_mdb_del(t, table, key, value);
}

WRAP(mdb_drop, MDB_txn *t, MDB_dbi table, int del)
{
	take_back(t, table);
	return __real_mdb_drop(t, table, del);
}
/* NOLINTEND(*-reserved-identifier,cert-dcl*) */
