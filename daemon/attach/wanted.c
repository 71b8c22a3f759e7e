/* The side of the requester, without a link: HOME/wanted, and what a stick brings. */
#include "daemon/attach/wanted.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "daemon/attach/attachments.h"
#include "daemon/attach/transfer_internal.h"
#include "daemon/gossip/letters.h"
#include "daemon/gossip/stick.h"
#include "daemon/host/log.h"
#include "store/files/folder.h"

#define FOLDER "wanted"
#define NAME_SIZE (2 * HASH_SIZE + 1)

int wanted_open(struct node *n, struct fault *f)
{
	n->transfers->wanted = folder_open(n->settings.home, FOLDER, f);
	return n->transfers->wanted < 0 ? -1 : 0;
}

static bool read_owner(const struct node *n, const char *file, char owner[MEMBER_NAME_MAX + 1])
{
	const int fd = openat(n->transfers->wanted, file, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	const long size = fd < 0 ? -1 : folder_read(fd, owner, MEMBER_NAME_MAX, 0);
	if (fd >= 0)
		close(fd);
	owner[size < 0 ? 0 : size] = '\0';
	return member_name_is_valid(owner);
}

static int count_one(void *ctx, const char *name)
{
	(void)name;
	++*(unsigned *)ctx;
	return 0;
}

void wanted_add(struct node *n, const struct hash *name, const char *member)
{
	char file[NAME_SIZE];
	unsigned count = 0;
	struct fault f;
	hex_write(file, name->b, HASH_SIZE);
	if (folder_each(n->transfers->wanted, count_one, &count) < 0 || count >= WANTED_MAX)
		return;
	if (folder_put(n->transfers->wanted, file,
		       (struct span){ (const uint8_t *)member, strlen(member) }) < 0) {
		folder_fault(&f, FOLDER, "cannot save the request for a file");
		log_line(LOG_NOTE, "%s", f.text);
	}
}

/* --- asking --- */

struct asking {
	struct node *node;
	struct buffer *messages;
};

static int ask_one(void *ctx, const char *file)
{
	const struct asking *a = ctx;
	struct node *n = a->node;
	struct gossip g = { .type = GOSSIP_LETTER };
	struct hash name;
	if (hex_read(name.b, HASH_SIZE, file) < 0 || !read_owner(n, file, g.letter.to))
		return 0;
	if (attachments_size(n, &name) >= 0) {   /* a link has brought it */
		unlinkat(n->transfers->wanted, file, 0);
		return 0;
	}
	g.letter.kind = LETTER_REQUEST;
	memcpy(g.letter.sha256, name.b, HASH_SIZE);
	if (letters_sign(n, &g))
		stick_put(a->messages, &g);
	return 0;
}

void wanted_ask(struct node *n, struct buffer *messages)
{
	struct asking a = { n, messages };
	folder_each(n->transfers->wanted, ask_one, &a);
}

/* --- what comes --- */

void wanted_letter(struct node *n, const struct gossip *g)
{
	char file[NAME_SIZE], owner[MEMBER_NAME_MAX + 1];
	struct fault f = { 0 };
	struct hash name;
	memcpy(name.b, g->letter.sha256, HASH_SIZE);
	hex_write(file, name.b, HASH_SIZE);
	if (!read_owner(n, file, owner) || strcmp(owner, g->letter.from) != 0)
		return;
	if (g->letter.kind == LETTER_PART)
		transfer_store(n, g, &f);
	else
		transfer_refused(n, g, &f);
	if (f.code)
		node_tell(n, &f);
	if (attachments_size(n, &name) >= 0)
		n->transfers->came++;
	else if (g->letter.kind == LETTER_PART)
		return;
	unlinkat(n->transfers->wanted, file, 0);
}

unsigned wanted_came(struct node *n)
{
	const unsigned came = n->transfers->came;
	n->transfers->came = 0;
	return came;
}
