/* Finds the code of a backup, and decrypts the backup and its keys. */
#include "cli/backup/opened.h"

#include <libgen.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/backup/old_archive.h"
#include "cli/backup/restore_keys.h"
#include "cli/backup/sealed_backup.h"
#include "cli/core/home/backup_label.h"
#include "cli/core/home/drive_files.h"

static bool has_id(const struct recovery_code *code, const char *id)
{
	char own[RECOVERY_ID_SIZE];
	recovery_id(code, own);
	return strcmp(own, id) == 0;
}

static int make_directory(const struct opened *o, const char *name, char out[PATH_MAX],
			  struct fault *f)
{
	if (made_path(o->staging.path, name, out, f) < 0)
		return -1;
	staging_remove_tree(out);
	return made_folder(NULL, out, f);
}

/* --- finding the code --- */

static bool takes_code_from(struct opened *o, const char *directory, const char *id)
{
	return recovery_read(directory, &o->code, &(struct fault){ 0 }) == 0
	       && has_id(&o->code, id);
}

static int refuse_code(const char *path, const char *id, struct fault *f)
{
	return fault_set(
		f, FAULT_UNPROVED,
		"%.300s needs the code on the recovery sheet %s. If that is the sheet that you "
		"have used, the file is damaged",
		path, id);
}

static int try_passphrase(struct opened *o, const char *keys, const char *path, const char *id,
			  struct fault *f)
{
	char directory[PATH_MAX];
	if (make_directory(o, "unlocking", directory, f) < 0
	    || sealed_keys_read(keys, o->secret.text, directory, f) < 0)
		return -1;
	return takes_code_from(o, directory, id) ? 0 : refuse_code(path, id, f);
}

static int try_secret(struct opened *o, const char *path, const char *id, struct fault *f)
{
	char folder[PATH_MAX], keys[PATH_MAX];
	snprintf(folder, sizeof folder, "%s", path);
	if (!home_path(dirname(folder), SEALED_KEYS, keys) || access(keys, F_OK) < 0)
		snprintf(keys, sizeof keys, "%s", o->nearby_keys);
	if (secret_read(&o->secret, *keys ? SECRET_EITHER : SECRET_CODE, f) < 0)
		return -1;
	const bool is_code = recovery_parse(o->secret.text, &o->code, f) == 0;
	if (is_code && has_id(&o->code, id)) {
		o->is_code_typed = true;
		return 0;
	}
	if (is_code)
		refuse_code(path, id, f);
	if (!*keys)
		return -1;
	struct fault why;
	if (try_passphrase(o, keys, path, id, &why) == 0)
		return 0;
	if (!is_code && !recovery_resembles(o->secret.text))
		*f = why;
	return -1;
}

static int find_code(struct opened *o, const char *path, struct fault *f)
{
	struct backup_label label;
	if (access(path, R_OK) < 0)
		return fault_set(f, FAULT_REFUSED,
				 "you cannot read %.300s. Repeat the command with sudo", path);
	if (!backup_label_read_file(path, &label))
		return fault_set(f, FAULT_UNPROVED,
				 "%.300s is damaged or incomplete. Use another backup", path);
	if (takes_code_from(o, o->staging.path, label.code_id)
	    || (!o->ignores_home && takes_code_from(o, o->home, label.code_id)))
		return 0;
	int rc;
	do
		rc = try_secret(o, path, label.code_id, f);
	while (rc < 0 && secret_retry(&o->secret, f));
	return rc;
}

/* --- keys --- */

static int take_sealed_keys(struct opened *o, const char *path, struct fault *f)
{
	const char *slash = strrchr(path, '/');
	struct backup_label label;
	o->has_unsealed = true;
	if (backup_label_read_file(path, &label)
	    || !strcmp(slash ? slash + 1 : path, SEALED_BACKUP))
		return find_code(o, path, f) < 0
			       ? -1
			       : sealed_backup_extract(path, &o->code, SEALED_KEYS_ONLY,
						       o->staging.path, f);
	if (secret_read(&o->secret, SECRET_PASSPHRASE, f) < 0)
		return -1;
	return sealed_keys_read(path, o->secret.text, o->staging.path, f);
}

static int take_keys(struct opened *o, struct fault *f)
{
	struct stat st;
	if (o->named_keys && stat(o->named_keys, &st) == 0 && S_ISREG(st.st_mode))
		return take_sealed_keys(o, o->named_keys, f);
	if (o->named_keys)
		return restore_keys_import(o->named_keys, o->staging.path, f);
	/* Only sealed keys of old versions have those of beneficiaries, which the home may lack. */
	const bool home_lacks_none = !o->ignores_home && made_exists(o->home, "keys/sign.key")
				     && home_has(o->home, "private");
	if (o->is_sealed || home_lacks_none || !*o->nearby_keys)
		return 0;
	return take_sealed_keys(o, o->nearby_keys, f);
}

/* --- the backup --- */

static int decrypt(struct opened *o, struct fault *f)
{
	char path[PATH_MAX];
	if (made_path(o->backup, SEALED_BACKUP, path, f) < 0 || find_code(o, path, f) < 0
	    || make_directory(o, "backup", o->plain, f) < 0
	    || sealed_backup_extract(path, &o->code, SEALED_ALL, o->plain, f) < 0)
		return -1;
	o->has_unsealed = true;
	return restore_keys_merge(o->plain, o->staging.path, NULL, f);
}

/* The settings of the backup take the place of those that came with other keys. */
static int take_settings(const struct opened *o, struct fault *f)
{
	char path[PATH_MAX];
	for (const char *const *name = restore_settings_files; *name; name++) {
		if (home_path(o->staging.path, *name, path))
			unlink(path);
	}
	return restore_settings(o->plain, o->staging.path, NULL, f);
}

const char *opened_files(const struct opened *o)
{
	return o->is_sealed ? o->plain : o->staging.path;
}

int opened_open(struct opened *o, struct fault *f)
{
	char data[PATH_MAX];
	if (o->backup && !backup_find_data(o->backup, data))
		return fault_set(f, FAULT_ABSENT, "%.300s does not contain a backup", o->backup);
	o->is_sealed = o->backup && made_exists(o->backup, SEALED_BACKUP);
	snprintf(o->plain, sizeof o->plain, "%s", o->backup ? o->backup : "");
	const uint64_t bytes = o->is_sealed ? made_size(o->backup, SEALED_BACKUP) : 0;
	if (staging_open(&o->staging, o->home, bytes, f) < 0 || take_keys(o, f) < 0
	    || (o->is_sealed && decrypt(o, f) < 0) || (o->backup && take_settings(o, f) < 0))
		return -1;
	if (o->backup && old_archive_extract(o->plain, opened_files(o), f) < 0)
		return -1;
	if (o->has_unsealed)
		o->sealed = sealed_keys_count(o->staging.path);
	return 0;
}

void opened_close(struct opened *o)
{
	staging_close(&o->staging);
	secret_clear(&o->secret);
	secret_wipe(&o->code, sizeof o->code);
}

bool opened_find_code(const struct opened *o, const char *backup, const struct recovery_code **code)
{
	struct backup_label label;
	*code = made_exists(backup, SEALED_BACKUP) ? &o->code : NULL;
	return !*code || (backup_label_read(backup, &label) && has_id(*code, label.code_id));
}
