/* Decides what a device at a workshop waits for. */
#include "proto/device/device.h"

#include "proto/history/history.h"

enum device_step step_awaited(struct readiness r)
{
	if (r.in_repair)
		return STEP_REPAIR;
	if (device_may_hold_data(r.data, r.type))
		return STEP_WIPE;
	if (r.is_broken)
		return STEP_REPAIR;
	return r.is_declared && !r.is_locked ? STEP_READY : STEP_WORK;
}

enum device_step life_step(const struct life *l)
{
	return step_awaited((struct readiness){
		.type = l->type,
		.data = l->data,
		.in_repair = life_holds_user_files(l),
		.is_broken = life_defects(l) != 0,
		.is_locked = life_locks(l, l->cycle_count) != 0,
		.is_declared = life_is_declared(l),
	});
}

bool life_is_ready(const struct life *l)
{
	return life_is_here(l) && life_step(l) == STEP_READY;
}

bool event_requires_retest(const Trac__Event *e)
{
	if (e->body_case == TRAC__EVENT__BODY_REPAIRED)
		return e->repaired->result == TRAC__OUTCOME__SUCCESS;
	return e->body_case == TRAC__EVENT__BODY_UPGRADED
	       || e->body_case == TRAC__EVENT__BODY_RETURNED;
}

bool life_is_declared(const struct life *l)
{
	const struct cycle *c = l->cycle_count ? &l->cycle[l->cycle_count - 1] : NULL;
	if (!c || !c->refurbished || state_is_final(l->state))
		return false;
	for (unsigned i = (unsigned)c->refurbished_at; i < l->line_count; i++) {
		if (line_counts(&l->line[i]) && event_requires_retest(l->line[i].input->event))
			return false;
	}
	return true;
}

static uint32_t bit(int function)
{
	return function > 0 && function < 32 ? UINT32_C(1) << function : 0;
}

int component_function(Trac__Component c)
{
	if (c == TRAC__COMPONENT__RAM)
		return TRAC__FUNCTION__MEMORY;
	if (c == TRAC__COMPONENT__DISK)
		return TRAC__FUNCTION__STORAGE;
	return c == TRAC__COMPONENT__BATTERY_PACK ? TRAC__FUNCTION__BATTERY : 0;
}

/* The latest test of a function decides whether it works, and a complete one decides for all. */
static uint32_t defects_after_test(uint32_t before, const Trac__Tested *test)
{
	const bool is_complete = test->n_results > 1 && test->n_results >= test->functions_expected;
	uint32_t passed = 0, failed = 0;
	for (size_t i = 0; i < test->n_results; i++) {
		const Trac__FunctionResult *r = test->results[i];
		*(r->result == TRAC__OUTCOME__SUCCESS ? &passed : &failed) |= bit((int)r->function);
	}
	return is_complete && !failed ? 0 : (before & ~passed) | failed;
}

uint32_t defects_after(uint32_t before, const Trac__Event *e)
{
	const Trac__Event__BodyCase kind = e->body_case;
	uint32_t found = 0;
	if (kind == TRAC__EVENT__BODY_UPGRADED)
		return before & ~bit(component_function(e->upgraded->component));
	if (kind == TRAC__EVENT__BODY_REPAIRED && e->repaired->result == TRAC__OUTCOME__SUCCESS)
		return before & ~bit((int)e->repaired->operation);
	if (kind == TRAC__EVENT__BODY_TESTED)
		return defects_after_test(before, e->tested);
	for (size_t i = 0; kind == TRAC__EVENT__BODY_AUDITED && i < e->audited->n_defect; i++)
		found |= bit((int)e->audited->defect[i]);
	return before | found;
}

uint32_t life_defects(const struct life *l)
{
	uint32_t defects = 0;
	for (unsigned i = 0; i < l->line_count; i++) {
		if (line_counts(&l->line[i]) && l->line[i].cycle + 1 == l->cycle_count)
			defects = defects_after(defects, l->line[i].input->event);
	}
	return defects;
}
