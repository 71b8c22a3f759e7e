/*
 * Reads and writes whole files.
 *
 * A new file is written beside its path and renamed when it is whole, so a failed write leaves what
 * was there. A link at the path stays, and its target is replaced. What is no plain file is never
 * replaced: /dev/null, /dev/stdout, /dev/fd/N and named pipes take the bytes themselves.
 */
#ifndef TRAC_OUTPUT_FILES_H
#define TRAC_OUTPUT_FILES_H

#include <limits.h>
#include <sys/stat.h>
#include <sys/types.h>

#include "proto/base/bytes.h"
#include "proto/base/fault.h"

/* Reads path ("-": standard input) into out; fails if the file is larger than out->max. */
int file_read(const char *path, struct buffer *out, struct fault *f);

enum file_mode {
	FILE_REPLACE,      /* replaces an existing file, and keeps its owner and mode */
	FILE_KEEP,         /* fails if the file exists */
	FILE_SHARED,       /* replaces it, and gives the new one to the group of its folder */
};

/* Writes a file, and syncs it and its folder. mode is that of a new file. */
int file_write(const char *path, struct span bytes, mode_t mode, enum file_mode how,
	       struct fault *f);
/*
 * Like file_write() without syncs, for many files that are synced together later.
 * The caller chooses the name of the temporary file and makes sure that no other
 * process uses it; one left by a crash is overwritten by the next write.
 */
int file_write_unsynced(const char *temporary, const char *path, struct span bytes, mode_t mode,
			struct fault *f);

/* A file that is written to fd, from file_begin() to file_end() or file_drop(). */
struct file_new {
	int fd;
	bool keep;
	char path[PATH_MAX];             /* where links have led */
	char temporary[PATH_MAX];        /* "": fd is what stands at the path */
};

int file_begin(struct file_new *n, const char *path, mode_t mode, enum file_mode how,
	       struct fault *f);
/* Puts the whole file in place. */
int file_end(struct file_new *n, struct fault *f);
/* Leaves what was there. */
void file_drop(struct file_new *n);

/* Writes the path to which links lead from path; nothing need be there. Refuses a link that is not
 * safe. */
int file_follow(const char *path, char out[PATH_MAX], struct fault *f);
/* False if a link in that folder may be a trap: somebody else could have put it there, so that user
 * overwrites a file of his own. */
bool file_link_is_safe(const struct stat *link, const struct stat *folder, uid_t user);
/* The number of the open file that a path such as /dev/stdout or /dev/fd/3 means; -1: none. */
int file_descriptor(const char *path);

/* The end of a path for people: at most so many last steps, after "…/", so that nobody types them
 * as a path; for one step the name alone. needed: the steps that tell it from other files, of which
 * the first and the last are shown in any case. Of long names the end, as wider ones would leave no
 * room for what is said of the file. */
#define FILE_NAME_SHORT 48
const char *file_name_end(const char *path, unsigned steps, unsigned needed,
			  char out[FILE_NAME_SHORT]);
/* How many last steps tell a path from another one, or `needed` if that is more. */
unsigned file_steps(const char *path, const char *other, unsigned needed);

#endif
