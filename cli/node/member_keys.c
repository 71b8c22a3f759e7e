/*
 * trac member rotate, succession and succeed, trac guardian: new keys for a member, and for the
 * authority with the help of its guardians.
 */
#include <inttypes.h>
#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "cli/core/home/home.h"
#include "cli/core/logs/logs.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/node/await.h"
#include "cli/node/next_keys.h"
#include "cli/node/statement.h"
#include "cli/terminal/person.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "daemon/common/random.h"
#include "proto/members/registry.h"
#include "proto/members/request.h"
#include "proto/note/note.h"
#include "store/files/keyfile.h"

/* Writes a request for the next keys. Unless somebody may have received it, they are deleted. */
static int deliver_request(struct context *c, const char *path, const struct buffer *note,
			   const char *command, struct next_keys *next, struct fault *f)
{
	int rc = statement_deliver(c, path, note, command, f);
	if (rc == 0 && !path && (fflush(c->out) != 0 || ferror(c->out)))
		rc = fault_set(f, FAULT_IO, "cannot write the request to standard output");
	next->is_requested = rc == 0 || (path && ferror(c->out));
	return rc;
}

/* --- a member asks for new keys, and the authority puts them in place --- */

/* a key in base64 */
#define KEY_TEXT_MAX 44

/* A thief of the present key can write a request, so a person must compare the new key. */
static int confirm_key(const struct arguments *a, const char *owner, const uint8_t *new_key,
		       struct fault *f)
{
	char key[KEY_TEXT_MAX + 1];
	if (given(a, "yes"))
		return 0;
	base64_write(key, new_key, KEY_SIZE);
	if (!isatty(STDIN_FILENO))
		return fault_set(f, FAULT_USAGE,
				 "nothing was changed: %s requests the key %s. Confirm that key by "
				 "telephone, then add --yes", owner, key);
	fprintf(stderr, _("%s requests this new key:\n  %s\n"), owner, key);
	return person_confirm(stderr, _("Compare the key by telephone, because a thief could have "
					"written the request. Approve it? yes or no: "), f);
}

/* Advice on what the program cannot check: that copies of the keys are up to date, and who sent
 * the request. */
static void advise(const struct context *c, const struct rotation *q)
{
	char key[KEY_TEXT_MAX + 1];
	if (c->quiet || c->json)
		return;
	base64_write(key, q->sign_key, KEY_SIZE);
	fprintf(stderr,
		_("The new signing key is: %s\n"
		  "Make a backup now, with trac backup DIR. Once the authority approves the new keys,\n"
		  "the keys in older backups are useless. A node that loses its keys must be\n"
		  "revoked and admitted under another name.\n"), key);
}

/* The authority would refuse the request, and the next keys would block the node for ever. */
static int check_standing(const char *home, const struct home *h, struct fault *f)
{
	struct held held;
	int rc = held_open(&held, home, f);
	const struct member *m = rc == 0 ? registry_by_name(held.registry, h->self.name) : NULL;
	if (rc == 0 && (!m || !member_may_link(m) || memcmp(m->key.key, h->self.key.key, KEY_SIZE)))
		rc = fault_set(f, FAULT_REFUSED, "cannot replace the keys: according to this node's "
						 "list of members, they are not the current keys of "
						 "a member. Run trac status to see why");
	held_close(&held);
	return rc;
}

static int rotate_ask(struct context *c, const struct arguments *a, const struct home *h,
		      struct fault *f)
{
	struct rotation q = { .from = 0 };
	struct next_keys next;
	struct buffer note;
	if (h->self.role == TRAC__ROLE__AUTHORITY)
		return fault_set(f, FAULT_REFUSED, "the authority's key can be replaced only with "
						   "the signatures of its guardians (the people "
						   "appointed to approve a new key). Run trac "
						   "member succession");
	if (home_refuse_standalone(c->home, f) < 0)
		return -1;
	struct signer *now = home_signer(c->home, h, f);
	if (!now || check_standing(c->home, h, f) < 0 || next_keys_open(&next, c->home, h, f) < 0) {
		signer_destroy(now);
		return -1;
	}
	snprintf(q.network, sizeof q.network, "%s", h->network);
	snprintf(q.name, sizeof q.name, "%s", h->self.name);
	q.from = next.signed_size;
	memcpy(q.sign_key, signer_verifier(next.signer)->key, KEY_SIZE);
	memcpy(q.link_key, next.link_key, LINK_KEY_SIZE);
	buffer_init(&note, NOTE_BYTES_MAX);
	int rc = rotation_write(&note, &q, now, next.signer, f);
	if (rc == 0)
		rc = deliver_request(c, given(a, "output"), &note, "trac member rotate", &next, f);
	if (rc == 0)
		advise(c, &q);
	buffer_clear(&note);
	next_keys_close(&next);
	signer_destroy(now);
	return rc;
}

