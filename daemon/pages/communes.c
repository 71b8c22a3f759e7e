/* Finds a commune in the table that communes.awk makes. */
#include "daemon/pages/communes.h"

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

/* Folds a name, and writes "st" and "ste" in full. */
static void fold_name(const char *name, char out[2 * NAME_FOLDED_SIZE])
{
	char folded[NAME_FOLDED_SIZE], *rest;
	name_fold(name, folded);
	*out = '\0';
	for (const char *word = strtok_r(folded, " ", &rest); word;
	     word = strtok_r(NULL, " ", &rest)) {
		const size_t used = strlen(out);
		const bool is_short = !strcmp(word, "st") || !strcmp(word, "ste");
		snprintf(out + used, 2 * NAME_FOLDED_SIZE - used, "%s%s%s", used ? " " : "",
			 is_short ? "sain" : "", word + is_short);
	}
}

void commune_search(const char *name, void (*visit)(void *ctx, const char *code), void *ctx)
{
	char wanted[2 * NAME_FOLDED_SIZE], title[COMMUNE_TITLE_SIZE], folded[NAME_FOLDED_SIZE];
	char code[6];
	fold_name(name, wanted);
	for (unsigned i = 0; *wanted && i < data_communes.count; i++) {
		for (const char *at = data_row(&data_communes, i).cell[1];
		     (at = strchr(at, ';')) != NULL; at++) {
			const char *its = at + strlen(";31555 ");
			if (*its >= 'A' && *its <= 'Z' && (*its | 0x20) != (*wanted | 0x20))
				continue;
			snprintf(title, sizeof title, "%.*s", (int)strcspn(its, ";"), its);
			name_fold(title, folded);
			snprintf(code, sizeof code, "%.5s", at + 1);
			if (strcmp(folded, wanted) == 0)
				visit(ctx, code);
		}
	}
}
