/*
 * trac verify --vkey: signed notes and checkpoints, the proof of one log entry, and evidence that a
 * log was signed in two histories; with keys given as vkeys instead of an authority.
 */
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/core/output/zone.h"
#include "cli/terminal/verb.h"
#include "cli/verify/verify.h"
#include "proto/bundle/bundle.h"
#include "proto/fork/evidence.h"
#include "proto/note/checkpoint.h"
#include "proto/note/keys.h"
#include "proto/note/note.h"
#include "proto/note/tlog_proof.h"

/* The largest file read into memory is a proof; files up to this size are tried as notes. */
#define FOREIGN_BYTES_MAX TLOG_PROOF_BYTES_MAX
#define SUFFIX ".tlog-proof"
#define PROOF_HEAD "c2sp.org/tlog-proof@"

/* --- keys --- */

/* Parses a key given as text, or reads it from the first line of a file. */
static int vkey_read(const char *given_key, struct verifier *v, struct fault *f)
{
	struct buffer b;
	struct span rest, line;
	char text[VKEY_TEXT_MAX];
	int rc;
	if (access(given_key, R_OK) < 0)
		return verifier_parse(v, given_key, f);
	buffer_init(&b, 4096);
	rc = file_read(given_key, &b, f);
	rest = (struct span){ b.data, b.used };
	if (rc == 0 && !span_take_line(&rest, &line))
		line = rest;
	if (rc == 0 && line.size < sizeof text) {
		snprintf(text, sizeof text, "%.*s", (int)line.size, (const char *)line.data);
		rc = verifier_parse(v, text, f);
	} else if (rc == 0) {
		rc = fault_set(f, FAULT_INPUT, "the first line is too long for a key");
	}
	buffer_clear(&b);
	return rc < 0 ? fault_prefix(f, "%s", given_key) : 0;
}

/* Reads the keys of --vkey, each given as text or as a file whose first line is the key. */
static int verify_keys_read(const struct arguments *a, struct vkeys *keys, struct fault *f)
{
	const char *text;
	keys->count = 0;
	while ((text = given_at(a, "vkey", keys->count))) {
		if (keys->count == VKEYS_MAX)
			return fault_set(f, FAULT_USAGE,
				"--vkey can be used at most %d times, which is the maximum number "
				"of signatures in a signed note", VKEYS_MAX);
		if (vkey_read(text, &keys->key[keys->count], f) < 0)
			return -1;
		keys->count++;
	}
	return 0;
}

static bool has_line(const struct note *n, const struct verifier *v)
{
	for (unsigned i = 0; i < n->count; i++) {
		if (note_line_is(&n->line[i], v))
			return true;
	}
	return false;
}

int verify_log_key(const struct vkeys *keys, const char *origin, const struct note *n,
		   const struct verifier **out, struct fault *f)
{
	*out = NULL;
	for (unsigned i = 0; i < keys->count; i++) {
		const struct verifier *v = &keys->key[i];
		if (v->type != KEY_ED25519 || strcmp(v->name, origin) != 0)
			continue;
		if (!*out || has_line(n, v))
			*out = v;
	}
	if (*out && has_line(n, *out))
		return 0;
	if (*out)
		return fault_set(f, FAULT_UNPROVED, "the key that you specified for the log \"%s\" "
						    "did not sign this file. If the log has "
						    "changed its key, add the other key with "
						    "--vkey",
						    safe(origin));
	return fault_set(f, FAULT_UNPROVED, "this file belongs to the log \"%s\", but you "
					    "specified no key of that log. Add that log's key with "
					    "--vkey",
					    safe(origin));
}

/* --- signatures --- */

static int check_key(struct context *c, const struct note *n, const struct verifier *v,
		     struct fault *f)
{
	struct verifier other;
	int rc = note_check(n, v, f);
	char when[TIME_TEXT];
	struct fault ignored;
	if (rc == 0 && v->type == KEY_ED25519 &&
	    verifier_init(&other, v->name, KEY_COSIGNATURE, v->key, f) == 0) {
		rc = note_check(n, &other, f);
		v = &other;
	}
	if (rc == 0)
		return fault_set(f, FAULT_UNPROVED, "the file has no signature of \"%s\". It was "
						    "signed by someone else, or is truncated",
						    v->name);
	if (rc < 0)
		return -1;
	int64_t ms = 0;
	if (c->json || c->quiet)
		return 0;
	if (v->type != KEY_COSIGNATURE) {
		fprintf(c->out, _("proved: signed by %s (%02x%02x%02x%02x)\n"), safe(v->name),
			v->id[0], v->id[1], v->id[2], v->id[3]);
		return 0;
	}
	/* do not print a time outside the calendar (after the year 9999) */
	if (note_cosigned(n, v, &ms, &ignored) <= 0 || ms >= INT64_C(253402300800))
		ms = 0;
	ms *= 1000;
	fprintf(c->out, _("proved: cosigned by %s (%02x%02x%02x%02x) at %s\n"), safe(v->name),
		v->id[0], v->id[1], v->id[2], v->id[3],
		zone_time(ms, c->french, when));
	return 0;
}

