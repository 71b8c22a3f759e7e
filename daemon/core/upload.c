/* Lets one server fetch the backlog of a workshop on a slow line. */
#include "daemon/core/upload.h"

/* Entries in the first request: about 8 kB. No more than this is fetched without any pause. */
#define FIRST_ENTRIES 64
/* A line is slow if a frame takes this long. */
#define SLOW_MS 400
/* The window stops growing when frames take this much longer than twice the fastest one. More
 * would only fill the queue of the line, which then drops packets. */
#define QUEUE_MS 300
/* The server that was admitted first precedes another, unless that one is this far ahead. */
#define LEAD_ENTRIES 512
/* Each entry that another server reports extends the pause, up to a limit. A server that invents
 * its progress thus delays each entry by ENTRY_MS at most. */
#define ENTRY_MS 250
#define PAUSE_MAX_MS 30000

static uint32_t row_of(const struct core *c, const struct log_row *g)
{
	return (uint32_t)(g - c->logs.row);
}

static bool is_upload(struct core *c, const struct link *l, const struct log_row *g)
{
	return !g->forked && g == core_peer_row(c, l) && !core_is_hub(core_member(c, l))
	       && core_is_hub(registry_by_name(c->registry, c->member));
}

static bool is_server(const struct core *c, const struct link *l)
{
	return !l->gone && l->greeted && core_is_hub(core_member(c, l));
}

uint32_t upload_span(struct core *c, struct link *l, const struct log_row *g)
{
	struct upload *u = &l->upload;
	uint64_t requested = 0;
	if (!is_upload(c, l, g))
		return g->span;
	for (unsigned k = 0; k < WANTS_MAX; k++)
		requested += l->slot[k].used ? l->slot[k].end - l->slot[k].start : 0;
	/* After an idle time, the speed of the line is unknown again. */
	if (u->window == 0 || (requested == 0 && c->now_ms - l->progress_ms > WANT_MS)) {
		u->window = FIRST_ENTRIES;
		u->fastest_ms = NEVER_MS;
	}
	const uint32_t half = u->window / 2 > FIRST_ENTRIES ? u->window / 2 : FIRST_ENTRIES;
	const uint32_t span = half < g->span ? half : g->span;
	return requested + span <= u->window ? span : 0;
}

void upload_take_frame(struct core *c, struct link *l, const struct want_slot *s)
{
	struct upload *u = &l->upload;
	const int64_t took_ms = c->now_ms - s->asked_ms;
	if (!is_upload(c, l, &c->logs.row[s->row]))
		return;
	u->is_slow = took_ms >= SLOW_MS;
	if (took_ms < u->fastest_ms)
		u->fastest_ms = took_ms;
	if (took_ms <= 2 * u->fastest_ms + QUEUE_MS && u->window < WANTS_MAX * FRAME_ENTRIES_MAX)
		u->window += (uint32_t)(s->end - s->start);
}

/* Two servers never precede each other, even if each has an outdated number of the other. */
static bool precedes(const struct core *c, const struct link *other, const struct log_row *g)
{
	const uint64_t held = link_known(other, row_of(c, g)).held;
	if (core_member(c, other) < registry_by_name(c->registry, c->member))
		return held + LEAD_ENTRIES >= g->held;
	return held > g->held + LEAD_ENTRIES || held >= g->target;
}

/* The most entries that a preceding server holds. Servers that fail to deliver do not count. */
static uint64_t find_lead(struct core *c, const struct log_row *g)
{
	uint64_t lead = 0;
	for (unsigned i = 0; i < c->links.count; i++) {
		const struct link *other = c->links.item[i];
		const uint64_t held = link_known(other, row_of(c, g)).held;

		if (held > lead && is_server(c, other) && !other->silent && !other->stalled
		    && precedes(c, other, g))
			lead = held;
	}
	return lead < g->seen ? lead : g->seen;
}

int64_t upload_pause_until(struct core *c, struct link *l, const struct log_row *g)
{
	struct upload *u = &l->upload;
	if (!u->is_slow || g->seen - g->held <= FIRST_ENTRIES || !is_upload(c, l, g))
		return 0;
	const uint64_t lead = find_lead(c, g);
	/* Entries that both servers held before this upload are no progress. */
	if (g->live == 0 && u->lead < g->held)
		u->lead = g->held;
	if (lead > u->lead) {
		const int64_t from_ms = u->pause_ms > c->now_ms ? u->pause_ms : c->now_ms;
		const int64_t until_ms = from_ms + (int64_t)(lead - u->lead) * ENTRY_MS;
		const int64_t limit_ms = c->now_ms + PAUSE_MAX_MS;

		u->pause_ms = until_ms < limit_ms ? until_ms : limit_ms;
		u->lead = lead;
	}
	return lead > 0 ? u->pause_ms : 0;
}

/* Reports use only the upper half of the allowance of heads, so that they delay no news. */
static bool may_report(const struct core *c, struct link *l)
{
	if (!link_take(&l->heads_left, &l->heads_ms, c->now_ms, HEADS_RATE, HEADS_BURST))
		return false;
	if (l->heads_left >= HEADS_BURST / 2)
		return true;
	l->heads_left++;
	return false;
}

void upload_report(struct core *c, struct link *l)
{
	struct upload *u = &l->upload;
	const struct log_row *g = u->is_slow ? core_peer_row(c, l) : NULL;
	if (!g || g->forked || g->held <= u->reported)
		return;
	u->reported = g->held;
	/* push_log() announces a head whose entries are complete. */
	if (g->held <= g->proved || !g->sourced || g->source != l->id)
		return;
	for (unsigned i = 0; i < c->links.count; i++) {
		struct link *other = c->links.item[i];
		struct core_effect *x = NULL;

		if (is_server(c, other) && may_report(c, other))
			x = core_effect(c, FX_SEND_HEAD, other->id);
		if (!x)
			continue;
		x->log = g->id;
		c->messages_out++;
	}
}
