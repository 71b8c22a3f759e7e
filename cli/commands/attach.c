/* trac attach: stores files that events cite, reads them back and shares them with members. */
#include "cli/core/attachments/attachments.h"

#include <assert.h>
#include <ctype.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/progress.h"
#include "cli/core/output/said.h"
#include "cli/core/output/text.h"
#include "cli/render/brief.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "proto/base/shell.h"
#include "proto/tree/tree.h"
#include "proto/wire/unpack.h"

/* Also the default, because tracd itself ends a transfer that makes no progress. */
#define WAIT_SECONDS_MAX 3600
#define ASK_MS 100

/* --- storing --- */

static int attach_one(struct context *c, struct client *client, const char *path, json_t *list,
		      struct fault *f)
{
	char hex[2 * HASH_SIZE + 1], citation[ATTACH_CITATION_SIZE];
	uint8_t sha256[HASH_SIZE];
	uint64_t size;
	const char *type = attach_media_type(path);
	if (attach_file(client, path, sha256, &size, f) < 0)
		return -1;
	hex_write(hex, sha256, HASH_SIZE);
	attach_write_citation(sha256, size, path, citation);
	if (c->json)
		json_array_append_new(list, json_pack("{s:o, s:s, s:I, s:o}", "file",
						      json_path(path), "sha256", hex, "size",
						      (json_int_t)size, "type",
						      json_text(type)));
	else
		fprintf(c->out, "%s\n", citation);
	return 0;
}

static int attach_all(struct context *c, const struct arguments *a, struct fault *f)
{
	struct client client;
	if (a->count == 0)
		return fault_set(f, FAULT_USAGE, "specify the file to attach: trac attach FILE...");
	if (client_open(&client, c->home, f) < 0)
		return -1;
	client.repeats = true;   /* safe: a file is stored only once */
	json_t *list = json_array();
	int rc = 0;
	for (int i = 0; rc == 0 && i < a->count; i++)
		rc = attach_one(c, &client, a->operand[i], list, f);
	client_close(&client);
	if (!c->json || rc < 0) {
		if (rc == 0 && !c->quiet)
			attach_say_kept(c);
		json_decref(list);
		return rc;
	}
	return json_print(c->out, json_pack("{s:o}", "files", list), f);
}

/* --- getting --- */

static int get(struct context *c, const struct hash *h, const char *path, struct fault *f)
{
	struct client client;
	struct buffer bytes;
	if (client_open(&client, c->home, f) < 0)
		return -1;
	buffer_init(&bytes, ATTACHMENT_BYTES_MAX);
	int rc = attach_read(&client, h->b, &bytes, f);
	client_close(&client);
	if (rc == 0)
		rc = file_write(path, (struct span){ bytes.data, bytes.used }, 0600, FILE_KEEP, f);
	if (rc == 0 && c->json)
		rc = json_print(c->out, json_pack("{s:o, s:I}", "file", json_path(path), "size",
						  (json_int_t)bytes.used), f);
	buffer_clear(&bytes);
	return rc;
}

/* --- asking another member for a file --- */

struct far {
	uint64_t size, held;
};

/* 1: the file is complete; 0: not yet; -1: it was refused or the request failed. */
static int fetch_ask(struct client *c, const struct hash *h, const char *member, struct far *far,
		     struct fault *f)
{
	Trac__FetchRequest q = TRAC__FETCH_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	q.has_sha256 = true;
	q.sha256 = (ProtobufCBinaryData){ HASH_SIZE, (uint8_t *)h->b };
	q.member = (char *)member;
	request.body_case = TRAC__REQUEST__BODY_FETCH;
	request.fetch = &q;
	Trac__Reply *r = client_answer(c, &request, TRAC__REPLY__BODY_FETCH, f);
	if (!r)
		return -1;
	*far = (struct far){ r->fetch->size_bytes, r->fetch->held };
	int rc = far->size > 0 && far->held == far->size;
	if (r->fetch->refusal)
		rc = said_fault(f, FAULT_REFUSED, r->fetch->refusal, &r->fetch->refusal_parts);
	unpack_free(r);
	return rc;
}

static int refuse_late(const char *member, const struct far *far, long seconds, struct fault *f)
{
	if (far->held == 0)
		return fault_set(f, FAULT_UNAVAILABLE, "no data has arrived from %s within the "
				 "time limit of %ld s (--wait). Repeat the command without --wait",
				 member, seconds);
	return fault_set(f, FAULT_UNAVAILABLE, "the transfer from %s has reached the time limit of "
			 "%ld s (--wait) after %llu of %llu bytes. Repeat the command to resume it",
			 member, seconds,
			 (unsigned long long)far->held, (unsigned long long)far->size);
}

