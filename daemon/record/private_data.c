/* Owns tracd's connection to the private database. */
#include "daemon/record/private_data.h"

#include <stdlib.h>

#include "daemon/host/clock.h"
#include "daemon/host/log.h"
#include "daemon/record/recipients.h"
#include "store/private/copies.h"
#include "store/private/migrate.h"
#include "store/private/texts.h"

/* 16 MiB at each look, until the whole file is verified. The next pass starts an hour later. */
#define PAGES_PER_LOOK 4096
#define PASS_INTERVAL_MS 3600000

struct private_data {
	struct texts texts;    /* its db is NULL while the database is not open */
	struct fault unopened; /* the reason for that */
	bool is_writing, is_held;
	uint32_t next_page;
	int64_t next_pass_ms;
};

static int migrate(struct node *n, struct private_db *db, struct fault *f)
{
	(void)n;
	(void)db;
	(void)f;
	return 0;
}

static void try_open(struct node *n)
{
	struct private_data *p = n->private_data;
	struct private_db *db = private_open(n->settings.home, PRIVATE_DAEMON, &p->unopened);
	if (db && migrate(n, db, &p->unopened) == 0)
		p->texts.db = db;
	else
		private_close(db);
}

int private_data_create(struct node *n, struct fault *f)
{
	struct private_data *p = n->private_data = calloc(1, sizeof *p);
	if (!p)
		return fault_set(f, FAULT_FULL, "no memory");
	n->texts = &p->texts;
	try_open(n);
	if (p->texts.db || p->unopened.code != FAULT_CONFIG)
		return 0;
	*f = p->unopened;
	return -1;
}

void private_data_destroy(struct node *n)
{
	if (!n->private_data)
		return;
	texts_release(n->texts);
	private_close(n->texts->db);
	free(n->private_data);
	n->private_data = NULL;
	n->texts = NULL;
}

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
	if (!db || (!p->is_writing && private_begin(db, f) < 0))
		return NULL;
	p->is_writing = true;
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

void private_data_hold(struct node *n)
{
	struct private_data *p = n->private_data;
	p->is_held = p->texts.db && private_begin_read(p->texts.db, &p->texts.fault) == 0;
}

void private_data_unhold(struct node *n)
{
	struct private_data *p = n->private_data;
	if (p->is_held)
		private_end(p->texts.db, 0, &p->texts.fault);
	p->is_held = false;
}

/* Starts a pass early if a query has met damage. A pass stays on a damaged page, so the alert lasts
 * until the file is repaired. */
static void verify_pages(struct node *n)
{
	struct private_data *p = n->private_data;
	struct fault f;
	if (clock_mono_ms() < p->next_pass_ms && !private_has_met_damage(p->texts.db))
		return;
	if (private_check_part(p->texts.db, &p->next_page, PAGES_PER_LOOK, &f) < 0) {
		if (f.code != FAULT_BUSY)
			node_tried(n, TOPIC_PRIVATE, &f);
		p->next_pass_ms = 0;
	} else if (p->next_page == 0) {
		node_tried(n, TOPIC_PRIVATE, NULL);
		p->next_pass_ms = clock_mono_ms() + PASS_INTERVAL_MS;
	}
}

void private_data_look(struct node *n)
{
	struct private_data *p = n->private_data;
	texts_release(&p->texts);
	if (!p->texts.db)
		try_open(n);
	if (p->texts.db)
		verify_pages(n);
	else
		node_tried(n, TOPIC_PRIVATE, &p->unopened);
}
