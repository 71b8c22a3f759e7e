/* The tokens of the HTTP API. Only the SHA-256 of a secret is stored. A secret has 128 random bits,
 * so it needs neither a salt nor a slow hash. */
#ifndef TRAC_PRIVATE_TOKENS_H
#define TRAC_PRIVATE_TOKENS_H

#include "store/private/db.h"

/* The bits are stored in tokens.scopes. */
enum token_scope {
	TOKEN_READ = 1,
	TOKEN_WRITE = 2,
	TOKEN_UPLOAD = 4,
	TOKEN_DOCUMENTS = 8,
	TOKEN_NAMES = 16,
};
#define TOKEN_SCOPES_ALL (2 * TOKEN_NAMES - 1)

#define TOKEN_NAME_MAX 63
#define TOKEN_RANDOM_SIZE 16
#define TOKEN_PREFIX "trac_"
#define TOKEN_SECRET_SIZE (sizeof TOKEN_PREFIX + 2 * TOKEN_RANDOM_SIZE)

struct token {
	int64_t id;
	char name[TOKEN_NAME_MAX + 1];
	unsigned scopes;
	int64_t created_ms;
	int64_t used_ms; /* 0: never; see tokens_note_use() */
};

/* The name that users type, such as "read". */
const char *token_scope_name(enum token_scope scope);
/* Parses a list such as "read,write". FAULT_USAGE. */
int token_scopes_parse(const char *text, unsigned *out, struct fault *f);

/* Creates a token from random bytes, and writes its secret. FAULT_USAGE: the name is invalid.
 * FAULT_INPUT: the name is in use. */
int tokens_add(struct private_db *db, const char *name, unsigned scopes, int64_t now_ms,
	       const uint8_t random[TOKEN_RANDOM_SIZE], char secret[TOKEN_SECRET_SIZE],
	       struct fault *f);
/* Deletes a token. FAULT_ABSENT. */
int tokens_revoke(struct private_db *db, const char *name, struct fault *f);

/* Finds the token with this secret. Returns 1, 0 if there is none, or -1. */
int tokens_find(struct private_db *db, const char *secret, struct token *out, struct fault *f);
/* Stores the time of the first use on each day. Other uses write nothing. */
int tokens_note_use(struct private_db *db, const struct token *t, int64_t now_ms, struct fault *f);

/* Visits all tokens in the order of their names. The query is open during each call. */
typedef void token_visit(void *ctx, const struct token *t);
int tokens_each(struct private_db *db, token_visit *visit, void *ctx, struct fault *f);

#endif