static int fetch(struct context *c, const struct hash *h, const char *member, const char *wait,
		 struct fault *f)
{
	struct far far = { 0, 0 };
	struct progress p;
	struct client client;
	char *end = NULL;
	long seconds = wait ? strtol(wait, &end, 10) : WAIT_SECONDS_MAX;
	if (wait && (*end || seconds < 1 || seconds > WAIT_SECONDS_MAX))
		return fault_set(f, FAULT_USAGE, "--wait must be a number of seconds from 1 to %d",
				 WAIT_SECONDS_MAX);
	if (client_open(&client, c->home, f) < 0)
		return -1;
	int64_t until_ms = clock_steady_ms() + seconds * 1000;
	progress_start(&p, _("fetching"), !c->quiet && !c->json);
	int rc = fetch_ask(&client, h, member, &far, f);
	while (rc == 0 && clock_steady_ms() < until_ms) {
		poll(NULL, 0, ASK_MS);
		progress_update(&p, far.held, far.size, far.held);
		rc = fetch_ask(&client, h, member, &far, f);
	}
	progress_end(&p);
	client_close(&client);
	if (rc <= 0)
		return rc < 0 ? -1 : refuse_late(member, &far, seconds, f);
	if (c->json)
		return json_print(c->out, json_pack("{s:s, s:I}", "from", member, "size",
						    (json_int_t)far.size), f);
	if (!c->quiet)
		fprintf(c->out, _("The file is now on this node. To save a copy: trac attach --get "
				  "HASH FILE\n"));
	return 0;
}

/* --- sharing and listing --- */

/* So much of a file tells people which one it is. */
#define SHOWN_BYTES 60

/* Says what a member gets. Files of known tools are kept without what they say of users, others as
 * they are. */
static void say_content(const struct context *c, const struct hash *h)
{
	char hex[2 * HASH_SIZE + 1], size[NUMBER_TEXT], first[SHOWN_BYTES + 1];
	struct client client;
	struct buffer b;
	struct fault ignored;
	size_t shown = 0;
	buffer_init(&b, ATTACHMENT_BYTES_MAX);
	if (client_open(&client, c->home, &ignored) < 0
	    || attach_read(&client, h->b, &b, &ignored) < 0)
		buffer_reset(&b);
	client_close(&client);
	for (; shown < SHOWN_BYTES && shown < b.used; shown++)
		first[shown] = isprint(b.data[shown]) ? (char)b.data[shown] : ' ';
	first[shown] = '\0';
	hex_write(hex, h->b, HASH_SIZE);
	if (shown)
		wrap_format(
			c->out,
			_("The file has %s bytes and begins with \"%s\". The recipient can read "
			  "any personal names in the file. Check its content with %s, or stop "
			  "sharing it with --withdraw.\n"),
			number_text(b.used, c->french, size), first,
			shell_command(_("trac attach --get %s FILE"), hex).text);
	buffer_clear(&b);
}

static int share(struct context *c, const struct hash *h, const char *member, bool withdraw,
		 struct fault *f)
{
	Trac__ShareRequest q = TRAC__SHARE_REQUEST__INIT;
	q.has_sha256 = q.has_withdraw = true;
	q.sha256 = (ProtobufCBinaryData){ HASH_SIZE, (uint8_t *)h->b };
	q.member = (char *)member;
	q.withdraw = withdraw;
	Trac__Reply *r = attach_share(c->home, &q, f);
	if (!r)
		return -1;
	json_t *list = json_array();
	for (size_t i = 0; i < r->fetch->n_reader; i++) {
		if (c->json)
			json_array_append_new(list, json_text(r->fetch->reader[i]));
		else if (!c->quiet)
			fprintf(c->out, _("shared with: %s\n"), safe(r->fetch->reader[i]));
	}
	if (!c->json && !c->quiet && r->fetch->n_reader == 0)
		fprintf(c->out, _("the file is not shared with any member\n"));
	if (!c->json && !c->quiet && member && !withdraw)
		say_content(c, h);
	unpack_free(r);
	if (c->json)
		return json_print(c->out, json_pack("{s:o}", "readers", list), f);
	json_decref(list);
	return 0;
}

static int delete_one(struct context *c, const struct hash *h, struct fault *f)
{
	struct client client;
	if (client_open(&client, c->home, f) < 0)
		return -1;
	int rc = attach_delete(&client, h->b, f);
	client_close(&client);
	if (rc < 0)
		return -1;
	if (c->json)
		return json_print(c->out, json_pack("{s:o}", "deleted", json_hex(
					(struct span){ h->b, HASH_SIZE })), f);
	if (!c->quiet)
		fprintf(c->out, "%s\n", _("The file is deleted; events contain only its SHA-256. "
					  "Earlier backups still contain the file: see trac backup "
					  "--keep-days."));
	return 0;
}

struct listing {
	struct context *c;
	json_t *list;
};

static void list_file(void *ctx, const Trac__HeldFile *file)
{
	const struct listing *l = ctx;
	struct context *c = l->c;
	char hex[2 * HASH_SIZE + 1], size[NUMBER_TEXT];
	hex_write(hex, file->sha256.data, HASH_SIZE);
	if (c->json)
		json_array_append_new(l->list, json_pack("{s:s, s:I, s:i}", "sha256", hex, "size",
						      (json_int_t)file->size_bytes, "readers",
						      (int)file->readers));
	else
		fprintf(c->out, dngettext("trac", "%s  %10s bytes  shared with %u member\n",
					  "%s  %10s bytes  shared with %u members\n",
					  file->readers),
			hex, number_text(file->size_bytes, c->french, size), file->readers);
}

