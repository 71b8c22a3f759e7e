/* Takes in what other nodes left on a stick, and leaves what they lack. */
#include "cli/core/node/sync.h"

#include <mntent.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "cli/core/client/client.h"
#include "cli/core/home/home.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/progress.h"
#include "cli/core/output/said.h"
#include "cli/core/output/text.h"
#include "proto/base/bytes.h"
#include "proto/base/fault.h"
#include "proto/base/shell.h"
#include "proto/members/registry.h"
#include "proto/members/request.h"
#include "proto/wire/unpack.h"

struct sync {
	struct client client;
	int folder;
	char own[SHEETS_NAME_MAX];
	char name[SHEETS_FILES_MAX][SHEETS_NAME_MAX];
	int files;
	int at;                                /* file that is being read */
	int asked_at;                          /* the last one with a request */
	/* owned, of each file: what its node lacks, and what a hub says there of our log */
	struct span lacks[SHEETS_FILES_MAX + 1], word[SHEETS_FILES_MAX + 1];
	bool sign, again, cosigns, shown;      /* shown: somebody looks on */
	bool has_read;                         /* This node could open a sheet of another one. */
	unsigned for_others;                   /* sheets that were made for other nodes */
	struct sync_told result;
	struct fault *fault;
};

/* --- what came of it, in sentences and as JSON, which trac web reads back --- */

/* Reads a request that tracd handed on. -1: it is none. */
static int sync_request(struct span request, struct sync_asks *out, struct fault *f)
{
	char network[NETWORK_MAX + 1];
	struct member m;
	if (request_open(request, network, &m, f) < 0)
		return -1;
	*out = (struct sync_asks){ .why = { 0 } };
	snprintf(out->name, sizeof out->name, "%s", m.name);
	snprintf(out->title, sizeof out->title, "%s", m.title);
	verifier_format(&m.key, out->vkey);
	return 0;
}

void request_say(const char *name, const char *title, const char *vkey, FILE *out)
{
	fprintf(out,
		_("%s (%s) requests admission with the key %s\n"
		  "Confirm the name and the key with the sender, then run: %s\n"),
		safe(name), safe(title), vkey, shell_command("trac member admit %s", name).text);
}

void sync_say(const struct sync_told *t, bool french, FILE *out)
{
	char taken[NUMBER_TEXT], given[NUMBER_TEXT];
	char why[FAULT_TEXT_MAX];
	fprintf(out, _("Events and membership changes received: %s. Written to the USB drive for "
		       "other nodes: %s.\n"),
		number_text(t->taken, french, taken), number_text(t->given, french, given));
	if (t->came > 0)
		fprintf(out, _("Attached files received: %u. To save one, run: trac attach --get "
			       "HASH FILE\n"), t->came);
	if (t->quarantine) {
		fputs(_("This node is in quarantine (it publishes nothing), so it wrote nothing "
			"new to the USB drive. See trac recover.\n"), out);
		fputs(_("Connect this node to the network: a USB drive cannot end a quarantine.\n"),
		      out);
		return;
	}
	if (t->alone)
		fputs(_("This hub has not connected to any other node since it started, so it "
			"cannot yet write its replies to workshops on the USB drive. Check its "
			"connections with trac status, then try again.\n"), out);
	if (t->asked) {
		if (t->asks)
			fprintf(out,
				_("This node requests admission with the key %s\n"
				  "Take the USB drive to the authority or to your region's hub, "
				  "sync it there, and bring it back.\n"),
				t->vkey);
		else
			fputs(_("This node is now a member of the network.\n"), out);
	}
	bool waits = false;
	for (unsigned i = 0; i < t->count; i++) {
		const struct sync_asks *a = &t->newcomer[i];
		waits = waits || !a->why.code;
		if (a->why.code)
			fprintf(out, _("%s requests admission, but this node cannot admit it: "
				       "%s\n"), safe(a->name),
				safe_sentence(lang_fault(&a->why, why)));
		else
			request_say(a->name, a->title, a->vkey, out);
	}
	if (waits)
		fputs(_("After you admit a member, sync again, so that the USB drive carries the "
			"answer back to it.\n"), out);
	if (t->readers == 0 && t->unread == 0 && !t->asks && t->count == 0)
		fputs(_("No other node has used this USB drive yet. Take it to a hub, sync it "
			"there, and bring it back.\n"), out);
	if (t->waiting > 0 && !t->asks) {
		char waiting[NUMBER_TEXT];
		fprintf(out, _("Events waiting to be signed on this node: %s.\n"),
			number_text(t->waiting, french, waiting));
		fputs(t->confirmed
		      ? _("Before this node signs its waiting events, a hub must confirm that the "
			  "node's\n"
			  "log is up to date. Either connect this node to the network, or take the "
			  "USB\n"
			  "drive to a hub, sync it there, and bring it back.\n")
		      : _("This node will sign the waiting events when it connects to the "
			  "network.\n"
			  "If offline signing is set up, it also signs them when the USB drive "
			  "comes back from a hub.\n"), out);
	}
	if (t->unread > 0)
		fputs(_("Some data on the USB drive is damaged or not meant for this node, and was "
			"skipped.\n"),
		      out);
	if (t->full)
		fputs(_("The USB drive is full, and holds only part of what other nodes need. Free "
			"some space and sync again, or use the drive as it is: the remaining data "
			"are written at a later sync.\n"), out);
}

