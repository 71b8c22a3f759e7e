/* A small physical world of devices and disks, and the truthful records of what happens in it. */
#ifndef TRAC_TESTS_UNIT_DISK_WORLD_H
#define TRAC_TESTS_UNIT_DISK_WORLD_H

#include <stdint.h>

#define WORLD_DEVICES 2
#define WORLD_DISKS 12
#define WORLDS_MAX 16384
/* The steps of a history, and those of following the advice. */
#define WORLD_STEPS_MAX 16

enum operation {
	OP_WIPE,
	OP_FAIL,
	OP_DESTROY,
	OP_REMOVE,
	OP_GIVE_BACK, /* The disk goes back to its donor. */
	OP_SEE,
	OP_FIT_NEW,
	OP_FIT_USED,
	OP_REPORT,      /* A tool lists the disk, and wipes it. */
	OP_BARE_REPORT, /* The same, but only the wipe is recorded. */
	OP_SEE_TWO,     /* an inventory of two disks, which have consecutive numbers or none */
	OP_SEE_NONE,
	OP_LEND, /* A user writes to the device, and returns it. */
	OP_SHIP, /* to the other workshop */
	OPERATIONS
};

#define CITES_ORIGINAL 255

/* One record. A detail that is zero is not stated. */
struct world_step {
	uint8_t operation, device, workshop;
	uint8_t number, type;
	uint8_t cites; /* CITES_ORIGINAL, or 1 + 2 * step + the position of the disk in it */
	bool is_loose; /* The record names no device. */
	uint8_t hour; /* If it is set, all steps are on one day, and only reports have this time. */
	uint32_t shown; /* bit set of the records with which a cited disk was shown to the person */
};

/* A disk gets its number and its type when a record first states them. */
struct world_disk {
	uint8_t number, type;
	uint8_t device;   /* the last one that contained it */
	uint8_t workshop; /* that has removed it */
	uint8_t origin;   /* 1 + the device in which a donor gave it, or 0 */
	uint8_t named_in; /* bit set of the devices whose records have its number */
	bool is_inside, is_destroyed, is_returned, is_retired, is_removal_due;
	bool is_removed_unnamed; /* Its latest removal has no number and no citation. */
	bool is_fitting_due;     /* The disk is inside, but its fitting is not typed yet. */
	bool is_told_removed;    /* A record states its removal. */
	bool is_excused;         /* It was hidden until a return, or first recorded as a spare. */
	bool has_data, has_donor_data, has_failed;
	uint32_t mentions; /* bit set of the citations that mean it */
};

struct world {
	uint8_t count;
	uint8_t surprises;    /* departures from the assumption that a device comes with one disk */
	bool has_leaked;      /* A device has left with data. */
	bool is_outranked;    /* A likelier world existed at a loan, or at a late fitting. */
	bool has_late_record; /* A disk has moved, and only a later record shows that. */
	struct world_disk disk[WORLD_DISKS];
};

struct worlds {
	unsigned count;
	struct world at[WORLDS_MAX];
};

/* Adds a world in which the first device has come with that many disks, and any other with one. */
void worlds_begin(struct worlds *out, unsigned devices, unsigned disks);
/* Returns true if the number, the type and the citation of a record can be those of the disk. */
bool world_fits(const struct world *w, const struct world_disk *d, struct world_step s);
/* Returns true if every change of a disk that has happened is recorded. */
bool world_is_typed_up(const struct world *w);
/* Adds the worlds in which a disk is fitted now, and that is typed later. */
void world_swap_unrecorded(const struct world *w, struct world_step next, struct worlds *out);
/* Adds every world that can follow from this one, if the record with that index is true. */
void world_advance(const struct world *w, struct world_step step, unsigned index,
		   struct worlds *out);

#endif
