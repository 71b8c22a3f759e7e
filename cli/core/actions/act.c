/* Looks up the devices of an act, records it, and says it. */
#include "cli/core/actions/act.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/act_request.h"
#include "cli/core/actions/act_share.h"
#include "cli/core/actions/edit.h"
#include "cli/core/actions/form.h"
#include "cli/core/actions/form_say.h"
#include "cli/core/actions/history.h"
#include "cli/core/actions/partly_undone.h"
#include "cli/core/home/home.h"
#include "cli/core/inventory/inventory.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/fields.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/wording/name.h"
#include "cli/core/wording/sentences.h"
#include "proto/base/hashtable.h"
#include "proto/device/device.h"
#include "proto/event/commune.h"
#include "proto/event/value.h"
#include "proto/history/history.h"

/* --- what is known of a device --- */

static void say_reach(const struct view *v, struct buffer *out)
{
	const size_t before = out->used;
	write_format(out, "  ");
	reach_write(&v->reach, out);
	if (out->used > before + 2)
		write_format(out, "\n");
	else
		out->used = before;
}

/* What it is, where it is and whether data are on it, as trac show says it. */
static void say_life(const struct brief *b, unsigned at, struct buffer *out)
{
	const struct life *l = &b->view->lives.life[at];
	const struct life_line *line = life_find_last(l, ANY_CYCLE, ANY_KIND);
	char when[TIME_TEXT];
	for (unsigned i = 0; i < b->view->parts.alarm_count; i++) {
		const struct alarm *a = &b->view->parts.alarm[i];
		if (a->device == (int)at && !a->healed)
			write_format(out, _("  ALARM: %s %s\n"), alarm_label(a->kind, b->french),
				     safe(a->medium.value));
	}
	write_format(out, "  ");
	brief_title(b, l, out);
	write_format(out, "\n");
	say_reach(b->view, out);
	write_format(out, "  ");
	brief_place(b, l, out);
	write_format(out, _("; data: %s\n"), life_data_label(l, b->french));
	if (!line)
		return;
	const struct life_input *last = line->input;
	write_format(out, _("  last: %s, %s, "), brief_day(b, last, when),
		     member_title(b->view, last->author));
	brief_event(b, last, out);
	write_format(out, "\n");
}

/* Finds who worked on the device on an earlier day, and has not received it: a log of wipes was
 * imported before its reception is entered. */
static void find_early(const struct brief *b, const struct life *l, struct form_known *known)
{
	char today[TIME_TEXT], day[TIME_TEXT];
	const struct life_input *at = life_work_before_arrival(l);
	if (!at)
		return;
	date_text(clock_now_ms(), event_zone(at->event), b->french, today);
	if (!strcmp(brief_day(b, at, day), today))
		return;
	snprintf(known->early_by, sizeof known->early_by, "%s", at->author);
	snprintf(known->early_day, sizeof known->early_day, "%s", day);
	known->early_tag = at->event->body_case;
}

static int take_life(const struct brief *b, unsigned at, struct form_known *known, struct fault *f)
{
	const struct life *l = &b->view->lives.life[at];
	form_known_read(known, &b->view->lives, &b->view->parts, l);
	find_early(b, l, known);
	return life_fields(l, &known->ident, f);
}

/* Anything recorded of it since, or taken back, makes another number (FNV-1a). */
static uint32_t mark_of(const struct life_line *line, unsigned count, uint32_t mark)
{
	for (unsigned i = 0; i < count; i++) {
		mark = (mark ^ (uint32_t)line[i].input->index) * UINT32_C(16777619);
		mark = (mark ^ line_counts(&line[i])) * UINT32_C(16777619);
	}
	return mark;
}

/* Says what is known of a disk, "DISK WX12A3456789, hard disk: erased on 2026-03-13", and which
 * device has the part. */
static void say_part(const struct brief *b, const struct part_life *p, struct buffer *out)
{
	const struct stay *last = p->stay_count ? &p->stay[p->stay_count - 1] : NULL;
	const char *type = word_label(&trac__medium_type__descriptor, p->medium_type, b->french);
	if (last && p->component == TRAC__COMPONENT__DISK) {
		write_format(out, "  ");
		write_format(out, _("DISK %s"), safe(p->said));
		write_format(out, "%s%s%s", type ? ", " : "", type ? type : "", _(": "));
		brief_data(b, p, last, out);
		write_format(out, "\n");
	}
	if (last && !last->to && last->device >= 0)
		say_life(b, (unsigned)last->device, out);
}

/* Learns of a disk that is in no device. */
static int take_loose(const struct part_life *p, struct form_known *known, struct fault *f)
{
	const bool by_name = p->ident.kind == TRAC__IDENTIFIER_KIND__WWN;
	const char *type = word_of(&trac__medium_type__descriptor, p->medium_type, false);
	if (p->component != TRAC__COMPONENT__DISK || !p->stay_count
	    || p->stay[p->stay_count - 1].device >= 0)
		return 0;
	known->is_loose = true;
	known->status.data = p->stay[p->stay_count - 1].data;
	snprintf(known->disk_holder, sizeof known->disk_holder, "%s",
		 p->stay[p->stay_count - 1].holder);
	if (type && fields_add(&known->ident, "medium.type", type, f) < 0)
		return -1;
	return fields_add(&known->ident, by_name ? "medium.wwn" : "medium.serial", p->said, f);
}

