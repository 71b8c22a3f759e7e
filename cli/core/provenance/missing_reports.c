/* Asks tracd whether it has the reports that its own wipes cite. */
#include "cli/core/provenance/provenance.h"

#include <string.h>

#include "cli/core/home/home.h"
#include "proto/wire/unpack.h"

/* Returns 1, 0 or -1. A read beyond the end of the file transfers nothing. */
static int is_stored(struct client *c, const ProtobufCBinaryData *hash, struct fault *f)
{
	Trac__ReadRequest read = TRAC__READ_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	struct fault why;
	if (hash->len != HASH_SIZE)
		return 0;
	read.has_sha256 = read.has_offset = true;
	read.sha256 = *hash;
	read.offset = UINT64_MAX;
	request.body_case = TRAC__REQUEST__BODY_READ;
	request.read = &read;
	Trac__Reply *r = client_answer(c, &request, TRAC__REPLY__BODY_READ, &why);
	const int rc = r ? 1 : why.code == FAULT_ABSENT ? 0 : -1;
	unpack_free(r);
	if (rc < 0)
		*f = why;
	return rc;
}

/* An import cites the original report, but may store only a copy without names. */
static int has_any_file(struct client *c, const Trac__Event *e, struct fault *f)
{
	int rc = is_stored(c, event_cited_report(e), f);
	for (size_t i = 0; rc == 0 && i < e->n_attachment; i++)
		rc = is_stored(c, &e->attachment[i]->sha256, f);
	return rc;
}

static bool cites_report(const Trac__Event *e)
{
	return (e->body_case == TRAC__EVENT__BODY_DATA_ERASED
		|| e->body_case == TRAC__EVENT__BODY_MEDIUM_DESTROYED)
	       && event_cited_report(e);
}

int view_find_missing_reports(struct view *v, struct fault *f)
{
	struct life_input *at = v->input, *const end = v->input + v->count;
	char member[MEMBER_NAME_MAX + 1];
	struct client c;
	int rc = 0;
	while (at < end && !cites_report(at->event))
		at++;
	if (at == end || !v->home)
		return 0;
	if (client_open(&c, v->home, f) < 0)
		return -1;
	home_member(v->home, member);
	for (; rc >= 0 && at < end; at++) {
		if (!cites_report(at->event) || strcmp(at->author, member) != 0)
			continue;
		rc = has_any_file(&c, at->event, f);
		at->lacks_report = rc == 0;
	}
	client_close(&c);
	return rc < 0 ? -1 : 0;
}
