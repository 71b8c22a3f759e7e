/* Asks tracd what is known, and finds it in the answer. */
#include "cli/core/provenance/provenance.h"

#include <stdio.h>
#include <string.h>

#include "proto/device/device.h"
#include "proto/event/id.h"
#include "proto/history/history.h"
#include "proto/ident/ident.h"
#include "proto/redaction/serial_code.h"
#include "proto/wire/unpack.h"

/* So many identifiers that look the same are looked up. */
#define ALIKE_MAX 5

/* --- devices --- */

int known_look(const struct client *c, const char *value, struct view *v, struct fault *f)
{
	const struct query_request q = { .client = (struct client *)c, .text = value };
	struct query k;
	const int rc = query_run(&k, &q, f);
	if (rc == 0) {
		*v = k.view;
		return 0;
	}
	const bool awaits_admission = query_awaits_admission(&k, f);
	query_clear(&k);
	*v = (struct view){ 0 };
	return awaits_admission ? 0 : -1;
}

static bool has_serial(const struct life *l, const char *value)
{
	for (unsigned i = 0; i < l->ident_count; i++) {
		if (l->ident[i].kind == TRAC__IDENTIFIER_KIND__SERIAL
		    && ident_is(&l->ident[i], value))
			return true;
	}
	return false;
}

/* The only one that is meant; by_serial: that has the value as its own serial. */
static const struct life *only_life(const struct lives *all, const char *value, bool by_serial)
{
	const struct life *found = NULL;
	for (unsigned i = 0; i < all->count; i++) {
		const struct life *l = &all->life[i];
		if (l->is_shadowed || !(by_serial ? has_serial(l, value) : life_is_meant(l, value)))
			continue;
		if (found)
			return NULL;
		found = l;
	}
	return found;
}

/* A chassis with another mainboard still has the serial of the first one on it. */
const struct life *life_meant(const struct lives *all, const char *value)
{
	const struct life *found = only_life(all, value, false);
	return found ? found : only_life(all, value, true);
}

const struct life *known_device(struct client *c, const char *value, struct query *k)
{
	struct fault ignored;
	const int rc = query_run(k, &(struct query_request){ .client = c, .text = value },
				 &ignored);
	return rc == 0 ? life_meant(&k->view.lives, value) : NULL;
}

bool value_names_device(struct client *c, const char *value)
{
	struct query k;
	const bool named = known_device(c, value, &k);
	query_clear(&k);
	return named;
}

bool life_has_other(const struct life *l, Trac__IdentifierKind kind, const char *value)
{
	const struct ident own = ident_of(kind, value, "");
	bool any = false;
	for (unsigned k = 0; k < l->ident_count; k++) {
		if (l->ident[k].kind == kind && !strcmp(l->ident[k].value, own.value))
			return false;
		any |= l->ident[k].kind == kind && !ident_is_hidden_number(&l->ident[k]);
	}
	return any && *value;
}

static bool shares_imei(const struct life *l, const struct fields *device)
{
	for (unsigned k = 0; life_imei(l) && k < device->count; k++) {
		if (!strcmp(device->at[k].name, "imei")
		    && !life_has_other(l, TRAC__IDENTIFIER_KIND__IMEI, device->at[k].value))
			return true;
	}
	return false;
}

bool life_is_other_phone(const struct life *l, const struct fields *device)
{
	return life_imei(l) && fields_value(device, "imei") && !shares_imei(l, device);
}

static bool has_serial_of(const struct life *l, const struct fields *device)
{
	const char *serial = fields_value(device, "serial"), *maker = fields_value(device, "maker");
	const struct ident id = ident_of(TRAC__IDENTIFIER_KIND__SERIAL, serial, maker ? maker : "");
	for (unsigned k = 0; serial && k < l->ident_count && !l->is_shadowed; k++) {
		if (ident_same(&l->ident[k], &id))
			return true;
	}
	return false;
}

