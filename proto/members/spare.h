/*
 * What becomes of a log that concerns a workshop no longer. What others hold is believed only when
 * they have shown it now: a hub may lie, or have burnt down since it said so.
 */
#ifndef TRAC_MEMBERS_SPARE_H
#define TRAC_MEMBERS_SPARE_H

/* A log leaves the store as soon as two hubs show it, but the file with the store as it was stays
 * for so many days, and until they have shown it again. */
#define SPARE_DAYS 7

struct spare_facts {
	unsigned hubs;       /* that could show it now; the authority is none of them */
	unsigned whole;      /* of these, how many have shown all of it */
	int aside_days;      /* since it was put aside; -1: it is in the store */
};

enum spare_fate {
	SPARE_STAYS,
	SPARE_GOES,
	SPARE_IS_LACKING,    /* no hub has it any more: hubs must get it from here */
};

enum spare_fate spare_judge(const struct spare_facts *f);

#endif
