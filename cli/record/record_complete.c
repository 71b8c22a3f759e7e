/* Offers the kinds, actions, fields and values of trac record to a shell. */
#include "cli/record/record_complete.h"

#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/client/client.h"
#include "cli/core/wording/edit_field.h"
#include "proto/wire/unpack.h"

static void offer_kinds(const struct completion *request)
{
	const struct action_type *action;
	struct fault ignored;
	for (unsigned i = 0; action_get(i); i++) {
		const char *name = action_word(i);
		if (statement_find_kind(name, &action, &ignored)
		    && strcmp(name, action_kind(action_get(i))->name) != 0)
			complete_offer(request, name);
	}
	for (unsigned i = 0; i < KIND_COUNT; i++)
		complete_offer(request, kind_at(i)->name);
}

static void offer_field(const struct completion *request, const char *outer, const char *name)
{
	char word[2 * FIELD_NAME_SIZE];
	snprintf(word, sizeof word, "%s%s%s=", outer, *outer ? "." : "", name);
	complete_offer(request, word);
}

static void offer_fields(const struct completion *request, const struct kind *k)
{
	static const char *const common[] = {
		"serial",   "maker",     "imei", "label",      "asset_tag", "date", "lot",
		"operator", "agreement", "id",   "attachment", "commune",   "note",
	};
	for (size_t i = 0; i < sizeof common / sizeof *common; i++)
		offer_field(request, "", common[i]);
	for (const struct field_rule *rule = k->field; rule->name; rule++) {
		const ProtobufCFieldDescriptor *d = form_field(k, rule->name);
		const bool has_parts = d->type == PROTOBUF_C_TYPE_MESSAGE;
		if (!has_parts || d->label == PROTOBUF_C_LABEL_REPEATED)
			offer_field(request, "", rule->name);
		for (const struct field_rule *part = has_parts ? message_rules(d->descriptor)
							       : NULL;
		     part && part->name; part++)
			offer_field(request, rule->name, part->name);
	}
}

static void offer_workshops(const struct completion *request)
{
	struct fault ignored;
	Trac__Reply *r = client_ask_plain(request->context->home, TRAC__REQUEST__BODY_MEMBERS,
					  TRAC__REPLY__BODY_MEMBERS, &ignored);
	for (size_t i = 0; r && i < r->members->n_member; i++) {
		const Trac__Member *m = r->members->member[i]->member;
		if (m && m->role == TRAC__ROLE__WORKSHOP)
			complete_offer(request, m->name);
	}
	unpack_free(r);
}

static void offer_values(struct completion request, const struct kind *k, size_t name_size)
{
	char typed[FIELD_NAME_SIZE], name[FIELD_NAME_SIZE], prefix[FIELD_NAME_SIZE + 1];
	struct fault ignored;
	snprintf(typed, sizeof typed, "%.*s", (int)name_size, request.word);
	snprintf(prefix, sizeof prefix, "%s=", typed);
	const ProtobufCFieldDescriptor *d = field_typed(k, typed, name, &ignored) == 0
						    ? form_field(k, name)
						    : NULL;
	request.prefix = prefix;
	request.word += name_size + 1;
	if (d && k->tag == TRAC__EVENT__BODY_TRANSFER_SENT && !strcmp(name, "recipient"))
		offer_workshops(&request);
	if (d && d->type == PROTOBUF_C_TYPE_ENUM)
		complete_words(&request, d->descriptor);
	if (d && d->type == PROTOBUF_C_TYPE_BOOL) {
		complete_offer(&request, "yes");
		complete_offer(&request, "no");
	}
}

void record_complete(const struct completion *request)
{
	const struct arguments *a = request->before;
	const char *word = given(a, "kind") ? given(a, "kind") : a->count ? a->operand[0] : NULL;
	const char *equals = strchr(request->word, '=');
	const struct action_type *action;
	struct fault ignored;
	const struct kind *k = word ? statement_find_kind(word, &action, &ignored) : NULL;
	if (complete_is_option(request, "kind") || (!request->option && !word))
		offer_kinds(request);
	else if (k && !request->option && equals)
		offer_values(*request, k, (size_t)(equals - request->word));
	else if (k && !request->option)
		offer_fields(request, k);
}

void edit_complete(const struct completion *request)
{
	if (request->option || !request->before->count)
		return;
	for (enum edit_field i = 0; i < EDIT_FIELDS; i++)
		offer_field(request, "", i == EDIT_BRAND ? "maker" : edit_name(i));
}
