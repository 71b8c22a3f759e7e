/* Values as people and files write them. */
#include "proto/input/value.h"

#include <string.h>

#include "proto/event/check.h"
#include "proto/event/event.h"
#include "proto/event/reflect.h"

#define ZONE_MAX 840

int value_signed(const char *name, const char *text, int64_t *out, struct fault *f)
{
	bool negative = *text == '-';
	uint64_t v;
	if (!value_digits(text + negative, &v) || v > INT64_MAX)
		return fault_set(f, FAULT_INPUT, "%1s is \"%s\": give a whole number", name,
				 quote_text(text).text);
	*out = negative ? -(int64_t)v : (int64_t)v;
	return 0;
}

int value_yes(const char *name, const char *text, bool *out, struct fault *f)
{
	static const char *const word[][2] = {
		{ "yes", "no" }, { "oui", "non" }, { "true", "false" }, { "vrai", "faux" },
		{ "y", "n" }, { "o", "n" },
	};
	for (size_t i = 0; i < sizeof word / sizeof *word; i++) {
		*out = word_is(text, word[i][0]);
		if (*out || word_is(text, word[i][1]))
			return 0;
	}
	return fault_set(f, FAULT_INPUT, "%1s is \"%s\": give yes or no", name,
			 quote_text(text).text);
}

int value_word(const char *name, const ProtobufCEnumDescriptor *e, const char *text, int *out,
	       struct fault *f)
{
	*out = word_value(e, text);
	if (*out > 0)
		return 0;
	return fault_set(f, FAULT_INPUT, "%1s is \"%s\": it must be one of %1s", name,
			 quote_text(text).text, word_choices(e).text);
}

int value_zone(const char *text, int *minutes, struct fault *f)
{
	/* a zone is the end of an RFC 3339 time, so parse it as one */
	char moment[40] = "2026-01-01T00:00:00";
	struct civil c;
	size_t size = strlen(text);
	int64_t number;
	if (size <= strlen("+01:00")) {
		memcpy(moment + strlen(moment), text, size + 1);
		if (civil_parse(moment, 0, &c) == 0) {
			*minutes = c.zone_minutes;
			return 0;
		}
	}
	if (value_signed("zone", text, &number, f) == 0
	    && number >= -ZONE_MAX && number <= ZONE_MAX) {
		*minutes = (int)number;
		return 0;
	}
	return fault_set(f, FAULT_INPUT, "zone is \"%s\": give it as +01:00",
			 quote_text(text).text);
}
