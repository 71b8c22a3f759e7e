/* trac indicators --publish: asks for the figures, has the files signed and writes the folder. */
#include "cli/workshop/publish/publish.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/client/client.h"
#include "cli/core/indicators/indicators.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/workshop/publish/internal.h"
#include "proto/calendar/commune.h"
#include "proto/event/event.h"
#include "proto/input/input.h"
#include "proto/input/value.h"
#include "proto/note/note.h"
#include "proto/wire/unpack.h"

/* The files that are signed, then the signature and the members. */
enum { README, CSV, SCHEMA, BOOK, FRENCH, HORIZON, SIGNED, NOTE = SIGNED, MEMBERS, FILES };

struct folder {
	char path[PATH_MAX];             /* to which dir leads, without slashes at its end */
	struct publishing p;
	struct publication was;          /* what --at names; count 0: a horizon of now */
	struct publish_file file[FILES];
};

static void folder_init(struct folder *w)
{
	static const char *const name[FILES] = {
		"README.md", "indicateurs.csv", "schema.json", "tableur.xlsx", "tableur.csv",
		HORIZON_FILE, PUBLICATION_FILE, MEMBERS_FILE,
	};
	for (unsigned i = 0; i < FILES; i++) {
		w->file[i].name = name[i];
		buffer_init(&w->file[i].bytes, PUBLISH_BYTES_MAX);
	}
	buffer_init(&w->p.horizon, HORIZON_BYTES_MAX);
	buffer_init(&w->p.note, NOTE_BYTES_MAX);
}

static void folder_clear(struct folder *w)
{
	for (unsigned i = 0; i < FILES; i++)
		buffer_clear(&w->file[i].bytes);
	buffer_clear(&w->p.horizon);
	buffer_clear(&w->p.note);
	publish_clear(&w->p);
	free(w);
}

/* --- what is asked --- */

/* Takes the slashes at the end off. */
static void cut_slashes(char *path)
{
	for (size_t size = strlen(path); size > 1 && path[size - 1] == '/'; size--)
		path[size - 1] = '\0';
}

static int path_read(struct folder *w, const char *dir, struct fault *f)
{
	char named[PATH_MAX];
	const char *last;
	if (snprintf(named, sizeof named, "%s", dir) >= (int)sizeof w->path - 64 || !*named)
		return fault_set(f, FAULT_USAGE, "--publish needs the name of a directory");
	cut_slashes(named);
	if (file_follow(named, w->path, f) < 0)
		return -1;
	cut_slashes(w->path);
	last = strrchr(w->path, '/');
	last = last ? last + 1 : w->path;
	if (!*last || !strcmp(last, ".") || !strcmp(last, ".."))
		return fault_set(f, FAULT_USAGE, "--publish \"%s\": specify the directory by its "
						 "name, such as chiffres-2026", dir);
	return 0;
}

/* The months and the threshold: as given, else those of the publication that --at names. */
static int period_read(struct folder *w, const struct publish_request *q, struct fault *f)
{
	const char *from = q->from, *to = q->to, *least = q->threshold;
	uint64_t number;
	snprintf(w->p.from, sizeof w->p.from, "%s", w->was.from);
	snprintf(w->p.to, sizeof w->p.to, "%s", w->was.to);
	if ((from && asked_month("from", from, w->p.from, f) < 0) ||
	    (to && asked_month("to", to, w->p.to, f) < 0))
		return -1;
	if (w->was.count)
		w->p.threshold = w->was.threshold;
	if (!least)
		return 0;
	if (value_number("threshold", least, &number, f) < 0 || number > PUBLICATION_THRESHOLD_MAX)
		return fault_set(f, FAULT_USAGE, "--threshold \"%.40s\" is not a number from 0 to "
						 "%d", least,
				 PUBLICATION_THRESHOLD_MAX);
	w->p.threshold = (unsigned)number;
	return 0;
}

/* What was told of households at that time. */
static int households_at(struct publishing *p, const Trac__HorizonReply *r, struct fault *f)
{
	struct civil when;
	if (civil_read("counted", p->counted, &when, f) < 0)
		return -1;
	if (published_tables_read(r, households_last(civil_to_ms(&when)), &p->tables) < 0)
		return fault_set(f, FAULT_UNPROVED, "this node's stored counts of devices given to "
						    "households are damaged. Run trac store check");
	return 0;
}

