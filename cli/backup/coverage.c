/* Describes a new backup, and compares it with older ones. */
#include "cli/backup/coverage.h"

#include <stdlib.h>
#include <string.h>

#include "cli/backup/backup_attachments.h"
#include "cli/backup/sealed_backup.h"
#include "store/upkeep/backup.h"

#define PRIVATE_LINE "private "

/* --- descriptions --- */

int coverage_describe(struct new_backup *new, struct buffer *out, struct fault *f)
{
	const struct verifier *own = &new->home->self.key;
	const bool has_store = made_exists(new->staged, "data.mdb");
	char file[PATH_MAX];
	struct backup_weight weight = { 0 };
	struct private_held held;
	if (made_path(new->staged, "data.mdb", file, f) < 0
	    || (has_store && store_backup_weigh(own, file, &weight, f) < 0)
	    || private_read_held(new->staged, &held, f) < 0)
		return -1;
	memcpy(new->label.network, new->home->network, sizeof new->label.network);
	memcpy(new->label.member, new->home->self.name, sizeof new->label.member);
	memcpy(new->label.standalone, new->home->standalone, sizeof new->label.standalone);
	new->label.entries = weight.own_scope ? 0 : weight.entries;
	backup_label_write(&new->label, out);
	if (!has_store)
		write_format(out, "%s 0 0\n", own->name);
	else if (store_backup_describe(own, file, out, f) == 0)
		out->used--; /* the NUL */
	else
		return -1;
	write_format(out, PRIVATE_LINE "%lld %lld %lld\n", (long long)held.state.origin,
		     (long long)held.state.changes, (long long)held.state.mark);
	return buffer_check(out, FAULT_WORDS("the list"), f);
}

void coverage_parse(char *text, struct description *out)
{
	struct private_held *held = &out->private;
	out->store = text + backup_label_parse(text, &out->label);
	const char *number = strchr(out->store, ' ');
	char *line = strstr(out->store, "\n" PRIVATE_LINE), *next;
	*held = (struct private_held){ .state.changes = -1 };
	held->own_entries = number ? strtoull(number, NULL, 10) : 0;
	if (!line)
		return;
	held->state.origin = strtoll(line + sizeof PRIVATE_LINE, &next, 10);
	held->state.changes = strtoll(next, &next, 10);
	held->state.mark = strtoll(next, &next, 10);
	if (*next != '\n')
		held->state.changes = -1;
	*line = '\0';
}

int coverage_read(const char *folder, struct buffer *text, struct description *out, struct fault *f)
{
	char path[PATH_MAX];
	buffer_init(text, BACKUP_TOLD_MAX);
	if (made_path(folder, SEALED_BACKUP, path, f) < 0
	    || sealed_backup_read_text(path, text, f) < 0)
		return -1;
	coverage_parse((char *)text->data, out);
	if (*out->label.code_id && out->private.state.changes >= 0)
		return 0;
	return fault_set(f, FAULT_UNPROVED, "%.300s is damaged or incomplete. Use another backup",
			 path);
}

/* --- comparisons --- */

int coverage_check_access(const struct new_backup *new, const char *code_id, bool has_passphrase,
			  struct fault *f)
{
	const bool opens_alike = !strcmp(code_id, new->label.code_id)
				 && (!has_passphrase || made_exists(new->folder, SEALED_KEYS));
	if (opens_alike || recovery_is_confirmed(new->home_path))
		return 0;
	return fault_set(
		f, FAULT_REFUSED,
		"the recovery code of the new backup is not confirmed yet. Run trac backup "
		"--confirm-code");
}

int coverage_check_store(const struct new_backup *new, char *store, const char *place,
			 struct fault *f)
{
	char file[PATH_MAX];
	const char *counts = strchr(store, ' ');
	if (counts && !strcmp(counts, " 0 0"))
		return 0;
	if (!made_exists(new->staged, "data.mdb"))
		return fault_set(f, FAULT_REFUSED,
				 "the backup %.300s holds events, and this node has none yet",
				 place);
	if (made_path(new->staged, "data.mdb", file, f) < 0)
		return -1;
	return store_backup_covers(&new->home->self.key, store, place, file, f);
}

int coverage_check_private(const char *home, const struct verifier *own, const char *folder,
			   struct fault *f)
{
	struct buffer text;
	struct description old;
	if (!made_exists(folder, SEALED_BACKUP))
		return private_covers_folder(home, own, folder, f);
	int rc = coverage_read(folder, &text, &old, f);
	if (rc == 0 && old.private.state.changes > 0)
		rc = private_covers(home, &old.private, f);
	buffer_clear(&text);
	return rc;
}

static int check_events(const struct new_backup *new, const char *folder, struct fault *f)
{
	char file[PATH_MAX];
	struct buffer text = { .max = BACKUP_TOLD_MAX };
	struct description old = { .store = NULL };
	int rc = made_path(folder, "data.mdb", file, f);
	if (rc == 0 && made_exists(folder, SEALED_BACKUP)) {
		rc = coverage_read(folder, &text, &old, f);
	} else if (rc == 0) {
		rc = store_backup_describe(&new->home->self.key, file, &text, f);
		old.store = (char *)text.data;
	}
	if (rc != 0)
		fault_prefix(f, "the existing backup cannot be read. Delete it, or choose another "
				"directory");
	else
		rc = coverage_check_store(new, old.store, folder, f);
	buffer_clear(&text);
	return rc;
}

int coverage_check_data(const struct new_backup *new, const char *folder, struct fault *f)
{
	char data[PATH_MAX];
	if (!backup_find_data(folder, data))
		return 0;
	if (check_events(new, folder, f) < 0)
		return -1;
	return coverage_check_private(new->home_path, &new->home->self.key, folder, f);
}

int coverage_check(const struct new_backup *new, const char *folder, struct fault *f)
{
	char data[PATH_MAX], attachments[2][PATH_MAX];
	struct backup_label label;
	const bool has_data = backup_find_data(folder, data);
	const bool has_passphrase = made_exists(folder, SEALED_KEYS);
	backup_label_read(folder, &label);
	if (made_path(folder, ATTACHMENTS, attachments[0], f) < 0
	    || made_path(new->folder, ATTACHMENTS, attachments[1], f) < 0
	    || coverage_check_data(new, folder, f) < 0
	    || attachments_cover(attachments[0], attachments[1], f) < 0)
		return -1;
	if (!has_data && !has_passphrase)
		return 0;
	return coverage_check_access(new, label.code_id, has_passphrase, f);
}
