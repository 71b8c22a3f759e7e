/* Finds a commune in the table that communes.awk makes. */
#include "daemon/pages/communes.h"

#include <stdio.h>
#include <string.h>

#include "proto/ident/data.h"

extern const struct data_table data_communes;

const char *commune_title(const char *code, char out[COMMUNE_TITLE_SIZE])
{
	char key[16];
	const char *found = NULL;
	snprintf(key, sizeof key, ";%.5s ", code);
	for (unsigned i = 0; i < data_communes.count && !found; i++) {
		const struct data_row row = data_row(&data_communes, i);
		if (!strncmp(row.cell[0], code, 2))
			found = strstr(row.cell[1], key);
	}
	const char *name = found ? found + strlen(key) : "";
	snprintf(out, COMMUNE_TITLE_SIZE, "%.*s", (int)strcspn(name, ";"), name);
	return out;
}
