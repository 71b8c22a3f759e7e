/*
 * The short answer about devices: alarms first, then what each is, where it is, whether data are
 * on it and whether it may be called refurbished, then what happened on each day, the newest
 * first, and whether all of it is signed. view_text.c prints all that stands behind it.
 */
#ifndef TRAC_RENDER_BRIEF_H
#define TRAC_RENDER_BRIEF_H

#include "cli/core/output/lang.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/wording/sentences.h"
#include "cli/terminal/screen.h"
#include "cli/terminal/verb.h"

/* Takes the lines of an answer, for who shows them other than on a terminal. Texts are borrowed. */
struct brief_sink {
	void (*say)(const struct brief *b, enum ink i, const char *text);
	/* Another part of the answer begins; title "": without one. */
	void (*heading)(const struct brief *b, const char *title);
	/* What happened on a day; who "": the text says it. */
	void (*row)(const struct brief *b, const char *day, const char *who, const char *text);
	/* What to look up to see only the device that was just named. */
	void (*query)(const struct brief *b, const char *query);
};

void brief_print(const struct brief *b);
/* Prints what the answer may lack, if anything; see view_write_gaps(). */
void brief_tell_reach(const struct brief *b);
/* Appends in one line which devices, or parts of which devices, the query names. */
void brief_line(const struct brief *b, struct buffer *out);

/* Says a sentence in this ink, in as many lines as it needs. */
void brief_tell(const struct brief *b, enum ink i, const char *text);
/* The same, and empties the buffer. */
void brief_say(const struct brief *b, enum ink i, struct buffer *sentence);
/* As the functions of a sink. columns: of who, on a terminal; 0: who is not printed. */
void brief_heading(const struct brief *b, const char *title);
void brief_row(const struct brief *b, const char *day, const char *who, unsigned columns,
	       const char *text);
/* Leads a page to the device that was just named; on a terminal its identifier is enough. */
void brief_lead(const struct brief *b, const struct life *l);

/* Prints whether the device may be called refurbished, and why not. */
void brief_verdict(const struct brief *b, unsigned life);
/* Prints a line for each of its first disks, those with data on them first, and one for what is
 * known of the others. */
void brief_disks(const struct brief *b, unsigned life);
/* Prints the disks that have left a device, what is to do, and whether the donor's data is gone. */
void brief_former_disks(const struct brief *b, unsigned life);

/* Prints what happened, the newest first; events of one author and day share a line. */
void brief_events(const struct brief *b, const struct life_line *line, unsigned count);
/* Prints all alarms of a device that are not settled. */
void brief_alarms(const struct brief *b, int life);
/* One of them; device: names the device, too. */
void brief_alarm(const struct brief *b, const struct alarm *a, bool device);
/* Looks up the devices that were sent and have not arrived. Clear the query in any case. */
int limbo_ask(struct query *k, const char *home, struct fault *f);
/* Says which devices of the view were sent and have not arrived, the newest first. Returns how many
 * there are, or -1 (limbo.c). */
int limbo_say(const struct brief *b);
struct rows;
/* Adds a row for each overdue device. Returns their number. */
int late_say(struct rows *r, const struct view *v);

/* Prints the view for people: the answer in short, or with detail all that stands behind
 * it: proofs, references, rules, hubs. */
int view_print(const struct view *v, bool detail, bool french, FILE *out, struct fault *f);

/* Says that a file was kept with the people in it, and how it goes again. */
void attach_say_kept(const struct context *c);

#endif
