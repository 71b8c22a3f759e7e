/* The current event of the dialogue: its questions in order, defaults, answers and its end. */
#include "cli/actions/talk_event.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/actions/hand_back.h"
#include "cli/actions/household.h"
#include "cli/actions/talk_say.h"
#include "cli/device/known.h"
#include "cli/output/text.h"
#include "proto/device/fold.h"
#include "proto/device/here.h"
#include "proto/event/reflect.h"
#include "proto/event/value.h"
#include "proto/wire/hashtable.h"

void talk_fields_cut(struct fields *l, unsigned count)
{
	while (l->count > count)
		fields_drop_at(l, l->count - 1);
}

bool talk_fields_copy(struct fields *to, const struct fields *from)
{
	struct fault ignored;
	for (unsigned i = 0; i < from->count; i++) {
		if (fields_add(to, from->at[i].name, from->at[i].value, &ignored) < 0)
			return false;
	}
	return true;
}

/* --- what is remembered from one device to the next --- */

/* Answers, names and what came after what are kept by the event that they came with, so that they
 * go with an event that is taken back. */
void talk_remember(struct talk *s, const char *name, const char *value)
{
	struct fault ignored;                  /* on failure there is just no default */
	fields_set(&s->habit[s->pending_count], name, value, &ignored);
}

const char *talk_recall(const struct talk *s, const char *name)
{
	const char *value = NULL;
	for (unsigned i = s->pending_count + 1; i-- > 0 && !value;)
		value = fields_value(&s->habit[i], name);
	return value ? value : fields_value(&s->last, name);
}

void talk_habit_keep(struct talk *s, unsigned count)
{
	const unsigned rest = TALK_PENDING_MAX + 1 - count;
	struct fault ignored;
	for (unsigned i = 0; i < count; i++) {
		const struct fields *l = &s->habit[i];
		for (unsigned k = 0; k < l->count; k++)
			fields_set(&s->last, l->at[k].name, l->at[k].value, &ignored);
		fields_clear(&s->habit[i]);
	}
	memmove(s->habit, s->habit + count, rest * sizeof *s->habit);
	memset(s->habit + rest, 0, count * sizeof *s->habit);
}

void talk_habit_drop(struct talk *s)
{
	struct fields *l = &s->habit[s->pending_count];
	fields_clear(l);
	l[0] = l[1];                           /* of the current event */
	l[1] = (struct fields){ 0 };
	const char *kind = talk_recall(s, "kind");
	s->last_kind = kind ? kind_by_name(kind) : NULL;
}

/* --- what is asked, and proposed --- */

bool talk_is_by_person(const struct talk *s)
{
	return s->is_typed || s->is_form;
}

/* The known disk that the event is about, or else the only one; NULL: none. */
static const struct talk_disk *disk_meant(const struct talk *s)
{
	const char *serial = fields_value(&s->event, "medium.serial");
	struct talk_known *k = (struct talk_known *)&s->known;
	return serial ? talk_disk_named(k, serial) : k->disks == 1 ? k->disk : NULL;
}

/* Whether the question makes sense for this device: its sticker, or when it came, which programs
 * are not asked. Only they are asked which private person gave it. */
static bool may_ask(const struct talk *s, const struct talk_step *step)
{
	const enum life_state state = s->known.state;
	const bool by_person = talk_is_by_person(s);
	const char *type = fields_value(&s->event, "donor_type");
	/* a private person is a kind of donor, never a name: the whole network would read it */
	if (!strcmp(step->field, "donor"))
		return !by_person || !type || word_value(&trac__donor_type__descriptor, type)
					      != TRAC__DONOR_TYPE__INDIVIDUAL;
	if (!strcmp(step->field, "to_owner"))
		return talk_asks_hand_back(s);
	if (is_hand_back(&s->given) || is_hand_back(&s->event))
		return strcmp(step->field, "price_cents") && !fields_value(&s->given, step->field);
	if (!strcmp(step->field, "part") && !strcmp(step->of, "upgraded"))
		return by_person;
	if (!strcmp(step->field, "lot"))
		return by_person && s->is_many && !fields_value(s->always, "lot");
	if (!strcmp(step->field, "asset_tag"))
		return by_person && !s->known.is_tagged && !fields_value(&s->event, "scope");
	/* a wipe is noted late when it has left: whether it came before matters to the donor */
	if (!strcmp(step->field, "date") && !strcmp(step->of, "data_erased"))
		return by_person && (state == STATE_IN_TRANSFER || state == STATE_DISTRIBUTED
				     || state == STATE_WEEE || state == STATE_LOST);
	if (!strcmp(step->field, "date"))
		return by_person && !strcmp(s->known.early_by, s->member);
	return true;
}

