/*
 * The number of disks that a computer came with. It is recorded as an inventory at the arrival,
 * which has `no_medium` or that many disks without a description.
 */
#ifndef TRAC_FORMS_DISK_COUNT_H
#define TRAC_FORMS_DISK_COUNT_H

#include "cli/core/forms/known.h"

#define DISK_COUNT_UNKNOWN (-1)
#define DISK_COUNT_MAX 2

/* Returns true if a person is asked for the number of disks of this type of device. */
bool disk_count_applies(Trac__DeviceType type);
/* Returns the answer that states a number, which may be DISK_COUNT_UNKNOWN. */
const char *disk_count_value(int count);
int disk_count_read(const char *answer, int *out, struct fault *f);

/* The inventories since the device last arrived at this workshop, before any disk moved. */
struct disk_count {
	const struct life_input *arrival; /* NULL if this workshop has recorded none */
	const struct life_input *own;     /* this workshop's statement of the number, or NULL */
	int listed;                       /* the most disks in any other inventory, or unknown */
	int count;                        /* the number that `own` states, or else `listed` */
};
struct disk_count disk_count_find(const struct form *form);
/* Refuses a number that an edit cannot make true. */
int disk_count_check(const struct form *form, int count, struct fault *f);

/* Makes the inventory. It gets its device, date and place from `beside`, and a derived id. */
int disk_count_make_event(const struct fields *beside, const char *type, int count,
			  struct fields *out, struct fault *f);
/* The same beside the arrival form->event. `out` stays empty if the answer is NULL or "unknown". */
int disk_count_at_arrival(const struct form *form, const char *answer, struct fields *out,
			  struct fault *f);

#endif
