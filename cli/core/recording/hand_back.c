/* Completes the event that hands a repaired device back to its user. */
#include <stdio.h>

#include "cli/core/recording/internal.h"
#include "proto/device/device.h"
#include "proto/event/event.h"
#include "proto/input/value.h"

static const char *const required[] = { "mode", "recipient_type" };
#define REQUIRED (sizeof required / sizeof *required)

bool is_hand_back(const struct fields *event)
{
	const char *value = fields_value(event, "to_owner");
	struct fault ignored;
	bool yes = false;
	return value && value_yes("to_owner", value, &yes, &ignored) == 0 && yes;
}

static bool is_sale(const struct fields *event)
{
	const char *word = fields_value(event, "mode");
	return word && mode_is_sale(word_value(&trac__mode__descriptor, word));
}

bool hand_back_is_incomplete(const struct fields *event)
{
	if (!is_hand_back(event))
		return false;
	for (unsigned i = 0; i < REQUIRED; i++) {
		if (!fields_value(event, required[i]))
			return true;
	}
	return is_sale(event) && !fields_value(event, "price_cents");
}

int hand_back_fill(const struct life *l, struct fields *event, struct fault *f)
{
	static const Trac__MadeAvailable unknown = TRAC__MADE_AVAILABLE__INIT;
	const struct life_line *last = life_find_last(l, ANY_CYCLE, EVENT_KIND(MADE_AVAILABLE));
	const Trac__MadeAvailable *b = last ? last->input->event->made_available : &unknown;
	/* What a workshop keeps private about a household is not copied. An event that still waits
	 * has these details, because tracd has yet to remove them. */
	const Trac__MadeAvailable *logged = last && last->input->index < INDEX_PENDING ? b
										       : &unknown;
	const int type = b->recipient_type ? b->recipient_type : TRAC__RECIPIENT_TYPE__FINAL_USER;
	const bool is_lent = b->mode == TRAC__MODE__LOAN || b->mode == TRAC__MODE__RENTAL;
	const Trac__MadeAvailable *terms = is_lent || type != TRAC__RECIPIENT_TYPE__FINAL_USER
						   ? b
						   : logged;
	const char *const value[REQUIRED] = {
		word_of(&trac__mode__descriptor, terms->mode, false),
		word_of(&trac__recipient_type__descriptor, type, false),
	};
	for (unsigned i = 0; i < REQUIRED; i++) {
		if (value[i] && *value[i] && !fields_value(event, required[i])
		    && fields_add(event, required[i], value[i], f) < 0)
			return -1;
	}
	if (!terms->has_price_cents || !is_sale(event) || fields_value(event, "price_cents"))
		return 0;
	char price[16];
	snprintf(price, sizeof price, "%u", (unsigned)terms->price_cents);
	return fields_add(event, "price_cents", price, f);
}

int hand_back_complete(struct batch *b, struct fields *event, struct fault *f)
{
	const char *device = household_device(event), *imei = fields_value(event, "imei");
	struct view v = {};
	if (!device)
		return 0;
	int rc = batch_look_fields(b, event, device, &v, f);
	/* Phones may share a serial number, so an IMEI that is known decides. */
	if (imei && life_meant(&v.lives, imei))
		device = imei;
	const struct life *l = life_meant(&v.lives, device);
	if (l && (l->in_repair || l->state == STATE_DISTRIBUTED))
		rc = hand_back_fill(l, event, f);
	else if (rc == 0)
		rc = fault_set(f, FAULT_INPUT,
			       "cannot hand \"%s\" back to its user: the device is not recorded as "
			       "brought in for repair. If it was brought in, first record a "
			       "\"returned\" event with reason=after_sales",
			       device);
	view_clear(&v);
	return rc;
}
