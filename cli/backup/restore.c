/* trac restore: recreates the home of a node from its keys or from a backup. */
#include <dirent.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/backup/backup_dated.h"
#include "cli/backup/restore_backup.h"
#include "cli/backup/restore_keys.h"
#include "cli/backup/restore_sealed.h"
#include "cli/node/init.h"
#include "cli/output/lang.h"
#include "cli/verb.h"

/* Finds the keys that were sealed last in a folder, or in its dated backups. */
static bool find_sealed(const char *folder, char sealed[PATH_MAX])
{
	char last[PATH_MAX];
	return sealed_keys_find(folder, sealed) ||
	       (dated_previous(folder, NULL, last) && sealed_keys_find(last, sealed));
}

/* Finds the sealed keys that --keys means, and the folder with them or with their dated backups.
 * trac init and trac backup --copy create a folder named after the member, so a subfolder counts if
 * it is the only one with keys. */
static bool find_keys(const char *named, char folder[PATH_MAX], char sealed[PATH_MAX])
{
	char inside[PATH_MAX];
	struct stat st;
	unsigned count = 0;
	snprintf(folder, PATH_MAX, "%s", named);
	if (find_sealed(named, sealed))
		return true;
	if (home_path(named, "sign.key", inside) && access(inside, F_OK) == 0)
		return false;
	DIR *all = opendir(named);
	for (const struct dirent *e; all && (e = readdir(all));) {
		if (*e->d_name == '.' || !home_path(named, e->d_name, inside) ||
		    stat(inside, &st) < 0 || !S_ISDIR(st.st_mode) || !find_sealed(inside, sealed))
			continue;
		snprintf(folder, PATH_MAX, "%s", inside);
		count++;
	}
	if (all)
		closedir(all);
	return count == 1 && find_sealed(folder, sealed);
}

static bool has_backup(const char *folder)
{
	char path[PATH_MAX];
	return dated_previous(folder, NULL, path) ||
	       (home_path(folder, "data.mdb", path) && access(path, F_OK) == 0);
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	char folder[PATH_MAX], sealed[PATH_MAX];
	const char *from = given(a, "from"), *keys = given(a, "keys");
	if (given(a, "check"))
		return restore_check(c, a, f);
	if (given(a, "private"))
		return restore_private(c, given(a, "private"), f);
	const bool is_sealed = keys && find_keys(keys, folder, sealed);
	if (from)
		return restore_backup(c, from, is_sealed ? sealed : keys,
				      given(a, "passphrase-file"), f);
	/* a role on the command line comes with settings that a backup would override */
	if (is_sealed && a->count == 0 && has_backup(folder))
		return restore_backup(c, folder, sealed, given(a, "passphrase-file"), f);
	if (is_sealed)
		return restore_sealed(c, a, sealed, f);
	if (a->count == 0)
		return fault_set(f, FAULT_USAGE, "nothing to restore from. For a backup, use "
						 "--from DIR. For encrypted keys, use --keys "
						 "keys.sealed. For unencrypted keys, use --keys "
						 "DIR, and give the node's role as an argument: "
						 "authority, hub or workshop");
	if (!given(a, "keys"))
		return fault_set(f, FAULT_USAGE, "--keys is missing. Give the directory that holds "
						 "the copies of this node's sign.key and link.key");
	if (!given(a, "peer"))
		return fault_set(f, FAULT_USAGE, "--peer is missing. Give the join line (key and "
						 "address) of a node from which to fetch this "
						 "node's log");
	return init_home(c, a, f);
}

static const struct option_row option[] = {
	{ "from", 0, "DIR", false, N_("restore the backup that trac backup wrote to DIR") },
	{ "check", 0, "DIR", false, N_("only verify the backup in DIR, and show what it "
				       "contains") },
	{ "private", 0, "DIR", false, N_("replace only the private data, from the backup in DIR; "
					 "stop tracd first") },
	{ "keys", 0, "DIR", false, N_("where the keys are: a backup made with --keys, a "
				      "keys.sealed file, or a directory with copies of the key "
				      "files") },
	{ "passphrase-file", 0, "FILE", false, N_("read the passphrase from the first line of FILE "
						  "instead of asking") },
	{ "network", 0, "NAME", false, N_("for an authority: the name of its network") },
	INIT_OPTIONS,
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_restore = {
	.name = "restore", .operands = "[authority|hub|workshop]",
	.summary = N_("restore a lost node from a backup, or from its keys"),
	.manual = N_("Restores a node from the backup given by --from. Use --keys to say where "
		     "the\n"
		     "node's keys are. If that directory also holds a backup, you can omit "
		     "--from,\n"
		     "unless you give a role as an argument.\n\n"
		     "Without a backup, the keys are enough to fetch the events from the node's\n"
		     "peers. Names, notes, recipients and attachments are then not restored. An\n"
		     "event is lost if neither a backup nor a peer holds it.\n\n"
		     "The restored node can record events and look up devices at once. It "
		     "publishes\n"
		     "nothing until its peers have answered.\n\n"
		     "Examples:\n"
		     "  sudo trac restore --check /media/usb/tracd\n"
		     "  sudo trac restore --from /media/usb/tracd"),
	.json = "{\"home\", \"network\", \"member\", \"authority_vkey\", \"sign_vkey\",\n"
		" \"join_address\": string};\n"
		" from sealed keys alone {\"home\": string, \"keys\": N, \"backup\": string|null};\n"
		" from a backup {\"home\", \"from\": string, \"logs\", \"entries\", \"own_entries\", \"keys\",\n"
		" \"attachments\", \"damaged\", \"review\", \"beneficiaries\": N, \"stayed\": [string],\n"
		" \"private\": as in trac backup, \"removals_undone_since\": time|null, \"tokens\": [NAME]};\n"
		" with --private {\"home\", \"from\": string, \"replaced\": string|null, \"private\",\n"
		" \"removals_undone_since\", \"tokens\"};\n"
		" with --check {\"from\", \"member\": string, \"entries\", \"own_entries\", \"attachments\",\n"
		" \"review\", \"keys\", \"beneficiaries\": N, \"sealed\", \"opened\": bool, \"damaged\": [string],\n"
		" \"private\"}",
	.option = option, .least = 0, .most = 1, .run = run,
};
