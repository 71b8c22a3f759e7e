/* Finds the names that a code of five characters has: as an INSEE code, and as a postal code. */
#include "cli/node/communes.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "cli/output/files.h"
#include "cli/output/text.h"
#include "proto/event/commune.h"
#include "proto/event/value.h"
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

bool commune_find(const char *code, struct commune_named *out)
{
	char path[PATH_MAX];
	struct fault ignored;
	struct buffer file;
	*out = (struct commune_named){ .name = "" };
	buffer_init(&file, FILE_BYTES_MAX);
	const bool is_there = beside_shared("conf", "communes.txt", path)
			      && file_read(path, &file, &ignored) == 0;
	write_u8(&file, 0);
	if (is_there && *code)
		find_in((const char *)file.data, code, out);
	buffer_clear(&file);
	return is_there;
}
