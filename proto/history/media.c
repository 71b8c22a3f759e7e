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

/* Makes the key of a medium; that of one without identifiers has no number yet. false: it has none,
 * and the event names no device. */
static bool medium_key(struct key *k, uint32_t life, const char *serial, const char *wwn)
{
	k->medium = true;
	if (serial && good_key(k, KEY_SERIAL, TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL, serial))
		return true;
	if (wwn && good_key(k, KEY_WWN, TRAC__IDENTIFIER_KIND__WWN, wwn))
		return true;
	*k = (struct key){ .text = { KEY_NAMELESS }, .medium = true };
	return life != IN_STOCK;
}

static bool fact_key(struct key *k, uint32_t life, const struct fact *f)
{
	const Trac__Part *p = f->part;
	if (!p)
		return medium_key(k, life, f->medium ? f->medium->serial : NULL,
				  f->medium ? f->medium->wwn : NULL);
	if (p->component == TRAC__COMPONENT__DISK)
		return medium_key(k, life, p->serial, NULL);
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
	char *copy = ARRAY_MORE(s->item, s->count, s->room) ? malloc(strlen(k->text) + 1) : NULL;
	if (!copy || hashtable_add(&s->by_key, keyed_hash_text(k->text)) < 0) {
		free(copy);
		s->failed = true;
		return NO_ITEM;
	}
	memcpy(copy, k->text, strlen(k->text) + 1);
	s->item[s->count] = (struct item){
		.key = copy, .ident = k->ident, .said = k->said, .medium = k->medium,
		.alias = NO_ITEM, .twin = NO_ITEM, .home = IN_STOCK, .taken_from = IN_STOCK,
		.copy = NO_ITEM, .next = NO_ITEM, .state = DATA_TO_ERASE,
	};
	return s->count++;
}

