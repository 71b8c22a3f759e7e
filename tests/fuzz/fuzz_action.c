/* Fuzz target for the words of trac record: no word after a field may become a device. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/actions.h"
#include "tests/fuzz/fuzz.h"

#define OPERANDS_MAX 64

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = strndup(size ? (const char *)data : "", size), *rest = text;
	char *word[OPERANDS_MAX];
	const char *action = strsep(&rest, " ");
	struct fault f = { .code = FAULT_NONE };
	struct action s = {};
	unsigned candidates = 0;
	bool has_field = false;
	int count = 0;
	for (; rest && count < OPERANDS_MAX; count++) {
		char name[FIELD_NAME_SIZE];
		word[count] = strsep(&rest, " ");
		has_field |= strchr(word[count], '=') != NULL;
		candidates += !has_field
			      || (fields_read_name(word[count], name)
				  && !strcmp(name, STATED_DEVICE));
	}
	if (action_read_words(&s, action, word, count, &f) == 0) {
		REQUIRE(kind_by_name(fields_value(&s.fields, "kind")) == s.kind);
		REQUIRE(s.devices.count <= candidates);
	} else {
		REQUIRE(f.code != FAULT_NONE && f.text[0]);
	}
	action_clear(&s);
	free(text);
	return 0;
}
