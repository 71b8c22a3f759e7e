/* trac restore: recreates the home of a node from its keys or from a backup. */
#include <sys/stat.h>

#include "cli/backup/restore_backup.h"
#include "cli/backup/restore_keys.h"
#include "cli/backup/restore_sealed.h"
#include "cli/core/output/lang.h"
#include "cli/node/init.h"
#include "cli/terminal/verb.h"
#include "proto/base/shell.h"

/* Searches the directory of --keys. A file, or a directory of unencrypted keys, needs no search. */
static int search_keys(struct backup_search *s, const char *keys, const struct home *node,
		       struct fault *f)
{
	struct stat st;
	if (stat(keys, &st) == 0 && S_ISREG(st.st_mode))
		snprintf(s->keys, sizeof s->keys, "%s", keys);
	return *s->keys || made_exists(keys, "sign.key") ? 0 : search_backups(s, keys, node, f);
}

static int restore_from_keys(struct context *c, const struct arguments *a,
			     const struct backup_search *found, struct fault *f)
{
	/* a role on the command line comes with settings that a backup would override */
	if (*found->keys && a->count == 0 && found->chosen)
		return restore_backup(c, found, found->keys, given(a, "passphrase-file"), f);
	if (*found->keys)
		return restore_sealed(c, a, found->keys, f);
	if (a->count == 0 && found->chosen)
		return fault_set(f, FAULT_USAGE,
				 "%s holds a backup, but no keys. Find the drive or the file that has "
				 "the keys, and run: %s",
				 given(a, "keys"),
				 shell_command("trac restore --from %s --keys KEYS", given(a, "keys")).text);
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

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	struct backup_search backups = { 0 }, sealed = { 0 };
	const char *keys = given(a, "keys");
	const char *from = given(a, "check") ? given(a, "check") : given(a, "from");
	if (given(a, "private") && !given(a, "check"))
		return restore_private(c, given(a, "private"), f);
	int rc = from ? search_backups(&backups, from, NULL, f) : 0;
	if (rc == 0 && keys)
		rc = search_keys(&sealed, keys, backups.chosen ? &backups.node : NULL, f);
	if (*sealed.keys)
		keys = sealed.keys;
	if (rc == 0 && given(a, "check"))
		rc = restore_check(c, &backups, keys, given(a, "passphrase-file"), f);
	else if (rc == 0)
		rc = from ? restore_backup(c, &backups, keys, given(a, "passphrase-file"), f)
			  : restore_from_keys(c, a, &sealed, f);
	search_clear(&backups);
	search_clear(&sealed);
	return rc;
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
		     "The command searches the subdirectories too, and the whole drive if it is\n"
		     "mounted under /media. It restores the backup with the newest data. To restore\n"
		     "an older one, give the directory of that backup.\n\n"
		     "Without a backup, the keys are enough to fetch the events from the node's\n"
		     "peers. Names, notes, recipients and attachments are then not restored. An\n"
		     "event is lost if neither a backup nor a peer holds it.\n\n"
		     "The restored node can record events and look up devices at once. It "
		     "publishes\n"
		     "nothing until its peers have answered.\n\n"
		     "Examples:\n"
		     "  sudo trac restore --check /media/usb\n"
		     "  sudo trac restore --from /media/usb"),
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
		" \"private\"};\n"
		" each use of a backup adds {\"made\": time or day, \"complete\": bool|null}",
	.option = option, .least = 0, .most = 1, .run = run,
};
