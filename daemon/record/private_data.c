/* Owns tracd's connection to the private database. */
#include "daemon/record/private_data.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "daemon/host/clock.h"
#include "daemon/host/log.h"
#include "daemon/host/notify.h"
#include "daemon/record/recipients.h"
#include "daemon/record/writer.h"
#include "store/files/folder.h"
#include "store/private/copies.h"
#include "store/private/migrate.h"
#include "store/private/texts.h"
#include "store/private/wal.h"
#include "store/upkeep/lost_recipients.h"

/* 16 MiB at each look, until the whole file is verified. The next pass starts an hour later. */
#define PAGES_PER_LOOK 4096
/* The first look precedes tracd's first answer, so it verifies only 1 MiB. */
#define PAGES_AT_START 256
#define PASS_INTERVAL_MS 3600000
/* A larger store, as at a hub, would delay the start for minutes if it were copied. */
#define STORE_COPY_MAX (UINT64_C(2) << 30)
#define MIGRATION_TIMEOUT_USEC "1800000000"

struct private_data {
	struct texts texts;    /* its db is NULL while the database is not open */
	struct fault unopened; /* the reason for that */
	bool is_writing, is_held, has_looked;
	bool knows_keys;       /* of all texts, until the next write or look */
	bool has_failed_purge; /* at the last look */
	bool has_checked_recipients, has_lost_recipients;
	uint32_t next_page;
	int64_t next_pass_ms;
};

/* --- opening and migrating --- */

/* The migration does not change the store, so a backup without it is still useful. */
static int save_store(void *node, int directory, struct fault *f)
{
	struct node *n = node;
	struct statvfs disk;
	struct fault why;
	bool compact;
	const uint64_t bytes = store_bytes(n->store);
	if (bytes > STORE_COPY_MAX || fstatvfs(directory, &disk) < 0
	    || disk.f_bavail * disk.f_frsize < 3 * bytes) {
		log_line(LOG_NOTE, "the database is too large for the backup in " COPIES_BEFORE);
		return 0;
	}
	const int fd = openat(directory, "data.mdb", O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd < 0)
		return folder_fault(f, COPIES_BEFORE, "cannot write to this directory");
	if (store_copy(n->store, fd, &compact, &why) < 0 || fsync(fd) < 0) {
		log_line(LOG_NOTE, "the database could not be copied to " COPIES_BEFORE);
		unlinkat(directory, "data.mdb", 0);
	}
	close(fd);
	return 0;
}

static void report_migration(struct node *n, const struct migration *m)
{
	struct fault f;
	if (m->imported > 0)
		log_line(LOG_NOTE, "%u files were moved into " PRIVATE_PATH, m->imported);
	if (m->skipped.code)
		node_tell(n, &m->skipped);
	if (!*m->damaged)
		return;
	fault_set(&f, FAULT_IO,
		  "these files were damaged, and only their readable parts were moved into the "
		  "private database: %s. The originals are in %s/%s. Keep your older backups, "
		  "which may contain the rest",
		  m->damaged, n->settings.home, COPIES_DAMAGED);
	node_tell(n, &f);
}

static int migrate(struct node *n, struct private_db *db, struct fault *f)
{
	if (!migrate_is_due(n->settings.home))
		return 0;
	notify_systemd("EXTEND_TIMEOUT_USEC=" MIGRATION_TIMEOUT_USEC);
	struct migration m = {
		.add_recipient = recipients_import,
		.save_store = n->restored ? NULL : save_store, /* it came from a backup */
		.ctx = n,
	};
	if (migrate_home(db, n->settings.home, &m, f) < 0)
		return -1;
	report_migration(n, &m);
	return 0;
}

