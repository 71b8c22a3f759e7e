/* Reads the state and the history of a standalone workshop. */
#include "cli/core/node/standalone_state.h"

#include <string.h>
#include <unistd.h>

#include "cli/core/home/home.h"
#include "cli/core/logs/logs.h"
#include "cli/core/output/lang.h"
#include "proto/members/standalone.h"
#include "proto/wire/unpack.h"
#include "store/log/entries.h"

static bool has_store(const char *home)
{
	return home_has(home, "store/data.mdb");
}

/* Also returns true if the store cannot be read. */
static bool may_have_member_log(const char *home)
{
	struct fault ignored;
	struct held h;
	if (!has_store(home))
		return false;
	const bool may = held_open(&h, home, &ignored) < 0 || registry_size(h.registry) > 0;
	held_close(&h);
	return may;
}

enum standalone_state standalone_state(const char *home)
{
	struct fault ignored;
	struct home h;
	if (home_read_keyless(home, &h, &ignored) < 0 || !*h.standalone)
		return STANDALONE_NO;
	if (is_standalone(h.network))
		return STANDALONE_ALONE;
	return may_have_member_log(home) ? STANDALONE_NO : STANDALONE_JOINING;
}

const struct standalone_data standalone_shared[] = {
	[SHARED_DEVICES] = { N_("The history of each device"),
			     N_("Serial numbers, models, wipes, tests, repairs, dates and costs") },
	{ N_("Donors that are organisations"), N_("Their type and their SIRET") },
	[SHARED_HAND_OVERS] = { N_("Hand-overs"),
				N_("The day and the warranty. The price too, for an organisation or "
				   "if an earlier version recorded it") },
	{ N_("Your workshop"), N_("Its name, its SIRET and its commune") },
	{ 0 },
};

const struct standalone_data standalone_kept[] = {
	{ N_("Names of people"), N_("Beneficiaries, volunteers and private donors") },
	{ N_("The details of households"),
	  N_("Hubs receive totals of at least ten hand-overs, which are not always anonymous") },
	{ N_("Notes and photos"), N_("And your signing keys") },
	{ 0 },
};

static void count_event(struct standalone_history *all, const Trac__Event *e)
{
	if (!e || e->body_case == TRAC__EVENT__BODY__NOT_SET || e->body_case >= STANDALONE_TAGS)
		return;
	if (!all->events || e->time_ms < all->first_ms)
		all->first_ms = e->time_ms;
	if (!all->events || e->time_ms > all->last_ms)
		all->last_ms = e->time_ms;
	all->events++;
	all->of_tag[e->body_case]++;
}

int standalone_read_history(const char *home, struct standalone_history *all, struct fault *f)
{
	struct held h;
	if (!has_store(home))
		return 0;
	struct txn *t = held_open(&h, home, f) < 0 ? NULL : txn_begin(h.store, false, f);
	char origin[ORIGIN_MAX + 1];
	for (uint32_t log = 1; t && log <= log_last(t) && log_origin(t, log, origin); log++) {
		const uint64_t size = strcmp(strrchr(origin, '/'), "/members") ? log_size(t, log)
									       : 0;
		for (uint64_t i = 0; i < size; i++) {
			Trac__Event *e = event_stored(t, (struct position){ log, i });
			count_event(all, e);
			unpack_free(e);
		}
	}
	const int rc = t ? txn_commit(t, f) : -1;
	held_close(&h);
	return rc;
}
