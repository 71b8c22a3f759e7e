/* trac store repair: keeps what can be verified, and takes damaged entries from a backup. */
#include "store/upkeep/repair.h"

#include <string.h>
#include <unistd.h>

#include "cli/backup/repair_backup.h"
#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/node/store.h"
#include "cli/terminal/person.h"
#include "store/home/saved.h"
#include "store/private/copies.h"
#include "store/private/key_check.h"
#include "store/private/salvage.h"
#include "store/upgrade/private_db.h"
#include "store/upkeep/replay.h"

/* Reads from the fence what this node signed last. The fence may be missing. */
static bool read_fence(const struct context *c, struct fence *out)
{
	char folder[PATH_MAX], path[PATH_MAX];
	struct buffer b;
	struct fault ignored;
	buffer_init(&b, FENCE_BYTES_MAX);
	home_fence(c->home, folder);
	bool read = home_path(folder, "head", path) && file_read(path, &b, &ignored) == 0
		    && fence_parse(out, (struct span){ b.data, b.used }, &ignored) == 0;
	buffer_clear(&b);
	return read;
}

/* Asks for confirmation when the repaired store has fewer entries. --yes does not cover this,
 * because the loss was not known yet; without a terminal the repair continues. */
static bool may_shrink(void *ctx, const struct repair *r)
{
	struct store_told *k = ctx;
	const bool french = k->c->french;
	char n[4][NUMBER_TEXT], question[ANSWER_MAX];
	struct fault refused;
	if (k->c->json || !isatty(STDIN_FILENO) || !isatty(STDERR_FILENO))
		return true;
	progress_end(&k->progress);
	snprintf(question, sizeof question,
		 _("The damaged database has %s entries, and the "
		   "repaired one has %s.\n"
		   "Missing entries that can be fetched from peers: %s. "
		   "Entries that are lost: %s.\n"
		   "Replace the damaged database? yes or no: "),
		 number_text(r->held, french, n[0]), number_text(r->holds, french, n[1]),
		 number_text(r->fetched, french, n[2]), number_text(r->lost, french, n[3]));
	return person_confirm(stderr, question, &refused) == 0;
}

static int salvage_journal(const struct journal *j, const char *home, const char *store,
			   struct fault *f)
{
	const int lock = repair_lock_store(store, f);
	if (lock < 0)
		return -1;
	const int rc = journal_salvage(j, home, f);
	close(lock);
	return rc;
}

static int accept_key(const char *home, const char *store, struct fault *f)
{
	const int lock = repair_lock_store(store, f);
	if (lock < 0)
		return -1;
	const int rc = key_check_accept_home(home, f);
	close(lock);
	return rc;
}

/* Replaces a missing, damaged or unreadable journal, or without `confirmed` only reports it.
 * Returns 1 if there was such a journal. */
static int repair_journal(struct store_told *k, const char *store, bool confirmed, struct fault *f)
{
	struct fault said;
	struct store *s = store_open(store, STORE_READ_ONLY, f);
	if (!s)
		return -1;
	const bool is_good = replay_check(s, k->c->home, &said) == 0;
	const struct journal journal = replay_journal_of(s);
	store_close(s);
	if (is_good)
		return 0;
	store_told_sentence(k, &said);
	if (!confirmed)
		return 1;
	if (salvage_journal(&journal, k->c->home, store, f) < 0)
		return -1;
	fault_set(
		&said, FAULT_IO,
		"a new journal has the records that were readable, and any old file "
		"is kept as %sN. Start tracd, check the last actions, and record the missing ones "
		"again",
		JOURNAL_DAMAGED);
	store_told_sentence(k, &said);
	return 1;
}

/* Reports a wrong hash key, or accepts it if the user has declared the right one lost. Returns 1 if
 * the key was wrong. */
