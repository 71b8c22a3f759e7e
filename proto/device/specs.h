/* The facts by which lists sort and filter a device: its memory, its disks and its loan. */
#ifndef TRAC_DEVICE_SPECS_H
#define TRAC_DEVICE_SPECS_H

#include "proto/device/part.h"

/* A size is 0 if it is not known. */
struct specs {
	uint64_t memory_bytes;
	unsigned disks;             /* that are known to be in the device */
	bool has_no_disk;           /* an event states it, or all known disks were removed */
	uint64_t disk_bytes;        /* of the largest disk */
	Trac__MediumType disk_type; /* of the same disk */
};

/* `life` is an index into all->life. */
struct specs life_specs(const struct lives *all, const struct parts *parts, unsigned life);
/* Returns the last processor that an identification names, or NULL. */
const char *life_processor(const struct life *l);
/* Writes a brand and a model for people, such as "Lenovo ThinkPad T480". Both may be NULL. */
void model_name(const char *brand, const char *model, char out[TEXT_MAX + 1]);
/* The same for those that an event names; "" if it has none. */
void event_model_name(const Trac__Event *e, char out[TEXT_MAX + 1]);
/* Returns true if the device was announced, and has since been reported as missing. */
bool life_is_given_up(const struct life *l);
/* The event by which the device is lent or rented out now; NULL if it is not. */
const struct life_input *life_loan(const struct life *l);
/* The event by which the device left this member in that cycle; NULL if it did not leave, or came
 * back. A return for after-sales does not cancel a hand-over. */
const struct life_line *life_departure(const struct life *l, unsigned cycle, const char *member);
/* The last event of that cycle that names a donor; NULL if there is none. */
const struct life_input *life_donation(const struct life *l, unsigned cycle);

#endif
