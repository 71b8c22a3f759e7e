/* Decides the status of indicators. */
#include "proto/indicators/indicators.h"

const char *figure_status_name(enum figure_status status)
{
	static const char *const name[] = { "exact", "at_least", "unknown", "secret" };
	return name[status <= FIGURE_SECRET ? status : FIGURE_UNKNOWN];
}

const char *figure_status_french(enum figure_status status)
{
	static const char *const name[] = { "exact", "au moins", "pas encore connu", "secret" };
	return name[status <= FIGURE_SECRET ? status : FIGURE_UNKNOWN];
}

/* --- the rule --- */

struct qualified figure_status_of(uint64_t counted, const struct figure_doubts *d)
{
	struct qualified q = { FIGURE_EXACT, counted, d->unattributed, counted };
	if (!d->unattributed && !d->withdrawn && !d->is_partial && !d->is_secret)
		return q;
	q.number = counted > d->withdrawn ? counted - d->withdrawn : 0;
	q.at_most = NO_UPPER_END;
	if (q.number > 0)
		q.status = FIGURE_AT_LEAST;
	else
		q.status = d->is_secret ? FIGURE_SECRET : FIGURE_UNKNOWN;
	return q;
}

/* --- public numbers --- */

struct qualified public_number_qualify(const struct public_number *n, const struct backlog *b)
{
	/* Silence is selected alike by the place of the workshop and by the destination. */
	const struct backlog_scope scope = { n->from, n->to, .destination = n->place };
	const struct backlog_counts open = backlog_select(b, &scope);
	struct figure_doubts d = { .is_partial = n->is_partial || open.is_silent,
				   .is_secret = n->is_secret };
	if (n->is_of_households) {
		/* The count is fixed and rounded. It may include any withdrawn hand-over. */
		d.withdrawn = open.withdrawn;
		d.unattributed = open.unattributed;
		d.is_partial = true;
	}
	return figure_status_of(n->counted, &d);
}