static int repair_key(struct store_told *k, const struct arguments *a, const char *store,
		      struct fault *f)
{
	struct fault said;
	if (key_check_verify_home(k->c->home, &said) == 0 || said.code != FAULT_UNPROVED)
		return 0;
	if (!given(a, "lost-hash-key")) {
		*f = said;
		return -1;
	}
	if (given(a, "yes") && accept_key(k->c->home, store, f) < 0)
		return -1;
	fault_set(&said, FAULT_IO,
		  "with the present hash.key, earlier recipients stay unreadable, and "
		  "a list that you import again is recorded twice. Nothing is deleted");
	store_told_sentence(k, &said);
	return 1;
}

/* Repairs the private database, or without `confirmed` only reports damage. Returns 1 if it was
 * damaged. */
static int repair_private(struct store_told *k, const char *store, bool confirmed, struct fault *f)
{
	const char *home = k->c->home;
	struct salvage s;
	struct fault said;
	if (private_check_home(home, f) == 0)
		return 0;
	if (!private_is_damage(f))
		return -1;
	if (!confirmed) {
		fault_set(&said, FAULT_IO,
			  "the private database is damaged. A repair keeps only "
			  "the readable rows. You may lose less data by restoring a recent backup "
			  "instead: trac restore --private DIR");
		store_told_sentence(k, &said);
		return 1;
	}
	const int lock = repair_lock_store(store, f);
	if (lock < 0)
		return -1;
	const int rc = salvage_home(home, upgrade_private_rows, &s, f);
	close(lock);
	if (rc < 0)
		return -1;
	if (*s.incomplete)
		fault_set(
			&said, FAULT_IO,
			"the private database was rebuilt with %llu rows. Rows were lost "
			"from these tables: %s. The damaged file is kept in %s/%s. To return to a backup "
			"instead, run trac restore --private DIR",
			(unsigned long long)s.rows, s.incomplete, home, COPIES_DAMAGED);
	else
		fault_set(&said, FAULT_IO,
			  "the private database was rebuilt with all of its %llu rows. The "
			  "damaged file is kept in %s/%s",
			  (unsigned long long)s.rows, home, COPIES_DAMAGED);
	store_told_sentence(k, &said);
	return 1;
}

/* Repairs what lies beside the main database. Returns the number of problems, or -1. */
static int repair_beside(struct store_told *k, const struct arguments *a, const struct repair *r,
			 struct fault *f)
{
	const bool is_store_usable = !r->bad || r->confirmed;
	const int journal = is_store_usable ? repair_journal(k, r->store, r->confirmed, f) : 0;
	const int private = journal < 0 ? -1 : repair_private(k, r->store, r->confirmed, f);
	const int key = private < 0 ? -1 : repair_key(k, a, r->store, f);
	return key < 0 ? -1 : journal + private + key;
}

static int print_json(struct store_told *k, const struct repair *r, struct fault *f)
{
	return json_print(
		k->c->out,
		json_pack("{s:I, s:b, s:I, s:I, s:I, s:I, s:I, s:I, s:I, s:I, s:o, s:O}", "bad",
			  (json_int_t)r->bad, "done", (int)(r->confirmed && r->bad > 0), "held",
			  (json_int_t)r->held, "holds", (json_int_t)r->holds, "kept",
			  (json_int_t)r->kept, "fetched", (json_int_t)r->fetched, "aside",
			  (json_int_t)r->aside, "lost", (json_int_t)r->lost, "from_backup",
			  (json_int_t)r->from_backup, "suspended", (json_int_t)r->suspended,
			  "old_file", json_text(r->old), "told", k->sentence),
		f);
}

static void print_text(const struct store_told *k, const struct repair *r)
{
	const struct context *c = k->c;
	char n[4][NUMBER_TEXT];
	if (!r->bad) {
		fprintf(c->out, "%s\n", _("the database is intact: nothing to repair"));
		return;
	}
	fprintf(c->out,
		r->confirmed
			? _("entries kept: %s\n"
			    "entries to download again from peers: %s\n"
			    "unsigned entries saved, to be added back after the download: %s\n"
			    "entries lost: %s\n")
			: _("expected result of a repair:\n"
			    "  entries kept: %s\n"
			    "  entries to download again from peers: %s\n"
			    "  unsigned entries saved, to be added back after the download: %s\n"
			    "  entries lost: %s\n"),
		number_text(r->kept, c->french, n[0]), number_text(r->fetched, c->french, n[1]),
		number_text(r->aside, c->french, n[2]), number_text(r->lost, c->french, n[3]));
	if (r->from_backup)
		fprintf(c->out, _("of the entries kept, taken from the backup: %s\n"),
			number_text(r->from_backup, c->french, n[0]));
	if (r->confirmed)
		fprintf(c->out,
			_("the damaged file is kept as %s/store/aside/%s. You can start "
			  "tracd now\n"),
			c->home, r->old);
}

