/* trac scope: says or changes which logs this node keeps, and makes room of those that it needs no
 * longer. */
#include <limits.h>
#include <poll.h>
#include <string.h>

#include "cli/core/client/client.h"
#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/node/conf_file.h"
#include "cli/node/store.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "proto/wire/unpack.h"
#include "store/home/settings.h"
#include "store/upkeep/repair.h"

#define ASK_MS 200

/* What a run has found and done. */
struct scoping {
	bool own;                      /* the setting */
	bool running;                  /* tracd answers */
	bool own_now;                  /* the scope in effect, if tracd answers */
	bool later;                    /* the scope has not begun: two hubs are still to come */
	uint64_t shown, kept;          /* entries that are not needed: shown by two hubs, or not */
	char hubs[DIALS_MAX * (MEMBER_NAME_MAX + 2)];   /* that answered */
	struct repair shrunk;
};

/* --- while tracd runs --- */

static void take_result(struct scoping *s, const Trac__SpareReply *r)
{
	size_t used = 0;
	s->later = r->later;
	s->shown = r->shown;
	s->kept = r->kept;
	for (size_t i = 0; i < r->n_hub && used < sizeof s->hubs; i++)
		used += (size_t)snprintf(s->hubs + used, sizeof s->hubs - used, "%s%s", i ? ", " : "",
					 r->hub[i]);
}

/* Has tracd ask hubs to show what is not needed here, and waits for that. */
static int ask_hubs(struct context *c, struct scoping *s, struct fault *f)
{
	Trac__SpareRequest spare = TRAC__SPARE_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	struct progress p;
	bool waits = true;
	request.body_case = TRAC__REQUEST__BODY_SPARE;
	request.spare = &spare;
	spare.has_begin = spare.begin = true;
	progress_start(&p, _("before this node removes logs, checking that two hubs hold them"),
			   !c->quiet && !c->json);
	while (waits) {
		Trac__Reply *r = client_ask_once(c->home, &request, TRAC__REPLY__BODY_SPARE, f);
		if (!r)
			break;
		waits = r->spare->waits;
		take_result(s, r->spare);
		progress_update(&p, r->spare->done, 0, r->spare->done);
		unpack_free(r);
		spare.begin = false;
		if (waits)
			poll(NULL, 0, ASK_MS);
	}
	progress_end(&p);
	return waits ? -1 : 0;
}

/* Asks tracd which scope is in effect. */
static void ask_scope(const struct context *c, struct scoping *s)
{
	struct fault ignored;
	Trac__Reply *r = client_ask_plain(c->home, TRAC__REQUEST__BODY_STATUS,
					  TRAC__REPLY__BODY_STATUS, &ignored);
	s->running = r != NULL;
	if (!r)
		return;
	s->own_now = r->status->own_scope;
	unpack_free(r);
}

/* --- while it stands still --- */

/* Copies the store without the logs that two hubs have shown and this node needs no longer. */
static int shrink(struct context *c, struct scoping *s, struct fault *f)
{
	char path[PATH_MAX];
	struct store_told told;
	struct home h;
	bool keyless;
	if (!home_path(c->home, "store", path))
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", c->home);
	if (home_read_open(c->home, &h, &keyless, f) < 0)
		return -1;
	if (keyless)
		return fault_set(f, FAULT_CONFIG, "only the user that owns the database %s can "
						  "shrink it", path);
	store_guard(lang_text);
	store_told_start(&told, c, _("rewriting the database"));
	s->shrunk = (struct repair){
		.store = path, .authority = &h.authority, .own = &h.self.key, .confirmed = true,
		.shrink = true, .now_ms = clock_now_ms(), .tell = store_told_sentence,
		.progress = store_told_progress, .ctx = &told,
	};
	const int rc = store_repair(&s->shrunk, f);
	progress_end(&told.progress);
	json_decref(told.sentence);
	return rc;
}

/* --- the answer --- */

static void print_asked(const struct context *c, const struct scoping *s)
{
	char shown[NUMBER_TEXT], kept[NUMBER_TEXT];
	number_text(s->shown, c->french, shown);
	number_text(s->kept, c->french, kept);
	if (s->later)
		fprintf(c->out, "%s\n", _("To free disk space, two hubs must confirm that they "
					  "hold the logs that this node will drop. Run \"trac "
					  "scope own\" again when two hubs are connected."));
	if (s->shown > 0)
		fprintf(c->out, _("%s unneeded events can now be removed from this node, because "
				  "two hubs have\n"
				  "confirmed that they hold copies. To remove them and free the "
				  "space, stop tracd\n"
				  "and repeat the command \"trac scope own\" within an "
				  "hour.\n"), shown);
	if (s->kept > 0)
		fprintf(c->out, _("%s events cannot be removed from this node yet. Two hubs must "
				  "first confirm\n"
				  "that they hold copies (hubs asked: %s).\n"
				  "Check the connections with \"trac peers\", then repeat this "
				  "command later.\n"), kept,
			*s->hubs ? s->hubs : _("none"));
}

