/* Beneficiary tokens: commitments in events, trac beneficiary and trac forget. */
#include "cli/actions/beneficiary.h"

#include <stdlib.h>
#include <string.h>

#include "cli/actions/given_id.h"
#include "cli/output/body.h"
#include "cli/output/json.h"
#include "cli/output/lang.h"
#include "cli/output/text.h"
#include "cli/verb.h"
#include "proto/wire/unpack.h"

#define TOKEN_SIZE 16

static int token_read(const char *text, uint8_t token[TOKEN_SIZE], struct fault *f)
{
	if (hex_read(token, TOKEN_SIZE, text) == 0)
		return 0;
	return fault_set(f, FAULT_INPUT, "a beneficiary token must be the 32 hexadecimal digits "
					 "that trac record printed. To create a token, record an "
					 "event with beneficiary=new");
}

/* --- commitment of an event --- */

/* Whether events of this kind have a field for a commitment. */
static bool kind_commits(const struct fields *l)
{
	const char *name = fields_value(l, "kind");
	const struct kind *k = name ? kind_by_name(name) : NULL;
	return k && protobuf_c_message_descriptor_get_field_by_name(kind_body_type(k),
								    "commitment");
}

static int beneficiary_ask(struct client *c, Trac__CommitRequest *commit, struct beneficiary *out,
			   char commitment[65], struct fault *f)
{
	Trac__Request request = TRAC__REQUEST__INIT;
	request.body_case = TRAC__REQUEST__BODY_COMMIT;
	request.commit = commit;
	Trac__Reply *r = client_answer(c, &request, TRAC__REPLY__BODY_COMMIT, f);
	int rc = 0;
	if (!r)
		return -1;
	const Trac__CommitReply *a = r->commit;
	if (a->token.len == TOKEN_SIZE && a->commitment.len == 32) {
		hex_write(out->token, a->token.data, TOKEN_SIZE);
		hex_write(commitment, a->commitment.data, 32);
	} else {
		rc = fault_set(f, FAULT_PROTOCOL, "the reply from tracd has no valid token (the "
						  "random code that stands for a beneficiary)");
	}
	unpack_free(r);
	return rc;
}

/* Fails as beneficiary_ask() does for an unknown token, but creates no key. */
static int check_token(struct client *c, uint8_t token[TOKEN_SIZE], struct fault *f)
{
	Trac__CommitRequest list = TRAC__COMMIT_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	list.has_token = list.has_list = list.list = true;
	list.token = (ProtobufCBinaryData){ TOKEN_SIZE, token };
	request.body_case = TRAC__REQUEST__BODY_COMMIT;
	request.commit = &list;
	Trac__Reply *r = client_answer(c, &request, TRAC__REPLY__BODY_COMMIT, f);
	const int rc = r ? 0 : -1;
	unpack_free(r);
	return rc;
}

static int replace(struct field *at, const char *name, const char *value, struct fault *f)
{
	char *new_name = strdup(name), *new_value = strdup(value);
	if (!new_name || !new_value) {
		free(new_name);
		free(new_value);
		return fault_set(f, FAULT_IO, "no memory");
	}
	free(at->name);
	free(at->value);
	*at = (struct field){ new_name, new_value };
	return 0;
}

