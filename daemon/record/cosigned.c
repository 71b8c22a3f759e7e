/* Remembers when each hub last cosigned a stored log, which shows that the hub still exists. */
#include <string.h>

#include "daemon/record/internal.h"
#include "proto/members/cosign.h"
#include "store/log/heads.h"

/* Returns the number of hubs if that key id is unknown. */
static unsigned find_hub(const struct cosigned_times *c, const uint8_t *key)
{
	unsigned i = 0;
	while (i < c->count && memcmp(c->hub[i].key, key, sizeof c->hub[i].key) != 0)
		i++;
	return i;
}

void cosigned_read_times(struct record *self, struct txn *t, uint32_t log)
{
	struct cosigned_times *c = &self->cosigned;
	struct span bytes;
	struct note note;
	struct fault f;
	uint64_t time_s;
	if (!head_get(t, log, HEAD_SEEN, NULL, &bytes) || note_parse(&note, bytes, &f) < 0)
		return;
	for (const struct note_line *l = note.line; l < note.line + note.count; l++) {
		const unsigned i = find_hub(c, l->id);
		if (i == COSIGNERS_MAX || !note_line_time(l, &time_s) || time_s > COSIGN_TIME_MAX_S)
			continue;
		if (i == c->count)
			memcpy(c->hub[c->count++].key, l->id, sizeof l->id);
		if ((int64_t)time_s * 1000 > c->hub[i].ms)
			c->hub[i].ms = (int64_t)time_s * 1000;
	}
}

int64_t record_last_cosigned_ms(const struct record *self, const struct member *hub)
{
	const struct cosigned_times *c = &self->cosigned;
	struct verifier v;
	const unsigned i = member_cosigner(hub, &v) ? find_hub(c, v.id) : c->count;
	return i < c->count ? c->hub[i].ms : 0;
}
