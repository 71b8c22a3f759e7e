/*
 * Readers for the files that tools of a workshop write: hardware inventories, disk reports, logs of
 * erasures.
 *
 * report_recognise() detects the format from the content, report_read() converts the
 * bytes to a report. Both are pure functions: they use no file, clock or network,
 * and the same bytes give the same report. The readers:
 *
 *	nwipe.c         its logs, of 0.26 to 0.42, also as ShredOS writes them
 *	disks.c         smartctl -j, hdparm -I and -i, nvme list -o json, lsblk -J -O
 *	inventory.c     dmidecode, lshw -json, agents of GLPI, Apple's tools, eReuse Workbench
 *	certificate.c   Blancco, KillDisk, and usody-sanitize, the eraser of eReuse
 *
 * Reports are cleaned: values that are junk by the rules of proto/ident/ident.h
 * are left out, and data that could be about a person (host names, users,
 * addresses) is never read. Disks are not assigned to devices here.
 */
#ifndef TRAC_FILES_REPORT_H
#define TRAC_FILES_REPORT_H

#include "cli/workshop/files/date_order.h"
#include "cli/workshop/files/plain.h"
#include "proto/base/bytes.h"
#include "proto/event/event.h"
#include "proto/tree/tree.h"

/* A parsed JSON document takes up to 40 times the size of its text. Inventories with all
 * software of a machine are below 2 MB. */
#define REPORT_JSON_MAX (4 * 1024 * 1024)
/* Disks per file: nwipe wipes up to a few dozen at once, and a log may hold several runs. */
#define REPORT_MEDIA_MAX 256
#define REPORT_PARTS_MAX 64
/* Maximum nesting of trees: lshw reaches 12, GLPI 6. */
#define REPORT_DEPTH_MAX 40

enum report_format {
	REPORT_UNKNOWN, REPORT_EMPTY,
	REPORT_DMIDECODE, REPORT_GLPI_JSON, REPORT_GLPI_XML, REPORT_LSHW, REPORT_APPLE,
	REPORT_WORKBENCH,
	REPORT_SMARTCTL, REPORT_NVME_LIST, REPORT_HDPARM, REPORT_LSBLK,
	REPORT_NWIPE, REPORT_BLANCCO, REPORT_BLANCCO_CSV, REPORT_KILLDISK, REPORT_SANITIZE,
	/* read by their own importers: events by the names of their fields, and what people keep,
	 * which only cli/files tells from other tables */
	REPORT_CSV, REPORT_JSON_LINES, REPORT_LIST,
	/* recognised, but not readable: see report_read() */
	REPORT_PDF, REPORT_ERASE_TEXT, REPORT_OTHER_TEXT, REPORT_PHOTO,
	REPORT_FORMAT_COUNT
};

#define FOUND_TEXT (TEXT_MAX + 1)
/* A remark of this size fits into a message together with its question. */
#define REMARK_SIZE 260

/* A time as the tool wrote it; many tools write local time without a zone. */
struct found_time {
	bool known, zoned;
	bool is_day_only;              /* the file gives no time of day, and `at` is noon */
	bool is_ambiguous;             /* `unread` fits both orders of day and month */
	bool was_unread;               /* by earlier versions */
	struct civil at;
	char unread[FOUND_TEXT];       /* a date that nobody understands; "": there is none */
};

/* A text is "" if the file does not give it. */
struct found_device {
	char serial[FOUND_TEXT], maker[FOUND_TEXT], model[FOUND_TEXT];
	char imei[FOUND_TEXT], other_imei[FOUND_TEXT];     /* a phone for two cards has two */
	char uuid[FOUND_TEXT], asset_tag[FOUND_TEXT], chassis_serial[FOUND_TEXT];
	char board_serial[FOUND_TEXT], board_maker[FOUND_TEXT];
	char cpu[FOUND_TEXT];
	uint64_t memory_bytes;         /* 0: not given */
	unsigned locks;                /* It has the bit 1 << lock for each Trac__LockType. */
	bool memory_rough;             /* less than the installed memory */
	Trac__DeviceType type;
};

struct report_disk {
	char serial[FOUND_TEXT], model[FOUND_TEXT], wwn[FOUND_TEXT];
	char name[64];                 /* "sda"; valid within this file only, as tools disagree */
	uint64_t capacity_bytes;       /* 0: not given */
	bool capacity_rough;           /* rounded by the tool */
	Trac__MediumType type;
	Trac__MediumInterface interface;
	bool by_usb;                   /* the serial may be that of an adapter */
	char kind[32];                 /* in the tool's words: "rom", "DVD Writer", "SD" */
	bool is_removable;             /* according to the tool, which may mean a hot-plug port */
	bool is_of_phone;              /* It is the built-in storage of the phone of the report. */
	bool is_boot_drive;            /* the tool's live system was started from it */
	bool has_listed_members;       /* a RAID volume whose physical disks are listed, too */
	uint32_t formats;              /* in a machine: a bit for each format that lists it */
	bool is_eui_open;              /* it may be a disk that is known only by its EUI */
	bool is_excluded;              /* the tool skipped it, and logged at most its name */
	bool serial_shared;            /* other disks have it too: a controller gave its own */
};