static int list_all(struct context *c, struct fault *f)
{
	struct listing l = { c, json_array() };
	if (attach_each(c->home, list_file, &l, f) < 0) {
		json_decref(l.list);
		return -1;
	}
	if (c->json)
		return json_print(c->out, json_pack("{s:o}", "files", l.list), f);
	json_decref(l.list);
	return 0;
}

/* --- the verb --- */

/* Accepts HEX or HEX:SIZE:TYPE, as trac attach prints it. */
static int hash_read(const char *text, struct hash *h, struct fault *f)
{
	char hex[2 * HASH_SIZE + 1];
	size_t digits = strcspn(text, ":");
	if (digits == 2 * HASH_SIZE) {
		memcpy(hex, text, digits);
		hex[digits] = '\0';
		if (hex_read(h->b, HASH_SIZE, hex) == 0)
			return 0;
	}
	return fault_set(f, FAULT_USAGE, "HASH must be the SHA-256 of the file (64 hexadecimal "
					 "digits), as printed by trac attach --list");
}

static int run_named(struct context *c, const struct arguments *a, const char *what,
		     struct fault *f)
{
	const char *operand = a->count > 0 ? a->operand[0] : NULL, *wait = given(a, "wait");
	bool is_share = !strcmp(what, "share");
	struct hash h;
	if (hash_read(given(a, what), &h, f) < 0)
		return -1;
	if (!strcmp(what, "delete"))
		return a->count ? fault_set(f, FAULT_USAGE,
			"--delete HASH accepts no other argument")
			: delete_one(c, &h, f);
	if (a->count > 1 || (!operand && !is_share))
		return fault_set(f, FAULT_USAGE, "--%s HASH needs exactly one more argument: %s",
						 what,
				 strcmp(what, "get") ? FAULT_WORDS("the member's name") :
				 FAULT_WORDS("the file to write"));
	if (!strcmp(what, "get"))
		return get(c, &h, operand, f);
	if (!strcmp(what, "fetch"))
		return fetch(c, &h, operand, wait, f);
	return share(c, &h, operand, !is_share, f);
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	static const char *const named[] = { "get", "fetch", "share", "withdraw", "delete" };
	const char *what = given(a, "list") ? "list" : NULL;
	for (size_t i = 0; i < sizeof named / sizeof *named; i++) {
		if (!given(a, named[i]))
			continue;
		if (what)
			return fault_set(f, FAULT_USAGE,
				"--%s and --%s cannot be used together", what, named[i]);
		what = named[i];
	}
	if (!what)
		return attach_all(c, a, f);
	if (!strcmp(what, "list"))
		return list_all(c, f);
	return run_named(c, a, what, f);
}

static const struct option_row option[] = {
	{ "get", 'g', "HASH", false, N_("save a copy of a stored file as FILE") },
	{ "list", 'l', NULL, false, N_("list the files stored on this node") },
	{ "share", 's', "HASH", false,
	  N_("let MEMBER download a stored file; without MEMBER, list who can download it") },
	{ "withdraw", 0, "HASH", false, N_("stop sharing a file with MEMBER") },
	{ "delete", 0, "HASH", false, N_("permanently delete a stored file") },
	{ "fetch", 0, "HASH", false, N_("request a file from MEMBER, and wait for it") },
	{ "wait", 0, "SECONDS", false,
	  N_("with --fetch: time limit, even if data still arrives (default: 3600)") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_attach = {
	.name = "attach", .operands = "FILE... | --OPTION HASH [MEMBER | FILE]",
	.summary = N_("store files that events refer to, and share them"),
	.manual = N_("Files stay on this node; an event contains only their SHA-256, size and "
		     "type. For each\n"
		     "file, the command prints HASH:SIZE:TYPE, which you pass to trac record as\n"
		     "attachment=HASH:SIZE:TYPE. With attachment=FILE, trac record does both "
		     "steps.\n"
		     "Only members that you name with --share can fetch a file. It is encrypted "
		     "for them, so\n"
		     "the hubs that relay it cannot read it.\n\n"
		     "Example:\n"
		     "  trac attach wipe-report.pdf"),
	.json = "{\"files\": [{\"file\", \"sha256\", \"size\": N, \"type\"}]}\n"
		"--list: {\"files\": [{\"sha256\", \"size\": N, \"readers\": N}]}\n"
		"--delete: {\"deleted\": hash}; --share, --withdraw: {\"readers\": [string]};\n"
		"--get: {\"file\", \"size\": N};\n"
		"--fetch: {\"from\", \"size\": N}",
	.option = option, .most = OPERANDS_ANY, .run = run,
};
