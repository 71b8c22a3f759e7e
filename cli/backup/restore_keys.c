/* Restores the keys of the node and those of its beneficiaries. */
#include "cli/backup/restore_keys.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/core/home/home.h"
#include "store/files/keyfile.h"
#include "store/files/owner.h"

static const struct {
	const char *name;
	bool needed;
} key_file[] = {
	{ "sign.key", true }, { "link.key", true }, { "cosign.key", false },
	{ "hash.key", false },
	{ "sign.key.next", false }, { "link.key.next", false },
	{ "link.1.key", false }, { "link.2.key", false },
};

/* --- from a folder --- */

static int copy_key(struct restoring_keys *k, const char *name, bool needed, struct fault *f)
{
	uint8_t key[32];
	char in_home[64], from[PATH_MAX], to[PATH_MAX];
	snprintf(in_home, sizeof in_home, "keys/%s", name);
	if (made_path(k->home, in_home, to, f) < 0)
		return -1;
	if (access(to, F_OK) == 0)
		return 0;
	if (!k->from && !needed)
		return 0;
	if (!k->from)
		return fault_set(f, FAULT_USAGE, "%s is missing, and this backup contains no keys. "
						 "Use --keys with a keys.sealed file, or with a "
						 "directory that holds copies of the keys", to);
	if (made_path(k->from, name, from, f) < 0)
		return -1;
	if (!needed && access(from, F_OK) < 0)
		return 0;
	if (keyfile_read_copy(from, key, f) < 0)
		return -1;
	struct owner was;
	owner_enter(&was, to);
	int rc = keyfile_create(to, key, f);
	owner_leave(&was);
	explicit_bzero(key, sizeof key);
	return rc == 0 ? made_note(k->made, to, f) : -1;
}

/* --- from a sealed file --- */

/* Writes one file of keys.sealed back. Keys of beneficiaries are restored only if the home has
 * none at all: the sealed file may contain some that were deleted on request since. */
static int put_back(void *ctx, const char *name, struct span secret, struct fault *f)
{
	struct restoring_keys *k = ctx;
	const bool is_private = !strncmp(name, "private/", 8), is_home = !strncmp(name, "home/", 5);
	char path[PATH_MAX], folder[PATH_MAX];
	if ((is_private && k->has_private) || (is_home && k->backup_keys))
		return 0;
	if (is_home)
		return made_path(k->home, name + 5, path, f) < 0 ? -1
			: made_file(k->made, path, secret, 0640, f);
	if (made_path(k->home, name, path, f) < 0 || made_path(k->home, "private", folder, f) < 0 ||
	    (is_private && made_folder(k->made, folder, f) < 0))
		return -1;
	return made_file(k->made, path, secret, 0600, f);
}

static int unseal(struct restoring_keys *k, const char *file, struct fault *f)
{
	char passphrase[PASSPHRASE_MAX + 1];
	if (passphrase_get(k->passphrase_file, false, passphrase, f) < 0)
		return -1;
	k->unsealed = true;
	int rc = sealed_keys_read(file, passphrase, put_back, k, &k->sealed, f);
	explicit_bzero(passphrase, sizeof passphrase);
	return rc;
}

/* --- choice of the source --- */

static bool has(const char *home, const char *name)
{
	char path[PATH_MAX];
	return home_path(home, name, path) && access(path, F_OK) == 0;
}

/* Finds the keys.sealed file to use: the one given with --keys, else that of the backup if the home
 * lacks keys. */
static bool find_sealed(const struct restoring_keys *k, char out[PATH_MAX])
{
	if (k->from)
		return sealed_keys_find(k->from, out);
	const bool lacks_none = k->has_private && has(k->home, "keys/sign.key");
	return !lacks_none && *k->backup_keys && sealed_keys_find(k->backup_keys, out);
}

int restore_keys(struct restoring_keys *k, struct fault *f)
{
	k->has_private = has(k->home, "private");
	if (find_sealed(k, k->sealed_path) && unseal(k, k->sealed_path, f) < 0)
		return -1;
	for (size_t i = 0; i < sizeof key_file / sizeof *key_file; i++) {
		if (copy_key(k, key_file[i].name, key_file[i].needed, f) < 0)
			return -1;
	}
	return 0;
}

int restore_mark(struct made *m, const char *home, struct fault *f)
{
	static const char text[] = "from a backup\n";
	char path[PATH_MAX];
	if (made_path(home, "restored", path, f) < 0)
		return -1;
	if (access(path, F_OK) == 0)
		return 0;
	const struct span bytes = { (const uint8_t *)text, sizeof text - 1 };
	return made_file(m, path, bytes, 0640, f);
}

int restore_note_entries(struct made *m, const char *home, uint64_t entries, struct fault *f)
{
	char path[2][PATH_MAX], text[32];
	const int size = snprintf(text, sizeof text, "%llu\n", (unsigned long long)entries);
	const struct span bytes = { (const uint8_t *)text, (size_t)size };
	if (made_path(home, RESTORED_ENTRIES, path[0], f) < 0 ||
	    made_path(home, RESTORED_UNCOUNTED, path[1], f) < 0)
		return -1;
	unlink(path[0]);
	unlink(path[1]);
	return made_file(m, path[0], bytes, 0640, f) < 0 ? -1
		: made_file(m, path[1], (struct span){ bytes.data, 0 }, 0640, f);
}
