/*
 * Recording at the workbench as a dialogue in lines, for a keyboard or a barcode
 * scanner that ends its input with Enter. The dialogue asks for the identifier, the
 * kind of event and the few fields that the kind needs, each with a default.
 * Lines of a program leave finished events pending: they can be undone, and an empty
 * line sends them all. A person at a terminal is asked about each, and only that answer
 * records it, at once.
 *
 * All of it is pure: it takes a line and the time and returns text and an action. Who
 * calls it (cli/scan at a terminal, cli/web on a page) reads the lines, looks devices up
 * and sends the events.
 *
 *	talk.h         a dialogue, as those see it who hold one: lines come in
 *	talk_steps.h   the table of questions, and how what is typed is read
 *	talk_known.h   what is known of the scanned device, and what comes next for it
 *	talk_event.h   the event that is being told, and all its questions at once, for a page
 *	talk_say.h     how all that is said
 */
#ifndef TRAC_ACTIONS_TALK_H
#define TRAC_ACTIONS_TALK_H

#include "cli/actions/talk_known.h"
#include "cli/actions/talk_steps.h"
#include "proto/members/registry.h"

/* Unsaved scans, lost on power failure. */
#define TALK_PENDING_MAX 100
/* The same event for the same device within this time is taken for a double scan. */
#define TALK_REPEAT_MS 10000
/* Maximum size of the reply to one line. */
#define TALK_TEXT_MAX 16384

/* What the caller must do before it passes the next line. */
enum talk_act {
	TALK_ASK,          /* print the prompt and read a line */
	TALK_LOOKUP,       /* look s->query up, then call talk_looked() */
	TALK_SEND,         /* send the pending events, then call talk_sent() */
	TALK_RECALL,       /* ask for the last recorded about s->about, call talk_void_found() */
	TALK_VOID,         /* take s->wrong back */
	TALK_ALL,          /* the next act is of all devices that were scanned since the last one */
	TALK_QUIT,
};

enum talk_want {
	WANT_COMMUNE, WANT_DEVICE, WANT_OWNER, WANT_KIND, WANT_FIELD, WANT_MORE,
	WANT_ALIKE, WANT_VOID,             /* only by talk_enter() */
	WANT_THING, WANT_DISK,             /* only for a person: disks by themselves */
	WANT_RECORD,                       /* only at a terminal: what is pending, or nothing */
};

struct talk_now {
	int64_t ms;
	int zone_minutes;
	uint8_t id[EVENT_ID_SIZE];         /* id for an event completed now */
};

/* So many recorded events are offered to be taken back. */
#define TALK_DONE_MAX 9

struct talk_done {
	char what[2 * REFERENCE_MAX];      /* the id of an act, or an entry */
	char text[500];                    /* when, which device, what happened */
};

struct talk_answer {
	unsigned step;                     /* the step that was answered */
	unsigned fields;                   /* s->event.count before the answer, for undo */
};

struct talk {
	bool french;
	const char *member;                /* borrowed */
	char commune[COMMUNE_SIZE + 1];    /* of the node; "": asked for at the start */
	const struct fields *always;       /* borrowed; added to every event: lot=, ... */
	bool is_typed;                     /* at a terminal, where Enter may be a habit */
	bool is_recorded;                  /* the line is the code of a device that is recorded */
	bool is_form;                      /* on a page, where a person answers as well */
	bool is_many;                      /* what is said of it is said of others, too */

	enum talk_want want;
	char query[TEXT_MAX + 1];          /* the identifier, normalised for the lookup */
	char typed[TEXT_MAX + 1];          /* the identifier as typed */
	char typed_kind[24];               /* "imei" from imei=...; "": guess by form */
	char at_hand[TEXT_MAX + 1];        /* the device that was worked on last; "": none */
	const struct kind *named;          /* typed in place of it: talk_go_on(); NULL: none */
	char doubted[TEXT_MAX + 1];        /* a number that was asked about: who gives it again
					    * means it: act_mixes() */
	const char *owner;                 /* "maker" or "scope", whichever is being asked for */
	struct talk_known known;
	const struct kind *kind;
	unsigned warned;                   /* tag of a kind that was refused once */
	struct fields event;               /* owned; fields of the current event */
	unsigned step, answers;
	bool repeats;                      /* the event before; what = may not answer was asked */
	struct talk_answer answer[64];

