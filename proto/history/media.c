/*
 * The data on the disks of devices. A medium needs erasure from the moment it is seen until a
 * successful erasure or destruction. The state of a device is that of its worst medium.
 */
#include "proto/history/media.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/base/keyed_hash.h"
#include "proto/calendar/commune.h"
#include "proto/event/event.h"
#include "proto/event/law.h"

/* --- keys --- */

/* The first letter of a key says what follows: an identifier, or the number of a medium that has
 * none and is in one device only. */
enum { KEY_SERIAL = 'S', KEY_WWN = 'W', KEY_PART = 'P', KEY_NAMELESS = 'N' };

struct key {
	char text[TEXT_MAX + 32];
	bool medium;
	struct ident ident;
	const char *said;
};

/* Appends 8 or 16 digits. */
static void add_number(char *at, uint64_t number, int bits)
{
	static const char digit[] = "0123456789abcdef";
	for (int shift = bits - 4; shift >= 0; shift -= 4)
		*at++ = digit[number >> shift & 15];
	*at = '\0';
}

/* Makes a key from an identifier. false: the value is junk. */
static bool good_key(struct key *k, char letter, Trac__IdentifierKind kind, const char *value)
{
	Trac__Identifier i = TRAC__IDENTIFIER__INIT;
	i.kind = kind;
	i.value = (char *)value;
	ident_normalise(&i, &k->ident);
	if (k->ident.junk)
		return false;
	k->said = value;
	k->text[0] = letter;
	memcpy(k->text + 1, k->ident.value, strlen(k->ident.value) + 1);
	return true;
}

/* Makes the key of a medium. Returns false if it has no identifier. */
static bool medium_key(struct key *k, const char *serial, const char *wwn)
{
	k->medium = true;
	if (serial && good_key(k, KEY_SERIAL, TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL, serial))
		return true;
	return wwn && good_key(k, KEY_WWN, TRAC__IDENTIFIER_KIND__WWN, wwn);
}

static bool fact_key(struct key *k, const struct fact *f)
{
	const Trac__Part *p = f->part;
	if (!p)
		return f->medium && medium_key(k, f->medium->serial, medium_wwn(f->medium));
	if (p->component == TRAC__COMPONENT__DISK)
		return medium_key(k, p->serial, NULL);
	k->medium = false;
	return p->serial && good_key(k, KEY_PART, TRAC__IDENTIFIER_KIND__PART_SERIAL, p->serial);
}

/* --- the table of items --- */

static uint32_t item_of(const struct shelf *s, const char *key)
{
	uint32_t i = hashtable_find(&s->by_key, keyed_hash_text(key));
	while (i != HASHTABLE_END && strcmp(s->item[i].key, key) != 0)
		i = hashtable_next(&s->by_key, i);
	return i;
}

/* Returns the item with this key, and creates it if necessary. */
static uint32_t item_make(struct shelf *s, struct key *k)
{
	const char *is = part_serial(s->same, k->text + 1);
	if (is != k->text + 1) {
		memcpy(k->text + 1, is, strlen(is) + 1);
		memcpy(k->ident.value, is, strlen(is) + 1);
	}
	uint32_t at = item_of(s, k->text);
	if (at != HASHTABLE_END)
		return at;
	if (s->count == SHELF_MAX)
		return NO_ITEM;
	ARRAY_MORE(s->item, s->count, s->room);
	char *copy = malloc(strlen(k->text) + 1);
	hashtable_add(&s->by_key, keyed_hash_text(k->text));
	memcpy(copy, k->text, strlen(k->text) + 1);
	s->item[s->count] = (struct item){
		.key = copy,
		.ident = k->ident,
		.said = k->said,
		.medium = k->medium,
		.alias = NO_ITEM,
		.twin = NO_ITEM,
		.home = IN_STOCK,
		.taken_from = IN_STOCK,
		.copy = NO_ITEM,
		.next = NO_ITEM,
		.state = DATA_TO_ERASE,
		.number = k->text[0] == KEY_NAMELESS ? NO_ITEM : s->count,
		.last_record = NO_ITEM,
		.last_life = IN_STOCK,
	};
	return s->count++;
}

void shelf_init(struct shelf *s, const struct lives *l)
{
	*s = (struct shelf){ .rack_count = l->count, .same = l->same, .lives = l };
	s->rack = calloc((size_t)l->count + 1, sizeof *s->rack);
	for (uint32_t i = 0; i < l->count; i++)
		s->rack[i].first = s->rack[i].taken = NO_ITEM;
}

