/* Reads horizons, and waits until tracd has computed their figures. */
#include "cli/core/indicators/indicators.h"

#include <limits.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/core/client/client.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/progress.h"
#include "proto/note/note.h"
#include "proto/wire/unpack.h"

/* --- files --- */

/* The note beside the horizon, if there is one. */
static int note_read(const char *folder, struct buffer *note, struct fault *f)
{
	char path[PATH_MAX];
	snprintf(path, sizeof path, "%s/" PUBLICATION_FILE, folder);
	if (access(path, F_OK) < 0)
		return 0;
	return file_read(path, note, f);
}

static bool is_folder(const char *path)
{
	struct stat s;
	return stat(path, &s) == 0 && S_ISDIR(s.st_mode);
}

int horizon_file_read(const char *path, struct buffer *text, struct buffer *note, struct fault *f)
{
	struct horizon_text parsed;
	char file[PATH_MAX];
	int rc;
	if (snprintf(file, sizeof file, "%s%s", path, is_folder(path) ? "/" HORIZON_FILE : "") >=
	    (int)sizeof file)
		return fault_set(f, FAULT_USAGE, "--at: the path is too long");
	if (is_folder(path) && access(file, F_OK) < 0)
		return fault_set(f, FAULT_ABSENT, "%s is not a publication of trac indicators "
						  "--publish: it contains no file %s", path,
				 HORIZON_FILE);
	if (file_read(file, text, f) < 0)
		return -1;
	rc = horizon_parse((struct span){ text->data, text->used }, &parsed, f);
	horizon_clear(&parsed);
	if (rc < 0)
		return fault_prefix(f, "%s", file);
	return note && is_folder(path) ? note_read(path, note, f) : 0;
}

/* --- tracd --- */

/* How long to wait for somebody else's horizon, and between two questions. */
#define WAIT_MS 600000
#define NAP_US 200000

/* listed: also what each device counts for. */
static Trac__Reply *compute(const char *home, bool shows_progress, struct buffer *text,
			    const char *from, const char *to, bool listed, struct fault *f)
{
	Trac__HorizonRequest q = TRAC__HORIZON_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	const int64_t end = clock_now_ms() + WAIT_MS;
	struct progress bar;
	Trac__Reply *r = NULL;
	request.body_case = TRAC__REQUEST__BODY_HORIZON;
	request.horizon = &q;
	q.has_text = text->used > 0;
	q.text = (ProtobufCBinaryData){ text->used, text->data };
	q.from = (char *)from;
	q.to = (char *)to;
	q.has_listed = q.listed = listed;
	progress_start(&bar, _("counting"), shows_progress);
	for (;;) {
		r = client_ask_once(home, &request, TRAC__REPLY__BODY_HORIZON, f);
		if (!r && (f->code != FAULT_BUSY || clock_now_ms() > end))
			break;
		if (r && r->horizon->left == 0)
			break;
		if (r)
			progress_update(&bar, r->horizon->entries - r->horizon->left,
					r->horizon->entries,
						r->horizon->entries - r->horizon->left);
		else
			usleep(NAP_US);
		unpack_free(r);
	}
	progress_end(&bar);
	if (r && !text->used)
		write_bytes(text, r->horizon->text.data, r->horizon->text.len);
	return r;
}

Trac__Reply *horizon_compute(const char *home, bool shows_progress, struct buffer *text,
			     const char *from, const char *to, struct fault *f)
{
	return compute(home, shows_progress, text, from, to, false, f);
}

int horizon_ask(const struct indicator_request *a, bool listed,
		Trac__IndicatorRequest *q, struct buffer *text, struct fault *f)
{
	const char *path = a->at;
	Trac__Reply *r;
	if (!path)
		return 0;
	if (horizon_file_read(path, text, NULL, f) < 0)
		return -1;
	r = compute(a->home, a->shows_progress, text, NULL, NULL, listed, f);
	if (!r)
		return -1;
	unpack_free(r);
	q->has_at = true;
	q->at = (ProtobufCBinaryData){ text->used, text->data };
	return 0;
}