static void print_shrunk(const struct context *c, const struct scoping *s)
{
	char left[NUMBER_TEXT], kept[NUMBER_TEXT];
	if (s->shrunk.spared > 0)
		fprintf(c->out, _("Removed %s events from this node, because two hubs have "
				  "copies.\n"
				  "%s events remain. As a precaution, the previous database is "
				  "kept for at least\n"
				  "a week, in store/aside/%s. It is then deleted if the hubs still "
				  "have\n"
				  "their copies.\n"),
			number_text(s->shrunk.spared, c->french, left),
			number_text(s->shrunk.holds, c->french, kept), s->shrunk.old);
	else
		fprintf(c->out, "%s\n", _("No space was freed. This node drops other members' logs "
					  "only after two hubs\n"
					  "have confirmed that they hold copies. This takes two "
					  "steps:\n"
					  "  1. To ask the hubs, start tracd and run \"trac scope "
					  "own\".\n"
					  "  2. To drop the logs, stop tracd and repeat that "
					  "command within an hour."));
}

/* Prints the scope in effect, and the setting if it differs or is all that is known. */
static void print_effect(const struct context *c, const struct scoping *s)
{
	wrap_format(c->out, "%s\n", (s->running ? s->own_now : s->own)
		? _("own: this node keeps only its own log, the list of members, and the logs of "
		    "members that recorded events about its devices. It queries hubs for the rest")
		: _("all: this node keeps all logs"));
	if (s->own && !s->running)
		wrap_format(c->out, "%s\n", _("tracd is not running, so the line above shows only "
					      "what is configured. This node may in fact still "
					      "keep all logs, because the setting takes effect "
					      "only after the node has connected to two hubs."));
	else if (s->own && !s->own_now)
		wrap_format(c->out, "%s\n", _("The scope is set to \"own\" (keep only the logs "
					      "that concern this node), but the node keeps all "
					      "logs until it is connected to two hubs. The "
					      "authority does not count as a hub."));
	else if (!s->own && s->own_now)
		wrap_format(c->out, "%s\n", _("The scope is set to \"all\" (keep every log), but "
					      "tracd has not applied this setting yet. Run trac "
					      "scope all."));
}

static int print_scope(struct context *c, struct scoping *s, bool said, struct fault *f)
{
	ask_scope(c, s);
	if (c->json)
		return json_print(c->out,
				  json_pack("{s:s, s:s?, s:b, s:I, s:I, s:I, s:I}", "scope",
					    s->own ? "own" : "all", "in_effect",
					    !s->running  ? NULL
					    : s->own_now ? "own"
							 : "all",
					    "running", (int)s->running, "left_out",
					    (json_int_t)s->shrunk.spared, "kept",
					    (json_int_t)s->shrunk.holds, "shown",
					    (json_int_t)s->shown, "not_shown", (json_int_t)s->kept),
				  f);
	print_effect(c, s);
	if (!s->own || !said || c->quiet)
		return 0;
	if (s->running)
		print_asked(c, s);
	else
		print_shrunk(c, s);
	return 0;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	static struct settings set;
	const enum home_state state = home_state(c->home);
	struct scoping s = { 0 };
	struct fault silent;
	if (state != HOME_GOOD)
		return home_refuse(c->home, state, f);
	if (settings_read(&set, c->home, f) < 0)
		return -1;
	s.own = set.scope;
	if (!a->count)
		return print_scope(c, &s, false, f);
	s.own = !strcmp(a->operand[0], "own");
	if (!s.own && strcmp(a->operand[0], "all"))
		return fault_set(f, FAULT_USAGE, "unknown scope \"%s\". Use own (keep only the "
						 "logs that concern this node) or all (keep every "
						 "log)",
						 a->operand[0]);
	if (s.own && set.role != TRAC__ROLE__WORKSHOP)
		return fault_set(f, FAULT_REFUSED, "hubs and the authority must keep all logs, "
						   "because other nodes query them");
	if (set.scope != s.own &&
	    conf_add(c->home, s.own ? "scope = \"own\"" : "scope = \"all\"", "scope", f) < 0)
		return -1;
	s.running = client_reload(c->home, &silent) == 0;
	if (s.own && (s.running ? ask_hubs(c, &s, f) : shrink(c, &s, f)) < 0)
		return -1;
	return print_scope(c, &s, true, f);
}

const struct verb verb_scope = {
	.name = "scope", .operands = "[own|all]",
	.summary = N_("show or change which logs this node keeps"),
	.manual = N_("The scope decides which logs this node keeps. With \"all\", it keeps every "
		     "log.\n"
		     "With \"own\", it keeps only its own log, the list of members, and the logs "
		     "of\n"
		     "members that recorded an event about one of its devices. It queries two "
		     "hubs\n"
		     "for everything else.\n\n"
		     "To free the disk space that the other logs use, follow two steps:\n"
		     "  1. While tracd is running, run \"trac scope own\". This asks two hubs to\n"
		     "     confirm that they hold copies of those logs.\n"
		     "  2. Within an hour, stop tracd and repeat the command. This rewrites the\n"
		     "     database without those logs. The old database is kept for at least\n"
		     "     a week, so the space is freed only then.\n\n"
		     "Example:\n"
		     "  sudo trac scope own"),
	.json = "{\"scope\": \"own\" or \"all\", \"in_effect\": \"own\" or \"all\" or null,\n"
		" \"running\": bool, \"left_out\", \"kept\", \"shown\", \"not_shown\": N}",
	.most = 1, .run = run,
};
