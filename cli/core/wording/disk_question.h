/* The question "which disk?" about an event that is already recorded, and its possible answers. */
#ifndef TRAC_WORDING_DISK_QUESTION_H
#define TRAC_WORDING_DISK_QUESTION_H

#include "cli/core/fields/fields.h"
#include "cli/core/wording/disk_text.h"
#include "proto/device/device.h"

/* Returns true if a disk of the device is open, and stating the disk of the event may close it. */
bool disk_question_is_open(const struct life *l, const struct life_line *line);
/* Returns true if the questions of the device `other` also concern the device `life`: they are the
 * same, or a disk has moved between them with its data. Both are indexes of lives. */
bool disk_question_concerns(const struct parts *all, unsigned other, unsigned life);
/* Appends the changes by which an edit states that the event was about that disk, and returns the
 * event to edit. That is a later one if the disk is known only from there. Returns NULL, and
 * appends nothing, if no edit can state it. */
const struct life_line *disk_question_answer(const struct life *l, const struct life_line *line,
					     const struct disk_entry *d, struct fields *out);
/* Writes the value of disk= for that answer, and appends its name. */
void disk_question_describe(const struct life *l, const struct life_line *line,
			    const struct disk_entry *d, char word[DISK_WORD_SIZE],
			    struct buffer *name);
/* Returns the number of entries in l->disk that can be answers. */
unsigned disk_question_choices(const struct life *l);

#endif