/* Finds out what a dialogue needs to know about a device, from what tracd answered. */
static int tell_known(const struct query *k, const char *typed, bool french,
		      struct form_known *known, struct fault *f)
{
	const struct brief b = { .view = &k->view, .french = french };
	const struct lives *lives = &k->view.lives;
	const struct registry *r = k->view.bundle.registry;
	struct buffer text;
	int rc = 0;
	*known = (struct form_known){ 0 };
	/* where it can be sent: workshops and hubs, unless they have left the network */
	for (unsigned i = 0; r && rc == 0 && i < registry_count(r); i++) {
		const struct member *m = registry_member(r, i);
		const char *title = *m->title ? m->title : m->name;
		if (m->role != TRAC__ROLE__AUTHORITY && m->revoked_from == REVOKED_NEVER)
			rc = fields_add(&known->workshops, m->name, title, f);
	}
	buffer_init(&text, sizeof known->summary - 1);
	for (unsigned i = 0; i < lives->count && rc == 0; i++) {
		if (!life_is_meant(&lives->life[i], typed))
			continue;
		say_life(&b, i, &text);
		known->mark = mark_of(lives->life[i].line, lives->life[i].line_count, known->mark);
		/* A device whose events were all retracted has freed its identifiers. */
		if (!life_is_void(&lives->life[i]) && known->candidates++ == 0)
			rc = take_life(&b, i, known, f);
	}
	const struct part_life *part = known->candidates ? NULL : parts_find(&k->view.parts, typed);
	known->is_part = part != NULL;
	if (part)
		say_part(&b, part, &text);
	else if (!known->candidates)
		say_reach(&k->view, &text);   /* what is new here may be known elsewhere */
	if (part && rc == 0) {
		rc = take_loose(part, known, f);
		known->mark = part->stay_count + 1024 * part->wipe_count
			      + mark_of(part->failure.at, part->failure.at != NULL, 0);
	}
	if (text.used)
		memcpy(known->summary, text.data, text.used);
	/* drop a last line that was cut */
	char *end = strrchr(known->summary, '\n');
	if (end)
		end[1] = '\0';
	buffer_clear(&text);
	if (rc < 0)
		form_known_clear(known);
	return rc;
}

int act_look(const char *home, const char *typed, bool french, struct form_known *known,
	     struct fault *f)
{
	struct query k;
	struct client c;
	struct fault ignored;
	*known = (struct form_known){ 0 };
	int rc = query_ask(&k, home, typed, TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE, f);
	if (rc < 0 && query_awaits_admission(&k, f)) {
		query_clear(&k);
		*f = (struct fault){ 0 };
		return 0;
	}
	if (rc == 0)
		rc = tell_known(&k, typed, french, known, f);
	if (rc == 0 && (known->life = malloc(sizeof k))) {
		*known->life = k;
		k = (struct query){ 0 };
	}
	query_clear(&k);
	const bool is_new = rc == 0 && !known->candidates && !known->is_part;
	if (is_new && client_open(&c, home, &ignored) == 0) {
		device_alike(&c, typed, known->alike);
		client_close(&c);
	}
	return rc;
}

/* So many identifiers are named. */
#define NAMED_MAX 5
/* Serials of makers are longer. A search may take seconds where millions are known, and no whole
 * serial shall wait for one. */
#define PART_MAX 6

void act_look_inside(const char *home, const char *typed, struct form_known *known)
{
	char query[TEXT_MAX + 1];
	struct search_inside s;
	struct buffer text;
	if (known->candidates || known->is_part || *known->alike)
		return;
	ident_query(typed, query);
	if (strlen(query) > PART_MAX)
		return;
	search_inside(home, query, &s);
	const size_t count = s.found.n_value;
	if (count == 1 && !s.found.more)
		snprintf(known->alike, sizeof known->alike, "%s", s.found.value[0]);
	buffer_init(&text, sizeof known->inside - 1);
	for (size_t i = 0; i < count && i < NAMED_MAX; i++)
		write_format(&text, "%s%s", i ? ", " : "", safe(s.found.value[i]));
	if (count > NAMED_MAX)
		write_format(&text, ", ...");
	snprintf(known->inside, sizeof known->inside, "%s", text_end(&text));
	buffer_clear(&text);
}

/* --- whose a number is --- */

bool act_names_device(const char *home, const char *value)
{
	struct client c;
	struct fault ignored;
	if (client_open(&c, home, &ignored) < 0)
		return false;
	const bool named = value_names_device(&c, value);
	client_close(&c);
	return named;
}

/* Whether the number is that of a device, or of a disk in another one, by what is recorded. */
static bool is_no_disk(const char *home, struct form *s, const char *disk, struct buffer *out)
{
	char other[TEXT_MAX + 1] = "";
	struct query k;
	struct fault ignored;
	if (!*disk || strlen(disk) > TEXT_MAX)
		return false;
	if (act_names_device(home, disk)) {
		write_format(out, _("%s is the serial of a device, not of its disk.\n"), safe(disk));
		return true;
	}
	/* a disk does move: who says the same once more means it */
	if (!strcmp(s->doubted, disk))
		return false;
	if (query_ask(&k, home, disk, TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE, &ignored) == 0) {
		const struct part_life *p = parts_find(&k.view.parts, disk);
		const struct stay *last = p && p->stay_count ? &p->stay[p->stay_count - 1] : NULL;
		const struct life *l = last && !last->to && last->device >= 0
			? &k.view.lives.life[last->device] : NULL;
		const int at = l && !life_is_meant(l, s->typed) ? life_ident(l) : -1;
		if (at >= 0)
			snprintf(other, sizeof other, "%s", l->ident[at].value);
	}
	query_clear(&k);
	if (!*other)
		return false;
	snprintf(s->doubted, sizeof s->doubted, "%s", disk);
	write_format(out, _("Disk %s is recorded in another device, %s. Check the disk's serial "
			    "number. If the disk was moved to this device, enter the number again "
			    "to confirm.\n"),
			  safe(disk), safe(other));
	return true;
}

/* Whether another device, which has come, bears this inventory number of the donor; NULL: of
 * anybody. */
