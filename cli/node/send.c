/* Carries a backup to another machine, and reads it back. */
#include "cli/node/send.h"

#include <errno.h>
#include <ftw.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/home/sealed_keys.h"
#include "cli/node/backup_attachments.h"
#include "cli/node/backup_made.h"
#include "cli/output/clock.h"
#include "cli/output/files.h"
#include "cli/output/program.h"
#include "proto/wire/array.h"
#include "store/files/folder.h"
#include "store/files/owner.h"
#include "store/home/remote.h"
#include "store/upkeep/backup.h"

#define PART ".part"
#define HELD ".held"
#define SENDING "sending"
/* Where it is read back to. */
#define BACK "back"
/* A name with .part. */
#define NAME_ROOM (DATED_SIZE + sizeof PART)
/* A listing of 10,000 copies and some lines for each, or of 100,000 attachments. */
#define SAID_MAX ((size_t)16 << 20)

/* --- the folder of this machine --- */

static int remove_one(const char *path, const struct stat *st, int type, struct FTW *at)
{
	(void)st;
	(void)type;
	return at->level > 0 ? remove(path) : 0;
}

/* Also what a crash has left. */
static void empty(const char *folder)
{
	nftw(folder, remove_one, 16, FTW_DEPTH | FTW_PHYS);
}

static int open_here(struct sending *s, const char *home, struct fault *f)
{
	if (owner_become(home, f) < 0 || made_path(home, SENDING, s->here, f) < 0)
		return -1;
	if (mkdir(s->here, 0700) < 0 && errno != EEXIST && errno != EACCES)
		return folder_fault(f, s->here, "cannot be made");
	if (access(s->here, W_OK) < 0)
		return fault_set(f, FAULT_REFUSED, "only root and the owner of the node may send copies to "
				 "other machines: %s", s->try);
	s->lock = made_lock(s->here, f);
	if (s->lock >= 0)
		empty(s->here);
	return s->lock < 0 ? -1 : 0;
}

/* --- what is there --- */

/* Removes a folder there with its files, and those in attachments/. */
static int remove_there(struct sending *s, const char *name, struct fault *f)
{
	char commands[5 * NAME_ROOM + 80];
	snprintf(commands, sizeof commands, "-rm %s/attachments/*\n-rmdir %s/attachments\n-rm %s/*\n"
		 "rmdir %s\n-rm %s" HELD "\n", name, name, name, name, name);
	return sftp_do(&s->sftp, commands, f);
}

/* Takes a line of the listing. What a broken connection left half sent goes. */
static int take_name(struct sending *s, const char *line, struct fault *f)
{
	char name[DATED_SIZE];
	const size_t size = strlen(line), part = sizeof PART - 1;
	const bool is_part = size > part && !strcmp(line + size - part, PART);
	if (size - (is_part ? part : 0) >= sizeof name)
		return 0;
	snprintf(name, sizeof name, "%.*s", (int)(size - (is_part ? part : 0)), line);
	if (!dated_is_name(name))
		return 0;
	if (is_part)
		return remove_there(s, line, f);
	if (!ARRAY_MORE(s->there, s->count, s->room))
		return fault_set(f, FAULT_LIMIT, "no memory");
	memcpy(s->there[s->count++], name, sizeof name);
	return 0;
}

/* From here on, the folder of this member is the one there. */
static int enter_there(struct sending *s, struct fault *f)
{
	const char *member = s->home->self.name;
	char commands[2 * MEMBER_NAME_MAX + 40], *folder = s->sftp.to.folder;
	const size_t size = strlen(folder), room = sizeof s->sftp.to.folder - size;
	snprintf(commands, sizeof commands, "-mkdir %s\ncd %s\nls -1\n", member, member);
	if (sftp_do(&s->sftp, commands, f) < 0)
		return -1;
	if ((size_t)snprintf(folder + size, room, "%s%s", size ? "/" : "", member) >= room)
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", folder);
	return 0;
}

/* sftp sorts the names. */
static int list_there(struct sending *s, struct fault *f)
{
	char *rest, *said = s->sftp.said.data ? strdup((char *)s->sftp.said.data) : NULL;
	int rc = said ? 0 : fault_set(f, FAULT_LIMIT, "no memory");
	for (char *line = said ? strtok_r(said, "\n", &rest) : NULL; line && rc == 0;
	     line = strtok_r(NULL, "\n", &rest))
		rc = take_name(s, line, f);
	free(said);
	return rc;
}