static void last_name(const struct talk *s, const char *field, char out[128])
{
	/* Phones are not wiped with the tool and the technique of the computer before them. */
	const bool is_apart = (!strcmp(field, "tool") || !strcmp(field, "technique"))
		&& (s->known.type == TRAC__DEVICE_TYPE__SMARTPHONE
		    || s->known.type == TRAC__DEVICE_TYPE__TABLET);
	snprintf(out, 128, "%s.%s%s", s->kind->name, is_apart ? "mobile_" : "", field);
}

/* Whether a person is asked what kind of disk was wiped. */
static bool is_wiped_type(const struct talk *s, const char *field)
{
	return talk_is_by_person(s) && talk_is_wipe(s->kind) && !strcmp(field, "medium.type");
}

bool talk_is_single(const char *field)
{
	return !strcmp(field, "medium.serial") || !strcmp(field, "asset_tag")
	       || !strcmp(field, "date") || !strcmp(field, "to_owner");
}

const char *talk_last(const struct talk *s, const struct talk_step *step)
{
	char name[128];
	last_name(s, step->field, name);
	/* A false "wiped" is the worst that can be said: a person says so for each disk. Without a
	 * serial, the type alone says which one: an inventory that comes later credits the wipe to
	 * such a disk. */
	const bool is_witnessed = is_wiped_type(s, step->field)
		? !s->known.is_loose && !fields_value(&s->event, "medium.serial")
		: talk_is_wipe(s->kind) && (!strcmp(step->field, "result")
					    || !strcmp(step->field, "verification"));
	return is_witnessed || talk_is_single(step->field) ? NULL : talk_recall(s, name);
}

const char *talk_default(const struct talk *s, const struct talk_step *step)
{
	const char *word = NULL;
	const struct talk_disk *disk = disk_meant(s);
	if (!strcmp(step->field, "medium.serial"))        /* a new disk is none of those in it */
		return s->known.disks == 1 && s->kind->tag != TRAC__EVENT__BODY_UPGRADED
		       ? s->known.disk[0].serial : NULL;
	if (!strcmp(step->field, "date"))
		return strcmp(step->of, "data_erased") ? s->known.early_day : NULL;
	if (!strcmp(step->field, "donor") && *s->known.donor)
		return s->known.donor;
	if (!strcmp(step->field, "donor_type") && s->known.donor_type)
		return word_of(&trac__donor_type__descriptor, (int)s->known.donor_type, false);
	if (!strcmp(step->field, "shipment"))
		return *s->known.shipment ? s->known.shipment : NULL;
	if (!strcmp(step->field, "origin") && talk_is_elsewhere(s))
		return "network";
	if (!strcmp(step->field, "operation") && s->known.broken)
		word = word_of(&trac__function__descriptor, __builtin_ctz(s->known.broken), false);
	if (!strcmp(step->field, "medium.type") && disk)
		word = word_of(&trac__medium_type__descriptor, disk->type, false);
	if (!strcmp(step->field, "device_type"))
		word = word_of(&trac__device_type__descriptor, s->known.type, false);
	if (word)
		return word;
	if (talk_is_by_person(s) && step->is_spoken)
		return NULL;
	if (is_wiped_type(s, step->field) && (s->is_typed || !s->known.is_loose))
		return s->is_typed ? NULL : "other";       /* a page says "unknown type" */
	word = talk_last(s, step);
	if (word && *word)
		return word;
	if (talk_is_by_person(s) && step->is_chosen)
		return NULL;
	if (!strcmp(step->field, "tool") && step->value)
		return _(step->value);
	if (!s->known.is_loose || strcmp(step->field, "medium.type") != 0)
		return step->value;
	/* nothing is known of a disk by itself; what comes in a box is told by what wipes it */
	return s->is_form && s->kind->tag == TRAC__EVENT__BODY_MEDIUM_RECEIVED ? "other" : NULL;
}