bool sync_may_ask(const struct sync_told *t)
{
	return t->waiting > 0 && !t->confirmed && !t->quarantine && !t->asks;
}

static json_t *newcomers_json(const struct sync_told *t)
{
	json_t *list = json_array();
	for (unsigned i = 0; i < t->count; i++) {
		const struct sync_asks *a = &t->newcomer[i];
		json_array_append_new(
			list, json_pack("{s:o, s:o, s:s, s:o}", "name", json_text(a->name), "title",
					json_text(a->title), "sign_vkey", a->vkey, "why",
					a->why.code ? json_text(a->why.text) : json_null()));
	}
	return list;
}

json_t *sync_json(const struct sync_told *t)
{
	return json_pack("{s:I, s:I, s:i, s:i, s:I, s:i, s:b, s:b, s:b, s:b, s:b, s:b, s:o, s:o}",
			 "taken", (json_int_t)t->taken, "given", (json_int_t)t->given, "files",
			 (int)t->came, "nodes", (int)t->readers, "waiting", (json_int_t)t->waiting,
			 "unread", (int)t->unread, "full", (int)t->full, "quarantine",
			 (int)t->quarantine, "alone", (int)t->alone, "confirmed", (int)t->confirmed,
			 "asks", (int)t->asks, "asked", (int)t->asked, "sign_vkey",
			 t->vkey[0] ? json_text(t->vkey) : json_null(), "newcomers",
			 newcomers_json(t));
}

static void text_read(const json_t *j, const char *key, char *to, size_t room)
{
	const char *text = json_string_value(json_object_get(j, key));
	snprintf(to, room, "%s", text ? text : "");
}

static void newcomers_read(const json_t *list, struct sync_told *t)
{
	size_t i;
	json_t *j;
	json_array_foreach(list, i, j) {
		const char *why = json_string_value(json_object_get(j, "why"));
		struct sync_asks *a;
		if (i == SHEETS_FILES_MAX)
			return;
		a = &t->newcomer[i];
		text_read(j, "name", a->name, sizeof a->name);
		text_read(j, "title", a->title, sizeof a->title);
		text_read(j, "sign_vkey", a->vkey, sizeof a->vkey);
		if (why)
			said_fault(&a->why, FAULT_REFUSED, why, NULL);
		t->count++;
	}
}

