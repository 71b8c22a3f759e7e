/* Makes the events for the system and the grade, which the form of a declaration also asks for. */
#include <string.h>

#include "cli/core/actions/internal.h"

#define ANSWERS_MAX 3

/* The first answer decides whether the event is recorded. */
static const struct preparation {
	const char *kind, *answer[ANSWERS_MAX];
	unsigned id_number; /* for action_event_id() */
} preparations[] = {
	{ "os_installed", { ANSWER_SYSTEM, ANSWER_SYSTEM_VERSION, ANSWER_LICENCE }, 1 },
	{ "graded", { ANSWER_GRADE }, 2 },
};

static const char *find_stated(const struct fields *answers, const char *name)
{
	const char *value = name ? fields_value(answers, name) : NULL;
	return value && value[strspn(value, " ")] ? value : NULL;
}

static int make_event(const struct preparation *p, const struct form *device,
		      const struct fields *answers, struct fields *out, struct fault *f)
{
	if (fields_add(out, "kind", p->kind, f) < 0)
		return -1;
	for (unsigned i = 0; i < ANSWERS_MAX; i++) {
		const char *value = find_stated(answers, p->answer[i]);
		if (value
		    && (form_check_value(out, p->answer[i], value, f) < 0
			|| fields_add(out, p->answer[i], value, f) < 0))
			return -1;
	}
	return form_copy_envelope(&device->event, out, f);
}

int preparation_plan(struct selection *a, unsigned device, const struct planning *q,
		     struct fault *f)
{
	int rc = 0;
	for (size_t i = 0; rc == 0 && i < sizeof preparations / sizeof *preparations; i++) {
		struct fields event = { 0 };
		uint8_t id[EVENT_ID_SIZE];
		if (!find_stated(q->answers, preparations[i].answer[0]))
			continue;
		action_event_id(&a->device[device], q->id, preparations[i].id_number, id);
		rc = make_event(&preparations[i], &a->device[device], q->answers, &event, f);
		if (rc == 0)
			rc = plan_append(a, device, &event, id, f);
		fields_clear(&event);
	}
	return rc;
}
