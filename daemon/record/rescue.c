/* Keeps a store whose file has left its folder. */
#include "daemon/record/rescue.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "daemon/host/notify.h"
#include "daemon/node.h"
#include "store/files/folder.h"

/* One for each time that it happened, as the first may still wait. */
#define FILES_MAX 9
/* An hour, in microseconds. */
#define COPY_US "3600000000"

/* Writes the path of the first such file that is there, or that is not yet. */
static bool rescue_find(const struct node *n, bool is_there, char out[PATH_MAX])
{
	for (unsigned i = 1; i <= FILES_MAX; i++) {
		snprintf(out, PATH_MAX, i == 1 ? "%s/rescued.mdb" : "%s/rescued-%u.mdb",
			 n->settings.home, i);
		if ((access(out, F_OK) == 0) == is_there)
			return true;
	}
	return false;
}

static int copy(struct node *n, const char *path, struct fault *f)
{
	char fresh[PATH_MAX + 8];
	bool compact;
	snprintf(fresh, sizeof fresh, "%s.new", path);
	int fd = open(fresh, O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (fd < 0)
		return fault_set(f, FAULT_IO, "%s: %s", fresh, strerror(errno));
	/* a large store takes longer than systemd waits for a sign of life, or for the end */
	notify_systemd("WATCHDOG_USEC=" COPY_US "\nEXTEND_TIMEOUT_USEC=" COPY_US);
	int rc = store_copy(n->store, fd, &compact, f);
	if (rc == 0 && (fsync(fd) < 0 || rename(fresh, path) < 0))
		rc = fault_set(f, FAULT_IO, "%s: %s", path, strerror(errno));
	close(fd);
	if (rc < 0)
		unlink(fresh);
	return rc < 0 ? -1 : folder_sync_path(n->settings.home, f);
}

/* Until it is put back, or somebody decides that it is not needed. */
static void tell_waiting(struct node *n, const char *path)
{
	struct fault f;
	fault_set(&f, FAULT_REFUSED, "the database was replaced while tracd was running. The "
				     "former database was saved as the file %s. Stop tracd. To "
				     "return to the former database, move that file to "
				     "%s/store/data.mdb. To keep the new database, delete that "
				     "file. Then start tracd", path, n->settings.home);
	node_alert(n, TOPIC_RESCUE, &f);
}

static void rescue(struct node *n)
{
	char path[PATH_MAX];
	struct fault f, why;
	if (!rescue_find(n, false, path))
		fault_set(&why, FAULT_LIMIT, "%u saved copies of the database already exist. "
					     "Delete those that you no longer need",
			  FILES_MAX);
	else
		n->rescued = copy(n, path, &why) == 0;
	if (n->rescued) {
		node_alert_clear(n, TOPIC_RESCUE);     /* that it could not be kept */
		return;
	}
	fault_set(&f, FAULT_REFUSED, "do not stop tracd, or the original database will be lost. "
				     "Another file replaced it while it was in use, and only the "
				     "running tracd can still read the original. tracd could not "
				     "save the original in %s. Fix this error: %s", path, why.text);
	node_alert(n, TOPIC_RESCUE, &f);
}

void rescue_look(struct node *n)
{
	char path[PATH_MAX];
	const bool is_there = !n->store || store_is_there(n->store);
	if (!is_there && !n->rescued)
		rescue(n);
	if (rescue_find(n, true, path))
		tell_waiting(n, path);
	else if (is_there)
		node_alert_clear(n, TOPIC_RESCUE);
}