int beneficiary_fields(struct client *c, struct fields *l, const uint8_t default_id[EVENT_ID_SIZE],
		       bool is_dry_run, struct beneficiary *out, struct fault *f)
{
	Trac__CommitRequest commit = TRAC__COMMIT_REQUEST__INIT;
	uint8_t token[TOKEN_SIZE], id[EVENT_ID_SIZE];
	char commitment[65];
	struct field *at = NULL;
	*out = (struct beneficiary){ .is_new = false };
	for (unsigned i = 0; i < l->count && !at; i++)
		at = strcmp(l->at[i].name, "beneficiary") ? NULL : &l->at[i];
	if (!at)
		return 0;
	if (!kind_commits(l))
		return fault_set(f, FAULT_INPUT, "beneficiary: only made_available and "
						 "training_given events can have this field");
	out->is_new = says_new(at->value);
	if (!out->is_new && token_read(at->value, token, f) < 0)
		return -1;
	const char *given_id = fields_value(l, "id");
	if (!given_id || hex_read(id, sizeof id, given_id) < 0)
		memcpy(id, default_id, sizeof id);   /* fields_event() reports a bad id */
	memcpy(out->event, id, sizeof id);
	commit.has_event = true;
	commit.event = (ProtobufCBinaryData){ sizeof id, id };
	commit.has_token = !out->is_new;
	commit.token = (ProtobufCBinaryData){ sizeof token, token };
	/* A retry gets the token of the first request, and is valid after that was forgotten. */
	const bool may_lack_token = out->is_new || given_id_is_recorded(c, l);
	if (is_dry_run) {
		fields_drop(l, "beneficiary");
		return may_lack_token ? 0 : check_token(c, token, f);
	}
	if (beneficiary_ask(c, &commit, out, commitment, f) == 0)
		return replace(at, "commitment", commitment, f);
	if (!may_lack_token || f->code != FAULT_ABSENT)
		return -1;
	out->is_new = false;
	fields_drop(l, "beneficiary");
	return 0;
}

static Trac__Reply *forget(struct client *c, uint8_t token[TOKEN_SIZE], struct fault *f)
{
	Trac__ForgetRequest q = TRAC__FORGET_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	q.has_token = true;
	q.token = (ProtobufCBinaryData){ TOKEN_SIZE, token };
	request.body_case = TRAC__REQUEST__BODY_FORGET;
	request.forget = &q;
	return client_ask(c, &request, f);
}

void beneficiary_undo(struct client *c, const struct beneficiary *b)
{
	uint8_t token[TOKEN_SIZE];
	struct fault f;
	if (b->is_new && !made_id_is_recorded(c, b->event) && c->fd >= 0
	    && hex_read(token, sizeof token, b->token) == 0)
		unpack_free(forget(c, token, &f));
}

/* --- trac forget --- */

static int run_forget(struct context *c, const struct arguments *a, struct fault *f)
{
	uint8_t token[TOKEN_SIZE];
	struct client client;
	if (token_read(a->operand[0], token, f) < 0 || client_open(&client, c->home, f) < 0)
		return -1;
	Trac__Reply *r = forget(&client, token, f);
	client_close(&client);
	if (!r || reply_refused(r, TRAC__REPLY__BODY_FORGET, f)) {
		unpack_free(r);
		return -1;
	}
	unsigned destroyed = r->forget->destroyed;
	unpack_free(r);
	if (c->json)
		return json_print(c->out, json_pack("{s:i}", "destroyed", (int)destroyed), f);
	if (!c->quiet)
		fprintf(c->out, _("Keys destroyed: %u. No event can be linked to this person any "
				  "more. All proofs remain valid.\n"), destroyed);
	return 0;
}

/* --- trac beneficiary --- */

/* What the list of who got a device has of an event; NULL: nothing. */
static Trac__Event *kept_of(const Trac__Reply *kept, const ProtobufCBinaryData *id)
{
	for (size_t i = 0; kept && i < kept->recipients->n_event; i++) {
		const ProtobufCBinaryData *bytes = &kept->recipients->event[i];
		struct fault ignored;
		Trac__Event *e = event_open((struct span){ bytes->data, bytes->len }, &ignored);
		if (e && e->id.len == id->len && !memcmp(e->id.data, id->data, id->len))
			return e;
		unpack_free(e);
	}
	return NULL;
}

