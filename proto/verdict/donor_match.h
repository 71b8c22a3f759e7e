/* Who gave a device, and when; used only by donor*.c. */
#ifndef TRAC_VERDICT_DONOR_MATCH_H
#define TRAC_VERDICT_DONOR_MATCH_H

#include "proto/verdict/donor.h"

struct donor_match {
	const struct donor_choice *choice;
	const struct lives *lives;
	bool *listed;                  /* owned; per life: whether a list names it */
	/* the lots that the donor announced; borrowed from events */
	unsigned lot_count;
	const char *lot[DONOR_LOTS_MAX];
	/* owned; the announcements of the choice, each once */
	unsigned promise_count, promise_room;
	const struct life_input **promise;
};

/* -1: no memory. match_end() is due in any case. */
int match_begin(struct donor_match *m, const struct donor_choice *choice,
		const struct lives *lives);
void match_end(struct donor_match *m);
/* Whether the cycle is one of the choice. oriented: it was reused in the year. */
bool match_cycle(const struct donor_match *m, const struct life *l, unsigned cycle, bool oriented);
/* Whether the choice announces the device. */
bool match_is_announced(const struct donor_match *m, const struct life *l);
/* Returns true if the choice includes an announcement of the device in this cycle. */
bool match_announced(const struct donor_match *m, const struct life *l, unsigned cycle);
/* Sums what was announced: sets announced, again and absent_more. */
void match_promised(const struct donor_match *m, struct donor_year *p);
/* The one donor that is recorded of every device; NULL: there are several, or none. */
const char *match_only_donor(const struct donor_year *p);
bool match_is_in_year(const struct life_line *line, unsigned year);

/* donor_announced.c: tells a device that never came with the one that it is, if its serial was
 * mistyped in the list: both have one inventory number, or serials that look alike. Sets the
 * serials of all. -1: no memory. */
int announced_pair(struct donor_year *p);
/* Returns the state of a cycle. A failed wipe shows that a workshop has the device, even if nobody
 * recorded its arrival. */
enum life_state donor_fate(const struct life *l, unsigned cycle);
/* donor_disk.c: sets outcome, trouble and clean. Again once announced is known. */
void donor_judge_disks(const struct donor_year *p, struct donor_device *d);

#endif
