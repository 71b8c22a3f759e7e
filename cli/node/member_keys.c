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

#include "cli/core/client/client.h"
#include "cli/core/home/home.h"
#include "cli/core/logs/logs.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/node/statement.h"
#include "cli/terminal/verb.h"
#include "proto/members/registry.h"
#include "proto/members/request.h"
#include "proto/note/note.h"
#include "proto/wire/unpack.h"
#include "store/files/keyfile.h"
#include "store/files/owner.h"

/* Prepares the next keys of a node. They lie next to the current ones and replace them when the
 * member log names them. */

struct next_keys {
	struct signer *signer;          /* owned; has the name of the node's own log */
	uint8_t link_key[LINK_KEY_SIZE];
	uint64_t size;                  /* signed size of the node's own log */
};

static void home_next_clear(struct next_keys *k)
{
	signer_destroy(k->signer);
	memset(k, 0, sizeof *k);
}

/* Reads the key or creates it. The file belongs to the user of tracd, also if root creates it. */
static int make_or_read(const char *home, const char *name, uint8_t key[32], struct fault *f)
{
	char path[PATH_MAX];
	struct owner was;
	if (!home_path(home, name, path))
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", home);
	if (access(path, F_OK) == 0)
		return home_key(home, name, key, f);
	random_bytes(key, 32);
	owner_enter(&was, path);
	int rc = keyfile_create(path, key, f);
	owner_leave(&was);
	return rc;
}

static int hold(const char *home, uint64_t *size, struct fault *f)
{
	Trac__RecoverRequest q = TRAC__RECOVER_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	if (client_reload(home, f) < 0)
		return -1;
	request.body_case = TRAC__REQUEST__BODY_RECOVER;
	request.recover = &q;
	Trac__Reply *r = client_ask_once(home, &request, TRAC__REPLY__BODY_RECOVER, f);
	if (!r)
		return -1;
	int rc = r->recover->quarantine ? fault_set(f, FAULT_REFUSED,
		"cannot replace the keys while this node is in quarantine (it publishes nothing "
		"until it is sure that its own log is complete). Run trac recover first") : 0;
	*size = r->recover->signed_size;
	unpack_free(r);
	return rc;
}

/* Creates keys/sign.key.next, and keys/link.key.next if no other node connects to this one.
 * Existing files are used again. tracd then signs nothing more in the own log until the new keys
 * are named. The caller clears *out with home_next_clear(). */
static int home_next_make(const char *home, const struct home *h, struct next_keys *out,
			  struct fault *f)
{
	uint8_t link[32], seed[32];
	memset(out, 0, sizeof *out);
	/* other nodes know this one by its link key if they connect to it, so that key stays */
	const char *name = h->self.address_count ? "keys/link.key" : "keys/link.key.next";
	int rc = make_or_read(home, name, link, f);
	if (rc == 0)
		rc = make_or_read(home, "keys/sign.key.next", seed, f);
	if (rc == 0) {
		link_key_public(link, out->link_key);
		out->signer = signer_create(h->self.origin, KEY_ED25519, seed, f);
		rc = out->signer ? hold(home, &out->size, f) : -1;
	}
	explicit_bzero(link, sizeof link);
	explicit_bzero(seed, sizeof seed);
	if (rc < 0)
		home_next_clear(out);
	return rc;
}

/* --- a member asks for new keys, and the authority puts them in place --- */

/* a key in base64 */
#define KEY_TEXT_MAX 44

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
		  "Back up keys/ now, including the .next files, which hold the new keys. Once the "
		  "authority\n"
		  "approves the new keys, older copies of keys/ are useless. A node that loses its "
		  "keys must be\n"
		  "revoked and admitted under another name.\n"), key);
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
	if (!now || home_next_make(c->home, h, &next, f) < 0) {
		signer_destroy(now);
		return -1;
	}
	snprintf(q.network, sizeof q.network, "%s", h->network);
	snprintf(q.name, sizeof q.name, "%s", h->self.name);
	q.from = next.size;
	memcpy(q.sign_key, signer_verifier(next.signer)->key, KEY_SIZE);
	memcpy(q.link_key, next.link_key, LINK_KEY_SIZE);
	buffer_init(&note, NOTE_BYTES_MAX);
	int rc = rotation_write(&note, &q, now, next.signer, f);
	if (rc == 0)
		rc = statement_deliver(c, given(a, "output"), &note, "trac member rotate", f);
	if (rc == 0)
		advise(c, &q);
	buffer_clear(&note);
	home_next_clear(&next);
	signer_destroy(now);
	return rc;
}

