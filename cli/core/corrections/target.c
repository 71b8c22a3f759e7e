/* Finds the device or the event that the user has named. */
#include <string.h>

#include "cli/core/corrections/internal.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/sentences.h"
#include "proto/event/check.h"

int target_open(struct target *t, const char *home, struct fault *f)
{
	*t = (struct target){ 0 };
	return batch_open(&t->batch, home, f);
}

void target_close(struct target *t)
{
	query_clear(&t->query);
	batch_close(&t->batch);
}

static int look_up(struct target *t, const char *text, struct fault *f)
{
	const struct query_request request = { .client = &t->batch.client, .text = text };
	query_clear(&t->query);
	return query_run(&t->query, &request, f);
}

const struct life *target_find_life(const struct view *v, const char *reference)
{
	const struct life_line *line = known_entry(v, reference);
	for (unsigned i = 0; line && i < v->lives.count; i++) {
		if (life_line_of(&v->lives.life[i], line->input))
			return &v->lives.life[i];
	}
	return NULL;
}

int target_read(struct target *t, struct fault *f)
{
	if (look_up(t, t->reference, f) < 0 || query_whole(&t->query, t->batch.client.home, f) < 0)
		return -1;
	t->line = known_entry(&t->query.view, t->reference);
	t->life = target_find_life(&t->query.view, t->reference);
	return t->line ? 0 : query_refuse_unknown(&t->query, t->reference, f);
}

/* Reads the current version of the event. Another writer may replace it between the two lookups. */
static int read_current(struct target *t, struct fault *f)
{
	char previous[REFERENCE_MAX] = "";
	for (unsigned n = 0; n < ATTEMPTS_MAX; n++) {
		if (correction_find_current(&t->batch, t->reference, f) < 0
		    || target_read(t, f) < 0)
			return -1;
		if (line_stands(t->line) || !strcmp(previous, t->reference))
			break;
		memcpy(previous, t->reference, sizeof previous);
	}
	return 0;
}

/* A program may use serial numbers as its ids, so a device is preferred unless events are meant. */
int target_find(struct target *t, const struct correction_request *q, struct fault *f)
{
	const int is_id = given_id_find(&t->batch, q->target, t->reference, f);
	if (is_id < 0)
		return -1;
	if (!(is_id && q->only_events) && look_up(t, q->target, f) < 0 && !is_id)
		return -1;
	const bool is_reference = t->query.view.count && view_is_of_event(&t->query.view);
	if (t->query.view.count && !is_reference && !q->only_events)
		return 0;
	if (is_reference && !q->is_current && stale_reference_check(&t->batch, q->target, f) < 0)
		return -1;
	if (is_reference)
		snprintf(t->reference, sizeof t->reference, "%s", q->target);
	else if (!is_id)
		return fault_set(f, FAULT_ABSENT,
				 "no event on this node mentions \"%s\": check the identifier",
				 quote_text(q->target).text);
	return read_current(t, f) < 0 ? -1 : 1;
}

int target_refuse_undone(const struct target *t, struct fault *f)
{
	return fault_set(
		f, FAULT_INPUT,
		"%s is already undone. To restore it, undo its correction: see trac show --detail %s",
		t->reference, t->reference);
}

void target_describe(const struct target *t, bool french, struct correction_result *r)
{
	struct buffer text = { .max = sizeof r->subject - REFERENCE_MAX - 4 };
	brief_entry(&(struct brief){ .view = &t->query.view, .french = french }, t->line, t->life,
		    &text);
	snprintf(r->subject, sizeof r->subject, "%s (%s)", text_end(&text), t->reference);
	buffer_clear(&text);
}

char *device_key(const struct life *l)
{
	const int at = life_ident(l);
	return life_imei(l) ? (char *)life_imei(l)->value : at < 0 ? NULL : l->ident[at].value;
}
