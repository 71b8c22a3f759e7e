/* trac verify: verifies a bundle offline, with only the authority's public key. */
#include "cli/verify/verify.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/core/client/client.h"
#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/said.h"
#include "cli/core/output/text.h"
#include "cli/core/output/zone.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/wording/attested_text.h"
#include "cli/core/wording/defect_text.h"
#include "cli/core/wording/name.h"
#include "cli/core/wording/view_json.h"
#include "cli/render/brief.h"
#include "cli/render/completeness.h"
#include "cli/terminal/screen.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "proto/base/shell.h"
#include "proto/bundle/bundle.h"
#include "proto/bundle/bundle_said.h"
#include "proto/members/policy.h"
#include "proto/members/standalone.h"
#include "proto/wire/unpack.h"

/* Says what who has no node needs: a donor who got a certificate, for instance. */
static int refuse_keyless(struct fault *f)
{
	return fault_set(f, FAULT_CONFIG, "the public key of the network is needed: add "
					  "--authority KEY. Ask the network's authority for the "
					  "key. A certificate names the authority at the end of "
					  "its first page");
}

int verify_authority(struct context *c, const struct arguments *a, struct verifier *v,
		     char network[NETWORK_MAX + 1], struct fault *f)
{
	const char *key = given(a, "authority");
	if (!key && home_authority(c->home, v, network, f) < 0) {
		const enum home_state node = home_state(c->home);
		return node == HOME_ABSENT || node == HOME_EMPTY ? refuse_keyless(f)
			: fault_prefix(f, "--authority KEY is needed, because this node's copy of "
					  "the authority's public key cannot be read");
	}
	if (!key)
		return 0;
	return access(key, R_OK) == 0 ? authority_read(key, v, network, f)
		: authority_parse(key, v, network, f);
}

const struct member *verify_author(const struct registry *r, const char *origin, struct span note,
				   verify_check *check, struct fault *f)
{
	const struct member *author = NULL;
	const struct verifier *past;
	struct fault ignored;
	for (unsigned i = 0; i < registry_count(r); i++) {
		if (!strcmp(registry_member(r, i)->origin, origin))
			author = registry_member(r, i);
	}
	if (!author) {
		fault_set(f, FAULT_UNPROVED, "the signature claims to be from \"%s\", which the "
					     "authority of %s has not admitted as a member",
					     safe(origin), registry_network(r));
		return NULL;
	}
	for (unsigned i = 0; (past = registry_past_key(r, &author->log, i)); i++) {
		if (check(note, past, &ignored) == 0)
			return author;
	}
	return check(note, &author->key, f) < 0 ? NULL : author;
}

/* --- with --detail: one sentence for each thing that is proved, or cannot be --- */

/* Output of trac verify for a bundle: one sentence for each thing that is proved or cannot be
 * proved, and the resulting fault. */

#define KEY_TEXT 9
static const char *key_text(const struct verifier *key, char out[KEY_TEXT])
{
	snprintf(out, KEY_TEXT, "%02x%02x%02x%02x", key->id[0], key->id[1], key->id[2],
		 key->id[3]);
	return out;
}

static void say_signed_log(const struct context *c, const struct opened_bundle *b,
		       const struct proved_log *l, unsigned count)
{
	char size[NUMBER_TEXT], index[NUMBER_TEXT], key[KEY_TEXT];
	struct said said;
	if (!bundle_key_said(b, l->key->key, &said))
		return; /* cannot happen: the registry has the key from there */
	fprintf(c->out, l->branch ?
		_("proved: the log of %s has a second, conflicting version, with %s entries. It is "
		  "signed by the key %s, which is in the network's list of members (statement %s). "
		  "This file contains %u entries from the second version\n") :
		_("proved: the log of %s (entries: %s) is signed by the key %s. Statement %s of "
		  "the member log registers that key. Entries included in this file: %u\n"),
		safe_log(l->origin),
		number_text(l->size, c->french, size), key_text(l->key, key),
		number_text(said.index, c->french, index), count);
}

