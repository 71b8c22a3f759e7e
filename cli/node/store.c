/* trac store: recomputes all hashes, rebuilds what is derived, and sets damaged data aside. */
#include "cli/node/store.h"

#include <string.h>
#include <unistd.h>

#include "cli/core/client/client.h"
#include "cli/core/home/home.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/terminal/person.h"
#include "cli/terminal/verb.h"
#include "store/home/saved.h"
#include "store/private/copies.h"
#include "store/private/key_check.h"
#include "store/private/salvage.h"
#include "store/upkeep/check.h"
#include "store/upkeep/check_keys.h"
#include "store/upkeep/lost_recipients.h"
#include "store/upkeep/repair.h"
#include "store/upkeep/replay.h"

/* Maximum number of messages printed; all are counted. */
#define TOLD_MAX 100

void store_told_start(struct store_told *k, struct context *c, const char *what)
{
	*k = (struct store_told){ .c = c, .sentence = json_array() };
	progress_start(&k->progress, what, !c->quiet && !c->json);
}

void store_told_sentence(void *ctx, const struct fault *said)
{
	struct store_told *k = ctx;
	char text[FAULT_TEXT_MAX];
	if (k->count++ >= TOLD_MAX)
		return;
	if (k->c->json) {
		json_array_append_new(k->sentence, json_string(said->text));
		return;
	}
	progress_end(&k->progress);
	fprintf(k->c->out, "%s\n", safe_sentence(lang_fault(said, text)));
}

void store_told_progress(void *ctx, uint64_t entries)
{
	struct store_told *k = ctx;
	progress_update(&k->progress, 0, 0, entries);
}

/* --- trac store check --- */

struct checking {
	struct store_told told;        /* must be first: it is the ctx of the report's callbacks */
	struct home home;
	struct check_keys *keys;       /* NULL: signatures are not checked */
	bool needs_repair;             /* A finding is not about derived data. */
	struct fault derived;          /* the first other finding, if its code is set */
};

/* A damaged log also disagrees with the data derived from it, which no rebuild can correct. People
 * therefore see only one finding about derived data, and only if nothing else is damaged. */
static void tell_finding(void *ctx, const struct fault *finding)
{
	struct checking *k = ctx;
	const bool is_derived = strstr(finding->text, "--rebuild") != NULL;
	k->needs_repair |= !is_derived;
	if (!is_derived || k->told.c->json)
		store_told_sentence(&k->told, finding);
	else if (!k->derived.code)
		k->derived = *finding;
}

static int is_signed(void *ctx, const char *origin, struct span note, struct fault *f)
{
	const struct checking *k = ctx;
	return check_keys_signed(k->keys, origin, note, f);
}

/* Prepares the check of signatures. Without the keys of the home, the rest can still be checked. */
static void read_keys(struct checking *k, struct store *s)
{
	const struct context *c = k->told.c;
	char text[FAULT_TEXT_MAX];
	struct fault f;
	bool keyless;
	bool whole = home_read_open(c->home, &k->home, &keyless, &f) == 0 && !keyless;
	if (!whole && home_authority(c->home, &k->home.authority, k->home.network, &f) < 0) {
		if (!c->quiet)
			fprintf(c->err, _("signatures are not checked: %s\n"),
				safe_sentence(lang_fault(&f, text)));
		return;
	}
	k->keys = check_keys_create(s, &k->home.authority, whole ? &k->home.self.key : NULL, &f);
}

static int print_report(struct checking *k, const struct check_report *r, uint64_t lost,
			struct fault *f)
{
	struct context *c = k->told.c;
	char n[5][NUMBER_TEXT];
	if (c->json) {
		return json_print(c->out, json_pack(
			"{s:I, s:I, s:I, s:I, s:I, s:I, s:I, s:O}", "logs", (json_int_t)r->logs,
			"entries", (json_int_t)r->entries, "hashes", (json_int_t)r->hashes, "heads",
			(json_int_t)r->heads, "keys", (json_int_t)r->keys, "bad",
			(json_int_t)r->bad, "lost_pages", (json_int_t)lost, "differences",
			k->told.sentence), f);
	}
	if (!c->quiet)
		fprintf(c->out, _("checked: entries: %s; logs: %s; hashes: %s; checkpoints: %s; "
				  "index keys: %s\n"),
			number_text(r->entries, c->french, n[0]),
			number_text(r->logs, c->french, n[1]),
			number_text(r->hashes, c->french, n[2]),
			number_text(r->heads, c->french, n[3]),
			number_text(r->keys, c->french, n[4]));
	if (!c->quiet && lost)
		fprintf(c->out, _("%s pages of the database file are unused, which is harmless\n"),
			number_text(lost, c->french, n[0]));
	if (!c->quiet && !r->bad)
		fprintf(c->out, "%s\n", _("the database is intact"));
	return 0;
}