void shelf_clear(struct shelf *s)
{
	for (uint32_t i = 0; i < s->count; i++)
		free(s->item[i].key);
	free(s->item);
	hashtable_clear(&s->by_key);
	free(s->rack);
	memset(s, 0, sizeof *s);
}

/* --- sizes --- */

/* Finds the medium of that size among those with the serial of `first`. NO_ITEM: none. */
static uint32_t twin_of(const struct shelf *s, uint32_t first, uint64_t size)
{
	uint32_t at = first;
	while (at != NO_ITEM && !size_agrees(s->item[at].size, size))
		at = s->item[at].twin;
	return at;
}

/* Returns the medium with the key of `first` and this size, and creates it if necessary. */
static uint32_t make_sized(struct shelf *s, uint32_t first, struct key *k, uint64_t size)
{
	uint32_t at;
	if (!size)
		return first;
	if (!s->item[first].size)
		s->item[first].size = size;
	if ((at = twin_of(s, first, size)) != NO_ITEM)
		return at;
	/* no identifier contains a tab */
	char *end = k->text + strlen(k->text);
	*end++ = '\t';
	add_number(end, size, 64);
	at = item_make(s, k);
	if (at == NO_ITEM)
		return at;
	s->item[at].size = size;
	s->item[at].twin = s->item[first].twin;
	s->item[first].twin = at;
	return at;
}

/* The medium that a fact is about, among those with one serial. */
static uint32_t choose_twin(const struct shelf *s, uint32_t first, const struct fact *f)
{
	if (first == NO_ITEM || s->item[first].twin == NO_ITEM)
		return first;
	uint64_t size = fact_size(f);
	uint32_t at = size ? twin_of(s, first, size) : NO_ITEM;
	return at == NO_ITEM && f->kind != FACT_ERASED ? first : at;
}

/* --- names --- */

/* Records that a WWN belongs to the medium with this serial. If two serials claim it, it identifies
 * neither: its alias is then the item itself. */
static void tie_wwn(struct shelf *s, uint32_t serial, const char *wwn)
{
	struct key k = { .medium = true };
	if (!good_key(&k, KEY_WWN, TRAC__IDENTIFIER_KIND__WWN, wwn))
		return;
	uint32_t at = item_make(s, &k);
	if (at == NO_ITEM)
		return;
	uint32_t *alias = &s->item[at].alias;
	if (*alias == NO_ITEM)
		*alias = serial;
	else if (*alias != serial)
		*alias = at;
}

/* "Other" is also what a person records who does not know the type. */
static void learn_type(struct item *i, const Trac__Medium *m)
{
	if (m && m->type && (!i->type || m->type != TRAC__MEDIUM_TYPE__MEDIUM_OTHER))
		i->type = m->type;
}

bool shelf_name(struct shelf *s, const struct fact *f, uint32_t *item)
{
	struct key k;
	*item = NO_ITEM;
	if (!fact_key(&k, f))
		return true;
	*item = item_make(s, &k);
	if (*item == NO_ITEM || k.text[0] != KEY_SERIAL)
		return *item != NO_ITEM;
	const uint32_t at = make_sized(s, *item, &k, fact_size(f));
	if (at != NO_ITEM)
		learn_type(&s->item[at], f->medium);
	if (at != NO_ITEM && medium_wwn(f->medium))
		tie_wwn(s, at, f->medium->wwn);
	return true;
}

uint32_t shelf_identify(const struct shelf *s, uint32_t item, const struct fact *f)
{
	if (item != NO_ITEM && s->item[item].alias != NO_ITEM)
		return s->item[item].alias;
	return choose_twin(s, item, f);
}

uint32_t shelf_find(struct shelf *s, const struct fact *f)
{
	struct key k;
	return fact_key(&k, f) ? shelf_identify(s, item_make(s, &k), f) : NO_ITEM;
}

uint32_t shelf_find_copy(const struct shelf *s, uint32_t life, uint32_t number)
{
	uint32_t at = number;
	while (at != NO_ITEM && s->item[at].home != life && s->item[at].taken_from != life)
		at = s->item[at].copy;
	return at;
}

/* --- places --- */