/* What the authority knows of a member's current log. */
struct known_log {
	uint64_t signed_size;
	unsigned epoch;
};

/* Checks that the request is signed with the member's current key, according to the local store. */
static int rotate_check(const char *home, struct span note, const struct rotation *q,
			struct known_log *out, struct fault *f)
{
	struct log_state log = { 0 };
	struct held h;
	int rc = held_open(&h, home, f);
	const struct member *m = rc == 0 ? registry_by_name(h.registry, q->name) : NULL;
	if (rc == 0 && !m)
		rc = fault_set(f, FAULT_ABSENT, "there is no member named \"%s\". Run trac members "
						"for the list", q->name);
	if (m && !memcmp(m->key.key, q->sign_key, KEY_SIZE))
		rc = fault_set(f, FAULT_INPUT, "this request of \"%s\" is already approved. The "
					       "member uses its new keys as soon as it receives the "
					       "list of members", q->name);
	struct txn *t = rc == 0 && rotation_check(note, q, m->key.key, f) == 0
		? txn_begin(h.store, false, f) : NULL;
	if (t) {
		if (log_find(t, m->origin))
			log_state(t, log_find(t, m->origin), &log);
		*out = (struct known_log){ log.head[HEAD_SEEN], m->epoch };
	}
	rc = t ? 0 : -1;
	txn_abort(t);
	held_close(&h);
	return rc;
}

/* A request does not name its epoch. With the size of an earlier log, it would leave the first
 * entries of the new log to the old key. */
static int check_epoch(const char *home, struct span note, const struct rotation *q,
		       struct known_log *log, struct fault *f)
{
	struct await wait = { 0 };
	do {
		if (rotate_check(home, note, q, log, f) < 0)
			return -1;
		if (log->epoch == 1 || q->from <= log->signed_size)
			return 0;
	} while (await_other_nodes(&wait, home));
	return fault_set(f, FAULT_REFUSED,
			 "the request of \"%s\" states %" PRIu64 " signed entries, but this node "
			 "knows only %" PRIu64 " in that member's new log (epoch). Wait until the "
			 "others arrive. If the request is older than the epoch, ask for a new one",
			 q->name, q->from, log->signed_size);
}

static int send_rotation(const char *home, const struct rotation *q, struct fault *f)
{
	struct buffer statement;
	buffer_init(&statement, ENTRY_SIZE_MAX);
	int rc = rotate_write(&statement, q, clock_now_ms(), f);
	if (rc == 0)
		rc = statement_state(home, &statement, f);
	buffer_clear(&statement);
	return rc;
}

/* For stolen keys, q->from is raised to cover what they have signed since the request. The thief
 * may sign again before tracd has the statement, hence the loop. */
static int approve(const char *home, struct span note, struct rotation *q,
		   const struct arguments *a, struct fault *f)
{
	const bool is_stolen = given(a, "stolen") != NULL;
	enum { ATTEMPTS_MAX = 20 };
	struct known_log log;
	struct fault ignored;
	if (check_epoch(home, note, q, &log, f) < 0 || confirm_key(a, q->name, q->sign_key, f) < 0)
		return -1;
	for (unsigned attempt = 1;; attempt++) {
		if (is_stolen && q->from < log.signed_size)
			q->from = log.signed_size;
		if (send_rotation(home, q, f) == 0)
			return 0;
		if (!is_stolen || attempt == ATTEMPTS_MAX
		    || rotate_check(home, note, q, &log, &ignored) < 0
		    || log.signed_size <= q->from)
			return -1;
	}
}