int sync_read(const json_t *j, struct sync_told *t)
{
	json_int_t taken, given, waiting;
	int full, quarantine, alone, confirmed, asks, asked;
	*t = (struct sync_told){ 0 };
	if (json_unpack((json_t *)j, "{s:I, s:I, s:i, s:i, s:I, s:i, s:b, s:b, s:b, s:b, s:b, s:b}",
			"taken", &taken, "given", &given, "files", &t->came, "nodes", &t->readers,
			"waiting", &waiting, "unread", &t->unread, "full", &full, "quarantine",
			&quarantine, "alone", &alone, "confirmed", &confirmed, "asks", &asks,
			"asked", &asked)
	    < 0)
		return -1;
	t->taken = (uint64_t)taken;
	t->given = (uint64_t)given;
	t->waiting = (uint64_t)waiting;
	t->full = full;
	t->quarantine = quarantine;
	t->alone = alone;
	t->confirmed = confirmed;
	t->asks = asks;
	t->asked = asked;
	text_read(j, "sign_vkey", t->vkey, sizeof t->vkey);
	newcomers_read(json_object_get(j, "newcomers"), t);
	return 0;
}

/* --- asking tracd --- */

/* Asks tracd. NULL: it refuses, or there is none. */
static Trac__Reply *sync_ask(struct sync *s, Trac__SyncRequest *q)
{
	Trac__Request request = TRAC__REQUEST__INIT;
	request.body_case = TRAC__REQUEST__BODY_SYNC;
	request.sync = q;
	Trac__Reply *r = client_ask(&s->client, &request, s->fault);
	if (r && reply_refused(r, TRAC__REPLY__BODY_SYNC, s->fault)) {
		unpack_free(r);
		return NULL;
	}
	return r;
}

/* Copies bytes of a reply, unless something is there already. */
static void sync_keep(struct span *to, const ProtobufCBinaryData *from)
{
	uint8_t *copy = to->data ? NULL : malloc(from->len + 1);
	if (!copy)
		return;
	memcpy(copy, from->data, from->len);
	*to = (struct span){ copy, from->len };
}

/* --- what is left on the stick --- */

static int add_sheet(struct sync *s, struct sheets *to, const Trac__SyncReply *r)
{
	return sheets_add(to, (struct span){ r->sheet.data, r->sheet.len }, s->fault);
}

static int read_own(struct sync *s, struct span request)
{
	struct sync_asks own;
	if (sync_request(request, &own, s->fault) < 0)
		return -1;
	memcpy(s->result.vkey, own.vkey, sizeof own.vkey);
	return 0;
}

static int sync_first(struct sync *s, struct sheets *to)
{
	Trac__SyncRequest q = TRAC__SYNC_REQUEST__INIT;
	ProtobufCBinaryData word[SHEETS_FILES_MAX];
	q.word = word;
	for (int i = 0; i < s->files; i++) {
		if (s->word[i].data)
			word[q.n_word++] = (ProtobufCBinaryData){ s->word[i].size,
								  (uint8_t *)s->word[i].data };
	}
	/* Who signs takes the number off before: pulled out then, the stick lets no copy sign. */
	q.stick = sheets_number(s->folder, s->own, q.n_word > 0 && s->result.waiting > 0);
	q.has_stick = s->own[0];
	q.has_confirmed = q.confirmed = s->sign && s->own[0];
	Trac__Reply *r = sync_ask(s, &q);
	int rc = 0;
	if (!r)
		return -1;
	const Trac__SyncReply *got = r->sync;
	s->result.waiting = got->unsigned_count;
	s->cosigns = got->cosigns;
	s->result.alone = got->alone;
	s->result.confirmed = got->confirmed;
	s->result.quarantine = got->quarantine;
	s->result.asks = got->has_request;
	if (got->has_request && !to)
		rc = read_own(s, (struct span){ got->request.data, got->request.len });
	s->result.asked = s->result.asked || got->has_request;
	if (rc < 0) {
		unpack_free(r);
		return -1;
	}
	if (to) {
		to->number = got->stick;
		rc = add_sheet(s, to, got);
	} else if (!got->name || strlen(got->name) >= sizeof s->own) {
		rc = fault_set(s->fault, FAULT_PROTOCOL,
			"tracd did not return a file name. Check that trac and tracd are the same "
			"version");
	} else {
		snprintf(s->own, sizeof s->own, "%s", got->name);
	}
	unpack_free(r);
	return rc;
}

/* Adds what one other node lacks, then what it will lack once it has read the answer to its
 * question. */
