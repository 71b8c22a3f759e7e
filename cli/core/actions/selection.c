/* Looks up the devices of an action together, and opens a form for each. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/home/home.h"
#include "cli/core/inventory/inventory.h"
#include "cli/core/output/text.h"

/* Among several devices, a new item is a disk if it looks like one. */
static void settle_thing(const struct selection *a, struct form *s)
{
	const char *thing = a->context.thing;
	const bool is_settled = *thing || a->count > 1;
	const struct kind *k = strcmp(thing, "disk") ? NULL : kind_by_name("medium_received");
	if (is_settled && strcmp(thing, "device") != 0 && form_may_be_disk(s, k))
		form_set_disk(s, "");
	s->known.is_device = is_settled && !s->known.is_loose;
	s->may_be_disk = form_may_be_disk(s, NULL);
}

static void take_known(struct selection *a, struct form *s, struct form_known *known)
{
	if (!form_take_known(s, known, &a->notes) || s->known.is_loose)
		return;
	if (s->known.candidates) {
		form_append_broken(s, &a->notes);
		form_append_doubt(s, &a->notes);
	} else if (form_name_new(s, &a->notes)) {
		settle_thing(a, s);
	}
}

/* A new number that looks like a known one may be misread. */
static int find_alike(struct selection *a, struct fault *f)
{
	struct alike_asked *asked = calloc(ALIKE_ASKED_MAX, sizeof *asked);
	struct form *of[ALIKE_ASKED_MAX];
	struct client c;
	unsigned n = 0;
	int rc = client_open(&c, a->context.home, f);
	const bool is_open = rc == 0;
	for (unsigned i = 0; rc == 0 && i < a->count; i++) {
		if (a->device[i].known.is_new) {
			of[n] = &a->device[i];
			snprintf(asked[n++].value, sizeof asked->value, "%s", a->device[i].query);
		}
		if (n < ALIKE_ASKED_MAX && i + 1 < a->count)
			continue;
		rc = n ? devices_alike(&c, asked, n, false, f) : 0;
		for (; rc == 0 && n > 0; n--) {
			if (asked[n - 1].has_others)
				device_alike(&c, of[n - 1]->typed, of[n - 1]->known.alike);
		}
	}
	if (is_open)
		client_close(&c);
	free(asked);
	return rc;
}

void selection_begin_stated(struct selection *a, struct batch *b)
{
	*a = (struct selection){ .context = { b->client.home, b->member, lang_is_french(),
					      .thing = "", .batch = b } };
	buffer_init(&a->notes, FORM_TEXT_MAX);
}

void selection_make_forms(struct selection *a, unsigned count)
{
	struct form blank = { .french = a->context.french,
			      .member = a->context.member,
			      .always = &a->always,
			      .device_count = count };
	if (a->context.batch)
		memcpy(blank.commune, a->context.batch->commune, sizeof blank.commune);
	else
		home_commune(a->context.home, blank.commune);
	form_start(&blank);
	a->device = calloc(count + 1, sizeof *a->device);
	for (a->count = 0; a->count < count; a->count++)
		a->device[a->count] = blank;
}

int action_select(struct selection *a, const struct action_context *context, char *const *typed,
		  unsigned count, struct fault *f)
{
	struct form_known known;
	unsigned n = 0;
	int rc = 0;
	*a = (struct selection){ .context = *context };
	buffer_init(&a->notes, FORM_TEXT_MAX);
	if (count > LOOKUP_LIST_MAX)
		return fault_set(f, FAULT_LIMIT,
				 "at most %d devices can be handled at once. Split "
				 "them into smaller groups",
				 LOOKUP_LIST_MAX);
	char **list = calloc(count + 1, sizeof *list);
	selection_make_forms(a, count);
	for (unsigned i = 0; i < count; i++) {
		struct form *s = &a->device[i];
		if (form_identify(s, typed[i], &a->notes))
			list[n++] = s->typed;
		else
			s->query[0] = '\0';
	}
	if (n && count > 1)
		rc = query_run(&a->all,
			       &(struct query_request){
				       .home = context->home, .list = list, .count = n },
			       f);
	free(list);
	for (unsigned i = 0; rc == 0 && i < count; i++) {
		struct form *s = &a->device[i];
		if (!*s->query)
			continue;
		rc = count == 1 ? lookup_device(context, s->typed, &known, f)
				: lookup_read_known(&a->all, s->typed, context->french, &known, f);
		if (rc == 0 && count > 1) {
			known.life = &a->all;
			known.is_shared = true;
		}
		if (rc == 0)
			take_known(a, s, &known);
	}
	return rc < 0 || count < 2 ? rc : find_alike(a, f);
}

void action_deselect(struct selection *a, unsigned device)
{
	form_clear(&a->device[device]);
	a->count--;
	memmove(a->device + device, a->device + device + 1,
		(a->count - device) * sizeof *a->device);
}

