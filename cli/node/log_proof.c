/* trac log proof: exports one entry with its proof, for third-party tools. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/logs/logs.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/terminal/verb.h"
#include "proto/base/shell.h"
#include "proto/note/tlog_proof.h"
#include "store/log/emptied.h"

#define SUFFIX ".tlog-proof"

/* Parses "alpha/1042" or, for a later epoch, "alpha/2/1042". */
static int reference_read(const char *text, char name[ORIGIN_MAX + 1], uint64_t *index,
			  struct fault *f)
{
	const char *slash = strrchr(text, '/');
	size_t digits = slash ? strspn(slash + 1, "0123456789") : 0;
	if (!slash || slash == text || digits == 0 || digits > 18 || slash[1 + digits] != '\0' ||
	    slash - text > ORIGIN_MAX)
		return fault_set(f, FAULT_USAGE, "\"%.80s\" is not an event reference. Use "
						 "MEMBER/INDEX, as trac show prints it", text);
	memcpy(name, text, (size_t)(slash - text));
	name[slash - text] = '\0';
	*index = strtoull(slash + 1, NULL, 10);
	return 0;
}

/* Appends the proof and the entry to the buffers. */
static int prove(struct held *h, const struct held_log *l, uint64_t index, struct buffer *proof,
		 struct buffer *entry, struct fault *f)
{
	struct tlog_proof p = { .index = index, .checkpoint = { l->note, l->note_size } };
	struct tree_reader reader;
	struct log_tree tree;
	struct span bytes;
	struct txn *t;
	int rc;
	if (index >= l->head.size)
		return fault_set(f, FAULT_ABSENT, "this node's copy of the log %s has only %llu "
						  "signed entries. Entry %llu may not have been "
						  "signed or received yet",
						  l->head.origin,
				 (unsigned long long)l->head.size, (unsigned long long)index);
	t = txn_begin(h->store, false, f);
	if (!t)
		return -1;
	log_tree(&tree, &reader, t, l->log);
	rc = tree_inclusion(&reader, index, l->head.size, &p.path);
	const uint64_t copy = emptied_copy(t, l->log, index);
	if (rc == 0 && log_entry(t, l->log, index, &bytes))
		write_bytes(entry, bytes.data, bytes.size);
	txn_abort(t);
	if (copy != index)
		return fault_set(f, FAULT_ABSENT, "entry %llu of %s was redacted because it "
						  "contained personal data. Use entry %llu, which "
						  "is the same event without the personal data",
						  (unsigned long long)index,
				 l->head.origin, (unsigned long long)copy);
	tlog_proof_write(&p, proof);
	if (rc < 0 || entry->used == 0 || entry->failed || proof->failed)
		return fault_set(f, FAULT_IO, "cannot build the proof of entry %llu of %s. Run "
					      "trac store check",
					      (unsigned long long)index, l->head.origin);
	return 0;
}

/* Both FILE and FILE.tlog-proof give the names FILE.tlog-proof and FILE.entry. */
static int names(const char *output, char proof[PATH_MAX], char entry[PATH_MAX], struct fault *f)
{
	size_t size = strlen(output);
	bool has = size > strlen(SUFFIX) && !strcmp(output + size - strlen(SUFFIX), SUFFIX);
	if (has)
		size -= strlen(SUFFIX);
	if (snprintf(proof, PATH_MAX, "%.*s" SUFFIX, (int)size, output) >= PATH_MAX ||
	    snprintf(entry, PATH_MAX, "%.*s.entry", (int)size, output) >= PATH_MAX)
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", output);
	return 0;
}

