/* The question "which disk?" about an event that is already recorded, and its possible answers. */
#ifndef TRAC_WORDING_DISK_QUESTION_H
#define TRAC_WORDING_DISK_QUESTION_H

#include "cli/core/fields/fields.h"
#include "proto/device/device.h"

/* Returns true if a disk of the device is open, and the event can mean several disks. */
bool disk_question_is_open(const struct life *l, const struct life_line *line);
/* Returns true if the questions of the device `other` also concern the device `life`: they are the
 * same, or a disk has moved there with its data. Both are indexes of lives. */
bool disk_question_concerns(const struct parts *all, unsigned other, unsigned life);
/* Appends the changes by which an edit states that the event was about that disk, and returns the
 * event to edit. That is a later one if the disk is known only from there. Returns NULL, and
 * appends nothing, if no edit can state it. */
const struct life_line *disk_question_answer(const struct life *l, const struct life_line *line,
					     const struct disk_entry *d, struct fields *out);

#endif
