/* The fence as text, and its comparison with a store. */
#include "proto/note/fence.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static const char title[] = "tracd fence v1";

void fence_folder(char *out, size_t room, const char *home, const char *setting)
{
	size_t size = strlen(home);
	while (size > 1 && home[size - 1] == '/')
		size--;
	if (*setting)
		snprintf(out, room, "%s", setting);
	else
		snprintf(out, room, "%.*s.fence", (int)size, home);
}

void fence_write(const struct fence *e, struct buffer *out)
{
	char root[4 * ((HASH_SIZE + 2) / 3) + 1], store[2 * FENCE_STORE_SIZE + 1];
	base64_write(root, e->root.b, HASH_SIZE);
	hex_write(store, e->store, FENCE_STORE_SIZE);
	write_format(out, "%s\n%s\n%" PRIu64 "\n%s\nstore %s\n", title, e->origin, e->size, root, store);
}

static int parse(struct fence *e, struct span bytes)
{
	struct span line, text = bytes;
	struct checkpoint c;
	struct fault ignored;
	char store[2 * FENCE_STORE_SIZE + 1];
	if (!span_take_line(&text, &line) || !span_take_word(&line, title) || line.size > 0)
		return -1;
	/* the next lines have the form of a checkpoint, with the store's id as an extension line */
	if (checkpoint_parse(&c, text, &ignored))
		return -1;
	for (int i = 0; i < 4; i++) {
		if (!span_take_line(&text, &line))
			return -1;
	}
	if (text.size > 0 || !span_take_word(&line, "store ") || line.size != sizeof store - 1)
		return -1;
	memcpy(store, line.data, line.size);
	store[line.size] = '\0';
	if (hex_read(e->store, FENCE_STORE_SIZE, store))
		return -1;
	memcpy(e->origin, c.origin, sizeof e->origin);
	e->size = c.size;
	e->root = c.root;
	return 0;
}

int fence_parse(struct fence *e, struct span bytes, struct fault *f)
{
	memset(e, 0, sizeof *e);
	if (bytes.size <= FENCE_BYTES_MAX && parse(e, bytes) == 0)
		return 0;
	return fault_set(f, FAULT_INPUT, "the file is damaged: a high-water mark file (the record "
					 "of what this node has signed) should have five lines and "
					 "begin with \"%s\"", title);
}

enum fence_word fence_judge(const struct fence *e, const struct fence_store *s)
{
	struct hash root;
	if (!e)
		return s->signed_size ? FENCE_MISSING : FENCE_FRESH;
	if (strcmp(e->origin, s->origin) || memcmp(e->store, s->store, FENCE_STORE_SIZE))
		return FENCE_FOREIGN;
	/* The fence is written before the head is committed, so it may be one signature ahead of
	 * the store's heads. Its entries are in the store, or quarantine has moved them aside
	 * since. */
	if (s->root(s->ctx, e->size, &root) == 0 && hash_equal(&root, &e->root))
		return FENCE_GOOD;
	return s->held < e->size ? FENCE_BEHIND : FENCE_CONTRADICTS;
}

static const char *const sentence[] = {
	[FENCE_FRESH] = "",
	[FENCE_GOOD] = "",
	[FENCE_MISSING] = FAULT_WORDS(
		"the data directory was moved or restored, and the file that records what this "
		"node has signed is missing. Nothing is published until the node has checked with "
		"its peers that its log is complete"),
	[FENCE_BEHIND] = FAULT_WORDS(
		"the database is an old copy: this node has signed more entries than the database "
		"holds. Nothing is published until its peers have sent back the missing entries"),
	[FENCE_FOREIGN] = FAULT_WORDS(
		"the data directory was copied: the record of what this node has signed belongs to "
		"another database. The copy may lack the latest entries. Nothing is published "
		"until the node has checked with its peers that its log is complete"),
	[FENCE_CONTRADICTS] = FAULT_WORDS(
		"the database holds a different version of this node's log from the one that this "
		"node signed. Nothing is published. Run trac recover"),
};

const char *fence_sentence(enum fence_word w)
{
	return sentence[w];
}