/* --- answers --- */

/* The functions that fail. From them follow the fields of a test: grid, version and count, and the
 * result of each function. */
static int take_test(struct talk *s, const char *name, const char *line, bool skip,
		     struct fault *f)
{
	const ProtobufCEnumDescriptor *e = &trac__function__descriptor;
	char failed[TALK_LINE_MAX + 1], results[1024] = "", count[12];
	const char *word, *in;
	bool is_bad[64] = { false };
	unsigned n = 0;
	if (!*line && !skip && s->is_typed)
		return fault_set(f, FAULT_INPUT, "type the numbers of the functions that do not "
						 "work, or 0 if everything works");
	if (!*line && !skip && s->known.broken)
		return fault_set(f, FAULT_INPUT, "the device was found broken and has not been "
						 "repaired. Enter what does not work, or - if "
						 "everything works");
	if (skip || !strcmp(line, "0"))
		line = "";
	if (talk_read_words(s, "results", e, line, failed, sizeof failed, f) < 0)
		return -1;
	talk_remember(s, name, failed);
	for (char *at = failed, *one; (one = strsep(&at, ",")) != NULL;)
		is_bad[*one ? word_value(e, one) & 63 : 0] = true;
	for (int v = 1; v < 64 && (word = word_of(e, v, false)); v++) {
		const size_t used = strlen(results);
		bool is_tested = is_bad[v];
		for (unsigned i = 0; (in = talk_grid_at(s->known.type, i)); i++)
			is_tested |= !strcmp(in, word);
		if (is_tested)
			snprintf(results + used, sizeof results - used, "%s%s:%s", n++ ? "," : "", word,
				 is_bad[v] ? "failure" : "success");
	}
	snprintf(count, sizeof count, "%u", n);
	if (!n)
		return fault_set(f, FAULT_INPUT, "the type of this device is unknown. First record "
						 "the event \"identified\", which sets the type");
	const bool is_whole = fields_add(&s->event, "grid", "standard", f) == 0
			      && fields_add(&s->event, "grid_version", "1", f) == 0
			      && fields_add(&s->event, "functions_expected", count, f) == 0
			      && fields_add(&s->event, "results", results, f) == 0;
	return is_whole ? 0 : -1;
}

/* Says how to answer, when Enter is no answer. */
static int refuse_empty(const struct talk *s, const struct talk_step *step, struct fault *f)
{
	const ProtobufCFieldDescriptor *d = talk_field(s->kind, step->field);
	const char *last = talk_last(s, step);
	struct buffer text;
	if (talk_needs_disk(s, step->field))
		return talk_refuse_disk(s, f);
	if (strstr(step->field, "_cents"))
		return fault_set(f, FAULT_INPUT, "type a price, such as 80");
	if (d && d->type != PROTOBUF_C_TYPE_ENUM)
		return fault_set(f, FAULT_INPUT, "type an answer: this question has no default");
	/* on a page, = repeats a whole event */
	if (s->is_form || !last || !*last || !d)
		return fault_set(f, FAULT_INPUT, "an answer is needed here");
	buffer_init(&text, TALK_LINE_MAX);
	talk_say_value(d, last, s->french, &text);
	fault_set(f, FAULT_INPUT, _("an answer is needed here. Type a number or a word from the "
				    "list, or = to repeat your previous answer (%s)"),
				  text_end(&text));
	buffer_clear(&text);
	return -1;
}

