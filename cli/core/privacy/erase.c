/* trac erase: takes the name of a person out of events, and out of the files beside them. */
#include "cli/core/privacy/erase.h"

#include <string.h>
#include <unistd.h>

#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/terminal/wrap.h"
#include "proto/wire/unpack.h"
#include "store/private/migrate.h"
#include "store/private/wal.h"

/* tracd is asked again while it waits for a hub, whose answer takes some milliseconds. */
#define AGAIN_US 50000

/* Repeats the request until tracd no longer waits. The caller frees the reply. */
static Trac__Reply *erase_ask(struct context *c, Trac__EraseRequest *q, struct fault *f)
{
	Trac__Request request = TRAC__REQUEST__INIT;
	Trac__Reply *r;
	request.body_case = TRAC__REQUEST__BODY_ERASE;
	request.erase = q;
	while ((r = client_ask_once(c->home, &request, TRAC__REPLY__BODY_ERASE, f)) != NULL &&
	       r->erase->waits) {
		unpack_free(r);
		usleep(AGAIN_US);
	}
	return r;
}

static int erase_confirm(const struct arguments *a, const Trac__EraseReply *r, struct fault *f)
{
	if (r->n_old_hub > 0)
		return fault_set(f, FAULT_REFUSED, "the hub %s runs a version that cannot erase "
						   "names. Ask its administrator to upgrade it "
						   "first",
				 r->old_hub[0]);
	if (given(a, "yes"))
		return 0;
	if (!isatty(STDIN_FILENO))
		return fault_set(f, FAULT_USAGE, "nothing was changed. To erase the name without "
						 "confirmation, add --yes");
	return person_confirm(stdout, _("Erase the name everywhere? This cannot be undone. yes or "
					"no: "), f);
}

static int erase_status(struct context *c, struct fault *f)
{
	Trac__EraseRequest q = TRAC__ERASE_REQUEST__INIT;
	q.has_status = q.status = true;
	Trac__Reply *r = erase_ask(c, &q, f);
	const int rc = r ? erase_say_status(c, r->erase, f) : -1;
	unpack_free(r);
	return rc;
}

/* Events first: if no hub can be asked, nothing changes. What was done is told also if a file could
 * not be changed, as during an import; the next call changes it. */
static int erase_all(struct context *c, Trac__EraseRequest *q, bool events, struct erase_files *e,
		     struct erase_also *a, struct fault *f)
{
	Trac__EraseReply none = TRAC__ERASE_REPLY__INIT;
	Trac__Reply *r = NULL;
	const bool has_texts = json_object_size(e->texts) > 0;
	q->has_record = q->record = true;
	if (migrate_check_done(c->home, f) < 0 || (events && !(r = erase_ask(c, q, f))))
		return -1;
	const Trac__EraseReply *done = r ? r->erase : &none;
	erase_also_take(a, done);
	int rc = erase_also_note(c->home, a, f);
	if (rc == 0)
		rc = erase_files_cut(e, f);
	if (rc == 0 && has_texts && !done->recorded && !c->json && !c->quiet)
		wrap_format(c->out, "%s\n", _("The name has been erased from the texts listed "
					      "above. Older backups may still contain it."));
	if (c->json)
		rc = rc < 0 ? -1 : erase_json(c, done, e, a, f);
	else if (!c->quiet)
		erase_say_done(c, done, e, a);
	unpack_free(r);
	return rc;
}

/* An interrupted erasure or a failed write may have left the name in pages that no query reads.
 * Changes f only if it fails. */
static int purge_earlier(const char *home, struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	const int rc = db ? wal_purge(db, WAL_WAIT_LONG_MS, f) : -1;
	private_close(db);
	return rc;
}

static int erase_name(struct context *c, const struct arguments *a, Trac__EraseRequest *q,
		      struct erase_files *e, struct erase_also *also, struct fault *f)
{
	Trac__EraseReply none = TRAC__ERASE_REPLY__INIT;
	char text[FAULT_TEXT_MAX];
	struct fault other;
	Trac__Reply *r = erase_ask(c, q, f);
	if (!r && (f->code != FAULT_ABSENT || q->n_reference > 0))
		return -1;
	if (erase_files_find(e, &other) < 0 ||
	    erase_also_find(c->home, e->name, also, &other) < 0) {
		*f = other;
		unpack_free(r);
		return -1;
	}
	if (!r && e->cut + e->places == 0) {
		if (purge_earlier(c->home, f) == 0 && !c->json && !c->quiet)
			erase_say_left(c, e, also);
		return -1;             /* the fault says that no event has it */
	}
	const Trac__EraseReply *plan = r ? r->erase : &none;
	const bool events = r != NULL;
	if (!c->json && !c->quiet)
		erase_say_plan(c, plan, e);
	if (!r && !c->json && !c->quiet)
		wrap_format(c->out, "%s\n", safe_sentence(lang_fault(f, text)));
	const int rc = erase_confirm(a, plan, f);
	unpack_free(r);
	return rc < 0 ? -1 : erase_all(c, q, events, e, also, f);
}

