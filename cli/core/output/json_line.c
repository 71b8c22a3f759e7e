/* A compact JSON encoder without jansson's search for cycles, and without a lock for each token. */
#include "cli/core/output/json_line.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/arena.h"

/* Enough for a device with a dozen events. More blocks follow if necessary. */
#define SCRATCH_BYTES 100000

static struct arena *scratch;

static bool is_plain(char c)
{
	return (unsigned char)c >= ' ' && c != '"' && c != '\\';
}

static void put_string(const char *text, size_t size, FILE *out)
{
	static const char special[] = "\"\\\b\f\n\r\t", letter[] = "\"\\bfnrt";
	putc_unlocked('"', out);
	for (const char *at = text; at < text + size; at++) {
		if (is_plain(*at)) {
			putc_unlocked(*at, out);
			continue;
		}
		const char *known = *at ? strchr(special, *at) : NULL;
		if (known)
			fprintf(out, "\\%c", letter[known - special]);
		else
			fprintf(out, "\\u%04X", (unsigned)*at);
	}
	putc_unlocked('"', out);
}

static void put_value(json_t *j, FILE *out);

static void put_object(json_t *j, FILE *out)
{
	putc_unlocked('{', out);
	for (void *at = json_object_iter(j); at;) {
		const char *key = json_object_iter_key(at);
		put_string(key, strlen(key), out);
		putc_unlocked(':', out);
		put_value(json_object_iter_value(at), out);
		at = json_object_iter_next(j, at);
		if (at)
			putc_unlocked(',', out);
	}
	putc_unlocked('}', out);
}

static void put_array(json_t *j, FILE *out)
{
	putc_unlocked('[', out);
	for (size_t i = 0; i < json_array_size(j); i++) {
		if (i > 0)
			putc_unlocked(',', out);
		put_value(json_array_get(j, i), out);
	}
	putc_unlocked(']', out);
}

static void put_value(json_t *j, FILE *out)
{
	if (json_is_string(j))
		put_string(json_string_value(j), json_string_length(j), out);
	else if (json_is_object(j))
		put_object(j, out);
	else if (json_is_array(j))
		put_array(j, out);
	else if (json_is_integer(j))
		fprintf(out, "%" JSON_INTEGER_FORMAT, json_integer_value(j));
	else if (json_is_real(j))
		json_dumpf(j, out, JSON_ENCODE_ANY);
	else
		fputs_unlocked(json_is_null(j) ? "null" : json_is_true(j) ? "true" : "false", out);
}

int json_line_write(const json_t *j, FILE *out)
{
	if (!j)
		return -1;
	put_value((json_t *)j, out);
	return ferror(out) ? -1 : 0;
}

static void *scratch_get(size_t size)
{
	return arena_alloc(scratch, size);
}

static void scratch_keep(void *at)
{
	(void)at;
}

void json_scratch_begin(void)
{
	scratch = arena_create(SCRATCH_BYTES, SIZE_MAX);
	json_set_alloc_funcs(scratch_get, scratch_keep);
}

void json_scratch_end(void)
{
	json_set_alloc_funcs(malloc, free);
	arena_destroy(scratch);
}
