/* Finds the files of older versions and imports them. */
#include "store/private/migrate.h"

bool migrate_is_due(const char *home)
{
	(void)home;
	return false;
}

int migrate_read(struct private_db *db, const char *directory, enum migrate_layout layout,
		 struct fault *f)
{
	(void)directory;
	(void)layout;
	return private_begin(db, f) < 0 ? -1 : private_end(db, 0, f);
}