static int state(struct context *c, const struct arguments *a, const struct home *h,
		 struct fault *f)
{
	const char *path = a->operand[0];
	struct rotation q = { .from = 0 };
	struct buffer note;
	buffer_init(&note, NOTE_BYTES_MAX);
	int rc = statement_read_note(path, &note, f);
	const bool is_read = rc == 0;      /* else the refusal names the file */
	const struct span bytes = { note.data, note.used };
	if (rc == 0)
		rc = rotation_open(bytes, &q, f);
	if (rc == 0 && strcmp(q.network, h->network))
		rc = fault_set(f, FAULT_REFUSED, "the request is for the network %s, but this node "
						 "belongs to %s", q.network,
			       h->network);
	const uint64_t requested = q.from;
	if (rc == 0)
		rc = approve(c->home, bytes, &q, a, f);
	buffer_clear(&note);
	if (rc < 0)
		return is_read ? fault_prefix(f, "%s", path) : -1;
	char key[KEY_TEXT_MAX + 1];
	base64_write(key, q.sign_key, KEY_SIZE);
	if (c->json)
		return json_print(c->out, json_pack("{s:s, s:I, s:s}", "rotated", q.name, "from",
						    (json_int_t)q.from, "sign_key", key), f);
	if (!c->quiet)
		fprintf(c->out, _("%s has new keys. From index %" PRIu64 " on, its log "
				  "is signed with:\n"
				  "%s\n"),
			q.name, q.from, key);
	if (!c->quiet && q.from > requested)
		wrap_format(c->out, _("Entries that the old key has signed since the request: "
				      "%" PRIu64 ". They remain valid. Ask %s to list its events with "
				      "trac log, and to undo those that are false.\n"),
			    q.from - requested, q.name);
	return 0;
}

static int run_rotate(struct context *c, const struct arguments *a, struct fault *f)
{
	struct home h;
	if (home_read(c->home, &h, f) < 0)
		return -1;
	if (!a->count && given(a, "stolen"))
		return fault_set(f, FAULT_USAGE, "--stolen is for the authority, with the member's "
						 "request as FILE. Omit it to write that request");
	return a->count ? state(c, a, &h, f) : rotate_ask(c, a, &h, f);
}

