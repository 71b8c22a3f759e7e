/* Queries and changes the table of API tokens. */
#include "store/private/tokens.h"

#include <stdio.h>
#include <string.h>

#include "proto/calendar/civil.h"
#include "proto/tree/tree.h"
#include "store/private/removals.h"

#define COLUMNS "id, name, scopes, created_ms, used_ms"

const char *token_scope_name(enum token_scope scope)
{
	static const char *const name[] = {
		[TOKEN_READ] = "read",           [TOKEN_WRITE] = "write", [TOKEN_UPLOAD] = "upload",
		[TOKEN_DOCUMENTS] = "documents", [TOKEN_NAMES] = "names",
	};
	return name[scope];
}

static unsigned scope_by_name(const char *text, size_t size)
{
	for (unsigned scope = 1; scope & TOKEN_SCOPES_ALL; scope <<= 1) {
		const char *name = token_scope_name(scope);
		if (strlen(name) == size && !strncmp(name, text, size))
			return scope;
	}
	return 0;
}

int token_scopes_parse(const char *text, unsigned *out, struct fault *f)
{
	*out = 0;
	for (const char *at = text;; at++) {
		const size_t size = strcspn(at, ",");
		const unsigned scope = scope_by_name(at, size);
		if (!scope)
			return fault_set(
				f, FAULT_USAGE,
				"invalid scope \"%.60s\". Use read, write, upload, documents "
				"or names, or several with commas: read,write",
				text);
		*out |= scope;
		at += size;
		if (!*at)
			return 0;
	}
}

/* A name appears in logs and in file names. */
static bool is_name(const char *name)
{
	const size_t size =
		strspn(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.");
	return size > 0 && size <= TOKEN_NAME_MAX && !name[size] && !strchr("-_.", *name);
}

int tokens_add(struct private_db *db, const char *name, unsigned scopes, int64_t now_ms,
	       const uint8_t random[TOKEN_RANDOM_SIZE], char secret[TOKEN_SECRET_SIZE],
	       struct fault *f)
{
	struct hash hash;
	if (!is_name(name))
		return fault_set(
			f, FAULT_USAGE,
			"invalid token name \"%.70s\". Name the token after the program or "
			"workbench that will use it, such as erp or bench-1. Use up to 63 letters, "
			"digits and hyphens",
			name);
	snprintf(secret, TOKEN_SECRET_SIZE, TOKEN_PREFIX);
	hex_write(secret + strlen(TOKEN_PREFIX), random, TOKEN_RANDOM_SIZE);
	hash_bytes(secret, strlen(secret), &hash);
	const int added = sql_run(db,
				  "INSERT INTO tokens (name, sha256, scopes, created_ms, used_ms) "
				  "VALUES (?, ?, ?, ?, 0) ON CONFLICT (name) DO NOTHING",
				  SQL_ARGS(sql_text(name), sql_blob(hash.b, HASH_SIZE),
					   sql_int(scopes), sql_int(now_ms)),
				  f);
	if (added == 0)
		return fault_set(f, FAULT_INPUT,
				 "a token named \"%s\" already exists. Choose another name, or "
				 "revoke that token first",
				 name);
	return added < 0 ? -1 : 0;
}

int tokens_revoke(struct private_db *db, const char *name, struct fault *f)
{
	const int deleted = removals_remove(db, REMOVAL_TOKEN, "name = ?", SQL_ARGS(sql_text(name)),
					    f);
	if (deleted == 0)
		return fault_set(f, FAULT_ABSENT,
				 "no token is named \"%.70s\". trac token list shows the names",
				 name);
	return deleted < 0 ? -1 : 0;
}

static void read_row(const struct sql_rows *r, struct token *out)
{
	*out = (struct token){ .id = sql_column_int(r, 0),
			       .scopes = (unsigned)sql_column_int(r, 2),
			       .created_ms = sql_column_int(r, 3),
			       .used_ms = sql_column_int(r, 4) };
	snprintf(out->name, sizeof out->name, "%s", sql_column_text(r, 1));
}

int tokens_find(struct private_db *db, const char *secret, struct token *out, struct fault *f)
{
	struct sql_rows r;
	struct hash hash;
	hash_bytes(secret, strlen(secret), &hash);
	sql_select(&r, db, "SELECT " COLUMNS " FROM tokens WHERE sha256 = ?",
		   SQL_ARGS(sql_blob(hash.b, HASH_SIZE)));
	const bool found = sql_next(&r);
	if (found)
		read_row(&r, out);
	return sql_finish(&r, f) < 0 ? -1 : found;
}

int tokens_note_use(struct private_db *db, const struct token *t, int64_t now_ms, struct fault *f)
{
	if (t->used_ms / DAY_MS == now_ms / DAY_MS)
		return 0;
	const int rc = sql_amend(db, "UPDATE tokens SET used_ms = ? WHERE id = ?",
				 SQL_ARGS(sql_int(now_ms), sql_int(t->id)), f);
	return rc < 0 ? -1 : 0;
}

int tokens_each(struct private_db *db, token_visit *visit, void *ctx, struct fault *f)
{
	struct sql_rows r;
	struct token t;
	sql_select(&r, db, "SELECT " COLUMNS " FROM tokens ORDER BY name", NULL);
	while (sql_next(&r)) {
		read_row(&r, &t);
		visit(ctx, &t);
	}
	return sql_finish(&r, f);
}
