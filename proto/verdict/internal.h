/* The functions that the files of proto/verdict share. Others use only verdict.h. */
#ifndef TRAC_VERDICT_INTERNAL_H
#define TRAC_VERDICT_INTERNAL_H

#include "proto/event/event.h"
#include "proto/event/law.h"
#include "proto/verdict/verdict.h"

/* --- verdict.c --- */

/* Returns the index of the next line that counts in the cycle, from `from` on, or line_count. */
unsigned line_next(const struct judged *j, unsigned from);
const struct cycle *judged_cycle(const struct judged *j);

/* Adds an event to the deciding ones, unless it is NULL or already listed. */
void verdict_cite(struct verdict *v, const struct life_input *i);
/* The same for the index of a line, which may be -1. */
void verdict_cite_line(struct verdict *v, const struct judged *j, int at);
/* Sets the truth and the reason. Both languages are formatted from the same values. */
void verdict_say(struct verdict *v, enum truth t, const char *en, const char *fr, ...)
	__attribute__((format(printf, 3, 5), format(printf, 4, 5)));
/* Sets the reason in one language, for values that must be translated too. */
void verdict_reason(struct verdict *v, bool fr, const char *fmt, ...)
	__attribute__((format(printf, 3, 4)));
/* Adds one of several conditions that must all hold. A false one outweighs undetermined ones. */
void verdict_and(struct verdict *v, const struct verdict *part);

/* --- origin.c --- */

/* Each function judge_RULE() below fills `v`, whose rule and source the caller has set. */

/* --- erasure.c --- */

/* Returns the serial number of a disk, or a text that states that it has none. */
const char *medium_title(const struct medium_fact *m, bool fr);
/* Makes the verdict undetermined, because no erasure of this disk is recorded. */
void medium_say_unwiped(struct verdict *v, const struct medium_fact *m);
/* Makes the verdict false, because the wipes of this disk are not enough for its data. */
void medium_say_weak(struct verdict *v, const struct medium_fact *m, Trac__Sensitivity s);
/* Makes the verdict undetermined, because no event names the storage of the device. */
void media_say_unknown(struct verdict *v, Trac__DeviceType type);
void judge_donor_erasure(const struct judged *j, struct verdict *v);
void judge_plausible(const struct judged *j, struct verdict *v);

/* --- refurbished.c --- */

/* The conditions of RULE_REFURBISHED. */
enum refurbished_part {
	PART_OWNER,
	PART_TESTS,
	PART_DEFECTS,
	PART_DATA,
	PART_LATER,
	PART_LOCKS,
	PART_COUNT
};
void judge_parts(const struct judged *j, bool silent, struct verdict part[PART_COUNT]);
/* Evaluates only PART_DATA. */
void judge_data(const struct judged *j, struct verdict *v);
void judge_refurbished(const struct judged *j, struct verdict *v);
void judge_in_france(const struct judged *j, const struct verdict *refurbished, struct verdict *v);

/* --- public_donation.c --- */

void judge_public_donation(const struct judged *j, struct verdict *v);
void judge_price_cap(const struct judged *j, const struct verdict *public_donation,
		     struct verdict *v);
void judge_unit_value(const struct judged *j, const struct verdict *public_donation,
		      struct verdict *v);
void judge_over_ten_years(const struct judged *j, struct verdict *v);
void judge_final_fate(const struct judged *j, struct verdict *v);
void judge_reuse_target(const struct judged *j, const struct verdict done[RULE_COUNT],
			struct verdict *v);

#endif