int talk_take(struct talk *s, const struct talk_step *step, const char *line, bool skip,
	      struct fault *f)
{
	char value[TALK_LINE_MAX + 1], name[128];
	const char *by = talk_default(s, step), *last = talk_last(s, step);
	last_name(s, step->field, name);
	/* also when it was left out, or all worked */
	if (talk_command(line) == COMMAND_SAME) {
		skip = talk_needs_disk(s, step->field) || (last && !*last && !s->known.broken);
		line = last ? last : "";
	}
	if (!strcmp(step->field, "failed"))
		return take_test(s, name, line, skip, f);
	if (skip || (!*line && !by)) {
		if (!step->optional || talk_needs_disk(s, step->field))
			return refuse_empty(s, step, f);
		talk_remember(s, name, "");
		return 0;
	}
	if (!*line)
		snprintf(value, sizeof value, "%s", by);
	else if (talk_read(s, step->field, line, value, f) < 0)
		return -1;
	if (talk_check(&s->event, step->field, value, f) < 0
	    || talk_check_serial(&s->known, step->field, value, f) < 0
	    || fields_add(&s->event, step->field, value, f) < 0)
		return -1;
	/* the type of a known disk is asked only of programs, whose lines answer as ever */
	const struct talk_disk *d = s->is_typed && talk_asks_disk(s, step->field)
		? disk_meant(s) : NULL;
	const char *type = d ? word_of(&trac__medium_type__descriptor, d->type, false) : NULL;
	if (type && fields_add(&s->event, "medium.type", type, f) < 0)
		return -1;
	if (!strcmp(step->field, "donor_type") && last && strcmp(last, value) != 0)
		talk_remember(s, "received.donor", "");         /* it is another one */
	talk_remember(s, name, value);
	return 0;
}

/* --- the end of an event --- */

/* Whether the same event was made within TALK_REPEAT_MS; if not, remembers it. */
static bool is_repeated(struct talk *s, int64_t now_ms)
{
	const unsigned room = sizeof s->recent / sizeof *s->recent;
	uint64_t hash = 0;
	for (unsigned i = 0; i < s->event.count; i++) {
		const struct field *at = &s->event.at[i];
		if (strcmp(at->name, "id") != 0 && strcmp(at->name, "date") != 0)
			hash = 31 * (31 * hash + hash_text(at->name)) + hash_text(at->value);
	}
	for (unsigned i = 0; i < room; i++) {
		if (s->recent[i].hash == hash && now_ms - s->recent[i].ms < TALK_REPEAT_MS)
			return true;
	}
	s->recent[s->recent_at].hash = hash;
	s->recent[s->recent_at++ % room].ms = now_ms;
	s->recent_at %= room;
	return false;
}

/* Adds the date, the commune and the id to s->event. What arrives now came before the work of today
 * that is known already. */
static int stamp(struct talk *s, const struct talk_now *now, struct fault *f)
{
	const struct view *v = s->known.life ? &s->known.life->view : NULL;
	const struct part_life *disk = v && s->known.is_loose ? parts_find(&v->parts, s->typed)
		: NULL;
	const bool arrives = s->kind->tag == TRAC__EVENT__BODY_MEDIUM_RECEIVED
			     || state_step(s->kind)->custody == CUSTODY_TAKE;
	const struct life *l = v ? life_meant(&v->lives, s->typed) : NULL;
	const int64_t first = !arrives ? 0
		: disk ? part_worked_ms(disk, s->member, now->ms, now->zone_minutes)
		: l ? life_worked_ms(l, s->member, now->ms, now->zone_minutes) : 0;
	char id[2 * EVENT_ID_SIZE + 1], date[30];
	uint8_t raw[EVENT_ID_SIZE];
	memcpy(raw, now->id, EVENT_ID_SIZE);
	household_id(&s->event, raw);
	hex_write(id, raw, EVENT_ID_SIZE);
	civil_format(first ? first - 1000 : now->ms, now->zone_minutes, date);
	if (!fields_value(&s->event, "date") && fields_add(&s->event, "date", date, f) < 0)
		return -1;
	if (*s->commune && !fields_value(&s->event, "commune")
	    && fields_add(&s->event, "commune", s->commune, f) < 0)
		return -1;
	return fields_add(&s->event, "id", id, f);
}

void talk_finished(struct talk *s, const struct fields *event, struct buffer *out)
{
	if (!s->known.is_loose) {
		talk_learn(s, event);
		if (s->known.last_tag == TRAC__EVENT__BODY_DATA_ERASED)
			talk_say_doubt(s, out);        /* while the disk is still at hand */
		/* what follows for that device, when the order of work says so */
		if (talk_kind_after(STATE_UNKNOWN, s->known.last_tag) != talk_kind_at(0))
			talk_say_next(s, talk_kind_next(s), out);
	}
	snprintf(s->at_hand, sizeof s->at_hand, "%s", s->typed);
	talk_drop_device(s);
}

