/* Searches the table of neighbouring départements breadth first. */
#include "proto/calendar/neighbours.h"

#include <string.h>

#include "proto/ident/data.h"

extern const struct data_table data_neighbours;

/* Returns the row of a code that ends at a space or with the text, or DISTANCES_MAX. */
static unsigned find_row(const char *code)
{
	const size_t size = strcspn(code, " ");
	for (unsigned i = 0; i < data_neighbours.count && i < DISTANCES_MAX; i++) {
		const char *own = data_row(&data_neighbours, i).cell[0];
		if (strlen(own) == size && strncmp(own, code, size) == 0)
			return i;
	}
	return DISTANCES_MAX;
}

void distances_measure(const char *from, struct distances *out)
{
	unsigned queue[DISTANCES_MAX] = { find_row(from) }, count = 1;
	memset(out, DISTANCE_FAR, sizeof *out);
	if (queue[0] == DISTANCES_MAX)
		return;
	out->to[queue[0]] = 0;
	for (unsigned i = 0; i < count; i++) {
		const char *list = data_row(&data_neighbours, queue[i]).cell[1];
		for (; *list; list += strcspn(list, " "), list += *list == ' ') {
			const unsigned row = find_row(list);
			if (row == DISTANCES_MAX || out->to[row] != DISTANCE_FAR)
				continue;
			out->to[row] = (uint8_t)(out->to[queue[i]] + 1);
			queue[count++] = row;
		}
	}
}

unsigned distances_get(const struct distances *d, const char *department)
{
	const unsigned row = find_row(department);
	return row < DISTANCES_MAX ? d->to[row] : DISTANCE_FAR;
}