/* Whether another key of the same name signed the note, because the signer changed its key. */
static bool has_changed(const struct note *n, const struct vkeys *keys, const struct verifier *v)
{
	for (unsigned i = 0; i < keys->count && !has_line(n, v); i++) {
		const struct verifier *k = &keys->key[i];
		if (k->type == v->type && !strcmp(k->name, v->name) && has_line(n, k))
			return true;
	}
	return false;
}

int verify_signatures(struct context *c, const struct note *n, const struct vkeys *keys,
		      struct fault *f)
{
	for (unsigned i = 0; i < keys->count; i++) {
		if (!has_changed(n, keys, &keys->key[i]) && check_key(c, n, &keys->key[i], f) < 0)
			return -1;
	}
	return 0;
}

/* --- a note --- */

static int print_note(struct context *c, const struct note *n, const struct checkpoint *head,
		      unsigned keys, struct fault *f)
{
	char root[4 * ((HASH_SIZE + 2) / 3) + 1], size[NUMBER_TEXT];
	if (c->json)
		return json_print(c->out, json_pack(
			"{s:s%, s:o, s:o, s:i, s:i}", "text", (const char *)n->text.data,
			n->text.size, "origin", json_text(head ? head->origin : NULL), "size",
			head ? json_integer((json_int_t)head->size) : json_null(), "proved",
			(int)keys, "signatures", (int)n->count), f);
	if (c->quiet)
		return 0;
	if (n->count > keys)
		fprintf(c->out, dngettext("trac",
			"not checked: %u signature by a key that you did not specify\n",
			"not checked: %u signatures by keys that you did not specify\n",
			n->count - keys), n->count - keys);
	if (!head) {
		fprintf(c->out, "%s\n", _("a signed note:"));
		struct span text = n->text;
		struct span line;
		char piece[256];
		while (span_take_line(&text, &line)) {
			snprintf(piece, sizeof piece, "%.*s", (int)line.size,
				 (const char *)line.data);
			fprintf(c->out, "    %s\n", safe(piece));
		}
		return 0;
	}
	base64_write(root, head->root.b, HASH_SIZE);
	fprintf(c->out, _("a checkpoint: log %s, size %s, root %s\n"), safe(head->origin),
		number_text(head->size, c->french, size), root);
	return 0;
}

static int verify_note(struct context *c, struct span file, const struct vkeys *keys,
		       struct fault *f)
{
	struct note n;
	struct checkpoint head;
	struct fault none;
	bool is_head;
	if (note_parse(&n, file, f) < 0 || verify_signatures(c, &n, keys, f) < 0)
		return -1;
	is_head = checkpoint_parse(&head, n.text, &none) == 0;
	unsigned proved = 0;
	for (unsigned i = 0; i < keys->count; i++)
		proved += !has_changed(&n, keys, &keys->key[i]);
	return print_note(c, &n, is_head ? &head : NULL, proved, f);
}

/* --- one entry: FILE.tlog-proof --- */

static int proof_check(struct context *c, struct span file, struct span entry,
		       const struct vkeys *keys, struct tlog_proof *p, struct checkpoint *head,
		       struct fault *f)
{
	const struct verifier *key = NULL;
	struct note n;
	if (tlog_proof_parse(p, file, f) < 0 || note_parse(&n, p->checkpoint, f) < 0 ||
	    checkpoint_parse(head, n.text, f) < 0 ||
	    verify_log_key(keys, head->origin, &n, &key, f) < 0 ||
	    tlog_proof_check(p, entry, key, head, f) < 0)
		return -1;
	return verify_signatures(c, &n, keys, f);
}

static int verify_proof_print(const struct context *c, const struct tlog_proof *p,
			      const struct checkpoint *head, const char *entry, struct fault *f)
{
	char size[NUMBER_TEXT];
	if (c->json)
		return json_print(c->out, json_pack(
			"{s:s, s:I, s:I}", "origin", head->origin, "index", (json_int_t)p->index,
			"size", (json_int_t)head->size), f);
	if (!c->quiet)
		fprintf(c->out, _("proved: the file %s is entry %llu of the log %s, which was "
				  "signed when it had %s entries\n"),
			safe(entry), (unsigned long long)p->index, safe(head->origin),
			number_text(head->size, c->french, size));
	return 0;
}