void talk_finish(struct talk *s, const struct talk_now *now, struct buffer *out)
{
	struct defaults d = { .commune = s->commune, .now_ms = now->ms };
	struct fields *l = &s->event;
	const char *donor = fields_value(l, "donor");
	struct buffer tried;
	struct fault f;
	int rc = 0;
	/* an inventory number counts only with the donor who gave it */
	if (talk_is_by_person(s) && donor && fields_value(l, "asset_tag") && !fields_value(l, "scope"))
		rc = fields_add(l, "scope", donor, &f);
	buffer_init(&tried, ENTRY_SIZE_MAX + 1024);
	memcpy(d.id, now->id, sizeof d.id);
	if (rc == 0)
		rc = fields_event(l, &d, &tried, d.id, &f);
	buffer_clear(&tried);
	if (rc == 0 && !s->is_typed && is_repeated(s, now->ms)) {      /* a person is asked */
		talk_say_line(out, _("The same event was entered a moment ago, so it is not "
				     "recorded twice."));
		snprintf(s->at_hand, sizeof s->at_hand, "%s", s->typed);
		talk_drop_device(s);
		return;
	}
	if (rc < 0 || stamp(s, now, &f) < 0) {
		talk_say_fault(&f, out);
		s->want = WANT_MORE;
		return;
	}
	s->last_kind = s->kind;
	talk_remember(s, "kind", s->kind->name);
	if (!s->known.is_loose)
		talk_kind_remember(s);
	else
		talk_remember(s, "disk", "yes");
	s->pending[s->pending_count++] = *l;
	*l = (struct fields){ 0 };
	if (s->is_typed) {
		s->want = WANT_RECORD;
		return;
	}
	const struct fields *event = &s->pending[s->pending_count - 1];
	write_format(out, "%s ", _("Pending:"));
	talk_say_event(event, s->french, out);
	write_format(out, "\n");
	talk_finished(s, event, out);
}

/* --- the sequence of questions --- */

/* Discards the answers about the current event. */
void talk_drop_event(struct talk *s)
{
	fields_clear(&s->event);
	s->answers = s->step = 0;
	s->repeats = false;
}

void talk_drop_device(struct talk *s)
{
	talk_drop_event(s);
	talk_known_clear(&s->known);
	fields_clear(&s->given);
	s->warned = 0;
	s->want = WANT_DEVICE;
}

void talk_kind_propose(struct talk *s)
{
	s->kind = talk_kind_next(s);
	s->want = s->known.is_loose ? WANT_DISK : WANT_KIND;
	talk_ask_thing(s, NULL);
}

void talk_advance(struct talk *s, const struct talk_now *now, struct buffer *out)
{
	struct talk_step step;
	if (is_hand_back(&s->event)) {
		talk_fill_hand_back(s, &s->event);
	} else if (fields_value(&s->event, "to_owner") && talk_kind_warn(s, out)) {
		talk_drop_event(s);
		return;
	}
	for (; talk_step_of(s->kind->name, s->step, &step); s->step++) {
		const bool tested = !strcmp(step.field, "failed") && fields_value(&s->event, "results");
		if (talk_step_applies(&step, &s->event) && may_ask(s, &step) && !tested
		    && !fields_value(&s->event, step.field)) {
			s->want = WANT_FIELD;
			return;
		}
	}
	talk_finish(s, now, out);
}

/* Sets s->kind. false: it does not fit the device, or what is known of it speaks against it; the
 * reason was said and another kind is proposed. In the second case the same may be chosen again. A
 * transfer that nobody sent is a reception from the network, and what is unknown is identified
 * before its test. */