static void list_remove(struct shelf *s, uint32_t *link, unsigned *count, uint32_t at)
{
	while (*link != at && *link != NO_ITEM)
		link = &s->item[*link].next;
	if (*link == at) {
		*link = s->item[at].next;
		--*count;
	}
}

/* Lists are in order of arrival. */
static void list_append(struct shelf *s, uint32_t *link, unsigned *count, uint32_t at)
{
	while (*link != NO_ITEM)
		link = &s->item[*link].next;
	*link = at;
	++*count;
}

/* Removes an item from its device, or from the media that were taken out of one. */
static void leave_home(struct shelf *s, uint32_t at)
{
	struct item *i = &s->item[at];
	if (i->home != IN_STOCK)
		list_remove(s, &s->rack[i->home].first, &s->rack[i->home].count, at);
	if (i->taken_from != IN_STOCK)
		list_remove(s, &s->rack[i->taken_from].taken, &s->rack[i->taken_from].taken_count,
			    at);
	i->home = i->taken_from = IN_STOCK;
	i->next = NO_ITEM;
}

void shelf_put(struct shelf *s, uint32_t at, uint32_t life)
{
	struct item *i = &s->item[at];
	if (life == IN_STOCK || i->home == life)
		return;
	leave_home(s, at);
	struct rack *r = &s->rack[life];
	if (i->medium && r->count == MEDIA_MAX) {
		r->overflow = true;
		return;
	}
	i->home = life;
	if (!i->medium)
		return;
	r->none = false;
	i->was_installed = true;
	list_append(s, &r->first, &r->count, at);
}

/* --- media without identifiers --- */

uint32_t shelf_add_unnamed(struct shelf *s)
{
	struct key k = { .text = { KEY_NAMELESS }, .medium = true };
	add_number(k.text + 1, s->count, 32);
	return item_make(s, &k);
}

static void take_state(struct item *i, const struct item *from)
{
	i->known = true;
	i->looks = from->looks;
	i->type = i->type ? i->type : from->type;
	i->state = from->state;
	i->by = from->by;
	i->outdated = from->outdated;
	i->retry = from->retry;
	i->since = from->since;
	i->changed = from->changed;
	i->uses = from->uses;
	i->wipes = from->wipes;
	i->foreign = from->foreign;
	i->unstated = from->unstated;
}

/* Returns true if the unnamed item has later news than the named one. An entry that is only
 * described or fitted has none, and a disk that was known before is not new. */
static bool has_later_news(const struct item *unnamed, const struct item *named)
{
	if (!named->known)
		return true;
	const bool is_only_fitted = unnamed->entry.is_fitted && !unnamed->uses;
	if (!unnamed->changed
	    || (!unnamed->by && (unnamed->state == DATA_ERASED || is_only_fitted)))
		return false;
	return !named->changed || order_compare(unnamed->changed, named->changed) > 0;
}

void shelf_adopt(struct shelf *s, uint32_t at, uint32_t unnamed)
{
	struct item *i = &s->item[at];
	const uint32_t home = s->item[unnamed].home, taken_from = s->item[unnamed].taken_from;
	if (has_later_news(&s->item[unnamed], i))
		take_state(i, &s->item[unnamed]);
	shelf_require(s, at, s->item[unnamed].sensitivity);
	leave_home(s, unnamed);
	if (home != IN_STOCK)
		s->rack[home].none = s->rack[home].count == 0;
	if (i->home != IN_STOCK || i->taken_from != IN_STOCK)
		return;
	i->entry = s->item[unnamed].entry;
	shelf_put(s, at, home);
	i->taken_from = taken_from;
	if (taken_from != IN_STOCK)
		list_append(s, &s->rack[taken_from].taken, &s->rack[taken_from].taken_count, at);
}

uint32_t shelf_copy(struct shelf *s, uint32_t at, uint32_t life)
{
	struct key k = {
		.text = { s->item[at].key[0], '\t' }, .medium = true, .ident = s->item[at].ident,
		.said = s->item[at].said,
	};
	add_number(k.text + 2, s->count, 32);
	const uint32_t copy = item_make(s, &k);
	if (copy == NO_ITEM)
		return copy;
	struct item *i = &s->item[copy], *from = &s->item[at];
	i->number = from->number;
	i->size = from->size;
	i->type = from->type;
	i->sensitivity = from->sensitivity;
	i->copy = from->copy;
	from->copy = copy;
	if (life != IN_STOCK || from->state == DATA_FAILED) {
		take_state(i, from);
		i->obsolete = from->obsolete;
		i->entry = from->entry;
	}
	if (life != IN_STOCK)
		shelf_put(s, copy, life);
	return copy;
}

