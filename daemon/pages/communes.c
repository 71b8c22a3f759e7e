/* Finds a commune in the table that communes.awk makes. */
#include "daemon/pages/communes.h"

#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "proto/ident/data.h"
#include "proto/redaction/name.h"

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

/* Counts the communes of one row that have the folded name, and writes the code of the last. */
static unsigned search_row(const char *row, const char *wanted, char code[6])
{
	char title[COMMUNE_TITLE_SIZE], folded[NAME_FOLDED_SIZE];
	unsigned count = 0;
	for (const char *at = row; (at = strchr(at, ';')) != NULL; at++) {
		const char *name = at + strlen(";31555 ");
		if (*name >= 'A' && *name <= 'Z' && (*name | 0x20) != (*wanted | 0x20))
			continue;
		snprintf(title, sizeof title, "%.*s", (int)strcspn(name, ";"), name);
		name_fold(title, folded);
		if (strcmp(folded, wanted) != 0)
			continue;
		snprintf(code, 6, "%.5s", at + 1);
		count++;
	}
	return count;
}

bool commune_search(const char *name, char code[6])
{
	char wanted[NAME_FOLDED_SIZE];
	unsigned count = 0;
	name_fold(name, wanted);
	for (unsigned i = 0; *wanted && i < data_communes.count; i++)
		count += search_row(data_row(&data_communes, i).cell[1], wanted, code);
	return count == 1;
}