/* An interrupted sftp fails here, so that no half file goes on into the new backup. */
static int fetch_keys(struct sending *s, struct fault *f)
{
	char commands[2 * DATED_SIZE + 60];
	if (s->count == 0)
		return 0;
	snprintf(commands, sizeof commands, "-get %s/" SEALED_KEYS " %s/" SEALED_KEYS "\n",
		 s->there[s->count - 1], s->name);
	s->sftp.file_max = SEALED_KEYS_MAX;
	return sftp_do(&s->sftp, commands, f);
}

int send_begin(struct sending *s, const char *home, const struct home *h, const struct remote *to,
	       struct fault *f)
{
	char trac[COMMAND_MAX];
	*s = (struct sending){ .home = h, .sftp = { .to = *to, .here = s->here }, .lock = -1 };
	snprintf(s->try, sizeof s->try, "%sbackup --copy", home_trac_command(home, trac));
	s->sftp.try = s->try;
	buffer_init(&s->sftp.said, SAID_MAX);
	if (open_here(s, home, f) < 0 || enter_there(s, f) < 0 || list_there(s, f) < 0)
		return -1;
	dated_day(clock_now_ms(), s->name);
	for (unsigned i = 0; i < s->count; i++)
		dated_follow(s->name, s->there[i]);
	remote_write(&s->sftp.to, s->name, s->place);
	if (made_path(s->here, s->name, s->made, f) < 0)
		return -1;
	if (mkdir(s->made, 0700) < 0)
		return folder_fault(f, s->made, "cannot be made");
	return fetch_keys(s, f);
}

/* --- the new one --- */

static int compare(const struct sending *s, struct fault *f)
{
	char *const argv[] = { (char *)"diff", (char *)"-rq", (char *)"--", (char *)s->name,
			       (char *)BACK, NULL };
	struct buffer said;
	buffer_init(&said, SAID_MAX);
	const int code = program_run(&(struct program){ .argv = argv, .folder = s->here }, &said);
	buffer_clear(&said);
	if (code == 0)
		return 0;
	return fault_set(f, FAULT_UNPROVED, "%s gives back something else than it got: is its disk "
			 "damaged? Copy to another machine until it is well", s->sftp.to.host);
}

/* Writes beside the new backup what is in it, so that nobody has to fetch it to know. */
static int tell_held(const struct sending *s, struct fault *f)
{
	char file[PATH_MAX], path[PATH_MAX + sizeof HELD];
	struct buffer told;
	buffer_init(&told, BACKUP_TOLD_MAX);
	snprintf(path, sizeof path, "%s" HELD, s->made);
	int rc = made_path(s->made, "data.mdb", file, f);
	if (rc == 0)
		rc = store_backup_describe(&s->home->self.key, file, &told, f);
	if (rc == 0)
		rc = file_write(path, (struct span){ told.data, told.used - 1 }, 0600,
				FILE_REPLACE, f);
	buffer_clear(&told);
	return rc;
}

static int send_part(struct sending *s, const char *part, struct fault *f)
{
	char commands[4 * NAME_ROOM + 60];
	snprintf(commands, sizeof commands, "put -fr %s %s\nget -r %s " BACK "\n", s->name, part, part);
	if (sftp_do(&s->sftp, commands, f) < 0 || compare(s, f) < 0 || tell_held(s, f) < 0)
		return -1;
	snprintf(commands, sizeof commands, "put %s" HELD "\nrename %s %s\n", s->name, part, s->name);
	return sftp_do(&s->sftp, commands, f);
}

int send_backup(struct sending *s, uint64_t bytes, struct fault *f)
{
	char part[NAME_ROOM], back[PATH_MAX];
	struct fault ignored;
	s->sftp.file_max = bytes + SEALED_KEYS_MAX;
	snprintf(part, sizeof part, "%s" PART, s->name);
	const int rc = send_part(s, part, f);
	if (rc < 0)
		remove_there(s, part, &ignored);
	if (made_path(s->here, BACK, back, &ignored) == 0)
		empty(back);
	return rc;
}

