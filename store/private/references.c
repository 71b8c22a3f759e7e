/* Renames the member in references to this node's entries. */
#include "store/private/references.h"

#include "store/private/sql.h"

/* The column has references of one member, separated by commas. */
#define PREFIX(column) "substr(" column ", 1, instr(" column ", '/'))"
#define REPLACED(column) "replace(',' || " column ", ',' || " PREFIX(column) ", ',' || ?1 || '/')"
#define IS_OTHER(column) PREFIX(column) " NOT IN ('', ?1 || '/')"
#define RENAME(table, column) \
	"UPDATE " table " SET " column " = substr(" REPLACED(column) ", 2) WHERE " IS_OTHER(column)

int references_rename(struct private_db *db, const char *member, struct fault *f)
{
	static const char *const updates[] = {
		RENAME("actions", "entries"),
		RENAME("actions", "subject") " AND kind = 'undo'",
		RENAME("imported_lists", "first_entry"),
		RENAME("review_items", "event"),
	};
	int rc = 0;
	if (private_begin(db, f) < 0)
		return -1;
	for (size_t i = 0; rc >= 0 && i < sizeof updates / sizeof *updates; i++)
		rc = sql_run(db, updates[i], SQL_ARGS(sql_text(member)), f);
	return private_end(db, rc < 0 ? -1 : 0, f);
}