/* Has tracd compute p->horizon, which is the present snapshot if it is empty. */
static int publish_horizon(const char *home, bool shows_progress, struct publishing *p,
			   struct fault *f)
{
	struct horizon_text text;
	Trac__Reply *r = horizon_compute(home, shows_progress, &p->horizon, NULL, NULL,
					 f);
	if (!r)
		return -1;
	p->threshold = r->horizon->threshold;
	int rc = horizon_parse((struct span){ p->horizon.data, p->horizon.used }, &text, f);
	snprintf(p->network, sizeof p->network, "%s", text.network);
	snprintf(p->counted, sizeof p->counted, "%s", text.counted);
	if (rc == 0)
		rc = households_at(p, r->horizon, f);
	horizon_clear(&text);
	unpack_free(r);
	return rc;
}

/* Has tracd compute the horizon; one of now unless --at names another. */
static int horizon_take(struct folder *w, const struct publish_request *q,
			struct fault *f)
{
	const char *at = q->at;
	if (at && horizon_file_read(at, &w->p.horizon, &w->p.note, f) < 0)
		return -1;
	if (w->p.note.used && publication_claim((struct span){ w->p.note.data, w->p.note.used },
						&w->was,
						f) < 0)
		return fault_prefix(f, "%s/" PUBLICATION_FILE, at);
	return publish_horizon(q->home, q->shows_progress, &w->p, f);
}

/* --- the files --- */

static int files_make(struct folder *w, struct fault *f)
{
	struct publish_file *file = w->file;
	publish_readme(&w->p, &file[README].bytes);
	publish_csv(&w->p, &file[CSV].bytes);
	publish_french_csv(&w->p, &file[FRENCH].bytes);
	write_bytes(&file[HORIZON].bytes, w->p.horizon.data, w->p.horizon.used);
	if (publish_schema(&w->p, &file[SCHEMA].bytes, f) < 0 ||
	    publish_book(&w->p, &file[BOOK].bytes, f) < 0)
		return -1;
	for (unsigned i = 0; i < SIGNED; i++) {
		if (file[i].bytes.failed)
			return fault_set(f, FAULT_LIMIT,
				"%s is too large. Publish a shorter period, with --from",
				file[i].name);
	}
	return 0;
}

int publish_members(const char *home, struct query *k, struct buffer *out, struct fault *f)
{
	if (query_ask(k, home, "tracd-publication", TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE, f) < 0)
		return -1;
	return query_write_bundle(k, out, f);
}

int publish_sign(const char *home, const struct publication *p, struct buffer *note,
		 struct fault *f)
{
	Trac__PublicationRequest q = TRAC__PUBLICATION_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	Trac__PublishedFile file[PUBLICATION_FILES_MAX], *pointer[PUBLICATION_FILES_MAX];
	Trac__Reply *r;
	for (unsigned i = 0; i < p->count; i++) {
		pointer[i] = &file[i];
		trac__published_file__init(&file[i]);
		file[i].name = (char *)p->file[i].name;
		file[i].has_sha256 = true;
		file[i].sha256 = (ProtobufCBinaryData){ HASH_SIZE, (uint8_t *)p->file[i].hash.b };
	}
	q.from = (char *)p->from;
	q.to = (char *)p->to;
	q.has_threshold = true;
	q.threshold = p->threshold;
	q.n_file = p->count;
	q.file = pointer;
	request.body_case = TRAC__REQUEST__BODY_SIGN_PUBLICATION;
	request.sign_publication = &q;
	r = client_ask_once(home, &request, TRAC__REPLY__BODY_SIGN_PUBLICATION, f);
	if (!r)
		return -1;
	write_bytes(note, r->sign_publication->note.data, r->sign_publication->note.len);
	unpack_free(r);
	return 0;
}

static int sign(const char *home, struct folder *w, struct fault *f)
{
	struct publication p = { .threshold = w->p.threshold, .count = SIGNED };
	memcpy(p.from, w->p.from, sizeof p.from);
	memcpy(p.to, w->p.to, sizeof p.to);
	for (unsigned i = 0; i < SIGNED; i++) {
		snprintf(p.file[i].name, sizeof p.file[i].name, "%s", w->file[i].name);
		hash_bytes(w->file[i].bytes.data, w->file[i].bytes.used, &p.file[i].hash);
	}
	if (publish_sign(home, &p, &w->file[NOTE].bytes, f) < 0)
		return -1;
	struct query members;
	const int rc = publish_members(home, &members, &w->file[MEMBERS].bytes, f);
	query_clear(&members);
	return rc;
}

