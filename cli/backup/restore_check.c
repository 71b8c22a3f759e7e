/* trac restore --check: verifies a backup before it is needed. */
#include <stdio.h>

#include "cli/backup/backup_write.h"
#include "cli/backup/restore_backup.h"
#include "cli/core/home/home.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/progress.h"
#include "cli/core/output/text.h"
#include "cli/terminal/wrap.h"
#include "store/upkeep/backup.h"

struct rehearsal {
	struct context *c;
	const struct backup_search *found;
	const char *from;
	struct home home;
	struct backup backup;
	struct carrying attachments;
	struct private_counts counts;
	struct opened *opened;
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
	const char *staged = k->opened->staging.path;
	char file[PATH_MAX];
	if (!made_exists(staged, "keys/sign.key"))
		return fault_set(f, FAULT_ABSENT, "%.300s cannot be restored by itself, because it "
				 "contains no keys. Name your copy of the keys with --keys, or make "
				 "a new backup", k->from);
	if (home_read_open(staged, &k->home, &k->backup.keyless, f) < 0 ||
	    made_path(k->opened->plain, "data.mdb", file, f) < 0)
		return -1;
	/* A backup from before the first start of tracd has only keys and settings. */
	if (!made_exists(k->opened->plain, "data.mdb"))
		return 0;
	k->backup = (struct backup){
		.name = k->from, .authority = &k->home.authority, .own = &k->home.self.key,
		.has_next = made_exists(staged, "keys/sign.key.next"),
		.progress = on_progress, .ctx = &k->progress,
	};
	store_guard(lang_text);
	progress_start(&k->progress, _("verifying"), !k->c->quiet && !k->c->json);
	int rc = store_backup_look(&k->backup, file, f);
	progress_end(&k->progress);
	return rc;
}

static int check_look(struct rehearsal *k, struct fault *f)
{
	char folder[PATH_MAX];
	if (look_store(k, f) < 0 || made_path(k->from, ATTACHMENTS, folder, f) < 0)
		return -1;
	k->attachments = (struct carrying){ .tell = on_damaged, .ctx = k };
	opened_find_code(k->opened, k->from, &k->attachments.from_code);
	if (attachments_look(&k->attachments, folder, f) < 0)
		return -1;
	manifest_report_missing(k->from, k->from, on_damaged, k);
	return private_verify(k->opened->plain, &k->counts, f);
}

static void print_text(const struct rehearsal *k)
{
	const struct context *c = k->c;
	char n[2][NUMBER_TEXT], trac[COMMAND_MAX];
	json_t *line;
	size_t i;
	fprintf(c->out, _("%s is a backup of %s, and contains:\n"),
			safe(k->from), k->home.self.name);
	fprintf(c->out,
		dngettext("trac", "%s verified entry, including %s from this node\n",
			  "%s verified entries, %s of them from this node\n", k->backup.entries),
		number_text(k->backup.entries, c->french, n[0]),
		number_text(k->backup.own_entries, c->french, n[1]));
	backup_print_contents(c, &k->attachments, &k->counts,
			      k->opened->has_unsealed ? &k->opened->sealed : NULL);
	json_array_foreach(k->damaged, i, line)
		fprintf(c->out, "%s\n", safe_sentence(json_string_value(line)));
	if (!k->opened->secret.is_read && !k->opened->named_keys && !recovery_is_confirmed(c->home))
		wrap_format(c->out, _("The backup is encrypted with the recovery code, which nobody "
				      "has confirmed. To see it, run: %sbackup --show-code\n"),
			    home_trac_command(c->home, trac));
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
			"review", (json_int_t)k->counts.review, "sealed", (int)k->opened->has_unsealed,
			"opened", true, "keys", (json_int_t)k->opened->sealed.keys,
			"beneficiaries", (json_int_t)k->opened->sealed.beneficiaries,
			"damaged", k->damaged, "private", private_json(&k->counts))), f);
	if (!k->c->quiet)
		print_text(k);
	return 0;
}

int restore_check(struct context *c, const struct backup_search *found, struct opened *o,
		  struct fault *f)
{
	struct rehearsal k = {
		.c = c, .found = found, .from = found->from, .opened = o, .damaged = json_array()
	};
	search_print_choice(found, c);
	/* A secret that was given is tested, and the keys of this machine prove nothing for a
	 * backup that lacks them. */
	o->ignores_home = o->secret.file || o->named_keys || !made_exists(k.from, SEALED_BACKUP);
	int rc = opened_open(o, f) < 0 || check_look(&k, f) < 0 ? -1 : check_print(&k, f);
	opened_close(o);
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