static bool is_taken(const char *home, const struct form *s, const char *donor, const char *tag,
		     struct buffer *out)
{
	char value[TEXT_MAX + 1];
	Trac__Identifier i = TRAC__IDENTIFIER__INIT;
	struct ident wanted;
	struct query k;
	struct fault ignored;
	bool has = false;
	if (!*tag || strlen(tag) > TEXT_MAX)
		return false;
	i.has_kind = true;
	i.kind = TRAC__IDENTIFIER_KIND__ASSET_TAG;
	i.value = (char *)tag;
	i.scope = (char *)(donor ? donor : "");
	ident_normalise(&i, &wanted);
	ident_query(tag, value);
	const int rc = query_ask(&k, home, value, TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE, &ignored);
	for (unsigned at = 0; rc == 0 && at < k.view.lives.count; at++) {
		const struct life *l = &k.view.lives.life[at];
		const bool is_other = l->state != STATE_ANNOUNCED && !life_is_void(l)
				      && !life_is_meant(l, s->typed);
		for (unsigned n = 0; is_other && n < l->ident_count; n++)
			has |= ident_same(&l->ident[n], &wanted);
	}
	query_clear(&k);
	if (has)
		write_format(out, _("The number %s already belongs to another device. Check the "
				    "sticker.\n"),
				  safe(tag));
	return has;
}

bool act_mixes(const char *home, struct form *s, const struct fields *said, const char *disk,
	       const char *tag, struct buffer *out)
{
	const char *donor = fields_value(&s->event, "donor");
	if (disk && is_no_disk(home, s, disk, out))
		return true;
	return tag && is_taken(home, s, donor ? donor : fields_value(said, "donor"), tag, out);
}

/* --- which devices --- */

bool act_is_open(const struct form *s)
{
	return s->is_open && !s->may_be_disk;
}

struct form_now act_now(void)
{
	struct form_now now = { .ms = clock_now_ms() };
	now.zone_minutes = clock_zone(now.ms);
	random_event_id(now.ms, now.id);
	return now;
}

/* Among several devices, a new item is a disk if it looks like one. */
static void settle_thing(const struct act *a, struct form *s)
{
	const char *thing = a->by.thing;
	const bool is_settled = *thing || a->count > 1;
	const struct kind *k = strcmp(thing, "disk") ? NULL : kind_by_name("medium_received");
	if (is_settled && strcmp(thing, "device") != 0 && form_may_be_disk(s, k))
		form_set_disk(s, "");
	s->known.is_device = is_settled && !s->known.is_loose;
	s->may_be_disk = form_may_be_disk(s, NULL);
}

static void take_known(struct act *a, struct form *s, struct form_known *known)
{
	if (!form_take_known(s, known, &a->said) || s->known.is_loose)
		return;
	if (s->known.candidates) {
		form_say_broken(s, &a->said);
		form_say_doubt(s, &a->said);
	} else if (form_name_new(s, &a->said)) {
		settle_thing(a, s);
	}
}

