/*
 * Reads tracd.conf. libconfuse splits it into names and strings, and settings_table.c checks the
 * values. libconfuse treats all values as strings, so that all errors are reported by our own code
 * in the same form.
 */
#include "store/home/settings.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <confuse.h>

#include "proto/base/near.h"
#include "proto/members/standalone.h"
#include "proto/wire/remark.h"
#include "store/home/settings_table.h"

#define ROWS_MAX 64
#define PATH_ROOM 320

struct loading {
	struct settings *s;
	struct fault *f;
	char path[PATH_ROOM];
	unsigned given[ROWS_MAX];      /* number of values accepted */
	bool closed[ROWS_MAX];         /* its list has ended */
	bool refused;                  /* f has the first error */
};

/* libconfuse passes no context to its callbacks, so settings_load() is not reentrant. */
static struct loading *now;

/* --- reading files --- */

static int refuse_file(const char *path, struct fault *f)
{
	if (errno == ENOENT || errno == ENOTDIR)
		return fault_set(f, FAULT_CONFIG, "%s: %s. Run trac init to create this node", path,
				 strerror(errno));
	if (errno == EACCES)
		return fault_set(f, FAULT_CONFIG, "%s: the user who runs tracd may not read this "
				 "file. Run tracd as the owner of the data directory, or change "
				 "the file's owner with chown", path);
	return fault_set(f, FAULT_CONFIG, "cannot read %s: %s", path, strerror(errno));
}

/* Returns the whole file as a string that the caller frees. NULL: failed. */
static char *read_text_file(const char *path, size_t size_max, struct fault *f)
{
	struct stat st;
	char *text = NULL;
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOCTTY | O_NONBLOCK);
	if (fd < 0 || fstat(fd, &st) < 0) {
		refuse_file(path, f);
		goto out;
	}
	if (!S_ISREG(st.st_mode) || (size_t)st.st_size > size_max) {
		fault_set(f, FAULT_CONFIG, "%s must be a regular file of at most %zu bytes", path,
			  size_max);
		goto out;
	}
	text = calloc(1, size_max + 1);
	ssize_t got = read(fd, text, size_max);
	if (got < 0)
		refuse_file(path, f);
	else if (text_unmark(text, (size_t)got, f) < 0)
		fault_prefix(f, "%s", path);
	else
		goto out;
	free(text);
	text = NULL;
out:
	if (fd >= 0)
		close(fd);
	return text;
}

static int load_authority(struct settings *s, struct fault *f)
{
	static const char suffix[] = "/members";
	char path[PATH_ROOM];
	snprintf(path, sizeof path, "%s/authority.vkey", s->home);
	char *text = read_text_file(path, 1024, f);
	if (!text)
		return -1;
	text[strcspn(text, "\r\n")] = '\0';

	int rc = verifier_parse(&s->authority, text, f);
	free(text);
	if (rc < 0)
		return fault_prefix(f, "%s", path);
	size_t size = strlen(s->authority.name);
	if (size <= strlen(suffix) || size - strlen(suffix) >= sizeof s->network ||
	    strcmp(s->authority.name + size - strlen(suffix), suffix) != 0)
		return fault_set(f, FAULT_CONFIG, "%s: the key is named %s, but must be named "
				 "NETWORK/members. Copy the authority's key unchanged",
				 path, s->authority.name);
	memcpy(s->network, s->authority.name, size - strlen(suffix));
	s->network[size - strlen(suffix)] = '\0';
	if (!network_name_is_valid(s->network))
		return fault_set(f, FAULT_CONFIG, "%s: %s is not a network name, which consists of "
				 "lower-case words joined by dots", path, s->network);
	return 0;
}

/* --- libconfuse --- */

/* Reports an unknown setting. line: FILE:LINE. */
static void refuse_name(const char *line, const char *name)
{
	struct near meant = near_to(name);
	for (unsigned i = 0; i < settings_count; i++)
		near_try(&meant, settings_table[i].name);
	if (meant.best) {
		fault_set(now->f, FAULT_CONFIG, "%s: there is no setting \"%.40s\": did you mean %s?",
			  line, name, meant.best);
		return;
	}
	fault_set(now->f, FAULT_CONFIG, "%s: there is no setting \"%.40s\": run "
		  "tracd --print-sample to list the settings", line, name);
}

static void on_error(cfg_t *cfg, const char *fmt, va_list args)
{
	char text[160], line[PATH_ROOM + 12];
	if (now->refused)
		return;
	now->refused = true;
	vsnprintf(text, sizeof text, fmt, args);
	snprintf(line, sizeof line, "%s:%d", now->path, cfg->line);
	char *name = strstr(text, "no such option '");
	if (name) {
		name += strlen("no such option '");
		name[strcspn(name, "'")] = '\0';
		refuse_name(line, name);
	} else {
		fault_set(now->f, FAULT_CONFIG, "%s: %s. Write NAME = \"value\", or NAME = "
			  "{\"value\", \"value\"} for a list", line, text);
	}
}