json_t *erase_preview(struct context *c, const char *name, struct fault *f)
{
	Trac__EraseRequest q = TRAC__ERASE_REQUEST__INIT;
	struct erase_files e = { .home = c->home, .name = name };
	json_t *preview = NULL;
	q.name = (char *)name;
	Trac__Reply *r = erase_ask(c, &q, f);
	if ((r || f->code == FAULT_ABSENT) && erase_files_find(&e, f) == 0
	    && !(preview = erase_preview_json(r ? r->erase : NULL, &e)))
		fault_set(f, FAULT_IO, "out of memory");
	unpack_free(r);
	erase_files_clear(&e);
	return preview;
}

int erase_which(struct context *c, char name[ANSWER_MAX], struct fault *f)
{
	if (isatty(STDIN_FILENO))
		fputs(_("Which name? "), c->err);
	fflush(c->err);
	if (person_answer(name, f) == 0 && *name)
		return 0;
	return fault_set(f, FAULT_USAGE, "no name was given. Type it at the prompt, or pass it on "
					 "standard input");
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	Trac__EraseRequest q = TRAC__ERASE_REQUEST__INIT;
	char typed[ANSWER_MAX];
	struct erase_files e = { .home = c->home, .name = given(a, "name"),
				 .shows = !c->quiet && !c->json };
	struct erase_also also = { NULL, NULL };
	if (given(a, "status"))
		return erase_status(c, f);
	if (!e.name && erase_which(c, typed, f) < 0)
		return -1;
	e.name = e.name ? e.name : typed;
	q.name = (char *)e.name;
	q.n_reference = (size_t)a->count;
	q.reference = (char **)a->operand;
	const int rc = erase_name(c, a, &q, &e, &also, f);
	erase_files_clear(&e);
	erase_also_clear(&also);
	return rc;
}

static const struct option_row option[] = {
	{ "name", 'n', "NAME", false, N_("the name to erase, as whole words (default: ask for it)") },
	{ "status", 's', NULL, false, N_("show how many events were changed, and which members may "
					 "still have the name") },
	{ "yes", 'y', NULL, false, N_("do not ask for confirmation") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_privacy_erase = {
	.name = "privacy erase", .alias = "erase", .operands = "[REFERENCE...]",
	.summary = N_("erase a person's name from the events that this node recorded"),
	.manual = N_("Erases a person's name from the events that this node recorded. Each event "
		     "is\n"
		     "replaced by a copy that has an alias instead of the name. A hub checks that\n"
		     "the name is the only change, and every node then deletes the original "
		     "event.\n"
		     "Existing proofs remain valid.\n\n"
		     "By default, all of this node's events that contain the name are changed. To\n"
		     "change only one event, give its REFERENCE.\n\n"
		     "The name is also erased from attached text files, notes and items waiting "
		     "for\n"
		     "review. It remains in attached PDFs and pictures, in backups, and in proofs\n"
		     "already handed out.\n\n"
		     "If someone typed a person's name in the serial number field, you can erase "
		     "it\n"
		     "there too. The device or disk keeps its status (such as \"wiped\"), even if "
		     "it\n"
		     "returns to the workshop.\n\n"
		     "To keep the name out of the shell history, type it at the prompt, or pass "
		     "it\n"
		     "on standard input with --yes.\n\n"
		     "Examples:\n"
		     "  trac privacy erase\n"
		     "  trac privacy erase --status"),
	.json = "{\"recorded\": bool, \"texts\": [{\"reference\", \"text\", \"alias\"}], \"old\": [MEMBER],\n"
		" \"also\": [reference], \"gone\": [reference], \"guessable\": N,\n"
		" \"files\": [{\"sha256\", \"now\": string or null}], \"closed\": N, \"places\": N}\n"
		"with --status: {\"erased\": N, \"waiting\": N,\n"
		" \"holders\": [{\"member\", \"last\": time or null}], \"also\": [reference]}",
	.option = option, .least = 0, .most = OPERANDS_ANY, .run = run,
};