int shelf_init(struct shelf *s, const struct lives *l)
{
	*s = (struct shelf){ .rack_count = l->count, .same = l->same, .lives = l };
	s->rack = calloc((size_t)l->count + 1, sizeof *s->rack);
	if (!s->rack)
		return -1;
	for (uint32_t i = 0; i < l->count; i++)
		s->rack[i].first = s->rack[i].taken = NO_ITEM;
	return 0;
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

/* Returns the medium with this key and size, and creates it if necessary. */
static uint32_t make_sized(struct shelf *s, struct key *k, uint64_t size)
{
	uint32_t first = item_make(s, k), at;
	if (first == NO_ITEM || !size)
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

void shelf_name(struct shelf *s, const Trac__Event *e)
{
	struct fact fact[FACTS_MAX];
	struct key k;
	unsigned count = event_facts(e, fact);
	for (unsigned i = 0; i < count && !s->failed; i++) {
		const Trac__Medium *m = fact[i].medium;
		if (!fact_key(&k, IN_STOCK, &fact[i]) || k.text[0] != KEY_SERIAL)
			continue;
		uint32_t at = make_sized(s, &k, fact_size(&fact[i]));
		if (at != NO_ITEM)
			learn_type(&s->item[at], m);
		if (at != NO_ITEM && m && m->wwn)
			tie_wwn(s, at, m->wwn);
	}
}

/* --- places --- */

static bool is_named(const struct item *i)
{
	return i->key[0] != KEY_NAMELESS;
}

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

static void come_home(struct shelf *s, uint32_t at, uint32_t life)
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
	list_append(s, &r->first, &r->count, at);
}

/* --- media without identifiers --- */

/* The medium of a list that a fact is about although one of both lacks a name; or NO_ITEM. */
static uint32_t fit_in_list(const struct shelf *s, uint32_t first, bool alone,
			    const struct fact *f, bool named)
{
	uint32_t best = NO_ITEM;
	unsigned most = 0;
	for (uint32_t at = first; at != NO_ITEM; at = s->item[at].next) {
		const struct item *i = &s->item[at];
		const bool is_gone = i->obsolete
				     || (i->state == DATA_DESTROYED && f->kind == FACT_SEEN);
		const unsigned fit = is_gone ? 0 : looks_fit(&i->looks, i->state, f, named, alone);
		if (fit > most) {
			most = fit;
			best = at;
		}
	}
	if (most && !looks_settle(&s->item[best].looks, s->item[best].state, f, named))
		return NO_ITEM;
	return best;
}

/* Searches the device, then the media that were taken out of it: these may be erased or destroyed
 * later, and a removal may be recorded twice. */
static uint32_t best_fit(const struct shelf *s, uint32_t life, const struct fact *f, bool named)
{
	const struct rack *r = &s->rack[life];
	unsigned present = 0;
	for (uint32_t at = r->first; at != NO_ITEM; at = s->item[at].next)
		present += !s->item[at].obsolete;
	const uint32_t inside = fit_in_list(s, r->first, present == 1, f, named);
	if (inside != NO_ITEM || f->kind == FACT_SEEN || (f->kind == FACT_TAKEN && named))
		return inside;
	return fit_in_list(s, r->taken, r->taken_count == 1, f, named);
}

/* A phone has one built-in storage, however events describe it. Returns NO_ITEM if none is known
 * yet, or if the fact is about a further medium. */
static uint32_t find_built_in(const struct shelf *s, uint32_t life, const struct fact *f)
{
	const struct rack *r = &s->rack[life];
	const bool has_one = r->count == 1
			     && s->lives->life[life].type == TRAC__DEVICE_TYPE__SMARTPHONE;
	if (f->kind == FACT_USED || f->kind == FACT_NEW)
		return NO_ITEM;
	for (uint32_t at = r->first; at != NO_ITEM; at = s->item[at].next) {
		const struct item *i = &s->item[at];
		if ((has_one || !is_named(i)) && i->looks.last != f->event
		    && i->state != DATA_DESTROYED)
			return at;
	}
	return NO_ITEM;
}

uint32_t shelf_find(struct shelf *s, uint32_t life, const struct fact *f)
{
	struct key k;
	if (f->kind == FACT_EMPTY || !fact_key(&k, life, f))
		return NO_ITEM;
	const bool is_phone = life != IN_STOCK && life_is_phone(&s->lives->life[life]);
	if (is_phone && k.text[0] == KEY_SERIAL
	    && phone_names_storage(&s->lives->life[life], k.said))
		medium_key(&k, life, NULL, NULL);
	if (k.text[0] == KEY_NAMELESS) {
		uint32_t known = best_fit(s, life, f, false);
		if (known == NO_ITEM && is_phone)
			known = find_built_in(s, life, f);
		add_number(k.text + 1, s->count, 32);
		return known == NO_ITEM ? item_make(s, &k) : known;
	}
	uint32_t at = item_make(s, &k);
	bool alias = at != NO_ITEM && s->item[at].alias != NO_ITEM;
	return alias ? s->item[at].alias : choose_twin(s, at, f);
}

uint32_t shelf_nameless(const struct shelf *s, uint32_t life, uint32_t at, const struct fact *f)
{
	const struct item *i = &s->item[at];
	if (i->known || !i->medium || !is_named(i) || life == IN_STOCK)
		return NO_ITEM;
	return best_fit(s, life, f, true);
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
	i->uses = from->uses;
	i->foreign = from->foreign;
	i->unstated = from->unstated;
}

void shelf_adopt(struct shelf *s, uint32_t life, uint32_t at, uint32_t nameless)
{
	take_state(&s->item[at], &s->item[nameless]);
	leave_home(s, nameless);
	come_home(s, at, life);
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
	i->size = from->size;
	i->type = from->type;
	i->copy = from->copy;
	from->copy = copy;
	if (life != IN_STOCK || from->state == DATA_FAILED) {
		take_state(i, from);
		i->obsolete = from->obsolete;
	}
	if (life != IN_STOCK)
		come_home(s, copy, life);
	return copy;
}

/* --- the rule --- */

static void set_state(struct item *i, enum data_state state, const struct life_line *by)
{
	i->state = state;
	i->by = by;
	i->since = by ? by->input : NULL;
	i->outdated = i->retry = NULL;
	i->obsolete = i->unstated = false;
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
	if (i->state != DATA_ERASED)
		return;
	set_state(i, DATA_TO_ERASE, NULL);
	i->outdated = erasure;
}

/* True if the medium was made clean before its device arrived. A first arrival is compared by day,
 * because it is often recorded without a time, or after the work of that day. */
static bool is_older_than_arrival(const struct item *i, const struct rack *r)
{
	if (i->state != DATA_ERASED || !r->arrival)
		return false;
	if (r->used)
		return order_compare(i->since, r->arrival) < 0;
	return event_day(i->since->event) < event_day(r->arrival->event);
}

void shelf_arrive(struct shelf *s, uint32_t life, const struct life_input *at, bool used)
{
	struct rack *r = &s->rack[life];
	r->arrival = at;
	r->used = used;
	r->none &= !used;          /* its user may have added a disk */
	if (used) {                /* An unnamed disk is then not one that was removed earlier. */
		r->taken = NO_ITEM;
		r->taken_count = 0;
	}
	for (uint32_t k = r->first; k != NO_ITEM; k = s->item[k].next) {
		struct item *i = &s->item[k];
		if (used || is_older_than_arrival(i, r))
			void_erasure(i);
		i->obsolete |= used && i->state == DATA_DESTROYED;
		i->foreign &= !used;
	}
}

/* True if an installation states that the device had no disk before. */
static bool had_no_disk(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_UPGRADED && e->upgraded->has_before_bytes
	       && e->upgraded->before_bytes == 0;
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
	/* A replacement proves nothing about a disk that nobody recorded. A disk that is erased in
	 * a device without disks shows that the device was not empty. */
	if (is_installed ? r->count == 0 && !r->none && !had_no_disk(f->event)
			 : r->emptied && f->kind == FACT_ERASED)
		r->missing = true;
	if (from && !from->away && data_is_left(i->state))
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
static bool ties_with_failure(const struct item *i, const Trac__Event *success)
{
	if (i->state != DATA_FAILED)
		return false;
	const Trac__Event *failure = i->by->input->event;
	if (failure->time_ms == success->time_ms)
		return success->time_ms != success->recorded_ms;
	return failure->recorded_ms > success->recorded_ms && event_has_only_day(failure)
	       && event_day(failure) == event_day(success);
}

static void erase(struct shelf *s, struct item *i, const struct life_line *line)
{
	if (ties_with_failure(i, line->input->event)) {
		i->retry = line;
		return;
	}
	set_state(i, DATA_ERASED, line);
	if (i->home == IN_STOCK)
		return;
	for (uint32_t k = s->rack[i->home].first; k != NO_ITEM; k = s->item[k].next) {
		struct item *other = &s->item[k];
		if (other->state == DATA_FAILED && looks_confusable(&other->looks, &i->looks))
			other->retry = line;
	}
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
	r->missing &= here;        /* otherwise this removal explains where the disk went */
	r->none |= !has_current_medium(s, r) && (here || !i->known);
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

static void apply_to_medium(struct shelf *s, struct item *i, const struct fact *f,
			    const struct life_line *line)
{
	if (f->kind == FACT_ERASED) {
		erase(s, i, line);
	} else if (f->kind == FACT_FAILED || (line->doubts & DOUBT_DEGAUSSED_FLASH)) {
		set_state(i, DATA_FAILED, line);
	} else if (f->kind == FACT_DESTROYED) {
		set_state(i, DATA_DESTROYED, line);
	} else if (f->kind == FACT_CAME) {     /* its donor has used it, whatever was known */
		if (!is_erased_on_arrival(i, f->event))
			set_state(i, DATA_TO_ERASE, NULL);
		i->uses++;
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
	if (f->kind == FACT_TAKEN || f->kind == FACT_CAME)
		take_out(s, f->kind == FACT_TAKEN ? life : IN_STOCK, at);
	else
		come_home(s, at, life);
	if (i->medium) {
		looks_learn(&i->looks, f, is_named(i));
		learn_type(i, f->medium);
		if (r && f->kind == FACT_SEEN)
			r->missing = r->emptied = false;
		apply_to_medium(s, i, f, line);
	}
	i->known = true;
}

/* --- the state of a device's data --- */

bool shelf_was_removed(const struct shelf *s, uint32_t life, const Trac__Medium *m)
{
	struct key k;
	if (!m || !medium_key(&k, IN_STOCK, m->serial, m->wwn))
		return false;
	uint32_t at = item_of(s, k.text);
	while (at != NO_ITEM && s->item[at].taken_from != life)
		at = s->item[at].copy;
	return at != NO_ITEM;
}

bool item_is_clean(const struct item *i)
{
	return !data_is_left(i->state) && !(i->by && i->by->doubts);
}

bool shelf_knows_media(const struct shelf *s, uint32_t life)
{
	const struct rack *r = &s->rack[life];
	return (r->none || has_current_medium(s, r)) && !r->missing;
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
	/* from best to worst */
	static const int rank[] = {
		[DATA_NO_MEDIUM] = 0, [DATA_DESTROYED] = 1, [DATA_ERASED] = 2, [DATA_DOUBTED] = 3,
		[DATA_UNKNOWN] = 4, [DATA_TO_ERASE] = 5, [DATA_FAILED] = 6,
	};
	const struct rack *r = &s->rack[life];
	enum data_state worst = r->overflow ? DATA_TO_ERASE
		: shelf_knows_media(s, life) ? DATA_NO_MEDIUM : DATA_UNKNOWN;
	for (uint32_t at = r->first; at != NO_ITEM; at = s->item[at].next) {
		const struct item *i = &s->item[at];
		const enum data_state state = data_is_left(i->state) || item_is_clean(i)
			? i->state : DATA_DOUBTED;
		if (rank[state] > rank[worst])
			worst = state;
	}
	return worst;
}