/* --- the same again --- */

/* True if the months and the threshold are those of the publication that --at names. */
static bool is_again(const struct folder *w)
{
	return w->was.count && !strcmp(w->was.from, w->p.from) && !strcmp(w->was.to, w->p.to) &&
	       w->was.threshold == w->p.threshold;
}

static int file_differs(const struct folder *w, const struct published_file *was, struct fault *f)
{
	struct hash h;
	for (unsigned i = 0; i < SIGNED; i++) {
		if (strcmp(w->file[i].name, was->name))
			continue;
		hash_bytes(w->file[i].bytes.data, w->file[i].bytes.used, &h);
		if (hash_equal(&h, &was->hash))
			return 0;
		if (i == BOOK)
			return fault_set(f, FAULT_UNPROVED,
				"the indicators are the same, but %s differs from the published "
				"file, because another version of libxlsxwriter wrote that file",
				was->name);
		return fault_set(f, FAULT_UNPROVED, "nothing was written, because recomputing %s "
						    "gives a different result from the published "
						    "file. Since the publication, personal data "
						    "may have been removed from the logs. The "
						    "version of trac, or the workshops' counts of "
						    "devices given to households, may also have "
						    "changed. To compare the indicators, omit "
						    "--publish",
						    was->name);
	}
	return fault_set(f, FAULT_UNPROVED, "cannot reproduce the published indicators: they "
					    "include the file %s, which this version of trac does "
					    "not generate", was->name);
}

/* The signature holds for the same bytes, and who signed it is still a member. */
static int carry(struct folder *w, const char *at, struct fault *f)
{
	char path[PATH_MAX];
	for (unsigned i = 0; i < w->was.count; i++) {
		if (file_differs(w, &w->was.file[i], f) < 0)
			return -1;
	}
	write_bytes(&w->file[NOTE].bytes, w->p.note.data, w->p.note.used);
	snprintf(path, sizeof path, "%s/" MEMBERS_FILE, at);
	return file_read(path, &w->file[MEMBERS].bytes, f);
}

/* --- all --- */

static int make(struct folder *w, const struct publish_request *q, struct fault *f)
{
	if (path_read(w, q->directory, f) < 0 || horizon_take(w, q, f) < 0
	    || period_read(w, q, f) < 0 || publish_table(q->home, q->shows_progress, &w->p, f) < 0
	    || publish_folder_check(w->path, w->p.from, w->p.to, f) < 0 || files_make(w, f) < 0
	    || (is_again(w) ? carry(w, q->at, f) : sign(q->home, w, f)) < 0)
		return -1;
	return publish_folder_write(w->path, w->file, FILES, f);
}

int publish_write(const struct publish_request *q, struct publish_result *out, struct fault *f)
{
	struct folder *w = calloc(1, sizeof *w);
	folder_init(w);
	const int rc = make(w, q, f);
	*out = (struct publish_result){ .threshold = w->p.threshold, .is_reproduced = is_again(w) };
	memcpy(out->path, w->path, sizeof out->path);
	memcpy(out->from, w->p.from, sizeof out->from);
	memcpy(out->to, w->p.to, sizeof out->to);
	folder_clear(w);
	return rc;
}

/* --- for other documents --- */

struct publishing *publish_compute(const char *home, unsigned from, unsigned to, struct fault *f)
{
	struct publishing *p = calloc(1, sizeof *p);
	buffer_init(&p->horizon, HORIZON_BYTES_MAX);
	month_name(from, p->from);
	month_name(to, p->to);
	if (publish_horizon(home, false, p, f) == 0 && publish_table(home, false, p, f) == 0)
		return p;
	publish_destroy(p);
	return NULL;
}

void publish_destroy(struct publishing *p)
{
	if (!p)
		return;
	buffer_clear(&p->horizon);
	publish_clear(p);
	free(p);
}

struct shown publish_households(const struct publishing *p, unsigned from, unsigned to,
				 const char *place)
{
	struct published_line line = { .all = p,
				       .from = from,
				       .to = to,
				       .level = is_department(place) ? "departement" : "" };
	struct shown s = { .status = FIGURE_SECRET };
	unsigned column = 0;
	while (figure_column[column].number != PUBLISHED_HOUSEHOLDS)
		column++;
	snprintf(line.code, sizeof line.code, "%.3s", *place ? place : "ND");
	const int64_t value = published_value(&line, column, &s.status);
	s.numerator = value > 0 ? (uint64_t)value : 0;
	return s;
}
