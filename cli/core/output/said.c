/* Translation of messages from tracd. */
#include "cli/core/output/said.h"

#include <string.h>

#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "proto/base/fault.h"

static void append(char out[SAID_ROOM], size_t *used, const char *text)
{
	const int size = snprintf(out + *used, SAID_ROOM - *used, "%s", text);
	*used = *used + (size_t)size < SAID_ROOM ? *used + (size_t)size : SAID_ROOM - 1;
}

const char *said(const char *text, char out[SAID_ROOM])
{
	char part[SAID_ROOM];
	size_t used = 0;
	out[0] = '\0';
	while (text && *text) {
		const char *known = _(text), *colon = strstr(text, ": ");
		if (known != text || !colon) {
			append(out, &used, known != text ? known : safe_sentence(text));
			break;
		}
		snprintf(part, sizeof part, "%.*s", (int)(colon - text), text);
		known = *part ? _(part) : part;
		append(out, &used, known != part ? known : safe_sentence(part));
		append(out, &used, _(": "));
		text = colon + 2;
	}
	return out;
}

int said_fault(struct fault *f, unsigned code, const char *text, const ProtobufCBinaryData *parts)
{
	char whole[FAULT_PARTS_MAX];
	const bool fits = parts && parts->len > 0 && parts->len < sizeof whole;
	if (fits)
		snprintf(whole, sizeof whole, "%.*s", (int)parts->len, (const char *)parts->data);
	return fault_take(f, code, text, fits ? whole : NULL);
}

const char *said_whole(const char *text, const ProtobufCBinaryData *parts, char out[SAID_ROOM])
{
	char words[FAULT_TEXT_MAX];
	struct fault f;
	if (!parts || parts->len == 0)
		return said(text, out);
	said_fault(&f, FAULT_REFUSED, text, parts);
	snprintf(out, SAID_ROOM, "%s", safe_sentence(lang_fault(&f, words)));
	return out;
}
