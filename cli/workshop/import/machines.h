/*
 * The files that workshop tools wrote, as an import holds them, the machines that they describe,
 * and their disks. A file is known by its SHA-256, never by name or time, so that importing a
 * folder again changes nothing.
 */
#ifndef TRAC_IMPORT_MACHINES_H
#define TRAC_IMPORT_MACHINES_H

#include "cli/core/fields/fields.h"
#include "cli/core/output/files.h"
#include "cli/workshop/files/storage.h"
#include "cli/workshop/import/import.h"
#include "proto/ident/ident.h"
#include "proto/members/registry.h"

/* The maximum size of an attachment. */
#define IMPORT_BYTES_MAX ATTACHMENT_BYTES_MAX

/* What a person has to do comes last. */
enum file_state {
	FILE_UNREAD,       /* not processed yet */
	FILE_PASSED,       /* passed over: it says nothing of a device */
	FILE_SETTLED,      /* decided by a person in an earlier review */
	FILE_KNOWN,        /* contains nothing new */
	FILE_RECORDED,     /* events were made from it */
	FILE_WAITS,        /* the file or a part of it is in the review list */
	FILE_REFUSED,      /* cannot be opened or is too large; not in the review list */
};

/* A file, or one of several reports in it: each is of one machine
 * (cli/workshop/files/recognise.c). */
struct import_file {
	char *path;                 /* owned; absolute path */
	unsigned folder;            /* the same number for all files of one folder */
	struct hash hash;
	struct hash kept;           /* of what is attached, which says nothing of people */
	struct hash whole;          /* of the file, if this is one of several reports in it */
	unsigned above;             /* what a line of this report has to be a line of that */
	uint8_t *text;              /* owned; the report alone; NULL: it is the whole file */
	uint64_t size;
	int64_t mtime_ms;
	int64_t imported_ms;        /* of a kept report: when it was first imported; else 0 */
	enum report_format format;
	bool given;                 /* by its own path, not found in a folder */
	bool good;                  /* found is valid */
	struct report found;
	enum file_state state;
	unsigned recorded, known;   /* number of its events: new, and recorded before */
	unsigned waiting;           /* number of its wipes that wait */
	unsigned rows;              /* of a list */
	unsigned disks, wipes, failed;   /* that it tells of; failed: of these wipes */
	struct fault fault;         /* why it was not read, was refused or needs a review */
	char likely[FOUND_TEXT];    /* serial of the device that probably has its disk, or "" */
	bool attached;              /* stored in tracd */
	struct recorded_before before;   /* of a list */
};

struct files {
	unsigned count, room, folders;
	struct import *import;      /* is asked about ambiguous dates; may be NULL */
	struct fields raid_logs;    /* the paths of the kernel logs that report a hidden disk */
	unsigned photos;            /* passed over in folders */
	struct import_file *at;      /* owned */
};

/* Recognises a file from its bytes, which the caller keeps. */
int import_file_read(struct import_file *file, struct span bytes, struct fault *f);
/* Reads a report that stands beside others in a file: line and *erasures say what is above it. */
void import_file_part(struct import_file *one, struct span report, unsigned line,
		      unsigned *erasures);
/* Reads its bytes again, as they are attached. A file that has changed is refused. */
int import_file_bytes(const struct import_file *file, struct buffer *b, struct fault *f);
/* Frees what a single file holds. */
void import_file_clear(struct import_file *file);
void files_clear(struct files *l);
/* A file as an import names it, unlike the others. */
const char *files_name(const struct files *l, const char *path, unsigned steps,
		       char out[FILE_NAME_SHORT]);

/* A machine described by the files of one folder. */
struct machine {
	unsigned folder;
	unsigned file_count;
	unsigned *file;             /* owned; indexes into files.at, sorted by hash */
	bool lists_disks;           /* an inventory lists its disks */
	struct fault clash;         /* why it, or its disks, cannot be told apart; or "" */
	bool has_look_alike;        /* its serial number is new, and resembles a known one */
	struct report all;        /* device, media and parts from all files, without duplicates */
};

/* What a machine is found by again, in few bytes: a folder may hold thousands of them. */
struct device_key {
	unsigned folder;
	uint64_t serial, uuid, imei, board;   /* hashes; 0: none that counts */
};

struct machines {
	unsigned count, room, key_room;
	struct machine *at;         /* owned */
	struct device_key *key;     /* owned; one for each */
};

/*
 * Groups the files of each folder by machine: by serial, else by UUID or board
 * serial. A report about single disks is assigned by the serial of the disk, or
 * because the folder has only one machine and no list of its disks. Device names
 * such as "sda" are not used, because tools disagree on them. Files that match no
 * machine or several stay FILE_UNREAD, with a fault.
 */
int machines_find(struct files *l, struct machines *out, struct fault *f);
void machines_clear(struct machines *m);
/* The machine of that folder that has the disk. NULL: none, or several with *several set. Sets
 * *medium to the disk as described by the machine's files; medium may be NULL. */
const struct machine *machine_with(const struct machines *m, unsigned folder,
				   const struct report_disk *disk, bool *several,
				   const struct report_disk **medium);
bool device_same(const struct found_device *a, const struct found_device *b);
/* Whether the device has a usable identifier. */
bool device_is_named(const struct found_device *d);

/* --- whether two readings are of one disk, and two names of one thing --- */

/* Two readings that may be of one disk. */
enum medium_match {
	MEDIUM_OTHER,      /* they have different names, or none */
	MEDIUM_CLASH,      /* one name, but size, model or WWN say that they are two disks */
	MEDIUM_SAME,
};
enum medium_match medium_compare(const struct report_disk *a, const struct report_disk *b);
/* Sets the fault that tells both readings of a clash; returns -1. */
int medium_clash(const struct report_disk *a, const struct report_disk *b, struct fault *f);
/* A number that is equal for all readings of one disk by the same name; 0: it has none. */
uint64_t medium_key(const struct report_disk *m);
/* Refuses a serial that came by USB and may be of another disk. Returns -1. */
int medium_by_usb(const struct report_disk *m, struct fault *f);
/* Another disk of the machine that has the serial of number i, and no WWN to tell them apart: a
 * controller or a dock gives them its own. NULL: there is none. */
const struct report_disk *medium_twin(const struct report *machine, unsigned i);

#endif
