/* Passes the events of lower subsystems to the search for partners and to the listings. */
#include "daemon/partners/partners.h"

#include <stdlib.h>
#include <string.h>

#include "daemon/partners/internal.h"

static void on_link_up(void *ctx, const struct member *peer)
{
	if (!peer || peer->role != TRAC__ROLE__WORKSHOP)
		listings_soon(ctx);
}

static void on_notice(void *ctx, uint32_t link, const struct gossip *g)
{
	struct partners *self = ctx;
	if (link != 0)
		partners_news(self);
	else if (!listings_take(self, g))
		partners_import_answer(self, g);
}

static void on_log_changed(void *ctx, const struct log_id *log)
{
	struct partners *self = ctx;
	if (!memcmp(log, &self->own->id, sizeof *log))
		partners_soon(self);
}

static void on_counted(void *ctx)
{
	partners_counted(ctx);
}

static void check_pruned(void *ctx)
{
	pruned_check(ctx);
}

static const struct replication_observer messages = { .link_up = on_link_up, .notice = on_notice };
static const struct ledger_observer commits = { .log_changed = on_log_changed,
						.counted = on_counted };

struct partners *partners_create(const struct partners_dependencies *d)
{
	struct partners *self = malloc(sizeof *self);
	*self = (struct partners){
		.runtime = d->runtime,
		.keys = d->keys,
		.ledger = d->ledger,
		.replication = d->replication,
		.privatedb = d->privatedb,
		.usb = d->usb,
		.queries = d->queries,
		.settings = ledger_settings(d->ledger),
		.store = ledger_store(d->ledger),
		.registry = ledger_registry(d->ledger),
		.own = ledger_own_log(d->ledger),
	};
	search_create(self);
	listings_create(self);
	runtime_set_maintenance(self->runtime, MAINTAIN_PRUNED_LOGS, check_pruned, self);
	replication_observe(self->replication, &messages, self);
	ledger_observe(self->ledger, &commits, self);
	return self;
}

void partners_destroy(struct partners *self)
{
	if (!self)
		return;
	search_destroy(self);
	pruning_destroy(self);
	pruned_destroy(self);
	listings_destroy(self);
	free(self);
}

void partners_reload(struct partners *self)
{
	partners_start(self);
	listings_soon(self);
}