static int give_reader(struct sync *s, struct sheets *to, struct span lacks, bool answered)
{
	Trac__SyncRequest q = TRAC__SYNC_REQUEST__INIT;
	struct span wants = { NULL, 0 };
	bool more = true;
	int rc = 0;
	q.answered = answered;
	q.has_lacks = q.has_log = q.has_start = q.has_answered = true;
	q.lacks = (ProtobufCBinaryData){ lacks.size, (uint8_t *)lacks.data };
	while (rc == 0 && more && !to->full) {
		Trac__Reply *r = sync_ask(s, &q);
		if (!r) {
			rc = -1;
			break;
		}
		const Trac__SyncReply *got = r->sync;
		more = got->has_sheet;
		if (got->has_lacks && !answered)
			sync_keep(&wants, &got->lacks);
		q.log = got->log;
		q.start = got->start;
		q.answered = got->answered;
		if (more)
			rc = add_sheet(s, to, got);
		if (!to->full)
			s->result.given += got->entries;
		unpack_free(r);
	}
	if (rc == 0 && wants.data)
		rc = give_reader(s, to, wants, true);
	free((void *)wants.data);
	return rc;
}

/* Adds files that one other node asks this one for. */
static int give_files(struct sync *s, struct sheets *to, struct span lacks)
{
	Trac__SyncRequest q = TRAC__SYNC_REQUEST__INIT;
	bool more = true;
	int rc = 0;
	q.has_lacks = q.has_file = q.has_start = true;
	q.lacks = (ProtobufCBinaryData){ lacks.size, (uint8_t *)lacks.data };
	while (rc == 0 && more && !to->full) {
		Trac__Reply *r = sync_ask(s, &q);
		if (!r)
			return -1;
		more = r->sync->has_sheet;
		q.file = r->sync->file;
		q.start = r->sync->start;
		if (more)
			rc = add_sheet(s, to, r->sync);
		unpack_free(r);
	}
	return rc;
}

/* Replaces the file of this node. Logs come first: when the stick is full, files wait. */
static int sync_give(struct sync *s)
{
	struct sheets to;
	int rc = sheets_begin(&to, s->folder, s->own, s->fault);
	if (rc == 0)
		rc = sync_first(s, &to);
	for (int i = 0; rc == 0 && !s->result.quarantine && i < s->files; i++) {
		if (!s->lacks[i].data)
			continue;
		s->result.readers++;
		rc = give_reader(s, &to, s->lacks[i], false);
	}
	for (int i = 0; rc == 0 && !s->result.quarantine && i < s->files; i++) {
		if (s->lacks[i].data)
			rc = give_files(s, &to, s->lacks[i]);
	}
	if (rc == 0 && !s->result.quarantine)
		rc = sheets_keep(&to, s->fault);
	s->result.full = to.full;
	sheets_close(&to);
	return rc;
}

/* Files are read again while that brings more: one may have the keys of what is in another. */
#define PASSES_MAX 5
/* Hubs vouch for a log a second after it has grown, and tell each other within five. Their lines
 * are to go back with the stick: by the next round there is more, and nobody asks for these. */
#define VOUCH_MS 7000
#define VOUCH_STEP_MS 100

/* Links come back within some seconds. */
#define MEET_MS 15000
#define MEET_LOOK_MS 500

/* --- taking in --- */

/* Keeps the request of a workshop, one of each file. */
static void take_request(struct sync *s, const Trac__SyncReply *got)
{
	struct sync_asks *a = &s->result.newcomer[s->result.count];
	const struct span request = { got->request.data, got->request.len };
	struct fault unread;
	if (s->result.count > 0 && s->asked_at == s->at)
		return;
	if (sync_request(request, a, &unread) < 0) {
		s->result.unread++;
		return;
	}
	if (got->refused)
		said_fault(&a->why, FAULT_REFUSED, got->refused, &got->refused_parts);
	s->asked_at = s->at;
	s->result.count++;
}

