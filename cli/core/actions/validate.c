/* Refuses what people mistype or omit in the events of a statement. */
#include "cli/core/actions/internal.h"

const char *action_find_disk_question(const struct form *form, struct fault *why)
{
	if (form->removal.count && !fields_value(&form->removal, ANSWER_OLD_DESTINATION)) {
		fault_set(why, FAULT_INPUT,
			  "state where the old disk went: add destination= with to_stock, "
			  "to_destruction, back_to_donor or to_device");
		return ANSWER_OLD_DESTINATION;
	}
	/* Without a fitting, the device would count as having no disk. */
	if (form->removal.count && form->kind->tag == TRAC__EVENT__BODY_REPAIRED
	    && !fields_value(&form->event, "part")
	    && !fields_value(&form->event, "installed.serial")) {
		fault_set(why, FAULT_INPUT,
			  "state which disk went in: add part=new or part=used. If none went in, "
			  "record disk_removed instead");
		return "part";
	}
	return NULL;
}

static bool names_donor_and_workshop(const struct fields *event)
{
	const char *origin = fields_value(event, "origin"),
		   *type = fields_value(event, "donor_type");
	return origin && word_value(&trac__origin__descriptor, origin) == TRAC__ORIGIN__NETWORK
	       && type
	       && word_value(&trac__donor_type__descriptor, type) != TRAC__DONOR_TYPE__REFURBISHER;
}

/* What people mistype is refused here. The batch refuses the rest when it builds the event. */
static int validate_event(const struct fields *event, struct batch *b, struct fault *f)
{
	const struct kind *k = kind_by_name(fields_value(event, "kind"));
	if (k->tag == TRAC__EVENT__BODY_TESTED && !fields_value(event, "results")
	    && !fields_value(event, "results.function") && !fields_value(event, "grid"))
		return fault_set(
			f, FAULT_INPUT,
			"%1s is missing: list the functions that do not work, or write 0 if "
			"everything works",
			STATED_FAILED);
	if (k->tag == TRAC__EVENT__BODY_RECEIVED && names_donor_and_workshop(event))
		return fault_set(f, FAULT_INPUT,
				 "a device comes either from a donor or from another workshop. "
				 "Remove %1s or the donor",
				 "origin");
	return fields_check_typed(event, NULL, f) < 0 ? -1
						      : known_check_serials(&b->client, event, f);
}

int action_validate(struct batch *b, const struct selection *s, unsigned device, struct fault *f)
{
	if (action_find_disk_question(&s->device[device], f))
		return -1;
	for (const struct planned_event *one = s->plan.event; one < s->plan.event + s->plan.count;
	     one++) {
		if (one->device == device && validate_event(&one->fields, b, f) < 0)
			return -1;
	}
	return 0;
}
