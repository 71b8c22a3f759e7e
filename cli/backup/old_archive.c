/* Runs tar on the archive of an older backup. */
#include "cli/backup/old_archive.h"

#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "cli/backup/home_files.h"
#include "cli/core/home/backup_label.h"
#include "cli/core/home/drive_files.h"
#include "cli/core/output/program.h"
#include "store/files/owner.h"
#include "store/home/settings.h"

static constexpr size_t OUTPUT_BYTES_MAX = 300;

#define TAR(...) ((const char *const[]){ "tar", "--gzip", "--file=-", __VA_ARGS__, nullptr })

/* Returns the exit code, and the first line of the output. Root extracts as the owner of `to`, who
 * may have no access to the backup. tar therefore inherits the open file. */
static int run_tar(const char *folder, const char *const argv[], const char *to,
		   char line[OUTPUT_BYTES_MAX])
{
	char path[PATH_MAX];
	struct buffer output = { .max = OUTPUT_BYTES_MAX };
	struct owner was = {};
	*line = '\0';
	const int fd = home_path(folder, ARCHIVE_FILE, path) ? open(path, O_RDONLY | O_CLOEXEC)
							     : -1;
	if (fd < 0)
		return -1;
	if (to)
		owner_enter(&was, to);
	const struct program tar = { .argv = (char *const *)argv, .file = fd };
	const int code = program_run(&tar, &output);
	owner_leave(&was);
	close(fd);
	if (output.data)
		sscanf((char *)output.data, " %299[^\n]", line);
	buffer_clear(&output);
	return code;
}

int old_archive_extract(const char *folder, const char *staged, struct fault *f)
{
	char to[PATH_MAX], line[OUTPUT_BYTES_MAX];
	if (!made_exists(folder, ARCHIVE_FILE))
		return 0;
	if (made_path(staged, HOME_FILES, to, f) < 0 || made_folder(nullptr, to, f) < 0)
		return -1;
	/* The oldest archives contain the two excluded directories. */
	const char *const *argv = TAR("--extract", "--directory", to, "--no-same-owner",
				      "--same-permissions", "--anchored", "--exclude=invitations",
				      "--exclude=petitions");
	const int code = run_tar(folder, argv, to, line);
	if (code == PROGRAM_ABSENT)
		return fault_set(f, FAULT_CONFIG, "this backup needs the program tar. Install it");
	if (code != 0)
		return fault_set(f, FAULT_UNPROVED,
				 "%.150s/" ARCHIVE_FILE
				 " is damaged or cannot be extracted (%.150s). "
				 "Correct that cause, or use another backup",
				 folder, line);
	return 0;
}

bool old_archive_is_damaged(const char *folder)
{
	char line[OUTPUT_BYTES_MAX];
	if (!made_exists(folder, ARCHIVE_FILE))
		return false;
	const int code = run_tar(folder, TAR("--list"), nullptr, line);
	return code != 0 && code != PROGRAM_ABSENT;
}

int backup_read_node(const char *folder, struct home *out, struct fault *f)
{
	char key[OUTPUT_BYTES_MAX];
	struct backup_label label;
	if (backup_label_read(folder, &label)) {
		backup_label_node(&label, out);
		return 0;
	}
	if (home_read_keyless(folder, out, f) < 0)
		return -1;
	if (!*out->standalone
	    && run_tar(folder, TAR("--extract", "--to-stdout", STANDALONE_VKEY), nullptr, key) == 0)
		snprintf(out->standalone, sizeof out->standalone, "%.*s", (int)strcspn(key, "/"),
			 key);
	return 0;
}