static int take_sheet(void *ctx, struct span sheet)
{
	struct sync *s = ctx;
	Trac__SyncRequest q = TRAC__SYNC_REQUEST__INIT;
	q.has_take = true;
	q.take = (ProtobufCBinaryData){ sheet.size, (uint8_t *)sheet.data };
	Trac__Reply *r = sync_ask(s, &q);
	if (!r)
		return -1;
	const Trac__SyncReply *got = r->sync;
	s->result.taken += got->entries;
	s->result.came += got->files;
	s->again |= got->again;
	s->result.unread += got->foreign && !got->for_others;
	s->for_others += got->for_others;
	s->has_read |= !got->foreign && s->at < s->files;
	if (got->has_lacks)
		sync_keep(&s->lacks[s->at], &got->lacks);
	if (got->has_request && s->at < s->files)
		take_request(s, got);
	if (got->has_word)
		sync_keep(&s->word[s->at], &got->word);
	unpack_free(r);
	return 0;
}

static int take_first(void *ctx, struct span sheet)
{
	return take_sheet(ctx, sheet) < 0 ? -1 : 1;
}

/* The first sheet of the own file tells whether another copy of this node has used the stick. */
static int take_own(struct sync *s)
{
	char name[SHEETS_NAME_MAX];
	bool cut;
	sheets_name(s->own, name);
	s->at = SHEETS_FILES_MAX;
	return sheets_read(s->folder, name, take_first, s, &cut) < 0 ? -1 : 0;
}

static int take_all(struct sync *s)
{
	uint64_t before;
	unsigned pass = 0;
	s->files = sheets_list(s->folder, s->own, s->name, s->fault);
	if (s->files < 0 || take_own(s) < 0)
		return -1;
	do {
		before = s->result.taken;
		s->again = false;
		s->result.unread = s->result.count = s->for_others = 0;
		for (s->at = 0; s->at < s->files; s->at++) {
			bool cut;
			if (sheets_read(s->folder, s->name[s->at], take_sheet, s, &cut) < 0)
				return -1;
			s->result.unread += cut;
		}
	} while (s->again && s->result.taken > before && ++pass < PASSES_MAX);
	/* What was written before a node's admission is not for it, and that is no fault. */
	if (!s->has_read && !s->result.asked)
		s->result.unread += s->for_others;
	if (s->result.taken > 0 && s->cosigns) {
		struct progress p;
		progress_start(&p, _("waiting for hubs to cosign the new events"), s->shown);
		for (uint64_t ms = 0; ms < VOUCH_MS; ms += VOUCH_STEP_MS) {
			progress_update(&p, ms, VOUCH_MS, 0);
			poll(NULL, 0, VOUCH_STEP_MS);
		}
		progress_end(&p);
	}
	return 0;
}

/* --- the verb --- */

/* A hub that has just started answers once it has met its peers. */
static int wait_for_peers(struct sync *s)
{
	struct progress p;
	int rc = 0;
	progress_start(&p, _("waiting for a connection"), s->shown && s->result.alone);
	for (uint64_t ms = 0; rc == 0 && s->result.alone && ms < MEET_MS; ms += MEET_LOOK_MS) {
		progress_update(&p, ms, MEET_MS, 0);
		poll(NULL, 0, MEET_LOOK_MS);
		rc = sync_first(s, NULL);
	}
	progress_end(&p);
	return rc;
}

static int sync_all(struct sync *s, const char *home)
{
	if (client_open(&s->client, home, s->fault) < 0)
		return -1;
	s->client.repeats = true;
	return sync_first(s, NULL) < 0 || wait_for_peers(s) < 0 || take_all(s) < 0 ||
	       sync_give(s) < 0 ? -1 : 0;
}

int sync_exchange(const struct sync_request *q, struct sync_told *out, struct fault *f)
{
	if (home_refuse_standalone(q->home, f) < 0)
		return -1;
	struct sync *s = calloc(1, sizeof *s);
	s->client.fd = -1;
	s->fault = f;
	s->sign = q->signs;
	s->shown = q->shows_progress;
	s->folder = sheets_open(q->directory, f);
	int rc = s->folder < 0 ? -1 : sync_all(s, q->home);
	*out = s->result;
	for (int i = 0; i <= SHEETS_FILES_MAX; i++) {
		free((void *)s->lacks[i].data);
		free((void *)s->word[i].data);
	}
	client_close(&s->client);
	if (s->folder >= 0)
		close(s->folder);
	free(s);
	return rc;
}
