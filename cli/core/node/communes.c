/* Finds the names that a code of five characters has: as an INSEE code, and as a postal code. */
#include "cli/core/node/communes.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "cli/core/output/files.h"
#include "cli/core/output/text.h"
#include "proto/calendar/commune.h"
#include "proto/event/reflect.h"
#include "proto/input/value.h"
#include "store/files/beside.h"

/* Each line has a postal code, then "INSEE name" of each of its communes, with ';' between. */
#define FILE_BYTES_MAX (2 * 1024 * 1024)

static void take(const char *from, const char *end, char out[COMMUNE_NAME])
{
	snprintf(out, COMMUNE_NAME, "%.*s", (int)strcspn(from, end), from);
}

static void find_in(const char *text, const char *code, struct commune_named *out)
{
	const size_t size = strlen(code);
	for (const char *at = text; (at = strstr(at, code)); at += size) {
		if (at == text || at[size] != ' ')
			continue;
		if (at[-1] != '\n' && !*out->name)
			take(at + size + 1, ";\n", out->name);
		else if (at[-1] == '\n' && !*out->postal_code) {
			take(at + size + 1, " ", out->postal_code);
			take(at + size + 2 + strlen(out->postal_code), ";\n", out->postal_name);
		}
	}
}

int commune_check(const char *code, struct fault *f)
{
	char department[4], plain[VALUE_TEXT_SIZE];
	/* many postal codes are no INSEE code at all, and the communes that have them are known */
	if (value_commune("commune", code, plain, f) < 0)
		return -1;
	commune_department(code, department);
	/* codes that end in 000, such as 67000, are postal codes: no commune has the number 0 */
	const char *commune = *department ? code + strlen(department) : "";
	if (*code && !commune[strspn(commune, "0")])
		return fault_set(f, FAULT_USAGE, "--commune \"%s\" is not a valid INSEE code. Use "
						 "the commune's 5-character code, not its postal "
						 "code", safe(code));
	return 0;
}

/* buffer_clear() is due also if the list is not installed. */
static bool read_list(struct buffer *file)
{
	char path[PATH_MAX];
	struct fault ignored;
	buffer_init(file, FILE_BYTES_MAX);
	const bool is_there = beside_shared("conf", "communes.txt", path)
			      && file_read(path, file, &ignored) == 0;
	write_u8(file, 0);
	return is_there;
}

/* Appends the INSEE codes of the communes with that name, and returns their number. */
static unsigned list_named(const char *text, const char *name, struct buffer *codes)
{
	char code[COMMUNE_NAME], found[COMMUNE_NAME];
	unsigned count = 0;
	for (const char *at = text; *at; at += strcspn(at, ";\n"), at += *at != '\0') {
		const bool begins_line = at == text || at[-1] == '\n';
		if (strnlen(at, 2 * COMMUNE_SIZE + 2) < (begins_line ? 2 : 1) * (COMMUNE_SIZE + 1u))
			break;
		const char *entry = begins_line ? at + COMMUNE_SIZE + 1 : at;
		take(entry, " ", code);
		take(entry + COMMUNE_SIZE + 1, ";\n", found);
		if (word_is(name, found)
		    && !(count && memmem(codes->data, codes->used, code, COMMUNE_SIZE)))
			write_format(codes, "%s%s", count++ ? ", " : "", code);
	}
	return count;
}

int commune_by_name(const char *name, char code[COMMUNE_SIZE + 1], struct fault *f)
{
	struct buffer file, codes;
	buffer_init(&codes, FAULT_TEXT_MAX / 2);
	const unsigned count = read_list(&file) ? list_named((const char *)file.data, name, &codes)
						: 0;
	if (count == 1)
		snprintf(code, COMMUNE_SIZE + 1, "%s", text_end(&codes));
	else if (count)
		fault_set(f, FAULT_USAGE, "several communes are named \"%.60s\". Give the INSEE code, "
					  "which begins with the département: %s",
			  name, text_end(&codes));
	else
		fault_set(f, FAULT_USAGE, "no commune is named \"%.60s\". Give its full name, or its "
					  "INSEE code, such as 31555", name);
	buffer_clear(&file);
	buffer_clear(&codes);
	return count == 1 ? 0 : -1;
}

bool commune_find(const char *code, struct commune_named *out)
{
	struct buffer file;
	*out = (struct commune_named){ .name = "" };
	const bool is_there = read_list(&file);
	if (is_there && *code)
		find_in((const char *)file.data, code, out);
	buffer_clear(&file);
	return is_there;
}
