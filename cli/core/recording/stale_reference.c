/* Refuses a reference that has named two events, because the node was restored. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/recording/internal.h"
#include "store/home/held_numbers.h"

static int check_number(void *batch, uint64_t index, const uint8_t id[EVENT_ID_SIZE],
			struct fault *f)
{
	struct batch *b = batch;
	char then[REFERENCE_MAX], hex[2][2 * EVENT_ID_SIZE + 1];
	uint8_t other[EVENT_ID_SIZE];
	uint64_t now;
	const int is_found = made_id_find(&b->client, id, &now, f);
	if (is_found <= 0 || now == index)
		return is_found < 0 ? -1 : 0;
	member_reference(b->member, b->epoch, index, then);
	if (given_id_of_reference(b, "reference", then, other, f) < 0)
		return -1;
	hex_write(hex[0], id, EVENT_ID_SIZE);
	hex_write(hex[1], other, EVENT_ID_SIZE);
	return fault_set(
		f, FAULT_INPUT,
		"%s is ambiguous, because this node was restored. Use the id %s for the event that "
		"had this number during the quarantine, or %s for the event that trac show %s "
		"prints now",
		then, hex[0], hex[1], then);
}

int stale_reference_check(struct batch *b, const char *text, struct fault *f)
{
	char own[REFERENCE_MAX], *end;
	const char *slash = strrchr(text, '/');
	const uint64_t first = slash ? strtoull(slash + 1, &end, 10) : 0;
	member_reference(b->member, b->epoch, first, own);
	if (!slash || strncmp(text, own, strlen(own)) != 0)
		return 0;
	const uint64_t last = *end == '-' ? strtoull(end + 1, NULL, 10) : first;
	return held_numbers_each(b->client.home, b->epoch, first, last, check_number, b, f);
}