/* --- the rule --- */

static void set_state(struct item *i, enum data_state state, const struct life_line *by)
{
	i->state = state;
	i->by = by;
	i->since = by ? by->input : NULL;
	if (by)
		i->changed = by->input;
	i->outdated = i->retry = NULL;
	i->obsolete &= state == DATA_DESTROYED;
	i->unstated = false;
	i->wipes = (struct wipes){ .level = state == DATA_DESTROYED ? WIPE_DESTROYED : WIPE_NONE };
}

static bool is_wiped(const struct item *i)
{
	return i->state == DATA_ERASED || i->state == DATA_WEAK;
}

/* Every successful wipe is enough for standard data. */
static void judge_level(struct item *i)
{
	if (i->sensitivity <= TRAC__SENSITIVITY__STANDARD || !is_wiped(i) || !i->by)
		return;
	const int day = event_day(i->by->input->event);
	const bool is_enough = wipes_are_enough(i->wipes,
						wipe_required(i->sensitivity, i->type, day));
	i->state = is_enough ? DATA_ERASED : DATA_WEAK;
}

void shelf_require(struct shelf *s, uint32_t at, Trac__Sensitivity sensitivity)
{
	struct item *i = &s->item[at];
	if (sensitivity > i->sensitivity)
		i->sensitivity = sensitivity;
	judge_level(i);
}

static void add_wipe(struct item *i, const struct life_line *line, const struct life *phone)
{
	const bool adds_up = is_wiped(i) && i->by && !i->by->doubts;
	const struct wipes earlier = i->wipes;
	set_state(i, DATA_ERASED, line);
	if (adds_up)
		i->wipes = earlier;
	wipes_add(&i->wipes, line->input->event->data_erased, phone);
}

void shelf_fail(struct shelf *s, uint32_t at, const struct life_line *line)
{
	set_state(&s->item[at], DATA_FAILED, line);
}

/* The medium may have received new data, so its erasure no longer counts. */
static void void_erasure(struct item *i)
{
	const struct life_line *erasure = i->by;
	i->uses++;
	i->unstated = false;
	if (!is_wiped(i))
		return;
	if (item_is_clean(i))
		i->sensitivity = 0;
	set_state(i, DATA_TO_ERASE, NULL);
	i->outdated = erasure;
}

/* True if the medium was made clean before its device arrived. A first arrival is compared by day,
 * because it is often recorded without a time, or after the work of that day. */
static bool is_older_than_arrival(const struct item *i, const struct rack *r)
{
	if (!is_wiped(i) || !r->arrival)
		return false;
	if (r->used)
		return order_compare(i->since, r->arrival) < 0;
	return event_day(i->since->event) < event_day(r->arrival->event);
}

/* Opens an entry for a user's own disk, if ambiguous events may have left the device empty. */
static void add_users_disk(struct shelf *s, uint32_t life)
{
	struct rack *r = &s->rack[life];
	unsigned intact = r->unseen.displaced_by != NULL;
	for (uint32_t k = r->first; k != NO_ITEM; k = s->item[k].next)
		intact += s->item[k].state != DATA_DESTROYED;
	const uint32_t at = intact && r->unsure_disks >= intact ? shelf_add_unnamed(s) : NO_ITEM;
	if (at == NO_ITEM)
		return;
	s->item[at].known = true;
	s->item[at].entry.opened = r->arrival;
	shelf_put(s, at, life);
}

void shelf_arrive(struct shelf *s, uint32_t life, const struct life_input *at, bool used)
{
	struct rack *r = &s->rack[life];
	r->arrival = at;
	r->used = used;
	r->none &= !used; /* its user may have added a disk */
	r->has_returned |= used;
	r->former = DATA_UNKNOWN;
	if (used)
		add_users_disk(s, life);
	for (uint32_t k = r->taken; used && k != NO_ITEM; k = s->item[k].next)
		s->item[k].entry.is_retired = item_is_clean(&s->item[k]);
	for (uint32_t k = r->first; k != NO_ITEM; k = s->item[k].next) {
		struct item *i = &s->item[k];
		if (used || is_older_than_arrival(i, r)) {
			void_erasure(i);
			i->changed = at;
		}
		i->obsolete |= used && i->state == DATA_DESTROYED;
		i->foreign &= !used;
		if (r->is_donated && (used || !i->entry.is_fitted || !item_is_clean(i)))
			shelf_require(s, k, r->sensitivity);
	}
	r->is_donated = false;
}

