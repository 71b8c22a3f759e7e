/* trac restore: recreates the home of a node from its keys or from a backup. */
#include <string.h>
#include <sys/stat.h>

#include "cli/backup/restore_backup.h"
#include "cli/backup/restore_sealed.h"
#include "cli/core/home/drive_files.h"
#include "cli/core/output/lang.h"
#include "cli/node/init.h"
#include "cli/terminal/verb.h"
#include "proto/base/shell.h"

/* The directory of --keys, or the file in it that has the keys. */
struct named_keys {
	struct backup_search found;
	char path[PATH_MAX];
	bool is_file;
};

/* A file, or a directory of unencrypted keys, needs no search. */
static int search_keys(struct named_keys *k, const char *keys, const struct home *node,
		       struct fault *f)
{
	struct backup_search *s = &k->found;
	struct stat st;
	snprintf(k->path, sizeof k->path, "%s", keys);
	k->is_file = stat(keys, &st) == 0 && S_ISREG(st.st_mode);
	if (k->is_file || made_exists(keys, "sign.key"))
		return 0;
	if (search_backups(s, keys, node, f) < 0)
		return -1;
	if (s->chosen && made_exists(s->from, SEALED_BACKUP))
		k->is_file = home_path(s->from, SEALED_BACKUP, k->path);
	else if (*s->keys)
		k->is_file = snprintf(k->path, sizeof k->path, "%s", s->keys) > 0;
	return 0;
}

/* Names the backup to open. A backup that is its own source of keys is opened only once. */
static void choose_backup(struct opened *o, const struct backup_search *found,
			  const struct named_keys *keys)
{
	o->backup = found->from;
	if (*found->keys)
		o->nearby_keys = found->keys;
	if (!strcmp(keys->found.from, found->from) && made_exists(found->from, SEALED_BACKUP))
		o->named_keys = NULL;
}

static int restore_from_keys(struct context *c, const struct arguments *a,
			     const struct named_keys *keys, struct opened *o, struct fault *f)
{
	const struct backup_search *found = &keys->found;
	/* a role on the command line comes with settings that a backup would override */
	if (keys->is_file && a->count == 0 && found->chosen) {
		choose_backup(o, found, keys);
		return restore_backup(c, found, o, f);
	}
	if (keys->is_file)
		return restore_sealed(c, a, o, f);
	if (a->count == 0 && found->chosen)
		return fault_set(f, FAULT_USAGE,
				 "%s holds a backup, but no keys. Find the drive or the file that has "
				 "the keys, and run: %s",
				 given(a, "keys"),
				 shell_command("trac restore --from %s --keys KEYS", given(a, "keys")).text);
	if (a->count == 0 || strchr(a->operand[0], '/'))
		return fault_set(f, FAULT_USAGE, "nothing to restore from. For a backup, use "
						 "--from DIR. For encrypted keys, use --keys "
						 "FILE. For unencrypted keys, use --keys "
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

static int run_private(struct context *c, const char *from, struct opened *o, struct fault *f)
{
	struct backup_search found = { 0 };
	struct home h;
	int rc = home_read_keyless(c->home, &h, f) < 0 ? -1 : search_backups(&found, from, &h, f);
	o->backup = found.from;
	/* An unencrypted backup needs no keys for this. */
	if (made_exists(found.from, SEALED_BACKUP))
		o->nearby_keys = found.keys;
	if (rc == 0)
		rc = restore_private(c, &found, o, f);
	search_clear(&found);
	return rc;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	struct backup_search backups = { 0 };
	struct named_keys keys = { 0 };
	struct opened o = {
		.home = c->home, .nearby_keys = keys.found.keys,
		.secret = { .file = given(a, "passphrase-file") },
	};
	const char *from = given(a, "check") ? given(a, "check") : given(a, "from");
	if (given(a, "private") && !given(a, "check"))
		return run_private(c, given(a, "private"), &o, f);
	int rc = from ? search_backups(&backups, from, NULL, f) : 0;
	if (rc == 0 && given(a, "keys")) {
		rc = search_keys(&keys, given(a, "keys"), backups.chosen ? &backups.node : NULL, f);
		o.named_keys = keys.path;
	}
	if (from)
		choose_backup(&o, &backups, &keys);
	if (rc == 0 && given(a, "check"))
		rc = restore_check(c, &backups, &o, f);
	else if (rc == 0)
		rc = from ? restore_backup(c, &backups, &o, f)
			  : restore_from_keys(c, a, &keys, &o, f);
	search_clear(&backups);
	search_clear(&keys.found);
	return rc;
}

static const struct option_row option[] = {
	{ "from", 0, "DIR", false, N_("restore the backup that trac backup wrote to DIR") },
	{ "check", 0, "DIR", false, N_("only verify that the backup in DIR can be restored, and "
				       "show what it contains") },
	{ "private", 0, "DIR", false, N_("replace only the private data, from the backup in DIR; "
					 "stop tracd first") },
	{ "keys", 0, "DIR", false, N_("take the keys from there: a backup, its file backup.sealed "
				      "or keys.sealed, or a directory with copies of the key files") },
	{ "passphrase-file", 0, "FILE", false, N_("read the recovery code or the passphrase from the "
						  "first line of FILE instead of asking") },
	{ "network", 0, "NAME", false, N_("for an authority: the name of its network") },
	INIT_OPTIONS,
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_restore = {
	.name = "restore", .operands = "[authority|hub|workshop]",
	.summary = N_("restore a lost node from a backup, or from its keys"),
	.manual = N_("Restores a node from the backup given by --from, and asks for its recovery\n"
		     "code. Use --keys if you have newer keys than the backup, or if it has none. If\n"
		     "that directory holds a backup, you can omit --from, unless you give a role as\n"
		     "an argument.\n\n"
		     "If the command is interrupted, tracd does not start until you have repeated it.\n\n"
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