	struct fields given;               /* owned; for this device: date=, ... */
	enum talk_want then;               /* after WANT_ALIKE */
	enum talk_want after_thing;        /* when it is no disk */
	const struct kind *then_kind;      /* what was chosen before WANT_THING; NULL: nothing */
	char about[TEXT_MAX + 1];          /* TALK_RECALL: only of this device or disk; "": all */

	struct fields pending[TALK_PENDING_MAX];   /* owned */
	unsigned pending_count;
	struct talk_done done[TALK_DONE_MAX];      /* recorded last, the newest first */
	unsigned done_count;
	unsigned older;                    /* so many newer ones were offered before */
	const struct talk_done *wrong;     /* the one to be taken back; NULL: not chosen yet */
	uint64_t recorded;
	int64_t now_ms;                    /* when the last line came */

	struct fields last;                /* owned; what is remembered: talk_remember() */
	/* owned; the same since then, from each pending event and from the current one */
	struct fields habit[TALK_PENDING_MAX + 1];
	const struct kind *last_kind;
	struct { uint64_t hash; int64_t ms; } recent[16];
	unsigned recent_at;
};

void talk_start(struct talk *s);           /* call it after member, commune and always are set */
void talk_clear(struct talk *s);

/* Handles one line, without its newline, and appends the reply to out. */
enum talk_act talk_line(struct talk *s, const char *line, const struct talk_now *now,
			struct buffer *out);
/* Continues with the result of the lookup. Takes ownership of the contents of known. */
void talk_looked(struct talk *s, struct talk_known *known, struct buffer *out);
/* The first count pending events are on disk. why: the reason if some were not recorded; NULL:
 * all were. */
void talk_sent(struct talk *s, unsigned count, const char *why, struct buffer *out);

/* --- lines at a terminal --- */

/*
 * Handles one line as talk_line() does, but knows first what is no answer to the question that is
 * open: the code of another device, which is the next one then, the same device once more, or
 * date=18/12/2026 before a kind is chosen. It also takes back what was recorded: TALK_RECALL.
 */
enum talk_act talk_enter(struct talk *s, const char *typed, const struct talk_now *now,
			 struct buffer *out);
/* After talk_looked(): asks whether a new device is the known one that it looks like. */
void talk_ask_alike(struct talk *s);
/* After both: begins what a person named in place of the device at hand. */
void talk_go_on(struct talk *s, const struct talk_now *now, struct buffer *out);
/* The kind that the line says, by its number or name, where that is asked; NULL: none. */
const struct kind *talk_kind_typed(const struct talk *s, const char *line);
/* Offers these by number. None of the device that was scanned: what was offered before stays. */
void talk_void_found(struct talk *s, const struct talk_done done[TALK_DONE_MAX], unsigned count,
		     struct buffer *out);

/* --- which device is meant --- */

/* Takes what was scanned: TALK_LOOKUP if it may be a device. */
enum talk_act talk_identifier(struct talk *s, const char *line, struct buffer *out);
/* What is asked of the maker of a new serial, or of the owner of an inventory number: N_(). */
const char *talk_owner_ask(const struct talk *s);
/* Takes the answer, unless the line is no name. */
int talk_owner(struct talk *s, const char *line, bool skip, struct fault *f);
/* The inventory number that the line gives to the open device; NULL: it gives none. */
const char *talk_tag_in(const struct talk *s, const char *line);

/* --- disks by themselves --- */

/* Asks whether a new thing is a disk, if it may be one by its serial or maker, or by what happened
 * to it. k: that kind, whose questions follow; NULL: not chosen yet. false: it is not asked. */
bool talk_ask_thing(struct talk *s, const struct kind *k);
void talk_prompt_thing(const struct talk *s, struct buffer *out);
void talk_line_thing(struct talk *s, const char *line, const struct talk_now *now,
		     struct buffer *out);
void talk_prompt_disk(const struct talk *s, struct buffer *out);
/* Whether that can be recorded of what was scanned: a loose disk is received, wiped or destroyed.
 * */
bool talk_kind_fits(const struct talk *s, const struct kind *k);

#endif
