/* The table of these names. */
#include "cli/core/wording/device_type.h"

#include <string.h>

#include "cli/core/output/lang.h"

/* xgettext extracts both forms from the calls of this macro. */
#define ngettext(one, many) one, many

static const struct {
	const char *word, *one, *many;
} types[] = {
	{ "desktop", ngettext("desktop computer", "desktop computers") },
	{ "laptop", ngettext("laptop", "laptops") },
	{ "tablet", ngettext("tablet", "tablets") },
	{ "smartphone", ngettext("telephone", "telephones") },
	{ "screen", ngettext("screen", "screens") },
	{ "printer", ngettext("printer", "printers") },
	{ "server", ngettext("server", "servers") },
	{ "network_device", ngettext("network device", "network devices") },
	{ "console", ngettext("console", "consoles") },
	{ "disk", ngettext("loose disk", "loose disks") },
};

const char *device_type_plural(const char *word, unsigned count)
{
	for (size_t i = 0; i < sizeof types / sizeof *types; i++) {
		if (!strcmp(types[i].word, word))
			return lang_plural(types[i].one, types[i].many, count);
	}
	return NULL;
}

const char *device_type_name(const char *word)
{
	const char *name = device_type_plural(word, 1);
	return name ? name : dngettext("trac", "other device", "other devices", 1);
}
