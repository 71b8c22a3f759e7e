/* trac token add, list and revoke. */
#include "cli/workshop/api/token.h"

#include <string.h>

#include "cli/core/client/client.h"
#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/terminal/rows.h"
#include "cli/terminal/wrap.h"
#include "cli/workshop/api/token_usage.h"
#include "daemon/common/random.h"
#include "store/private/tokens.h"

static struct private_db *open_tokens(const char *home, enum private_mode mode, struct fault *f)
{
	return home_check(home, f) < 0 ? NULL : private_open(home, mode, f);
}

int token_create(const char *home, const char *name, unsigned scopes,
		 char secret[TOKEN_SECRET_SIZE], struct fault *f)
{
	uint8_t random[TOKEN_RANDOM_SIZE];
	random_bytes(random, sizeof random);
	struct private_db *db = open_tokens(home, PRIVATE_WRITE, f);
	const int rc = db ? tokens_add(db, name, scopes, clock_now_ms(), random, secret, f) : -1;
	private_close(db);
	return rc;
}

int token_revoke(const char *home, const char *name, struct fault *f)
{
	struct private_db *db = open_tokens(home, PRIVATE_WRITE, f);
	const int rc = db ? tokens_revoke(db, name, f) : -1;
	private_close(db);
	if (rc < 0)
		return -1;
	client_log_removals(home);
	return 0;
}

static json_t *scopes_json(unsigned scopes)
{
	json_t *list = json_array();
	for (unsigned scope = 1; scope & TOKEN_SCOPES_ALL; scope <<= 1) {
		if (scopes & scope)
			json_array_append_new(list, json_string(token_scope_name(scope)));
	}
	return list;
}

/* --- add --- */

static void print_usage(void *out, const char *text, const char *lines)
{
	wrap_format(out, "\n%s\n", text);
	while (lines && *lines) {
		const size_t size = strcspn(lines, "\n");
		fprintf(out, "  %.*s\n", (int)size, lines);
		lines += size + (lines[size] != '\0');
	}
}

static int run_add(struct context *c, const struct arguments *a, struct fault *f)
{
	const char *name = a->operand[0], *scope = given(a, "scope");
	char secret[TOKEN_SECRET_SIZE];
	unsigned scopes;
	if (!scope)
		return fault_set(f, FAULT_USAGE,
				 "--scope is missing. Use --scope read,write for a program, or "
				 "--scope upload for a bench (wipe or test station)");
	if (token_scopes_parse(scope, &scopes, f) < 0)
		return -1;
	if (token_create(c->home, name, scopes, secret, f) < 0)
		return -1;
	if (c->json)
		return json_print(c->out,
				  json_pack("{s:s, s:o, s:s}", "name", name, "scopes",
					    scopes_json(scopes), "token", secret),
				  f);
	if (c->quiet) {
		fprintf(c->out, "%s\n", secret);
		return 0;
	}
	fprintf(c->out, _("The API token of %s is shown only this once:\n\n  %s\n"), name, secret);
	token_usage_each(c->home, secret, scopes, print_usage, c->out);
	return 0;
}

static const struct option_row add_option[] = {
	{ "scope", 's', "LIST", false,
	  N_("the token's permissions, separated by commas: read, write, upload, documents, names") },
	{ 0 },
};

const struct verb verb_token_add = {
	.name = "token add",
	.operands = "NAME",
	.summary = N_("create a token for the HTTP API"),
	.manual = N_(
		"Create one token for each program or test bench, and name it after that client.\n"
		"The token is printed once, and only its hash is stored. With --quiet, nothing else "
		"is printed.\n\n"
		"Scopes:\n"
		"  read       lookups, lists and the event feed, without private data\n"
		"  write      recording events, and storing the files that they cite\n"
		"  upload     sending reports to the inbox\n"
		"  documents  certificates, delivery notes and labels, which may name a donor\n"
		"  names      reading and erasing the names of donors and recipients\n\n"
		"Examples:\n"
		"  trac token add erp --scope read,write\n"
		"  trac token add bench-1 --scope upload"),
	.json = "{\"name\", \"scopes\": [string], \"token\"}",
	.option = add_option,
	.least = 1,
	.most = 1,
	.run = run_add,
};

/* --- list --- */

static void add_row(void *ctx, const struct token *t)
{
	struct rows *r = ctx;
	char scopes[64] = "";
	for (unsigned scope = 1; scope & TOKEN_SCOPES_ALL; scope <<= 1) {
		const size_t used = strlen(scopes);
		if (t->scopes & scope)
			snprintf(scopes + used, sizeof scopes - used, "%s%s", used ? "," : "",
				 token_scope_name(scope));
	}
	row_next(r);
	row_name(r, "name", _("NAME"), t->name);
	row_name(r, NULL, _("SCOPES"), scopes);
	row_json(r, "scopes", scopes_json(t->scopes));
	row_day(r, "created", _("CREATED"), t->created_ms, ZONE_HERE);
	row_day(r, "last_used", _("LAST USED"), t->used_ms, ZONE_HERE);
}

static int run_list(struct context *c, const struct arguments *a, struct fault *f)
{
	struct rows r;
	rows_start(&r, c, a);
	struct private_db *db = open_tokens(c->home, PRIVATE_READ, f);
	const int rc = db ? tokens_each(db, add_row, &r, f) : -1;
	private_close(db);
	if (rc < 0)
		return -1;
	if (c->json)
		return json_print(c->out, json_pack("{s:o}", "tokens", rows_json(&r)), f);
	if (!r.count)
		fputs(_("There are no tokens. Create one with trac token add.\n"), c->out);
	return rows_print(&r, c->out, f);
}

const struct verb verb_token_list = {
	.name = "token list",
	.operands = "",
	.summary = N_("list the tokens of the HTTP API"),
	.manual = N_("Example:\n  trac token list"),
	.json = "{\"tokens\": [{\"name\", \"scopes\": [string], \"created\": time,\n"
		"  \"last_used\": time of the first request on the last day of use, or null}]}",
	.run = run_list,
};

/* --- revoke --- */

static int run_revoke(struct context *c, const struct arguments *a, struct fault *f)
{
	const char *name = a->operand[0];
	if (token_revoke(c->home, name, f) < 0)
		return -1;
	if (c->json)
		return json_print(c->out, json_pack("{s:s}", "revoked", name), f);
	if (!c->quiet)
		fprintf(c->out, _("The token of %s is revoked.\n"), name);
	return 0;
}

const struct verb verb_token_revoke = {
	.name = "token revoke",
	.operands = "NAME",
	.summary = N_("revoke a token of the HTTP API"),
	.manual = N_("The token stops working at once, even for an open request that is waiting "
		     "for new events.\n\n"
		     "Example:\n"
		     "  trac token revoke bench-1"),
	.json = "{\"revoked\": name}",
	.least = 1,
	.most = 1,
	.run = run_revoke,
};
