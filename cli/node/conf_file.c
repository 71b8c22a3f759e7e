/* Formats settings, and replaces them in tracd.conf. */
#include "cli/node/conf_file.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/home/home.h"
#include "cli/core/output/files.h"
#include "cli/core/output/text.h"
#include "proto/wire/remark.h"
#include "store/files/owner.h"

#define BLANKS " \t\r\n"

void conf_write_quoted(struct buffer *out, const char *text)
{
	write_u8(out, '"');
	for (; *text; text++) {
		if (strchr("\"\\$", *text))
			write_u8(out, '\\');
		write_u8(out, (uint8_t)*text);
	}
	write_u8(out, '"');
}

void conf_write_setting(struct buffer *out, const struct setting *t, const struct settings *s)
{
	char value[SETTING_VALUE_SIZE];
	write_format(out, "%s = %s", t->name, setting_is_list(t) ? "{" : "");
	for (unsigned i = 0; setting_format(t, s, i, value); i++) {
		write_format(out, "%s", i ? ", " : "");
		conf_write_quoted(out, value);
	}
	write_format(out, "%s", setting_is_list(t) ? "}" : "");
}

/* Returns the end of the quoted text, the word or the punctuation mark that begins here. */
static const char *skip_token(const char *at)
{
	const char quote = *at;
	const size_t word = strcspn(at, BLANKS "\"'={}+,");
	if (quote != '"' && quote != '\'')
		return at + (word ? word : *at != '\0');
	for (at++; *at && *at != quote;)
		at += *at == '\\' && at[1] ? 2 : 1;
	return at + (*at != '\0');
}

/* Returns the end of the assignment to `name` that begins here, or NULL if there is none. A list
 * may span several lines. */
static const char *skip_assignment(const char *at, const char *name)
{
	const size_t size = strlen(name);
	if (strncmp(at, name, size) != 0 || skip_token(at) != at + size)
		return NULL;
	at += size + strspn(at + size, BLANKS "+");
	if (*at != '=')
		return NULL;
	at += 1 + strspn(at + 1, " \t\r");
	const char *value = at + strspn(at, BLANKS);
	if (*value == '"' || *value == '\'')
		return skip_token(value);
	if (*value != '{')
		return at + strcspn(at, BLANKS);
	while (*value && *value != '}')
		value = skip_token(value);
	return value + (*value != '\0');
}

/* `code` is `text` with its comments blanked, so both have the same offsets. */
static void copy_others(const char *text, const char *code, const char *name, struct buffer *out)
{
	for (const char *at = code, *end; *at; at = end) {
		end = name ? skip_assignment(at, name) : NULL;
		if (!end) {
			end = skip_token(at);
			write_bytes(out, text + (at - code), (size_t)(end - at));
			continue;
		}
		/* The rest of the line holds the comment on the old value, if any. */
		end += strspn(end, " \t\r");
		end += *end == '\n' && (at == code || at[-1] == '\n');
	}
}

static int edit(const char *path, const char *line, const char *replaced, struct buffer *out,
		struct fault *f)
{
	struct buffer file;
	buffer_init(&file, CONF_BYTES_MAX + 1);
	int rc = file_read(path, &file, f);
	const size_t size = file.used;
	char *text = (char *)text_end(&file), *code = NULL;
	if (rc == 0 && size && text_unmark(text, size, f) < 0)
		rc = fault_prefix(f, "%s", path);
	if (rc == 0)
		code = strdup(text);
	if (code) {
		remarks_blank(code);
		copy_others(text, code, replaced, out);
		const bool is_open = out->used && out->data[out->used - 1] != '\n';
		write_format(out, "%s%s\n", is_open ? "\n" : "", line);
	}
	if (rc == 0 && (file.failed || out->failed))
		rc = fault_set(f, FAULT_LIMIT, "%s is too long", path);
	free(code);
	buffer_clear(&file);
	return rc;
}

static int make_path(const char *home, char path[PATH_MAX], struct fault *f)
{
	if (!home_path(home, "tracd.conf", path))
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", home);
	return 0;
}

int conf_read(const char *home, struct buffer *text, struct fault *f)
{
	char path[PATH_MAX];
	return make_path(home, path, f) < 0 ? -1 : file_read(path, text, f);
}

int conf_write(const char *home, const struct buffer *text, struct fault *f)
{
	char path[PATH_MAX];
	struct owner owner;
	if (make_path(home, path, f) < 0)
		return -1;
	owner_enter(&owner, path);
	const int rc = file_write(path, (struct span){ text->data, text->used }, 0640, FILE_REPLACE,
				  f);
	owner_leave(&owner);
	return rc;
}

static int change(const char *home, const char *line, const char *replaced, bool is_dry_run,
		  struct fault *f)
{
	char path[PATH_MAX];
	struct settings ignored;
	struct buffer text;
	if (make_path(home, path, f) < 0)
		return -1;
	buffer_init(&text, CONF_BYTES_MAX);
	int rc = edit(path, line, replaced, &text, f);
	if (rc == 0)
		rc = is_dry_run ? settings_try(&ignored, home, text_end(&text), f)
				: conf_write(home, &text, f);
	buffer_clear(&text);
	return rc;
}

int conf_add(const char *home, const char *line, const char *replaced, struct fault *f)
{
	return change(home, line, replaced, false, f);
}

int conf_check_line(const char *home, const char *line, const char *replaced, struct fault *f)
{
	return change(home, line, replaced, true, f);
}