static int refuse_value(cfg_t *cfg, const struct setting *t, const char *value)
{
	now->refused = true;
	return fault_set(now->f, FAULT_CONFIG, "%s:%d: %s cannot be \"%.80s\". Expected: %s",
			 now->path, cfg->line, t->name, value, t->accepted);
}

static int refuse_second(cfg_t *cfg, const struct setting *t, const char *value)
{
	now->refused = true;
	return fault_set(now->f, FAULT_CONFIG, "%s:%d: %s is given twice, the second time as "
			 "\"%.80s\". Give this setting only once. Expected: %s",
			 now->path, cfg->line, t->name, value, t->accepted);
}

/* libconfuse calls this for each value while reading, so the line number is known. */
static int on_value(cfg_t *cfg, cfg_opt_t *opt)
{
	const struct setting *t = setting_find(opt->name);
	assert(t);
	const size_t row = (size_t)(t - settings_table);
	unsigned size = cfg_opt_size(opt);
	const char *value = size > 0 ? cfg_opt_getnstr(opt, size - 1) : NULL;
	if (!value)
		value = "";
	/* A list causes one more call at its end. If assigned again, its size starts at 1. */
	if (setting_is_list(t) && size == now->given[row] && !now->closed[row]) {
		now->closed[row] = true;
		return 0;
	}
	/* += continues a list */
	if (size <= now->given[row] || (now->closed[row] && !setting_is_list(t)))
		return refuse_second(cfg, t, value);
	now->given[row] = size;
	now->closed[row] = false;
	if (!setting_take(t, now->s, value))
		return refuse_value(cfg, t, value);
	return 0;
}

/* Converts the table for libconfuse. Settings have no value until they are read. */
static void options_build(cfg_opt_t *opt)
{
	for (unsigned i = 0; i < settings_count; i++) {
		const cfg_opt_t text = CFG_STR(settings_table[i].name, NULL, CFGF_NODEFAULT);
		const cfg_opt_t list = CFG_STR_LIST(settings_table[i].name, NULL, CFGF_NONE);
		opt[i] = setting_is_list(&settings_table[i]) ? list : text;
	}
	/* Stored files may have this setting, which has no effect. */
	const cfg_opt_t retired = CFG_STR("keep_prices", NULL, CFGF_NODEFAULT), end = CFG_END();
	opt[settings_count] = retired;
	opt[settings_count + 1] = end;
}

static int parse(char *text, struct fault *f)
{
	cfg_opt_t opt[ROWS_MAX + 2];
	assert(settings_count <= ROWS_MAX);
	options_build(opt);
	if (!*text)      /* fmemopen() takes no empty text; read_text_file() leaves room */
		text[0] = '\n';
	FILE *in = fmemopen(text, strlen(text), "r");
	cfg_t *cfg = cfg_init(opt, CFGF_NONE);
	cfg_set_error_function(cfg, on_error);
	for (unsigned i = 0; i < settings_count; i++)
		cfg_set_validate_func(cfg, settings_table[i].name, on_value);
	int rc = cfg_parse_fp(cfg, in);
	cfg_free(cfg);
	fclose(in);
	if (rc == CFG_SUCCESS && !now->refused)
		return 0;
	if (!now->refused)
		fault_set(f, FAULT_CONFIG, "%s is not a valid settings file. See tracd.conf(5)",
			  now->path);
	return -1;
}

static int fill_absent(struct fault *f)
{
	for (unsigned i = 0; i < settings_count; i++) {
		const struct setting *t = &settings_table[i];
		if (now->given[i] || setting_is_list(t))
			continue;
		if (!t->fallback)
			return fault_set(f, FAULT_CONFIG, "%s: %s is missing. Add %s = \"...\". "
					 "Expected: %s", now->path, t->name, t->name, t->accepted);
		bool taken = setting_take(t, now->s, t->fallback);
		assert(taken);
		(void)taken;
	}
	return 0;
}