static bool allow_kind(struct talk *s, const struct kind *k, struct buffer *out)
{
	const bool is_unsent = k->tag == TRAC__EVENT__BODY_TRANSFER_RECEIVED && !*s->known.shipment;
	s->kind = k;
	if (is_unsent && talk_is_elsewhere(s)) {
		talk_say_line(out, _("The sending workshop recorded no shipment, so the device is "
				     "recorded as \"received\" from another workshop, and not as a "
				     "transfer."));
		s->kind = kind_by_tag(TRAC__EVENT__BODY_RECEIVED);
	} else if (is_unsent) {
		talk_say_line(out, _("No shipment of this device to this workshop is known. If it "
				     "did come from another workshop, choose \"received\", then "
				     "\"other workshop\"."));
		s->kind = talk_kind_at(0);
		s->want = WANT_KIND;
		return false;
	} else if (talk_lacks_type(s, k)) {
		talk_say_line(out, _("The test depends on the type of device, which is not "
				     "recorded yet. First answer the next questions, which "
				     "describe the device."));
		s->kind = kind_by_tag(TRAC__EVENT__BODY_IDENTIFIED);
	}
	return !talk_kind_warn(s, out);
}

void talk_kind_begin(struct talk *s, const struct kind *k, const struct talk_now *now,
		     struct buffer *out)
{
	struct fields *l = &s->event;
	struct fault f;
	talk_drop_event(s);
	if (talk_ask_thing(s, k) || !allow_kind(s, k, out))
		return;
	bool is_whole = fields_add(l, "kind", s->kind->name, &f) == 0
			&& talk_fields_copy(l, &s->known.ident) && talk_fields_copy(l, &s->given);
	/* what this session says of each device, unless it was given for this one */
	for (unsigned i = 0; i < s->always->count; i++) {
		const struct field *at = &s->always->at[i];
		if (!fields_value(&s->given, at->name))
			is_whole &= fields_add(l, at->name, at->value, &f) == 0;
	}
	/* what the choice of that kind says of its way here */
	if (k->tag == TRAC__EVENT__BODY_TRANSFER_RECEIVED)
		is_whole &= (s->kind == k ? fields_add(l, "shipment", s->known.shipment, &f)
			     : fields_add(l, "origin", "network", &f)) == 0;
	if (is_whole) {
		talk_advance(s, now, out);
	} else {
		talk_say_line(out, _("Not enough memory. Record the pending events first."));
		talk_drop_device(s);
	}
}

void talk_repeat(struct talk *s, const struct talk_now *now, struct buffer *out)
{
	char name[128];
	struct talk_step step;
	struct fault f;
	while (s->want == WANT_FIELD && talk_step_of(s->kind->name, s->step, &step)
	       && !talk_needs_disk(s, step.field)) {
		const unsigned before = s->event.count;
		const bool tests = !strcmp(step.field, "failed");   /* nobody says that all works */
		/* no two devices have the same disk or sticker: who named one before is asked */
		last_name(s, step.field, name);
		const char *own = talk_is_single(step.field) ? talk_recall(s, name) : NULL;
		if (s->is_typed && (!strcmp(step.field, "date") || (own && *own)))
			return;
		/* what the device before had for an answer */
		const char *last = talk_last(s, &step), *line = talk_default(s, &step);
		const bool was_left_out = last && !*last && line == step.value;
		if (!line || was_left_out || tests)
			line = last ? last : "";
		if (talk_take(s, &step, line, !*line && !(tests && s->known.broken), &f) < 0) {
			talk_fields_cut(&s->event, before);
			return;      /* the stored answer is refused, so ask the question */
		}
		s->answer[s->answers++] = (struct talk_answer){ s->step++, before };
		talk_advance(s, now, out);
	}
}

void talk_kind_same(struct talk *s, const struct talk_now *now, struct buffer *out)
{
	const struct kind *k = s->last_kind;
	if (!k) {
		talk_say_line(out, _("There is no previous answer to repeat."));
		return;
	}
	const bool is_later = talk_lacks_type(s, k);
	talk_kind_begin(s, k, now, out);
	if (is_later)
		return;
	s->repeats = s->is_typed && s->want == WANT_FIELD;
	talk_repeat(s, now, out);
}

/* --- all questions at once --- */

bool talk_form_is_open(const struct talk *s)
{
	return s->want == WANT_OWNER || s->want == WANT_KIND;
}

