/* Keeps the requests for equipment in step with the corrections of their hand-overs. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/corrections/internal.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/text.h"
#include "cli/core/parties/parties.h"
#include "proto/event/id.h"
#include "proto/event/keys.h"
#include "store/private/households.h"

/* The number of hand-overs that one request to tracd names. */
#define ASKED_AT_ONCE 200

int correction_release_device(const struct action_context *by, const char *worker, char *device,
			      struct fault *f)
{
	struct selection a;
	struct action q = { FROM_FORM, action_get(ACTION_UNRESERVED), .selection = &a,
			    .worker = worker };
	random_event_id(clock_now_ms(), q.id);
	const int rc = action_select(&a, by, &device, 1, f) < 0 ? -1
								: selection_submit(&q, false, f);
	selection_clear(&a);
	return rc;
}

/* --- a new name --- */

static void write_identity(const char *name, char out[NAME_FOLDED_SIZE])
{
	char words[NAME_FOLDED_SIZE];
	name_fold_without(name, NAME_TITLES, words);
	/* Only the title tells "M. Martin" from "Mme Martin". */
	name_sort_key(strchr(words, ' ') ? words : name, out);
}

/* Lists the requests that have this whole name, whatever the order of its words. */
static int list_named(struct private_db *db, const char *name, struct requests *out,
		      struct fault *f)
{
	char word[NAME_FOLDED_SIZE], wanted[NAME_FOLDED_SIZE], found[NAME_FOLDED_SIZE];
	unsigned kept = 0;
	write_identity(name, wanted);
	name_longest_word(wanted, word);
	const int rc = *word ? household_list(db, word, out, f) : 0;
	for (unsigned i = 0; i < out->count; i++) {
		write_identity(out->at[i].text[REQUEST_PERSON], found);
		if (!strcmp(found, wanted))
			out->at[kept++] = out->at[i];
	}
	out->count = kept;
	return rc;
}

static bool is_met_by(const struct request *r, const Trac__Event *hand_over)
{
	return r->last.state == REQUEST_MET
	       && !memcmp(r->last.event, hand_over->id.data, EVENT_ID_SIZE);
}

/*
 * A new name may also mean that somebody else has received the device. It is taken for the same
 * person if it resembles the former name, or if the hand-over still meets that person's request.
 * A name that has requests of its own is that of another person, unless it corrects a spelling.
 * `renamed` receives the requests that were changed.
 */
static int rename_requests(struct private_db *db, const Trac__Event *hand_over, const char *former,
			   bool is_same_person, struct requests *renamed, struct fault *f)
{
	const char *name = parties_recipient_name(hand_over);
	const bool is_similar = name_is_similar(former, name);
	struct requests own = { 0 };
	unsigned kept = 0;
	int rc = list_named(db, former, renamed, f) < 0 ? -1 : list_named(db, name, &own, f);
	/* Both lists are equal if only the case, the accents or the order of the words differ. */
	const bool has_own = own.count && renamed->count
			     && strcmp(own.at->code, renamed->at->code) != 0;
	for (unsigned i = 0; i < renamed->count; i++)
		is_same_person |= is_met_by(&renamed->at[i], hand_over);
	for (unsigned i = 0; rc == 0 && i < renamed->count; i++) {
		const struct request *r = &renamed->at[i];
		const bool follows = has_own ? is_similar && is_met_by(r, hand_over)
					     : is_similar || is_same_person;
		if (!follows || !strcmp(r->text[REQUEST_PERSON], name))
			continue;
		rc = household_rename(db, r, name, f);
		renamed->at[kept++] = *r;
	}
	renamed->count = kept;
	free(own.at);
	return rc;
}