/* Applies what the place of a medium implies, when a fact shows it in a device. */
static void find_in_device(struct shelf *s, uint32_t at, uint32_t life, const struct fact *f)
{
	struct item *i = &s->item[at];
	struct rack *r = &s->rack[life], *from = i->home == IN_STOCK ? NULL : &s->rack[i->home];
	const bool is_installed = f->kind == FACT_USED || f->kind == FACT_NEW;
	if (i->state == DATA_DESTROYED && (is_installed || f->kind == FACT_SEEN)
	    && event_day(i->since->event) < event_day(f->event))
		set_state(i, DATA_TO_ERASE, NULL);
	if (i->home == life)
		return;
	/* A disk that is erased in a device without disks shows that the device was not empty. */
	if (r->emptied && f->kind == FACT_ERASED && !medium_cites_entry(f->medium))
		r->missing = true;
	if (from && !from->away && data_is_left(i->state) && !i->entry.displaced_by)
		from->missing = true;
	else if (from && !from->away && from->count == 1)
		from->none = is_installed || from->dismantled;
	/* A spare disk keeps its erasure when it is installed, but not when it is merely found. */
	if ((from && from->away) || (!is_installed && is_older_than_arrival(i, r)))
		void_erasure(i);
	i->foreign = is_installed || (i->known && i->taken_from != life);
}

/* True if the medium has failed, and this success is not known to be later. Events without a time
 * of their own are in the order in which they were recorded. */
static bool ties_with_failure(const struct item *i, const struct life_input *success)
{
	if (i->state != DATA_FAILED)
		return false;
	const Trac__Event *e = success->event;
	return !order_is_certain(i->by->input, success)
	       || (i->by->input->event->time_ms == e->time_ms && e->time_ms != e->recorded_ms);
}

/* A disk that was destroyed before the device's last use stays in its list. */
static bool has_current_medium(const struct shelf *s, const struct rack *r)
{
	uint32_t at = r->first;
	while (at != NO_ITEM && s->item[at].obsolete)
		at = s->item[at].next;
	return at != NO_ITEM;
}

static void take_out(struct shelf *s, uint32_t life, uint32_t at)
{
	struct item *i = &s->item[at];
	const bool here = i->home == life;
	leave_home(s, at);
	if (life == IN_STOCK || !i->medium)
		return;
	struct rack *r = &s->rack[life];
	r->missing &= here; /* otherwise this removal explains where the disk went */
	r->none |= !has_current_medium(s, r) && (here || !i->was_installed);
	r->free_bays += !i->entry.displaced_by;
	i->was_installed = true;
	if (r->taken_count == MEDIA_MAX)
		return;
	i->taken_from = life;
	list_append(s, &r->taken, &r->taken_count, at);
}

/* True if a loose disk comes for the first time, and was erased earlier on that day. As for a
 * device, a first arrival is compared by day. */
static bool is_erased_on_arrival(const struct item *i, const Trac__Event *arrival)
{
	return i->state == DATA_ERASED && i->by && !i->uses && i->since->event->n_device == 0
	       && event_day(i->since->event) == event_day(arrival);
}

static void apply_to_medium(struct item *i, const struct fact *f, const struct life_line *line,
			    const struct life *phone)
{
	if (f->kind == FACT_ERASED && ties_with_failure(i, line->input)) {
		i->retry = line;
	} else if (f->kind == FACT_ERASED) {
		add_wipe(i, line, phone);
	} else if (f->kind == FACT_FAILED || (line->doubts & DOUBT_DEGAUSSED_FLASH)) {
		set_state(i, DATA_FAILED, line);
	} else if (f->kind == FACT_DESTROYED) {
		set_state(i, DATA_DESTROYED, line);
	} else if (f->kind == FACT_CAME) { /* its donor has used it, whatever was known */
		if (!is_erased_on_arrival(i, f->event))
			set_state(i, DATA_TO_ERASE, NULL);
		i->uses++;
		i->changed = line->input;
	} else if (f->kind == FACT_NEW && !i->known) {
		set_state(i, DATA_ERASED, NULL);
		i->since = line->input;
	} else if (f->kind == FACT_USED && !i->known) {
		i->unstated = !event_part_origin(f->event);
	}
}

