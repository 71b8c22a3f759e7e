/*
 * Workshops that ask by a USB drive to be admitted. While no member log lists a workshop, its file
 * on the USB drive has its request, which anybody may read: it says what the member log will
 * publish. The authority and the hubs that may admit it keep the request in HOME/newcomers, until
 * the member log lists the workshop or a person turns it down.
 */
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "daemon/admission/internal.h"
#include "proto/base/shell.h"
#include "store/files/folder.h"

#define FOLDER "newcomers"
#define MAGIC "TRN1"
/* A request, and a summary of one log. */
#define SEGMENT_BYTES (PETITION_BYTES_MAX + 256)

/* --- the segment --- */

bool admission_is_needed(const struct admission *self)
{
	const struct member *m = registry_by_name(self->registry, self->settings->member);
	return !m || !member_may_link(m);
}

int admission_write_application(struct admission *self, struct buffer *segment, struct fault *f)
{
	struct buffer note;
	struct member m;
	int rc;
	if (self->settings->role != TRAC__ROLE__WORKSHOP)
		return fault_set(f, FAULT_REFUSED,
				 "this node is not in the member log. A hub can "
				 "use a USB drive only after it has been admitted and has "
				 "connected to the authority");
	if (registry_by_name(self->registry, self->settings->member))
		return fault_set(f, FAULT_REFUSED,
				 "the member log lists %s as revoked: see trac members",
				 self->settings->member);
	buffer_init(&note, PETITION_BYTES_MAX);
	buffer_reset(segment);
	rc = replication_describe_self(self->replication, &m, f);
	if (rc == 0)
		rc = request_write(&note, self->settings->network, &m, keys_signer(self->keys), f);
	if (rc == 0) {
		write_bytes(segment, MAGIC, strlen(MAGIC));
		write_span(segment, (struct span){ note.data, note.used });
		usb_put_member_summary(self->usb, segment);
	}
	buffer_clear(&note);
	return rc < 0 ? -1 : buffer_check(segment, FAULT_WORDS("the file for the USB drive"), f);
}

bool admission_read_application(struct span segment, struct applicant *out)
{
	struct reader r;
	reader_init(&r, segment.data, segment.size);
	const uint8_t *magic = read_bytes(&r, strlen(MAGIC));
	if (!magic || memcmp(magic, MAGIC, strlen(MAGIC)) != 0 || segment.size > SEGMENT_BYTES)
		return false;
	out->request = read_span(&r, PETITION_BYTES_MAX);
	out->lacks = (struct span){ r.data, r.left };
	return !r.failed;
}

/* --- the folder --- */

