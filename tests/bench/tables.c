/* Prints the bytes of the entries, the tree and the index of a stopped node. Together they do the
 * job of PostgreSQL's table. Usage: tables STORE */
#include <lmdb.h>
#include <stdio.h>

int main(int argc, char **argv)
{
	static const char *const table[] = { "entries", "runs", "tree", "sorted" };
	const unsigned count = sizeof table / sizeof *table;
	MDB_env *env;
	MDB_txn *txn;
	size_t bytes = 0;
	if (argc != 2 || mdb_env_create(&env) || mdb_env_set_maxdbs(env, count)
	    || mdb_env_open(env, argv[1], MDB_RDONLY | MDB_NOLOCK, 0)
	    || mdb_txn_begin(env, NULL, MDB_RDONLY, &txn))
		return 1;
	for (unsigned i = 0; i < count; i++) {
		MDB_dbi dbi;
		MDB_stat s;
		if (mdb_dbi_open(txn, table[i], 0, &dbi) || mdb_stat(txn, dbi, &s))
			return 1;
		bytes += (s.ms_branch_pages + s.ms_leaf_pages + s.ms_overflow_pages) * s.ms_psize;
	}
	printf("%zu\n", bytes);
	return 0;
}