/* Checks that the request is signed with the current key of that log, according to the local
 * store. */
static int rotate_check(const char *home, struct span note, const struct rotation *q,
			struct fault *f)
{
	struct held h;
	const struct member *m = NULL;
	int rc = held_open(&h, home, f);
	if (rc == 0)
		m = registry_by_name(h.registry, q->name);
	if (rc == 0 && !m)
		rc = fault_set(f, FAULT_ABSENT, "there is no member named \"%s\". Run trac members "
						"for the list", q->name);
	if (rc == 0)
		rc = rotation_check(note, q, m->key.key, f);
	held_close(&h);
	return rc;
}

static int state(struct context *c, const char *path, const struct home *h, struct fault *f)
{
	struct rotation q;
	struct buffer note, statement;
	buffer_init(&note, NOTE_BYTES_MAX);
	buffer_init(&statement, ENTRY_SIZE_MAX);
	int rc = statement_read_note(path, &note, f);
	const bool is_read = rc == 0;      /* else the refusal names the file */
	const struct span bytes = { note.data, note.used };
	if (rc == 0)
		rc = rotation_open(bytes, &q, f);
	if (rc == 0 && strcmp(q.network, h->network))
		rc = fault_set(f, FAULT_REFUSED, "the request is for the network %s, but this node "
						 "belongs to %s", q.network,
			       h->network);
	if (rc == 0)
		rc = rotate_check(c->home, bytes, &q, f);
	if (rc == 0)
		rc = rotate_write(&statement, &q, clock_now_ms(), f);
	if (rc == 0)
		rc = statement_state(c->home, &statement, f);
	buffer_clear(&note);
	buffer_clear(&statement);
	if (rc < 0)
		return is_read ? fault_prefix(f, "%s", path) : -1;
	char key[KEY_TEXT_MAX + 1];
	base64_write(key, q.sign_key, KEY_SIZE);
	if (c->json)
		return json_print(c->out, json_pack("{s:s, s:I, s:s}", "rotated", q.name, "from",
						    (json_int_t)q.from, "sign_key", key), f);
	if (!c->quiet)
		fprintf(c->out, _("%s has new keys. After its first %" PRIu64 " entries, its log "
				  "is signed with:\n"
				  "%s\n"),
			q.name, q.from, key);
	return 0;
}

static int run_rotate(struct context *c, const struct arguments *a, struct fault *f)
{
	struct home h;
	if (home_read(c->home, &h, f) < 0)
		return -1;
	return a->count ? state(c, a->operand[0], &h, f) : rotate_ask(c, a, &h, f);
}

static const struct option_row rotate_option[] = {
	{ "output", 'o', "FILE", false, N_("write to this file instead of standard output") },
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
		     "On the authority's node, FILE is the member's request. Confirm the new key "
		     "with the member by\n"
		     "telephone first, because anyone who has stolen the current keys can write "
		     "such a request.\n\n"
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

/* Prints what the guardian is about to sign, in the same form as the text, so that guardians can
 * compare it by phone. */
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
	int rc = note_add(&out, n.text, s, f);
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
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_guardian_sign = {
	.name = "guardian sign", .operands = "FILE",
	.summary = N_("as a guardian, approve the replacement of the authority's key"),
	.manual = N_("FILE is a request to replace the authority's key, written by trac member "
		     "succession. The\n"
		     "command adds your guardian signature to FILE, and prints the authority's new "
		     "key. Before you\n"
		     "return FILE, confirm that key with the authority, for example by "
		     "telephone.\n\n"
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
	    check_guardians(c->home, f) < 0 || home_next_make(c->home, &h, &next, f) < 0)
		return -1;
	buffer_init(&note, NOTE_BYTES_MAX);
	int rc = held_open(&held, c->home, f);
	if (rc == 0) {
		uint64_t members = registry_size(held.registry);
		struct succession q = { .from = members, .own = next.size };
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
		rc = statement_deliver(c, given(a, "output"), &note, NULL, f);
	if (rc == 0 && given(a, "output") && !c->quiet && !c->json)
		fprintf(c->out, _("Wrote %s. Send it to the guardians, who sign it with trac "
				  "guardian sign. Then run trac member succeed with the signed "
				  "file.\n"), given(a, "output"));
	buffer_clear(&note);
	home_next_clear(&next);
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
