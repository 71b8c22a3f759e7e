/* Chooses the backup for a repair. */
#include "cli/backup/repair_backup.h"

#include <string.h>

#include "cli/backup/search.h"
#include "store/home/saved.h"

static int open_in(struct repair_backup *b, const char *home, const struct home *node,
		   const char *directory, struct fault *f)
{
	char file[PATH_MAX];
	struct backup_search found;
	int rc = search_backups(&found, directory, node, f);
	/* A dated backup names only itself, although a later one may lie beside it. */
	const char *newest = found.count ? found.backup[0].path : directory;
	b->opened = (struct opened){ .home = home, .backup = newest, .nearby_keys = "" };
	if (rc == 0 && found.count == 0)
		rc = fault_set(f, FAULT_ABSENT, "%.300s holds no backup of this node", directory);
	if (rc == 0)
		rc = opened_open(&b->opened, f) < 0
			     ? -1
			     : made_path(b->opened.plain, "data.mdb", file, f);
	/* A backup from before the first start of tracd has no entries to offer. */
	if (rc == 0 && made_exists(b->opened.plain, "data.mdb")) {
		b->store = store_open(file, STORE_FILE, f);
		rc = b->store ? 0 : -1;
	}
	if (rc < 0)
		opened_close(&b->opened);
	b->opened.backup = NULL;
	search_clear(&found);
	return rc;
}

int repair_backup_open(struct repair_backup *b, const char *home, const struct home *node,
		       const char *named, struct fault *f)
{
	struct saved last;
	*b = (struct repair_backup){ 0 };
	if (named)
		return strcmp(named, "none") == 0 ? 0 : open_in(b, home, node, named, f);
	saved_read(home, "last-backup", &last);
	if (!last.at_ms || open_in(b, home, node, last.folder, &b->missing) == 0) {
		b->missing.code = FAULT_NONE;
		return 0;
	}
	if (home_is_service(home))
		open_in(b, home, node, NIGHTLY_BACKUPS, &(struct fault){ 0 });
	fault_prefix(&b->missing,
		     "nothing was changed, because entries would be lost that the last backup may "
		     "hold. Plug in its drive, or name a backup with --backup DIR. To accept the "
		     "loss, use --backup none");
	return 0;
}

void repair_backup_close(struct repair_backup *b)
{
	store_close(b->store);
	opened_close(&b->opened);
}
