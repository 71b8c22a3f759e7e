/*
 * The history of actions: what people recorded here, read from the private database
 * (store/private/actions.h). An action is the only link between a donor's code in the address book
 * (cli/core/contacts/contacts.h) and the devices. Who received a device, and all that was answered
 * then, is kept by tracd (daemon/privatedb/recipients.c): such an action has the id of an event
 * instead.
 */
#ifndef TRAC_ACTIONS_ACTS_H
#define TRAC_ACTIONS_ACTS_H

#include <jansson.h>

#include "cli/core/actions/form.h"
#include "cli/core/contacts/contacts.h"
#include "cli/core/output/fields.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/recording/recording.h"
#include "store/private/actions.h"

/* The kind of an act that took back another one, whose id is its subject. */
#define ACT_UNDO "undo"
/* The kinds of an import, and of answers to its questions. Their subject is a file name, or "". */
#define ACT_IMPORT "imported"
#define ACT_ANSWER "answered"
/* An event about no device, entered on the report's page. It is stored and undone like an import,
 * and its subject describes it. */
#define ACT_REPORT "reported"

struct act_done {
	int64_t ms;
	/* "": none. answers: FIELD=VALUE, with tabs between; of ACT_UNDO its devices */
	const char *who, *id, *kind, *entries, *what, *person, *answers;
	/* in hexadecimal: the event whose person and answers tracd keeps; NULL: none. Then person
	 * is a name, not a code. */
	const char *kept;
	const char *undone_by;         /* id of the undo that is in force; NULL: the act counts */
	int64_t seq;                   /* rises in the order of recording */
	struct span events;            /* their ids; empty for an act of an older version */
	unsigned depth;                /* This many edits have copied its events. */
	bool is_pending;               /* tracd could not be asked, so it may lack entries */
};

/* A list of acts, the newest first. Initialise the first three fields, and zero the others. */
struct acts {
	const char *home;
	bool with_recipients;          /* ask tracd who received the devices */
	bool is_offline;               /* never wait for tracd */
	struct action_query query;     /* where acts_find_more() continues */
	unsigned count, room;
	struct act_done *at;           /* owned; may move when acts are added */
	json_t *texts;                 /* owned; all that the acts point to */
};
/* Adds the newest `most` acts that match. Acts of which nothing is recorded are left out. */
int acts_find(struct acts *a, enum action_filter filter, const char *value, unsigned most,
	      struct fault *f);
/* Adds the next older acts that match. The value of the last acts_find() must still be valid. */
int acts_find_more(struct acts *a, unsigned most, struct fault *f);
/* Adds the acts of the donors and recipients that a question names, at most `most` of each. */
int acts_find_by_name(struct acts *a, struct people *book, const char *question, unsigned most,
		      struct fault *f);
void acts_clear(struct acts *a);
/* Who gave or got the devices; NULL: nobody is known any more. */
const char *act_person(const struct act_done *one, struct people *book);
/* Appends what fields answer to the questions of a kind of event, as struct act_done has it, but
 * for what one device alone has. */
void act_write_answers(const char *kind, const struct fields *l, struct buffer *out);
/* Whether an act, also one that was taken back, has recorded that entry of the own log. */
bool acts_have(const struct acts *a, const char *entry);

bool act_is_import(const struct act_done *one);   /* or an answer */

/* Takes an event, and its device; NULL: it is of none. */
typedef int entry_visit(void *ctx, const struct life *of, const struct life_line *line,
			struct fault *f);
/* Visits all events of the act, each followed by the copies that edits have made of it. */
int act_each_event(const char *home, const struct act_done *one, entry_visit *visit, void *ctx,
		   struct fault *f);
/* Visits the events of the act that still count, each with its device or disk. */
typedef int act_device_visit(void *ctx, const char *device, const struct life_line *line,
			     struct fault *f);
int act_each_device(const char *home, const struct act_done *one, act_device_visit *visit,
		    void *ctx, struct fault *f);
/* Appends the devices for which the act still counts, a line each. */
int act_write_devices(const char *home, const struct act_done *one, struct buffer *out,
		      struct fault *f);

/* Takes back what still counts of an act by its id, or of entries, by corrections: nothing in a log
 * is removed. A correction is taken back as well: then what it took back counts again. Notes who
 * did it. Returns the number of corrections, or -1. */
int undo_act(const char *home, const char *who, const char *what, struct fault *f);

#endif