const struct life *life_of_fields(const struct lives *all, const struct fields *device,
				  const char *name)
{
	for (const struct life *l = all->life; l < all->life + all->count; l++) {
		if (!l->is_shadowed && shares_imei(l, device))
			return l;
	}
	if (!fields_value(device, "serial"))
		return life_meant(all, name);
	for (const struct life *l = all->life; l < all->life + all->count; l++) {
		if (has_serial_of(l, device) && !life_is_other_phone(l, device))
			return l;
	}
	return NULL;
}

int refuse_other_imei(const char *serial, const char *imei, const char *other, struct fault *f)
{
	return fault_set(f, FAULT_INPUT, "the serial number %.60s also belongs to a phone with the IMEI %.20s. "
			 "If %.20s is another phone, accept this item. If one phone has both IMEIs, "
			 "enter both", serial, other, imei);
}

int known_check_imei(const struct lives *all, const struct fields *device, struct fault *f)
{
	const struct life *other = NULL;
	for (const struct life *l = all->life; l < all->life + all->count; l++) {
		if (!has_serial_of(l, device) || life_is_void(l))
			continue;
		if (shares_imei(l, device))
			return 0;
		other = life_is_other_phone(l, device) ? l : other;
	}
	return !other ? 0 : refuse_other_imei(fields_value(device, "serial"),
					      fields_value(device, "imei"),
					      life_imei(other)->value, f);
}

/* --- events --- */

const struct life_line *lives_next(const struct lives *l, unsigned *life, unsigned *line)
{
	for (; *life < l->count; ++*life, *line = 0) {
		if (*line < l->life[*life].line_count)
			return &l->life[*life].line[(*line)++];
	}
	return *line < l->other_count ? &l->other[(*line)++] : NULL;
}

const struct life_line *known_event(const struct lives *l, const uint8_t id[EVENT_ID_SIZE])
{
	const struct life_line *line;
	for (unsigned k = 0, n = 0; (line = lives_next(l, &k, &n));) {
		const ProtobufCBinaryData *own = &line->input->event->id;
		if (own->len == EVENT_ID_SIZE && !memcmp(own->data, id, EVENT_ID_SIZE))
			return line;
	}
	return NULL;
}

const struct life_line *known_entry(const struct view *v, const char *reference)
{
	const struct life_line *line;
	char is[REFERENCE_MAX];
	for (unsigned k = 0, n = 0; (line = lives_next(&v->lives, &k, &n));) {
		if (!strcmp(bundle_reference(view_entry(v, line), is), reference))
			return line;
	}
	return NULL;
}

static bool begins_passage(const struct life_line *line)
{
	const Trac__Event__BodyCase kind = line->input->event->body_case;
	return line_counts(line)
	       && (kind == TRAC__EVENT__BODY_RECEIVED || kind == TRAC__EVENT__BODY_RETURNED);
}

bool known_hand_over_is_corrected(const struct life *l, const struct life_line *hand_over)
{
	const ProtobufCBinaryData *id = &hand_over->input->event->id;
	bool is_undone = false;
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		if (begins_passage(line)) {
			if (line > hand_over)
				break;
			is_undone = false;
		}
		is_undone |= line->notes & NOTE_CORRECTED
			     && line->input->event->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE
			     && !strcmp(line->input->author, hand_over->input->author);
	}
	return is_undone || (id->len == EVENT_ID_SIZE && event_id_is_of_copy(id->data));
}

/* --- what stands in events --- */

/* The question for that value, which is borrowed; look_alikes: and for those that look like it. */
static void ask_for(char *value, bool look_alikes, Trac__SearchRequest *search,
		    Trac__Request *request)
{
	trac__search_request__init(search);
	trac__request__init(request);
	search->text = value;
	search->has_look_alikes = search->look_alikes = look_alikes;
	request->body_case = TRAC__REQUEST__BODY_SEARCH;
	request->search = search;
}