/* If `instead` is not NULL, it replaces the contents of the file. */
static int read_settings(struct settings *s, const char *home, const char *instead, struct fault *f)
{
	struct loading l = { .s = s, .f = f };
	memset(s, 0, sizeof *s);
	if (strlen(home) >= sizeof s->home)
		return fault_set(f, FAULT_CONFIG, "%.80s...: the path of the data directory has "
				 "more than %zu bytes. Choose a shorter path",
				 home, sizeof s->home - 1);
	memcpy(s->home, home, strlen(home) + 1);
	snprintf(l.path, sizeof l.path, "%s/tracd.conf", home);

	char *text = read_text_file(l.path, SETTINGS_BYTES_MAX, f);
	if (!text)
		return -1;
	if (instead)
		snprintf(text, SETTINGS_BYTES_MAX + 1, "%s", instead);
	now = &l;
	remarks_blank(text);
	int rc = parse(text, f);
	if (rc == 0)
		rc = fill_absent(f);
	now = NULL;
	free(text);
	return rc;
}

int settings_read(struct settings *s, const char *home, struct fault *f)
{
	return read_settings(s, home, NULL, f);
}

void settings_standalone(const char *home, const char *network, char out[NETWORK_MAX + 1])
{
	char path[PATH_ROOM];
	struct fault ignored;
	snprintf(path, sizeof path, "%s/" STANDALONE_VKEY, home);
	char *text = is_standalone(network) ? NULL : read_text_file(path, 1024, &ignored);
	const char *name = text ? text : network;
	snprintf(out, NETWORK_MAX + 1, "%.*s", is_standalone(name) ? (int)strcspn(name, "/") : 0,
		 name);
	free(text);
}

int settings_load(struct settings *s, const char *home, struct fault *f)
{
	return settings_try(s, home, NULL, f);
}

int settings_try(struct settings *s, const char *home, const char *text, struct fault *f)
{
	if (read_settings(s, home, text, f) < 0 || load_authority(s, f) < 0)
		return -1;
	settings_standalone(home, s->network, s->standalone);
	if (!is_standalone(s->network))
		return 0;
	if (s->role != TRAC__ROLE__WORKSHOP || s->peer_count > 0 ||
	    !is_standalone_member(s->network, s->member))
		return fault_set(f, FAULT_CONFIG, "%s/tracd.conf: a standalone node needs member = "
				 "\"%.*s\", role = \"workshop\" and no peers. To join a network, run "
				 "trac join", home, (int)strcspn(s->network, "."), s->network);
	return 0;
}

/* --- the sample --- */

/* Prints text folded to less than 80 columns, each line behind "# ". */
static void print_folded(FILE *out, const char *text)
{
	int column = 0;
	while (*text) {
		int size = (int)strcspn(text, " ");
		if (column > 0 && column + 1 + size > 78) {
			fputc('\n', out);
			column = 0;
		}
		column += fprintf(out, "%s%.*s", column ? " " : "# ", size, text);
		text += size;
		text += strspn(text, " ");
	}
	fputc('\n', out);
}

void settings_differ(const struct settings *a, const struct settings *b,
		     char out[SETTINGS_NAMES_MAX])
{
	size_t used = 0;
	*out = '\0';
	for (unsigned i = 0; i < settings_count && used < SETTINGS_NAMES_MAX; i++) {
		const struct setting *t = &settings_table[i];
		const char *one = (const char *)a + t->offset, *other = (const char *)b + t->offset;
		const bool is_text = t->type == SETTING_TEXT || t->type == SETTING_ADDRESS;
		if (is_text ? strcmp(one, other) : memcmp(one, other, t->room))
			used += (size_t)snprintf(out + used, SETTINGS_NAMES_MAX - used, "%s%s",
						 used ? ", " : "", t->name);
	}
}

static void print_row(FILE *out, const struct setting *t)
{
	char line[512];
	fputc('\n', out);
	snprintf(line, sizeof line, "%s.", t->sentence);
	print_folded(out, line);
	snprintf(line, sizeof line, "Accepted values: %s.%s%s%s", t->accepted,
		 t->type == SETTING_NUMBER ? " Unit: " : "",
		 t->type == SETTING_NUMBER ? t->unit : "", t->type == SETTING_NUMBER ? "." : "");
	print_folded(out, line);
	if (setting_is_list(t))
		fprintf(out, "#%s = {}\n", t->name);
	else if (!t->fallback)
		fprintf(out, "# Required.\n%s = \"%s\"\n", t->name, t->example);
	else if (t->type == SETTING_NUMBER)
		fprintf(out, "#%s = %s\n", t->name, t->fallback);
	else
		fprintf(out, "#%s = \"%s\"\n", t->name, t->fallback);
}

void settings_sample(FILE *out)
{
	fputs("# tracd.conf: the settings of one node, in its data directory. See tracd.conf(5).\n"
	      "# Commented-out settings show their defaults. Check this file with: tracd -n\n",
	      out);
	for (unsigned i = 0; i < settings_count; i++)
		print_row(out, &settings_table[i]);
}