static void say_log(const struct context *c, const struct opened_bundle *b,
		    const struct proved_log *l)
{
	unsigned count[4] = { 0 }, contested = 0, counted = 0, nowhere = 0, in_log = 0;
	unsigned discarded = 0;
	const char *name = safe_log(l->origin);
	char index[NUMBER_TEXT], from[NUMBER_TEXT], day[TIME_TEXT];
	struct said said;
	for (unsigned i = l->first; i < l->first + l->count; i++) {
		discarded += entry_is_discarded(&b->entry[i]);
		count[b->entry[i].proof] += !entry_is_discarded(&b->entry[i]);
		contested += b->entry[i].contested;
		nowhere += b->entry[i].contested && !b->entry[i].counts;
		counted += b->entry[i].contested && b->entry[i].counts &&
			b->entry[i].proof != LINE_PENDING;
		in_log += b->entry[i].tree_size > 0;
	}
	if (in_log)
		say_signed_log(c, b, l, in_log);
	if (count[LINE_PENDING])
		fprintf(c->out, _("NOT proved: entries attributed to %s, but not signed by that "
				  "member: %u. Anyone could have invented these entries, but the "
				  "results below include them\n"),
			name, count[LINE_PENDING]);
	if (contested)
		fprintf(c->out, _("IN DOUBT: the log of %s has two conflicting histories; entries "
				  "found in only one of them: %u\n"), name, contested);
	if (counted)
		fprintf(c->out, _("entries in doubt, but counted: the log of %s has two "
				  "conflicting histories. The results include %u of the disputed "
				  "entries. Each of these is in the history that the authority "
				  "chose, or reports a failed wipe, which would be unsafe to "
				  "ignore\n"),
				name, counted);
	if (nowhere)
		fprintf(c->out, _("entries in doubt, not counted: the log of %s has two "
				  "conflicting histories. The authority decides which one is "
				  "valid. The results omit %u of the disputed entries, because "
				  "nothing proves that they are in the valid history\n"),
				name, nowhere);
	if (discarded)
		fprintf(c->out, _("discarded entries: the log of %s had two conflicting histories, "
				  "and the authority chose one. Entries that are not proved to be "
				  "in it: %u. Of these, only failed wipes count\n"), name, discarded);
	if (count[LINE_ORPHAN])
		fprintf(c->out, _("orphan entries: the log %s has been closed and replaced by a "
				  "new log. This file has signed entries from the old log (%u), "
				  "with no proof that they were kept when it was closed. They "
				  "still count in the results, unless they are also in doubt\n"),
				name, count[LINE_ORPHAN]);
	if (!l->author || l->author->revoked_from == REVOKED_NEVER ||
	    strcmp(l->author->origin, l->origin) ||
	    !bundle_revoked_said(b, l->author->name, &said))
		return;
	fprintf(c->out,
		_("proved: the authority revoked a member (see statement %s of the member log, "
		  "dated %s). In that member's log %s, entry %s and all later entries are "
		  "therefore void. This file contains %u of the void entries\n"),
		number_text(said.index, c->french, index), zone_time(said.time_ms, c->french, day),
		safe_log(l->origin), number_text(l->author->revoked_from, c->french, from),
		count[LINE_REVOKED]);
}

int verify_doubts(const struct view *v, const char *path, struct fault *f)
{
	struct completeness attested = { .missing = NULL };
	struct claim claim;
	claim_of_file(&claim, v);
	completeness_read(&attested, &v->bundle, &claim);
	int rc = defect_refuse(v, &attested, NULL, path, f);
	completeness_clear(&attested);
	free(claim.device);
	return rc;
}

/* --- the answer in a few lines, for people who know nothing of logs --- */

/* Anyone can change a bundle's query, its date and its notes on missing entries, so this summary
 * uses none of them. */

/* Authors that are named; of a wide answer there may be hundreds. */
#define NAMED_AUTHORS 4
/* More devices than this are only counted. */
#define NAMED_DEVICES 3

/* A line that grows; what does not fit is left out. */
struct line {
	bool french;
	char text[SAID_ROOM];
	size_t used;
};

