/* Lookup of devices and choice of their names. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/fields/body.h"
#include "cli/core/home/home.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/messages.h"
#include "cli/core/output/observer.h"
#include "cli/core/provenance/internal.h"
#include "cli/core/provenance/provenance.h"
#include "proto/device/device.h"
#include "proto/members/policy.h"
#include "proto/redaction/erases.h"
#include "proto/redaction/leaves.h"
#include "proto/wire/unpack.h"

int query_fold(struct query *k, const struct query_request *q, struct fault *f)
{
	struct view *v = &k->view;
	struct texts *typed = NULL;
	if (q->choose_texts) {
		view_decode(v);
		if (q->choose_texts(q->context, v, &typed, f) < 0)
			return -1;
		view_fold(v, typed);
		return 0;
	}
	typed = v->home ? typed_open(v->home) : NULL;
	view_fold(v, typed);
	typed_close(typed);
	return 0;
}

static Trac__LookupRequest make_lookup(const struct query_request *q)
{
	Trac__LookupRequest lookup = TRAC__LOOKUP_REQUEST__INIT;
	lookup.has_scope = true;
	lookup.has_here = lookup.here = q->is_local;
	lookup.has_year = q->year != 0;
	lookup.year = q->year;
	lookup.query = (char *)q->text;
	lookup.device = (char **)q->list;
	lookup.n_device = q->count;
	if (q->year)
		lookup.scope = TRAC__LOOKUP_SCOPE__LOOKUP_DONOR;
	else if (!q->text)
		lookup.scope = TRAC__LOOKUP_SCOPE__LOOKUP_LIST;
	else
		lookup.scope = q->scope ? q->scope : TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE;
	return lookup;
}

int query_check_text(const char *text, struct fault *f)
{
	if (strlen(text) <= TEXT_MAX && text_is_clean(text, strlen(text)))
		return 0;
	return fault_set(f, FAULT_USAGE, "the identifier must be plain text of at most %d bytes",
			 TEXT_MAX);
}

int query_run(struct query *k, const struct query_request *q, struct fault *f)
{
	Trac__LookupRequest lookup = make_lookup(q);
	struct client own = { .fd = -1 };
	*k = (struct query){ 0 };
	if (q->text && query_check_text(q->text, f) < 0)
		return -1;
	if (!q->client && client_open(&own, q->home, f) < 0)
		return -1;
	const int rc = query_fetch(k, q->client ? q->client : &own, &lookup, f);
	client_close(&own);
	k->view.listed = q->list;
	k->view.listed_count = q->count;
	return rc < 0 ? rc : query_fold(k, q, f);
}

int query_ask(struct query *k, const char *home, const char *query,
	       Trac__LookupScope scope, struct fault *f)
{
	const struct query_request q = { .home = home, .text = query, .scope = scope };
	return query_run(k, &q, f);
}

int query_read(struct query *k, struct span bundle, const uint8_t authority_key[KEY_SIZE],
	       const struct query_request *q, struct fault *f)
{
	struct view *v = &k->view;
	*k = (struct query){ .view = { .bytes.max = BUNDLE_WIDE_BYTES_MAX,
				       .home = q->home,
				       .reach.need = POLICY_DEFAULT } };
	write_bytes(&v->bytes, bundle.data, bundle.size);
	if (v->bytes.failed)
		return fault_set(f, FAULT_INPUT, "the proof file (bundle) has %zu bytes, more than "
						 "the limit of %d",
				 bundle.size, BUNDLE_WIDE_BYTES_MAX);
	bundle = (struct span){ v->bytes.data, v->bytes.used };
	if (bundle_open_in_place(&v->bundle, bundle, authority_key, f) < 0)
		return -1;
	return query_fold(k, q, f);
}

int query_read_own(struct query *k, struct buffer *bundle, const char *home,
		   const struct query_request *q, struct fault *f)
{
	*k = (struct query){
		.view = { .bytes = *bundle, .home = q->home, .reach.need = POLICY_DEFAULT }
	};
	buffer_init(bundle, bundle->max);
	return view_verify_own(&k->view, home, f) < 0 ? -1 : query_fold(k, q, f);
}

int query_write_bundle(const struct query *k, struct buffer *out, struct fault *f)
{
	pack(k->view.bundle.message, out);
	attestations_attach((struct span){ k->attestations.data, k->attestations.used }, out);
	if (out->failed)
		return fault_set(f, FAULT_LIMIT, "the answer is larger than the limit of %zu bytes",
				 out->max);
	return 0;
}

/* Leaves only the device asked for that has this entry. false: none has it. */
static bool ask_for_entry(struct view *v, const char *reference)
{
	char is[REFERENCE_MAX];
	int found = -1;
	for (unsigned i = 0; i < v->lives.count; i++) {
		const struct life *l = &v->lives.life[i];
		for (unsigned k = 0; k < l->line_count; k++) {
			if (!strcmp(bundle_reference(view_entry(v, &l->line[k]), is), reference))
				found = (int)i;
		}
	}
	for (unsigned i = 0; found >= 0 && i < v->lives.count; i++)
		v->asked[i] = (int)i == found;
	v->asked_count = found >= 0;
	return found >= 0;
}

int query_whole(struct query *k, const char *home, struct fault *f)
{
	struct query whole;
	if (!view_is_of_event(&k->view) || k->view.lives.count != 1)
		return 0;
	const struct life *l = &k->view.lives.life[0];
	int at = life_ident(l);
	if (at < 0)
		return 0;
	int rc = query_ask(&whole, home, l->ident[at].value, TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE, f);
	if (rc < 0 || !ask_for_entry(&whole.view, k->view.bundle.message->query)) {
		query_clear(&whole);
		return rc;
	}
	query_clear(k);
	*k = whole;
	return 0;
}

