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
#include "cli/terminal/verb.h"
#include "proto/event/event.h"
#include "proto/event/value.h"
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

static int options_check(const struct arguments *a, struct fault *f)
{
	static const char *const other[] = { "by", "region", "department", "origin", "destination",
					     "member",
					     "agreement", "budget", "target", "recompute", "csv" };
	for (size_t i = 0; i < sizeof other / sizeof *other; i++) {
		if (given(a, other[i]))
			return fault_set(f, FAULT_USAGE,
				"--publish writes all départements and months, and cannot be "
				"combined with --%s", other[i]);
	}
	return 0;
}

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
static int period_read(struct folder *w, const struct arguments *a, struct fault *f)
{
	const char *from = given(a, "from"), *to = given(a, "to"), *least = given(a, "threshold");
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
	const struct span kept = { r->households.data, r->households.len };
	struct civil when;
	if (civil_read("counted", p->counted, &when, f) < 0)
		return -1;
	if (r->has_households &&
	    households_read(kept, households_last(civil_to_ms(&when)), &p->households) < 0)
		return fault_set(f, FAULT_UNPROVED, "this node's stored counts of devices given to "
						    "households are damaged. Run trac store check");
	return 0;
}

int publish_horizon(struct context *c, struct publishing *p, struct fault *f)
{
	struct horizon_text text;
	Trac__Reply *r = horizon_compute(c->home, !c->quiet && !c->json, &p->horizon, NULL, NULL,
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
static int horizon_take(struct context *c, struct folder *w, const struct arguments *a,
			struct fault *f)
{
	const char *at = given(a, "at");
	if (at && horizon_file_read(at, &w->p.horizon, &w->p.note, f) < 0)
		return -1;
	if (w->p.note.used && publication_claim((struct span){ w->p.note.data, w->p.note.used },
						&w->was,
						f) < 0)
		return fault_prefix(f, "%s/" PUBLICATION_FILE, at);
	return publish_horizon(c, &w->p, f);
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

int publish_members(struct context *c, struct buffer *out, struct fault *f)
{
	struct client client;
	int rc;
	if (client_open(&client, c->home, f) < 0)
		return -1;
	rc = client_lookup(&client, "tracd-publication", TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE, out,
			   NULL, f);
	client_close(&client);
	return rc;
}

int publish_sign(struct context *c, const struct publication *p, struct buffer *note,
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
	r = client_ask_once(c->home, &request, TRAC__REPLY__BODY_SIGN_PUBLICATION, f);
	if (!r)
		return -1;
	write_bytes(note, r->sign_publication->note.data, r->sign_publication->note.len);
	unpack_free(r);
	return 0;
}

static int sign(struct context *c, struct folder *w, struct fault *f)
{
	struct publication p = { .threshold = w->p.threshold, .count = SIGNED };
	memcpy(p.from, w->p.from, sizeof p.from);
	memcpy(p.to, w->p.to, sizeof p.to);
	for (unsigned i = 0; i < SIGNED; i++) {
		snprintf(p.file[i].name, sizeof p.file[i].name, "%s", w->file[i].name);
		hash_bytes(w->file[i].bytes.data, w->file[i].bytes.used, &p.file[i].hash);
	}
	if (publish_sign(c, &p, &w->file[NOTE].bytes, f) < 0)
		return -1;
	return publish_members(c, &w->file[MEMBERS].bytes, f);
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

static int publish_print(struct context *c, const struct folder *w, bool again, struct fault *f)
{
	if (c->json)
		return json_print(c->out,
				  json_pack("{s:o, s:s, s:s, s:i, s:b}", "folder",
					    json_path(w->path), "from", w->p.from, "to", w->p.to,
					    "threshold", (int)w->p.threshold, "again", (int)again),
				  f);
	if (c->quiet)
		return 0;
	fprintf(c->out, _("%s: the indicators from %s to %s, for an open-data portal\n"),
			safe(w->path),
		w->p.from, w->p.to);
	if (again)
		fprintf(c->out, _("the files were recomputed from this node's logs, and are "
				  "identical to the published ones\n"));
	else
		fprintf(c->out, _("the publication is signed; anyone can verify it with: trac "
				  "verify %s\n"),
				safe(w->path));
	return 0;
}

static int make(struct context *c, struct folder *w, const struct arguments *a, struct fault *f)
{
	if (options_check(a, f) < 0 || path_read(w, given(a, "publish"), f) < 0 ||
	    horizon_take(c, w, a, f) < 0 || period_read(w, a, f) < 0 ||
	    publish_table(c, &w->p, f) < 0 || publish_folder_check(w->path, w->p.from, w->p.to,
								   f) < 0 ||
	    files_make(w, f) < 0)
		return -1;
	const bool again = is_again(w);
	if ((again ? carry(w, given(a, "at"), f) : sign(c, w, f)) < 0 ||
	    publish_folder_write(w->path, w->file, FILES, f) < 0)
		return -1;
	return publish_print(c, w, again, f);
}

int publish(struct context *c, const struct arguments *a, struct fault *f)
{
	struct folder *w = calloc(1, sizeof *w);
	if (!w)
		return fault_set(f, FAULT_IO, "not enough memory");
	folder_init(w);
	int rc = make(c, w, a, f);
	folder_clear(w);
	return rc;
}
