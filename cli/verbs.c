/* How a command line finds its verb. */
#include "cli/verb.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "cli/actions/act_kind.h"
#include "cli/complete.h"
#include "cli/home/client.h"
#include "cli/home/group.h"
#include "cli/home/home.h"
#include "cli/output/files.h"
#include "cli/output/screen.h"
#include "cli/output/zone.h"
#include "proto/base/bytes.h"
#include "proto/base/near.h"
#include "proto/ident/fold.h"
#include "store/files/beside.h"

/* What people who speak French try first. */
static const char *const french[][2] = {
	{ "aide", "help" }, { "voir", "show" }, { "montrer", "show" }, { "chercher", "search" },
	{ "scanner", "scan" }, { "enregistrer", "record" }, { "importer", "import" },
	{ "revoir", "review" }, { "étiquette", "label" }, { "livraison", "delivery" },
	{ "justificatif", "certificate" }, { "vérifier", "verify" }, { "alertes", "alarms" },
	{ "état", "status" }, { "membres", "members" }, { "indicateurs", "indicators" },
	{ "sauvegarder", "backup" }, { "rejoindre", "join" },
};

static const char *in_english(const char *verb)
{
	for (unsigned i = 0; i < sizeof french / sizeof *french; i++) {
		if (fold_is_same(verb, french[i][0]))
			return french[i][1];
	}
	return verb;
}

/* Returns how many words of argv spell the name, 0 if they do not. */
static int words_of(const char *name, int argc, char **argv)
{
	const char *space = strchr(name, ' ');
	if (!space)
		return argc > 0 && !strcmp(name, in_english(argv[0])) ? 1 : 0;
	size_t first = (size_t)(space - name);
	if (argc < 2 || strlen(argv[0]) != first || strncmp(argv[0], name, first))
		return 0;
	return strcmp(argv[1], space + 1) ? 0 : 2;
}

const struct verb *verb_find(const struct context *c, int argc, char **argv, int *words)
{
	const struct verb *v, *found = NULL;
	*words = 0;
	for (unsigned i = 0; (v = c->verbs[i]); i++) {
		int matched = words_of(v->name, argc, argv);
		if (!matched && v->alias)
			matched = words_of(v->alias, argc, argv);
		if (matched > *words) {
			*words = matched;
			found = v;
		}
	}
	return found;
}

/* People often type these words, which are no commands. */
static const char *const synonyms[][2] = {
	{ "history", "show" }, { "lookup", "show" }, { "list", "stock" }, { "find", "search" },
	{ "settings", "config list" },
};

static int refuse_word(const struct context *c, const char *word, struct fault *f)
{
	const struct act_kind *action = act_kind_typed(word);
	struct near meant = near_to(word);
	char restart[COMMAND_MAX];
	if (!strcmp(word, "restart"))
		return fault_set(f, FAULT_USAGE, "there is no command \"restart\". To restart tracd, run: %.400s",
				 home_restart_command(c->home, restart));
	if (action)
		return fault_set(f, FAULT_USAGE, "\"%s\" is not a command. Run: trac record %s DEVICE",
				 word, action->name);
	for (unsigned i = 0; c->verbs[i]; i++)
		near_try(&meant, c->verbs[i]->name);
	for (size_t i = 0; i < sizeof synonyms / sizeof *synonyms; i++) {
		if (!strcmp(word, synonyms[i][0]))
			meant.best = synonyms[i][1];
	}
	if (meant.best)
		return fault_set(f, FAULT_USAGE, "unknown command \"%s\": did you mean trac %s? "
						 "Run trac help all for the list of commands",
						 word, meant.best);
	return fault_set(f, FAULT_USAGE, "unknown command \"%s\". Run trac help all for the list of "
					 "commands", word);
}

/* For an unknown word: lists the verbs that begin with it, as with "member" alone. */
int verb_refuse(const struct context *c, const char *word, struct fault *f)
{
	const size_t size = strlen(word);
	const struct verb *v;
	struct buffer list;
	int rc;
	buffer_init(&list, FAULT_TEXT_MAX);
	for (unsigned i = 0; (v = c->verbs[i]); i++) {
		if (!strncmp(v->name, word, size) && v->name[size] == ' ')
			write_format(&list, "%s%s", list.used ? ", " : "", v->name);
	}
	if (list.used > 0)
		rc = fault_set(f, FAULT_USAGE, "trac %s needs a subcommand. Choose one of: %.*s",
					       word, (int)list.used,
			       (const char *)list.data);
	else
		rc = refuse_word(c, word, f);
	buffer_clear(&list);
	return rc;
}

