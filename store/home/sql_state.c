/* Reads and writes the state of tracd-sql. */
#include "store/home/sql_state.h"

#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "store/files/folder.h"
#include "store/home/settings.h"

#define STATE_FILE "sql.state"
/* The modification time of this empty file is the last time at which the copy was complete. */
#define CURRENT_FILE "sql.current"

int sql_state_write(const char *home, const struct sql_state *s, struct fault *f)
{
	char text[FAULT_TEXT_MAX + FAULT_PARTS_MAX + 64];
	const int size = snprintf(text, sizeof text, "%" PRIu64 " %" PRId64 " %s\n%s\n", s->sent,
				  s->since_ms, s->why.text, s->why.parts);
	const int folder = open(home, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	int rc = folder < 0 ? -1 :
		folder_put(folder, STATE_FILE, (struct span){ (uint8_t *)text, (size_t)size });
	/* the group may ask tracd for its state, too */
	if (rc == 0)
		rc = fchmodat(folder, STATE_FILE, 0640, 0);
	if (rc < 0)
		folder_fault(f, home, STATE_FILE);
	if (folder >= 0)
		close(folder);
	return rc;
}

void sql_state_load(const char *home, struct sql_state *out)
{
	char path[PATH_MAX];
	*out = (struct sql_state){ 0 };
	snprintf(path, sizeof path, "%s/" STATE_FILE, home);
	FILE *from = fopen(path, "re");
	if (from && fscanf(from, "%" SCNu64 " %" SCNd64 " %511[^\n] %1023[^\n]", &out->sent, &out->since_ms,
			   out->why.text, out->why.parts) < 2)
		*out = (struct sql_state){ 0 };
	if (from)
		fclose(from);
}

bool sql_state_read(const char *home, struct sql_state *out)
{
	struct fault ignored;
	struct settings s;
	*out = (struct sql_state){ 0 };
	if (settings_read(&s, home, &ignored) < 0 || !*s.sql)
		return false;
	sql_state_load(home, out);
	return true;
}

void sql_state_note_current(const char *home)
{
	char path[PATH_MAX];
	snprintf(path, sizeof path, "%s/" CURRENT_FILE, home);
	const int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0640);
	if (fd < 0)
		return;
	futimens(fd, NULL);
	close(fd);
}

int64_t sql_state_current_ms(const char *home)
{
	char path[PATH_MAX];
	struct stat s;
	snprintf(path, sizeof path, "%s/" CURRENT_FILE, home);
	return stat(path, &s) == 0 ? (int64_t)s.st_mtime * 1000 : 0;
}
