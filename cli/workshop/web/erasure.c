/*
 * Clears the runtime folder after a name was erased, by whichever program.
 *
 * The folder has uploaded lists, printed documents and the names of the people at the browsers.
 * The server is not told the erased name, so it removes everything that may contain one.
 */
#include <dirent.h>
#include <string.h>

#include "cli/core/activity/activity.h"
#include "cli/core/home/home.h"
#include "cli/core/output/files.h"
#include "cli/workshop/web/web.h"

static bool is_in_use(const struct web *w, const char *path)
{
	for (unsigned i = 0; i < TASKS_MAX; i++) {
		if (w->task[i] && !strcmp(w->task[i]->folder, path))
			return true;
	}
	return false;
}

/* Only the documents and the uploads are in directories. */
static void remove_directories(const struct web *w)
{
	char path[PATH_MAX];
	DIR *all = opendir(w->folder);
	for (const struct dirent *e; all && (e = readdir(all));) {
		if (e->d_type == DT_DIR && *e->d_name != '.'
		    && snprintf(path, sizeof path, "%s/%s", w->folder, e->d_name) < PATH_MAX
		    && !is_in_use(w, path))
			folder_remove(path);
	}
	if (all)
		closedir(all);
}

/* An erasure has overwritten the name in the history. A person without an action is asked again. */
static void forget_workers(struct web *w)
{
	for (struct browser *b = w->browser; b < w->browser + BROWSERS_MAX; b++) {
		struct activity last = { w->c->home, .is_offline = true, .ignores_undos = true };
		struct fault ignored;
		if (*b->name && strncmp(b->name, WHO_UNNAMED, strlen(WHO_UNNAMED)) != 0
		    && (activity_find(&last, ACTIONS_OF_WORKER, b->name, 1, &ignored) < 0
			|| !last.count))
			b->name[0] = '\0';
		activity_clear(&last);
	}
	browsers_keep(w);
}

void web_follow_erasure(struct web *w)
{
	char path[PATH_MAX], last[ERASURE_MARK_SIZE], seen[ERASURE_MARK_SIZE];
	struct fault ignored; /* The folder is then cleared again. */
	home_read_erasure(w->c->home, ERASURE_MARK, last);
	home_read_erasure(w->folder, "erased", seen);
	if (!strcmp(last, seen))
		return;
	tasks_clear_ended(w);
	remove_directories(w);
	forget_workers(w);
	/* A running task may still write a document with the name. */
	if (!tasks_running(w) && home_path(w->folder, "erased", path))
		file_write(path, (struct span){ (const uint8_t *)last, strlen(last) }, 0600,
			   FILE_REPLACE, &ignored);
}
