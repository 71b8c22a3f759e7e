/* Schedules the work of this subsystem, and reports private data that a restore has lost. */
#include "daemon/privacy/privacy.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "daemon/privacy/internal.h"
#include "proto/event/reflect.h"
#include "proto/redaction/erases.h"
#include "proto/redaction/recipient.h"
#include "proto/wire/unpack.h"
#include "store/home/saved.h"
#include "store/private/contents.h"
#include "store/upkeep/backup_judge.h"
#include "store/upkeep/lost_recipients.h"

static void repeat_removals(void *ctx)
{
	replay_reconcile(ctx);
}

static void continue_redactions(void *ctx)
{
	struct privacy *self = ctx;
	purge_continue(self);
	renamed_link_new(self);
	serial_links_continue(self);
}

static void move_households(void *ctx)
{
	copies_move_households(ctx);
}

struct privacy *privacy_create(const struct privacy_dependencies *d, struct fault *f)
{
	struct privacy *self = malloc(sizeof *self);
	*self = (struct privacy){
		.runtime = d->runtime,
		.keys = d->keys,
		.ledger = d->ledger,
		.replication = d->replication,
		.privatedb = d->privatedb,
		.record = d->record,
		.settings = ledger_settings(d->ledger),
		.store = ledger_store(d->ledger),
		.registry = ledger_registry(d->ledger),
		.own = ledger_own_log(d->ledger),
	};
	if (commitments_create(self, f) < 0) {
		privacy_destroy(self);
		return NULL;
	}
	copies_create(self);
	runtime_set_maintenance(self->runtime, MAINTAIN_REMOVALS, repeat_removals, self);
	runtime_set_maintenance(self->runtime, MAINTAIN_REDACTIONS, continue_redactions, self);
	runtime_set_maintenance(self->runtime, MAINTAIN_MOVED_HOUSEHOLDS, move_households, self);
	job_init(&self->replay.retry, self->runtime, "repeat removals", repeat_removals, self);
	return self;
}

void privacy_destroy(struct privacy *self)
{
	if (!self)
		return;
	job_cancel(&self->replay.retry);
	eraser_destroy(self);
	copies_destroy(self);
	commitments_destroy(self);
	free(self);
}

/* Compares the events that came back from peers after a restore with the private database. */

/* Numbers of events. */
struct losses {
	unsigned long long recipients, names, texts;
};

struct missing {
	bool name, text;
};

static bool is_person_code(const char *text)
{
	return !strncmp(text, "p-", 2) && text[2] && !text[2 + strspn(text + 2, "0123456789")];
}

static int check_code(struct private_db *db, const char *text, struct missing *out, struct fault *f)
{
	struct alias code;
	int rc = 1;
	if (is_person_code(text)) {
		rc = contents_have_person(db, text, f);
		out->name |= rc == 0;
	} else if (alias_read(text, &code)) {
		rc = contents_have_text(db, code.text, f);
		out->text |= rc == 0;
	}
	return rc < 0 ? -1 : 0;
}

/* Looks up every code in a message. */
// NOLINTNEXTLINE(misc-no-recursion): event_open() limits the depth
static int check_codes(struct private_db *db, const ProtobufCMessage *m, struct missing *out,
		       struct fault *f)
{
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < m->descriptor->n_fields; i++) {
		const ProtobufCFieldDescriptor *field = &m->descriptor->fields[i];
		for (size_t k = 0; rc == 0 && k < field_count(m, field); k++) {
			if (field->type == PROTOBUF_C_TYPE_MESSAGE)
				rc = check_codes(db, field_message(m, field, k), out, f);
			else if (field->type == PROTOBUF_C_TYPE_STRING)
				rc = check_code(db, *(const char *const *)field_value(m, field, k),
						out, f);
		}
	}
	return rc;
}

/* Redacted entries are not events, and are skipped. */
static int count_entry(struct private_db *db, struct span entry, struct losses *out,
		       struct fault *f)
{
	struct missing missing = { 0 };
	struct fault ignored;
	Trac__Event *e = event_open(entry, &ignored);
	if (!e)
		return 0;
	int rc = check_codes(db, &e->base, &missing, f);
	out->names += missing.name;
	out->texts += missing.text;
	if (rc == 0 && (e->has_kept || recipient_is_told(e)) && e->id.len == EVENT_ID_SIZE) {
		rc = contents_have_recipient(db, e->id.data, f);
		out->recipients += rc == 0;
	}
	unpack_free(e);
	return rc < 0 ? -1 : 0;
}

/* Skips the entries that the backup had: what they lack was erased on purpose. */
static int count_losses(struct privacy *self, struct private_db *db, struct losses *out,
			struct fault *f)
{
	char origin[ORIGIN_MAX + 1];
	struct verifier own = { 0 };
	struct span entry;
	uint64_t skipped;
	struct txn *t = txn_begin(self->store, false, f);
	if (!t)
		return -1;
	saved_restored_entries(self->settings->home, &skipped);
	snprintf(own.name, sizeof own.name, "%s/%s", self->settings->network,
		 self->settings->member);
	int rc = 0;
	for (uint32_t log = 1; rc == 0 && log <= log_last(t); log++) {
		if (!log_origin(t, log, origin) || !backup_is_steady(&own, origin))
			continue;
		const uint64_t size = log_size(t, log), first = skipped < size ? skipped : size;
		skipped -= first;
		for (uint64_t i = first; rc == 0 && i < size && log_entry(t, log, i, &entry); i++)
			rc = count_entry(db, entry, out, f);
	}
	txn_abort(t);
	return rc;
}

void privacy_report_restore_losses(struct privacy *self)
{
	char marker[sizeof self->settings->home + sizeof "/" RESTORED_UNCOUNTED];
	struct losses lost = { 0 };
	struct fault f;
	snprintf(marker, sizeof marker, "%s/" RESTORED_UNCOUNTED, self->settings->home);
	/* a restore from plain copies of the keys leaves no marker */
	const int fd = self->own->awaits_restore
			       ? open(marker, O_WRONLY | O_CREAT | O_CLOEXEC, 0640)
			       : -1;
	if (fd >= 0)
		close(fd);
	if (!ledger_is_complete(self->ledger) || access(marker, F_OK) < 0)
		return;
	/* after a failure, the marker stays for the next attempt */
	struct private_db *db = private_open(self->settings->home, PRIVATE_DAEMON, &f);
	int rc = db ? private_begin_read(db, &f) : -1;
	if (rc == 0)
		rc = private_end(db, count_losses(self, db, &lost, &f), &f);
	if (rc == 0)
		rc = lost_recipients_set_start(db, self->own->number, self->own->size, &f);
	private_close(db);
	if (rc < 0 || unlink(marker) < 0 || lost.recipients + lost.names + lost.texts == 0)
		return;
	fault_set(
		&f, FAULT_ABSENT,
		"this node was restored without some private data. Events are missing their "
		"recipient or household details (%llu), a person's name (%llu) or other typed text "
		"(%llu), and also their notes and attachments. If a newer backup exists, stop "
		"tracd and run trac restore --private DIR. Otherwise, complete the hand-overs that "
		"trac stock --step incomplete lists",
		lost.recipients, lost.names, lost.texts);
	alert_incident(self->runtime, &f);
}
