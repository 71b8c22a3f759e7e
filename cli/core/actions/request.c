/* Fills in the answers of an action from the request for equipment that its device serves. */
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/output/text.h"
#include "proto/redaction/name.h"

static int propose(struct fields *answers, const char *name, const char *value, struct fault *f)
{
	return value && *value && !*fields_text(answers, name) ? fields_set(answers, name, value, f)
							       : 0;
}

static const char *yes_or_no(const char *stored)
{
	return !*stored ? "" : *stored == '1' ? "yes" : "no";
}

int action_answer_request(const struct request *r, const struct action_type *k,
			  struct fields *answers, struct fault *f)
{
	const char *const pair[][2] = {
		{ ANSWER_PERSON, r->text[REQUEST_PERSON] },
		{ "public", word_of(&trac__public__descriptor, r->first.public, false) },
		{ ANSWER_PRESCRIBER, r->text[REQUEST_PRESCRIBER] },
		{ ANSWER_HOUSEHOLD_COMMUNE, r->text[REQUEST_COMMUNE] },
		{ ANSWER_DISTRICT, yes_or_no(r->text[REQUEST_DISTRICT]) },
		{ ANSWER_CHARTER, yes_or_no(r->text[REQUEST_CHARTER]) },
	};
	int rc = fields_set(answers, ANSWER_REQUEST, r->code, f);
	if (rc == 0 && !k->hands_over)
		return k->field ? 0
				: propose(answers, ANSWER_RESERVED_FOR, r->text[REQUEST_PERSON], f);
	for (size_t i = 0; rc == 0 && i < sizeof pair / sizeof *pair; i++)
		rc = propose(answers, pair[i][0], pair[i][1], f);
	return rc;
}

static bool is_lent(const struct form *s)
{
	return s->known.status.mode == TRAC__MODE__LOAN
	       || s->known.status.mode == TRAC__MODE__RENTAL;
}

int action_propose_mode(const struct selection *a, const struct form *s,
			const struct action_type *k, struct fields *answers, struct fault *f)
{
	if (k->id != ACTION_PASSED_ON)
		return 0;
	return propose(answers, "mode", is_lent(s) && a->count == 1 ? "loan" : "donation", f);
}

int action_propose_request(const struct selection *a, const struct action_type *k,
			   struct fields *answers, struct fault *f)
{
	struct request own;
	if (!k->takes_request || fields_value(answers, ANSWER_REQUEST))
		return 0;
	const int found = request_find_for_device(a->context.home, form_life(a->device), &own, f);
	return found > 0 ? action_answer_request(&own, k, answers, f) : found;
}

/* Replaces `r`, the device's own request, with the one that the user has picked. */
static int pick(const struct selection *a, const char *code, struct request *r, struct fault *f)
{
	if (!strcmp(code, r->code))
		return 0;
	*r = (struct request){ 0 };
	if (!*code)
		return 0;
	if (a->count > 1)
		return fault_set(f, FAULT_INPUT,
				 "a request is for one device. Open the page of that device");
	if (request_load(a->context.home, code, r, f) == 0)
		return 0;
	f->code = f->code == FAULT_ABSENT ? FAULT_INPUT : f->code;
	return -1;
}

static int find_request(const struct selection *a, const struct form *s, struct request *out,
			struct fault *f)
{
	if (a->context.batch)
		return batch_find_request(a->context.batch, form_life(s), out, f);
	return request_find_for_device(a->context.home, form_life(s), out, f);
}

static bool names_other(const struct fields *answers, const struct action_type *k,
			const struct request *r)
{
	const char *person = fields_text(answers, ANSWER_PERSON),
		   *promised = r->text[REQUEST_PERSON];
	return k->hands_over && *person && *promised && !name_is_similar(promised, person);
}

/* Removes the answers that a form has proposed from the request. The situation stays, because the
 * user has had to see it. */
