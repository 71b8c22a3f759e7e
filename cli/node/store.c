/* trac store check: recomputes all hashes, and rebuilds what is derived. */
#include "cli/node/store.h"

#include "cli/core/client/client.h"
#include "cli/core/home/home.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/terminal/verb.h"
#include "store/home/saved.h"
#include "store/private/key_check.h"
#include "store/upkeep/check.h"
#include "store/upkeep/check_keys.h"
#include "store/upkeep/lost_recipients.h"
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
};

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
		struct private_db *db = private_open(home, PRIVATE_AS_STORED, why);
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
	struct check_report r = { .tell = store_told_sentence, .progress = store_told_progress,
				  .ctx = &k };
	store_told_start(&k.told, c, _("checking"));
	read_keys(&k, s);
	if (k.keys)
		r.is_signed = is_signed;
	int rc = store_check(s, &r, f);
	progress_end(&k.told.progress);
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
			       path, (unsigned long long)r.bad, "trac store repair");
	json_decref(k.told.sentence);
	check_keys_destroy(k.keys);
	return rc;
}

void store_warn_of_journal(const struct context *c)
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
	store_warn_of_journal(c);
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