/* Opens or creates the database. A marker file distinguishes a lost database from a new home. */
static struct private_db *open_or_create(struct node *n, struct fault *f)
{
	char path[sizeof n->settings.home + 32], marker[sizeof path];
	struct fault lost;
	snprintf(path, sizeof path, "%s/" PRIVATE_PATH, n->settings.home);
	snprintf(marker, sizeof marker, "%s/" PRIVATE_CREATED, n->settings.home);
	const bool is_lost = access(marker, F_OK) == 0 && access(path, F_OK) < 0;
	struct private_db *db = private_open(n->settings.home, PRIVATE_DAEMON, f);
	if (db && is_lost) {
		fault_set(&lost, FAULT_IO,
			  "%.300s was missing, and an empty database was created. To get names, "
			  "notes and recipients back, stop tracd and run trac restore --private "
			  "BACKUP",
			  path);
		node_tell(n, &lost);
	}
	const int fd = db ? open(marker, O_WRONLY | O_CREAT | O_CLOEXEC, 0640) : -1;
	if (fd >= 0)
		close(fd);
	return db;
}

static void try_open(struct node *n)
{
	struct private_data *p = n->private_data;
	struct private_db *db = open_or_create(n, &p->unopened);
	if (db && migrate(n, db, &p->unopened) == 0 && recipients_reindex(n, db, &p->unopened) == 0)
		p->texts.db = db;
	else
		private_close(db);
}

int private_data_create(struct node *n, struct fault *f)
{
	struct private_data *p = n->private_data = calloc(1, sizeof *p);
	if (!p)
		return fault_set(f, FAULT_FULL, "not enough memory");
	n->texts = &p->texts;
	try_open(n);
	if (p->texts.db || p->unopened.code != FAULT_CONFIG)
		return 0;
	*f = p->unopened;
	return -1;
}

void private_data_destroy(struct node *n)
{
	struct fault ignored;
	if (!n->private_data)
		return;
	texts_clear(n->texts);
	if (n->texts->db && n->private_data->has_checked_recipients
	    && !n->private_data->has_lost_recipients)
		lost_recipients_set_start(n->texts->db, 0, 0, &ignored);
	/* The main file should be complete even if another process keeps the WAL open. */
	if (n->texts->db)
		wal_purge(n->texts->db, WAL_WAIT_BRIEF_MS, &ignored);
	private_close(n->texts->db);
	free(n->private_data);
	n->private_data = NULL;
	n->texts = NULL;
}

/* --- access --- */

struct private_db *private_data(const struct node *n, struct fault *f)
{
	if (!n->texts->db)
		*f = n->private_data->unopened;
	return n->texts->db;
}

struct private_db *private_data_write(struct node *n, struct fault *f)
{
	struct private_data *p = n->private_data;
	struct private_db *db = private_data(n, f);
	private_data_unhold(n);
	if (!db || (!p->is_writing && private_begin(db, f) < 0))
		return NULL;
	p->is_writing = true;
	p->knows_keys = false;
	return db;
}

int private_data_commit(struct node *n, int rc, struct fault *f)
{
	struct private_data *p = n->private_data;
	if (!p->is_writing)
		return rc;
	p->is_writing = false;
	return private_end(p->texts.db, rc, f);
}

void private_data_settle(struct node *n)
{
	if (n->private_data->is_writing)
		writer_commit(n);
}

void private_data_hold(struct node *n)
{
	struct private_data *p = n->private_data;
	p->is_held = p->texts.db && !p->is_writing
		     && private_begin_read(p->texts.db, &p->texts.fault) == 0;
}

void private_data_unhold(struct node *n)
{
	struct private_data *p = n->private_data;
	if (p->is_held)
		private_end(p->texts.db, 0, &p->texts.fault);
	p->is_held = false;
}

bool private_data_may_have_text(struct node *n, const char *key)
{
	struct private_data *p = n->private_data;
	if (!p->knows_keys && !p->is_writing)
		p->knows_keys = texts_learn_keys(&p->texts);
	return !p->knows_keys || texts_has_learnt(&p->texts, key);
}

/* --- looking for damage --- */

/* Starts a pass early if a query has met damage. A pass stays on a damaged page, so the alert lasts
 * until the file is repaired. */