/* --- the old ones --- */

/* A copy of a released version does not say what is in it. If it was made in this home, whose
 * store only grows, the new one has it all. */
static bool is_of_home(const struct sending *s, const char *name)
{
	char path[PATH_MAX], day[DATED_SIZE];
	struct stat made;
	/* this file is written once, when the home is made */
	if (!home_path(s->here, "../authority.vkey", path) || stat(path, &made) < 0)
		return false;
	dated_day((int64_t)made.st_mtime * 1000, day);
	return strcmp(name, day) > 0 && !dated_is_same_day(name, day);
}

/* Judges the files of a copy by their names there, which the last commands have listed. */
static int covers_files(const struct sending *s, const char *name, struct fault *f)
{
	char attachments[PATH_MAX], *rest, *said = strdup((char *)s->sftp.said.data);
	const size_t size = strlen(name);
	int rc = said ? made_path(s->made, ATTACHMENTS, attachments, f)
		: fault_set(f, FAULT_LIMIT, "no memory");
	for (char *line = said ? strtok_r(said, "\n", &rest) : NULL; line && rc == 0;
	     line = strtok_r(NULL, "\n", &rest)) {
		if (strncmp(line, name, size) || line[size] != '/')
			continue;
		if (!strcmp(line + size + 1, SEALED_KEYS))
			rc = saved_covers_keys(s->made, f);
		else if (!strncmp(line + size + 1, ATTACHMENTS "/", sizeof ATTACHMENTS))
			rc = attachments_cover_one(line + size + 1 + sizeof ATTACHMENTS,
						   attachments, f);
		else if (saved_is_foreign(line + size + 1))
			rc = fault_set(f, FAULT_REFUSED, "there are other files in it");
	}
	free(said);
	return rc;
}

/* Whether the new backup lacks nothing of a copy there, which is not fetched for that. */
static int covers_there(struct sending *s, const char *name, struct fault *f)
{
	char commands[4 * DATED_SIZE + 80], file[PATH_MAX], path[PATH_MAX];
	struct buffer told;
	snprintf(commands, sizeof commands, "-get %s" HELD " old" HELD "\n-ls -1 %s\n-ls -1 %s/" ATTACHMENTS "\n",
		 name, name, name);
	if (made_path(s->here, "old" HELD, path, f) < 0 || made_path(s->made, "data.mdb", file, f) < 0)
		return -1;
	unlink(path);                  /* a broken connection may have left that of another copy */
	if (sftp_do(&s->sftp, commands, f) < 0)
		return -1;
	if (access(path, F_OK) < 0)
		return is_of_home(s, name) ? covers_files(s, name, f)
			: fault_set(f, FAULT_REFUSED, "it is from before this node was restored, and does not say "
				    "what is in it: remove it there when the node lacks nothing");
	buffer_init(&told, BACKUP_TOLD_MAX);
	int rc = file_read(path, &told, f);
	unlink(path);
	write_u8(&told, 0);
	if (rc == 0 && told.failed)
		rc = fault_set(f, FAULT_LIMIT, "no memory");
	if (rc == 0)
		rc = store_backup_covers_told(&s->home->self.key, (char *)told.data, name, file, f);
	buffer_clear(&told);
	return rc == 0 ? covers_files(s, name, f) : rc;
}

static int prune_one(struct sending *s, const char *name, struct fault *f)
{
	return covers_there(s, name, f) < 0 ? -1 : remove_there(s, name, f);
}

void send_prune(struct sending *s, struct dated_keep keep, dated_told *told, void *ctx)
{
	char place[sizeof s->place];
	struct fault why;
	for (unsigned i = 0; i < s->count; i++) {
		const bool is_many = keep.count && i + keep.count <= s->count;
		if (!is_many && !dated_is_old(s->there[i], keep.days))
			continue;
		const int rc = prune_one(s, s->there[i], &why);
		remote_write(&s->sftp.to, s->there[i], place);
		told(ctx, place, rc < 0 ? &why : NULL);
	}
}

void send_end(struct sending *s)
{
	if (s->lock >= 0) {
		empty(s->here);
		close(s->lock);
	}
	buffer_clear(&s->sftp.said);
	free(s->there);
}