struct report_part {
	Trac__Component component;
	char serial[FOUND_TEXT], maker[FOUND_TEXT], model[FOUND_TEXT];
	uint64_t capacity_bytes;
	bool has_health;
	uint32_t health_percent;
};

struct report_wipe {
	unsigned disk;                 /* in report.disk; see wiped_disk() */
	char tool[32], method[FOUND_TEXT], version[32];
	/* false: the run only reads. Its result is a success if it found the whole disk blank, and
	 * `verified` is a failure if it found data. */
	bool is_erasure;
	bool by_hand;                  /* the file does not say enough: a person records it */
	Trac__Outcome result;          /* unspecified: a person reads what it says, see `said` */
	Trac__ErasureTechnique technique;      /* unspecified: overwritten */
	Trac__VerificationType verification;
	uint32_t verified_percent;     /* 0: not given */
	Trac__Outcome verified;        /* unspecified: nothing was compared */
	Trac__HiddenAreas hidden;
	uint32_t passes, duration_seconds;
	bool is_untimed;               /* duration_seconds 0: not given */
	bool has_bytes;
	uint64_t erased_bytes;
	struct found_time began, ended;
	unsigned line;                 /* that gives the result; in JSON: number of the erasure */
	bool is_finding;               /* the tool found hidden sectors, and made no run */
	bool cut;                      /* the log ends before its result */
	struct hash run;               /* of the lines of its run; a log may hold several */
	char doubt[100];               /* why it does not count as a success; "" if it does */
	char said[FOUND_TEXT];         /* behind that, in the words of the tool; "" if none */
	char remark[REMARK_SIZE];      /* of the tool about a success, perhaps cut; "" if none */
	struct hash remark_hash;       /* of the whole remark */
	bool is_remark_open;           /* the success counts only once a person has judged it */
};

struct report {
	enum report_format format;
	/* Whether it describes a machine. For a log of wipes this is the machine that ran them,
	 * which need not be the one that the disks belong to. */
	bool has_device;
	bool is_wipe_log;              /* written by a wiping tool; wipe_count may be 0 */
	bool is_selective;             /* the tool was given disks by name, and listed no others */
	struct found_device device;
	struct found_time time;        /* of a wipe log: when its last run ended */
	struct found_time began;       /* of a wipe log: when the disks were listed */
	unsigned disk_count, left_out_count, part_count, wipe_count;
	unsigned disk_room, left_out_room, part_room, wipe_room;
	struct report_disk *disk;      /* owned; all that the tool saw, touched or not */
	struct report_disk *left_out;  /* owned; see storage_settle() */
	struct fault unnamed;          /* of a disk report: why a disk has no serial number */
	struct report_part *part;       /* owned */
	struct report_wipe *wipe;      /* owned */
};

/* No tool writes a longer text, so it is not decoded. */
#define PLAIN_MAX (16 * 1024 * 1024)
/* Returns the text of a report. A damaged one is read as it is, because it may show a failure. */
struct plain plain_open(struct span bytes);

/* Writes x over what a file says of people: who uses the machine and what they call it, their
 * accounts and telephone numbers. It is as long as it was and reads the same. false: there was
 * nothing. Only texts are read: a PDF is left as it is. */
bool report_cut(enum report_format format, uint8_t *text, size_t size);

/* Detects the format from the content, not from the file name. bytes: the whole file. */
enum report_format report_recognise(struct span bytes);
/* Whether a file is a picture, a film, music or a program, which say nothing of a device; its first
 * REPORT_PHOTO_BYTES are enough. */
#define REPORT_PHOTO_BYTES 16
bool report_is_photo(struct span bytes);
/* "nwipe", "GLPI JSON"; never NULL. */
const char *report_name(enum report_format format);
const char *report_media_type(enum report_format format);
/* Whether the format describes a machine, and whether it lists all its disks. */
bool report_is_machine(enum report_format format);
bool report_is_inventory(enum report_format format);
/* Whether report_wipe.line is a line of the text. */
bool report_has_rows(enum report_format format);

/*
 * Calls tell() for each report of a file in UTF-8: what one tool wrote at once, of one machine.
 * line: so many lines stand before it. A file with one report is told as it is. Returns -1 as soon
 * as tell() does.
 */
typedef int report_tell(void *ctx, struct span report, unsigned line);
int report_each(enum report_format format, struct span text, report_tell *tell, void *ctx);
/* The same with a person's answer about the dates of a table that do not show their order. */
int report_each_ordered(enum report_format format, struct span text, enum date_order answer,
			report_tell *tell, void *ctx);

/*
 * Reads a file of that format. The caller clears *out with report_clear(), also
 * after a failure. FAULT_INPUT names the line or field, what was found and what is
 * accepted. Formats that cannot be read here (CSV, JSON lines, PDF, unknown ones)
 * are refused with advice on what to do with them.
 */