static const struct option_row rotate_option[] = {
	{ "output", 'o', "FILE", false, N_("write to this file instead of standard output") },
	{ "stolen", 0, NULL, false, N_("with FILE: approve even if the old key has signed more "
				       "entries since the request. They remain valid") },
	{ "yes", 'y', NULL, false, N_("do not ask for confirmation") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_member_rotate = {
	.name = "member rotate", .operands = "[FILE]",
	.summary = N_("request new keys for this node; with FILE, approve a member's new keys"),
	.manual = N_("On a member's node, the command creates new keys next to the current ones, "
		     "and writes a\n"
		     "request for the authority. Until the authority approves the request, the "
		     "node records events\n"
		     "but does not publish them. After the approval, the node switches to the new "
		     "keys\n"
		     "automatically. Earlier signatures remain valid.\n\n"
		     "On the authority's node, FILE is the member's request. The command shows the "
		     "name and the new\n"
		     "key, and asks you to confirm them with the member.\n\n"
		     "Examples:\n"
		     "  sudo trac member rotate -o rotation.txt\n"
		     "  sudo trac member rotate rotation.txt"),
	.json = "{\"rotated\": NAME, \"from\": N, \"sign_key\"}, or {\"file\": string or null, \"note\": string}",
	.option = rotate_option, .least = 0, .most = 1, .run = run_rotate,
};

/* --- guardians --- */

/* A guardian needs no home, only a key and the name of the network. */
static struct signer *guardian_signer(const char *path, const char *network, struct fault *f)
{
	char name[ORIGIN_MAX + 1];
	uint8_t seed[32];
	struct signer *s = NULL;
	if (keyfile_read(path, seed, f) == 0) {
		snprintf(name, sizeof name, "%s/guardian", network);
		s = signer_create(name, KEY_ED25519, seed, f);
	}
	explicit_bzero(seed, sizeof seed);
	return s;
}

static int run_init(struct context *c, const struct arguments *a, struct fault *f)
{
	char vkey[VKEY_TEXT_MAX];
	uint8_t seed[32];
	/* check the name first, or the key file would exist already when the user corrects it */
	if (!network_name_is_valid(a->operand[0]))
		return fault_set(f, FAULT_USAGE, "\"%s\" is not a valid network name",
						 a->operand[0]);
	random_bytes(seed, sizeof seed);
	int rc = keyfile_create(a->operand[1], seed, f);
	explicit_bzero(seed, sizeof seed);
	struct signer *s = rc == 0 ? guardian_signer(a->operand[1], a->operand[0], f) : NULL;
	if (!s)
		return -1;
	verifier_format(signer_verifier(s), vkey);
	signer_destroy(s);
	if (c->json)
		return json_print(c->out, json_pack("{s:s}", "vkey", vkey), f);
	fprintf(c->out, "%s\n", vkey);
	return 0;
}

const struct verb verb_guardian_init = {
	.name = "guardian init", .operands = "NETWORK KEYFILE",
	.summary = N_("create the key of a guardian, who can help replace the authority's key"),
	.manual = N_("A guardian is a person who can help replace the authority's key if it is "
		     "stolen.\n"
		     "The command writes the guardian's secret key to KEYFILE, and prints the "
		     "public key, which you\n"
		     "send to the authority. Do not keep KEYFILE on a node.\n\n"
		     "Example:\n"
		     "  trac guardian init fne.example guardian.key"),
	.json = "{\"vkey\"}",
	.least = 2, .most = 2, .run = run_init,
};

static int guardians_read(struct guardians *g, const struct arguments *a, const char *network,
			  struct fault *f)
{
	char name[ORIGIN_MAX + 1], *end;
	struct verifier v;
	*g = (struct guardians){ .needs = (unsigned)strtoul(a->operand[0], &end, 10) };
	if (*end || a->count - 1 > GUARDIANS_MAX || g->needs == 0 ||
	    (int)g->needs > a->count - 1)
		return fault_set(f, FAULT_USAGE, "cannot require \"%s\" signatures from %d "
						 "guardians. The first argument is how many "
						 "guardians must sign to replace the authority's "
						 "key. It must be between 1 and the number of "
						 "guardians. The other arguments are the "
						 "guardians' public keys (at most %d)",
						 a->operand[0], a->count - 1, GUARDIANS_MAX);
	snprintf(name, sizeof name, "%s/guardian", network);
	for (int i = 1; i < a->count; i++) {
		if (verifier_parse(&v, a->operand[i], f) < 0)
			return fault_prefix(f, "guardian %d", i);
		if (strcmp(v.name, name) || v.type != KEY_ED25519)
			return fault_set(f, FAULT_USAGE,
				"guardian %d: the key is named \"%s\", not \"%s\". Use the line "
				"that trac guardian init printed", i,
					 v.name, name);
		memcpy(g->key[g->count++], v.key, KEY_SIZE);
	}
	return 0;
}

static int run_name(struct context *c, const struct arguments *a, struct fault *f)
{
	struct buffer text, statement;
	struct guardians g;
	struct home h;
	if (home_read(c->home, &h, f) < 0 || guardians_read(&g, a, h.network, f) < 0)
		return -1;
	struct signer *s = home_signer(c->home, &h, f);
	if (!s)
		return -1;
	buffer_init(&text, NOTE_BYTES_MAX);
	buffer_init(&statement, ENTRY_SIZE_MAX);
	guardians_text(h.network, &g, &text);
	signer_sign(s, (struct span){ text.data, text.used }, g.signature);
	signer_destroy(s);
	int rc = guardians_write(&statement, &g, clock_now_ms(), f);
	if (rc == 0)
		rc = statement_state(c->home, &statement, f);
	buffer_clear(&text);
	buffer_clear(&statement);
	if (rc < 0)
		return -1;
	if (c->json)
		return json_print(c->out,
				  json_pack("{s:i, s:i}", "needs", (int)g.needs, "guardians",
					    (int)g.count),
				  f);
	if (!c->quiet)
		fprintf(c->out, _("Any %u of these %u guardians can now replace the authority's "
				  "key.\n"),
			g.needs, g.count);
	return 0;
}

const struct verb verb_guardian_name = {
	.name = "guardian name", .operands = "K VKEY...",
	.summary = N_("appoint the guardians who can replace the authority's key (authority only)"),
	.manual = N_("Each VKEY is a public key that trac guardian init printed. K is the number "
		     "of guardians who\n"
		     "must sign to replace the authority's key. The new list replaces any earlier "
		     "one.\n\n"
		     "Example:\n"
		     "  sudo trac guardian name 2 $(cat first.vkey second.vkey third.vkey)"),
	.json = "{\"needs\", \"guardians\": N}",
	.least = 2, .most = 1 + GUARDIANS_MAX, .run = run_name,
};

/* Prints what the guardian signs. */
static int tell_succession(struct context *c, const char *network, const struct succession *q,
			   const char *file, struct fault *f)
{
	char key[KEY_TEXT_MAX + 1], from[NUMBER_TEXT];
	base64_write(key, q->sign_key, KEY_SIZE);
	if (c->json)
		return json_print(c->out,
				  json_pack("{s:s, s:s, s:I, s:s}", "signed", file, "network",
					    network, "from", (json_int_t)q->from, "sign_key", key),
				  f);
	if (!c->quiet)
		fprintf(c->out, _("From entry %s of the member log on, the authority of %s will "
				  "sign with this key:\n"
				  "%s\n"), number_text(q->from, c->french, from), network,
			key);
	return 0;
}

static int sign(struct context *c, const struct arguments *a, struct buffer *note, struct fault *f)
{
	char network[NETWORK_MAX + 1];
	struct succession q;
	struct note n;
	const struct span bytes = { note->data, note->used };
	if (succession_open(bytes, network, &q, f) < 0 || note_parse(&n, bytes, f) < 0)
		return fault_prefix(f, "%s", a->operand[0]);
	struct signer *s = guardian_signer(given(a, "key"), network, f);
	if (!s)
		return -1;
	struct buffer out;
	buffer_init(&out, NOTE_BYTES_MAX);
	write_bytes(&out, bytes.data, bytes.size);
	int rc = confirm_key(a, network, q.sign_key, f) < 0 ? -1 : note_add(&out, n.text, s, f);
	if (rc == 0)
		rc = tell_succession(c, network, &q, a->operand[0], f);
	if (rc == 0)
		rc = file_write(a->operand[0], (struct span){ out.data, out.used }, 0644,
				FILE_REPLACE, f);
	buffer_clear(&out);
	signer_destroy(s);
	if (rc == 0 && !c->quiet && !c->json)
		fprintf(c->out, _("%s: signed\n"), a->operand[0]);
	return rc;
}

static int run_sign(struct context *c, const struct arguments *a, struct fault *f)
{
	struct buffer note;
	if (!given(a, "key"))
		return fault_set(f, FAULT_USAGE, "--key is missing. Give the guardian's key file "
						 "with --key KEYFILE");
	buffer_init(&note, NOTE_BYTES_MAX);
	int rc = statement_read_note(a->operand[0], &note, f);
	if (rc == 0)
		rc = sign(c, a, &note, f);
	buffer_clear(&note);
	return rc;
}

static const struct option_row guardian_option[] = {
	{ "key", 0, "KEYFILE", false, N_("the file with this guardian's secret key") },
	{ "yes", 'y', NULL, false, N_("do not ask for confirmation") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_guardian_sign = {
	.name = "guardian sign", .operands = "FILE",
	.summary = N_("as a guardian, approve the replacement of the authority's key"),
	.manual = N_("FILE is a request to replace the authority's key, written by trac member "
		     "succession. The\n"
		     "command shows the network and the new key, and asks you to confirm them with "
		     "the authority.\n"
		     "It then adds your guardian signature to FILE.\n\n"
		     "Example:\n"
		     "  trac guardian sign succession.txt --key guardian.key"),
	.json = "{\"signed\": FILE, \"network\", \"from\": N, \"sign_key\"}",
	.option = guardian_option, .least = 1, .most = 1, .run = run_sign,
};

/* --- the next key of the authority --- */

static int check_role(const struct home *h, struct fault *f)
{
	return h->self.role == TRAC__ROLE__AUTHORITY ? 0 :
		fault_set(f, FAULT_REFUSED, "this command can be run only on the authority's node");
}

/* A new key blocks publishing and admissions until guardians approve it, so they must exist. */
static int check_guardians(const char *home, struct fault *f)
{
	struct held held;
	int rc = held_open(&held, home, f);
	if (rc == 0 && registry_guardians(held.registry)->needs == 0)
		rc = fault_set(f, FAULT_REFUSED, "the authority has no guardians, so nobody could "
						 "approve a new key. Name them first with trac "
						 "guardian name");
	held_close(&held);
	return rc;
}

static int run_succession(struct context *c, const struct arguments *a, struct fault *f)
{
	struct next_keys next;
	struct buffer note;
	struct held held;
	struct home h;
	if (home_read(c->home, &h, f) < 0 || check_role(&h, f) < 0 ||
	    check_guardians(c->home, f) < 0 || next_keys_open(&next, c->home, &h, f) < 0)
		return -1;
	buffer_init(&note, NOTE_BYTES_MAX);
	int rc = held_open(&held, c->home, f);
	if (rc == 0) {
		uint64_t members = registry_size(held.registry);
		struct succession q = { .from = members, .own = next.signed_size };
		struct buffer text;
		memcpy(q.sign_key, signer_verifier(next.signer)->key, KEY_SIZE);
		memcpy(q.link_key, next.link_key, LINK_KEY_SIZE);
		buffer_init(&text, NOTE_BYTES_MAX);
		succession_text(h.network, &q, &text);
		rc = note_sign(&note, (struct span){ text.data, text.used }, next.signer, f);
		buffer_clear(&text);
	}
	held_close(&held);
	if (rc == 0)
		rc = deliver_request(c, given(a, "output"), &note, NULL, &next, f);
	if (rc == 0 && given(a, "output") && !c->quiet && !c->json)
		fprintf(c->out, _("Wrote %s. Send it to the guardians, who sign it with trac "
				  "guardian sign. Then run trac member succeed with the signed "
				  "file.\n"), given(a, "output"));
	if (rc == 0 && !c->quiet && !c->json)
		fputs(_("Make a backup now, with trac backup DIR: no backup has the new keys.\n"),
		      stderr);
	buffer_clear(&note);
	next_keys_close(&next);
	return rc;
}

static const struct option_row succession_option[] = {
	{ "output", 'o', "FILE", false, N_("write to this file instead of standard output") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_member_succession = {
	.name = "member succession", .operands = "",
	.summary = N_("create a new key for the authority, for its guardians to sign (authority "
		      "only)"),
	.manual = N_("Writes a request to replace the authority's key. The guardians (the people "
		     "appointed to\n"
		     "approve a new key) sign the request with trac guardian sign. You then "
		     "activate the key with\n"
		     "trac member succeed. Between these steps, do not admit, revoke or change any "
		     "member: any new\n"
		     "entry in the member log makes the request invalid.\n\n"
		     "Example:\n"
		     "  sudo trac member succession -o succession.txt"),
	.json = "{\"file\": string or null, \"note\": string}",
	.option = succession_option, .run = run_succession,
};

static int collect(const char *home, struct span note, struct succession *q, struct fault *f)
{
	char network[NETWORK_MAX + 1];
	struct held h;
	if (succession_open(note, network, q, f) < 0)
		return -1;
	int rc = held_open(&h, home, f);
	if (rc == 0 && strcmp(network, h.network))
		rc = fault_set(f, FAULT_REFUSED, "the request is for the network %s, but this node "
						 "belongs to %s", network, h.network);
	if (rc == 0)
		rc = succession_collect(note, network, registry_guardians(h.registry), q, f);
	held_close(&h);
	return rc;
}

static int run_succeed(struct context *c, const struct arguments *a, struct fault *f)
{
	struct buffer note, statement;
	struct succession q;
	struct home h;
	if (home_read(c->home, &h, f) < 0 || check_role(&h, f) < 0)
		return -1;
	buffer_init(&note, NOTE_BYTES_MAX);
	buffer_init(&statement, ENTRY_SIZE_MAX);
	int rc = statement_read_note(a->operand[0], &note, f);
	const bool is_read = rc == 0;      /* else the refusal names the file */
	if (rc == 0)
		rc = collect(c->home, (struct span){ note.data, note.used }, &q, f);
	if (rc == 0)
		rc = succeed_write(&statement, &q, clock_now_ms(), f);
	if (rc == 0)
		rc = statement_state(c->home, &statement, f);
	buffer_clear(&note);
	buffer_clear(&statement);
	if (rc < 0)
		return is_read ? fault_prefix(f, "%s", a->operand[0]) : -1;
	if (c->json)
		return json_print(c->out, json_pack("{s:I}", "from", (json_int_t)q.from), f);
	if (!c->quiet)
		fputs(_("The authority has a new key. Nodes that know the old key switch to it "
			"automatically.\n"),
		      c->out);
	return 0;
}

const struct verb verb_member_succeed = {
	.name = "member succeed", .operands = "FILE",
	.summary = N_("activate the authority's new key (authority only)"),
	.manual = N_("FILE is the request to replace the authority's key, written by trac member "
		     "succession. The\n"
		     "required number of guardians (the people appointed to approve a new key) "
		     "must have signed it\n"
		     "with trac guardian sign.\n\n"
		     "Example:\n"
		     "  sudo trac member succeed succession.txt"),
	.json = "{\"from\": N}",
	.least = 1, .most = 1, .run = run_succeed,
};