int correction_rename_requests(const char *home, const Trac__Event *hand_over, const char *former,
			       bool is_same_person, struct fault *f)
{
	const char *name = parties_recipient_name(hand_over);
	struct requests renamed = { 0 };
	if (!name || !former || !strcmp(name, former))
		return 0;
	struct private_db *db = private_open(home, PRIVATE_WRITE, f);
	int rc = db ? private_begin(db, f) : -1;
	if (rc == 0)
		rc = private_end(
			db, rename_requests(db, hand_over, former, is_same_person, &renamed, f), f);
	private_close(db);
	for (unsigned i = 0; rc == 0 && i < renamed.count; i++)
		observer_notice(_("The request %s now has the name \"%s\" too.\n"),
				renamed.at[i].code, safe(name));
	free(renamed.at);
	return rc;
}

/* --- edits and undos --- */

static bool is_version_of(const Trac__Event *a, const Trac__Event *b)
{
	return event_id_is_copy(a->id.data, b->id.data) || event_id_is_copy(b->id.data, a->id.data);
}

/* Passes the name of the version that stands to the requests that have that of another one. */
static int follow_versions(const char *home, const Trac__Event *version, struct fault *f)
{
	Trac__RecipientsRequest q = TRAC__RECIPIENTS_REQUEST__INIT;
	struct recipient_records all;
	const Trac__Event *standing = NULL;
	q.device = (char *)event_device(version);
	if (!q.device || version->body_case != TRAC__EVENT__BODY_MADE_AVAILABLE)
		return 0;
	int rc = parties_ask_recipients(&all, home, &q, f);
	for (unsigned i = 0; i < all.count; i++) {
		const Trac__Event *e = all.at[i].typed;
		if (is_version_of(e, version)
		    || !memcmp(e->id.data, version->id.data, EVENT_ID_SIZE))
			standing = e;
	}
	for (unsigned i = all.count; rc == 0 && standing && i < all.total; i++) {
		const Trac__Event *e = all.at[i].typed;
		if (is_version_of(e, standing))
			rc = correction_rename_requests(home, standing, parties_recipient_name(e),
							false, f);
	}
	parties_clear_recipients(&all);
	return rc;
}

static int follow_events(const char *home, const uint8_t *ids, size_t count, struct fault *f)
{
	ProtobufCBinaryData id[ASKED_AT_ONCE];
	Trac__RecipientsRequest q = TRAC__RECIPIENTS_REQUEST__INIT;
	struct recipient_records found;
	for (q.event = id; q.n_event < count; q.n_event++)
		id[q.n_event] = (ProtobufCBinaryData){ EVENT_ID_SIZE,
						       (uint8_t *)ids + q.n_event * EVENT_ID_SIZE };
	int rc = parties_ask_recipients(&found, home, &q, f);
	for (unsigned i = 0; rc == 0 && i < found.total; i++)
		rc = follow_versions(home, found.at[i].typed, f);
	parties_clear_recipients(&found);
	return rc;
}

/* A restore corrects only corrections, so the hand-over is then found through its request. */
static int list_targets(const char *home, const struct buffer *targets, struct buffer *out,
			struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	const int has_requests = db ? requests_exist(db, f) : -1;
	int rc = has_requests;
	for (size_t at = 0; has_requests > 0 && rc >= 0 && at < targets->used;
	     at += EVENT_ID_SIZE) {
		struct request r;
		rc = requests_of_event(db, targets->data + at, &r, f);
		write_bytes(out,
			    rc > 0 && r.last.state == REQUEST_MET ? r.last.event
								  : targets->data + at,
			    EVENT_ID_SIZE);
	}
	private_close(db);
	return rc < 0 ? -1 : 0;
}

int requests_follow_names(const char *home, const struct buffer *targets, struct fault *f)
{
	struct buffer ids = { .max = SIZE_MAX };
	int rc = list_targets(home, targets, &ids, f);
	const size_t count = ids.used / EVENT_ID_SIZE;
	for (size_t done = 0; rc == 0 && done < count; done += ASKED_AT_ONCE)
		rc = follow_events(home, ids.data + done * EVENT_ID_SIZE,
				   count - done < ASKED_AT_ONCE ? count - done : ASKED_AT_ONCE, f);
	buffer_clear(&ids);
	return rc;
}
