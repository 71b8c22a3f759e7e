/* Communes and départements as people type them. */
#include <stdio.h>
#include <string.h>

#include "proto/calendar/commune.h"
#include "proto/event/check.h"
#include "proto/event/reflect.h"
#include "proto/event/words.h"
#include "proto/ident/data.h"
#include "proto/input/value.h"

/* Cells of conf/data/postal.tsv. */
enum { CELL_START, CELL_CODES };

/* Copies a code in capitals, without the spaces of "31 555". false: it does not fit. */
static bool squeeze(const char *text, char *out, size_t room)
{
	size_t used = 0;
	for (; *text != '\0' && used + 1 < room; text++) {
		if (*text != ' ')
			out[used++] = *text >= 'a' && *text <= 'z' ? (char)(*text - 32) : *text;
	}
	out[used] = '\0';
	return *text == '\0';
}

/* What the table says of a postal code: "31395 Muret, 31547 Seysses +6". NULL: not in it. */
static const char *postal_row(const char *code, size_t *size)
{
	for (unsigned i = 0; i < data_postal.count; i++) {
		const struct data_row row = data_row(&data_postal, i);
		const char *const *cell = row.cell;
		if (strncmp(cell[CELL_START], code, 2) != 0)
			continue;
		for (const char *at = cell[CELL_CODES]; *at != '\0';) {
			*size = strcspn(at, ";");
			if (strncmp(at, code, 5) == 0 && at[5] == ' ') {
				*size -= 6;
				return at + 6;
			}
			at += *size;
			at += strspn(at, "; ");
		}
	}
	return NULL;
}

static int refuse_postal(const char *name, const char *code, const char *row, size_t size,
			 struct fault *f)
{
	/* one commune: its code, a space and its name */
	if (!memchr(row, ',', size))
		return fault_set(f, FAULT_INPUT, "%1s is %s, a postal code: the INSEE code of %.*s is "
				 "%.5s", name, code, (int)size - 6, row + 6, row);
	const char *more = memchr(row, '+', size);
	if (more)
		return fault_set(f, FAULT_INPUT, "%1s is %s, a postal code shared by several "
				 "communes. Give the commune's INSEE code instead (for example "
				 "%.*s)",
				 name, code, (int)(more - row) - 1, row);
	return fault_set(f, FAULT_INPUT, "%1s is %s, a postal code: give the INSEE code of the "
			 "commune: %.*s", name, code, (int)size, row);
}

int value_commune(const char *name, const char *text, char out[VALUE_TEXT_SIZE], struct fault *f)
{
	size_t size;
	if (!squeeze(text, out, VALUE_TEXT_SIZE))
		return 1;
	const char *row = strlen(out) == COMMUNE_SIZE ? postal_row(out, &size) : NULL;
	return row ? refuse_postal(name, out, row, size, f) : 0;
}

int value_department(const char *name, const char *text, char out[VALUE_TEXT_SIZE],
		     struct fault *f)
{
	(void)name;
	(void)f;
	if (word_is(text, "abroad") || word_is(text, "etranger"))
		text = DEPARTMENT_ABROAD;
	if (!squeeze(text, out, VALUE_TEXT_SIZE))
		return 1;
	/* a spreadsheet drops the first zero */
	if (out[0] >= '1' && out[0] <= '9' && out[1] == '\0') {
		out[1] = out[0];
		out[0] = '0';
		out[2] = '\0';
	}
	return 0;
}
