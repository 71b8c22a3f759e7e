/* Reads and writes the address book of the workshop. */
#include "cli/home/people.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/home/home.h"
#include "cli/output/clock.h"
#include "cli/output/files.h"
#include "proto/event/name.h"
#include "proto/wire/array.h"

void people_open(struct people *p, const char *home)
{
	*p = (struct people){ .path = "" };
	shared_file(home, PEOPLE_FILE, p->path);
}

static void people_clear(struct people *p)
{
	for (unsigned i = 0; i < p->count; i++) {
		free(p->at[i].code);
		free(p->at[i].name);
	}
	p->count = 0;
}

void people_close(struct people *p)
{
	people_clear(p);
	free(p->at);
	*p = (struct people){ .path = "" };
}

/* --- the file --- */

static struct people_row *people_append(struct people *p, const char *code, const char *name,
					struct fault *f)
{
	struct people_row one = { strdup(code), strdup(name) };
	if (!one.code || !one.name || !ARRAY_MORE(p->at, p->count, p->room)) {
		free(one.code);
		free(one.name);
		fault_set(f, FAULT_IO, "no memory");
		return NULL;
	}
	p->at[p->count] = one;
	return &p->at[p->count++];
}

static int parse(struct people *p, char *rest, struct fault *f)
{
	char *line;
	while ((line = strsep(&rest, "\n"))) {
		const char *code = strsep(&line, " ");
		if (line && *code && *code != '#' && !people_append(p, code, line, f))
			return -1;
	}
	return 0;
}

int people_read(struct people *p, struct fault *f)
{
	struct buffer b;
	int rc = 0;
	people_clear(p);
	buffer_init(&b, PEOPLE_BYTES_MAX + 1);
	if (access(p->path, F_OK) == 0)
		rc = file_read(p->path, &b, f);
	write_u8(&b, 0);
	if (rc == 0)
		rc = b.failed ? fault_set(f, FAULT_FULL, "%s: is larger than %d bytes: take out who is gone",
					  p->path, PEOPLE_BYTES_MAX) : parse(p, (char *)b.data, f);
	buffer_clear(&b);
	p->is_read = rc == 0;
	return rc;
}

static int people_save(const struct people *p, struct fault *f)
{
	struct buffer b;
	buffer_init(&b, PEOPLE_BYTES_MAX);
	for (unsigned i = 0; i < p->count; i++)
		write_format(&b, "%s %s\n", p->at[i].code, p->at[i].name);
	const struct span all = { b.data ? b.data : (const uint8_t *)"", b.used };
	int rc = b.failed ? fault_set(f, FAULT_FULL, "%s: would be larger than %d bytes: take out who is "
				      "gone, with trac people --remove", p->path, PEOPLE_BYTES_MAX)
		: file_write(p->path, all, 0660, FILE_SHARED, f);
	buffer_clear(&b);
	return rc;
}

static int people_lock(const struct people *p, struct fault *f)
{
	const int fd = shared_file_lock(p->path);
	if (fd < 0)
		return fault_set(f, FAULT_IO, "%s: the names of people stay in it, and it cannot be "
				 "opened: %s", p->path, strerror(errno));
	return fd;
}

/* --- names --- */

/* "DUPONT Jean" is "jean.dupont". */
static bool is_same_name(const char *a, const char *b)
{
	char left[NAME_FOLDED_SIZE], right[NAME_FOLDED_SIZE];
	name_sort_key(a, left);
	name_sort_key(b, right);
	return !strcmp(left, right);
}

bool people_is_meant(const char *name, const char *question)
{
	static const char idle[] = " ou est sont l d la le les de du des un une a ordinateur ordinateurs "
				   "appareil pc mme m mr where is the computer of ";
	char folded[NAME_FOLDED_SIZE], padded[NAME_FOLDED_SIZE + 2];
	unsigned meant = 0;
	name_fold(question, folded);
	for (char *rest = folded, *word; (word = strsep(&rest, " "));) {
		snprintf(padded, sizeof padded, " %s ", word);
		if (strstr(idle, padded))
			continue;
		if (!name_has_words(name, word))
			return false;
		meant++;
	}
	return meant > 0;
}

const struct people_row *people_find(const struct people *p, const char *text)
{
	for (unsigned i = 0; i < p->count; i++) {
		const struct people_row *one = &p->at[i];
		const bool is_code = strcmp(one->code, PEOPLE_NOBODY) && !strcmp(one->code, text);
		if (is_code || is_same_name(one->name, text))
			return one;
	}
	return NULL;
}

/* Draws a code that nobody has: digits, which make no word and are easily told on the telephone. */
static void people_draw(const struct people *p, char out[16])
{
	uint32_t random;
	do {
		random_bytes(&random, sizeof random);
		snprintf(out, 16, "p-%06u", random % 999999 + 1);
	} while (people_find(p, out));
}

/* --- changes --- */

/* Adds a line, unless another bench did meanwhile. code: NULL draws one. */
static const struct people_row *people_join(struct people *p, const char *code, const char *name,
					struct fault *f)
{
	char drawn[16];
	const int lock = people_lock(p, f);
	if (lock < 0)
		return NULL;
	const struct people_row *one = people_read(p, f) == 0 ? people_find(p, name) : NULL;
	if (!one && p->is_read) {
		if (!code)
			people_draw(p, drawn);
		one = people_append(p, code ? code : drawn, name, f);
		if (one && people_save(p, f) < 0)
			one = NULL;
		if (one && !code && p->tell)
			people_say_new(one, p->tell);
	}
	close(lock);
	return one;
}

static int check_name(const char *name, struct fault *f)
{
	if (*name && *name != ' ' && strlen(name) <= TEXT_MAX && text_is_clean(name, strlen(name)))
		return 0;
	return fault_set(f, FAULT_INPUT, "\"%.40s\" is no name: give one line of 1 to %d bytes", name,
			 TEXT_MAX);
}

const char *people_code(void *book, const char *name, struct fault *f)
{
	struct people *p = book;
	if (check_name(name, f) < 0 || (!p->is_read && people_read(p, f) < 0))
		return NULL;
	const struct people_row *one = people_find(p, name);
	if (!one)
		one = people_join(p, NULL, name, f);
	return !one ? NULL : strcmp(one->code, PEOPLE_NOBODY) ? one->code : name;
}

int people_add_role(struct people *p, const char *text, struct fault *f)
{
	struct fault absent;
	if (check_name(text, f) < 0)
		return -1;
	if (people_remove(p, text, &absent) < 0 && absent.code != FAULT_ABSENT)
		return fault_take(f, absent.code, absent.text, absent.parts);
	return people_join(p, PEOPLE_NOBODY, text, f) ? 0 : -1;
}

int people_remove(struct people *p, const char *text, struct fault *f)
{
	const int lock = people_lock(p, f);
	if (lock < 0)
		return -1;
	int rc = people_read(p, f);
	const struct people_row *one = rc == 0 ? people_find(p, text) : NULL;
	if (one) {
		const unsigned at = (unsigned)(one - p->at);
		free(one->code);
		free(one->name);
		p->count--;
		memmove(p->at + at, p->at + at + 1, (p->count - at) * sizeof *p->at);
		rc = people_save(p, f);
	} else if (rc == 0) {
		rc = fault_set(f, FAULT_ABSENT, "nobody in the address book is \"%s\": give the code or the "
			       "whole name, as trac people lists them", text);
	}
	close(lock);
	return rc;
}
