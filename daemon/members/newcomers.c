/* Requests for admission on sticks: written, judged, and kept in HOME/newcomers. */
#include "daemon/members/newcomers.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "daemon/gossip/stick.h"
#include "daemon/members/membership.h"
#include "daemon/members/petitions_internal.h"
#include "store/files/folder.h"

#define FOLDER "newcomers"
#define MAGIC "TRN1"
/* A request, and a summary of one log. */
#define SHEET_BYTES (PETITION_BYTES_MAX + 256)

/* --- the sheet --- */

bool newcomer_is(const struct node *n)
{
	const struct member *m = registry_by_name(n->registry, n->settings.member);
	return !m || !member_may_link(m);
}

int newcomer_write(struct node *n, struct buffer *sheet, struct fault *f)
{
	struct buffer note;
	struct member m;
	int rc;
	if (n->settings.role != TRAC__ROLE__WORKSHOP)
		return fault_set(f, FAULT_REFUSED, "this node is not in the member log. A hub can "
				 "use a USB drive only after it has been admitted and has "
				 "connected to the authority");
	if (registry_by_name(n->registry, n->settings.member))
		return fault_set(f, FAULT_REFUSED, "the member log lists %s as revoked: see trac members",
				 n->settings.member);
	buffer_init(&note, PETITION_BYTES_MAX);
	buffer_reset(sheet);
	rc = membership_self(n, &m, f);
	if (rc == 0)
		rc = request_write(&note, n->settings.network, &m, n->signer, f);
	if (rc == 0) {
		write_bytes(sheet, MAGIC, strlen(MAGIC));
		write_span(sheet, (struct span){ note.data, note.used });
		stick_put_members(n, sheet);
	}
	buffer_clear(&note);
	if (rc == 0 && sheet->failed)
		rc = fault_set(f, FAULT_FULL, "not enough memory for a request");
	return rc;
}

bool newcomer_read(struct span sheet, struct newcomer *out)
{
	struct reader r;
	reader_init(&r, sheet.data, sheet.size);
	const uint8_t *magic = read_bytes(&r, strlen(MAGIC));
	if (!magic || memcmp(magic, MAGIC, strlen(MAGIC)) != 0 || sheet.size > SHEET_BYTES)
		return false;
	out->request = read_span(&r, PETITION_BYTES_MAX);
	out->lacks = (struct span){ r.data, r.left };
	return !r.failed;
}

/* --- the folder --- */

