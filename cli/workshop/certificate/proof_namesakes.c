/* Prevents a certificate that joins the gifts of two private donors who have one name. */
#include <string.h>

#include "cli/core/output/lang.h"
#include "cli/core/output/observer.h"
#include "cli/workshop/certificate/proof_work.h"
#include "proto/calendar/civil.h"
#include "proto/calendar/commune.h"
#include "proto/event/keys.h"
#include "proto/input/value.h"

static bool is_selected_by_name(const struct proof_work *w)
{
	const struct choice_request *r = &w->request->devices;
	return !r->lot && !r->receipt && !r->list && !r->act && r->device_count == 0;
}

/* Returns the arrival of a device or a loose disk that a private person gave, or NULL. */
static const Trac__Event *find_private_gift(const struct donation *p, unsigned i)
{
	const struct life_line *line = NULL;
	if (i < p->count)
		line = life_origin(&p->lives->life[p->device[i].life], p->device[i].cycle)
			       .donor_line;
	else
		line = p->loose[i - p->count].arrival;
	const Trac__Event *e = line ? line->input->event : NULL;
	return e && event_donor_type(e) == TRAC__DONOR_TYPE__INDIVIDUAL ? e : NULL;
}

static const char *origin_of(const Trac__Event *e)
{
	const bool is_arrival = e->body_case == TRAC__EVENT__BODY_RECEIVED;
	return is_arrival && e->received->origin_commune ? e->received->origin_commune : "";
}

static int64_t day_of(const Trac__Event *e)
{
	return (e->time_ms + event_zone(e) * INT64_C(60000)) / DAY_MS;
}

/* Returns true if the gifts are of several days or départements. */
static bool has_separate_gifts(const struct donation *p)
{
	const Trac__Event *first = NULL;
	for (unsigned i = 0; i < p->count + p->loose_count; i++) {
		const Trac__Event *e = find_private_gift(p, i);
		if (e && first
		    && (day_of(e) != day_of(first) || strcmp(origin_of(e), origin_of(first)) != 0))
			return true;
		first = first ? first : e;
	}
	return false;
}

static bool is_confirmed_by_user(void)
{
	struct question q = {
		.ask = _(
			"These gifts are of several days or places, and several people may have this "
			"name. Are all from one person? yes or no: "),
		.help = _(
			"If you are not sure, answer no, and make the certificate of each receipt."),
	};
	char answer[ANSWER_MAX];
	struct fault ignored;
	bool yes = false;
	return observer_can_ask() && observer_ask(&q, answer, &ignored) == 0
	       && value_yes("", answer, &yes, &ignored) == 0 && yes;
}

int proof_check_namesakes(const struct proof_work *w, struct fault *f)
{
	const char *confirmed = w->request->confirm;
	if (confirmed && strcmp(confirmed, CERTIFICATE_SAME_PERSON) != 0)
		return fault_set(f, FAULT_USAGE, "confirm must be same_person");
	if (confirmed || !is_selected_by_name(w) || !has_separate_gifts(&w->proof)
	    || is_confirmed_by_user())
		return 0;
	return fault_set(
		f, FAULT_INPUT,
		"no certificate was written: these gifts are of several days or places, "
		"and several people may have this name. Make the certificate of each "
		"receipt, or confirm that all are from one person (--confirm same_person)");
}