/* Verifies FILE.tlog-proof. entry: path of the entry; NULL: FILE.entry next to it. */
static int verify_proof(struct context *c, const char *path, struct span file, const char *entry,
			const struct vkeys *keys, struct fault *f)
{
	char found[PATH_MAX];
	struct tlog_proof p;
	struct checkpoint head;
	struct buffer b;
	int rc;
	if (!entry) {
		/* FILE.entry next to FILE.tlog-proof */
		size_t size = strlen(path), end = strlen(SUFFIX);
		if (size <= end || strcmp(path + size - end, SUFFIX) != 0)
			return fault_set(f, FAULT_USAGE,
				"a tlog-proof file does not contain the log entry that it proves. "
				"Specify the entry with --entry FILE");
		if (snprintf(found, PATH_MAX, "%.*s.entry", (int)(size - end), path) >= PATH_MAX)
			return fault_set(f, FAULT_USAGE, "the path is too long");
		entry = found;
	}
	buffer_init(&b, ENTRY_SIZE_MAX);
	rc = file_read(entry, &b, f);
	if (rc == 0)
		rc = proof_check(c, file, (struct span){ b.data, b.used }, keys, &p, &head, f);
	if (rc == 0)
		rc = verify_proof_print(c, &p, &head, entry, f);
	buffer_clear(&b);
	return rc;
}

/* --- evidence of a fork, with a vkey or the member log of a bundle --- */

bool verify_is_evidence(struct span file)
{
	struct fork_evidence e;
	struct fault ignored;
	/* a file with the right first word is treated as evidence, so that damage is reported */
	return span_take_word(&file, "tracd fork evidence ") || !evidence_parse(&e, file, &ignored);
}

/* The keys that signed the two branches; they differ if the log changed its key in between. */
struct accusers {
	struct verifier small, large;
};

static int find_key(const struct vkeys *keys, const struct evidence_branch *b,
		    struct verifier *out, struct fault *f)
{
	const struct verifier *key;
	struct note n;
	if (note_parse(&n, b->note, f) < 0
	    || verify_log_key(keys, b->head.origin, &n, &key, f) < 0)
		return -1;
	*out = *key;
	return 0;
}

static int check_vkeys(const struct arguments *a, const struct fork_evidence *e,
		       struct accusers *by, struct fault *f)
{
	struct vkeys *keys = malloc(sizeof *keys);
	int rc = -1;
	if (verify_keys_read(a, keys, f) < 0)
		goto out;
	if (find_key(keys, &e->small, &by->small, f) < 0)
		fault_prefix(f, "the first checkpoint in the evidence file");
	else if (find_key(keys, &e->large, &by->large, f) < 0)
		fault_prefix(f, "the second checkpoint in the evidence file");
	else
		rc = evidence_check_by(e, &by->small, &by->large, f);
out:
	free(keys);
	return rc;
}

/* Checks the signatures with the keys that the member log in a bundle gives for that log. The
 * bundle is verified with the authority's key. */
static int check_member(const char *file, const struct verifier *authority,
			const struct fork_evidence *e, struct accusers *by, struct fault *f)
{
	const char *origin = e->large.head.origin;
	struct opened_bundle b = { 0 };
	const struct verifier *small, *large;
	struct buffer bytes;
	struct log_id id;
	buffer_init(&bytes, BUNDLE_WIDE_BYTES_MAX);
	int rc = file_read(file, &bytes, f);
	struct span read = { bytes.data, bytes.used };
	if (rc == 0 && bundle_open(&b, read, authority->key, f) < 0)
		rc = fault_prefix(f, "%s", file);
	if (rc == 0) {
		log_id_of(origin, &id);
		small = registry_key(b.registry, &id, e->small.head.size);
		large = registry_key(b.registry, &id, e->large.head.size);
		if (small && large) {
			*by = (struct accusers){ *small, *large };
			rc = evidence_check_in(e, b.registry, f);
		} else {
			rc = fault_set(f, FAULT_UNPROVED,
				"%s: the evidence concerns the log \"%.*s\", but the proof file "
				"given with --bundle lists no key for that log in the network %s. "
				"Use a newer proof file, or specify the log's key with --vkey",
				file, ORIGIN_MAX,
				       origin, registry_network(b.registry));
		}
		bundle_clear(&b);
	}
	buffer_clear(&bytes);
	return rc;
}

static json_t *key_json(const struct verifier *v)
{
	return json_hex((struct span){ v->id, sizeof v->id });
}