static void short_add(struct line *l, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
static void short_add(struct line *l, const char *fmt, ...)
{
	va_list args;
	va_start(args, fmt);
	const int size = vsnprintf(l->text + l->used, sizeof l->text - l->used, fmt, args);
	va_end(args);
	l->used += size > 0 ? (size_t)size : 0;
	if (l->used >= sizeof l->text)
		l->used = sizeof l->text - 1;
}

/* Adds "erased: 4". */
static void add_count(struct line *l, const char *label, unsigned count)
{
	char number[NUMBER_TEXT];
	if (count)
		short_add(l, "%s%s%s%s", l->used ? ", " : "", label, _(": "),
			  number_text(count, l->french, number));
}

static void say_device(const struct context *c, const struct view *v, const struct life *l)
{
	struct line text = { .french = c->french }, now = { .french = c->french };
	char name[NAME_TEXT];
	const char *type = word_label(&trac__device_type__descriptor, l->type, c->french);
	const struct member *m = registry_by_name(v->bundle.registry, l->holder);
	short_add(&text, "%s%s%s", life_text(l, c->french, name), type ? ", " : "", type ? type : "");
	short_add(&now, "%s", life_state_label(l->state, c->french));
	if (*l->holder)
		short_add(&now, _(", at %s"), safe(m && *m->title ? m->title : l->holder));
	said_print(c->out, _("Device:      "), text.text);
	said_print(c->out, _("Data:        "), data_state_label(l->data, c->french));
	said_print(c->out, _("State:       "), now.text);
}

static void say_short_devices(const struct context *c, const struct view *v,
			      const struct claim *claim)
{
	struct line data = { .french = c->french }, now = { .french = c->french };
	unsigned by_data[DATA_STATES] = { 0 }, by_state[STATE_LOST + 1] = { 0 }, count = 0;
	const struct life *named[NAMED_DEVICES];
	char number[NUMBER_TEXT];
	for (unsigned i = 0; i < v->lives.count; i++) {
		const struct life *l = &v->lives.life[i];
		if (!claim_has_life(claim, v, l))
			continue;
		by_data[l->data]++;
		by_state[l->state]++;
		if (count < NAMED_DEVICES)
			named[count] = l;
		count++;
	}
	if (count != 1)
		said_print(c->out, _("Devices:     "), number_text(count, c->french, number));
	if (count <= NAMED_DEVICES) {
		for (unsigned i = 0; i < count; i++)
			say_device(c, v, named[i]);
		return;
	}
	for (unsigned i = 0; i < DATA_STATES; i++)
		add_count(&data, data_state_label(i, c->french), by_data[i]);
	for (unsigned i = 0; i <= STATE_LOST; i++)
		add_count(&now, life_state_label(i, c->french), by_state[i]);
	said_print(c->out, _("Data:        "), data.text);
	said_print(c->out, _("State:       "), now.text);
}

static bool is_named_before(const struct opened_bundle *b, unsigned log)
{
	for (unsigned i = 1; i < log; i++) {
		if (b->log[i].author == b->log[log].author)
			return true;
	}
	return false;
}

static void say_events(const struct context *c, const struct view *v)
{
	const struct opened_bundle *b = &v->bundle;
	struct line l = { .french = c->french };
	char number[NUMBER_TEXT];
	unsigned authors = 0;
	short_add(&l, "%s", number_text(b->count, c->french, number));
	for (unsigned i = 1; i < b->log_count; i++) {
		const struct member *m = b->log[i].author;
		if (!m || is_named_before(b, i) || authors++ >= NAMED_AUTHORS)
			continue;
		short_add(&l, "%s%s", authors == 1 ? _(", written by ") : ", ",
			  safe(*m->title ? m->title : m->name));
	}
	if (authors > NAMED_AUTHORS)
		short_add(&l, _(" and %u others"), authors - NAMED_AUTHORS);
	said_print(c->out, _("Events:      "), l.text);
}

/* A line for each kind of doubt; *said: whether there was one before. */
static void say_doubt(const struct context *c, bool *said, const char *what, unsigned count)
{
	struct line text = { .french = c->french };
	if (!count)
		return;
	add_count(&text, what, count);
	said_print(c->out, *said ? _("             ") : _("Beware:      "), text.text);
	*said = true;
}

/* What a donor must know of the devices, whoever signed it. */
static void say_alarms(const struct context *c, const struct view *v)
{
	struct line l = { .french = c->french };
	unsigned erasures = 0;
	for (enum alarm_kind kind = ALARM_LEFT; kind <= ALARM_REUSED; kind++) {
		unsigned count = 0;
		for (unsigned i = 0; i < v->parts.alarm_count; i++)
			count += v->parts.alarm[i].kind == kind && !v->parts.alarm[i].healed;
		add_count(&l, alarm_label(kind, c->french), count);
	}
	for (unsigned i = 0; i < v->lives.count; i++) {
		for (unsigned k = 0; k < v->lives.life[i].line_count; k++)
			erasures += (v->lives.life[i].line[k].notes & NOTE_IMPLAUSIBLE) != 0;
	}
	add_count(&l, _("erasure doubtful"), erasures);
	if (l.used)
		said_print(c->out, _("ALARM:       "), l.text);
}

/* Whether enough hubs vouch for every log. */
static bool is_vouched(const struct view *v)
{
	const struct opened_bundle *b = &v->bundle;
	bool enough = cosign_marks_all(b->registry) != 0;
	for (unsigned i = 0; i < b->log_count && enough; i++) {
		struct policy_word w;
		policy_judge(&w, &b->log[i].vouches, b->registry, b->log[i].origin, v->reach.need);
		enough = b->log[i].size == 0 || b->log[i].branch || (w.enough && w.count > 0);
	}
	return enough;
}

/* Prints the answer for people in some 15 lines. sure: every entry is proved. */
static void verify_say_short(const struct context *c, const struct view *v, const char *path,
			     const struct claim *claim, const struct completeness *attested,
			     bool sure)
{
	char more[SAID_ROOM];
	fprintf(c->out, "%s%s%s\n\n", ink(c->out, sure ? INK_GOOD : INK_ALARM),
		sure ? _("This file is genuine.") : _("Do NOT rely on this file: it did not pass "
						      "every check."),
		ink(c->out, INK_PLAIN));
	bool said = false;
	say_doubt(c, &said, _("events that their author has not signed yet"),
		  bundle_count_unsigned(&v->bundle));
	say_doubt(c, &said, _("events that are void because their author was revoked"), v->revoked);
	say_doubt(c, &said, _("events from a log with two conflicting histories"), v->contested);
	say_doubt(c, &said, _("signed events that are not proved to be in the final version of "
			      "their author's log"),
			    v->orphans);
	say_doubt(c, &said, _("events written by a newer version of tracd, which this version "
			      "cannot read"), v->unreadable);
	const char *proved = _("the author of each event is known, and no event was changed");
	if (!sure)
		proved = _("every event that is not listed above is unchanged and has a known "
			   "author");
	else if (is_vouched(v))
		proved = _("the author of each event is known, no event was changed, and everybody "
			   "is shown the same events");
	said_print(c->out, _("Proved:      "), proved);
	if (is_standalone(registry_network(v->bundle.registry)))
		said_print(c->out, _("Cosigned:    "),
			_("no third party has cosigned, because the workshop belongs to no "
			  "network"));
	attested_print(attested, c->french, c->out);
	said_print(c->out, _("Not proved:  "),
		   _("this file does not prove that the events are true, or that the "
		     "workshops recorded everything. A newer file may contain more events"));
	fputc('\n', c->out);
	say_alarms(c, v);
	say_short_devices(c, v, claim);
	say_events(c, v);
	snprintf(more, sizeof more, _("To list every event and signature, run: %s"),
		 shell_command("trac verify --detail %s", path).text);
	said_more(c->out, more);
}

/* --- names that were erased since the proof was made: only a node knows of them --- */

/* The answer for all entries of a bundle; NULL: there is no node. */
static Trac__Reply *gaps_of(const char *home, const struct opened_bundle *b)
{
	uint64_t *index = calloc(b->count + 1, sizeof *index);
	Trac__Cleared *log = calloc(b->log_count + 1, sizeof *log);
	Trac__Cleared **pointer = calloc(b->log_count + 1, sizeof *pointer);
	Trac__Reply *r = NULL;
	for (unsigned i = 0; i < b->count; i++)
		index[i] = b->entry[i].index;
	for (unsigned i = 0; i < b->log_count; i++) {
		trac__cleared__init(&log[i]);
		log[i].origin = (char *)b->log[i].origin;
		log[i].n_index = b->log[i].count;
		log[i].index = index + b->log[i].first;
		pointer[i] = &log[i];
	}
	Trac__GapsRequest body = TRAC__GAPS_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	struct fault ignored;
	body.n_log = b->log_count;
	body.log = pointer;
	request.body_case = TRAC__REQUEST__BODY_GAPS;
	request.gaps = &body;
	r = client_ask_once(home, &request, TRAC__REPLY__BODY_GAPS, &ignored);
	free(index);
	free(log);
	free(pointer);
	return r;
}

unsigned verify_say_erased(const struct context *c, const struct opened_bundle *b)
{
	char text[SAID_ROOM], day[TIME_TEXT];
	Trac__Reply *r = home_state(c->home) == HOME_GOOD ? gaps_of(c->home, b) : NULL;
	const unsigned count = r ? r->gaps->count : 0;
	if (count > 0 && !c->json) {
		const int64_t ms = r->gaps->last_ms;

		snprintf(text, sizeof text, _("this file contains personal data that was erased on "
					      "%s from the network's logs. Make or request a new "
					      "file, and delete this one"),
			 date_text(ms, clock_zone(ms), c->french, day));
		said_print(c->out, _("To do:       "), text);
	}
	unpack_free(r);
	return count;
}

/* --- the verb --- */

static int print(struct context *c, const struct view *v, const struct verifier *authority,
		 const struct completeness *attested, struct fault *f)
{
	char day[TIME_TEXT];
	char size[NUMBER_TEXT], last[TIME_TEXT], key[KEY_TEXT], given[KEY_TEXT];
	struct said said;
	if (c->json) {
		json_t *all = view_json(v);
		json_object_set_new(all, "erased", json_integer(verify_say_erased(c, &v->bundle)));
		json_object_set_new(all, "attestation", attested_json(attested));
		return json_print(c->out, all, f);
	}
	const struct opened_bundle *b = &v->bundle;
	const struct proved_log *l = &b->log[0];
	bundle_last_said(b, &said);
	fprintf(c->out, _("proved: the complete member log of %s, at size %s, is signed by the "
			  "authority's key %s; its last statement is dated %s\n"),
		safe(registry_network(b->registry)), number_text(l->size, c->french, size),
		key_text(l->key, key), zone_time(said.time_ms, c->french, last));
	if (memcmp(l->key->key, authority->key, KEY_SIZE))
		fprintf(c->out, _("proved: the authority has replaced the key %s that you "
				  "specified; its guardians (the people appointed to approve a new "
				  "key) signed the change\n"),
			key_text(authority, given));
	if (bundle_members_forked(&v->bundle))
		fputs(_("IN DOUBT: the authority signed two conflicting histories of its member "
			"log, so the lists of members and revocations are uncertain\n"), c->out);
	for (unsigned i = 1; i < v->bundle.log_count; i++)
		say_log(c, &v->bundle, &v->bundle.log[i]);
	const Trac__Bundle *m = v->bundle.message;
	if (cosign_marks_all(v->bundle.registry) == 0)
		fputs(_("not proved: that everybody sees the same version of the logs. Only a "
			"hub's cosignature can prove that, and no hub in this network cosigns "
			"logs\n"), c->out);
	fputs(_("not proved: that the events are true. A signature only proves who wrote an event, "
		"and that it was not changed since\n"), c->out);
	fputs(_("not proved: that the events' authors are still members. The authority may have "
		"revoked one after this proof file was made; a newer file would show this\n"),
	      c->out);
	if (m->query && m->query[0])
		fprintf(c->out, _("not proved: that this file contains every result of the search "
				  "for \"%s\" made on %s. You have only the word of the node that "
				  "made the file\n"), safe(m->query),
			zone_time(m->made_ms, c->french, day));
	else
		fprintf(c->out, _("not proved: the file's completeness and its creation date (%s). "
				  "Both are only claims by the node that made the file\n"),
				zone_time(m->made_ms, c->french, day));
	attested_print(attested, c->french, c->out);
	fputc('\n', c->out);
	return view_print(v, true, c->french, c->out, f);
}

/* With --vkey, FILE may belong to any log. Fork evidence has its own output. */
static int verify_with_keys(struct context *c, const struct arguments *a, struct fault *f)
{
	struct buffer file;
	struct fault ignored;
	int rc;
	buffer_init(&file, EVIDENCE_BYTES_MAX);
	bool is = file_read(a->operand[0], &file, &ignored) == 0 &&
		  verify_is_evidence((struct span){ file.data, file.used });
	if (is)
		rc = verify_evidence(c, a, (struct span){ file.data, file.used }, NULL, f);
	else
		rc = verify_note_file(c, a, f);
	buffer_clear(&file);
	return rc;
}

/* Compares v with an older bundle given by --known: logs may not be shorter, and entries proved
 * there must not be missing. Adds the number of missing entries to *left_out. */
static int check_known(struct context *c, const char *path, const struct view *v,
		       const struct verifier *authority, unsigned *left_out, struct fault *f)
{
	const struct proved_entry *first;
	char reference[REFERENCE_MAX];
	struct opened_bundle known;
	struct buffer b;
	buffer_init(&b, BUNDLE_WIDE_BYTES_MAX);
	int rc = file_read(path, &b, f);          /* names the file if it fails */
	if (rc == 0 && bundle_open(&known, (struct span){ b.data, b.used }, authority->key, f) < 0)
		rc = fault_prefix(f, "%s", path);
	buffer_clear(&b);
	if (rc < 0)
		return rc;
	rc = bundle_follows(&v->bundle, &known, f);
	if (rc == 0 && !c->json)
		fprintf(c->out, _("proved: no log in this file is older than its copy in "
				  "%s\n"), safe(path));
	unsigned count = rc == 0 ? bundle_left_out(&v->bundle, &known, &first) : 0;
	if (count && !c->json)
		fprintf(c->out, _("MISSING ENTRIES: the earlier proof file %s answers the same "
				  "query, but has entries that this file omits. Entries omitted: "
				  "%u; the first is %s\n"),
				safe(path), count,
			safe(bundle_reference(first, reference)));
	*left_out += count;
	bundle_clear(&known);
	return rc;
}

/* Compares v with all bundles given by --known. */
static int check_all_known(struct context *c, const struct arguments *a, const struct view *v,
			   const struct verifier *authority, unsigned *left_out, struct fault *f)
{
	for (unsigned i = 0; given_at(a, "known", i); i++) {
		if (check_known(c, given_at(a, "known", i), v, authority, left_out, f) < 0)
			return fault_prefix(f, "%s", a->operand[0]);
	}
	return 0;
}

static int refuse_left_out(const char *path, unsigned left_out, struct fault *f)
{
	if (!left_out)
		return 0;
	return fault_set(f, FAULT_UNPROVED, "%s is incomplete: it lacks %u entries that are in the "
					    "earlier proof file (--known), although both files "
					    "were made for the same search. Ask a hub for a new "
					    "proof file", path, left_out);
}

int verify_known(struct context *c, const struct arguments *a, const struct view *v,
		 const struct verifier *authority, struct fault *f)
{
	unsigned left_out = 0;
	return check_all_known(c, a, v, authority, &left_out, f) < 0 ? -1
		: refuse_left_out(a->operand[0], left_out, f);
}

/* What a workshop signed while it was standalone verifies against its key of that time. */
static void choose_former_key(const char *home, struct span file, struct verifier *key)
{
	char path[PATH_MAX], network[NETWORK_MAX + 1], signature[NETWORK_MAX + 16];
	struct verifier former;
	struct fault ignored;
	if (!home_path(home, STANDALONE_VKEY, path) ||
	    authority_read(path, &former, network, &ignored) < 0)
		return;
	const int size = snprintf(signature, sizeof signature, "\u2014 %s/", network);
	if (file.size > 0 && memmem(file.data, file.size, signature, (size_t)size))
		*key = former;
}

/* Prints what the bundle proves, and refuses it if it has a defect or lacks known entries. */
static int answer(struct context *c, const struct arguments *a, const struct view *v,
		  const struct verifier *authority, struct fault *f)
{
	const char *path = a->operand[0];
	struct completeness attested = { .missing = NULL };
	struct claim claim = { .device = NULL };
	struct fault doubt;
	unsigned left_out = 0;
	int rc = -1;
	if (check_all_known(c, a, v, authority, &left_out, f) < 0)
		goto out;
	claim_of_file(&claim, v);
	completeness_read(&attested, &v->bundle, &claim);
	const bool sure = defect_refuse(v, &attested, NULL, path, &doubt) == 0
			  && refuse_left_out(path, left_out, &doubt) == 0;
	if (!c->json && !given(a, "detail"))
		verify_say_short(c, v, path, &claim, &attested, sure);
	else if (print(c, v, authority, &attested, f) < 0)
		goto out;
	if (!c->json)
		verify_say_erased(c, &v->bundle);
	if (sure)
		rc = 0;
	else
		*f = doubt;
out:
	completeness_clear(&attested);
	free(claim.device);
	return rc;
}

static bool is_pdf(struct span file)
{
	return file.size > 5 && !memcmp(file.data, "%PDF-", 5);
}

bool verify_pdf_beside(const char *bundle, char out[PATH_MAX])
{
	const char *end = strrchr(bundle, '.');
	return end && !strcmp(end, ".bundle")
	       && snprintf(out, PATH_MAX, "%.*s.pdf", (int)(end - bundle), bundle) < PATH_MAX
	       && access(out, R_OK) == 0;
}

/* Only trac-all reads a PDF. A pipe may deliver one, and cannot be read twice. */
static bool prefers_all(const struct arguments *a)
{
	char pdf[PATH_MAX];
	uint8_t start[8];
	struct stat s;
	if (!a->count || stat(a->operand[0], &s) < 0 || S_ISDIR(s.st_mode))
		return false;
	if (!S_ISREG(s.st_mode) || verify_pdf_beside(a->operand[0], pdf))
		return true;
	FILE *in = fopen(a->operand[0], "re");
	if (!in)
		return false;
	const size_t size = fread(start, 1, sizeof start, in);
	fclose(in);
	return is_pdf((struct span){ start, size });
}

static int verify_file(struct context *c, const struct arguments *a, struct fault *f)
{
	struct verifier authority;
	char network[NETWORK_MAX + 1];
	struct buffer bundle;
	struct view v = { 0 };
	zone_select("");                       /* Attestations state their times in UTC. */
	if (given(a, "vkey"))
		return verify_with_keys(c, a, f);
	if (verify_authority(c, a, &authority, network, f) < 0)
		return -1;
	if (verify_is_publication(a->operand[0]))
		return verify_publication(c, a->operand[0], &authority, f);
	buffer_init(&bundle, BUNDLE_WIDE_BYTES_MAX);
	int rc = file_read(a->operand[0], &bundle, f);
	struct span bytes = { bundle.data, bundle.used };
	if (rc == 0 && !given(a, "authority"))
		choose_former_key(c->home, bytes, &authority);
	if (rc == 0 && is_pdf(bytes)) {
		rc = verify_pdf(c, a, bytes, &authority, f);
		buffer_clear(&bundle);
		return rc;
	}
	if (rc == 0 && verify_is_evidence(bytes)) {
		rc = verify_evidence(c, a, bytes, &authority, f);
		buffer_clear(&bundle);
		return rc;
	}
	struct texts *typed = rc == 0 ? verify_typed(a->operand[0], &authority) : NULL;
	if (rc == 0 && view_open(&v, bytes, authority.key, typed, f) < 0)
		rc = fault_prefix(f, "%s", a->operand[0]);
	typed_close(typed);
	if (rc == 0)
		rc = home_policy(c->home, &v.reach.need, f);
	if (rc == 0)
		rc = answer(c, a, &v, &authority, f);
	view_clear(&v);
	buffer_clear(&bundle);
	return rc;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	if (verify_is_about_node(c, a))
		return verify_node(c, a, f);
	if (!a->count)
		return fault_set(f, FAULT_USAGE, "no file was given, so nothing was verified. Run trac "
						 "verify FILE. For the logs of this node, run trac "
						 "store check");
	if (a->count > 1)
		return fault_set(f, FAULT_USAGE, "too many arguments, starting at \"%s\". Verify "
						 "one file at a time", a->operand[1]);
	return verify_file(c, a, f);
}

static const struct option_row option[] = {
	{ "detail", 'd', NULL, false, N_("also print every event, rule and signature (no effect on "
					 "a PDF)") },
	{ "authority", 'a', "VKEY", false,
	  N_("the authority's public key, or its file (default: this node's)") },
	{ "bundle", 'b', "FILE", false, N_("the proof file that came with a PDF (default: "
					   "FILE.bundle next to FILE.pdf)") },
	{ "known", 'n', "FILE", true,
	  N_("a proof file that you verified earlier; fail if the new file is older than it or "
	     "contradicts it") },
	{ "vkey", 'k', "VKEY", true,
	  N_("verify against this public key (or key file); works with any transparency log") },
	{ "entry", 'e', "FILE", false, N_("log entry to verify, if FILE is a tlog-proof (default: "
					  "FILE.entry)") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_verify = {
	.name = "verify", .operands = "FILE | SERIAL...",
	.summary = N_("verify a certificate, a proof file or a device's history"),
	.manual = N_("Verifies a proof file (bundle) made by trac show --proof. It also verifies "
		     "a\n"
		     "donor's certificate (PDF) made by trac certificate, together with its proof file.\n"
		     "You need only the authority's public key. You need no daemon and no "
		     "network,\n"
		     "and you do not have to trust the sender.\n\n"
		     "At a node, serial numbers verify the histories of these devices.\n\n"
		     "The exit code is 0 if everything is proved, and 65 if FILE is not a proof\n"
		     "file. It is 2 if an event is unproved, in doubt, or void (its author was\n"
		     "revoked). Orphan events (signed, but from a closed log) do not cause a\n"
		     "failure, and neither do the void events that a certificate mentions.\n\n"
		     "FILE may also be an activity report (PDF) made by trac report.\n\n"
		     "FILE may also be the output of trac evidence, which shows that a log was\n"
		     "signed in two conflicting versions. Specify the log's key with --vkey, or a\n"
		     "proof file from the same network with --bundle.\n\n"
		     "With --vkey, you can also verify files from other transparency logs. FILE\n"
		     "must be in one of the standard formats of c2sp.org: a signed note, a "
		     "cosigned\n"
		     "checkpoint, an inclusion proof (tlog-proof), or a whole log in a directory\n"
		     "(tlog-tiles). Every key that you specify must have signed (one is enough\n"
		     "among keys with the same name). In a directory, all checkpoints, hash files\n"
		     "and entries are verified.\n\n"
		     "Example:\n"
		     "  trac verify device.bundle --authority authority.vkey"),
	.json = VIEW_JSON "\n\"erased\": N events that this node knows to be redacted since\n"
		ATTESTED_JSON "\n"
		"With SERIAL: {\"histories\": [{\"device\", \"proved\": bool}], \"complete\": bool}\n",
	.option = option, .most = OPERANDS_ANY, .paged = true, .run = run,
	.prefers_all = prefers_all,
};
