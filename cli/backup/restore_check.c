/* trac restore --check: verifies a backup before it is needed. */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/backup/backup_archive.h"
#include "cli/backup/backup_beside.h"
#include "cli/backup/restore_backup.h"
#include "cli/core/home/home.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/progress.h"
#include "cli/core/output/text.h"
#include "store/upkeep/backup.h"

struct rehearsal {
	struct context *c;
	const struct backup_search *found;
	const char *from;
	struct home home;
	struct backup backup;
	struct carrying attachments;
	struct private_counts counts;
	bool has_keys, opened;         /* keys.sealed exists; it was opened with its passphrase */
	struct sealed_count sealed;
	struct progress progress;
	json_t *damaged;
};

static void on_damaged(void *ctx, const struct fault *why)
{
	struct rehearsal *k = ctx;
	char text[FAULT_TEXT_MAX];
	json_array_append_new(k->damaged,
			      json_string(k->c->json ? why->text : lang_fault(why, text)));
}

static void on_progress(void *ctx, uint64_t entries)
{
	progress_update(ctx, 0, 0, entries);
}

static int look_store(struct rehearsal *k, struct fault *f)
{
	char file[PATH_MAX];
	if (made_path(k->from, "data.mdb", file, f) < 0)
		return -1;
	if (access(file, F_OK) < 0)
		return fault_set(f, FAULT_ABSENT, "%s is missing, so this directory does not "
						  "contain a backup", file);
	if (home_read_keyless(k->from, &k->home, f) < 0)
		return -1;
	k->backup = (struct backup){
		.authority = &k->home.authority, .own = &k->home.self.key,
		.progress = on_progress, .ctx = &k->progress,
	};
	store_guard(lang_text);
	progress_start(&k->progress, _("verifying"), !k->c->quiet && !k->c->json);
	int rc = store_backup_look(&k->backup, file, f);
	progress_end(&k->progress);
	return rc;
}

/* Verifies keys.sealed. Asks for the passphrase only in a terminal, where an empty answer skips
 * this check; a timer gets no prompt. */
static int look_keys(struct rehearsal *k, const char *named, const char *passphrase_file,
		     struct fault *f)
{
	char file[PATH_MAX], passphrase[PASSPHRASE_MAX + 1];
	snprintf(file, sizeof file, "%s", k->found->keys);
	if (named && !sealed_keys_find(named, file))
		return fault_set(f, FAULT_ABSENT, "%s: there is no " SEALED_KEYS, named);
	k->has_keys = access(file, F_OK) == 0;
	k->opened = named || (k->has_keys && (passphrase_file || isatty(STDIN_FILENO)));
	if (!k->opened)
		return 0;
	if (passphrase_get(passphrase_file, false, passphrase, f) < 0)
		return -1;
	k->opened = *passphrase != '\0';
	int rc = !k->opened ? 0 : sealed_keys_read(file, passphrase, NULL, NULL, &k->sealed, f);
	explicit_bzero(passphrase, sizeof passphrase);
	return rc;
}

static int check_look(struct rehearsal *k, struct fault *f)
{
	char folder[PATH_MAX];
	if (look_store(k, f) < 0 || made_path(k->from, ATTACHMENTS, folder, f) < 0)
		return -1;
	k->attachments = (struct carrying){ .tell = on_damaged, .ctx = k };
	if (attachments_look(&k->attachments, folder, f) < 0)
		return -1;
	manifest_report_missing(k->from, k->from, on_damaged, k);
	return private_verify(k->from, &k->counts, f) < 0 ? -1 : archive_check(k->from, f);
}

static void print_text(const struct rehearsal *k)
{
	const struct context *c = k->c;
	char n[2][NUMBER_TEXT];
	json_t *line;
	size_t i;
	fprintf(c->out, _("%s is a backup of %s, and contains:\n"),
			safe(k->from), k->home.self.name);
	fprintf(c->out,
		dngettext("trac", "%s verified entry, including %s from this node\n",
			  "%s verified entries, %s of them from this node\n", k->backup.entries),
		number_text(k->backup.entries, c->french, n[0]),
		number_text(k->backup.own_entries, c->french, n[1]));
	beside_print_held(c, &k->attachments, &k->counts, k->opened ? &k->sealed : NULL);
	if (!k->opened)
		fprintf(c->out, "%s\n", k->has_keys ?
			_("encrypted keys: not verified, because no passphrase was given") :
			_("no keys are in this backup, so a restore needs your own copies of the "
			  "directories keys/ and private/. To include the keys, use trac backup "
			  "--keys"));
	json_array_foreach(k->damaged, i, line)
		fprintf(c->out, "%s\n", safe_sentence(json_string_value(line)));
}

static int check_print(const struct rehearsal *k, struct fault *f)
{
	if (k->c->json)
		return json_print(k->c->out, search_json(k->found, json_pack(
			"{s:o, s:s, s:I, s:I, s:I, s:I, s:b, s:b, s:I, s:I, s:O, s:o}",
			"from", json_path(k->from), "member", k->home.self.name,
			"entries", (json_int_t)k->backup.entries,
			"own_entries", (json_int_t)k->backup.own_entries,
			"attachments", (json_int_t)k->attachments.files,
			"review", (json_int_t)k->counts.review, "sealed", (int)k->has_keys,
			"opened", (int)k->opened, "keys", (json_int_t)k->sealed.keys,
			"beneficiaries", (json_int_t)k->sealed.beneficiaries,
			"damaged", k->damaged, "private", private_json(&k->counts))), f);
	if (!k->c->quiet)
		print_text(k);
	return 0;
}

int restore_check(struct context *c, const struct backup_search *found, const char *keys,
		  const char *passphrase_file, struct fault *f)
{
	struct rehearsal k = {
		.c = c, .found = found, .from = found->from, .damaged = json_array()
	};
	search_print_choice(found, c);
	int rc = check_look(&k, f);
	if (rc == 0)
		rc = look_keys(&k, keys, passphrase_file, f);
	if (rc == 0)
		rc = check_print(&k, f);
	if (rc == 0 && json_array_size(k.damaged) > 0)
		rc = fault_set(f, FAULT_UNPROVED, "%s: %zu attachments are damaged. Make a new "
						  "backup while the node still has the originals",
						  k.from, json_array_size(k.damaged));
	if (rc == 0 && found->chosen && found->chosen->state < BACKUP_UNLISTED)
		rc = fault_set(f, FAULT_UNPROVED, "%s is not a complete backup. If the node still "
						  "runs, make a new backup", k.from);
	json_decref(k.damaged);
	return rc;
}