/* A new number that looks like a known one may be misread. */
static int find_alike(struct act *a, struct fault *f)
{
	struct alike_asked *asked = calloc(ALIKE_ASKED_MAX, sizeof *asked);
	struct form *of[ALIKE_ASKED_MAX];
	struct client c;
	unsigned n = 0;
	int rc = !asked ? fault_set(f, FAULT_IO, "no memory") : client_open(&c, a->by.home, f);
	const bool is_open = asked && rc == 0;
	for (unsigned i = 0; rc == 0 && i < a->count; i++) {
		if (a->device[i].known.is_new) {
			of[n] = &a->device[i];
			snprintf(asked[n++].value, sizeof asked->value, "%s", a->device[i].query);
		}
		if (n < ALIKE_ASKED_MAX && i + 1 < a->count)
			continue;
		rc = n ? devices_alike(&c, asked, n, f) : 0;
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

int act_open(struct act *a, const struct act_by *by, char *const *typed, unsigned count,
	     struct fault *f)
{
	struct form_known known;
	unsigned n = 0;
	int rc = 0;
	*a = (struct act){ .by = *by };
	buffer_init(&a->said, FORM_TEXT_MAX);
	if (count > LOOKUP_LIST_MAX)
		return fault_set(f, FAULT_LIMIT, "at most %d devices can be handled at once. Split "
						 "them into smaller groups",
				 LOOKUP_LIST_MAX);
	char **list = calloc(count + 1, sizeof *list);
	a->device = calloc(count + 1, sizeof *a->device);
	if (!list || !a->device) {
		free(list);
		return fault_set(f, FAULT_IO, "no memory");
	}
	a->count = count;
	for (unsigned i = 0; i < count; i++) {
		struct form *s = &a->device[i];
		*s = (struct form){ .french = by->french,
				    .member = by->member,
				    .always = &a->always,
				    .device_count = count };
		home_commune(by->home, s->commune);
		form_start(s);
		if (form_identify(s, typed[i], &a->said))
			list[n++] = s->typed;
		else
			s->query[0] = '\0';
	}
	if (n && count > 1)
		rc = query_run(
			&a->all,
			&(struct query_request){ .home = by->home, .list = list, .count = n }, f);
	free(list);
	for (unsigned i = 0; rc == 0 && i < count; i++) {
		struct form *s = &a->device[i];
		if (!*s->query)
			continue;
		rc = count == 1 ? act_look(by->home, s->typed, by->french, &known, f)
			: tell_known(&a->all, s->typed, by->french, &known, f);
		if (rc == 0 && count > 1) {
			known.life = &a->all;
			known.is_shared = true;
		}
		if (rc == 0)
			take_known(a, s, &known);
	}
	return rc < 0 || count < 2 ? rc : find_alike(a, f);
}

void act_drop(struct act *a, unsigned device)
{
	form_clear(&a->device[device]);
	a->count--;
	memmove(a->device + device, a->device + device + 1,
		(a->count - device) * sizeof *a->device);
}

void act_close(struct act *a)
{
	for (unsigned i = 0; i < a->count; i++)
		form_clear(&a->device[i]);
	free(a->device);
	fields_clear(&a->always);
	fields_clear(&a->errors);
	query_clear(&a->all);
	buffer_clear(&a->said);
	*a = (struct act){ 0 };
}

/* --- what happened --- */

/* A device that will not come has the donor of its announcement. */
static void give_up(struct form *s, const struct act_kind *k)
{
	const char *type = word_of(&trac__donor_type__descriptor, (int)s->known.donor_type, false);
	struct fault ignored;                  /* an incomplete event is refused later */
	s->has_no_questions = true;
	fields_set(&s->given, k->field, k->word, &ignored);
	fields_set(&s->given, "origin", "external", &ignored);
	if (type)
		fields_set(&s->given, "donor_type", type, &ignored);
	if (s->known.status.type)
		fields_set(&s->given, "device_type",
			   word_of(&trac__device_type__descriptor, (int)s->known.status.type,
				   false),
			   &ignored);
	if (*s->known.donor)
		fields_set(&s->given, "donor", s->known.donor, &ignored);
}

bool act_choose(struct act *a, struct form *s, const struct act_kind *k)
{
	const struct kind *kind = kind_by_name(k->kind);
	struct fault ignored;                  /* without memory, the form asks for the fields */
	if (!act_is_open(s) || !form_kind_fits(s, kind))
		return false;
	if (kind->tag == TRAC__EVENT__BODY_MEDIUM_RECEIVED && form_may_be_disk(s, kind))
		form_set_disk(s, "");
	s->may_be_disk = form_may_be_disk(s, kind);
	if (act_hands_back(k) && fields_set(&s->given, k->field, k->word, &ignored) == 0)
		form_fill_hand_back(s, &s->given);
	if (act_is_reset(k))
		fields_set(&s->given, k->field, k->word, &ignored);
	if (act_gives_up(k))
		give_up(s, k);
	form_choose(s, kind, &a->said);
	return act_is_open(s);
}

void act_event_id(const struct form *s, const uint8_t act[EVENT_ID_SIZE], unsigned number,
		  uint8_t id[EVENT_ID_SIZE])
{
	const uint64_t hash = hash_text(s->query);
	memcpy(id, act, EVENT_ID_SIZE);
	for (unsigned i = 0; i < 7; i++)
		id[EVENT_ID_SIZE - 1 - i] ^= (uint8_t)(hash >> 8 * i);
	id[8] ^= (uint8_t)number;              /* below the bits of the UUID's variant */
}

static const struct life_line *find_recorded(const struct act *a, unsigned device,
					     const uint8_t act[EVENT_ID_SIZE])
{
	const struct form *s = &a->device[device];
	const struct lives *l = s->known.life ? &s->known.life->view.lives : &a->all.view.lives;
	const struct life_line *line;
	uint8_t id[EVENT_ID_SIZE];
	act_event_id(s, act, 0, id);
	for (unsigned of = 0, n = 0; (line = lives_next(l, &of, &n));) {
		const ProtobufCBinaryData *is = &line->input->event->id;
		/* that of a household has no time */
		if (is->len == EVENT_ID_SIZE && !memcmp(is->data + 8, id + 8, EVENT_ID_SIZE - 8))
			return line;
	}
	return NULL;
}

bool act_is_recorded(const struct act *a, unsigned device, const uint8_t id[EVENT_ID_SIZE])
{
	return find_recorded(a, device, id) != NULL;
}

bool act_is_in_force(const struct act *a, unsigned device, const uint8_t id[EVENT_ID_SIZE])
{
	const struct life_line *line = find_recorded(a, device, id);
	return line && line_stands(line);
}

/* Structures stand in the address book as what names nobody. */
static bool is_structure(const struct fields *answers)
{
	const char *public = fields_value(answers, "public");
	if (fields_value(answers, "donor_type"))
		return !who_is_private(answers);
	return public && (!strcmp(public, "public_body") || !strcmp(public, "association"));
}

static bool is_announced(const struct form *s, const char *field)
{
	return !strcmp(field, "donor") ? *s->known.donor
	       : !strcmp(field, "donor_type") && s->known.donor_type;
}

bool act_keeps(const struct act *a, const char *field)
{
	unsigned i = 0;
	while (i < a->count && is_announced(&a->device[i], field))
		i++;
	return a->count > 1 && i == a->count;
}

void act_ask_one(const struct act *a, struct form *s)
{
	if (a->count > 1 && !act_keeps(a, "donor"))
		s->known.donor[0] = '\0';
	if (a->count > 1 && !act_keeps(a, "donor_type"))
		s->known.donor_type = 0;
}

/* Answers for one device: what it is by itself is known of most, a school is a public body whose
 * computers are for everyone. */
static bool answers_for(const struct act *a, const struct form *s, const struct act_kind *k,
			const struct fields *all, struct fields *out)
{
	const char *public = fields_value(all, "public");
	struct fault ignored;
	bool whole = fields_copy(out, all, &ignored) == 0;
	if (k->field)
		whole &= fields_set(out, k->field, k->word, &ignored) == 0;
	const bool own[] = { s->known.status.type, s->known.disks == 1, is_announced(s, "donor"),
			     is_announced(s, "donor_type") };
	static const char *const field[] = { "device_type", "medium.type", "donor", "donor_type" };
	for (unsigned i = 0; a->count > 1 && i < sizeof own / sizeof *own; i++) {
		if (own[i])
			fields_drop(out, field[i]);
	}
	if (public && !strcmp(public, "public_body"))
		whole &= fields_set(out, "recipient_type", public, &ignored) == 0
			 && fields_set(out, "public", "everyone", &ignored) == 0;
	fields_drop(out, ACT_PERSON);          /* no question asks for it */
	return whole;
}

int act_give_fields(struct form *s, const struct act_said *said, struct fault *f)
{
	const struct act_kind *k = said->kind;
	const char *request = fields_value(said->answers, ACT_REQUEST);
	const char *months = fields_value(said->answers, ACT_WARRANTY);
	char need[sizeof "n-7f3a9c21"] = "n-";
	if (act_hands_over(k) && months && *months
	    && fields_set(&s->given, ACT_WARRANTY, months, f) < 0)
		return -1;
	if (act_hands_over(k) && act_request_give(s, said->answers, f) < 0)
		return -1;
	if (act_is_exchange(k) && fields_set(&s->given, "exchange", "yes", f) < 0)
		return -1;
	/* A page asks for a name, but the event requires the code of a request. */
	hex_write(need + 2, said->id + EVENT_ID_SIZE - 4, 4);
	if (!strcmp(k->kind, "reserved") && !fields_value(said->answers, "need")
	    && (fields_set(&s->given, "need", request && *request ? request : need, f) < 0
		|| (k->field && fields_set(&s->given, k->field, k->word, f) < 0)))
		return -1;
	return act_day_apply(s, k, fields_value(said->answers, ACT_DAY), f);
}

/* Adds the errors to the notes, for the entrances that show one text. */
static int refuse_answers(struct act *a, struct fault *f)
{
	for (unsigned i = 0; i < a->errors.count; i++)
		form_say_line(&a->said, a->errors.at[i].value);
	return fault_set(f, FAULT_INPUT, "nothing was recorded, because an answer is missing or "
					 "invalid");
}

/* Makes s->event. */
static int make_event(struct act *a, struct form *s, const struct act_said *said, struct fault *f)
{
	const char *commune = fields_value(said->answers, "commune");
	const char *sure = fields_value(said->answers, ACT_SURE);
	struct form_now now = act_now();
	struct fields answers = { 0 };
	act_event_id(s, said->id, 0, now.id);
	if (commune && !*s->commune)
		snprintf(s->commune, sizeof s->commune, "%s", commune);
	if (act_give_fields(s, said, f) < 0)
		return -1;
	bool is_good = act_choose(a, s, said->kind)
		       && answers_for(a, s, said->kind, said->answers, &answers);
	/* a number may be read from another thing, and a text name a person: who sends the same
	 * once more means it */
	const char *disk = fields_value(&answers, "medium.serial");
	const char *tag = fields_value(&answers, "asset_tag");
	snprintf(s->doubted, sizeof s->doubted, "%s", sure ? sure : "");
	const char *lot = fields_value(&answers, "lot");
	if (*s->known.lot && !(lot && *lot))   /* it comes in that in which it was announced */
		is_good &= fields_set(&s->given, "lot", s->known.lot, f) == 0;
	is_good = is_good && !(a->count == 1
				&& act_mixes(a->by.home, s, &answers, disk, tag, &a->said))
		  && act_share_fill(s, &answers, &now, &a->errors) == 0
		  && act_name(&s->event, fields_value(said->answers, ACT_PERSON));
	fields_clear(&answers);
	return is_good ? 0 : refuse_answers(a, f);
}

/* Turns the warnings for which the batch was refused into an error of the form. */
static void ask_confirmation(struct act *a, const struct batch *b, struct fault *f)
{
	char device[TEXT_MAX + 1] = "";
	struct buffer text;
	a->unconfirmed = b->result.refused;
	fault_argument(f, 1, device, sizeof device);
	buffer_init(&text, FORM_LINE_MAX);
	write_format(&text, _("Device %s needs your confirmation: "), safe(device));
	warnings_describe(&a->unconfirmed, &text);
	if (fields_add(&a->errors, ACT_CONFIRMED, text_end(&text), f) == 0)
		refuse_answers(a, f);
	buffer_clear(&text);
}

/* Whether the events that wait say the same there. */
static bool is_same_of_all(const struct act *a, const char *field, const char *value)
{
	for (unsigned i = 1; i < a->count; i++) {
		const char *other = fields_value(&a->device[i].event, field);
		if (a->device[i].event.count && (!other || strcmp(other, value) != 0))
			return false;
	}
	return true;
}

/* What was answered, for who reads it later, or repeats it: nothing that one device alone has. */
static void write_answers(const struct act *a, const struct act_kind *k, struct buffer *out)
{
	const struct fields *l = &a->device->event;
	struct fields same = { 0 };
	struct fault ignored;                  /* then less is told */
	for (unsigned i = 0; i < l->count && !act_gives_up(k); i++) {
		const struct field *one = &l->at[i];
		if (!strcmp(one->name, "results") || is_same_of_all(a, one->name, one->value))
			fields_add(&same, one->name, one->value, &ignored);
	}
	act_write_answers(k->kind, &same, out);
	fields_clear(&same);
}

/* Appends the answers that are not to questions of the event. */
static void write_extras(const struct act *a, const struct act_said *said, struct buffer *out)
{
	static const char *const names[] = {
		ACT_RESERVED_FOR, ACT_REPLACES, ACT_WARRANTY, ACT_SHELF, ACT_DAY, ACT_DUE,
	};
	char today[TIME_TEXT];
	act_today(a->device, today);
	for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
		const char *value = fields_value(said->answers, names[i]);
		if (value && *value && !strchr(value, '\t')
		    && (strcmp(names[i], ACT_DAY) || strcmp(value, today))
		    && (strcmp(names[i], ACT_WARRANTY) || act_hands_over(said->kind)))
			write_format(out, "%s%s=%s", out->used ? "\t" : "", names[i], value);
	}
}

bool act_name(struct fields *event, const char *person)
{
	const char *kind = fields_value(event, "kind");
	struct fault ignored;
	return !person || !*person || !kind || strcmp(kind, "made_available") != 0
	       || fields_set(event, ACT_PERSON, person, &ignored) == 0;
}

/* Whether tracd keeps the event: it names who got the device, or that is a household. */
static bool is_kept(const struct act_kind *k, const struct fields *event)
{
	const char *type = fields_value(event, "recipient_type");
	return !strcmp(k->kind, "made_available")
	       && (fields_value(event, ACT_PERSON) || (type && !strcmp(type, "final_user")));
}

void act_note_prepare(struct act_note *n, const struct act *a, const struct act_said *said)
{
	const bool kept = is_kept(said->kind, &a->device->event);
	const char *person = fields_value(&a->device->event, ACT_PERSON);
	hex_write(n->id, said->id, EVENT_ID_SIZE);
	buffer_init(&n->answers, FORM_TEXT_MAX);
	buffer_init(&n->what, FORM_LINE_MAX);
	if (!kept)
		write_answers(a, said->kind, &n->answers);
	write_extras(a, said, &n->answers);
	act_write_what(a, &n->what);
	n->commit = (struct act_commit){
		.row = { .id = n->id, .worker = said->who, .kind = said->kind->name,
			 .subject = text_end(&n->what), .answers = text_end(&n->answers) },
		.donor = kept ? NULL : fields_value(said->answers, ACT_PERSON),
		.is_structure = is_structure(said->answers),
		.is_hand_over = kept && (!person || is_same_of_all(a, ACT_PERSON, person)),
	};
}

void act_note_clear(struct act_note *n)
{
	buffer_clear(&n->what);
	buffer_clear(&n->answers);
}

/* What is known, or was just answered; 0: neither. */
static Trac__DeviceType type_of_device(const struct form *s, const struct fields *answers)
{
	const char *said = s->known.status.type ? NULL : fields_value(answers, "device_type");
	const int is = said ? word_value(&trac__device_type__descriptor, said) : 0;
	return is > 0 ? (Trac__DeviceType)is : s->known.status.type;
}

/* What an action stores besides the events of its own devices. */
struct prepared {
	struct placement *placement;   /* owned; by device */
	struct fields *answers;        /* owned; by device, completed from its request */
	unsigned count;
	struct act replaced;           /* ACT_REPLACES; count 0: none */
};

static int prepare_replaced(struct act *a, const struct act_said *said, struct act *old,
			    struct fault *f)
{
	const char *typed = fields_value(said->answers, ACT_REPLACES);
	const char *day = fields_value(said->answers, ACT_DAY);
	struct fields answers = { 0 };
	struct act_said other = *said;
	if (strcmp(said->kind->name, "replacement") != 0)
		return 0;
	if (act_open(old, &a->by, (char *const[]){ (char *)(typed ? typed : "") }, 1, f) < 0)
		return -1;
	const struct form_known *known = &old->device->known;
	if (a->count > 1 || known->mark == a->device->known.mark
	    || (!known->status.in_repair && !act_is_recorded(old, 0, said->id)))
		return fault_set(f, FAULT_INPUT, _("Cannot record this replacement. The old device "
						   "must be in the workshop for an after-sales "
						   "repair. You must select exactly one other "
						   "device to replace it. Start again from the old "
						   "device's page."));
	other.kind = act_kind_named("replaced");
	other.answers = &answers;
	int rc = fields_add(&answers, ACT_DAY, day ? day : "", f);
	if (rc == 0)
		rc = make_event(old, old->device, &other, f);
	fields_clear(&answers);
	return rc;
}

/* Makes all events. prepared_clear() is due also after a failure. */
static int prepare(struct act *a, const struct act_said *said, struct prepared *p, struct fault *f)
{
	struct fault ignored;                  /* the queries that follow report it */
	struct act_said own = *said;
	*p = (struct prepared){ .placement = calloc(a->count + 1, sizeof *p->placement),
				.answers = calloc(a->count + 1, sizeof *p->answers) };
	if (!p->placement || !p->answers)
		return fault_set(f, FAULT_IO, "no memory");
	p->count = a->count;
	int rc = prepare_replaced(a, said, &p->replaced, f);
	struct private_db *db = private_open(a->by.home, PRIVATE_READ, &ignored);  /* opened once */
	for (unsigned i = 0; rc == 0 && i < a->count; i++) {
		struct form *s = &a->device[i];
		s->known.status.type = type_of_device(s, said->answers);
		rc = act_request_complete(a, i, said, &p->answers[i], f);
		if (rc == 0)
			rc = act_placement_after(a->by.home, s, said->kind, &p->answers[i],
						 &p->placement[i], f);
	}
	private_close(db);
	for (unsigned i = 0; rc == 0 && i < a->count; i++) {
		own.answers = &p->answers[i];
		rc = make_event(a, &a->device[i], &own, f);
	}
	return rc;
}

static void prepared_clear(struct prepared *p)
{
	for (unsigned i = 0; i < p->count; i++)
		fields_clear(&p->answers[i]);
	free(p->answers);
	free(p->placement);
	act_close(&p->replaced);
}

int act_send(const struct act *a, const struct placement *placed, struct batch *b, struct fault *f)
{
	struct fault ignored;
	int rc = act_placements_store(a->by.home, a->device, placed, a->count, false, f);
	if (rc == 0)
		rc = batch_send(b, f);
	if (rc < 0 && !b->result.unsure && !b->result.recorded && !b->result.known_before)
		act_placements_store(a->by.home, a->device, placed, a->count, true, &ignored);
	return rc;
}

static int send_events(const struct act *a, const struct act_said *said, const struct prepared *p,
		       struct batch *b, struct fault *f)
{
	struct defaults d = { .now_ms = clock_now_ms(), .commune = a->device->commune };
	int rc = act_communes_store(a, p->answers, f);
	for (unsigned i = 0; rc == 0 && i < a->count; i++)
		rc = act_share_add(a, i, said->id, b, &d, f);
	if (rc == 0 && p->replaced.count)
		rc = batch_add(b, &p->replaced.device->event, &d, 0, f);
	return rc < 0 ? -1 : act_send(a, p->placement, b, f);
}

int act_record(struct act *a, const struct act_said *said, struct fault *f)
{
	struct batch *b = malloc(sizeof *b);
	struct prepared p = { 0 };
	int rc = b ? prepare(a, said, &p, f) : fault_set(f, FAULT_IO, "no memory");
	const char *confirmed = fields_value(said->answers, ACT_CONFIRMED);
	if (rc == 0) {
		struct act_note note;
		act_note_prepare(&note, a, said);
		rc = batch_try(b, a->by.home, f);
		b->options.is_atomic = true;
		b->options.confirmed = confirmed ? confirmed : "";
		act_commit_begin(&note.commit, b);
		if (rc == 0)
			rc = send_events(a, said, &p, b, f);
		if (warnings_first(&b->result.refused) != WARNING_COUNT)
			ask_confirmation(a, b, f);
		act_commit_end(&note.commit);
		act_note_clear(&note);
		batch_close(b);
	}
	prepared_clear(&p);
	free(b);
	return rc;
}

/* --- which devices, in words --- */

/* Disks by themselves are no type of device. */
#define LOOSE 31

void act_write_what(const struct act *a, struct buffer *out)
{
	unsigned count[32] = { 0 };
	for (unsigned i = 0; i < a->count; i++) {
		const struct form *s = &a->device[i];
		count[s->known.is_loose ? LOOSE : type_of_device(s, &s->event) & 31]++;
	}
	for (int type = 0; type < 32; type++) {
		const char *word = !type ? "device" : type == LOOSE ? "disk"
			: word_of(&trac__device_type__descriptor, type, false);
		if (!count[type] || !word)
			continue;
		write_format(out, "%s%s", out->used ? " " : "", word);
		if (a->count == 1)
			write_format(out, "=%s", a->device->typed);
		else
			write_format(out, ":%u", count[type]);
	}
}

/* As in act_kind.c: both forms of a word. */
#define ngettext(one, many) one, many

static const struct { const char *word, *one, *many; } type[] = {
	{ "desktop", ngettext("desktop computer", "desktop computers") },
	{ "laptop", ngettext("laptop", "laptops") },
	{ "tablet", ngettext("tablet", "tablets") },
	{ "smartphone", ngettext("telephone", "telephones") },
	{ "screen", ngettext("screen", "screens") },
	{ "printer", ngettext("printer", "printers") },
	{ "server", ngettext("server", "servers") },
	{ "network_device", ngettext("network device", "network devices") },
	{ "console", ngettext("console", "consoles") },
	{ "disk", ngettext("loose disk", "loose disks") },
	{ "", ngettext("other device", "other devices") },
};
#define TYPES (sizeof type / sizeof *type)

static unsigned type_of(const char *word, size_t size)
{
	unsigned i = 0;
	while (i < TYPES - 1 && (strlen(type[i].word) != size || strncmp(type[i].word, word, size)))
		i++;
	return i;
}

const char *act_type_name(const char *word)
{
	const unsigned i = type_of(word, strlen(word));
	return lang_plural(type[i].one, type[i].many, 1);
}

/* "laptop:5" is 5 laptops, "laptop=5CG8123ABC" that one. */
static unsigned say_some(const char *what, struct buffer *out)
{
	const size_t size = strcspn(what, ":=");
	const bool is_one = what[size] != ':';
	const unsigned n = is_one ? 1 : (unsigned)strtoul(what + size + 1, NULL, 10);
	const unsigned i = type_of(what, size);
	const char *name = lang_plural(type[i].one, type[i].many, n);
	if (!is_one)
		write_format(out, "%u %s", n, name);
	else if (i < TYPES - 1)
		write_format(out, "%s %s", name, what + size + 1);
	else                                   /* what is new has only its number */
		write_format(out, "%s", what + size + 1);
	return n;
}

void act_say_head(const char *what, const struct act_kind *k, struct buffer *out)
{
	char copy[FORM_LINE_MAX + 1], *at = copy, *part;
	unsigned n = 0;
	snprintf(copy, sizeof copy, "%s", what);
	if (strchr(copy, '='))                 /* a number as typed may have a space in it */
		n = say_some(copy, out);
	else
		while ((part = strsep(&at, " ")) != NULL) {
			write_format(out, "%s", !n ? "" : at ? ", " : _(" and "));
			n += say_some(part, out);
		}
	if (!strcmp(k->name, "disk_received"))         /* the disks are named already */
		k = act_kind_named("received");
	const char *name = lang_plural(k->one, k->many, n);
	write_format(out, ", %c%s", tolower((unsigned char)*name), name + 1);
}

/* --- what was answered --- */

bool act_tells(const char *field)
{
	static const char *const quiet[] = {
		"origin", "mode", "recipient_type", "department", "level", "tool", "asset_tag",
		"maker", "scope", "donor", "device_type", "need", "agreement",
	};
	for (size_t i = 0; i < sizeof quiet / sizeof *quiet; i++) {
		if (!strcmp(quiet[i], field))
			return false;
	}
	return strncmp(field, "medium.", 7) != 0;
}

void act_say_answer(const struct act_kind *k, const char *field, const char *value, bool french,
		    struct buffer *out)
{
	const ProtobufCFieldDescriptor *d = form_field(kind_by_name(k->kind), field);
	char day[TIME_TEXT];
	/* The name of a reset already states its technique and its success. */
	if (act_is_reset(k) && (!strcmp(field, "technique")
				|| (!strcmp(field, "result") && !strcmp(value, "success"))))
		return;
	if (act_is_edit(k)) {
		edit_say_answer(field, value, french, out);
	} else if (!strcmp(field, "weight_grams")) {
		write_format(out, ", ");
		form_say_value(d, value, french, out);
		write_format(out, "%s", _(" in all"));
	} else if (!strcmp(field, "part") && !strcmp(k->name, "repaired")) {
		write_format(out, "%s", strcmp(value, "new") ? _(", with a used part")
			     : _(", with a new part"));
	} else if (!strcmp(field, ACT_DAY) || !strcmp(field, ACT_DUE)) {
		write_format(out, strcmp(field, ACT_DUE) ? _(", on %s") : _(", due back on %s"),
			     act_day_text(value, day));
	} else if (!strcmp(field, ACT_SHELF)) {
		write_format(out, _(", shelf %s"), value);
	} else if (!strcmp(field, ACT_RESERVED_FOR)) {
		write_format(out, _(" for %s"), value);
	} else if (!strcmp(field, ACT_REPLACES)) {
		write_format(out, _(", as a replacement for device %s"), value);
	} else if (!strcmp(field, FIELD_ENCRYPTED)) {
		write_format(out, "%s", strcmp(value, "yes") ? _(", storage not encrypted")
			     : _(", storage encrypted"));
	} else if (!strcmp(field, "results")) {
		form_say_results(value, french, out);
	} else if (!strcmp(field, "warranty_months")) {
		write_format(out, strcmp(value, "0") ? _(", warranty of %s months")
			     : _(", without warranty"), value);
	} else if (d && act_tells(field) && *value) {
		write_format(out, ", ");
		if (!strcmp(field, "verification") || !strcmp(field, "waste_code"))
			write_format(out, "%s%s", field_label(field, french), _(": "));
		form_say_value(d, value, french, out);
	}
}

/* Returns the number of devices in a text of act_write_what(). */
static unsigned count_what(const char *what)
{
	unsigned count = 0;
	if (strchr(what, '='))
		return 1;
	while ((what = strchr(what, ':')) != NULL)
		count += (unsigned)strtoul(++what, NULL, 10);
	return count;
}

/* A price is that of each device, whereas a weight is that of all. */
static void say_total(const char *price, unsigned count, bool french, struct buffer *out)
{
	char total[NUMBER_TEXT];
	struct fault ignored;
	uint64_t cents;
	if (count > 1 && value_number("price_cents", price, &cents, &ignored) == 0)
		write_format(out, _(" each, %s in all"), euros_text(cents * count, french, total));
}

static void say_answers(const struct act_done *one, const struct act_kind *k, unsigned count,
			struct people *book, bool french, struct buffer *out)
{
	const char *person = act_person(one, book), *name = person ? person : _("somebody");
	const bool gives = act_is_gift(k);
	char copy[FORM_LINE_MAX + 1], *at = copy, *answer;
	/* accents, too */
	if (*one->person && french && gives && strchr("aeiouyhAEIOUYH\xc3", *name))
		write_format(out, " d'%s", name);
	else if (*one->person)
		write_format(out, gives ? _(" from %s") : _(" to %s"), name);
	snprintf(copy, sizeof copy, "%s", one->answers);
	while ((answer = strsep(&at, "\t")) != NULL) {
		char *value = answer;
		strsep(&value, "=");
		/* the form offers a public body as one of the publics: see answers_for() */
		if (!strcmp(answer, "public") && strstr(one->answers, "recipient_type=public_body"))
			write_format(out, ", %s", _("school, town hall"));
		else if (value)
			act_say_answer(k, answer, value, french, out);
		if (value && !strcmp(answer, "price_cents"))
			say_total(value, count, french, out);
	}
	if (!strcmp(k->name, "recycled") && !strstr(one->answers, "weight_grams="))
		write_format(out, "%s", _(", not weighed"));
}

void act_say_again(const struct act_done *one, struct people *book, bool french,
		   struct buffer *out)
{
	const struct act_kind *k = act_kind_named(one->kind);
	const char *is = strstr(one->answers, "device_type=");
	char word[40];
	write_format(out, "%s", lang_plural(k->one, k->many, 1));
	say_answers(one, k, 1, book, french, out);
	snprintf(word, sizeof word, "%.*s", is ? (int)strcspn(is + 12, "\t") : 0, is ? is + 12 : "");
	if (*word && !act_is_edit(k))
		write_format(out, ", %s", act_type_name(word));
}

void act_say_open(struct act *a, const struct fields *event, struct buffer *out)
{
	const struct act_kind *k = act_kind_of(event);
	const struct fields own = a->device->event;
	struct buffer answers, what;
	a->device->event = *event;             /* borrowed */
	buffer_init(&answers, FORM_TEXT_MAX);
	buffer_init(&what, FORM_LINE_MAX);
	write_answers(a, k, &answers);
	act_write_what(a, &what);
	act_say_head(text_end(&what), k, out);
	say_answers(&(struct act_done){ .person = "", .answers = text_end(&answers) }, k, a->count,
		    NULL, a->by.french, out);
	a->device->event = own;
	buffer_clear(&what);
	buffer_clear(&answers);
}

int act_preview(struct act *a, const struct act_said *said, struct buffer *out, struct fault *f)
{
	struct prepared p;
	struct buffer answers, what;
	const int rc = prepare(a, said, &p, f);
	prepared_clear(&p);
	if (rc < 0)
		return -1;
	const bool hands_over = act_hands_over(said->kind);
	const char *person = fields_value(hands_over ? &a->device->event : said->answers,
					  ACT_PERSON);
	if (hands_over && person && !is_same_of_all(a, ACT_PERSON, person))
		person = NULL;
	buffer_init(&answers, FORM_TEXT_MAX);
	buffer_init(&what, FORM_LINE_MAX);
	write_answers(a, said->kind, &answers);
	write_extras(a, said, &answers);
	act_write_what(a, &what);
	act_say_head(text_end(&what), said->kind, out);
	write_u8(out, '\t');
	/* with `kept`, the person is a name */
	say_answers(&(struct act_done){ .person = person ? person : "",
					.kept = "",
					.answers = text_end(&answers) },
		    said->kind, a->count, NULL, a->by.french, out);
	buffer_clear(&what);
	buffer_clear(&answers);
	return 0;
}

void act_say(const struct acts *a, const struct act_done *one, struct people *book, bool french,
	     struct buffer *out)
{
	const struct act_kind *k = act_kind_named(one->kind);
	if (k) {
		act_say_head(one->what, k, out);
		say_answers(one, k, count_what(one->what), book, french, out);
		partly_undone_say(a, one, out);
		return;
	}
	history_say(a, one, book, french, out);
}