/* Finds out whether the value is known itself, or others that were found for it. */
static void read_found(const Trac__Reply *r, struct alike_asked *one)
{
	struct fault ignored;                  /* without an answer, there is no hint */
	one->is_known = one->has_others = false;
	if (!r || reply_refused(r, TRAC__REPLY__BODY_SEARCH, &ignored))
		return;
	for (size_t i = 0; i < r->search->n_value; i++)
		one->is_known |= !strcmp(r->search->value[i], one->value);
	one->has_others = r->search->n_value && !one->is_known;
}

static Trac__Reply *ask_one(struct client *c, const char *typed, bool look_alikes,
			    struct alike_asked *one)
{
	Trac__SearchRequest search;
	Trac__Request request;
	struct fault ignored;
	ident_query(typed, one->value);
	ask_for(one->value, look_alikes, &search, &request);
	Trac__Reply *r = client_ask(c, &request, &ignored);
	read_found(r, one);
	return r;
}

bool identifier_is_known(struct client *c, const char *text)
{
	struct alike_asked one;
	unpack_free(ask_one(c, text, false, &one));
	return one.is_known;
}

int known_check_serials(struct client *c, const struct fields *l, struct fault *f)
{
	for (unsigned i = 0; i < l->count; i++) {
		if (fields_check_new_serial(l->at[i].name, l->at[i].value, f) < 0
		    && !identifier_is_known(c, l->at[i].value))
			return -1;
	}
	return 0;
}

void device_alike(struct client *c, const char *typed, char out[TEXT_MAX + 1])
{
	struct alike_asked one;
	Trac__Reply *r = ask_one(c, typed, true, &one);
	*out = '\0';
	for (size_t i = 0; one.has_others && i < r->search->n_value && i < ALIKE_MAX && !*out;
	     i++) {
		if (value_names_device(c, r->search->value[i]))
			snprintf(out, TEXT_MAX + 1, "%s", r->search->value[i]);
	}
	unpack_free(r);
}

/* A reply has at most 100 values, and most texts find one or none. */
#define TEXTS_MAX 80

static void match_found(const Trac__SearchReply *r, struct alike_asked *of, unsigned count)
{
	char found[TEXT_MAX + 1], asked[TEXT_MAX + 1];
	for (struct alike_asked *one = of; r->n_value && one < of + count; one++) {
		ident_confusable(one->value, asked);
		for (size_t i = 0; i < r->n_value && !one->is_known; i++) {
			if (strlen(r->value[i]) != strlen(asked))
				continue;
			ident_confusable(r->value[i], found);
			one->is_known = !strcmp(r->value[i], one->value);
			one->has_others =
				!one->is_known && (one->has_others || !strcmp(found, asked));
		}
	}
}

int devices_alike(struct client *c, struct alike_asked *of, unsigned count, bool is_local,
		  struct fault *f)
{
	char *text[TEXTS_MAX];
	Trac__SearchRequest search;
	Trac__Request request;
	ask_for(NULL, true, &search, &request);
	search.has_here = search.here = is_local;
	search.each = text;
	for (unsigned first = 0, most = TEXTS_MAX; first < count;) {
		const unsigned size = count - first < most ? count - first : most;
		search.n_each = 0;
		for (struct alike_asked *one = of + first; one < of + first + size; one++) {
			one->is_known = one->has_others = false;
			if (*one->value)
				text[search.n_each++] = one->value;
		}
		Trac__Reply *r = search.n_each ? client_ask(c, &request, f) : NULL;
		if (search.n_each && !r)
			return -1;
		const Trac__SearchReply *found = r && !r->refusal ? r->search : NULL;
		if (found && found->more && size > 1) {
			most = size / 2;
		} else {
			if (found)
				match_found(found, of + first, size);
			first += size;
		}
		unpack_free(r);
	}
	return 0;
}