void talk_form_open(struct talk *s, const struct kind *k, struct buffer *out)
{
	const enum talk_want want = s->want;
	s->warned = k->tag;                    /* act_against() says what speaks against it */
	if (s->want == WANT_THING || talk_ask_thing(s, k)) {
		s->after_thing = want;
		return;
	}
	allow_kind(s, k, out);
	s->want = s->known.is_loose ? WANT_KIND : want;
}

/* Joins the answers to a question that takes several. false: there is none. */
static bool answer_of(const struct fields *answers, const char *field, char out[TALK_LINE_MAX + 1])
{
	bool found = false;
	size_t used = 0;
	out[0] = '\0';
	for (unsigned i = 0; i < answers->count; i++) {
		const char *value = answers->at[i].value;
		if (strcmp(answers->at[i].name, field))
			continue;
		found = true;
		if (*value && used + strlen(value) + 2 < TALK_LINE_MAX)
			used += (size_t)snprintf(out + used, TALK_LINE_MAX + 1 - used, "%s%s",
						 used ? "," : "", value);
	}
	return found;
}

/* Neither what did not work in one device nor its maker is proposed for the next. */
static const char *proposed(const struct talk *s, const struct talk_step *step)
{
	return step->of && strcmp(step->field, "failed") ? talk_default(s, step) : NULL;
}

/* The maker of a new serial, or the owner of an inventory number, is no field of the event. */
static struct talk_step owner_step(const struct talk *s)
{
	return (struct talk_step){ .field = s->owner, .ask = talk_owner_ask(s), .optional = true };
}

unsigned talk_form(const struct talk *s, const struct fields *answers,
		   struct talk_question out[TALK_QUESTIONS_MAX])
{
	struct fields known = { 0 };
	struct fault ignored;
	unsigned n = 0;
	if (s->want == WANT_OWNER)
		out[n++].step = owner_step(s);
	for (unsigned i = 0; n < TALK_QUESTIONS_MAX
	     && talk_step_of(s->kind->name, i, &out[n].step); i++)
		n += may_ask(s, &out[n].step) && !fields_value(&s->known.ident, out[n].step.field);
	for (struct talk_question *q = out; q < out + n; q++) {
		const char *by = proposed(s, &q->step);
		if (!answer_of(answers, q->step.field, q->value))
			snprintf(q->value, sizeof q->value, "%s", by ? by : "");
		q->is_asked = talk_step_applies(&q->step, &known);
		if (q->is_asked && *q->value)
			fields_add(&known, q->step.field, q->value, &ignored);
	}
	fields_clear(&known);
	return n;
}

/* Says which question it is about: others stand around it. */
static void say_refused(const struct talk_step *step, const struct fault *f, struct buffer *out)
{
	write_format(out, "%s ", _(step->ask));
	talk_say_fault(f, out);
}

bool talk_form_take(struct talk *s, const struct fields *answers, const struct talk_now *now,
		    struct buffer *out)
{
	const enum talk_want want = s->want;
	const unsigned idents = s->known.ident.count;
	const struct kind *k = s->kind;
	char line[TALK_LINE_MAX + 1];
	struct talk_step step;
	struct fault f;
	if (want == WANT_OWNER) {
		const bool given = answer_of(answers, s->owner, line);
		step = owner_step(s);
		if (talk_owner(s, line, given && !*line, &f) < 0) {
			say_refused(&step, &f, out);
			return false;
		}
	}
	talk_kind_begin(s, k, now, out);
	while (s->want == WANT_FIELD && talk_step_of(k->name, s->step, &step)) {
		const char *by = proposed(s, &step);
		const bool given = answer_of(answers, step.field, line);
		/* it needs no reading */
		const bool is_proposed = given && by && !strcmp(line, by);
		if (talk_take(s, &step, is_proposed ? "" : line, given && !*line, &f) < 0) {
			say_refused(&step, &f, out);
			break;
		}
		s->step++;
		talk_advance(s, now, out);
	}
	if (s->want == WANT_DEVICE)
		return true;
	if (s->want == WANT_THING) {           /* which is asked first */
		s->after_thing = want;
		return false;
	}
	talk_drop_event(s);                    /* the form stays open */
	talk_fields_cut(&s->known.ident, idents);
	s->want = want;
	return false;
}