static void print_keys(const struct context *c, const struct fork_evidence *e,
		       const struct accusers *by)
{
	const struct checkpoint *a = &e->small.head, *b = &e->large.head;
	const uint8_t *x = by->small.id, *y = by->large.id;
	char one[NUMBER_TEXT], two[NUMBER_TEXT];
	number_text(a->size, c->french, one);
	number_text(b->size, c->french, two);
	if (!memcmp(x, y, sizeof by->small.id))
		fprintf(c->out, _("proved: the key of %s (%02x%02x%02x%02x) signed both "
				  "checkpoints, one for %s entries and one for %s entries\n"),
				safe(a->origin), x[0], x[1], x[2], x[3],
			one, two);
	else
		fprintf(c->out, _("proved: both checkpoints are signed with keys that belong to "
				  "the log %s. Key %02x%02x%02x%02x signed one checkpoint (%s "
				  "entries), and key %02x%02x%02x%02x signed the other (%s "
				  "entries)\n"),
			safe(a->origin), x[0], x[1], x[2], x[3], one, y[0], y[1], y[2], y[3], two);
}

static int evidence_print(struct context *c, const struct fork_evidence *e,
			  const struct accusers *by, struct fault *f)
{
	const struct checkpoint *a = &e->small.head, *b = &e->large.head;
	char one[NUMBER_TEXT];
	if (c->json)
		return json_print(c->out,
				  json_pack("{s:b, s:s, s:I, s:I, s:I, s:[o, o]}", "forked", 1,
					    "log", a->origin, "small", (json_int_t)a->size, "large",
					    (json_int_t)b->size, "common", (json_int_t)e->common,
					    "keys", key_json(&by->small), key_json(&by->large)),
				  f);
	print_keys(c, e, by);
	fprintf(c->out, _("proved: the two checkpoints contradict each other: the log is FORKED "
			  "(its key has signed two conflicting histories)\n"));
	if (e->common)
		fprintf(c->out, _("proved: the first %s entries are the same in both histories of "
				  "the log\n"),
			number_text(e->common, c->french, one));
	else
		fputs(_("not proved: the point at which the log's two histories diverge\n"),
		      c->out);
	fputs(_("not proved: the cause of the log's two conflicting histories. It may be a "
		"restored backup, a cloned machine or fraud\n"),
	      c->out);
	return 0;
}

int verify_evidence(struct context *c, const struct arguments *a, struct span file,
		    const struct verifier *authority, struct fault *f)
{
	const char *bundle = given(a, "bundle");
	struct fork_evidence e;
	struct accusers by;
	if (evidence_parse(&e, file, f) < 0)
		return fault_prefix(f, "%s", a->operand[0]);
	const char *origin = e.small.head.origin;
	if (given(a, "vkey")) {
		if (check_vkeys(a, &e, &by, f) < 0)
			return fault_prefix(f, "%s", a->operand[0]);
	} else if (!bundle) {
		return fault_set(f, FAULT_USAGE, "%s is evidence that the log \"%.*s\" has two "
						 "conflicting histories. To verify it, specify the "
						 "log's key with --vkey, or any proof file of that "
						 "network with --bundle",
				 a->operand[0], ORIGIN_MAX, origin);
	} else if (check_member(bundle, authority, &e, &by, f) < 0) {
		return fault_prefix(f, "%s", a->operand[0]);
	}
	return evidence_print(c, &e, &by, f);
}

/* --- detection of the type of file --- */

static int verify_file(struct context *c, const struct arguments *a, const struct vkeys *keys,
		       struct fault *f)
{
	const char *path = a->operand[0], *entry = given(a, "entry");
	struct buffer b;
	struct span file, rest;
	int rc;
	buffer_init(&b, FOREIGN_BYTES_MAX);
	rc = file_read(path, &b, f);
	file = rest = (struct span){ b.data, b.used };
	if (rc == 0 && (entry || span_take_word(&rest, PROOF_HEAD)))
		rc = verify_proof(c, path, file, entry, keys, f);
	else if (rc == 0)
		rc = verify_note(c, file, keys, f);
	buffer_clear(&b);
	return rc < 0 ? fault_prefix(f, "%s", path) : 0;
}

int verify_note_file(struct context *c, const struct arguments *a, struct fault *f)
{
	const char *path = a->operand[0];
	struct vkeys *keys = malloc(sizeof *keys);
	struct stat s;
	int rc;
	rc = verify_keys_read(a, keys, f);
	if (rc == 0 && stat(path, &s) == 0 && S_ISDIR(s.st_mode))
		rc = verify_tiles(c, path, keys, f);
	else if (rc == 0)
		rc = verify_file(c, a, keys, f);
	free(keys);
	return rc;
}
