/*
 * Files that a person asked another member for, to which no link leads now. HOME/wanted has the
 * name of the owner for each. A USB drive carries the requests to the owner, and the files back, as
 * relayed messages (daemon/replication/relay.c) with the same permission and the same seal as on
 * links.
 */
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "daemon/attachments/internal.h"
#include "daemon/common/log.h"
#include "store/files/folder.h"

#define FOLDER "wanted"
#define NAME_SIZE (2 * HASH_SIZE + 1)

int wanted_open(struct attachments *self, struct fault *f)
{
	self->transfers->wanted = folder_open(self->settings->home, FOLDER, f);
	return self->transfers->wanted < 0 ? -1 : 0;
}

static bool read_owner(const struct attachments *self, const char *file,
		       char owner[MEMBER_NAME_MAX + 1])
{
	const int fd = openat(self->transfers->wanted, file, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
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

void wanted_add(struct attachments *self, const struct hash *name, const char *member)
{
	char file[NAME_SIZE];
	unsigned count = 0;
	struct fault f;
	hex_write(file, name->b, HASH_SIZE);
	if (folder_each(self->transfers->wanted, count_one, &count) < 0 || count >= WANTED_MAX)
		return;
	const int rc = folder_put(self->transfers->wanted, file,
				  (struct span){ (const uint8_t *)member, strlen(member) });
	if (rc < 0) {
		folder_fault(&f, FOLDER, "cannot save the request for a file");
		log_line(LOG_NOTE, "%s", f.text);
	}
}

/* --- asking --- */

struct asking {
	struct attachments *attachments;
	struct buffer *messages;
};

static int ask_one(void *ctx, const char *file)
{
	const struct asking *a = ctx;
	struct attachments *self = a->attachments;
	struct gossip g = { .type = GOSSIP_LETTER };
	struct hash name;
	if (hex_read(name.b, HASH_SIZE, file) < 0 || !read_owner(self, file, g.letter.to))
		return 0;
	if (attachments_size(self, &name) >= 0) { /* a link has brought it */
		unlinkat(self->transfers->wanted, file, 0);
		return 0;
	}
	g.letter.kind = LETTER_REQUEST;
	memcpy(g.letter.sha256, name.b, HASH_SIZE);
	if (relay_sign(self->replication, &g))
		usb_put_message(a->messages, &g);
	return 0;
}

void attachments_put_requests(struct attachments *self, struct buffer *messages)
{
	struct asking a = { self, messages };
	folder_each(self->transfers->wanted, ask_one, &a);
}

/* --- what comes --- */

void wanted_receive(struct attachments *self, const struct gossip *g)
{
	char file[NAME_SIZE], owner[MEMBER_NAME_MAX + 1];
	struct fault f = { 0 };
	struct hash name;
	memcpy(name.b, g->letter.sha256, HASH_SIZE);
	hex_write(file, name.b, HASH_SIZE);
	if (!read_owner(self, file, owner) || strcmp(owner, g->letter.from) != 0)
		return;
	if (g->letter.kind == LETTER_PART)
		transfer_store(self, g, &f);
	else
		transfer_refused(self, g, &f);
	if (f.code)
		alert_incident(self->runtime, &f);
	if (attachments_size(self, &name) >= 0)
		self->transfers->came++;
	else if (g->letter.kind == LETTER_PART)
		return;
	unlinkat(self->transfers->wanted, file, 0);
}

unsigned attachments_count_arrived(struct attachments *self)
{
	const unsigned came = self->transfers->came;
	self->transfers->came = 0;
	return came;
}
