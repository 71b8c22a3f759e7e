/* Beneficiary tokens, and their commitments in events. */
#include "cli/core/recording/beneficiary.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/fields/body.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/core/recording/internal.h"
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

static void replace(struct field *at, const char *name, const char *value)
{
	char *new_name = strdup(name), *new_value = strdup(value);
	free(at->name);
	free(at->value);
	*at = (struct field){ new_name, new_value };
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
	if (beneficiary_ask(c, &commit, out, commitment, f) == 0) {
		replace(at, "commitment", commitment);
		return 0;
	}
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

int beneficiary_forget(const char *home, const char *text, struct fault *f)
{
	uint8_t token[TOKEN_SIZE];
	struct client client;
	if (token_read(text, token, f) < 0 || client_open(&client, home, f) < 0)
		return -1;
	Trac__Reply *r = forget(&client, token, f);
	client_close(&client);
	if (!r || reply_refused(r, TRAC__REPLY__BODY_FORGET, f)) {
		unpack_free(r);
		return -1;
	}
	unsigned destroyed = r->forget->destroyed;
	unpack_free(r);
	return (int)destroyed;
}

Trac__Reply *beneficiary_events(const char *home, const char *text, struct fault *f)
{
	Trac__CommitRequest q = TRAC__COMMIT_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	uint8_t token[TOKEN_SIZE];
	if (token_read(text, token, f) < 0)
		return NULL;
	q.has_token = q.has_list = q.list = true;
	q.token = (ProtobufCBinaryData){ sizeof token, token };
	request.body_case = TRAC__REQUEST__BODY_COMMIT;
	request.commit = &q;
	return client_ask_once(home, &request, TRAC__REPLY__BODY_COMMIT, f);
}
