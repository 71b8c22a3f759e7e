/* Restores the keys of the node, those of its beneficiaries, and its settings. */
#include "cli/backup/restore_keys.h"

#include <dirent.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/home/home.h"
#include "store/files/keyfile.h"
#include "store/files/owner.h"
#include "store/files/sealed.h"

#define TEXT_FILE_MAX 65536
#define NEXT ".next"

static int import_key(const char *copies, const char *name, const char *keys, struct fault *f)
{
	uint8_t key[32];
	char from[PATH_MAX], to[PATH_MAX];
	struct owner was;
	if (made_path(copies, name, from, f) < 0 || made_path(keys, name, to, f) < 0 ||
	    keyfile_read_copy(from, key, f) < 0)
		return -1;
	owner_enter(&was, to);
	const int rc = keyfile_create(to, key, f);
	owner_leave(&was);
	explicit_bzero(key, sizeof key);
	return rc;
}

int restore_keys_import(const char *copies, const char *to, struct fault *f)
{
	static const struct {
		const char *name;
		bool needed;
	} key_file[] = {
		{ "sign.key", true }, { "link.key", true }, { "cosign.key", false },
		{ "hash.key", false }, { "recovery.key", false },
		{ "sign.key.next", false }, { "link.key.next", false },
		{ "link.1.key", false }, { "link.2.key", false },
	};
	char keys[PATH_MAX];
	int rc = made_path(to, "keys", keys, f) < 0 ? -1 : made_folder(NULL, keys, f);
	for (size_t i = 0; rc == 0 && i < sizeof key_file / sizeof *key_file; i++) {
		if (key_file[i].needed || made_exists(copies, key_file[i].name))
			rc = import_key(copies, key_file[i].name, keys, f);
	}
	return rc;
}

static bool differs(const char *a, const char *b, const char *name)
{
	uint8_t key[2][32];
	struct fault ignored;
	const bool is_different = home_key(a, name, key[0], &ignored) == 0 &&
				  home_key(b, name, key[1], &ignored) == 0 &&
				  memcmp(key[0], key[1], sizeof key[0]) != 0;
	explicit_bzero(key, sizeof key);
	return is_different;
}

static int copy_folder(const char *from, const char *to, const char *name, bool skips_next,
		       struct made *made, struct fault *f)
{
	char source[PATH_MAX], target[PATH_MAX], file[2][PATH_MAX];
	if (made_path(from, name, source, f) < 0 || made_path(to, name, target, f) < 0)
		return -1;
	DIR *all = opendir(source);
	if (!all)
		return 0;
	int rc = made_folder(made, target, f);
	for (const struct dirent *e; rc == 0 && (e = readdir(all));) {
		if (*e->d_name == '.' || (skips_next && strstr(e->d_name, NEXT)))
			continue;
		if (made_path(source, e->d_name, file[0], f) < 0 ||
		    made_path(target, e->d_name, file[1], f) < 0)
			rc = -1;
		else
			rc = made_copy(made, file[0], file[1], SEALED_BYTES_MAX, 0600, f);
	}
	closedir(all);
	return rc;
}

/* The next keys belong to a rotation that is over if the target has another signing key. */
int restore_keys_merge(const char *from, const char *to, struct made *made, struct fault *f)
{
	return copy_folder(from, to, "keys", differs(from, to, "keys/sign.key"), made, f);
}

int restore_beneficiaries(const char *from, const char *to, struct made *made, struct fault *f)
{
	return copy_folder(from, to, "private", false, made, f);
}

const char *const restore_settings_files[] = { "authority.vkey", "tracd.conf", NULL };

int restore_settings(const char *from, const char *to, struct made *made, struct fault *f)
{
	char source[PATH_MAX], target[PATH_MAX];
	for (const char *const *name = restore_settings_files; *name; name++) {
		if (made_path(from, *name, source, f) < 0 || made_path(to, *name, target, f) < 0 ||
		    made_copy(made, source, target, TEXT_FILE_MAX, 0640, f) < 0)
			return -1;
	}
	return 0;
}
