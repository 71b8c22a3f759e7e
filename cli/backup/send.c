/* Carries a backup to another machine, and reads it back. */
#include "cli/backup/send.h"

#include <errno.h>
#include <ftw.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/backup/backup_attachments.h"
#include "cli/backup/sealed_backup.h"
#include "cli/backup/sealed_keys.h"
#include "cli/core/home/drive_files.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/program.h"
#include "proto/base/array.h"
#include "store/files/folder.h"
#include "store/files/owner.h"
#include "store/home/remote.h"
#include "store/upkeep/backup.h"

#define PART ".part"
#define HELD ".held"
#define SENDING "sending"
/* Where it is read back to. */
#define BACK "back"
/* Where the descriptions of the older copies are fetched to. */
#define OLDER "older"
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
		return folder_fault(f, s->here, "cannot be created");
	if (access(s->here, W_OK) < 0)
		return fault_set(f, FAULT_REFUSED, "only root and the owner of the node may send "
						   "copies of backups to other machines. As one of "
						   "these users, run: %s", s->try);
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
	ARRAY_MORE(s->there, s->count, s->room);
	dated_init(&s->there[s->count++], name);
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
	char *rest, *said = strdup(s->sftp.said.data ? (char *)s->sftp.said.data : "");
	int rc = 0;
	for (char *line = strtok_r(said, "\n", &rest); line && rc == 0;
	     line = strtok_r(NULL, "\n", &rest))
		rc = take_name(s, line, f);
	free(said);
	return rc;
}

int send_begin(struct sending *s, const char *home, const struct home *h, const struct remote *to,
	       struct fault *f)
{
	char trac[COMMAND_MAX];
	*s = (struct sending){
		.home_path = home, .home = h, .sftp = { .to = *to, .here = s->here }, .lock = -1,
	};
	snprintf(s->try, sizeof s->try, "%sbackup --copy", home_trac_command(home, trac));
	s->sftp.try = s->try;
	buffer_init(&s->sftp.said, SAID_MAX);
	if (open_here(s, home, f) < 0 || enter_there(s, f) < 0 || list_there(s, f) < 0)
		return -1;
	dated_day(clock_now_ms(), s->name);
	for (unsigned i = 0; i < s->count; i++)
		dated_follow(s->name, s->there[i].name);
	remote_write(&s->sftp.to, s->name, s->place);
	if (made_path(s->here, s->name, s->made, f) < 0)
		return -1;
	return made_folder(NULL, s->made, f);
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
	return fault_set(f, FAULT_UNPROVED, "the copy read back from %s differs from the backup "
					    "that was sent. That machine's disk may be damaged: "
					    "copy to another machine until it is repaired",
					    s->sftp.to.host);
}