static bool newcomers_load(const struct node *n, const char *name, struct buffer *note)
{
	const int fd = openat(n->petitions->newcomers, name, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	uint8_t bytes[PETITION_BYTES_MAX];
	const long size = fd < 0 ? -1 : folder_read(fd, bytes, sizeof bytes, 0);
	if (fd >= 0)
		close(fd);
	buffer_reset(note);
	if (size > 0)
		write_bytes(note, bytes, (size_t)size);
	return size > 0 && !note->failed;
}

struct newcomer_walk {
	struct node *node;
	void (*each)(void *ctx, struct span request);
	void *ctx;
	unsigned count;
};

static int walk_one(void *ctx, const char *name)
{
	struct newcomer_walk *w = ctx;
	struct buffer note;
	buffer_init(&note, PETITION_BYTES_MAX);
	if (newcomers_load(w->node, name, &note)) {
		w->count++;
		if (w->each)
			w->each(w->ctx, (struct span){ note.data, note.used });
	}
	buffer_clear(&note);
	return 0;
}

static unsigned newcomers_walk(struct node *n, void (*each)(void *, struct span), void *ctx)
{
	struct newcomer_walk w = { n, each, ctx, 0 };
	if (n->petitions->newcomers >= 0)
		folder_each(n->petitions->newcomers, walk_one, &w);
	return w.count;
}

void newcomers_each(struct node *n, void (*each)(void *ctx, struct span request), void *ctx)
{
	newcomers_walk(n, each, ctx);
}

/* The operator reads it in trac status and trac doctor. */
static void newcomers_tell(struct node *n)
{
	const unsigned count = newcomers_walk(n, NULL, NULL);
	struct fault f;
	if (count == 0) {
		node_alert_clear(n, TOPIC_NEWCOMERS);
		return;
	}
	fault_set(&f, FAULT_BUSY, "workshops that requested admission by USB drive: %u. List them "
		  "with trac members, and admit one with trac member admit NAME", count);
	node_warn(n, TOPIC_NEWCOMERS, &f);
}

bool newcomers_drop(struct node *n, const char *name)
{
	if (n->petitions->newcomers < 0 || !member_name_is_valid(name) ||
	    unlinkat(n->petitions->newcomers, name, 0) < 0)
		return false;
	newcomers_tell(n);
	return true;
}

static int drop_admitted(void *ctx, const char *name)
{
	struct node *n = ctx;
	if (registry_by_name(n->registry, name))
		unlinkat(n->petitions->newcomers, name, 0);
	return 0;
}

void newcomers_follow(struct node *n)
{
	if (!n->petitions || n->petitions->newcomers < 0)
		return;
	folder_each(n->petitions->newcomers, drop_admitted, n);
	newcomers_tell(n);
}

int newcomers_open(struct node *n, struct fault *f)
{
	if (n->settings.role == TRAC__ROLE__WORKSHOP)
		return 0;
	n->petitions->newcomers = folder_open(n->settings.home, FOLDER, f);
	if (n->petitions->newcomers < 0)
		return -1;
	newcomers_follow(n);
	return 0;
}

/* --- taking in --- */

/* Whether this node could have it admitted, as far as it can tell. */
static int newcomers_judge(const struct node *n, const struct member *m, struct fault *f)
{
	if (n->petitions->newcomers < 0)
		return fault_set(f, FAULT_REFUSED, "this node cannot admit the workshop: take the "
						   "USB drive to the authority, or to the hub of "
						   "the workshop's region");
	if (m->role != TRAC__ROLE__WORKSHOP)
		return fault_set(f, FAULT_REFUSED, "only workshops can request admission by USB "
				 "drive");
	return admission_check(n, m, f);
}

/* A person may be comparing the key by telephone now: what waits is not replaced by the request of
 * another one. */
static int newcomers_keep(struct node *n, const struct member *m, struct span request,
			  struct fault *f)
{
	char network[NETWORK_MAX + 1];
	struct member known;
	struct fault unread;
	struct buffer note;
	buffer_init(&note, PETITION_BYTES_MAX);
	const bool is_there = newcomers_load(n, m->name, &note) &&
		request_open((struct span){ note.data, note.used }, network, &known, &unread) == 0;
	buffer_clear(&note);
	if (is_there && memcmp(known.key.key, m->key.key, KEY_SIZE) != 0)
		return fault_set(f, FAULT_REFUSED, "another node named %s, with a different key, "
						   "is already waiting for admission. To reject "
						   "that node's request, run: trac member admit "
						   "--withdraw %s", m->name,
				 m->name);
	if (!is_there && newcomers_walk(n, NULL, NULL) >= NEWCOMERS_MAX)
		return fault_set(f, FAULT_LIMIT, "%d workshops are already waiting for admission "
				 "here. Admit or reject them first", NEWCOMERS_MAX);
	if (folder_put(n->petitions->newcomers, m->name, request) < 0)
		return folder_fault(f, FOLDER, "cannot save the request");
	newcomers_tell(n);
	return 0;
}

int newcomers_take(struct node *n, struct span request, bool *admitted, struct fault *f)
{
	char network[NETWORK_MAX + 1];
	struct member m;
	*admitted = false;
	if (request_open(request, network, &m, f) < 0)
		return -1;
	if (strcmp(network, n->settings.network) != 0)
		return fault_set(f, FAULT_REFUSED, "the request is for the network %s, but this "
				 "network is %s", network,
				 n->settings.network);
	*admitted = petition_is_done(n, &m);
	if (*admitted)
		return 0;
	if (petition_waits(n, m.name))
		return fault_set(f, FAULT_BUSY, "the request is being forwarded to the authority, "
				 "over the network or on this USB drive");
	return newcomers_judge(n, &m, f) < 0 ? -1 : newcomers_keep(n, &m, request, f);
}