static int repair_run(struct context *c, const struct arguments *a, struct fault *f)
{
	struct store_told k;
	struct fence fence;
	struct home h;
	char path[PATH_MAX];
	if (!home_path(c->home, "store", path))
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", c->home);
	bool keyless;
	if (home_read_open(c->home, &h, &keyless, f) < 0)
		return -1;
	if (keyless)
		return fault_set(f, FAULT_CONFIG,
				 "only the user that owns the database %s can "
				 "repair it",
				 path);
	struct repair r = {
		.store = path,
		.authority = &h.authority,
		.own = &h.self.key,
		.fence = read_fence(c, &fence) ? &fence : NULL,
		.confirmed = given(a, "yes"),
		.now_ms = clock_now_ms(),
		.may_shrink = may_shrink,
		.tell = store_told_sentence,
		.progress = store_told_progress,
		.ctx = &k,
	};
	store_guard(lang_text);
	store_warn_of_journal(c);
	struct repair_backup backup;
	int rc = repair_backup_open(&backup, c->home, &h, given(a, "backup"), f);
	r.backup = backup.store;
	r.missing_backup = backup.missing.code ? &backup.missing : NULL;
	store_told_start(&k, c, _("repairing"));
	if (rc == 0)
		rc = store_repair(&r, f);
	repair_backup_close(&backup);
	progress_end(&k.progress);
	const bool is_store_bad = r.bad > 0;
	if (rc == 0 && is_store_bad)
		saved_note_damage(c->home, !r.confirmed);
	const int beside = rc == 0 ? repair_beside(&k, a, &r, f) : -1;
	rc = beside < 0 ? -1 : 0;
	r.bad += beside > 0 ? beside : 0;
	if (rc == 0 && c->json)
		rc = print_json(&k, &r, f);
	else if (rc == 0 && !c->quiet && (is_store_bad || !beside))
		print_text(&k, &r);
	if (rc == 0 && r.bad && !r.confirmed)
		rc = fault_set(f, FAULT_UNPROVED,
			       "%s: nothing has been changed yet. To repair the "
			       "database, add --yes",
			       path);
	json_decref(k.sentence);
	return rc;
}

static const struct option_row repair_option[] = {
	{ "yes", 'y', NULL, false, N_("make the repair (default: only show what would be done)") },
	{ "backup", 0, "DIR|none", false,
	  N_("take damaged entries from the backup in DIR, or from "
	     "none (default: the last backup)") },
	{ "lost-hash-key", 0, NULL, false,
	  N_("accept the present keys/hash.key, because the one "
	     "that encrypted the recipients is lost") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_store_repair = {
	.name = "store repair",
	.operands = "",
	.summary = N_("repair a damaged database, with the help of the last backup and of peers"),
	.manual = N_(
		"Stop tracd first. The entries that can be verified are copied to a new "
		"database, which\n"
		"replaces the damaged one. The damaged file is kept in store/aside. The exit "
		"code is 2 if\n"
		"a repair is needed and --yes was not given.\n\n"
		"Damaged entries come from the last backup, or later from peers. If one is lost\n"
		"for good, the repair records a failed wipe for each disk that it may concern.\n"
		"Check each of these disks, and undo that record if its wipe had succeeded.\n\n"
		"Example:\n"
		"  sudo trac store repair --yes"),
	.json = "{\"bad\": N, \"done\": bool, \"held\", \"holds\", \"kept\", \"fetched\", \"aside\",\n"
		" \"lost\", \"from_backup\", \"suspended\": N, \"old_file\": string or null,\n"
		" \"told\": [string]}",
	.option = repair_option,
	.run = repair_run,
};
