/* Gives each number of a list one verdict. */
#include <string.h>

#include "cli/core/provenance/internal.h"
#include "proto/verdict/verdict.h"

/* The numbers in one request. A smaller request is made if the answer is cut. */
#define NUMBERS_AT_ONCE 250

static bool is_proved(const struct view *v, const struct life_line *line)
{
	const struct proved_entry *e = view_entry(v, line);
	return e->proof == LINE_PROVED && !e->contested && !bundle_members_forked(&v->bundle);
}

static void judge_device(const struct view *v, unsigned life, struct number_verdict *out)
{
	const struct life *l = out->device = &v->lives.life[life];
	struct verdict all[RULE_COUNT];
	out->data = l->data;
	for (unsigned i = 0; i < l->line_count; i++)
		out->is_proved &= is_proved(v, &l->line[i]);
	for (unsigned i = 0; i < v->parts.alarm_count; i++) {
		const struct alarm *a = &v->parts.alarm[i];
		out->alarm = a->device == (int)life && !a->healed ? a : out->alarm;
	}
	if (!l->cycle_count)
		return;
	verdicts_judge(&v->lives, &v->parts, life, l->cycle_count - 1, all);
	out->broken = obligations_broken(l, l->cycle_count - 1, all);
	out->donor_data = donor_data(&v->parts, l, l->cycle_count - 1);
}

static void judge_part(const struct view *v, const struct part_life *p, struct number_verdict *out)
{
	const struct stay *now = &p->stay[p->stay_count - 1];
	if (now->device >= 0)
		judge_device(v, (unsigned)now->device, out);
	out->part = p;
	out->data = out->donor_data = disk_data(now->data, now->by);
	out->is_proved &= !now->by || is_proved(v, now->by);
	for (unsigned i = 0; i < v->parts.alarm_count; i++) {
		const struct alarm *a = &v->parts.alarm[i];
		if (!a->healed && !strcmp(a->medium.value, p->ident.value))
			out->alarm = a;
	}
}

static struct number_verdict judge_number(struct view *v, const char *number)
{
	struct number_verdict out = { .number = number, .is_proved = true };
	const struct part_life *part = view_select(v, number);
	out.matches = part ? 1 : v->asked_count;
	if (part)
		judge_part(v, part, &out);
	for (unsigned i = 0; !part && out.matches == 1 && i < v->lives.count; i++) {
		if (v->asked[i])
			judge_device(v, i, &out);
	}
	out.is_proved &= out.matches == 1;
	return out;
}

/* The answer to a reference has only that event, from which a device can seem erased. */
static int visit_number(struct view *v, const char *number, number_visit *visit, void *context,
			struct fault *f)
{
	struct number_verdict one = judge_number(v, number);
	struct query whole;
	if (!one.device || !strchr(number, '/') || one.part || life_is_meant(one.device, number)) {
		visit(context, v, &one);
		return 0;
	}
	int rc = query_ask(&whole, v->home, number, TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE, f);
	if (rc == 0)
		rc = query_whole(&whole, v->home, f);
	if (rc == 0) {
		one = judge_number(&whole.view, number);
		visit(context, &whole.view, &one);
	}
	query_clear(&whole);
	return rc;
}

int numbers_check(const char *home, char *const *number, unsigned count, number_visit *visit,
		  void *context, struct fault *f)
{
	struct client client = { .fd = -1 };
	int rc = client_open(&client, home, f);
	for (unsigned done = 0, most = NUMBERS_AT_ONCE; rc == 0 && done < count;) {
		const struct query_request q = {
			.client = &client,
			.list = number + done,
			.count = count - done < most ? count - done : most,
		};
		struct query k;
		/* The price cap needs the private details. */
		rc = query_run(&k, &q, f) < 0 ? -1 : query_complete(&k, true, f);
		const bool is_retried = rc == 0 && k.view.bundle.message->cut && q.count > 1;
		most = is_retried ? q.count / 2 : most;
		for (unsigned i = 0; rc == 0 && !is_retried && i < q.count; i++)
			rc = visit_number(&k.view, number[done++], visit, context, f);
		query_clear(&k);
	}
	client_close(&client);
	return rc;
}