/* Counts damage of the private database as a difference. Returns 1 if it is damaged. */
static int check_private(struct checking *k, struct store *s, struct check_report *r,
			 struct fault *why)
{
	const char *home = k->told.c->home;
	if (private_check_home(home, why) == 0) {
		struct private_db *db = private_open(home, PRIVATE_READ, why);
		const bool is_whole = db && lost_recipients_check(s, db, home, why) == 0;
		private_close(db);
		if (is_whole || !db || why->code != FAULT_ABSENT)
			return is_whole ? 0 : -1;
	} else if (!private_is_damage(why)) {
		return -1;
	}
	store_told_sentence(&k->told, why);
	r->bad++;
	return 1;
}

/* Counts a lost journal and a wrong hash key as differences. Returns their number. */
static unsigned check_beside(struct checking *k, struct store *s, struct fault *last)
{
	const char *home = k->told.c->home;
	unsigned count = 0;
	struct fault why;
	if (replay_check(s, home, &why) < 0) {
		store_told_sentence(&k->told, &why);
		fault_set(last, FAULT_UNPROVED, "the journal of new events is missing or unreadable. "
			  "Stop tracd and run trac store repair");
		count++;
	}
	if (key_check_verify_home(home, &why) < 0 && why.code == FAULT_UNPROVED) {
		store_told_sentence(&k->told, &why);
		*last = why;
		count++;
	}
	return count;
}

static int check_check(struct context *c, struct store *s, const char *path, struct fault *f)
{
	struct checking k = { .keys = NULL };
	struct check_report r = { .tell = tell_finding, .progress = store_told_progress,
				  .ctx = &k };
	store_told_start(&k.told, c, _("checking"));
	read_keys(&k, s);
	if (k.keys)
		r.is_signed = is_signed;
	int rc = store_check(s, &r, f);
	progress_end(&k.told.progress);
	if (k.derived.code && !k.needs_repair)
		store_told_sentence(&k.told, &k.derived);
	if (rc == 0 || f->code == FAULT_IO)
		saved_note_damage(c->home, rc < 0 || r.bad > 0);
	const int private_damage = rc == 0 ? check_private(&k, s, &r, f) : -1;
	const unsigned beside = private_damage < 0 ? 0 : check_beside(&k, s, f);
	r.bad += beside;
	rc = private_damage < 0 ? -1 : print_report(&k, &r, store_lost(s), f);
	if (rc == 0 && r.bad && r.bad == private_damage + beside) {
		f->code = FAULT_UNPROVED;
		rc = -1;
	}
	if (rc == 0 && r.bad)
		rc = fault_set(f, FAULT_UNPROVED, "%s: problems found: %llu. Stop tracd, and run: %s",
			       path, (unsigned long long)r.bad,
			       k.needs_repair ? "trac store repair" : "trac store check --rebuild");
	json_decref(k.told.sentence);
	check_keys_destroy(k.keys);
	return rc;
}

/* A damaged database may keep tracd from starting, so these commands run without the journal. */
static void warn_of_journal(const struct context *c)
{
	struct buffer file;
	struct fault ignored; /* replay_check() reports an unreadable journal */
	const bool is_readable = journal_load(c->home, &file, &ignored) > 0;
	buffer_clear(&file);
	if (is_readable && client_commit_journal(c->home, &ignored) < 0)
		fprintf(c->err, "%s\n", _("The last events are only in the journal, and are not "
			"checked. tracd moves them into the database when it runs and can write."));
}

static int check_run(struct context *c, const struct arguments *a, struct fault *f)
{
	bool rebuild = given(a, "rebuild");
	char path[PATH_MAX];
	if (!home_path(c->home, "store", path))
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", c->home);
	store_guard(lang_text);
	warn_of_journal(c);
	struct store *s = store_open(path, rebuild ? STORE_WRITE : STORE_DOUBTED, f);
	if (!s && f->code == FAULT_IO)
		saved_note_damage(c->home, true);
	if (!s)
		return -1;
	int rc = rebuild ? store_rebuild(s, f) : 0;
	if (rc == 0)
		rc = check_check(c, s, path, f);
	store_close(s);
	return rc;
}