static int print_tied(struct context *c, const Trac__CommitReply *a, bool detail, struct fault *f)
{
	Trac__Reply *kept;
	struct buffer said;
	if (client_hand_overs(c->home, a->event, a->n_event, &kept, f) < 0)
		return -1;
	json_t *list = json_array();
	buffer_init(&said, ENTRY_SIZE_MAX);
	for (size_t i = 0; i < a->n_event && i < a->n_tied && i < a->n_reference; i++) {
		Trac__Event *e = kept_of(kept, &a->event[i]);
		json_t *body = e ? body_json(e) : NULL;
		json_object_del(body, "commitment");
		json_array_append_new(list, json_pack(
			"{s:o, s:o, s:o?, s:o}", "reference", json_text(a->reference[i]),
			"id", json_hex((struct span){ a->event[i].data, a->event[i].len }),
			"kept", body,
			"commitment", json_hex((struct span){ a->tied[i].data, a->tied[i].len })));
		write_format(&said, "%s%s", *a->reference[i] ? a->reference[i] : _("(not recorded)"),
			     e && detail ? "  " : "");
		if (e && detail)
			body_words(e, c->french, &said);
		write_format(&said, "\n");
		unpack_free(e);
	}
	if (!c->json)
		fputs(said.used ? text_end(&said) : _("no event is linked to this token (the "
						      "random code that stands for a "
						      "beneficiary)\n"),
						    c->out);
	const int rc = c->json ? json_print(c->out, json_pack("{s:O}", "events", list), f) : 0;
	json_decref(list);
	buffer_clear(&said);
	unpack_free(kept);
	return rc;
}

static int run_beneficiary(struct context *c, const struct arguments *a, struct fault *f)
{
	Trac__CommitRequest q = TRAC__COMMIT_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	uint8_t token[TOKEN_SIZE];
	if (token_read(a->operand[0], token, f) < 0)
		return -1;
	q.has_token = q.has_list = q.list = true;
	q.token = (ProtobufCBinaryData){ sizeof token, token };
	request.body_case = TRAC__REQUEST__BODY_COMMIT;
	request.commit = &q;
	Trac__Reply *r = client_ask_once(c->home, &request, TRAC__REPLY__BODY_COMMIT, f);
	if (!r)
		return -1;
	const int rc = print_tied(c, r->commit, given(a, "detail"), f);
	unpack_free(r);
	return rc;
}

const struct verb verb_privacy_forget = {
	.name = "privacy forget", .alias = "forget", .operands = "TOKEN",
	.summary = N_("destroy the keys that link events to a beneficiary"),
	.manual = N_("Destroys the keys that link events to the beneficiary whom TOKEN identifies. "
		     "The events\n"
		     "and their proofs remain valid, but nobody can tell any more that the events "
		     "concern\n"
		     "the same person. This cannot be undone. The keys are overwritten in place; "
		     "old copies may\n"
		     "remain on flash storage and in file system snapshots until that space is "
		     "reused. Backups\n"
		     "made by older versions of tracd may also contain the keys.\n\n"
		     "Example:\n"
		     "  trac privacy forget 3f9a1c0e5b7d42869e0a7c1d5f3b8a24"),
	.json = "{\"destroyed\": N}", .least = 1, .most = 1, .run = run_forget,
};

static const struct option_row option[] = {
	{ "detail", 'd', NULL, false, N_("also print what each event records about the "
					 "beneficiary's household") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_beneficiary = {
	.name = "beneficiary", .operands = "TOKEN",
	.summary = N_("list the events that concern a beneficiary"),
	.manual = N_("TOKEN identifies a person in your own records. The token is printed once, "
		     "when you run\n"
		     "trac record made_available ... beneficiary=new. Only this node knows which "
		     "events belong\n"
		     "to a token. The details of that person's household (see trac household) also "
		     "stay here,\n"
		     "but a network founded with an older version of tracd may have them in its "
		     "shared logs.\n\n"
		     "Example:\n"
		     "  trac beneficiary 3f9a1c0e5b7d42869e0a7c1d5f3b8a24"),
	.json = "{\"events\": [{\"reference\", \"id\": hex, \"commitment\": hex, \"kept\": {fields} or null}]}",
	.option = option, .least = 1, .most = 1, .run = run_beneficiary,
};
