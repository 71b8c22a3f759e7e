/* Finds the end of each object by counting braces outside of strings. */
#include "cli/workshop/api/objects.h"

#include <string.h>

#include "proto/base/bytes.h"

static void skip_spaces(struct span *s)
{
	while (s->size && *s->data && strchr(" \t\r\n", *s->data))
		*s = (struct span){ s->data + 1, s->size - 1 };
}

static bool take(struct span *s, const char *word)
{
	const bool is_there = s->size && span_take_word(s, word);
	skip_spaces(s);
	return is_there;
}

/* 0: the bytes do not begin with a whole object. */
static size_t object_size(struct span s)
{
	bool is_in_string = false;
	size_t depth = 0;
	if (!s.size || *s.data != '{')
		return 0;
	for (size_t i = 0; i < s.size; i++) {
		const uint8_t c = s.data[i];
		if (c == '"')
			is_in_string = !is_in_string;
		else if (is_in_string)
			i += c == '\\';
		else if (c == '{')
			depth++;
		else if (c == '}' && --depth == 0)
			return i + 1;
	}
	return 0;
}

void objects_begin(struct objects *o, struct span body)
{
	*o = (struct objects){ .rest = body };
	take(&o->rest, BYTE_ORDER_MARK);
	o->is_array = take(&o->rest, "[");
}

int objects_next(struct objects *o, struct span *object)
{
	if (o->is_array && take(&o->rest, "]"))
		return o->rest.size ? -1 : 0;
	if (!o->is_array && !o->rest.size)
		return 0;
	if (o->is_array && o->count && !take(&o->rest, ","))
		return -1;
	*object = (struct span){ o->rest.data, object_size(o->rest) };
	if (!object->size)
		return -1;
	o->rest = (struct span){ o->rest.data + object->size, o->rest.size - object->size };
	skip_spaces(&o->rest);
	o->count++;
	return 1;
}
