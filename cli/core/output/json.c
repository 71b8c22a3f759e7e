/* Helpers for JSON output. */
#include "cli/core/output/json.h"

#include <stdlib.h>

#include "cli/core/output/text.h"
#include "proto/event/event.h"

int json_refuse(struct fault *f)
{
	return fault_set(f, FAULT_IO, "cannot write JSON, because a text is not valid UTF-8");
}

int json_print(FILE *out, json_t *j, struct fault *f)
{
	if (!j)
		return json_refuse(f);
	int rc = json_dumpf(j, out, JSON_INDENT(2));
	json_decref(j);
	if (rc < 0 || fputc('\n', out) == EOF)
		return fault_set(f, FAULT_IO, "cannot write the JSON output");
	return 0;
}

void json_fault(FILE *out, const struct fault *f)
{
	json_t *j = json_pack("{s:s, s:i, s:s}", "fault", fault_name(f->code),
			      "exit", fault_exit(f->code), "text", f->text);
	if (j)
		json_dumpf(j, out, JSON_COMPACT);
	fputc('\n', out);
	json_decref(j);
}

json_t *json_hex(struct span bytes)
{
	char *text = malloc(2 * bytes.size + 1);
	hex_write(text, bytes.data, bytes.size);
	json_t *j = json_string(text);
	free(text);
	return j;
}

json_t *json_time(int64_t ms, int zone_minutes)
{
	char text[30];
	civil_format(ms, zone_minutes, text);
	return json_string(text);
}

json_t *json_text(const char *text)
{
	return text && *text ? json_path(text) : json_null();
}

json_t *json_path(const char *path)
{
	json_t *j = json_string(path);
	return j ? j : json_string(safe(path));
}

const char *text_in(const json_t *o, const char *key)
{
	const char *text = json_string_value(json_object_get(o, key));
	return text ? text : "";
}

uint64_t number_in(const json_t *o, const char *key)
{
	return (uint64_t)json_integer_value(json_object_get(o, key));
}