int report_read(enum report_format format, struct span bytes, struct report *out, struct fault *f);
void report_clear(struct report *f);
const struct report_disk *wiped_disk(const struct report *f, const struct report_wipe *e);
/* True if the run only read the disk and found it blank. That is neither a wipe nor a failure. */
bool wipe_found_blank(const struct report_wipe *e);
/* Sets the result that a person has chosen for a wipe with a remark. */
void wipe_decide_remark(struct report_wipe *e, Trac__Outcome result);
/* True if the report has a wipe or a failure of the disk with that index. */
bool report_has_run(const struct report *report, unsigned disk);
/* True if a disk of the report has a serial number or a WWN. */
bool report_names_disk(const struct report *report);

/* --- for the readers of each format --- */

/* Append a copy and return it; NULL with a fault if there are too many. */
struct report_disk *report_add_disk(struct report *f, const struct report_disk *one,
				    struct fault *fault);
struct report_part *report_add_part(struct report *f, const struct report_part *one,
				    struct fault *fault);
/* The same for a wipe of which only the disk is known. That is one of f->disk: no wipe is told of
 * a disk that the tool did not see. */
struct report_wipe *report_add_wipe(struct report *f, const struct report_disk *disk,
				    struct fault *fault);

/* Copies text without surrounding spaces; "" if it is not clean or too long. */
void found_text(char to[FOUND_TEXT], const char *from, size_t size);
/* Like found_text(), and "" if the value is junk as an identifier of that kind. */
void found_ident(char to[FOUND_TEXT], Trac__IdentifierKind kind, const char *from, size_t size);
/* Like found_text(), and "" for placeholders such as "Not Specified" or "To be filled by
 * O.E.M.". */
void found_words(char to[FOUND_TEXT], const char *from, size_t size);
/* Reduces "0x5002538d00112233" or "wwn-5002..." to its 16 or 32 digits; "" for other text. */
void found_wwn(char to[FOUND_TEXT], const char *from);
/* Sets how the disk is connected, and its type when that says it: "SATA", "nvme", "USB 3.0". */
void found_wire(struct report_disk *m, const char *word);
/* Sets the kernel name, without "/dev/". */
void found_name(struct report_disk *m, const char *path);
/* The size of "nvme0" in "nvme0n1", the first namespace of a disk; 0: the name is of no such
 * thing. */
size_t found_controller(const char *name);
/* The type of a device, by its chassis type or, if that says nothing, by its model: a "Latitude
 * 5490" is a laptop. */
Trac__DeviceType found_type(const char *chassis, const char *model);
/* Whether two names may be of one model: tools cut them, and write the maker before them or not. */
bool model_agrees(const char *a, const char *b);
/* Whether both values are given, are not junk, and name the same. */
bool value_same(Trac__IdentifierKind kind, const char *a, const char *maker_a, const char *b,
		const char *maker_b);
/* Sets the model. Lenovo puts a code into the product field and the usual name into the version. */
void found_model(struct found_device *d, const char *product, const char *version);
/* Parses "2026/11/22 22:51:11", also with '-' and 'T'. False if it is not a valid time. */
bool found_civil(const char *text, size_t size, struct civil *out);
/* The same with a zone behind it, if there is one, Z, +01:00 or +0100; or as offices write it,
 * 25/11/2026 10:30. A date such as 12/11/2026 is not known unless the order is given. */
struct found_time found_when(const char *text);
struct found_time found_when_ordered(const char *text, enum date_order order);

/* Sets the fault for a wipe report that lists no disk. Returns -1. */
int report_no_disk(const char *tool, struct fault *f);

/* If the log message is the banner of a run, "nwipe 0.40" or "ShredOS v2025.11_30_x86-64_v0.41",
 * returns the version of nwipe in it, or "" if it has none. Otherwise returns NULL. */
const char *nwipe_banner(const char *message);
int nwipe_read(struct span bytes, struct report *out, struct fault *f);
int dmidecode_read(struct span bytes, struct report *out, struct fault *f);
int apple_read(struct span bytes, struct report *out, struct fault *f);
int hdparm_read(struct span bytes, struct report *out, struct fault *f);
int blancco_csv_read(struct span bytes, struct report *out, struct fault *f);
/* Whether the first row is that of Blancco's list of reports. */
bool blancco_is_csv(struct span bytes);
/* Returns the header row of such a list, without its newline. Title rows may precede it. */
struct span blancco_find_header(struct span bytes);
/* The order of day and month in the list: by its dates, else by the answer, else by its separator.
 * If that leaves a date ambiguous, copies it to `ambiguous`; otherwise sets that to "". */
enum date_order blancco_date_order(struct span list, enum date_order answer,
				   char ambiguous[FOUND_TEXT]);
/* Writes one row of a list as a report of its own, below the titles. If the row alone would be read
 * in another order than the list has, the title of its date states the order. */
void blancco_write_row(struct span header, struct span row, enum date_order order,
		       struct buffer *out);

#endif