/* Names the first operand that was not given: "REGION" of "HUB REGION". */
static int refuse_few(const struct context *c, const struct verb *v, int count, struct fault *f)
{
	char usage[USAGE_ROOM], missing[USAGE_ROOM];
	const char *at;

	/* JSON is in English */
	snprintf(usage, sizeof usage, "%s", v->operands);
	if (!c->json)
		usage_text(v->operands, usage);
	for (at = usage; count > 0 && strchr(at, ' '); count--)
		at = strchr(at, ' ') + 1;
	snprintf(missing, sizeof missing, "%.*s", (int)strcspn(at, " ."), at);
	return fault_set(f, FAULT_USAGE, "%s is missing. Use trac %s %s, or see trac %s --help",
			 missing, v->name, usage, v->name);
}

/* Whether a file that it writes is standard output, as with -o /dev/stdout. */
static bool fills_output(const struct arguments *a)
{
	for (unsigned i = 0; i < a->given_count; i++) {
		if (file_descriptor(a->given[i].value) == STDOUT_FILENO)
			return true;
	}
	return false;
}

static int run_verb(struct context *c, const struct verb *v, int argc, char **argv,
		    struct fault *f)
{
	struct arguments a;
	bool help = false;
	if (arguments_read(c, v, argc, argv, &a, &help, f) < 0)
		return -1;
	if (help && v->explain)
		return v->explain(c, a.count ? a.operand[0] : NULL, f);
	if (help) {
		help_verb(c, v);
		return 0;
	}
	if (a.count < v->least)
		return refuse_few(c, v, a.count, f);
	if (v->most != OPERANDS_ANY && a.count > v->most)
		return fault_set(f, FAULT_USAGE, "too many arguments, starting at \"%s\". Put "
						 "quotes around a value that contains spaces, or "
						 "see trac %s --help",
				 a.operand[v->most], v->name);
	if (fills_output(&a))
		c->out = c->err;               /* the file stands alone there */
	else if (v->paged && !c->json)
		pager_start();
	client_await_derived(v->serves ? CLIENT_DERIVE_SERVING_MS : CLIENT_DERIVE_COMMAND_MS,
			     !v->serves && !c->quiet && !c->json);
	if (given(&a, "detail")) {
		char commune[COMMUNE_SIZE + 1];
		home_commune(c->home, commune);
		zone_select(commune);
	}
	/* A script then finds what it has just recorded signed, if tracd can sign it. */
	if (!v->serves && !v->records)
		client_commit_journal(c->home, &(struct fault){ 0 });
	if (!v->serves)
		client_begin_operation();
	const int rc = client_end_operation(v->run(c, &a, f), f);
	if (rc < 0)
		home_blame_settings(c->home, f);
	if (!c->json && !given(&a, "csv"))
		zone_print_name(c->out);
	pager_end();
	return rc;
}

/* Becomes trac-all with the same arguments; returns only if that fails. */
static int become_all(char **argv, struct fault *f)
{
	static const char *const place[] = { "trac-all", "../libexec/tracd/trac-all", NULL };
	char path[PATH_MAX];
	if (!beside_find(place, path))
		return fault_set(f, FAULT_CONFIG, "this command needs the program trac-all, which "
						  "is missing. Reinstall the package trac-cli");
	execv(path, argv);
	return fault_set(f, FAULT_IO, "cannot start %s: %s", path, strerror(errno));
}

int trac_run(struct context *c, int argc, char **argv, struct fault *f)
{
	char **const whole = argv;
	int used, words;
	bool help = false;
	/* GNU convention: accept --version as well as the verb */
	if (argc == 2 && !strcmp(argv[1], "--version"))
		return verb_version.run(c, &(struct arguments){ .count = 0 }, f);
	if (argc > 2 && !strcmp(argv[1], COMPLETE_OPTION))
		return c->all ? complete_line(c, argc - 1, argv + 1) : become_all(whole, f);
	if (globals_read(c, argc, argv, &used, &help, f) < 0)
		return -1;
	group_enter(c->home, whole + 1);
	argc -= used;
	argv += used;
	const struct verb *v = help ? NULL : verb_find(c, argc, argv, &words);
	if (v)
		return run_verb(c, v, argc - words + 1, argv + words - 1, f);
	if (!c->all)
		return become_all(whole, f);
	if (argc > 0 && !help)
		return verb_refuse(c, argv[0], f);
	help_first(c);
	if (help)
		return 0;
	/* At a terminal, the page itself is the explanation. */
	*f = (struct fault){ .code = FAULT_USAGE };
	if (screen_columns(c->out) > 0 && !c->json)
		return -1;
	return fault_set(f, FAULT_USAGE, "no command was given");
}