static void verify_pages(struct node *n)
{
	struct private_data *p = n->private_data;
	struct fault f;
	if (clock_mono_ms() < p->next_pass_ms && !private_has_met_damage(p->texts.db))
		return;
	const uint32_t pages = p->has_looked ? PAGES_PER_LOOK : PAGES_AT_START;
	p->has_looked = true;
	if (p->next_page == 0)
		wal_purge(p->texts.db, WAL_WAIT_BRIEF_MS, &f); /* It may fail. */
	if (private_check_part(p->texts.db, &p->next_page, pages, &f) < 0) {
		if (f.code != FAULT_BUSY)
			node_tried(n, TOPIC_PRIVATE, &f);
		p->next_pass_ms = 0;
	} else if (p->next_page == 0) {
		node_tried(n, TOPIC_PRIVATE, NULL);
		p->next_pass_ms = clock_mono_ms() + PASS_INTERVAL_MS;
	}
}

/* The first check looks for recipients that the last crash has lost. Their position is kept until
 * the administrator has read the alert, so that a restart repeats it. */
static void check_recipients(struct node *n)
{
	struct private_data *p = n->private_data;
	struct fault f;
	if (lost_recipients_check(n->store, p->texts.db, n->settings.home, &f) == 0
	    || n->restored) {
		p->has_checked_recipients = true;
	} else if (f.code == FAULT_ABSENT) {
		p->has_checked_recipients = p->has_lost_recipients = true;
		node_tell(n, &f);
	}
}

void private_data_confirm_recipients(struct node *n)
{
	struct private_data *p = n->private_data;
	if (p->texts.db && p->has_checked_recipients && !p->has_lost_recipients)
		lost_recipients_set_start(p->texts.db, n->own, n->own_held, &(struct fault){ 0 });
}

void private_data_accept_loss(struct node *n)
{
	if (!n->private_data->has_lost_recipients)
		return;
	n->private_data->has_lost_recipients = false;
	private_data_settle(n);
	private_data_confirm_recipients(n);
}

/* A single failure is normal during a backup, or while another process purges. */
static void maintain_wal(struct node *n)
{
	struct private_data *p = n->private_data;
	struct fault f;
	const bool has_failed = wal_maintain(p->texts.db, clock_wall_ms(), &f) < 0;
	node_tried(n, TOPIC_PURGE, has_failed && p->has_failed_purge ? &f : NULL);
	p->has_failed_purge = has_failed;
}

void private_data_look_if_suspect(struct node *n)
{
	struct private_data *p = n->private_data;
	char marker[sizeof n->settings.home + sizeof "/" PRIVATE_SUSPECT];
	snprintf(marker, sizeof marker, "%s/" PRIVATE_SUSPECT, n->settings.home);
	if (!p->texts.db || access(marker, F_OK) < 0 || unlink(marker) < 0)
		return;
	private_data_settle(n);
	p->next_page = 0;
	p->next_pass_ms = 0;
	verify_pages(n);
}

void private_data_look(struct node *n)
{
	struct private_data *p = n->private_data;
	struct fault ignored; /* the next look tries again */
	private_data_settle(n);
	texts_release(&p->texts);
	p->knows_keys = false;
	n->uncoded_lot[0] = '\0'; /* the file may have been replaced */
	copies_expire_before(n->settings.home, clock_wall_ms(), &ignored);
	if (!p->texts.db) {
		writer_settle(n);
		try_open(n);
	}
	if (!p->texts.db) {
		node_tried(n, TOPIC_PRIVATE, &p->unopened);
		return;
	}
	const bool is_idle = !p->has_checked_recipients
			     || wal_is_idle(p->texts.db, clock_wall_ms());
	if (!p->has_checked_recipients)
		check_recipients(n);
	if (is_idle)
		private_data_confirm_recipients(n);
	verify_pages(n);
	maintain_wal(n);
	if (is_idle)
		wal_empty(p->texts.db);
}