static const struct option_row check_option[] = {
	{ "rebuild", 0, NULL, false, N_("rebuild the index and other derived data before the "
					"check; tracd must be stopped") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_store_check = {
	.name = "store check", .operands = "",
	.summary = N_("verify the database of this node, by recomputing every hash"),
	.manual = N_("tracd can keep running. The command reports the first damaged entry of each "
		     "log, and also\n"
		     "checks the private database. The exit code is 2 if it finds a problem.\n\n"
		     "Example:\n"
		     "  sudo trac store check"),
	.json = "{\"logs\", \"entries\", \"hashes\", \"heads\", \"keys\", \"bad\",\n"
		" \"lost_pages\": N, \"differences\": [string]}",
	.option = check_option, .run = check_run,
};

/* --- trac store repair: keeps what can be verified --- */

/* Reads from the fence what this node signed last. The fence may be missing. */
static bool read_fence(const struct context *c, struct fence *out)
{
	char folder[PATH_MAX], path[PATH_MAX];
	struct buffer b;
	struct fault ignored;
	buffer_init(&b, FENCE_BYTES_MAX);
	home_fence(c->home, folder);
	bool read = home_path(folder, "head", path) && file_read(path, &b, &ignored) == 0 &&
		fence_parse(out, (struct span){ b.data, b.used }, &ignored) == 0;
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
	snprintf(question, sizeof question, _("The damaged database has %s entries, and the "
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
	fault_set(&said, FAULT_IO, "a new journal has the records that were readable, and any old file "
		  "is kept as %sN. Start tracd, check the last actions, and record the missing ones "
		  "again", JOURNAL_DAMAGED);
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
	fault_set(&said, FAULT_IO, "with the present hash.key, earlier recipients stay unreadable, and "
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
		fault_set(&said, FAULT_IO, "the private database is damaged. A repair keeps only "
			  "the readable rows. You may lose less data by restoring a recent backup "
			  "instead: trac restore --private DIR");
		store_told_sentence(k, &said);
		return 1;
	}
	const int lock = repair_lock_store(store, f);
	if (lock < 0)
		return -1;
	const int rc = salvage_home(home, &s, f);
	close(lock);
	if (rc < 0)
		return -1;
	if (*s.incomplete)
		fault_set(&said, FAULT_IO, "the private database was rebuilt with %llu rows. Rows were lost "
			  "from these tables: %s. The damaged file is kept in %s/%s. To return to a backup "
			  "instead, run trac restore --private DIR", (unsigned long long)s.rows,
			  s.incomplete, home, COPIES_DAMAGED);
	else
		fault_set(&said, FAULT_IO, "the private database was rebuilt with all of its %llu rows. The "
			  "damaged file is kept in %s/%s", (unsigned long long)s.rows, home, COPIES_DAMAGED);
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
	return json_print(k->c->out, json_pack(
		"{s:I, s:b, s:I, s:I, s:I, s:I, s:I, s:I, s:o, s:O}", "bad", (json_int_t)r->bad,
		"done", (int)(r->confirmed && r->bad > 0), "held", (json_int_t)r->held, "holds",
		(json_int_t)r->holds, "kept", (json_int_t)r->kept, "fetched",
		(json_int_t)r->fetched, "aside", (json_int_t)r->aside, "lost",
		(json_int_t)r->lost, "old_file", json_text(r->old), "told", k->sentence), f);
}

static void print_text(const struct store_told *k, const struct repair *r)
{
	const struct context *c = k->c;
	char n[4][NUMBER_TEXT];
	if (!r->bad) {
		fprintf(c->out, "%s\n", _("the database is intact: nothing to repair"));
		return;
	}
	fprintf(c->out, r->confirmed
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
	if (r->confirmed)
		fprintf(c->out, _("the damaged file is kept as %s/store/aside/%s. You can start "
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
		return fault_set(f, FAULT_CONFIG, "only the user that owns the database %s can "
						  "repair it",
				 path);
	struct repair r = {
		.store = path, .authority = &h.authority, .own = &h.self.key,
		.fence = read_fence(c, &fence) ? &fence : NULL, .confirmed = given(a, "yes"),
		.may_shrink = may_shrink, .tell = store_told_sentence,
		.progress = store_told_progress, .ctx = &k,
	};
	store_guard(lang_text);
	warn_of_journal(c);
	store_told_start(&k, c, _("repairing"));
	int rc = store_repair(&r, f);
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
		rc = fault_set(f, FAULT_UNPROVED, "%s: nothing has been changed yet. To repair the "
						  "database, add --yes",
			       path);
	json_decref(k.sentence);
	return rc;
}

static const struct option_row repair_option[] = {
	{ "yes", 'y', NULL, false, N_("make the repair (default: only show what would be done)") },
	{ "lost-hash-key", 0, NULL, false, N_("accept the present keys/hash.key, because the one "
					      "that encrypted the recipients is lost") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_store_repair = {
	.name = "store repair", .operands = "",
	.summary = N_("repair a damaged database; tracd then fetches the missing entries from "
		      "peers"),
	.manual = N_("Stop tracd first. The entries that can be verified are copied to a new "
		     "database, which\n"
		     "replaces the damaged one. The damaged file is kept in store/aside. The exit "
		     "code is 2 if\n"
		     "a repair is needed and --yes was not given.\n\n"
		     "Example:\n"
		     "  sudo trac store repair --yes"),
	.json = "{\"bad\": N, \"done\": bool, \"held\", \"holds\", \"kept\", \"fetched\", \"aside\",\n"
		" \"lost\": N, \"old_file\": string or null, \"told\": [string]}",
	.option = repair_option, .run = repair_run,
};
