/*
 * Recording at the workbench as a dialogue in lines, for a keyboard or a barcode
 * scanner that ends its input with Enter. The dialogue asks for the identifier, the
 * kind of event and the few fields that the kind needs, each with a default.
 * It then asks whether to record the event. A pipe may go on without an answer: its events
 * stay pending, where they can be undone, and an empty line records them all.
 *
 * All of it is pure: it takes a line and the time and returns text and an action. scan.c reads the
 * lines, looks devices up and sends the events. The questions, their checks and the event itself
 * belong to the form (cli/core/forms/forms.h).
 *
 *	talk.h         a dialogue, as those see it who hold one: lines come in
 *	talk_known.h   what pending events say of the scanned device, and what comes next for it
 *	talk_event.h   the order of the questions, and the answers that are remembered
 *	talk_say.h     how all that is said
 */
#ifndef TRAC_SCAN_TALK_H
#define TRAC_SCAN_TALK_H

#include "cli/core/forms/forms.h"
#include "cli/core/unsent/unsent.h"
#include "cli/scan/talk_known.h"
#include "cli/terminal/talk_command.h"

/* Number of kinds listed by default. */
#define TALK_KINDS_SHOWN 9

/* What the caller must do before it passes the next line. */
enum talk_act {
	TALK_ASK,          /* print the prompt and read a line */
	TALK_LOOKUP,       /* look s->form.query up, then call talk_looked() */
	TALK_SEND,         /* send the pending events, then call talk_sent() */
	TALK_RECALL,       /* ask for the last recorded about s->about, call talk_void_found() */
	TALK_VOID,         /* take s->wrong back */
	TALK_ALL,          /* the next act is of all devices that were scanned since the last one */
	TALK_QUIT,
};

enum talk_want {
	WANT_COMMUNE, WANT_DEVICE, WANT_OWNER, WANT_KIND, WANT_FIELD, WANT_MORE,
	WANT_ALIKE, WANT_VOID,             /* only by talk_enter() */
	WANT_THING, WANT_DISK,             /* disks by themselves */
	WANT_RECORD,                       /* what is pending, or nothing */
};

/* So many recorded events are offered to be taken back. */
#define TALK_DONE_MAX 9

struct talk_done {
	char what[2 * REFERENCE_MAX];      /* the id of an act, or an entry */
	char text[500];                    /* when, which device, what happened */
};

struct talk_answer {
	unsigned step;                     /* the step that was answered */
	unsigned fields;                   /* s->form.event.count before the answer, for undo */
};

struct talk {
	struct form form;
	/* The input is a pipe, whose events may stay pending instead of being confirmed. */
	bool is_piped;

	enum talk_want want;
	char at_hand[TEXT_MAX + 1];        /* the device that was worked on last; "": none */
	const struct kind *named;          /* typed in place of it: talk_go_on(); NULL: none */
	unsigned warned;                   /* tag of a kind that was refused once */
	struct warnings foreseen;          /* what the user confirms by choosing it again */
	unsigned step, answers;
	bool repeats;                      /* the event before; what = may not answer was asked */
	struct talk_answer answer[64];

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
	unsigned set_aside;                /* Of the events just sent, these wait for review. */
	int64_t now_ms;                    /* when the last line came */

	struct fields last;                /* owned; what is remembered: talk_remember() */
	/* owned; the same since then, from each pending event and from the current one */
	struct fields habit[TALK_PENDING_MAX + 1];
	const struct kind *last_kind;
};

void talk_start(struct talk *s);           /* see form_start() */
void talk_clear(struct talk *s);

/* Handles one line, without its newline, and appends the reply to out. */
enum talk_act talk_line(struct talk *s, const char *line, const struct form_now *now,
			struct buffer *out);
/* Continues with the result of the lookup. Takes ownership of the contents of known. */
void talk_looked(struct talk *s, struct form_known *known, struct buffer *out);
/* The first count pending events are on disk. why: the reason if some were not recorded; NULL:
 * all were. */
void talk_sent(struct talk *s, unsigned count, const char *why, struct buffer *out);

/*
 * Handles one line as talk_line() does, but knows first what is no answer to the question that is
 * open: the code of another device, which is the next one then, the same device once more, or
 * date=18/12/2026 before a kind is chosen. It also takes back what was recorded: TALK_RECALL.
 * is_known_device means that the line is the identifier of a recorded device.
 */
enum talk_act talk_enter(struct talk *s, const char *typed, bool is_known_device,
			 const struct form_now *now, struct buffer *out);
/* After talk_looked(): asks whether a new device is the known one that it looks like. */
void talk_ask_alike(struct talk *s);
/* After both: begins what a person named in place of the device at hand. */
void talk_go_on(struct talk *s, const struct form_now *now, struct buffer *out);
/* The kind that the line says, by its number or name, where that is asked; NULL: none. */
const struct kind *talk_kind_typed(const struct talk *s, const char *line);
/* Offers these by number. None of the device that was scanned: what was offered before stays. */
void talk_void_found(struct talk *s, const struct talk_done done[TALK_DONE_MAX], unsigned count,
		     struct buffer *out);

/* --- which device is meant --- */

/* Takes what was scanned: TALK_LOOKUP if it may be a device. */
enum talk_act talk_identifier(struct talk *s, const char *line, struct buffer *out);
/* The inventory number that the line gives to the open device; NULL: it gives none. */
const char *talk_tag_in(const struct talk *s, const char *line);

/* --- disks by themselves --- */

/* Asks whether a new thing is a disk, if it may be one by its serial or maker, or by what happened
 * to it. k: that kind, whose questions follow; NULL: not chosen yet. false: it is not asked. */
bool talk_ask_thing(struct talk *s, const struct kind *k);
void talk_prompt_thing(const struct talk *s, struct buffer *out);
void talk_prompt_disk(const struct talk *s, struct buffer *out);

#endif
