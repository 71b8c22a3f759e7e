/* trac restore: recreates the home of a node from its keys or from a backup. */
#include <dirent.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/node/backup_dated.h"
#include "cli/node/init.h"
#include "cli/node/restore_backup.h"
#include "cli/node/restore_keys.h"
#include "cli/node/restore_sealed.h"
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
		return fault_set(f, FAULT_USAGE, "is the lost node an authority, a hub or a workshop? "
				 "with a backup, --from names its folder");
	if (!given(a, "keys"))
		return fault_set(f, FAULT_USAGE, "--keys is missing: the folder that holds the copies of "
				 "sign.key and link.key of this node");
	if (!given(a, "peer"))
		return fault_set(f, FAULT_USAGE, "--peer is missing: the log comes back from the nodes that "
				 "hold it");
	return init_home(c, a, f);
}

static const struct option_row option[] = {
	{ "from", 0, "DIR", false, N_("the folder that trac backup wrote, instead of the peers") },
	{ "check", 0, "DIR", false, N_("only verify that backup, and say what would be there") },
	{ "private", 0, "DIR", false, N_("replace only the private data of this stopped node, from that "
					 "backup") },
	{ "keys", 0, "DIR", false, N_("what trac backup --keys wrote, a folder or its keys.sealed; or a "
				      "folder with copies of the keys") },
	{ "passphrase-file", 0, "FILE", false, N_("of keys.sealed: its first line; else it is asked") },
	{ "network", 0, "NAME", false, N_("authority: the network that it founded") },
	INIT_OPTIONS,
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_restore = {
	.name = "restore", .operands = "[authority|hub|workshop]",
	.summary = N_("make the home of a lost node anew from its keys"),
	.manual = N_("Restores the backup in --from, or the one in the folder --keys. With keys alone, the\n"
		     "events come back from the peers, but names, notes, recipients and attachments do not.\n"
		     "Until the peers have answered, the node records and looks up, but publishes nothing.\n"
		     "Events that neither the backup nor a peer holds are lost."),
	.json = "{\"home\", \"network\", \"member\", \"authority_vkey\", \"sign_vkey\",\n"
		" \"join_address\": string};\n"
		" from sealed keys alone {\"home\": string, \"keys\": N, \"backup\": string|null};\n"
		" from a backup {\"home\", \"from\": string, \"logs\", \"entries\", \"own_entries\", \"keys\",\n"
		" \"attachments\", \"damaged\", \"review\", \"beneficiaries\": N, \"stayed\": [string],\n"
		" \"private\": as of trac backup};\n"
		" with --private {\"home\", \"from\": string, \"replaced\": string|null, \"private\"};\n"
		" with --check {\"from\", \"member\": string, \"entries\", \"own_entries\", \"attachments\",\n"
		" \"review\", \"keys\", \"beneficiaries\": N, \"sealed\", \"opened\": bool, \"damaged\": [string],\n"
		" \"private\"}",
	.option = option, .least = 0, .most = 1, .run = run,
};