static int log_proof_print(const struct context *c, const struct held *h, const struct held_log *l,
			   uint64_t index, const char *proof, const char *entry, struct fault *f)
{
	char vkey[VKEY_TEXT_MAX] = "", n[NUMBER_TEXT];
	bool is_void = held_is_void(h, l->head.origin, index);
	if (l->has_key)
		verifier_format(&l->key, vkey);
	if (c->json)
		return json_print(c->out, json_pack(
			"{s:s, s:I, s:I, s:s, s:s, s:o, s:b}", "origin", l->head.origin, "index",
			(json_int_t)index, "size", (json_int_t)l->head.size, "proof", proof,
			"entry", entry, "vkey", json_text(vkey), "void", (int)is_void), f);
	if (c->quiet)
		return 0;
	fprintf(c->out, _("wrote %s: the proof that entry %llu is in the log %s, whose signed "
			  "checkpoint covers %s entries\n"),
			safe(proof),
		(unsigned long long)index, safe(l->head.origin),
		number_text(l->head.size, c->french, n));
	fprintf(c->out, _("wrote %s: the raw bytes of the log entry\n"), safe(entry));
	if (is_void)
		fputs(_("The entry is in the log, but comes after the log's official end. The "
			"network's\n"
			"authority set that end when it closed the log or revoked its author.\n"),
		      c->out);
	if (l->has_key)
		fprintf(c->out, _("Anyone can verify the proof with: %s\n"),
			shell_command("trac verify --vkey %s --entry %s %s", vkey, entry, proof)
				.text);
	return 0;
}

static int write_new(const char *path, const struct buffer *b, struct fault *f)
{
	return file_write(path, (struct span){ b->data, b->used }, 0644, FILE_KEEP, f);
}

/* Writes both files or none. */
static int write_both(const char *proof_path, const struct buffer *proof, const char *entry_path,
		      const struct buffer *entry, struct fault *f)
{
	struct stat s;
	if (write_new(entry_path, entry, f) < 0)
		return -1;
	if (write_new(proof_path, proof, f) == 0)
		return 0;
	if (lstat(entry_path, &s) == 0 && S_ISREG(s.st_mode))
		unlink(entry_path);
	return -1;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	char name[ORIGIN_MAX + 1], proof_path[PATH_MAX], entry_path[PATH_MAX];
	struct held h = { .store = NULL };
	struct held_log l;
	struct buffer proof, entry;
	const char *output = given(a, "output");
	uint64_t index = 0;
	if (!output)
		return fault_set(f, FAULT_USAGE, "the output file is missing. Use: %s",
				 shell_command(_("trac log proof %s -o FILE"), a->operand[0]).text);
	if (reference_read(a->operand[0], name, &index, f) < 0 ||
	    names(output, proof_path, entry_path, f) < 0)
		return -1;
	buffer_init(&proof, TLOG_PROOF_BYTES_MAX);
	buffer_init(&entry, ENTRY_SIZE_MAX);
	int rc = held_open(&h, c->home, f);
	if (rc == 0)
		rc = held_find(&h, name, &l, f);
	if (rc == 0)
		rc = prove(&h, &l, index, &proof, &entry, f);
	if (rc == 0)
		rc = write_both(proof_path, &proof, entry_path, &entry, f);
	if (rc == 0)
		rc = log_proof_print(c, &h, &l, index, proof_path, entry_path, f);
	held_close(&h);
	buffer_clear(&proof);
	buffer_clear(&entry);
	return rc;
}

static const struct option_row option[] = {
	{ "output", 'o', "FILE", false, N_("write FILE.tlog-proof and FILE.entry (required)") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_log_proof = {
	.name = "log proof", .operands = "MEMBER/INDEX",
	.summary = N_("write the proof of one event in a standard format, for other tools"),
	.manual = N_("Writes two files: the entry itself, and a C2SP tlog-proof with the entry's "
		     "index, its\n"
		     "inclusion proof and the log's checkpoint. tracd can keep running. For a "
		     "proof of a\n"
		     "device's whole history, use trac show --proof.\n\n"
		     "Example:\n"
		     "  trac log proof envie-strasbourg/1042 -o event"),
	.json = "{\"origin\", \"index\": N, \"size\": N, \"proof\": path, \"entry\": path,\n"
		" \"vkey\": string or null, \"void\": bool}",
	.option = option, .least = 1, .most = 1, .run = run,
};
