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

static int refuse_used(const char *home, struct fault *f)
{
	if (!made_exists(home, "tracd.conf"))
		return 0;
	return fault_set(f, FAULT_REFUSED, "%s/tracd.conf already exists, and a node is never "
			 "overwritten. Restore into an empty directory", home);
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

static int restored_print(struct context *c, const struct opened *k, const char *backup,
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

int restore_opened_keys(struct context *c, struct restore_home *h, struct opened *o,
			struct fault *f)
{
	char backup[PATH_MAX];
	if (restore_home_begin(h, f) < 0 || restore_home_keys(h, o, f) < 0 ||
	    restore_settings(o->staging.path, c->home, &h->made, f) < 0 ||
	    restore_home_mark(h, f) < 0 || restore_home_note_entries(h, 0, f) < 0 ||
	    restore_home_commit(h, o, f) < 0)
		return -1;
	opened_close(o);
	const bool has_backup = !o->backup && find_backup(c->home, o->named_keys, backup);
	return restored_print(c, o, has_backup ? backup : NULL, f) < 0 ? -1
		: restore_finish(c, !has_backup, f);
}

static int restore_without_settings(struct context *c, const struct arguments *a,
				    struct restore_home *h, struct opened *o, struct fault *f)
{
	if (!a->count)
		return fault_set(f, FAULT_USAGE, "this key file comes from an older version, and "
						 "does not identify its node. Repeat the command "
						 "with workshop, hub or authority as its argument "
						 "(as in trac restore hub), and add the options that "
						 "you gave to trac init");
	if (restore_home_begin(h, f) < 0 || restore_home_keys(h, o, f) < 0 ||
	    restore_home_commit(h, o, f) < 0)
		return -1;
	opened_close(o);
	return restore_older(c, a, f);
}

int restore_sealed(struct context *c, const struct arguments *a, struct opened *o, struct fault *f)
{
	struct restore_home h;
	int rc = restore_home_open(&h, c->home, f) < 0 || refuse_used(c->home, f) < 0 ? -1
		: opened_open(o, f);
	if (rc == 0)
		rc = made_exists(o->staging.path, "tracd.conf") ? restore_opened_keys(c, &h, o, f)
			: restore_without_settings(c, a, &h, o, f);
	opened_close(o);
	restore_home_close(&h);
	return rc;
}
