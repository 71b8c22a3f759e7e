/* Restores a home from a keys.sealed file, without any backup of the store. */
#include "cli/backup/restore_sealed.h"

#include <libgen.h>
#include <string.h>
#include <unistd.h>

#include "cli/backup/restore_backup.h"
#include "cli/backup/restore_keys.h"
#include "cli/core/home/home.h"
#include "cli/core/node/status.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/node/init.h"
#include "cli/terminal/wrap.h"
#include "proto/base/shell.h"
#include "store/home/settings.h"

/* Where tracd-backup.service writes. */
#define NIGHTLY_BACKUPS "/var/backups/tracd"

static int make_folders(struct made *m, const char *home, struct fault *f)
{
	static const char *const name[] = { "", "/keys", "/store" };
	char path[PATH_MAX + 8];
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < sizeof name / sizeof *name; i++) {
		snprintf(path, sizeof path, "%s%s", home, name[i]);
		rc = made_folder(m, path, f);
	}
	return rc;
}

static int refuse_used(const char *home, struct fault *f)
{
	static const char *const name[] = { "tracd.conf", "store/data.mdb" };
	char path[PATH_MAX];
	for (unsigned i = 0; i < sizeof name / sizeof *name; i++) {
		if (home_path(home, name[i], path) && access(path, F_OK) == 0)
			return fault_set(f, FAULT_REFUSED,
				"%s already exists, and a node is never overwritten. Restore into "
				"an empty directory", path);
	}
	return 0;
}

/* The keys are in place: trac init makes the rest, as after a restore that was interrupted. */
static int restore_older(struct context *c, const struct arguments *a, struct fault *f)
{
	struct arguments own = *a;
	char keys[PATH_MAX];
	if (!home_path(c->home, "keys", keys))
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", c->home);
	for (unsigned i = 0; i < own.given_count; i++) {
		if (!strcmp(own.given[i].name, "keys"))
			own.given[i].value = keys;
	}
	return init_home(c, &own, f);
}

static bool find_backup_in(const char *folder, const struct home *h, char out[PATH_MAX])
{
	struct backup_search found;
	const bool has = search_backups(&found, folder, h, &(struct fault){ 0 }) == 0
			 && found.chosen;
	snprintf(out, PATH_MAX, "%s", found.from);
	search_clear(&found);
	return has;
}

/* Finds a backup of the restored node: next to its sealed keys, or else a nightly one. */
static bool find_backup(const char *home, const char *sealed, char out[PATH_MAX])
{
	char folder[PATH_MAX];
	struct fault ignored;
	struct home h;
	snprintf(folder, sizeof folder, "%s", sealed);
	return home_read_keyless(home, &h, &ignored) == 0 &&
	       (find_backup_in(dirname(folder), &h, out) ||
		(home_is_service(home) && find_backup_in(NIGHTLY_BACKUPS, &h, out)));
}

static bool is_authority(const char *home)
{
	static struct settings set;
	struct fault ignored;
	return settings_read(&set, home, &ignored) == 0 && set.role == TRAC__ROLE__AUTHORITY;
}

static int restored_print(struct context *c, const struct restoring_keys *k, const char *backup,
			  struct fault *f)
{
	char advice[SAID_ROOM], command[COMMAND_MAX];
	const bool has_backup = backup != NULL;
	if (c->json)
		return json_print(c->out, json_pack(
			"{s:s, s:I, s:o}", "home", c->home, "keys", (json_int_t)k->sealed.keys,
			"backup", has_backup ? json_path(backup) : json_null()), f);
	if (c->quiet)
		return 0;
	if (home_is_standalone(c->home))
		wrap_format(c->out, _("%s has its keys and settings again, but no events. The "
				      "events of a standalone workshop can be restored only from a "
				      "backup.\n"), c->home);
	else
		fprintf(c->out, _("The node in %s has its keys and settings again, and its events "
				  "will come back from its peers.\n"
				  "Private data (names, notes, recipients) and attachments are "
				  "only in backups, and were not restored.\n"
				  "Once the events are back, trac status reports how many events "
				  "refer to these missing data.\n"), c->home);
	if (has_backup)
		fprintf(c->out,
			_("%s is a backup of this node. To restore it too, run this before you start "
			  "the node: %s%s\n"),
			safe(backup), home_trac_command(c->home, command),
			shell_command("restore --from %s", backup).text);
	if (is_authority(c->home))
		wrap_format(c->out, _("This node is the network's authority, but its list of "
				      "members was not restored. Start the node, then %s\n"),
				    status_regain_members(c->home, advice));
	return 0;
}

int restore_sealed(struct context *c, const struct arguments *a, const char *sealed,
		   struct fault *f)
{
	struct made made = { .stayed = json_array() };
	struct restoring_keys k = {
		.home = c->home, .from = sealed, .made = &made,
		.passphrase_file = given(a, "passphrase-file"),
	};
	char conf[PATH_MAX], backup[PATH_MAX];
	int rc = refuse_used(c->home, f);
	if (rc == 0)
		rc = make_folders(&made, c->home, f);
	if (rc == 0)
		rc = restore_keys(&k, f);
	const bool is_whole = rc == 0 && home_path(c->home, "tracd.conf", conf)
			      && access(conf, F_OK) == 0;
	if (rc == 0 && !is_whole && !a->count)
		rc = fault_set(f, FAULT_USAGE, "this key file comes from an older version, and "
					       "does not identify its node. Repeat the command "
					       "with workshop, hub or authority as its argument "
					       "(as in trac restore hub), and add the options that "
					       "you gave to trac init");
	if (rc == 0 && is_whole)
		rc = restore_mark(&made, c->home, f);
	if (rc == 0 && is_whole)
		rc = restore_note_entries(&made, c->home, 0, f);
	if (rc == 0)
		rc = made_keep(&made, f);
	else
		made_undo(&made);
	json_decref(made.stayed);
	if (rc < 0)
		return -1;
	if (!is_whole)
		return restore_older(c, a, f);
	const bool has_backup = find_backup(c->home, sealed, backup);
	return restored_print(c, &k, has_backup ? backup : NULL, f) < 0 ? -1
		: restore_finish(c, !has_backup, f);
}