static bool applicants_load(const struct admission *self, const char *name, struct buffer *note)
{
	const int fd = openat(self->forwarding->applicants, name,
			      O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	uint8_t bytes[PETITION_BYTES_MAX];
	const long size = fd < 0 ? -1 : folder_read(fd, bytes, sizeof bytes, 0);
	if (fd >= 0)
		close(fd);
	buffer_reset(note);
	if (size > 0)
		write_bytes(note, bytes, (size_t)size);
	return size > 0 && !note->failed;
}

struct applicant_walk {
	struct admission *admission;
	void (*each)(void *ctx, struct span request);
	void *ctx;
	unsigned count;
};

static int walk_one(void *ctx, const char *name)
{
	struct applicant_walk *w = ctx;
	struct buffer note;
	buffer_init(&note, PETITION_BYTES_MAX);
	if (applicants_load(w->admission, name, &note)) {
		w->count++;
		if (w->each)
			w->each(w->ctx, (struct span){ note.data, note.used });
	}
	buffer_clear(&note);
	return 0;
}

static unsigned applicants_walk(struct admission *self, void (*each)(void *, struct span),
				void *ctx)
{
	struct applicant_walk w = { self, each, ctx, 0 };
	if (self->forwarding->applicants >= 0)
		folder_each(self->forwarding->applicants, walk_one, &w);
	return w.count;
}

void admission_list_applicants(struct admission *self, void (*each)(void *ctx, struct span request),
			       void *ctx)
{
	applicants_walk(self, each, ctx);
}

/* The administrator reads it in trac status and trac doctor. */
static void applicants_report(struct admission *self)
{
	const unsigned count = applicants_walk(self, NULL, NULL);
	struct fault f;
	if (count == 0) {
		alert_clear(self->runtime, TOPIC_NEWCOMERS);
		return;
	}
	fault_set(&f, FAULT_BUSY,
		  "workshops that requested admission by USB drive: %u. List them "
		  "with trac members, and admit one with trac member admit NAME",
		  count);
	alert_warn(self->runtime, TOPIC_NEWCOMERS, &f);
}

bool applicants_drop(struct admission *self, const char *name)
{
	if (self->forwarding->applicants < 0 || !member_name_is_valid(name)
	    || unlinkat(self->forwarding->applicants, name, 0) < 0)
		return false;
	applicants_report(self);
	return true;
}

static int drop_admitted(void *ctx, const char *name)
{
	struct admission *self = ctx;
	if (registry_by_name(self->registry, name))
		unlinkat(self->forwarding->applicants, name, 0);
	return 0;
}

void applicants_follow(struct admission *self)
{
	if (!self->forwarding || self->forwarding->applicants < 0)
		return;
	folder_each(self->forwarding->applicants, drop_admitted, self);
	applicants_report(self);
}

int applicants_open(struct admission *self, struct fault *f)
{
	if (self->settings->role == TRAC__ROLE__WORKSHOP)
		return 0;
	self->forwarding->applicants = folder_open(self->settings->home, FOLDER, f);
	if (self->forwarding->applicants < 0)
		return -1;
	applicants_follow(self);
	return 0;
}

/* --- taking in --- */

/* Whether this node could have it admitted, as far as it can tell. */
static int applicants_check(const struct admission *self, const struct member *m, struct fault *f)
{
	if (self->forwarding->applicants < 0)
		return fault_set(f, FAULT_REFUSED,
				 "this node cannot admit the workshop: take the "
				 "USB drive to the authority, or to the hub of "
				 "the workshop's region");
	if (m->role != TRAC__ROLE__WORKSHOP)
		return fault_set(f, FAULT_REFUSED,
				 "only workshops can request admission by USB "
				 "drive");
	return admission_check(self, m, f);
}

/* A person may be comparing the key by telephone now: what waits is not replaced by the request of
 * another one. */
static int applicants_keep(struct admission *self, const struct member *m, struct span request,
			   struct fault *f)
{
	char network[NETWORK_MAX + 1];
	struct member known;
	struct fault unread;
	struct buffer note;
	buffer_init(&note, PETITION_BYTES_MAX);
	const bool is_loaded = applicants_load(self, m->name, &note);
	const struct span saved = { note.data, note.used };
	const bool is_there = is_loaded && request_open(saved, network, &known, &unread) == 0;
	buffer_clear(&note);
	if (is_there && memcmp(known.key.key, m->key.key, KEY_SIZE) != 0)
		return fault_set(
			f, FAULT_REFUSED,
			"another node named %s, with a different key, is already waiting for "
			"admission. To reject that node's request, run: %s",
			m->name, shell_command("trac member admit --withdraw %s", m->name).text);
	if (!is_there && applicants_walk(self, NULL, NULL) >= APPLICANTS_MAX)
		return fault_set(f, FAULT_LIMIT,
				 "%d workshops are already waiting for admission "
				 "here. Admit or reject them first",
				 APPLICANTS_MAX);
	if (folder_put(self->forwarding->applicants, m->name, request) < 0)
		return folder_fault(f, FOLDER, "cannot save the request");
	applicants_report(self);
	return 0;
}

int admission_add_applicant(struct admission *self, struct span request, bool *admitted,
			    struct fault *f)
{
	char network[NETWORK_MAX + 1];
	struct member m;
	*admitted = false;
	if (request_open(request, network, &m, f) < 0)
		return -1;
	if (strcmp(network, self->settings->network) != 0)
		return fault_set(f, FAULT_REFUSED,
				 "the request is for the network %s, but this "
				 "network is %s",
				 network, self->settings->network);
	*admitted = forwarding_is_done(self, &m);
	if (*admitted)
		return 0;
	if (forwarding_waits(self, m.name))
		return fault_set(f, FAULT_BUSY,
				 "the request is being forwarded to the authority, "
				 "over the network or on this USB drive");
	return applicants_check(self, &m, f) < 0 ? -1 : applicants_keep(self, &m, request, f);
}