/* Writes beside the new backup what is in it, so that nobody has to fetch it to know. */
static int tell_held(const struct sending *s, struct fault *f)
{
	char file[PATH_MAX], path[PATH_MAX + sizeof HELD];
	struct buffer told;
	buffer_init(&told, BACKUP_TOLD_MAX);
	snprintf(path, sizeof path, "%s" HELD, s->made);
	int rc = made_path(s->made, SEALED_BACKUP, file, f);
	if (rc == 0)
		rc = sealed_backup_read_text(file, &told, f);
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
static int covers_files(const struct sending *s, const struct new_backup *new, const char *name,
			struct description *held, struct fault *f)
{
	struct private_held *old = &held->private;
	bool has_database = false, has_archive = false, has_passphrase = false;
	char attachments[PATH_MAX], *rest, *said = strdup((char *)s->sftp.said.data);
	const size_t size = strlen(name);
	int rc = made_path(s->made, ATTACHMENTS, attachments, f);
	for (char *line = strtok_r(said, "\n", &rest); line && rc == 0;
	     line = strtok_r(NULL, "\n", &rest)) {
		if (strncmp(line, name, size) || line[size] != '/')
			continue;
		has_database |= !strcmp(line + size + 1, PRIVATE_FILE) ||
				!strcmp(line + size + 1, SEALED_BACKUP);
		has_archive |= !strcmp(line + size + 1, ARCHIVE_FILE);
		old->has_old_files |= private_is_old_file(line + size + 1);
		has_passphrase |= !strcmp(line + size + 1, SEALED_KEYS);
		if (!strncmp(line + size + 1, ATTACHMENTS "/", sizeof ATTACHMENTS))
			rc = attachments_cover_one(line + size + 1 + sizeof ATTACHMENTS,
						   attachments, f);
		else if (saved_is_foreign(line + size + 1))
			rc = fault_set(f, FAULT_REFUSED,
				"the directory contains files that are not part of a backup");
	}
	free(said);
	old->has_old_files |= has_archive && !has_database;
	if (rc == 0 && has_database && old->state.changes < 0)
		return fault_set(f, FAULT_REFUSED, "the file %s" HELD ", which describes the "
						   "backup's contents, is missing or incomplete. "
						   "Delete the backup if you no longer need it",
						   name);
	old->state.changes = has_database ? old->state.changes : 0;
	if (rc < 0 || private_covers(s->home_path, old, f) < 0)
		return -1;
	return coverage_check_access(new, held->label.code_id, has_passphrase, f);
}

/* Fetches the descriptions of all older copies. */
static int fetch_held(struct sending *s, struct fault *f)
{
	char path[PATH_MAX];
	if (made_path(s->here, OLDER, path, f) < 0)
		return -1;
	if (mkdir(path, 0700) < 0)
		return folder_fault(f, path, "cannot be created");
	return sftp_do(&s->sftp, "-get *" HELD " " OLDER "/\n", f);
}

/* Reads the description of an older copy as a string. Returns 1, or 0 if the copy has none. */
static int read_held(const struct sending *s, const char *name, struct buffer *out, struct fault *f)
{
	char path[PATH_MAX + NAME_ROOM + sizeof OLDER];
	snprintf(path, sizeof path, "%s/" OLDER "/%s" HELD, s->here, name);
	if (access(path, F_OK) < 0)
		return 0;
	if (file_read(path, out, f) < 0)
		return -1;
	write_u8(out, 0);
	return buffer_check(out, FAULT_WORDS("the list"), f) < 0 ? -1 : 1;
}

static void read_content(const struct sending *s, struct dated *d)
{
	struct buffer text;
	struct description held;
	struct fault ignored;
	buffer_init(&text, BACKUP_TOLD_MAX);
	if (read_held(s, d->name, &text, &ignored) > 0) {
		coverage_parse((char *)text.data, &held);
		dated_take(d, &held);
	}
	buffer_clear(&text);
}

/* Whether the new backup lacks nothing of a copy there, which is not fetched for that. */
static int covers_there(struct sending *s, const struct new_backup *new, const char *name,
			struct fault *f)
{
	char commands[2 * DATED_SIZE + 80];
	struct description old = { .private.state.changes = -1 };
	struct buffer held;
	snprintf(commands, sizeof commands, "-ls -1 %s\n-ls -1 %s/" ATTACHMENTS "\n", name, name);
	if (sftp_do(&s->sftp, commands, f) < 0)
		return -1;
	buffer_init(&held, BACKUP_TOLD_MAX);
	int rc = read_held(s, name, &held, f);
	if (rc > 0)
		coverage_parse((char *)held.data, &old);
	old.private.is_of_home = is_of_home(s, name);
	if (rc > 0)
		rc = coverage_check_store(new, old.store, name, f);
	else if (rc == 0 && !old.private.is_of_home)
		rc = fault_set(f, FAULT_REFUSED, "this backup dates from before the node was "
						 "restored, so it may hold data that the node no "
						 "longer has. If you are sure that nothing is "
						 "missing, delete the backup by hand on the remote "
						 "machine");
	buffer_clear(&held);
	return rc == 0 ? covers_files(s, new, name, &old, f) : rc;
}

static int prune_one(struct sending *s, const struct new_backup *new, const char *name,
		     struct fault *f)
{
	return covers_there(s, new, name, f) < 0 ? -1 : remove_there(s, name, f);
}

void send_prune(struct sending *s, const struct pruning *p, struct dated_keep keep)
{
	char place[sizeof s->place];
	struct fault why;
	const bool has_held = s->count > 0 && fetch_held(s, &why) == 0;
	for (unsigned i = 0; has_held && i < s->count; i++)
		read_content(s, &s->there[i]);
	dated_sort(s->there, s->count);
	for (unsigned i = 0; i < s->count; i++) {
		if (!dated_is_due(s->there, s->count, i, keep))
			continue;
		const int rc = has_held ? prune_one(s, p->new, s->there[i].name, &why) : -1;
		remote_write(&s->sftp.to, s->there[i].name, place);
		p->told(p->ctx, place, rc < 0 ? &why : NULL);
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
