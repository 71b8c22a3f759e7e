/* Shows the names behind codes, on the screens of this workshop. */
#include <string.h>

#include "cli/home/people.h"
#include "cli/output/lang.h"
#include "cli/output/text.h"

#define CODE_SIZE 8

size_t people_code_size(const char *at)
{
	return !strncmp(at, "p-", 2) && strspn(at + 2, "0123456789") == CODE_SIZE - 2 ? CODE_SIZE : 0;
}

void people_write(struct people *p, const char *text, struct buffer *out)
{
	char code[CODE_SIZE + 1];
	for (const char *at = text; *at; at++) {
		write_u8(out, (uint8_t)*at);
		if (!people_code_size(at))
			continue;
		memcpy(code, at, CODE_SIZE);
		code[CODE_SIZE] = '\0';
		write_format(out, "%s", code + 1);
		at += CODE_SIZE - 1;
		const struct people_row *one = people_find(p, code);
		if (one)
			write_format(out, " (%s)", safe(one->name));
	}
}

void people_say_new(const struct people_row *one, FILE *out)
{
	fprintf(out, _("For privacy, other members do not see the name \"%s\": events show the "
		       "code %s instead. If this is not a person but a role or an organisation, "
		       "future events can show the name. For that, run: trac people --role "
		       "\"%s\"\n"), safe(one->name), safe(one->code),
		safe(one->name));
}