int query_complete(struct query *k, bool is_optional, struct fault *f)
{
	struct view *const v = &k->view;
	char text[FAULT_TEXT_MAX];
	Trac__Reply *r;
	size_t count = 0;
	ProtobufCBinaryData *id = calloc(v->count + 1, sizeof *id);
	for (unsigned i = 0; i < v->count; i++) {
		const Trac__Event *e = v->event[i];
		if (e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE && e->has_kept)
			id[count++] = e->id;
	}
	int rc = client_hand_overs(v->home, id, count, &r, f);
	free(id);
	/* A lost connection fails the whole command, which then reports it. */
	if (rc < 0 && is_optional && client_check_operation(f) == 0) {
		observer_notice(_("warning: %s: %s\n"), _("the recipient cannot be read"),
			    lang_fault(f, text));
		return 0;
	}
	if (r && r->recipients->n_event)
		rc = view_complete(v, r->recipients->event, r->recipients->n_event, f);
	unpack_free(r);
	return rc;
}

int query_refuse_unknown(const struct query *k, const char *typed, struct fault *f)
{
	const struct view *v = &k->view;
	const bool is_reference = strchr(typed, '/') != NULL;
	if (reach_refuse_unknown(&v->reach, typed, f) < 0)
		return -1;
	if (view_missing(v))
		return fault_set(f, FAULT_ABSENT, "no event on this node mentions \"%s\", but this "
						  "node has not yet received all events of the "
						  "network", typed);
	if (!is_reference && !alias_is(typed) && !leaves_as_serial(typed))
		return fault_set(f, FAULT_ABSENT, "no event on this node mentions \"%s\": check the "
						  "identifier. A label or an inventory number that "
						  "could be a name is found only at the workshop "
						  "that recorded it", typed);
	return fault_set(f, FAULT_ABSENT, "no event on this node mentions \"%s\": check the "
					  "identifier", typed);
}

bool query_awaits_admission(const struct query *k, const struct fault *f)
{
	return f->code == FAULT_UNPROVED && k->view.bytes.used == 0;
}

void query_clear(struct query *k)
{
	view_clear(&k->view);
	buffer_clear(&k->attestations);
}

/* Prefers identifiers that people can read on the case; -1: identifies a part, not the device. */
static int rank(const struct ident *i)
{
	struct alias code;
	if (ident_is_of_part(i->kind))
		return -1;
	if (i->kind == TRAC__IDENTIFIER_KIND__SERIAL && i->strength != WEAK)
		return 8 + 2 * i->strength + !alias_read(i->value, &code);
	if (i->kind == TRAC__IDENTIFIER_KIND__LABEL)
		return 5 + i->strength;
	return 2 * (int)i->strength
	       + (i->kind != TRAC__IDENTIFIER_KIND__ASSET_TAG || !alias_read(i->value, &code));
}

int life_ident(const struct life *l)
{
	const struct ident *right = life_corrected_serial(l);
	int best = -1;
	if (right)
		return (int)(right - l->ident);
	for (unsigned i = 0; i < l->ident_count; i++) {
		if (rank(&l->ident[i]) >= 0
		    && (best < 0 || rank(&l->ident[i]) > rank(&l->ident[best])))
			best = (int)i;
	}
	return best;
}

static int add_ident(const struct ident *i, struct fields *out, struct fault *f)
{
	const char *word = word_of(&trac__identifier_kind__descriptor, i->kind, false);
	bool label = i->kind == TRAC__IDENTIFIER_KIND__LABEL
		     || i->kind == TRAC__IDENTIFIER_KIND__ASSET_TAG;
	if (!word)
		return 0;
	/* an event has one maker= and one scope= for all its identifiers */
	if (*i->scope && fields_add(out, label ? "scope" : "maker", i->scope, f) < 0)
		return -1;
	return fields_add(out, word, i->value, f);
}

int life_fields(const struct life *l, struct fields *out, struct fault *f)
{
	int best = life_ident(l);
	if (best < 0)
		return fault_set(f, FAULT_INPUT, "the device has no identifier of its own. Give it "
						 "a label, and record an \"identified\" event with "
						 "label=... first");
	if (l->ident[best].strength == STRONG || life_corrected_serial(l))
		return add_ident(&l->ident[best], out, f);
	/* two identifiers of medium strength identify a device as well as a strong one */
	for (unsigned i = 0; i < l->ident_count && i < EVENT_IDENTIFIERS_MAX; i++) {
		const struct ident *id = &l->ident[i];
		if (!ident_is_of_part(id->kind) && !*id->scope && add_ident(id, out, f) < 0)
			return -1;
	}
	bool there = out->count && !*l->ident[best].scope;
	return there ? 0 : add_ident(&l->ident[best], out, f);
}

void life_name(const struct life *l, bool french, struct buffer *out)
{
	int at = life_ident(l);
	if (at < 0) {
		write_format(out, "?");
		return;
	}
	const struct ident *i = &l->ident[at];
	identifier_words(word_label(&trac__identifier_kind__descriptor, i->kind, french), i->value,
			 i->scope, out);
}

bool life_is_meant(const struct life *l, const char *typed)
{
	char value[TEXT_MAX + 1];
	ident_query(typed, value);
	if (l->is_shadowed)
		return false;
	bool meant = life_bears(l, value);
	for (unsigned i = 0; i < l->ident_count && !meant; i++)
		meant = !ident_is_of_part(l->ident[i].kind) && ident_is(&l->ident[i], typed);
	return meant;
}