static int withdraw_request(const struct request *r, const struct action_type *k,
			    struct fields *answers, struct fault *f)
{
	struct fields proposed = {};
	const int rc = fields_value(answers, ANSWER_REQUEST)
			       ? action_answer_request(r, k, &proposed, f)
			       : 0;
	fields_drop(&proposed, "public");
	for (const struct field *one = proposed.at; one < proposed.at + proposed.count; one++) {
		if (!strcmp(fields_text(answers, one->name), one->value))
			fields_drop(answers, one->name);
	}
	fields_clear(&proposed);
	return rc;
}

int action_take_request(const struct planning *q, struct fields *out, struct fault *f)
{
	const char *need = fields_text(q->answers, "need");
	struct request r;
	const bool is_for_household = *need && q->type->takes_request && q->type->hands_over
				      && word_value(&trac__recipient_type__descriptor,
						    fields_text(q->answers, "recipient_type"))
						 != TRAC__RECIPIENT_TYPE__INTERMEDIARY;
	const int found = is_for_household ? batch_read_request(q->batch, need, &r, f) : 0;
	if (found <= 0 || names_other(q->answers, q->type, &r) || !r.first.public)
		return found < 0 ? -1 : 0;
	return fields_add(out, "public", word_of(&trac__public__descriptor, r.first.public, false),
			  f);
}

int action_complete_request(const struct selection *a, unsigned device, const struct planning *q,
			    struct fields *out, struct fault *f)
{
	const struct form *s = &a->device[device];
	const struct action_type *k = q->type;
	const char *code = fields_value(q->answers, ANSWER_REQUEST);
	struct request r;
	if (fields_copy(out, q->answers, f) < 0)
		return -1;
	if ((!k->takes_request && k->tag != TRAC__EVENT__BODY_RESERVED) || is_hand_back(q->answers))
		return 0;
	if (a->count > 1 && k->id == ACTION_PASSED_ON && is_lent(s)
	    && fields_set(out, "mode", "loan", f) < 0)
		return -1;
	if (action_propose_mode(a, s, k, out, f) < 0 || find_request(a, s, &r, f) < 0
	    || (code && pick(a, code, &r, f) < 0)
	    || request_check_text("commune", fields_text(out, ANSWER_HOUSEHOLD_COMMUNE), f) < 0)
		return -1;
	if (!*r.code)
		return 0;
	const bool is_entrusted = k->id != ACTION_PASSED_ON
				  && word_value(&trac__recipient_type__descriptor,
						fields_text(out, "recipient_type"))
					     == TRAC__RECIPIENT_TYPE__INTERMEDIARY;
	/* A hand-over that names somebody else meets no request, and the rules question it. */
	if ((code ? request_is_promised(&r, form_life(s)) : q->action->source != FROM_FORM)
	    && !is_entrusted && names_other(out, k, &r))
		return withdraw_request(&r, k, out, f);
	/* The answers for a tray are for its devices that have no request. */
	if (!code && !is_entrusted && *r.text[REQUEST_PERSON])
		fields_drop(out, ANSWER_PERSON);
	if (!code && r.first.public != TRAC__PUBLIC__PUBLIC_NOT_KNOWN)
		fields_drop(out, "public");
	if (action_answer_request(&r, k, out, f) < 0)
		return -1;
	/* The partner receives the device, and the household does not have it yet. */
	if (is_entrusted && !strcmp(fields_text(out, ANSWER_PERSON), r.text[REQUEST_PERSON]))
		return fields_set(out, ANSWER_PERSON, fields_text(out, ANSWER_PRESCRIBER), f);
	return 0;
}

int household_give_fields(struct form *s, const struct fields *answers, struct fault *f)
{
	static const char *const name[] = { ANSWER_REQUEST, ANSWER_PRESCRIBER, ANSWER_DISTRICT,
					    ANSWER_CHARTER };
	for (size_t i = 0; i < sizeof name / sizeof *name; i++) {
		const char *value = fields_text(answers, name[i]);
		if (*value && fields_set(&s->given, i ? name[i] : "need", value, f) < 0)
			return -1;
	}
	return 0;
}