void selection_clear(struct selection *a)
{
	for (unsigned i = 0; i < a->count; i++)
		form_clear(&a->device[i]);
	free(a->device);
	plan_clear(&a->plan);
	fields_clear(&a->always);
	fields_clear(&a->errors);
	query_clear(&a->all);
	buffer_clear(&a->notes);
	*a = (struct selection){ 0 };
}

const char *selection_device_key(const struct form *s, char out[TEXT_MAX + 1])
{
	const struct life *l = form_life(s);
	const int best = l ? life_ident(l) : -1;
	snprintf(out, TEXT_MAX + 1, "%s", best < 0 ? s->query : l->ident[best].value);
	return out;
}

const Trac__Event *selection_find_event(const struct form *s, const uint8_t id[EVENT_ID_SIZE])
{
	const struct life *l = form_life(s);
	for (unsigned i = 0; l && i < l->line_count; i++) {
		const struct life_input *input = l->line[i].input;
		const ProtobufCBinaryData *own = &input->event->id;
		if (own->len == EVENT_ID_SIZE && !memcmp(own->data, id, EVENT_ID_SIZE)
		    && !strcmp(input->author, s->member))
			return input->event;
	}
	return NULL;
}

/* --- the questions --- */

/* A device that will not come cites its shipment, or has the donor of its announcement. Returns the
 * kind of that event. */
static const struct kind *give_up(struct form *s, const struct action_type *k)
{
	const char *type = word_of(&trac__donor_type__descriptor, (int)s->known.place.donor_type,
				   false);
	struct fault ignored; /* An incomplete event is refused later. */
	s->has_no_questions = true;
	fields_set(&s->given, k->field, k->word, &ignored);
	if (*s->known.place.shipment)
		return kind_by_tag(TRAC__EVENT__BODY_TRANSFER_RECEIVED);
	fields_set(&s->given, "origin", "external", &ignored);
	if (type)
		fields_set(&s->given, "donor_type", type, &ignored);
	if (s->known.status.type)
		fields_set(&s->given, "device_type",
			   word_of(&trac__device_type__descriptor, (int)s->known.status.type,
				   false),
			   &ignored);
	if (*s->known.place.donor)
		fields_set(&s->given, "donor", s->known.place.donor, &ignored);
	return action_kind(k);
}

bool action_choose(struct selection *a, struct form *s, const struct action_type *k)
{
	const struct kind *kind = action_kind(k);
	struct fault ignored;
	if (!form_is_ready(s) || !form_kind_fits(s, kind))
		return false;
	if (kind->tag == TRAC__EVENT__BODY_MEDIUM_RECEIVED && form_may_be_disk(s, kind))
		form_set_disk(s, "");
	s->may_be_disk = form_may_be_disk(s, kind);
	if (k->id == ACTION_HANDED_BACK && fields_set(&s->given, k->field, k->word, &ignored) == 0)
		form_fill_hand_back(s, &s->given);
	s->changes_disk |= k->id == ACTION_DISK_CHANGED;
	s->finds_disk = k->id == ACTION_DISK_FOUND;
	if (k->id == ACTION_RESET)
		fields_set(&s->given, k->field, k->word, &ignored);
	if (k->id == ACTION_NOT_COMING)
		kind = give_up(s, k);
	form_choose(s, kind, &a->notes);
	if (k->id == ACTION_ARRIVED && s->kind != kind)
		fields_set(&s->given, s->known.is_loose ? "donor_type" : "origin",
			   s->known.is_loose ? "refurbisher" : "network", &ignored);
	return form_is_ready(s);
}

bool selection_is_announced(const struct form *s, const char *field)
{
	return !strcmp(field, "donor") ? *s->known.place.donor
				       : !strcmp(field, "donor_type") && s->known.place.donor_type;
}

bool action_is_announced(const struct selection *a, const char *field)
{
	unsigned i = 0;
	while (i < a->count && selection_is_announced(&a->device[i], field))
		i++;
	return a->count > 1 && i == a->count;
}

void action_ask_for_all(const struct selection *a, struct form *s)
{
	if (a->count > 1 && !action_is_announced(a, "donor"))
		s->known.place.donor[0] = '\0';
	if (a->count > 1 && !action_is_announced(a, "donor_type"))
		s->known.place.donor_type = 0;
}

Trac__DeviceType selection_device_type(const struct form *s, const struct fields *answers)
{
	const char *word = s->known.status.type ? NULL : fields_value(answers, "device_type");
	const int is = word ? word_value(&trac__device_type__descriptor, word) : 0;
	return is > 0 ? (Trac__DeviceType)is : s->known.status.type;
}

struct activity_devices selection_count(const struct selection *a)
{
	struct activity_devices d = { a->count, .number = a->count == 1 ? a->device->typed : NULL };
	for (const struct form *s = a->device; s < a->device + a->count; s++)
		d.of_type[s->known.is_loose
				  ? ACTIVITY_LOOSE_DISK
				  : selection_device_type(s, &s->event) % ACTIVITY_DEVICE_TYPES]++;
	return d;
}