void shelf_apply(struct shelf *s, uint32_t life, const struct fact *f, uint32_t at,
		 struct life_line *line)
{
	struct item *i = at == NO_ITEM ? NULL : &s->item[at];
	struct rack *r = life == IN_STOCK ? NULL : &s->rack[life];
	line->doubts |= erasure_own_doubts(f->event, i ? i->type : 0, i ? i->size : 0);
	if (line->doubts)
		line->notes |= NOTE_IMPLAUSIBLE;
	if (r && f->kind == FACT_EMPTY) {
		r->none = true;
		r->missing = false;
	} else if (r && !i && s->count == SHELF_MAX) {
		r->overflow = true;
	}
	if (!i)
		return;
	if (r && i->medium && f->kind != FACT_CAME)
		find_in_device(s, at, life, f);
	/* The data of an entry is at least as recent as its device's arrival. */
	if (r && !i->known)
		i->changed = fact_is_fitting(f) ? line->input : r->arrival;
	if (!r && f->kind == FACT_TAKEN && i->taken_from != IN_STOCK)
		i->entry.removal = line->input;
	else if ((r && f->kind == FACT_TAKEN) || f->kind == FACT_CAME)
		take_out(s, f->kind == FACT_TAKEN ? life : IN_STOCK, at);
	else
		shelf_put(s, at, life);
	if (i->medium) {
		const struct looks described = looks_of(f, i->number != NO_ITEM);
		looks_merge(&i->looks, &described);
		learn_type(i, f->medium);
		if (r && f->kind == FACT_SEEN)
			r->missing = r->emptied = false;
		apply_to_medium(i, f, line, r && r->is_phone ? &s->lives->life[life] : NULL);
		judge_level(i);
	}
	i->known = true;
}

/* --- the state of a device's data --- */

bool shelf_has_unseen_disk(const struct shelf *s, uint32_t life)
{
	const struct rack *r = &s->rack[life];
	return r->unseen.displaced_by || (!r->none && !has_current_medium(s, r));
}

struct census_entry shelf_arrival_entry(const struct shelf *s, uint32_t life)
{
	const struct rack *r = &s->rack[life];
	if (r->unseen.displaced_by)
		return r->unseen;
	return (struct census_entry){ .opened = r->arrival, .is_original = !r->has_returned };
}

enum data_state disk_data(enum data_state state, const struct life_line *by)
{
	return data_is_gone(state) && by && by->doubts ? DATA_DOUBTED : state;
}

bool item_is_clean(const struct item *i)
{
	return data_is_gone(disk_data(i->state, i->by));
}

bool shelf_knows_media(const struct shelf *s, uint32_t life)
{
	return !shelf_has_unseen_disk(s, life) && !s->rack[life].missing;
}

bool shelf_has_foreign_data(const struct shelf *s, uint32_t life)
{
	bool has_data = false;
	for (uint32_t at = s->rack[life].first; at != NO_ITEM; at = s->item[at].next)
		has_data |= s->item[at].foreign && !item_is_clean(&s->item[at]);
	return has_data;
}

bool shelf_has_data(const struct shelf *s, uint32_t life)
{
	bool has_data = s->rack[life].overflow;
	for (uint32_t at = s->rack[life].first; at != NO_ITEM; at = s->item[at].next)
		has_data |= data_is_left(s->item[at].state) && !s->item[at].unstated;
	return has_data;
}

enum data_state shelf_worst(const struct shelf *s, uint32_t life)
{
	const struct rack *r = &s->rack[life];
	enum data_state worst = r->overflow                  ? DATA_TO_ERASE
				: shelf_knows_media(s, life) ? DATA_NO_MEDIUM
							     : DATA_UNKNOWN;
	if (worst == DATA_NO_MEDIUM && r->count == 0 && r->former)
		return r->former;
	for (uint32_t at = r->first; at != NO_ITEM; at = s->item[at].next) {
		const struct item *i = &s->item[at];
		worst = data_worse(worst, disk_data(i->state, i->by));
	}
	return worst;
}
